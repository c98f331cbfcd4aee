"""Build the contacts of a meeting."""

from __future__ import annotations

from agendaparse.document import Block
from agendaparse.extractors.common.contacts import build_contact
from agendaparse.extractors.common.context import Context
from agendaparse.extractors.meeting.announcement import Announcement
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.reports.contact_lines import ContactFields, read_contact_lines
from agendaparse.models.common import Contact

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

    return tuple(build_contact(one, ctx) for one in read_contact_lines(meeting.contact_lines) if is_contact(one))
