"""Merge the meeting and agenda of several files: the front sheet leads, and the other files fill its gaps."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Literal, TypeVar

from agendaparse.grammar.text import fold
from agendaparse.models import AgendaItem, AgendaPack, Diagnostic, Meeting, Where
from agendaparse.models.common import Model, same_number

R = TypeVar("R", bound=Model)

# Fields in which the files of one meeting can differ without contradicting each other.
_MAY_DIFFER = frozenset({"where", "supplement", "published", "notices", "contacts", "signatories", "kind"})


def lead_pack(packs: Sequence[AgendaPack]) -> AgendaPack:
    """Choose the leading file: the one with the longest agenda that is not a supplement, else the first."""

    def rank(pack: AgendaPack) -> tuple[bool, int, bool]:
        supplement = pack.meeting is not None and pack.meeting.supplement
        return bool(pack.agenda) and not supplement, len(pack.agenda), pack.meeting is not None

    return max(packs, key=rank)


def merge_meetings(
    lead: Meeting | None, others: Iterable[Meeting | None], diagnostics: list[Diagnostic]
) -> Meeting | None:
    """Return the leading file's meeting, with missing fields filled from the other files."""
    for other in others:
        if other is None:
            continue
        lead = other if lead is None else _fill_gaps(lead, other, "The meeting", _MAY_DIFFER, diagnostics)
    return lead


def merge_agendas(
    lead: Sequence[AgendaItem], others: Iterable[Sequence[AgendaItem]], diagnostics: list[Diagnostic]
) -> tuple[AgendaItem, ...]:
    """Merge items with the same number. A new item is inserted after the item that precedes it in its own file."""
    merged = list(lead)
    for agenda in others:
        previous = len(merged) - 1
        for item in agenda:
            index = _index_of(merged, item)
            if index is None:
                previous += 1
                merged.insert(previous, item)
            else:
                name = f"Item {item.number}" if item.number else f"The item {item.title!r}"
                merged[index] = _fill_gaps(
                    merged[index], item, name, frozenset({"where", "group", "level"}), diagnostics
                )
                previous = index
    return tuple(merged)


def _index_of(agenda: Sequence[AgendaItem], item: AgendaItem) -> int | None:
    for index, known in enumerate(agenda):
        if item.number is not None and same_number(known.number, item.number):
            return index
        if item.number is None and known.number is None and fold(known.title) == fold(item.title):
            return index
    return None


def _fill_gaps(lead: R, other: R, name: str, may_differ: frozenset[str], diagnostics: list[Diagnostic]) -> R:
    """Fill a record's empty fields from another. On a conflict, keep the first value and add a diagnostic."""
    changed: dict[str, object] = {}
    for field, value in other.__dict__.items():
        own = getattr(lead, field)
        if field == "where" or not value:
            continue
        if not own:
            changed[field] = value
        elif field not in may_differ and not _agree(own, value):
            diagnostics.append(
                merge_diagnostic(
                    "files-disagree", f"{name}: {field} is {own!s} in one file and {value!s} in another.", lead, other
                )
            )
    if changed:
        own = getattr(lead, "where", ())
        changed["where"] = (*own, *(place for place in getattr(other, "where", ()) if place not in own))
    return lead.model_copy(update=changed) if changed else lead


def _agree(a: object, b: object) -> bool:
    if isinstance(a, str) and isinstance(b, str):
        x, y = fold(a), fold(b)
        return x in y or y in x
    return a == b or isinstance(a, (tuple, bool))


def merge_diagnostic(code: Literal["files-disagree", "document-repeated"], message: str, *records: Model) -> Diagnostic:
    """Build a diagnostic that cites the first page of each record."""
    places: list[Where] = [place for record in records for place in getattr(record, "where", ())[:1]]
    return Diagnostic(code=code, message=message, where=tuple(dict.fromkeys(places)))
