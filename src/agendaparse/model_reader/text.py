"""The text of a paper as numbered blocks: what a model is shown, and what its pointers select from."""

from bisect import bisect_right
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from itertools import accumulate, pairwise
from typing import NamedTuple

from agendaparse.document import Block, Box, Item, PageLayout, SourceLine, Table
from agendaparse.document.blocks import boxes_by_page
from agendaparse.document.line_search import lines_with
from agendaparse.document.rows import with_positions
from agendaparse.document.source_lines import source_lines_of
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.text import fold
from agendaparse.model_reader.columns import blocks_in_rows
from agendaparse.utils.grouping import group_pairs

Location = tuple[int | None, Box | None]
"""A page and a box on it."""

FILE_TITLE = "file title"  # the hint of the title in a file's properties

_WORD = regex.compile(r"\p{L}[\p{L}\p{M}]*|\p{N}+")
_BRACKETED_NUMBER = regex.compile(r"\[(?=\s*\d)")
_MARKER = regex.compile(r"(?m)^=== page (?P<page>\d+) ===$|\[(?P<number>\d+)(?: [a-z ]+)?\] ")
_GAP = "..."


@dataclass(frozen=True, slots=True)
class NumberedEntry:
    """One numbered text.

    Attributes:
        number: Its number, which is unique in the paper and counts up in reading order.
        text: Its words, with the number or letter of a list item.
        page: The PDF page that it starts on; None if there is none to show.
        hint: How it is printed ("bold"), or what it is if it is not in the body ("logo").
        block: Its block; None for a running head, a logo's alternative text or the file's title.
        box: The box of a running head or logo.
        same_row: Whether it follows another entry in a row.
        empty_cells: The number of empty cells directly before it in its row.
        source_lines: The lines of a text file that a running head or logo is from.
        beside: The block that it is a note on, such as the paragraph beside the owner of an action.
        table: The table that it is in.
    """

    number: int
    text: str
    page: int | None = None
    hint: str = ""
    block: Block | None = None
    box: Box | None = None
    same_row: bool = False
    empty_cells: int = 0
    source_lines: tuple[SourceLine, ...] = ()
    beside: Block | None = None
    table: Table | None = None


class Position(NamedTuple):
    """A character of a paper: the number of its entry, and its offset there."""

    entry: int
    offset: int


class Fragment(NamedTuple):
    """The characters of one entry that a span covers."""

    entry: NumberedEntry
    start: int
    end: int

    @property
    def text(self) -> str:
        """The printed text."""
        return self.entry.text[self.start : self.end]

    def locations(self) -> list[Location]:
        """The printed lines that hold the text."""
        block = self.entry.block
        if block is None:
            return [(self.entry.page, self.entry.box)]
        return [(line.page, line.box) for line in lines_with(block.lines, self.text)] or block.where


@dataclass(frozen=True, slots=True)
class Span:
    """Consecutive printed text, in one entry or several."""

    fragments: tuple[Fragment, ...]

    @property
    def text(self) -> str:
        """The printed text, with a space between entries."""
        return " ".join(fragment.text for fragment in self.fragments)

    @property
    def start(self) -> Position:
        """Its first character."""
        return Position(self.fragments[0].entry.number, self.fragments[0].start)

    @property
    def end(self) -> Position:
        """The character after its last."""
        return Position(self.fragments[-1].entry.number, self.fragments[-1].end)

    def overlaps(self, other: Span) -> bool:
        """Whether two spans share some text."""
        return self.start < other.end and other.start < self.end

    @property
    def words_before(self) -> list[str]:
        """The words that precede it in its first entry."""
        first = self.fragments[0]
        return first.entry.text[: first.start].split()


def locations_of(spans: Iterable[Span]) -> list[Location]:
    """One box for each page that the spans are on, in page order."""
    found = [location for span in spans for fragment in span.fragments for location in fragment.locations()]
    boxed = sorted(
        ((page, box) for page, box in found if page is not None and box is not None), key=lambda location: location[0]
    )
    return boxes_by_page(boxed) if boxed else list(dict.fromkeys(found))


def lines_of(spans: Iterable[Span]) -> Iterator[SourceLine]:
    """The lines of a text file that the spans are from."""
    for fragment in (fragment for span in spans for fragment in span.fragments):
        if fragment.entry.block is None:
            yield from fragment.entry.source_lines
        else:
            yield from lines_with(source_lines_of([fragment.entry.block]), fragment.text)


def words_of(text: str) -> list[str]:
    """The words and numbers of a text, in the form in which quotes are compared."""
    return [fold(word) for word in _WORD.findall(text)]


def _unspaced(word: str) -> str:
    """A word as it is in a text without spaces. Numbers keep theirs, because "1.2" is not "12"."""
    return f" {word} " if word.isnumeric() else word


class NumberedText:
    """Entries with an index of their words. Quotes match whole words, whatever their case and punctuation.

    Attributes:
        entries: The entries in order.
        text: Their texts, joined by spaces.
        words: Every word, as `words_of` gives it.
        bounds: The start and end of each word in `text`.
    """

    def __init__(self, entries: Sequence[NumberedEntry]) -> None:
        """Index the entries."""
        self.entries = entries
        self.text = " ".join(entry.text for entry in entries)
        self.bounds = [match.span() for match in _WORD.finditer(self.text)]
        self.words = [fold(self.text[start:end]) for start, end in self.bounds]
        self._offsets = [0, *accumulate(len(entry.text) + 1 for entry in entries)]
        self._indexes = group_pairs((word, index) for index, word in enumerate(self.words))

    @classmethod
    def from_request(cls, rendered: str) -> NumberedText:
        """Read the entries back from what `render` wrote, without their blocks."""
        entries = []
        page = None
        for marker, following in pairwise([*_MARKER.finditer(rendered), None]):
            if marker is not None and marker["page"]:
                page = int(marker["page"])
            elif marker is not None:
                text = rendered[marker.end() : following.start() if following else None].partition("\n")[0]
                entries.append(NumberedEntry(int(marker["number"]), text.rstrip(" |"), page))
        return cls(sorted(entries, key=lambda entry: entry.number))

    def occurrences(self, words: Sequence[str]) -> list[int]:
        """The index of the first word of each occurrence of some words."""
        wanted = list(words)
        starts = self._indexes.get(wanted[0], ()) if wanted else ()
        return [start for start in starts if self.words[start : start + len(wanted)] == wanted]

    def spellings(self, words: Sequence[str]) -> list[range]:
        """The indexes of each run of words that has the same letters: "maintenance" for "mainte-nance"."""
        letters, word_at = self._letters
        wanted = "".join(map(_unspaced, words))
        found = []
        offset = letters.find(wanted) if wanted else -1
        while offset >= 0:
            if offset in word_at and offset + len(wanted) in word_at:
                found.append(range(word_at[offset], word_at[offset + len(wanted)]))
            offset = letters.find(wanted, offset + 1)
        return found

    @cached_property
    def _letters(self) -> tuple[str, dict[int, int]]:
        """The words without spaces, and the index of each by its offset there."""
        words = list(map(_unspaced, self.words))
        offsets = accumulate(map(len, words), initial=0)
        return "".join(words), {offset: index for index, offset in enumerate(offsets)}

    def entry_of(self, word: int) -> NumberedEntry:
        """The entry that holds the word with this index."""
        return self.entry_at(self.bounds[word][0])

    def entry_at(self, offset: int) -> NumberedEntry:
        """The entry that holds the character at an offset in `text`."""
        return self.entries[bisect_right(self._offsets, offset) - 1]

    def start_of(self, word: int) -> Position:
        """The first character of the word with this index."""
        index = bisect_right(self._offsets, self.bounds[word][0]) - 1
        return Position(self.entries[index].number, self.bounds[word][0] - self._offsets[index])

    def end_of(self, word: int) -> Position:
        """The character after the word with this index."""
        entry, offset = self.start_of(word)
        first, end = self.bounds[word]
        return Position(entry, offset + end - first)

    def offset_of(self, position: Position) -> int:
        """The offset in `text` of a character."""
        return self._offsets[position.entry - self.entries[0].number] + position.offset

    def span(self, start: int, end: int) -> Span | None:
        """The span between two offsets in `text`; None if that would join texts that are not printed together."""
        first, last = (bisect_right(self._offsets, offset) - 1 for offset in (start, end - 1))
        entries = self.entries[first : last + 1]
        if any(b.number != a.number + 1 or a.block is None or b.block is None for a, b in pairwise(entries)):
            return None
        return Span(
            tuple(
                Fragment(entry, max(0, start - offset), min(len(entry.text), end - offset))
                for entry, offset in zip(entries, self._offsets[first : last + 1], strict=True)
            )
        )


def render(entries: Sequence[NumberedEntry]) -> str:
    """Write entries for a request: one to a line, the cells of a row on one line, and a marker for each page."""
    numbers = {entry.number for entry in entries}
    shown = {id(entry.block) for entry in entries if entry.block}
    notes = group_pairs((id(entry.beside), entry) for entry in entries if id(entry.beside) in shown)
    parts: list[str] = []
    page = None
    for entry in entries:
        if id(entry.beside) in shown:
            continue
        own_notes = notes.get(id(entry.block), ())
        left = [note for note in own_notes if note.number < entry.number]
        right = [note for note in own_notes if note.number > entry.number]
        follows = (left[0] if left else entry).number - 1 in numbers
        if parts and not follows:
            parts.append(f"\n{_GAP}")
        new_page = entry.page is not None and entry.page != page
        if new_page:
            page = entry.page
            parts.append(f"\n=== page {page} ===")
        parts.append(" | " if entry.same_row and follows and not new_page else "\n")
        if not left:
            parts.append("| " * entry.empty_cells)
        parts.append(" | ".join(" ".join(map(_numbered, cell)) for cell in (left, [entry], right) if cell))
    return "".join(parts).lstrip("\n")


def _numbered(entry: NumberedEntry) -> str:
    text = _BRACKETED_NUMBER.sub("(", entry.text)  # so that the paper cannot imitate the numbering
    hint = f" {entry.hint}" if entry.hint else ""
    return f"[{entry.number}{hint}] {text}"


def entries_of(
    items: Sequence[Item], page: PageLayout, properties: Mapping[str, str], *, paged: bool, first: int = 1
) -> list[NumberedEntry]:
    """Number the text of a paper, after the texts around it that may name its council, committee or date.

    Args:
        items: Its blocks and tables.
        page: Its first page.
        properties: The file's properties, if they describe this paper.
        paged: Whether the source has pages.
        first: The number of the first entry.
    """
    shown = page.number if paged else None
    around = [
        (properties.get("Title"), None, FILE_TITLE, None, ()),
        *((image.alt, shown, "logo", image.box, image.source_lines) for image in page.images),
        *((margin.text, shown, "margin", margin.box, margin.source_lines) for margin in page.furniture),
    ]
    entries: list[NumberedEntry] = []
    for text, number, hint, box, lines in around:
        if text and _WORD.search(text):
            entries.append(
                NumberedEntry(first + len(entries), " ".join(text.split()), number, hint, box=box, source_lines=lines)
            )
    tables = {id(block): position.table for block, position in with_positions(items)}
    for block, same_row, empty_cells, beside in blocks_in_rows(items):
        if text := " ".join(block.full_text.split()):
            number = block.first_page if paged else None
            entry = NumberedEntry(
                first + len(entries),
                text,
                number,
                _hint(block),
                block,
                same_row=same_row,
                empty_cells=empty_cells,
                beside=beside,
                table=tables[id(block)],
            )
            entries.append(entry)
    return entries


def _hint(block: Block) -> str:
    styles = {"heading": block.kind == "heading", "bold": block.bold, "underlined": block.underlined}
    return "bullet" if block.bullet else next((name for name, applies in styles.items() if applies), "")
