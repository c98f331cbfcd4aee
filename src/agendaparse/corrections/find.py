"""Find a corrected record again in a result, where another version of the parser may have changed or moved it."""

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from difflib import SequenceMatcher
from typing import Any

from agendaparse.grammar.text import words_in

Json = dict[str, Any]
Steps = tuple[str | int, ...]

MIN_SIMILARITY = 0.8  # the share of words that two versions of one record have in common
MIN_OVERLAP = 0.8  # intersection over union of two boxes
MIN_RESIZED_WORDS = 3  # that the longer and the shorter reading of a record share
MIN_RESIZED_HEADING_WORDS = 2  # the same for an item or a section, whose heading may be short

_STEP = re.compile(r"([a-z_]\w*)|\[(\d+)\]")
_PROVENANCE_FIELD = re.compile(r"^where$|raw$|^motion_index$|^basis$|^level$")  # where and how a value is printed
_CLASSIFICATIONS = frozenset(
    {"kind", "outcome", "status", "previous_status", "ratings", "role", "direction", "withdrew", "deferred"}
)
_INFERRED_FIELDS = ("agenda_item", "status_source", "not_held", "report", "colours")
_WORDING_FIELDS = ("text", "title", "interest", "person")
_PAGE_NUMBER = re.compile(r"\bpage \d+(?: of \d+)?", re.IGNORECASE)
_SPACE_BETWEEN_LETTERS = re.compile(r"(?<!\d) (?!\d)")  # "car park", but not "item 4" or "1 2"
_CLAUSE_LABEL = re.compile(r"(?:^|(?<=[.:;)] )|(?<=[;,] and ))\(?(?:\d{1,2}|[a-z]|[ivx]+)[.)](?= )")  # "; (b) that"


@dataclass(frozen=True, slots=True)
class Found:
    """A record of a result, with its path as steps."""

    steps: Steps
    record: Json

    @property
    def where(self) -> list[Json]:
        """Its `where`."""
        return self.record.get("where") or []

    @property
    def is_positioned(self) -> bool:
        """Whether it has a box on a page."""
        return any(place.get("bbox") for place in self.where)

    @property
    def printed(self) -> Json:
        """Its fields, without those that say how the parser classified it."""
        return {name: value for name, value in self.record.items() if name not in _CLASSIFICATIONS}


def steps_of(path: str) -> Steps:
    """Split a path into steps: "minutes[0].date" → ("minutes", 0, "date")."""
    return tuple(int(index) if index else name for name, index in _STEP.findall(path))


def path_of(steps: Steps) -> str:
    """Join steps into a path in Python syntax."""
    return "".join(f"[{step}]" if isinstance(step, int) else f".{step}" for step in steps).removeprefix(".")


def records_like(result: Json, steps: Steps) -> list[Found]:
    """Every record that a path leads to if its indices are ignored."""
    return [Found(found, value) for found, value in _walk(result, steps, ()) if isinstance(value, dict)]


def _walk(value: Any, steps: Steps, done: Steps) -> Iterator[tuple[Steps, Any]]:
    if not steps:
        yield done, value
    elif isinstance(steps[0], int):
        for index, child in enumerate(value if isinstance(value, list) else ()):
            yield from _walk(child, steps[1:], (*done, index))
    elif isinstance(value, dict) and value.get(steps[0]) is not None:
        yield from _walk(value[steps[0]], steps[1:], (*done, steps[0]))


def split_path(path: str) -> tuple[Steps, Steps]:
    """Split a path into that of a list element (or the meeting) and that of a field inside it."""
    steps = steps_of(path)
    last = max((at for at, step in enumerate(steps) if isinstance(step, int)), default=min(len(steps) - 2, 0))
    return steps[: last + 1], steps[last + 1 :]


def value_at(value: Any, steps: Steps) -> Any:
    """The value at a path, or None if there is none."""
    for step in steps:
        inside = isinstance(value, dict) or (isinstance(value, list) and isinstance(step, int) and step < len(value))
        if not inside:
            value = None
        elif isinstance(value, dict):
            value = value.get(step)
        else:
            value = value[step]
    return value


def with_field(record: Json, field: Steps, value: Any) -> Json:
    """A copy of a record with one field replaced."""
    inner = value if len(field) == 1 else with_field(record.get(str(field[0])) or {}, field[1:], value)
    return {**record, str(field[0]): inner}


def find_same(known: list[Found], sought: Found) -> Found | None:
    """The record with the same content as another and, if both have a position, an overlapping one.

    A tie goes to the record whose path is most like the other's.

    Args:
        known: The candidates.
        sought: The other record's scalar fields, `where` and path.
    """
    if sought.record and _is_blank(sought.record, sought.record):  # an item without number and title
        return _only(found for found in known if is_in_place(found, sought) and _is_blank(found.record, sought.record))
    similar = [(similarity(sought.record, found.record), found) for found in known if may_overlap(found, sought)]
    best = max((share for share, _ in similar), default=0.0)
    if best < MIN_SIMILARITY:
        return None
    return min((found for share, found in similar if share == best), key=lambda found: _distance(found, sought))


def _is_blank(record: Json, names: Iterable[str]) -> bool:
    return all(is_empty(record.get(name)) or is_provenance(name) for name in names)


def _distance(found: Found, other: Found) -> tuple[list[bool], bool, Steps]:
    differences = [ours != theirs for ours, theirs in zip(found.steps, other.steps, strict=False)]
    return differences, found.record.get("level") != other.record.get("level"), found.steps


def find_record(known: list[Found], sought: Found, field: Steps, value: Any) -> Found | None:
    """The record whose field was corrected, whatever value the field has now.

    It is identified by the first of these that matches: all its fields, a longer or shorter reading of them, an
    attendee's name, its other fields, its position, and its printed words. All but the first must match one record.
    """
    if len(known) == 1 and not any(isinstance(step, int) for step in sought.steps):
        return known[0]  # there is only one meeting
    same = find_same(known, sought) or find_same(known, Found(sought.steps, with_field(sought.record, field, value)))
    if same is not None:
        return same
    nearby = [found for found in known if may_overlap(found, sought)]
    rest = {name: content for name, content in sought.record.items() if name != field[0]}
    return (
        _only(found for found in nearby if is_resized(sought.record, found.record))
        or _only(found for found in nearby if is_nearby(found, sought) and _is_same_attendee(found, sought))
        or _only(found for found in nearby if similarity(rest, found.record) == 1.0)
        or _only(found for found in nearby if _is_in_same_box(found, sought, rest))
        or _only(found for found in nearby if is_nearby(found, sought) and _is_reclassified(found, sought))
    )


def with_current_wording(known: list[Found], sought: Found) -> Found:
    """Give a saved record its present wording, if that has only lost a page number or had a word rejoined.

    A short text would otherwise share too few words with the saved one: "to pay. Page 2 of 4" is now "to pay."
    """
    nearby = [found for found in known if is_in_place(found, sought)]
    record = dict(sought.record)
    for name in _WORDING_FIELDS:
        saved = record.get(name)
        texts = [found.record.get(name) for found in nearby]
        if not isinstance(saved, str) or saved in texts:
            continue
        letters = _letters(_PAGE_NUMBER.sub(" ", saved))
        same = [text for text in texts if text and _letters(text) == letters]
        if len(same) == 1:
            record[name] = same[0]
    return Found(sought.steps, record)


def _letters(text: str) -> str:
    return _SPACE_BETWEEN_LETTERS.sub("", " ".join(words_of(text)))


def _is_reclassified(found: Found, sought: Found) -> bool:
    """Whether a record differs from the saved one only in how it is classified, such as a member's role."""
    return similarity(sought.printed, found.record) == 1.0


def _is_same_attendee(found: Found, sought: Found) -> bool:
    """Whether two entries of an attendance have one name. An officer who is now a visitor may have lost a position."""
    name = value_at(sought.record, ("person", "name"))
    return "attendance" in sought.steps and name == value_at(found.record, ("person", "name"))


def _only(matches: Iterable[Found]) -> Found | None:
    found = list(matches)
    return found[0] if len(found) == 1 else None


def _is_in_same_box(found: Found, sought: Found, rest: Json) -> bool:
    """Whether a record has the saved one's box, and most words of its uncorrected fields."""
    if overlap(found.where, sought.where) < MIN_OVERLAP:
        return False
    return not any(words_of(rest)) or similarity(rest, found.record) >= MIN_SIMILARITY


def similarity(record: Json, other: Mapping[str, Any]) -> float:
    """The share of words that two records have in common, in the fields that the first one fills."""
    ours: Counter[str] = Counter()
    theirs: Counter[str] = Counter()
    for name, value in record.items():
        if not is_empty(value) and not is_provenance(name):
            ours.update(words_of(value, value))
            theirs.update(words_of(other.get(name), value))
    both = (ours | theirs).total()
    return (ours & theirs).total() / both if both else 0.0


def is_resized(record: Json, other: Json) -> bool:
    """Whether another record has only gained or lost words at the ends of its fields: "Reform", "Reform UK".

    A field may have become empty, except the longest. A person's name must be the same.
    """
    fields = {name: value for name, value in record.items() if not is_empty(value) and not is_provenance(name)}
    pairs = {name: (list(words_of(value)), list(words_of(other.get(name), value))) for name, value in fields.items()}
    least = MIN_RESIZED_HEADING_WORDS if "level" in record else MIN_RESIZED_WORDS
    if sum(min(map(len, pair)) for pair in pairs.values()) < least:
        return False
    if not all(max(pairs.values(), key=lambda pair: len(pair[0]))):
        return False
    return all(
        before == now if isinstance(fields[name], dict) else one_contains_other(before, now)
        for name, (before, now) in pairs.items()
    )


def has_other_wording(found: Found, sought: Found) -> bool:
    """Whether a record that no box identifies has other words in the place of some that were saved.

    A later parser may read more or fewer words of a text, or join them differently. It does not turn "the hall be let"
    into "the lido be let", so that is another record, even if it has the same number.
    """
    if found.is_positioned and sought.is_positioned:
        return False
    saved = {name: list(words_of(_without_labels(sought.record.get(name)))) for name in _WORDING_FIELDS}
    longest = max(saved, key=lambda name: len(saved[name]))
    if Counter(words_of(sought.record.get(longest))) <= Counter(words_of(found.record.get(longest))):
        return False  # it has every word, although its lines or labels may be in another order
    before = saved[longest]
    now = list(words_of(_without_labels(found.record.get(longest)), sought.record.get(longest)))
    added = removed = 0
    for operation, start, end, new_start, new_end in SequenceMatcher(None, before, now).get_opcodes():
        old = "".join(before[start:end])
        new = "".join(now[new_start:new_end])
        if old not in new and new not in old:
            return True
        if operation == "insert":
            added += new_end - new_start
        elif operation == "delete":
            removed += end - start
    return min(added, removed) > len(before) - removed  # the few words that they share are a coincidence


def _without_labels(value: Any) -> Any:
    """Remove the labels of a text's clauses, which a later parser may place differently."""
    return _CLAUSE_LABEL.sub("", value) if isinstance(value, str) else value


def one_contains_other(*values: Any) -> bool:
    """Whether the words of the shorter of two values are consecutive words of the longer. No words always are."""
    shorter, longer = sorted((" ".join(words_of(value)) for value in values), key=len)
    return not shorter or f" {shorter} " in f" {longer} "


def is_provenance(field: str) -> bool:
    """Whether a field says only where or how a value is printed."""
    return _PROVENANCE_FIELD.search(field) is not None


def is_as_printed(field: str) -> bool:
    """Whether the text of a field is the paper's own, and not the parser's word for something."""
    return not is_provenance(field) and field not in _CLASSIFICATIONS and field not in _INFERRED_FIELDS


def is_empty(value: Any) -> bool:
    """Whether a field is empty. Zero is a value."""
    return value is None or value is False or value in ("", [], {})


def words_of(value: Any, like: Any = None) -> Iterator[str]:
    """The words of a value. For nested records, only those of the fields that `like` fills."""
    if isinstance(value, dict):
        for name, child in value.items():
            if not is_provenance(name) and (not isinstance(like, dict) or not is_empty(like.get(name))):
                yield from words_of(child, like.get(name) if isinstance(like, dict) else None)
    elif isinstance(value, list):
        filled = _filled_in_any(like)
        for child in value:
            yield from words_of(child, filled)
    elif value is not None:
        yield from words_in(str(value).casefold())


def _filled_in_any(records: Any) -> Json | None:
    """The fields that any record of a list fills; None if they have no wording that identifies them."""
    listed = [record for record in records if isinstance(record, dict)] if isinstance(records, list) else []
    filled = {name: value for record in listed for name, value in record.items() if not is_empty(value)}
    return filled if "text" in filled or "title" in filled else None


def may_overlap(found: Found, other: Found) -> bool:
    """Whether two records overlap, or one of them has no position."""
    return not (found.is_positioned and other.is_positioned) or overlap(found.where, other.where) > 0


def is_nearby(found: Found, other: Found) -> bool:
    """Whether two records overlap or, in a format without positions, are in the same list."""
    if found.is_positioned and other.is_positioned:
        return overlap(found.where, other.where) > 0
    return found.steps[:-1] == other.steps[:-1]


def is_in_place(found: Found, other: Found) -> bool:
    """Whether two records are nearby, and not on different lines or pages."""
    return is_nearby(found, other) and not are_apart(found.where, other.where)


def share_lines(where: list[Json], other: list[Json]) -> bool | None:
    """Whether two records have a line of a text in common; None if either cites no lines."""
    lines, other_lines = ([place["lines"] for place in places if place.get("lines")] for places in (where, other))
    shared = [first <= end and start <= last for first, last in lines for start, end in other_lines]
    return any(shared) if shared else None


def are_apart(where: list[Json], other: list[Json]) -> bool:
    """Whether two records are known to have no line or no page in common."""
    if (shared := share_lines(where, other)) is not None:
        return not shared
    pages, other_pages = ({place["page"] for place in places if place.get("page")} for places in (where, other))
    return bool(pages and other_pages) and pages.isdisjoint(other_pages)


def insert_in_order(rows: list[Json], added: Json) -> None:
    """Insert a record in printed order, or at the end if positions are unknown."""
    position = _start(added)
    later = (at for at, row in enumerate(rows) if position and (start := _start(row)) and start > position)
    rows.insert(next(later, len(rows)), added)


def _start(record: Json) -> tuple[int, float] | None:
    where = record.get("where") or [{}]
    page = where[0].get("page")
    box = where[0].get("bbox")
    return (page, box[1]) if page and box else None


def overlap(where: list[Json], other: list[Json]) -> float:
    """The intersection over union of two records' boxes, on the page where it is largest."""
    boxes = {place["page"]: place["bbox"] for place in where if place.get("bbox")}
    both = [(boxes[place["page"]], place["bbox"]) for place in other if place.get("bbox") and place["page"] in boxes]
    return max((_intersection_over_union(*pair) for pair in both), default=0.0)


def _intersection_over_union(box: list[float], other: list[float]) -> float:
    both = _area([max(box[0], other[0]), max(box[1], other[1]), min(box[2], other[2]), min(box[3], other[3])])
    union = _area(box) + _area(other) - both
    return both / union if union else 0.0


def _area(box: list[float]) -> float:
    return max(0.0, box[2] - box[0]) * max(0.0, box[3] - box[1])
