"""The blocks and paragraphs that a record was read from. They do not point to records, so they are found by place."""

from collections.abc import Iterable, Iterator, Sequence
from itertools import takewhile
from typing import Final

from agendaparse.corrections.cells import cells_in
from agendaparse.corrections.find import Found, Json, Steps, are_apart, may_overlap, records_like, value_at
from agendaparse.grammar.text import letters_of
from agendaparse.matching.item_starts import Item, item_starts
from agendaparse.models import AgendaPack, Section
from agendaparse.models.navigation import SectionIndex
from agendaparse.models.section import FRONT_KINDS

_TEXT_FIELDS: Final = ("label", "number", "title", "notes", "text", "bullets", "columns", "rows", "table")
_BELOW_TITLE_BLOCK: Final = (
    "appendices",
    "decision",
    "executive_summary",
    "purpose",
    "reason_for_recommendation",
    "supports",
)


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

    def blocks_of_field(self, found: Found, name: str) -> list[Found]:
        """The blocks that a field is read from. A paper or minute cites all its text, but its title is above that."""
        match found.steps:
            case ("minutes", _) if name not in ("concluded", "next_meeting"):
                return self._blocks_of_owner(found.steps)
            case ("minutes", _, "items", _) if name in ("number", "title"):
                return _above(self.blocks_of(found), found.record["paragraphs"])
            case ("reports", _) if name not in _BELOW_TITLE_BLOCK:
                parts = found.record["content"]
                return _above(self.blocks_of(found), [paragraph for part in parts for paragraph in part["paragraphs"]])
        return self.blocks_of(found)

    def blocks_of_minutes(self, found: Found) -> list[Found]:
        """All the blocks of a set of minutes."""
        return self._blocks_in([self._sections.section_of(self._pack.minutes[int(found.steps[1])])])

    def copies_of(self, found: Found) -> Iterator[dict[Steps, str]]:
        """Yield the texts of each other part of the result that repeats the running text at a record's place."""
        match found.steps:
            case ("minutes", _, "items", _, *_):
                yield texts_of(_at(self._inside(found.steps[:4], ("paragraphs", 0)), found))
            case ("reports", _, *_):
                report = found.steps[:2]
                yield texts_of(_at(self._inside(report, ("content", 0, "paragraphs", 0)), found))
                yield texts_of(_at(self._inside(report, ("implications", 0)), found))

    def title_of_section(self, found: Found) -> dict[Steps, str]:
        """The title of a report's section, by its path. Other records give none."""
        match found.steps:
            case ("reports", int(index)) if section := self._sections.section_of(self._pack.reports[index]):
                return dict(texts_in(section.title, ("sections", self._indexes[id(section)], "title")))
        return {}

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
            case () | ("meeting" | "membership", *_):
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


def cites_own_words(found: Found) -> bool:
    """Whether a record has a box or lines, and they hold no other text, as those of a paper or a minute do."""
    has_place = found.is_positioned or any(place.get("lines") for place in found.where)
    return has_place and found.record.keys().isdisjoint(("content", "items", "paragraphs"))


def _above(blocks: Sequence[Found], paragraphs: Iterable[Json]) -> list[Found]:
    """The first block, and those after it up to one of some paragraphs."""
    body = {letters_of(paragraph["text"]) for paragraph in paragraphs} - {""}
    return [*blocks[:1], *takewhile(lambda block: letters_of(block.record["text"]) not in body, blocks[1:])]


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
