"""Merge the meeting and agenda of several files: the current front sheet leads, and the others fill its gaps."""

from collections.abc import Container, Sequence
from typing import Literal

from agendaparse.grammar.text import fold
from agendaparse.matching.items import Item
from agendaparse.models import AgendaItem, AgendaPack, Application, Diagnostic, Evidence, Meeting, Where
from agendaparse.models.common import Model

# Fields in which the files of one meeting can differ without contradicting each other.
_MAY_DIFFER = frozenset(
    {"where", "supplement", "published", "notices", "contacts", "signatories", "kind", "not_held", "moved_to"}
)


def merged_meeting(packs: Sequence[AgendaPack], diagnostics: list[Diagnostic]) -> Meeting | None:
    """Return the first file's meeting, with missing fields filled from the other files."""
    lead = None
    for other in (pack.meeting for pack in packs if pack.meeting):
        lead = other if lead is None else _fill_gaps(lead, other, "The meeting", _MAY_DIFFER, diagnostics)
    return lead


def merged_agenda(
    items: Sequence[Item], packs: Sequence[AgendaPack], diagnostics: list[Diagnostic]
) -> tuple[AgendaItem, ...]:
    """Return an entry for each item that an agenda lists: that of the preferred edition, filled in from the others."""
    supplementary = {entry.where for pack in packs if pack.meeting and pack.meeting.supplement for entry in pack.agenda}
    agenda = []
    for item in (item for item in items if item.entries):
        entry, *others = item.entries
        name = f"Item {item.number}" if item.number else f"The item {item.title!r}"
        for other in others:
            entry = _fill_gaps(entry, other, name, frozenset({"number", "group", "level"}), diagnostics)
        entry = entry.model_copy(update={"applications": _applications(item.entries, supplementary)})
        if item.other_numbers:
            now = f"has the number {item.number}" if item.number else "has no number"
            message = f"{item.title!r} {now} in the merged agenda, but is item {item.other_numbers[0]} in one file."
            diagnostics.append(merge_diagnostic("files-disagree", message, *item.entries))
        agenda.append(entry if item.number else entry.model_copy(update={"number": None}))
    return tuple(agenda)


def _applications(entries: Sequence[AgendaItem], supplementary: Container[Evidence]) -> tuple[Application, ...]:
    """The applications of the preferred edition that has any text for an item, and those that a supplement adds.

    An earlier edition adds none, because they may have been taken off the agenda.
    """
    lead = next((entry for entry in entries if entry.applications or entry.description), entries[0])
    applications = list(lead.applications)
    for entry in entries:
        if entry.where in supplementary:
            known = {case.reference or case.site for case in applications}
            applications += [case for case in entry.applications if (case.reference or case.site) not in known]
    return tuple(applications)


def _fill_gaps[R: Model](lead: R, other: R, name: str, may_differ: frozenset[str], diagnostics: list[Diagnostic]) -> R:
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


def merge_diagnostic(
    code: Literal["files-disagree", "document-repeated", "editions-conflict"], message: str, *records: Model
) -> Diagnostic:
    """Build a diagnostic that cites the first page of each record."""
    places: list[Where] = [place for record in records for place in getattr(record, "where", ())[:1]]
    return Diagnostic(code=code, message=message, where=tuple(dict.fromkeys(places)))
