"""Who chaired a meeting whose attendance list does not say so: the person elected, or who opened it."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import pairwise, zip_longest
from typing import TYPE_CHECKING

from agendaparse.document import Block
from agendaparse.extractors.minutes.attendance.roster import Attendee, Roster
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates.outcome_words import DEFEATED
from agendaparse.grammar.label_ends import LABEL_MARK
from agendaparse.grammar.listed import CHAIRS, is_chairs_post
from agendaparse.grammar.meetings.nouns import OWN_BODY
from agendaparse.grammar.names.attendees import people_listed
from agendaparse.grammar.names.civic_offices import PostHolder, is_civic_head, with_civic_roles
from agendaparse.grammar.names.known import find_known
from agendaparse.grammar.names.members import mentions_committee, roles_at
from agendaparse.grammar.names.parse import PersonText, find_people
from agendaparse.grammar.names.person import OFFICE
from agendaparse.grammar.names.titles import CHAIR, CHAIR_OF, PRESIDER, VICE
from agendaparse.grammar.sentences import last_sentence, sentence_end, sentences
from agendaparse.grammar.text import contains_any

if TYPE_CHECKING:
    from agendaparse.extractors.minutes.outline import OutlineItem

_ROLE = rf"(?:the\s+)?(?:town\s+|council\s+)?(?P<vice>{VICE})?{CHAIR}(?P<end>\w*)"
_ELECTED = regex.compile(
    rf"""(?ix)
      \b (?:re-?)? (?:elect|appoint)(?:ed|ing)? \s+ (?P<who>[^.;:]{{3,60}}?)
      \s+ (?:as|to\s+be|to) \s+ {_ROLE}                                      # "to elect Cllr Ash as Chairman"
    | \b (?:be|was|is|were|and|being) \s+ (?:\w+ly\s+|hereby\s+)* (?:nominated\s+and\s+)?
      (?:re-?)? (?:elected|appointed|seconded) \s+ (?:as\s+|to\s+(?:be\s+)?)? {_ROLE}     # "was duly elected Chairman"
    | \b (?:would|will|should) \s+ (?:be|act\s+as) \s+ {_ROLE}               # "would act as Chair for this meeting"
      (?= \s+ (?:for|of) \s+ (?:the\s+purposes?\s+of\s+)? (?:the|this) \s+ meeting \b )
    """
)
_DULY = regex.compile(  # "Cllr Ash was duly elected", under "Election of Chairman"
    r"\b(?:was|and|being)\s+(?:\w+ly\s+)*(?:re-?)?(?:elected|appointed)(?!\s+(?:as|to)\b)", regex.IGNORECASE
)
_OF_TITLE = regex.compile(
    rf"""
      \b (?:elect|appoint|nominat) \w* \s+ (?:(?:of|for)\s+)? (?: an?\s+ | new\s+ )*
      {_ROLE} (?P<rest>.*)    # "Election of a new Chair for the year"
    | ^ {_ROLE} (?P<rest>) $  # "Vice-Chairman"
    """,
    regex.IX,
)
_TWO_ROLES = regex.compile(r"\b(?:and|&)\b.{0,20}\bvice|/\s*vice", regex.IGNORECASE)
_MOVER = regex.compile(
    rf"""
    \b (?:by|proposed|seconded|nominated|proposer|seconder|moved) \s* {LABEL_MARK}? \s*  # "Proposer: "
    (?: \S+ \s+ and \s+ )? $                                                             # "moved by Ash and "
    """,
    regex.IX,
)
_MOVES = regex.compile(r"\s*(?:proposed|nominated|seconded|moved)\b(?!\s+(?:by|and)\b)", regex.IGNORECASE)
_AND_ROLE = regex.compile(rf"\s+(?:as\s+|to\s+be\s+)?{_ROLE}", regex.IGNORECASE)
_NOMINATES = regex.compile(r"\s+(?:then\s+)?(?:proposed|nominated)\s+(?:that\s+)?", regex.IGNORECASE)
_NOMINATED = regex.compile(r"\s+(?:was|had\s+been)\s+(?:proposed|nominated)\b", regex.IGNORECASE)
_WHO = r"(?P<who>[^,.;:()]{3,40}?)"
_OPENED_MEETING = regex.compile(
    rf"""(?ix) (?: \b (?<!{VICE}) {CHAIR} [\s,(:]+ {_WHO}                     # "The Chair, Cllr Ash, welcomed all"
               | {_WHO} \s* [,(] \s* (?:as\s+)? (?:the\s+)? {CHAIR}           # "Cllr Ash, as Chair, opened"
                 (?:\s+of\s+the\s+{OWN_BODY})?
    ) [,)]? \s+ (?:then\s+)? (?:\p{{Ll}}{{3,}}ed|spoke|began|said|gave|took) \b
    | \b (?={OFFICE}) (?P<who>[^,;:()]{{3,40}}?) \s+ called \s+ the \s+ (?:\w+\s+){{0,2}} meeting \s+ to \s+ order
    | \b called \s+ to \s+ order \b [^;]{{0,30}}? \b by \s+ (?={OFFICE}) (?P<who>[^,;:()]{{3,30}})"""
)
_MENTIONS_CHAIR = regex.compile(rf"{CHAIR}|to\s+order", regex.IGNORECASE)
_MAX_BEFORE_CUE = 120  # characters of `_OPENED_MEETING` before the word for the chair
_THIS_MEETING = r"(?:the\s(?:rest|remainder)\sof\s)?(?:the|this|tonight['’]s)\smeeting\b(?!\s(?:of|on|with|held)\b)"
_PRESIDES = regex.compile(  # after a name
    rf"""(?ix) (?: ,[^,.;]{{3,40}}, | \s\([^()]{{3,40}}\) | ,?\s{VICE}{CHAIR} )? \s \(?
    (?: (?: then | therefore | should | would | (?:agreed|(?:was|be)\s(?:elected|appointed|asked))\sto ) \s )?
    (?: (?:took|takes?|assumed)\sthe\schair | chair(?:s|ed)?\s{_THIS_MEETING} | act(?:s|ed|ing)?\sas\s{CHAIR}
      | presided ) \b
    (?! \s (?:for|of|at|until|during) \s (?!{_THIS_MEETING}|\d) )"""
)
_PRESIDED_BY = regex.compile(  # before a name; `(?r)` matches backwards
    rf"""(?irx) \b (?: chair\swas\staken | the\smeeting (?:,\swhich)? \swas\schaired ) \sby\s
    (?: (?:the\s)? {VICE}{PRESIDER} ,?\s )?"""
)
_DID_NOT_PRESIDE = regex.compile(
    rf"""
    \b (?: declined | {DEFEATED} | if  # "she declined", "this was lost", "if he is away"
         | (?:at|of|for) \s the \s (?:last|previous|next) \s (?:\w+\s)? meeting  # "at the last Council meeting"
       ) \b
    """,
    regex.IX,
)
_DEPUTY_PRESIDED = regex.compile(rf"(?i)\bthe\s{VICE}{CHAIR}\s(?:took\sthe\schair|chaired\sthe\smeeting|presided)")
_CHAIR_LABEL = regex.compile(rf"(?:in\s+the\s+)?{CHAIR}\s*[:.-]*", regex.IGNORECASE)


@dataclass(frozen=True, slots=True)
class Election:
    """Somebody elected, as "chair" or "vice_chair"."""

    person: PersonText
    role: str


def elections_in(heading: OutlineItem, roster: Roster) -> Iterator[Election]:
    """Find who was elected to the chair in an item. Attendees may be named without a title."""
    title = _OF_TITLE.search(heading.title or "")
    title = None if title is not None and _TWO_ROLES.search(title["rest"]) else title
    texts = [block.text for block in heading.body if title or _mentions_chair(block.text)]
    known = roster.people if texts else []
    found = [
        election
        for text in texts
        for _, sentence in sentences(text)
        for election in _in_sentence(sentence, title, known)
    ]
    if title is not None and not found:
        named = [person for text in texts for person in _nominated(text, known)]
        if len({person.name for person in named}) == 1:  # nobody stood against them
            found.extend(_election(named, title))
    yield from found


def _mentions_chair(text: str) -> bool:
    return contains_any(text.lower(), ("chair", "conven", "athaoir"))


def _nominated(text: str, known: Sequence[PersonText]) -> Iterator[PersonText]:
    """The people nominated in "Cllr Ash proposed Cllr Elm" or "Cllr Elm was proposed by Cllr Ash"."""
    people = find_known(text, known, find_people(text))
    for person, following in zip_longest(people, people[1:]):
        if following is not None and _NOMINATES.fullmatch(text, person.end, following.start):
            yield following
        elif _NOMINATED.match(text, person.end):
            yield person


def _in_sentence(sentence: str, title: regex.Match[str] | None, known: Sequence[PersonText]) -> Iterator[Election]:
    """The people elected in a sentence, as opposed to their proposers and seconders."""
    matches = list(_ELECTED.finditer(sentence)) if _mentions_chair(sentence) else []
    duly = _DULY.search(sentence) if title is not None and not matches else None
    if not matches and duly is None:
        return
    people = find_known(sentence, known, find_people(sentence))
    chosen = [person for person in people if not _is_mover(person, sentence)]
    for match in matches:
        start, end = match.span("who") if match["who"] else (0, match.start() + 1)
        yield from _election([person for person in chosen if start <= person.start < end], match)
        for person in people:  # "... and Cllr Elm Vice Chairman"
            if person.start > match.end() and (second := _AND_ROLE.match(sentence, person.end)) is not None:
                yield from _election([person], second)
    if duly is not None and title is not None:
        yield from _election([person for person in chosen if person.end <= duly.start()], title)


def _is_mover(person: PersonText, sentence: str) -> bool:
    return bool(_MOVER.search(sentence[: person.start]) or _MOVES.match(sentence, person.end))


def _election(people: Sequence[PersonText], role: regex.Match[str]) -> Iterator[Election]:
    if people and (role["end"] or "").lower() != "s":  # "Chairs": of several bodies
        yield Election(people[-1], "vice_chair" if role["vice"] else "chair")


def apply_body(council: str | None, body: str | None, roster: Roster) -> None:
    """Give the members the roles that they have in the body that met."""
    entries = (attendee for attendee in roster.entries if not attendee.is_absent_chair)
    members = [
        attendee for attendee in entries if attendee.role or (attendee.status == "present" and not attendee.person.role)
    ]
    roles = roles_at(council, body, [(attendee.person, attendee.role) for attendee in members])
    for entry, role in zip(members, roles, strict=True):
        if role != entry.role:
            entry.role = role
            entry.person = replace(entry.person, role=role)


def remove_absent_chair(body: str | None, roster: Roster) -> None:
    """Take the role from an absent chair if another presided, or if they chair the council and a committee met."""
    for entry in [attendee for attendee in roster.entries if attendee.is_absent_chair]:
        chaired = (post["body"].lower() for block in entry.sources for post in CHAIR_OF.finditer(block.text))
        if roster.has_presider or (
            mentions_committee(body) and any(chaired_body.startswith("council") for chaired_body in chaired)
        ):
            entry.role = None
            entry.person = replace(entry.person, role=None)


def apply_elections(elections: Iterable[Election], roster: Roster) -> None:
    """Give the chair and vice-chair to the people elected in the meeting, unless the list gave them to somebody."""
    for election in elections:
        if any(entry.role == election.role and not entry.is_absent_chair for entry in roster.entries):
            continue
        at = roster.find(election.person)
        if at is not None and roster.entries[at].status in ("present", "virtual"):
            roster.entries[at].role = "chair" if roster.entries[at].role == "chair" else election.role


def apply_chair_from_sentence(blocks: Iterable[Block], roster: Roster) -> None:
    """Give the chair to the attendee in "Cllr Ash took the chair" or "that Cllr Ash should chair the meeting"."""
    if roster.has_presider:
        return
    for text in (block.text for block in blocks if _mentions_chair(block.text) or "presided" in block.text):
        for person in find_known(text, roster.people, find_people(text)):
            at = roster.find(person) if _presides(person, text) else None
            if at is not None and roster.entries[at].status in ("present", "also_present", "virtual"):
                roster.entries[at].role = "chair"
                return


def _presides(person: PersonText, text: str) -> bool:
    """Whether a paragraph puts a person in the chair of this meeting, and the next sentence does not undo that."""
    if not (_PRESIDES.match(text, person.end) or _PRESIDED_BY.match(text, 0, person.start)):
        return False
    start = person.start - len(last_sentence(text[: person.start]))
    return not _DID_NOT_PRESIDE.search(text, start, sentence_end(text, sentence_end(text, person.end)))


def apply_chair_from_welcome(blocks: Iterable[Block], roster: Roster) -> None:
    """Take the chair from a sentence such as "The Chairman, Cllr Ash, welcomed everybody"."""
    if roster.has_presider:
        return
    for block in blocks:
        cue = _MENTIONS_CHAIR.search(block.text)
        match = _OPENED_MEETING.search(block.text, max(0, cue.start() - _MAX_BEFORE_CUE)) if cue else None
        people = find_known(match["who"], roster.people, find_people(match["who"])) if match is not None else []
        if len(people) != 1:
            continue
        at = roster.find(people[0])
        if at is None and roster.entries:  # the list names those present besides the chair
            roster.set_entries([Attendee(people[0], "present", "chair", sources=list(block.sources)), *roster.entries])
            return
        if at is not None and roster.entries[at].status == "present":
            roster.entries[at].role = "chair"
            return


def apply_deputy(blocks: Iterable[Block], roster: Roster) -> None:
    """Give the chair to the only vice-chair present, if the minutes say that "the Vice-Chair took the chair"."""
    deputies = [entry for entry in roster.entries if entry.role == "vice_chair" and entry.status == "present"]
    if len(deputies) == 1 and not roster.has_presider and any(_DEPUTY_PRESIDED.search(block.text) for block in blocks):
        deputies[0].role = "chair"


def apply_chair_label(blocks: Sequence[Block], roster: Roster) -> None:
    """Take the chair from a label that is printed apart from the lists, above an attendee: "Chair" / "Cllr Ash"."""
    for label, below in pairwise(() if roster.has_presider else blocks):
        people = people_listed(below.text) if _CHAIR_LABEL.fullmatch(label.text) else []
        is_name_alone = len(people) == 1 and people[0].raw.rstrip(".") == below.text.rstrip(".")
        at = roster.find(people[0]) if is_name_alone else None
        if at is not None and roster.entries[at].status == "present":
            roster.entries[at].role = "chair"
            return


def apply_listed_post(lists: Sequence[Block], roster: Roster) -> None:
    """If the minutes name no chair, take the attendee who holds a post that the profile lists as the chair's."""
    if not CHAIRS.added or roster.has_presider:
        return
    for attendee in roster.entries:
        posts = (*_posts_of(attendee), *_words_beside(attendee.person, lists))
        if attendee.status in ("present", "virtual") and is_chairs_post(*posts):
            attendee.role = "chair"
            return


def _words_beside(person: PersonText, lists: Sequence[Block]) -> Iterator[str]:
    """The label before a person and the words after their comma: "Mayor: Cllr Ash", "Cllr Ash, Mayor; Cllr Elm"."""
    for before, name, after in (block.text.partition(person.raw or person.name) for block in lists):
        if name:
            yield before
            yield after.partition(";")[0] if after.startswith(",") else ""


def apply_civic_office(council: str | None, body: str | None, roster: Roster) -> None:
    """Outside a committee, give the mayor and the deputy their roles.

    If the minutes do not say that the council met, a mayor is the chair only if listed first.
    """
    members = [entry for entry in roster.entries if entry.role or entry.status == "present"]
    listed = [PostHolder(_posts_of(member), member.person.office, member.role) for member in members]
    if any(member.person.office for member in members):
        for index, member in enumerate(members[1:], 1):
            if _is_guest_speaker(member):
                listed[index] = PostHolder(posts=(), office=None, role=None)
    roles = with_civic_roles(council, body, listed)
    for member, role in zip(members, roles, strict=True):
        member.role = role
    first = next((attendee for attendee in roster.entries if attendee.status != "officer"), None)
    if first is None or roster.has_presider:
        return
    if first.status == "present" and any(map(is_civic_head, _posts_of(first))):
        first.role = "chair"


def _is_guest_speaker(attendee: Attendee) -> bool:
    """Whether a speaker is no councillor, in a list that gives councillors their title: "Jo Yew (speaker)"."""
    if attendee.role or attendee.person.office:
        return False
    return "speaker" in map(str.lower, _posts_of(attendee))


def _posts_of(attendee: Attendee) -> tuple[str, ...]:
    """The words that may give an attendee's post, including the label in "Mayor: Cllr Ash"."""
    beside = (words.strip(" :-–") for words in _words_beside(attendee.person, attendee.sources))
    return (*beside, attendee.position or "", attendee.person.office or "", *attendee.person.notes)
