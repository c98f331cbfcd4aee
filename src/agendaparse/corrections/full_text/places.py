"""The blocks and paragraphs that a record was read from. They do not point to records, so they are found by place."""

from collections.abc import Iterable, Iterator, Sequence
from typing import Final

from agendaparse.corrections.cells import cells_in
from agendaparse.corrections.find import Found, Json, Steps, are_apart, may_overlap, records_like, value_at
from agendaparse.matching.item_starts import Item, item_starts
from agendaparse.models import AgendaPack, Section
from agendaparse.models.navigation import SectionIndex
from agendaparse.models.section import FRONT_KINDS

_TEXT_FIELDS: Final = ("label", "number", "title", "notes", "text", "bullets", "columns", "rows", "table")


class Places:
    """Finds where the records of a pack are in its running text."""

    def __init__(self, pack: AgendaPack, result: Json) -> None:
        """Take a pack as parsed, and the same as JSON."""
        self._pack = pack
        self._result = result
        self._sections = SectionIndex(pack)
        self._indexes = {id(section): index for index, section in enumerate(pack.sections)}

    def blocks_of(self, found: Found) -> list[Found]:
        """The blocks at a record's box or lines. If it cites neither, those of its item or paper."""
        if found.is_positioned or any(place.get("lines") for place in found.where):
            blocks = self._blocks_in(self._pack.sections)
        else:
            blocks = self._blocks_of_owner(found.steps)
        return _at(blocks, found)

    def copies_of(self, found: Found) -> Iterator[dict[Steps, str]]:
        """Yield the texts of each other part of the result that repeats the running text at a record's place."""
        match found.steps:
            case ("minutes", _, "items", _, *_):
                yield texts_of(_at(self._inside(found.steps[:4], ("paragraphs", 0)), found))
            case ("reports", int(index), *inner):
                report = found.steps[:2]
                yield texts_of(_at(self._inside(report, ("content", 0, "paragraphs", 0)), found))
                yield texts_of(_at(self._inside(report, ("implications", 0)), found))
                if not inner:
                    yield dict(texts_in(found.record["header"], (*report, "header")))
                    if section := self._sections.section_of(self._pack.reports[index]):
                        yield dict(texts_in(section.title, ("sections", self._indexes[id(section)], "title")))

    def _inside(self, owner: Steps, steps: Steps) -> list[Found]:
        records = records_like(value_at(self._result, owner), steps)
        return [Found((*owner, *found.steps), found.record) for found in records]

    def _blocks_in(self, sections: Iterable[Section | None]) -> list[Found]:
        indexes = (self._indexes[id(section)] for section in sections if section)
        return [block for index in indexes for block in self._inside(("sections", index), ("blocks", 0))]

    def _blocks_of_owner(self, steps: Steps) -> list[Found]:
        pack = self._pack
        front = [section for section in pack.sections if section.kind in FRONT_KINDS]
        match steps:
            case ("minutes", int(paper), "items", int(item), *_):
                minutes = pack.minutes[paper]
                return self._blocks_of_item(self._sections.section_of(minutes), minutes.items, item)
            case ("minutes", int(paper), *_):
                minutes = pack.minutes[paper]
                return self._blocks_of_item(self._sections.section_of(minutes), minutes.items, None)
            case ("reports", int(paper), *_):
                report = pack.reports[paper]
                return self._blocks_in([self._sections.section_of(report), *self._sections.appendices_of(report)])
            case ("agenda", int(item), *_) if front:
                return self._blocks_of_item(front[0], pack.agenda, item)
            case ("meeting" | "membership", *_):
                return self._blocks_in(front)
        return self._blocks_in(pack.sections)

    def _blocks_of_item(self, section: Section | None, items: Sequence[Item], index: int | None) -> list[Found]:
        """The blocks of one item or, without an index, those before the first. Two items may share a block."""
        starts = dict(item_starts(section.blocks, items)) if section else {}
        if index is not None and index not in starts:
            return []
        first = 0 if index is None else starts[index].block
        following = next((start for other, start in starts.items() if index is None or other > index), None)
        blocks = self._blocks_in([section])
        if following is None:
            return blocks[first:]
        return blocks[first : following.block + 1 if following.offset else following.block]


def _at(records: Iterable[Found], found: Found) -> list[Found]:
    return [other for other in records if not are_apart(other.where, found.where) and may_overlap(other, found)]


def texts_of(records: Iterable[Found]) -> dict[Steps, str]:
    """The printed texts of some blocks or paragraphs, by their paths."""
    return {steps: text for found in records for steps, text in _printed_texts(found.record, found.steps)}


def _printed_texts(record: Json, steps: Steps) -> Iterator[tuple[Steps, str]]:
    for name in _TEXT_FIELDS:
        if value := record.get(name):
            yield from _printed_texts(value, (*steps, name)) if name == "table" else texts_in(value, (*steps, name))


def texts_in(value: object, steps: Steps = ()) -> Iterator[tuple[Steps, str]]:
    """Yield a text, or each text of a list or map, with its path."""
    return ((path, text) for path, text in cells_in(value, steps) if isinstance(text, str))
