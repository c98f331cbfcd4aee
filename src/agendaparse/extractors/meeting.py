"""From the front matter to the meeting."""

from __future__ import annotations

import datetime as dt
from collections.abc import Collection, Sequence

from agendaparse.document import Block, Role
from agendaparse.extractors.agenda.front import read_front
from agendaparse.extractors.contacts import Found, Said, gather
from agendaparse.extractors.context import Context
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.bodies import PackTitle, parse_pack_title
from agendaparse.grammar.values import look_up
from agendaparse.models.common import Contact, Signatory, Where
from agendaparse.models.diagnostic import Diagnostic
from agendaparse.models.meeting import Meeting, MeetingKind
from agendaparse.roles.front.bodies import Body, committee_of, council_of
from agendaparse.roles.front.lines import Front, is_ahead, name_block
from agendaparse.roles.front.notices import notices_of
from agendaparse.roles.front.signatures import Signature, signatures_of
from agendaparse.roles.front.venue import venue_of
from agendaparse.roles.front.when import MEETING_WORDS, Moment, announced, moments_of, published_on, time_of
from agendaparse.split.paper import Paper

KINDS: dict[str, MeetingKind] = {
    "ordinary": "ordinary", "annual": "annual", "extraordinary": "extraordinary", "extra-ordinary": "extraordinary",
    "special": "special", "emergency": "emergency", "budget": "budget", "adjourned": "adjourned",
}  # fmt: skip
"""Words before "meeting" and the kind they say it is."""

_KIND = regex.compile(
    rf"\b(?P<kind>{'|'.join(KINDS)})\s+(?:(?:full|parish|town|county|city|district|borough|general|council|committee|public"
    r"|virtual|remote|statutory|budget)\s+){0,3}(?:meeting|assembly|council|cabinet)\b",
    regex.IGNORECASE,
)
_GENERAL = regex.compile(  # mailboxes that a council gives to everyone
    r"(?:info|information|enquir\p{L}+|contact|customer|council|mail|post|office|reception|help|hello|general|feedback"
    r"|admin|admins|cyngor|gwybodaeth|ymholiadau)(?:[.\-_]?(?:us|office|council|services?|centre|contact|care|first))*@",
    regex.IGNORECASE,
)


class _Reader:
    """Reads one front matter; keeps what each value was read from."""

    def __init__(self, front: Front, papers: Sequence[Paper], ctx: Context) -> None:
        self.front = front
        self.papers = papers
        self.ctx = ctx
        self.things: list[Block] = []
        self.pictures: list[Where] = []
        self.title = _pack_title(ctx)

    def read(self) -> Meeting | None:
        moments = moments_of(self.front, self.ctx.properties)
        chosen = announced(moments)
        date = self._date(chosen)
        texts = (block for paper in self.papers for block in paper.blocks)
        council = self._body(council_of(self.front, self.ctx.properties, texts))
        committee = self._body(committee_of(self.front, council, self.title), also=council)
        if date is None and committee is None and council is None:
            return None
        time = self._time(moments, chosen, date)
        venue = venue_of(self.front, [m for m in moments if chosen and m.date.date == chosen.date.date])
        if venue is not None:
            self._used(venue[1], "place of the meeting")
        published = published_on(self.front, date)
        if published is not None:
            self._used([published[1]], "date of publication")
        signatures = signatures_of(self.front)
        for one in signatures:
            for line in one.lines:
                name_block(line, "signature")
        notices = notices_of(self.front)
        for _, block in notices:
            block.role = Role("notice", "tells those who come what to know")
        contacts = self._contacts(signatures, [block for _, block in notices])
        return Meeting(
            council=council.name if council else None,
            committee=committee.name if committee else None,
            date=date,
            time=time,
            venue=venue[0] if venue else None,
            published=published[0].date if published else None,
            kind=self._kind(),
            supplement=self._is_supplement(),
            contacts=tuple(contacts),
            signatories=tuple(
                Signatory(name=one.name, role=one.role, where=self.ctx.where(one.lines)) for one in signatures
            ),
            notices=tuple(text for text, _ in notices),
            where=(*self.ctx.where(self.things), *self.pictures) if self.things else tuple(self.pictures),
        )

    def _used(self, lines: Sequence[Block], name: str) -> None:
        self.things.extend(lines)
        for line in lines:
            name_block(line, name)

    def _date(self, chosen: Moment | None) -> dt.date | None:
        if chosen is not None:
            self._used([chosen.line], "date of the meeting")
            note_year(chosen, self.ctx)
            if chosen.date.weekday_mismatch:
                self.ctx.note(
                    "date-weekday-mismatch", f"{chosen.date.raw} is not a {chosen.date.weekday}.", chosen.line
                )
            if self.title is not None and self.title.date != chosen.date.date:
                message = f"The front sheet says {chosen.date.date}, the document's title says {self.title.date}."
                self.ctx.note("meeting-conflict", message, chosen.line)
            return chosen.date.date
        if self.title is not None:
            self._from_properties("date", self.title.date.isoformat())
            return self.title.date
        return None

    def _time(self, moments: list[Moment], chosen: Moment | None, date: dt.date | None) -> dt.time | None:
        found = time_of(self.front, moments, chosen)
        if found is not None:
            self._used([found[1]], "time of the meeting")
            return found[0].time
        title = self.title
        if title is not None and title.time is not None and title.date == date:
            self._from_properties("time", title.time.strftime("%H:%M"))
            return title.time
        return None

    def _body(self, body: Body | None, also: Body | None = None) -> Body | None:
        if body is None:
            return None
        self._used(body.lines, "council" if also is None else "committee")
        where = self.ctx.place(*body.place) if body.place is not None else None
        if where is not None and where not in self.pictures:
            self.pictures.append(where)
        if also is not None and (body.name, body.source) == (also.name, also.source):
            return body
        if body.source == "picture" and where is not None:
            message = f"{body.name!r} is the alternative text of a picture."
            self.ctx.diagnostics.append(Diagnostic(code="alternative-text-used", message=message, where=(where,)))
        elif body.source == "properties":
            self._from_properties("council" if also is None else "committee", body.name)
        elif body.block is not None:
            told = f"No council is named on the front; the text speaks of {body.name}."
            self.ctx.note("council-from-text", told, body.block)
        return body

    def _from_properties(self, what: str, value: str) -> None:
        self.ctx.note("meeting-from-properties", f"The {what} ({value}) was read from the document's properties.")

    def _kind(self) -> MeetingKind | None:
        for text in (lines[0].sources[0].text[:300] for lines in self.front.blocks if is_ahead(lines[0])):
            match = _KIND.search(text) if len(text.split()) <= 12 or MEETING_WORDS.search(text) else None
            if match is not None:
                return look_up(KINDS, match["kind"])
        return None

    def _is_supplement(self) -> bool:
        return self.front.supplement or (self.title is not None and self.title.supplement)

    def _contacts(self, signatures: Sequence[Signature], notices: Sequence[Block]) -> list[Contact]:
        signed = {id(one.lines[0]) for one in signatures}
        silent = {id(block) for block in notices}
        lines: list[Said] = []
        for line in self.front.down or self.front.lines:
            if id(line.sources[0]) in silent:
                continue
            if not _is_prose(line.sources[0]):
                lines.append(Said(line.text, [line.sources[0]], "signed" if id(line) in signed else None))
            elif not lines or lines[-1].blocks[0] is not line.sources[0]:
                lines.append(Said(line.sources[0].text, [line.sources[0]]))
        names = {one.name.casefold() for one in signatures}  # who only signed is nobody to ask
        return [one.made(self.ctx) for one in gather(lines) if _is_asked(one, names)]


def _is_asked(found: Found, signed: Collection[str]) -> bool:
    """Whether somebody is to be asked, who does more than sign; the council's own number and mailbox are nobody's."""
    if found.name is None:
        return found.email is not None and _GENERAL.match(found.email) is None
    return found.reachable or found.name.casefold() not in signed


def note_year(moment: Moment, ctx: Context) -> None:
    """Say where the year of a date is not printed with it."""
    date = moment.date
    if date.year_from == "default":
        told = f"{date.raw} has no year; {date.date.year} is the year of most days near it in the paper."
        ctx.note("date-year-inferred", told, moment.line)


def _is_prose(block: Block) -> bool:
    """Whether a block is running text, which is read whole, and no form, which is read line by line."""
    return len(block.lines) > 1 and len(block.text.split()) >= 8 * len(block.lines)


def _pack_title(ctx: Context) -> PackTitle | None:
    for key in ("Title", "Subject"):
        title = parse_pack_title(ctx.properties.get(key, ""))
        if title is not None:
            return title
    return None


def extract_meeting(papers: Sequence[Paper], ctx: Context) -> Meeting | None:
    """Extract the meeting.

    Args:
        papers: The papers of the pack.
        ctx: Cites and notes.

    Returns:
        The meeting; None where no front sheet and no supplement's letter announces one.
    """
    _, front = read_front(papers, ctx)
    return _Reader(front, papers, ctx).read() if front is not None else None
