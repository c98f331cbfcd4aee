"""Rewrite a correction for a record that the parser has since split in parts, or for a table that has grown."""

from collections.abc import Sequence
from difflib import SequenceMatcher
from itertools import pairwise
from typing import Any, Final

from agendaparse.corrections.find import MIN_SIMILARITY, Found, Json, is_nearby, path_of, split_path, value_at, words_of
from agendaparse.corrections.saved import Change

_MAIN_TEXTS: Final = ("interest", "text", "title")


def for_each_part(change: Change, known: Sequence[Found], saved: Found) -> list[Change]:
    """Return a change for each record that the saved one has become.

    There are none if it was not split, or if the corrected words belong to none of the parts.
    """
    name = next((name for name in _MAIN_TEXTS if saved.record.get(name)), None)
    parts = _parts(known, saved, name) if name else []
    if len(parts) < 2:
        return []
    field = split_path(change.path)[1]
    changes = []
    for part in parts:
        update = {"path": path_of((*part.steps, *field)), "record": part.record, "where": part.where}
        if field == (name,) and isinstance(change.value, str):
            text = value_at(part.record, field)
            update |= {"read": text, "value": _edited(text, str(change.read), change.value)}
            if not update["value"]:
                update |= {"action": "strike", "path": path_of(part.steps)}
        changes.append(Change.model_validate(dict(change) | update))
    added = set(words_of(change.value)) - set(words_of(change.read))
    return changes if added.issubset(words_of([part_change.value for part_change in changes])) else []


def _parts(known: Sequence[Found], saved: Found, name: str) -> list[Found]:
    """The nearby records of the same person whose texts are each a different part of the saved text."""
    whole = _word_pairs(saved.record[name])
    person = _person(saved)
    nearby = [found for found in known if is_nearby(found, saved) and _person(found) == person]
    pairs = [(found, _word_pairs(found.record.get(name))) for found in nearby]
    inside = [(part, own & whole) for part, own in pairs if own and len(own & whole) >= MIN_SIMILARITY * len(own)]
    return [part for part, own in inside if not any(own <= theirs for other, theirs in inside if other is not part)]


def _word_pairs(text: Any) -> set[tuple[str, str]]:
    return set(pairwise(words_of(text)))


def _person(found: Found) -> list[str]:
    return list(words_of(value_at(found.record, ("person", "name"))))[-1:]


def _edited(part: str, read: str, corrected: str) -> str:
    """Return what the correction of a whole text makes of a part of it."""
    before, after = read.split(), corrected.split()
    blocks = SequenceMatcher(None, _folded(before), _folded(part.split()), autojunk=False).get_matching_blocks()[:-1]
    start, end = (blocks[0].a, blocks[-1].a + blocks[-1].size) if blocks else (0, len(before))
    words = []
    for action, low, high, first, last in SequenceMatcher(None, before, after, autojunk=False).get_opcodes():
        if action == "equal":
            words += before[max(low, start) : min(high, end)]
        elif start <= low < end or low == high == end:
            words += after[first:last]
    return part if words == before[start:end] else " ".join(words).rstrip(",;")


def _folded(words: Sequence[str]) -> list[str]:
    return [word.strip(".,;:").casefold() for word in words]


def with_blank_headings(change: Change) -> Change:
    """Put the blank headings back into corrected `columns`. The review page dropped them before 0.25."""
    read = change.read
    value = change.value
    if not (change.path.endswith(".columns") and isinstance(read, list) and isinstance(value, list)):
        return change
    blank = [at for at, heading in enumerate(read) if heading == ""]
    if len(value) + len(blank) != len(read):
        return change
    return change.model_copy(update={"value": _inserted(value, blank, "")})


def for_table(change: Change, table: Json) -> Change:
    """Add to corrected `rows` or `columns` those that have only a colour, which tables lacked before JSON 1.5."""
    rows = table["rows"]
    field = split_path(change.path)[1]
    columns = list(zip(*filter(None, [table["columns"], *rows]), strict=False))
    if width_of(change.read) is None or width_of(change.value) is None:
        return change
    new_columns = _blank(columns, len(columns) - (width_of(change.read) or 0))

    def widened(cells: Any) -> list[Any]:
        if field == ("columns",):
            return _inserted(cells, new_columns, "")
        read: Any = change.read
        wider = [_inserted(row, new_columns, "") for row in cells]
        return _inserted(wider, _blank(rows, len(rows) - len(read)), [""] * len(columns))

    return change.model_copy(update={"read": widened(change.read), "value": widened(change.value)})


def width_of(cells: Any) -> int | None:
    """The number of columns in a table's headers or rows; None if there are none, or the value is something else."""
    if not (cells and isinstance(cells, list)):
        return None
    if all(isinstance(row, list) for row in cells):
        return max(map(len, cells))
    return len(cells) if all(isinstance(cell, str) for cell in cells) else None


def _blank(lines: Sequence[Sequence[str]], gained: int) -> list[int]:
    """The indices of the rows or columns without text, if they account for what the table has gained."""
    blank = [at for at, cells in enumerate(lines) if not any(cells)]
    return blank if len(blank) == gained else []


def _inserted(values: Sequence[Any], indices: Sequence[int], filler: Any) -> list[Any]:
    longer = list(values)
    for index in indices:
        longer.insert(index, filler)
    return longer


def colours_for(rows: Sequence[Any], table: Json) -> list[Any]:
    """Return the colours of a table for its corrected rows, so that a deleted or added row does not shift them."""
    colours: list[Any] = table["colours"]
    if len(colours) in (0, len(rows)):
        return colours
    kept: list[Any] = []
    matcher = SequenceMatcher(None, list(map(str, table["rows"])), list(map(str, rows)), autojunk=False)
    for _, low, high, first, last in matcher.get_opcodes():
        kept += colours[low:high] if high - low == last - first else [[None] * len(row) for row in rows[first:last]]
    return kept
