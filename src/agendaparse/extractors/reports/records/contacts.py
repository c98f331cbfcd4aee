"""Build the contact officers of a report."""

from __future__ import annotations

from dataclasses import replace

from agendaparse.document import Block
from agendaparse.extractors.common.contacts import build_contact
from agendaparse.extractors.common.context import Context
from agendaparse.extractors.reports import ReportStructure
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.titles import CLLR
from agendaparse.grammar.reports.contact_labels import is_team
from agendaparse.grammar.reports.contact_lines import ContactFields, merge_contacts, read_contact_lines
from agendaparse.models.common import Contact

_COUNCILLOR = regex.compile(rf"{CLLR}\b")


def report_contacts(structure: ReportStructure, ctx: Context) -> tuple[Contact, ...]:
    """Build the officers to ask about a report. Someone who is named twice is one contact."""
    found = [one for lines in structure.contacts for one in read_contact_lines(lines, only_contacts=True)]
    if not any(one.reachable for one in found):
        found.extend(one for one in read_contact_lines(structure.closing_lines) if one.name and one.reachable)
    merged = merge_contacts(_with_details_named(found))
    return tuple(build_contact(one, ctx) for one in merged if one.reachable or _is_officer(one.name or "", len(found)))


def _with_details_named(found: list[ContactFields[Block]]) -> list[ContactFields[Block]]:
    """Name the contact details that are printed apart from the only officer, under a heading of their own."""
    names = {one.name for one in found if one.name}
    if len(names) != 1 or any(one.name and one.reachable for one in found) or sum(not one.name for one in found) != 1:
        return found
    return [replace(one, name=min(names)) for one in found]


def _is_officer(name: str, count: int) -> bool:
    """Whether a name without contact details is an officer's, and not a councillor's or another contact's team."""
    return _COUNCILLOR.match(name) is None and not (count > 1 and is_team(name))
