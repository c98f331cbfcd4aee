"""Build the `Meeting` from a labelled front sheet."""

import datetime as dt

from agendaparse.document import Block
from agendaparse.extractors.common.contacts import build_contact
from agendaparse.extractors.common.context import Context
from agendaparse.extractors.meeting.announcement import Announcement
from agendaparse.extractors.meeting.council import NamedBody
from agendaparse.extractors.meeting.dates import MeetingDate
from agendaparse.extractors.meeting.label import FrontSheet
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.reports.contact_labels import is_team
from agendaparse.grammar.reports.contact_lines import ContactFields, ContactLine, read_contact_lines
from agendaparse.models.common import Contact, Signatory
from agendaparse.models.diagnostic import Diagnostic
from agendaparse.models.meeting import Meeting

_GENERAL_MAILBOX = regex.compile(
    r"""
    (?:info|information|enquir\p{L}+|contact|customer|council|mail|post|office|reception|help|hello|general|feedback
      |admin|admins|cyngor|gwybodaeth|ymholiadau)
    (?:[.\-_]?(?:us|office|council|services?|centre|contact|care|first))*@       # customer.services@
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_SWITCHBOARD = regex.compile(r"(?:switchboard|customer\s+services?|contact\s+centre)[\d\s():]+", regex.IGNORECASE)


def build_meeting(sheet: FrontSheet, ctx: Context) -> Meeting | None:
    """Build the meeting, or return None if the front sheet announces none."""
    found = sheet.announcement
    if found is None:
        return None
    date = _date(found, ctx)
    note_sources(found.council, found.committee, ctx)
    lines = [line for _, lines in found.evidence() for line in lines]
    ctx.note_rejected(found.rejected, lines)
    locations = [body.location for body in (found.council, found.committee) if body and body.location]
    pictures = [where for location in locations for where in ctx.cite_page(*location)]
    evidence = (*ctx.where(lines), *dict.fromkeys(pictures))
    return Meeting(
        council=found.council.name if found.council else None,
        committee=found.committee.name if found.committee else None,
        date=date,
        time=_time(found, date, ctx),
        venue=found.venue[0] if found.venue else None,
        published=found.published[0].date if found.published else None,
        kind=found.kind,
        supplement=found.supplement,
        contacts=_meeting_contacts(found, ctx),
        signatories=tuple(
            Signatory(name=signature.name, role=signature.role, where=ctx.where(signature.lines))
            for signature in {signature.name: signature for signature in found.signatures}.values()
        ),
        notices=tuple(text for text, _ in found.notices),
        where=tuple(sorted(evidence, key=lambda place: place.page or 0)),
    )


def note_date(mention: MeetingDate, ctx: Context) -> None:
    """Report a date that is printed without its year, or with the wrong weekday."""
    date = mention.date
    if date.year_from == "default":
        message = f"{date.raw} has no year; {date.date.year} was inferred from the other dates in the paper or file."
        ctx.add_diagnostic("date-year-inferred", message, mention.line)
    if date.weekday_mismatch:
        message = f"{date.raw} is not a {date.weekday}."
        ctx.add_diagnostic("date-weekday-mismatch", message, mention.line, value=date.date.isoformat())


def _date(found: Announcement, ctx: Context) -> dt.date | None:
    """The printed date, checked against its weekday and the document's title; otherwise the date in that title."""
    title = found.pack_title
    mention = found.date
    if mention is None:
        if title is not None:
            _note_property("date", title.date.isoformat(), ctx)
        return title.date if title else None
    printed = mention.date
    note_date(mention, ctx)
    if title is not None and title.date != printed.date:
        message = f"The front sheet says {printed.date}, the document's title says {title.date}."
        ctx.add_diagnostic("meeting-conflict", message, mention.line)
    return printed.date


def _time(found: Announcement, date: dt.date | None, ctx: Context) -> dt.time | None:
    if found.time is not None:
        return found.time[0].time
    title = found.pack_title
    if title is None or title.time is None or title.date != date:
        return None
    _note_property("time", title.time.strftime("%H:%M"), ctx)
    return title.time


def note_sources(council: NamedBody | None, committee: NamedBody | None, ctx: Context) -> None:
    """Report a council or committee whose name is not printed in the heading."""
    _note_source("council", council, ctx)
    if committee != council:
        _note_source("committee", committee, ctx)


def _note_source(field: str, body: NamedBody | None, ctx: Context) -> None:
    if body is None:
        return
    if body.source == "picture" and body.location is not None:
        message = f"{body.name!r} is the alternative text of a picture."
        where = ctx.cite_page(*body.location)
        ctx.diagnostics.append(Diagnostic(code="alternative-text-used", message=message, where=where))
    elif body.source == "properties":
        _note_property(field, body.name, ctx)
    elif body.block is not None:
        message = f"The heading names no council; the text mentions {body.name}."
        ctx.add_diagnostic("council-from-text", message, body.block, value=body.name)


def _note_property(field: str, value: str, ctx: Context) -> None:
    message = f"The {field} ({value}) was read from the document's properties."
    ctx.add_diagnostic("meeting-from-properties", message, value=value)


def _meeting_contacts(meeting: Announcement, ctx: Context) -> tuple[Contact, ...]:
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
