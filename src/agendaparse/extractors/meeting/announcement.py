"""The meeting that a front sheet announces: who meets, when and where, and who signed the summons."""

import datetime as dt
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import pairwise

from agendaparse.document import Block, RoleName
from agendaparse.extractors.common.front_lines import is_before_items
from agendaparse.extractors.meeting.committee import committee_of
from agendaparse.extractors.meeting.council import NamedBody, council_of
from agendaparse.extractors.meeting.dates import (
    MEETING_WORDS,
    MeetingDate,
    announced,
    find_meeting_dates,
    published_on,
    time_of,
)
from agendaparse.extractors.meeting.lines import FrontMatter
from agendaparse.extractors.meeting.notices import notices_of
from agendaparse.extractors.meeting.parish_meeting import find_parish_meeting
from agendaparse.extractors.meeting.signatures import SummonsSignature, signatures_of
from agendaparse.extractors.meeting.venue import venue_of
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import DateText, TimeText
from agendaparse.grammar.field_types import FieldChooser
from agendaparse.grammar.meetings.bodies import PackTitle, parse_pack_title
from agendaparse.grammar.reports.contact_lines import ContactLine
from agendaparse.grammar.values import look_up
from agendaparse.models.meeting import MeetingKind

KINDS: dict[str, MeetingKind] = {
    "ordinary": "ordinary", "annual": "annual", "extraordinary": "extraordinary", "extra-ordinary": "extraordinary",
    "special": "special", "emergency": "emergency", "budget": "budget", "adjourned": "adjourned",
}  # fmt: skip
"""The words before "meeting", each with the kind of meeting that it means."""

PROSE_WORDS_PER_LINE = 8  # a block with fewer is a form, which is read line by line
MAX_HEADING_WORDS = 12  # a longer text gives the kind of meeting only if it announces one
KIND_SEARCH_CHARS = 300

_UNFINISHED_TITLES = tuple(f" the {kind}" for kind in KINDS)  # "Agenda for the Annual", above "Council Meeting"
_KIND = regex.compile(
    rf"""
    \b (?P<kind>{"|".join(KINDS)}) \s+                                                       # Annual
    (?: (?:full|parish|town|county|city|district|borough|general|council|committee|public    # ... Full Council
          |virtual|remote|statutory|budget) \s+ ){{0,3}}
    (?:meeting|assembly|council|cabinet) \b                                                  # ... Meeting
    """,
    regex.IGNORECASE | regex.VERBOSE,
)


@dataclass(frozen=True, slots=True)
class Announcement:
    """What a front sheet says about its meeting. Each value comes with the lines it was read from.

    Attributes:
        pack_title: What the publishing system wrote into the document's title. It fills in what is not printed.
        contact_lines: The text around the agenda, without the notices, in reading order.
        rejected: The fields that had only implausible candidates.
    """

    council: NamedBody | None
    committee: NamedBody | None
    date: MeetingDate | None
    time: tuple[TimeText, Block] | None
    venue: tuple[str, list[Block]] | None
    published: tuple[DateText, Block] | None
    kind: MeetingKind | None
    supplement: bool
    signatures: Sequence[SummonsSignature]
    notices: Sequence[tuple[str, Block]]
    contact_lines: Sequence[ContactLine[Block]]
    pack_title: PackTitle | None
    rejected: Mapping[str, str]

    def evidence(self) -> Iterator[tuple[RoleName, Sequence[Block]]]:
        """The name of each value that is printed, with its lines."""
        yield RoleName.MEETING_DATE, [self.date.line] if self.date else []
        yield RoleName.COUNCIL, self.council.lines if self.council else []
        yield RoleName.COMMITTEE, self.committee.lines if self.committee else []
        yield RoleName.MEETING_TIME, [self.time[1]] if self.time else []
        yield RoleName.VENUE, self.venue[1] if self.venue else []
        yield RoleName.PUBLICATION_DATE, [self.published[1]] if self.published else []


def find_announcement(
    front: FrontMatter, properties: Mapping[str, str], pack_text: Iterable[Block]
) -> Announcement | None:
    """Find the meeting in the text around the agenda.

    Args:
        front: That text.
        properties: The file's document properties.
        pack_text: Every block of the pack. It is searched for the council if the front sheet names none.

    Returns:
        None if there is no date, council or committee.
    """
    title = pack_title_of(properties)
    mentions = find_meeting_dates(front, properties)
    chosen = announced(mentions)
    date: dt.date | None
    if chosen:
        date = chosen.date.date
    elif title:
        date = title.date
    else:
        date = None
    chooser = FieldChooser()
    venue = venue_of(front, [mention for mention in mentions if mention.date.date == date], chooser)
    electors = find_parish_meeting(front)
    council = council_of(front, electors, properties, pack_text, venue[0] if venue else None)
    committee = None
    if title is not None and title.date != date:  # the title may be left over from another meeting's file
        committee = committee_of(front, electors, council, None, FieldChooser())
    committee = committee or committee_of(front, electors, council, title, chooser)
    if date is None and committee is None and council is None:
        return None
    signatures = signatures_of(front)
    notices = notices_of(front)
    return Announcement(
        council=council,
        committee=committee,
        date=chosen,
        time=time_of(front, mentions, chosen),
        venue=venue,
        published=published_on(front, date),
        kind=_kind(front),
        supplement=front.supplement or (title is not None and title.supplement),
        signatures=signatures,
        notices=notices,
        contact_lines=_contact_lines(front, signatures, [block for _, block in notices]),
        pack_title=title,
        rejected=chooser.rejected,
    )


def pack_title_of(properties: Mapping[str, str]) -> PackTitle | None:
    """The meeting named in the document's title or subject."""
    return next(filter(None, (parse_pack_title(properties.get(key, "")) for key in ("Title", "Subject"))), None)


def _kind(front: FrontMatter) -> MeetingKind | None:
    texts = [lines[0].sources[0].text[:KIND_SEARCH_CHARS] for lines in front.blocks if is_before_items(lines[0])]
    for line, below in pairwise([*texts, ""]):
        is_cut_short = line.lower().endswith(_UNFINISHED_TITLES)
        text = f"{line} {below}" if is_cut_short else line
        match = _KIND.search(text) if len(text.split()) <= MAX_HEADING_WORDS or MEETING_WORDS.search(text) else None
        if match is not None:
            return look_up(KINDS, match["kind"])
    return None


def _contact_lines(
    front: FrontMatter, signatures: Sequence[SummonsSignature], notices: Sequence[Block]
) -> list[ContactLine[Block]]:
    signed = {id(signature.lines[0]) for signature in signatures}
    skipped = {id(block) for block in notices}
    texts: list[ContactLine[Block]] = []
    for line in front.column_order or front.lines:
        block = line.sources[0]
        if id(block) in skipped:
            continue
        if not _is_prose(block):
            texts.append(ContactLine(line.text, [block], "signed" if id(line) in signed else None))
        elif not texts or texts[-1].sources[0] is not block:
            texts.append(ContactLine(block.text, [block]))
    return texts


def _is_prose(block: Block) -> bool:
    return len(block.lines) > 1 and len(block.text.split()) >= PROSE_WORDS_PER_LINE * len(block.lines)
