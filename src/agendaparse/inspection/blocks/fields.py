"""Find the fields of a result that hold the text of a block."""

import datetime as dt
from collections.abc import Iterable, Iterator
from itertools import pairwise
from typing import NamedTuple

from pydantic import BaseModel

from agendaparse.document import Block, Box
from agendaparse.grammar.dates import find_dates, find_times
from agendaparse.grammar.text import words_in
from agendaparse.inspection.blocks.tracing import number_of
from agendaparse.models import AgendaPack, PageRange, Where
from agendaparse.models.common import cited_blocks
from agendaparse.utils.grouping import group_pairs

MIN_PAIR_SHARE = 0.5  # of the shorter text's word pairs, which must occur in the other
MAX_WORDS_WITH_NUMBER = 2  # "(Item 3)" says no more than "3"
_NOT_PRINTED = frozenset(
    {"schema_version", "source", "sections", "diagnostics", "corrections", "where", "level", "raw", "basis", "colours"}
)

Value = str | dt.date | dt.time


class Field(NamedTuple):
    """A value of a result, with its path ("minutes[0].items[3].title") and the `where` of its record."""

    path: str
    value: Value
    words: list[str]
    where: tuple[Where, ...]

    @property
    def is_group(self) -> bool:
        """Whether it is the heading of a group, which its record does not cite."""
        return self.path.endswith(".group")

    @property
    def is_title(self) -> bool:
        """Whether it heads its record, whose other blocks often repeat its words."""
        return bool(self.words) and self.path.endswith((".title", ".heading"))


class Fields:
    """The values of a result, indexed by the blocks that they cite, or else by their pages."""

    def __init__(self, pack: AgendaPack, blocks: Iterable[Block] = ()) -> None:
        """Index every printed value of the result. With `blocks`, a title is distinguished from its mentions."""
        self._by_first_word = group_pairs((word, block) for block in blocks for word in _words_of(block)[:1])
        self._by_page: dict[int | None, list[Field]] = {}
        self._by_block: dict[int, list[Field]] = {}
        for field in _fields(pack, "", ()):
            numbers = {number for place in field.where for number in cited_blocks(place)}
            for number in numbers:
                self._by_block.setdefault(number, []).append(field)
            if not numbers or field.is_group:
                for page in {place.page for place in field.where} or {None}:
                    self._by_page.setdefault(page, []).append(field)

    def cites(self, path: str, block: Block) -> bool:
        """Whether the record at a path, or the record of the value there, cites a block."""
        citing = (field for field, is_cited in self._candidate_values(block) if is_cited and field.where)
        return any(path in (field.path, field.path.rpartition(".")[0]) for field in citing)

    def paths_holding(self, block: Block) -> list[str]:
        """The paths of the values that contain a block's text or are contained in it, best match first."""
        fields = (field for _, field in sorted(self._similar_values(block), key=lambda scored: -scored[0]))
        return list(dict.fromkeys(field.path for field in fields if not self._only_mentions(block, field)))

    def hold_most_of(self, block: Block) -> bool:
        """Whether the values hold most of a block's words. A block whose date or time is held counts as held."""
        found = [field for _, field in self._similar_values(block)]
        if any(not field.words for field in found):
            return True
        words = _words_of(block)
        held = {word for field in found for word in field.words}
        return len([word for word in words if word in held]) >= MIN_PAIR_SHARE * len(words)

    def _only_mentions(self, block: Block, field: Field) -> bool:
        """Whether a value is a title that another block of its record has more prominently."""
        if not field.is_title:
            return False
        own = _prominence(block, field)
        better = (other for other in self._by_first_word.get(field.words[0], ()) if _prominence(other, field) > own)
        return any(cited is field for other in better for cited, _ in self._candidate_values(other))

    def _similar_values(self, block: Block) -> Iterator[tuple[float, Field]]:
        """The values that share words with a block, each with its similarity."""
        text = f"{block.label or ''} {block.text}"
        words = words_in(text.casefold())
        dates_and_times = {found.date for found in find_dates(text)} | {found.time for found in find_times(text)}
        for field, is_cited in self._candidate_values(block):
            if field.words:
                share = _similarity(words, field.words)
            elif field.value in dates_and_times:
                share = 0.5
            else:
                continue
            if (share and is_cited) or (share == 1.0 and field.is_group):
                yield share, field

    def _candidate_values(self, block: Block) -> Iterator[tuple[Field, bool]]:
        """The values whose records cite a block, and the group headings on its pages; each with whether it does."""
        yield from ((field, True) for field in self._by_block.get(number_of(block), ()))
        for page, box in block.where:
            without_page = self._by_page.get(None, ()) if page is not None else ()
            for field in (*self._by_page.get(page, ()), *without_page):
                is_cited = _cites(field, page, box)
                if is_cited or field.is_group:
                    yield field, is_cited


def _fields(value: object, path: str, where: tuple[Where, ...]) -> Iterator[Field]:
    if isinstance(value, PageRange):
        yield Field(path, str(value), [str(page) for page in dict.fromkeys((value.first, value.last))], where)
    elif isinstance(value, BaseModel):
        where = getattr(value, "where", ()) or where
        for name in type(value).model_fields:
            if name not in _NOT_PRINTED:
                yield from _fields(getattr(value, name), f"{path}.{name}" if path else name, where)
    elif isinstance(value, tuple):
        for index, child in enumerate(value):
            yield from _fields(child, f"{path}[{index}]", where)
    elif isinstance(value, dict):
        for key, child in value.items():
            yield from _fields(child, f"{path}[{key!r}]", where)
    elif isinstance(value, dt.date | dt.time):
        yield Field(path, value, [], where)
    elif isinstance(value, int) and not isinstance(value, bool):
        yield Field(path, str(value), [str(value)], where)
    elif isinstance(value, str) and (words := words_in(value.casefold())):
        yield Field(path, value, words, where)


def _words_of(block: Block) -> list[str]:
    return words_in(block.text.casefold())


def _prominence(block: Block, field: Field) -> tuple[bool, bool]:
    """Whether a block starts with a value, and whether it has nothing else."""
    words = _words_of(block)
    return words[: len(field.words)] == field.words, words == field.words


def _similarity(block: list[str], field: list[str]) -> float:
    """The similarity of two lists of words, from 0 to 1. It is 0 if neither mostly contains the other."""
    short, long = sorted((block, field), key=len)
    if len(short) == 1 and short[0].isdecimal() and len(long) > MAX_WORDS_WITH_NUMBER:
        return 1 / len(long) if block[:1] == field[:1] else 0.0  # a number counts only at the start
    if f" {' '.join(short)} " in f" {' '.join(long)} ":
        return len(short) / len(long)
    pairs = set(pairwise(short))
    both = len(pairs & set(pairwise(long)))
    return both / len(long) if pairs and both >= MIN_PAIR_SHARE * len(pairs) else 0.0


def _cites(field: Field, page: int | None, box: Box | None) -> bool:
    """Whether a value's record cites the position of a block. An unknown position matches any."""
    if field.is_group and any(map(cited_blocks, field.where)):
        return False  # the blocks that it cites are in the other index
    boxes = [Box(*place.bbox) for place in field.where if place.page == page and place.bbox is not None]
    if box is None or not boxes:
        return True
    return any(cited.contains(box.mid_x, box.mid_y) or box.contains(cited.mid_x, cited.mid_y) for cited in boxes)
