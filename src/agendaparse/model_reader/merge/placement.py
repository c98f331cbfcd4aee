"""Find the rules' headings and records in the numbered text, so that they can be compared with the model's."""

from bisect import bisect_left
from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import Any, NamedTuple

from agendaparse import models
from agendaparse.document import Box
from agendaparse.document.source_lines import source_lines_of
from agendaparse.model_reader.ground.minutes import ItemField
from agendaparse.model_reader.ground.placed import Placed
from agendaparse.model_reader.text import NumberedEntry, NumberedText, Position, words_of

LOCATING_WORDS = 8  # by which a record is found if its whole text is not


class PlacedMinute(NamedTuple):
    """A minute of the rules. A heading or record that was not found has an empty place after the one before it."""

    heading: Placed[models.MinuteItem]
    records: list[tuple[ItemField, Placed[Any]]]

    def placed(self, name: ItemField) -> list[Placed[Any]]:
        """The records of one field."""
        return [placed for field, placed in self.records if field == name]


def place_minutes(rules: Sequence[models.MinuteItem], text: NumberedText) -> list[PlacedMinute]:
    """Place the headings in order, and then each minute's records between its heading and the next."""
    finder = _Finder(text)
    start = Position(0, 0)
    minutes = []
    for item in rules:
        heading = finder.place(item, (f"{item.number or ''} {item.title or ''}", item.title), start, None)
        minutes.append(PlacedMinute(heading, []))
        start = heading.end
    end = None
    for heading, records in reversed(minutes):
        latest: dict[tuple[ItemField, bool], Position] = {}
        for name, record, quotes in _quoted_records(heading.record):
            series = name, name == "actions" and record.basis == "cue"  # these are listed before the other actions
            found = finder.place(record, quotes, latest.get(series, heading.start), end)
            if found.start == found.end and name == "resolutions":  # a motion's wording may be above an earlier one
                found = finder.place(record, quotes, heading.start, end)
            if found.start == found.end and name == "motions":  # it may have only a result
                found = finder.place_by_citation(record) or finder.place(record, [record.outcome], found.start, end)
            latest[series] = max(found.end, latest.get(series, heading.start))
            records.append((name, found))
        end = heading.start if heading.start < heading.end else end
    return minutes


def _quoted_records(item: models.MinuteItem) -> Iterator[tuple[ItemField, Any, Sequence[str | None]]]:
    yield from (("resolutions", resolution, [resolution.text]) for resolution in item.resolutions)
    for declaration in item.declarations:
        yield "declarations", declaration, [declaration.who, declaration.person.name if declaration.person else None]
    yield from (("applications", case, [case.reference, case.site]) for case in item.applications)
    yield from (("actions", action, [action.text]) for action in item.actions)
    for motion in item.motions:
        movers = [person.raw for person in (motion.proposer, motion.seconder) if person]
        yield "motions", motion, [motion.text, *movers]


class _Finder:
    def __init__(self, text: NumberedText) -> None:
        self.text = text
        self.boxes: dict[int | None, list[tuple[int, Box | None]]] = defaultdict(list)  # of the entries on each page
        for entry in text.entries:
            if entry.block:
                for page, box in entry.block.where:
                    self.boxes[page].append((entry.number, box))

    def place(self, record: Any, quotes: Sequence[str | None], start: Position, end: Position | None) -> Placed[Any]:
        """Find the first of some quotes of a record between two positions, and not above the box that it cites."""
        text = self.text
        if record.where and (cited := record.where[0].bbox):
            boxes = self.boxes[record.where[0].page]
            top = next((entry for entry, box in boxes if box and box.bottom > cited[1] and box.top < cited[3]), 0)
            start = max(start, Position(top, 0))
        for words in map(words_of, filter(None, quotes)):
            for found in map(text.occurrences, (words, words[:LOCATING_WORDS])):
                for first in found[bisect_left(found, start, key=text.start_of) :][:1]:
                    if end is None or text.start_of(first) < end:
                        last = min(first + len(words), len(text.words)) - 1
                        return Placed(record, text.start_of(first), text.end_of(last))
        return Placed(record, start, start)

    def place_by_citation(self, record: models.Record) -> Placed[Any] | None:
        """Place a record at the first entry that it cites."""
        for entry in self.text.entries if record.where else ():
            if _is_cited(entry, record.where[0]):
                return Placed(record, Position(entry.number, 0), Position(entry.number, len(entry.text)))
        return None


def _is_cited(entry: NumberedEntry, where: models.Where) -> bool:
    if entry.block is None:
        return False
    if where.lines:
        return any(line.number == where.lines[0] for line in source_lines_of([entry.block]))
    boxes = (box for page, box in entry.block.where if box and page == where.page)
    return where.bbox is not None and any(box.bottom > where.bbox[1] and box.top < where.bbox[3] for box in boxes)
