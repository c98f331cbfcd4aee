"""Find the lines of a text file that each block or run was read from.

The readers rewrite a text in many steps: they drop markup, join lines and put the lines of a table into cells. None of
those steps keeps track of lines. Instead, the words that a reader returns are aligned with those of the file:

1. Anchors give the expected position of every word, as in patience diff. This tells equal paragraphs apart.
2. A text that is at its expected position, word for word, takes those words of the file.
3. Any other text was moved or changed. It takes the longest matches among the words that are left nearby.
"""

import html
import re
import unicodedata
from bisect import bisect_left
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from itertools import accumulate, chain, groupby

from agendaparse.document import Block, Document, Page, Run, SourceLine
from agendaparse.document.texts import blocks_in
from agendaparse.utils.grouping import group_pairs
from agendaparse.utils.sequences import longest_increasing

MAX_MOVE_WORDS = 150  # how far a match may be from its expected position, for each word that it has
MAX_CANDIDATES = 20  # occurrences of a word that are tried on each side of that position

_WORD = re.compile(r"[^\W\d_]+|\d+")
_ASCII_WORD = re.compile(r"[a-z]+|[0-9]+")
_TAG_OR_LINK_TARGET = re.compile(r"</?[a-zA-Z]\w*+(?:\s[^<>]*+)?/?>|\]\([^()\s]++\)")


def set_source_lines(document: Document, text: str) -> None:
    """Set `source_lines` on the blocks and runs of a document that was read from a text."""
    pages = list(_lines_by_page(text, is_markdown=document.media_type == "text/markdown"))
    if len(pages) == len(document.pages):  # so that no text takes equal words from another page
        for page, lines in zip(document.pages, pages, strict=True):
            _set_lines(_in_file_order(page), lines)
    else:
        parts = [*blocks_in(document.items), *chain.from_iterable(map(_in_file_order, document.pages))]
        _set_lines(parts, list(chain.from_iterable(pages)))
    document.has_source_lines = True


def _lines_by_page(text: str, *, is_markdown: bool) -> Iterator[list[SourceLine]]:
    """The lines between form feeds, without markup. A form feed does not start a new line."""
    first = 1
    for form_feeds, page in enumerate(text.rstrip().split("\f")):
        lines = page.split("\n")
        if is_markdown:
            lines = [html.unescape(_TAG_OR_LINK_TARGET.sub(" ", line)) for line in lines]
        yield [SourceLine(number, line, form_feeds=form_feeds) for number, line in enumerate(lines, first) if line]
        first += len(lines) - 1


def _in_file_order(page: Page) -> list[Block | Run]:
    placed: list[tuple[float, Block | Run]] = [(run.box.top, run) for run in page.runs]
    placed += [(table.box.top, block) for table in page.tables if table.box for block in blocks_in([table])]
    return [part for _, part in sorted(placed, key=lambda pair: pair[0])]


def _set_lines(parts: Sequence[Block | Run], lines: Sequence[SourceLine]) -> None:
    texts = [part.full_text if isinstance(part, Block) else part.text for part in parts]
    for part, source_lines in zip(parts, align(texts, lines), strict=True):
        part.source_lines = source_lines


def align(texts: Sequence[str], lines: Sequence[SourceLine]) -> list[tuple[SourceLine, ...]]:
    """Return the lines that each text is from. The texts are in about the order of the lines."""
    file = _FileWords(lines)
    read = [_words(text) for text in texts]
    starts = _expected_starts(read, file.words)
    found = [file.take_exactly(words, start) for words, start in zip(read, starts, strict=True)]
    file.expect(word for words, positions in zip(read, found, strict=True) if not positions for word in words)
    previous = 0  # where the text before starts
    for index, words in enumerate(read):
        if words and words[0].isalnum() and not found[index]:  # a dash or a rule could be any other
            found[index] = file.take_nearby(words, file.first_free(previous, near=starts[index]))
        if found[index]:
            previous = found[index][0]
    return [file.lines_of(positions) for positions in found]


def _words(text: str) -> list[str]:
    """The words and numbers of a text or, if it has none, its symbols."""
    if text.isascii():  # faster, and the same result
        words = _ASCII_WORD.findall(text.lower())
    else:
        words = _WORD.findall(unicodedata.normalize("NFKC", text).lower())
    return words or text.replace("\\", "").split()


def _expected_starts(texts: Sequence[list[str]], printed: list[str]) -> list[int]:
    """The position in the file at which each text should start, by its first anchor or else the one before it."""
    read = [word for words in texts for word in words]
    starts = list(accumulate(map(len, texts), initial=0))[:-1]
    if read == printed:
        return starts
    anchors = _anchors(read, printed, _anchor_words(texts, printed))
    expected = []
    shift = 0
    for start, words in zip(starts, texts, strict=True):
        shifts = [anchors[index] - index for index in range(start, start + len(words)) if index in anchors] or [shift]
        expected.append(max(start + shifts[0], 0))
        shift = shifts[-1]
    return expected


def _anchor_words(texts: Sequence[list[str]], printed: Sequence[str]) -> set[str]:
    """The rarest word of each text, among those that were read as often as the file has them."""
    in_file = Counter(printed)
    counts = {word: count for word, count in Counter(chain.from_iterable(texts)).items() if in_file[word] == count}
    return {min(filter(counts.__contains__, words), key=counts.__getitem__, default="") for words in texts}


def _anchors(read: Sequence[str], printed: Sequence[str], words: set[str]) -> dict[int, int]:
    """Pair the occurrences of some words in order, and keep the longest increasing subsequence of the pairs."""
    positions = group_pairs([(word, position) for position, word in enumerate(printed) if word in words])
    unpaired = {word: iter(found) for word, found in positions.items()}
    pairs = [(index, next(unpaired[word])) for index, word in enumerate(read) if word in unpaired]
    return dict(pairs[index] for index in longest_increasing(position for _, position in pairs))


def _part_of(line: SourceLine, words: Sequence[str]) -> SourceLine:
    return SourceLine(line.number, " ".join(words), form_feeds=line.form_feeds)


class _FileWords:
    """The words of a file, each of which one text can take."""

    def __init__(self, lines: Sequence[SourceLine]) -> None:
        self.words: list[str] = []
        self._line_of_word: list[SourceLine] = []
        for line in lines:
            words = _words(line.text)
            self.words += words
            self._line_of_word += [line] * len(words)
        self._free = self.words.copy()  # with "" for those that were taken
        self._positions: dict[str, list[int]] = {}
        self._only_moved: set[str] = set()

    def lines_of(self, positions: Sequence[int]) -> tuple[SourceLine, ...]:
        """The lines that have the words at some positions."""
        if isinstance(positions, range) and positions:
            line = self._line_of_word[positions[0]]
            if line is self._line_of_word[positions[-1]]:  # most texts
                return (_part_of(line, self.words[positions.start : positions.stop]),)
        by_line = groupby(positions, self._line_of_word.__getitem__)
        return tuple([_part_of(line, [self.words[at] for at in group]) for line, group in by_line])

    def take_exactly(self, words: list[str], start: int) -> Sequence[int]:
        """Take the words of a text if they all are at a position, and return their positions."""
        end = start + len(words)
        if self._free[start:end] != words:
            return ()
        self._free[start:end] = [""] * len(words)
        return range(start, end)

    def expect(self, words: Iterable[str]) -> None:
        """Index the free words, given those that are still to be found.

        A word that both have equally often was neither added nor dropped, so it may have moved any distance.
        """
        self._positions = group_pairs((word, position) for position, word in enumerate(self._free) if word)
        counts = Counter(words)
        self._only_moved = {word for word, positions in self._positions.items() if len(positions) == counts[word]}

    def first_free(self, start: int, near: int) -> int:
        """The first free position from `start` on. After a cell of several lines, the next cell starts there."""
        nearby = range(max(start, near - MAX_MOVE_WORDS), min(near + MAX_MOVE_WORDS, len(self.words)))
        return next((position for position in nearby if self._free[position].isalnum()), near)

    def take_nearby(self, words: list[str], expected: int) -> Sequence[int]:
        """Take the words of a text in parts, each near the end of the one before, and return their positions."""
        taken: list[int] = []
        index = 0
        while index < len(words):
            positions = self._parts_of(words[index], expected) or self._renumbered(words, index, expected)
            if positions:
                index += 1
            else:
                positions = self._longest_match(words, index, expected)
                index += max(len(positions), 1)
            for position in positions:
                taken.append(position)
                self._free[position] = ""
                expected = position + 1
        return taken

    def _parts_of(self, word: str, start: int) -> range:
        """The positions of a word that the file has in parts ("har-" and "bour", "A G E N D A"); else none."""
        end = start
        while end < len(self._free) and self._free[end] and word.startswith(self._free[end]):
            word = word.removeprefix(self._free[end])
            end += 1
        return range(start, end) if not word and end - start > 1 else range(0)

    def _renumbered(self, words: list[str], index: int, start: int) -> range:
        """The position of the number of a list item that Markdown counts itself: "1. Ferry" is read as "2. Ferry"."""
        if index > 0 or len(words) < 2 or self._free[start + 1 : start + len(words)] != words[1:]:
            return range(0)
        return range(start, start + 1) if words[0].isdecimal() and self._free[start].isdecimal() else range(0)

    def _longest_match(self, words: list[str], index: int, expected: int) -> range:
        """The positions of the most words from `index` on. Of equally long matches, the nearest wins."""
        positions = self._positions.get(words[index], [])
        middle = bisect_left(positions, expected)
        candidates = positions[max(middle - MAX_CANDIDATES, 0) : middle + MAX_CANDIDATES]
        best = range(0)
        for start in sorted(candidates, key=lambda position: abs(position - expected)):
            limit = min(len(words) - index, len(self._free) - start)
            length = 0
            while length < limit and self._free[start + length] == words[index + length]:
                length += 1
            is_near = abs(start - expected) <= MAX_MOVE_WORDS * length
            if length > len(best) and (is_near or words[index] in self._only_moved):
                best = range(start, start + length)
        return best
