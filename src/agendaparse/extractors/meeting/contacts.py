"""Build the contacts of a meeting."""

from __future__ import annotations

from agendaparse.document import Block
from agendaparse.extractors.common.contacts import build_contact
from agendaparse.extractors.common.context import Context
from agendaparse.extractors.meeting.announcement import Announcement
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.reports.contact_labels import is_team
from agendaparse.grammar.reports.contact_lines import ContactFields, ContactLine, read_contact_lines
from agendaparse.models.common import Contact

_GENERAL_MAILBOX = regex.compile(
    r"""
    (?:info|information|enquir\p{L}+|contact|customer|council|mail|post|office|reception|help|hello|general|feedback
      |admin|admins|cyngor|gwybodaeth|ymholiadau)
    (?:[.\-_]?(?:us|office|council|services?|centre|contact|care|first))*@       # customer.services@
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_SWITCHBOARD = regex.compile(r"(?:switchboard|customer\s+services?|contact\s+centre)[\d\s():]+", regex.IGNORECASE)


def meeting_contacts(meeting: Announcement, ctx: Context) -> tuple[Contact, ...]:
    """Build the contacts on a front sheet, without the switchboard, a general mailbox or a mere signatory."""
    signatories = {signature.name.casefold() for signature in meeting.signatures}
    printed = read_contact_lines(line for line in meeting.contact_lines if not _SWITCHBOARD.fullmatch(line.text))
    has_other_name = any(
        contact.name and contact.reachable and contact.name.casefold() not in signatories for contact in printed
    )

    def is_contact(found: ContactFields[Block]) -> bool:
        has_own_mailbox = found.email is not None and _GENERAL_MAILBOX.match(found.email) is None
        if found.name is None:
            return has_own_mailbox
        is_reachable = has_own_mailbox or found.telephone is not None or (found.reachable and not has_other_name)
        return is_reachable or found.name.casefold() not in signatories

    contacts = list(filter(is_contact, printed))
    if not contacts:  # a notice may be the only place that says whom to ask
        in_notices = read_contact_lines(ContactLine(text, [block]) for text, block in meeting.notices)
        contacts = [
            contact for contact in in_notices if contact.name and contact.reachable and not is_team(contact.name)
        ]
    return tuple(build_contact(contact, ctx) for contact in contacts)
