"""Build the contacts of a meeting, an agenda item or a report."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING

from agendaparse.document import Block
from agendaparse.extractors.context import Context
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.titles import CLLR
from agendaparse.grammar.reports.contact_labels import is_team
from agendaparse.grammar.reports.contact_lines import ContactFields, ContactLine, merge_contacts, read_contact_lines
from agendaparse.models.common import Contact

if TYPE_CHECKING:
    from agendaparse.roles.front.announcement import Announcement
    from agendaparse.roles.report import ReportStructure

_COUNCILLOR = regex.compile(rf"{CLLR}\b")
_GENERAL_MAILBOX = regex.compile(
    r"""
    (?:info|information|enquir\p{L}+|contact|customer|council|mail|post|office|reception|help|hello|general|feedback
      |admin|admins|cyngor|gwybodaeth|ymholiadau)
    (?:[.\-_]?(?:us|office|council|services?|centre|contact|care|first))*@       # customer.services@
    """,
    regex.IGNORECASE | regex.VERBOSE,
)


def meeting_contacts(meeting: Announcement, ctx: Context) -> tuple[Contact, ...]:
    """Build the contacts on a front sheet, without the switchboard, a general mailbox or a mere signatory."""
    signatories = {one.name.casefold() for one in meeting.signatures}

    def is_contact(found: ContactFields[Block]) -> bool:
        if found.name is None:
            return found.email is not None and _GENERAL_MAILBOX.match(found.email) is None
        return found.reachable or found.name.casefold() not in signatories

    return tuple(_contact(one, ctx) for one in read_contact_lines(meeting.contact_lines) if is_contact(one))


def read_contacts(blocks: Sequence[Block], ctx: Context) -> list[Contact]:
    """Build the contacts in the blocks of a cell or column for contacts, where a name alone is a contact."""
    lines = (ContactLine(text, [block]) for block in blocks for text in _segment_texts(block))
    return [_contact(one, ctx) for one in read_contact_lines(lines, only_contacts=True)]


def report_contacts(structure: ReportStructure, ctx: Context) -> tuple[Contact, ...]:
    """Build the officers to ask about a report. Someone who is named twice is one contact."""
    found = [one for lines in structure.contacts for one in read_contact_lines(lines, only_contacts=True)]
    if not any(one.reachable for one in found):
        found.extend(one for one in read_contact_lines(structure.closing_lines) if one.name and one.reachable)
    merged = merge_contacts(_with_details_named(found))
    return tuple(_contact(one, ctx) for one in merged if one.reachable or _is_officer(one.name or "", len(found)))


def _with_details_named(found: list[ContactFields[Block]]) -> list[ContactFields[Block]]:
    """Name the contact details that are printed apart from the only officer, under a heading of their own."""
    names = {one.name for one in found if one.name}
    if len(names) != 1 or any(one.name and one.reachable for one in found) or sum(not one.name for one in found) != 1:
        return found
    return [replace(one, name=min(names)) for one in found]


def _is_officer(name: str, count: int) -> bool:
    """Whether a name without contact details is an officer's, and not a councillor's or another contact's team."""
    return _COUNCILLOR.match(name) is None and not (count > 1 and is_team(name))


def _segment_texts(block: Block) -> Iterator[str]:
    if not block.lines:
        yield from (line.strip() for line in block.full_text.split("\n") if line.strip())
    for line in block.lines:
        yield from (segment.text for segment in line.segments if segment.text)


def _contact(found: ContactFields[Block], ctx: Context) -> Contact:
    where = ctx.where(found.sources)
    return Contact(name=found.name, role=found.role, telephone=found.telephone, email=found.email, where=where)
