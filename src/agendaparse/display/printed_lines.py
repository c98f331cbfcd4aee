"""Cut the text of a decision, recommendation or motion into the lines in which it was printed.

A record stores its text as one line, but its paper keeps each printed block. A line starts wherever the text has a
block's first words after that block's label, or after the last word of the block before. It also starts at each clause
and bullet, which are all that a record without its pack has. Joined again, the lines equal the text.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import lru_cache
from itertools import pairwise
from typing import NamedTuple

from agendaparse.display.view import OutlineLine, shortened
from agendaparse.grammar.numbers.clause_series import ClauseSeries, continues_series, is_first_label
from agendaparse.grammar.numbers.labels import BULLET
from agendaparse.models import SectionBlock, Where
from agendaparse.models.overlap import may_share_line
from agendaparse.models.paper_text import PaperText
from agendaparse.models.parents import origin_of

OPENING_WORDS = 6  # that identify a block or a clause
MAX_SUBHEADING_CHARS = 80
MAX_GIST_CHARS = 170
_WORD = re.compile(rf"{BULLET}|[^\s{BULLET}]+")
_SUM_OF_MONEY = re.compile(r"\d+\.\d\d")
_PUNCTUATION = ".,;:()[]'\"‘’“”"
_SENTENCE_END = "."  # in a key, stands for any word that ends a sentence


class PrintedBlock(NamedTuple):
    """A paragraph, list item, heading or row of a table."""

    label: str | None
    text: str
    is_heading: bool = False


class _Start(NamedTuple):
    """How a line starts."""

    has_label: bool
    is_heading: bool = False


_Key = tuple[str, ...]
"""The word before the text of a line, and the first words of that text, without punctuation."""


def blocks_at(record: object, where: Sequence[Where]) -> Sequence[PrintedBlock]:
    """The blocks of a record's paper that are in some place. There are none if the record is in no pack."""
    origin = origin_of(record)
    if origin is None or origin.paper_text is None:
        return ()
    return _blocks_at(origin.paper_text, tuple(where))


@lru_cache(maxsize=1)  # in a Word file or a web page, which has no places, every record gets all the blocks
def _blocks_at(paper: PaperText, where: tuple[Where, ...]) -> tuple[PrintedBlock, ...]:
    pages = {place.page for place in where}
    printed: list[PrintedBlock] = []
    previous = None
    for block in paper.blocks:
        own_places = (own for own in block.where if own.page in pages)
        if block.where and not any(may_share_line(own, place) for own in own_places for place in where):
            continue
        if previous and _is_beside(previous, block):
            printed[-1] = printed[-1]._replace(text=f"{printed[-1].text} {block.full_text}")
        else:
            printed += _printed(block)
        previous = block
    return tuple(printed)


def _is_beside(left: SectionBlock, right: SectionBlock) -> bool:
    """Whether two blocks of text are in one row, as the cells of a table without rules may be."""
    if left.table or right.table or not left.where or not right.where:
        return False
    first, second = left.where[-1], right.where[0]
    return bool(first.bbox and second.bbox and first.bbox[2] <= second.bbox[0] and may_share_line(first, second))


def _printed(block: SectionBlock) -> Iterator[PrintedBlock]:
    if block.table is None:
        yield PrintedBlock(block.label, block.text, block.kind == "heading")
    else:
        for row in (block.table.columns, *block.table.rows):
            yield PrintedBlock(None, " ".join(filter(None, row)))


def split_lines(
    text: str, clauses: Iterable[tuple[str, str]] = (), blocks: Sequence[PrintedBlock] = ()
) -> list[OutlineLine]:
    """Cut a text into lines, given the label and text of each of its clauses, and the blocks where it is printed."""
    words = _WORD.findall(text)
    if blocks:  # "317.00" may have been read as a label, although it is in the middle of a row
        clauses = [(label, clause) for label, clause in clauses if not _SUM_OF_MONEY.fullmatch(label)]
    of_clauses = {_key(label, _WORD.findall(clause)): _Start(has_label=True) for label, clause in clauses}
    starts = _find_starts(words, _starts_of_blocks(tuple(blocks)) | of_clauses)
    lines = []
    for first, end in pairwise([*starts, len(words)]):
        label = words[first] if starts[first].has_label else ""
        own_words = words[first + 1 : end] if label else words[first:end]
        lines.append(OutlineLine(" ".join(own_words), label, is_subheading=starts[first].is_heading and not label))
    return _with_depths(_with_subheadings(lines))


@lru_cache(maxsize=1)
def _starts_of_blocks(blocks: tuple[PrintedBlock, ...]) -> dict[_Key, _Start]:
    known = {}
    last_word = ""
    for block in blocks:
        words = _WORD.findall(block.text)
        if not words:
            continue
        start = _Start(has_label=False, is_heading=block.is_heading)
        known[_key(last_word, words)] = start
        if len(words) >= OPENING_WORDS:  # the block before it may be a cue, which is not in the text
            known[(_SENTENCE_END, *_key("", words)[1:])] = start
        if block.label:
            known[_key(block.label, words)] = _Start(has_label=True)
        last_word = words[-1]
    return known


def _key(before: str, words: Sequence[str]) -> _Key:
    return tuple(word.strip(_PUNCTUATION) for word in (before, *words[:OPENING_WORDS]))


def _find_starts(words: Sequence[str], known: Mapping[_Key, _Start]) -> dict[int, _Start]:
    """How each line starts, by the index of its first word or of its label, in order."""
    starts = {0: _Start(has_label=False)} if words else {}
    bare = [word.strip(_PUNCTUATION) for word in words]
    for index, word in enumerate(words):
        if word == BULLET:
            starts[index] = _Start(has_label=True)
            continue
        if not index or (index - 1 in starts and starts[index - 1].has_label):
            continue
        opening = bare[index : index + OPENING_WORDS]
        keys = [(bare[index - 1], *opening[:count]) for count in range(len(opening), 0, -1)]
        if words[index - 1].endswith((".", ":", ";")):
            keys.append((_SENTENCE_END, *opening))
        start = next((known[key] for key in keys if key in known), None)
        if start and start.has_label:
            starts[index - 1] = start
        elif start and not _runs_on(words[index - 1], word):
            starts[index] = start
    return starts


def _runs_on(before: str, word: str) -> bool:
    """Whether a block only continues a sentence, as after "RESOLVED that" or the end of a page."""
    if before in ("the", "an"):
        return True
    return word[0].islower() and before[-1].isalnum() and before not in ("and", "or")


def _with_subheadings(lines: Sequence[OutlineLine]) -> list[OutlineLine]:
    """Mark each short line above a list that is no sentence. The first line is the start of one."""
    marked = list(lines)
    for index, (line, following) in enumerate(pairwise(lines)):
        is_title = len(line.text) <= MAX_SUBHEADING_CHARS and not line.text.endswith((".", ",", ";", ":"))
        if index and is_title and line.text[:1].isupper() and following.label and not line.label:
            marked[index] = line._replace(is_subheading=True)
    return marked


def _with_depths(lines: Sequence[OutlineLine]) -> list[OutlineLine]:
    """Indent each new style of label further. A line without one stays under its clause, or above its list."""
    series = ClauseSeries()
    placed = []
    label = ""
    for line in lines:
        depth = series.depth
        if any(map(str.isalnum, line.label)):
            label = line.label if series.is_next(line.label) else _in_style_of(label, line.label)
            series.add(label)
            depth = max(series.depth - 1, 0)
        placed.append(line._replace(depth=depth))
    for index in reversed(range(len(placed) - 1)):
        line, following = placed[index : index + 2]
        if not line.label and line.is_introduction:
            placed[index] = line._replace(depth=min(line.depth, following.depth))
    return placed


def _in_style_of(before: str, label: str) -> str:
    """A label in the style of the one before, if it is the next in that list but for a slip: "b." after "(A)"."""
    if not before or is_first_label(label):
        return label
    value = label.strip(_PUNCTUATION)
    restyled = before.replace(before.strip(_PUNCTUATION), value.upper() if before.isupper() else value.lower())
    return restyled if continues_series(before, restyled) else label


def gist(lines: Sequence[OutlineLine], original: str | None = None) -> str:
    """A text in one short line. An amendment that reprints the `original` motion starts at its first new line."""
    first = first_new_line(lines, original) or 0
    text = shortened(" ".join(line.full_text for line in lines[first:]), MAX_GIST_CHARS)
    return f"… {text}" if first else text


def first_new_line(lines: Sequence[OutlineLine], original: str | None) -> int | None:
    """The index of the first line that is not in an earlier text; None if they all are."""
    known = _letters(original or "")
    return next((index for index, line in enumerate(lines) if _letters(line.text) not in known), None)


def is_same_wording(first: str | None, second: str | None) -> bool:
    """Whether two texts differ at most in case, spaces and punctuation."""
    return bool(first and second and _letters(first) == _letters(second))


def contains_wording(text: str | None, part: str | None) -> bool:
    """Whether a text has all of another, whatever their case, spaces and punctuation."""
    return _letters(part or "") in _letters(text or "")


def _letters(text: str) -> str:
    return "".join(filter(str.isalnum, text.casefold()))
