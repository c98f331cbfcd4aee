"""Build the contact officers of a report."""

from collections.abc import Iterator
from dataclasses import replace
from string import digits

from agendaparse.document import Block
from agendaparse.extractors.common.contacts import build_contact
from agendaparse.extractors.common.context import Context
from agendaparse.extractors.reports.structure import ReportStructure
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.titles import CLLR
from agendaparse.grammar.reports.contact_labels import is_team
from agendaparse.grammar.reports.contact_lines import ContactFields, is_in_mailbox, merge_contacts, read_contact_lines
from agendaparse.models.common import Contact

_COUNCILLOR = regex.compile(rf"{CLLR}\b")


def report_contacts(structure: ReportStructure, ctx: Context) -> tuple[Contact, ...]:
    """Build the officers to ask about a report. Someone who is named twice is one contact."""
    found = [contact for lines in structure.contacts for contact in read_contact_lines(lines, only_contacts=True)]
    if not any(contact.reachable for contact in found):
        found.extend(
            contact for contact in read_contact_lines(structure.closing_lines) if contact.name and contact.reachable
        )
    merged = merge_contacts(_with_own_addresses(merge_contacts(_with_details_named(found))))
    return tuple(
        build_contact(contact, ctx)
        for contact in merged
        if contact.reachable or _is_officer(contact.name or "", len(found))
    )


def _with_details_named(found: list[ContactFields[Block]]) -> list[ContactFields[Block]]:
    """Name the contact details that are printed apart from the only officer, under a heading of their own."""
    names = {contact.name for contact in found if contact.name}
    if (
        len(names) != 1
        or any(contact.name and contact.reachable for contact in found)
        or sum(not contact.name for contact in found) != 1
    ):
        return found
    return [replace(contact, name=min(names)) for contact in found]


def _with_own_addresses(found: list[ContactFields[Block]]) -> Iterator[ContactFields[Block]]:
    """Give an address that spells another officer's name to that officer, as when two columns were read as one.

    The telephone number that was read with it may be either's, so it is left without a name, unless the officer's
    name is printed between them.
    """
    moved = []
    for contact in found:
        owner = next((other for other in found if _spells(contact.email, other.name)), contact)
        if owner.email == contact.email or is_in_mailbox(contact.name, contact.email or ""):
            yield contact
            continue
        moved.append(ContactFields(owner.name, email=contact.email, sources=[*contact.sources]))
        if contact.has_email_first:
            yield replace(contact, email=None)
            continue
        if contact.telephone:
            moved.append(ContactFields(telephone=contact.telephone, sources=[*contact.sources]))
        if contact.name:
            yield replace(contact, telephone=None, email=None)
    yield from moved


def _spells(email: str | None, name: str | None) -> bool:
    """Whether an address starts with a full name: "ann.ash2@" for Ann Ash."""
    mailbox = (email or "").partition("@")[0].rstrip(digits)
    return "." in mailbox and mailbox.casefold().split(".") == (name or "").casefold().split()


def _is_officer(name: str, count: int) -> bool:
    """Whether a name without contact details is an officer's, and not a councillor's or another contact's team."""
    return _COUNCILLOR.match(name) is None and not (count > 1 and is_team(name))
