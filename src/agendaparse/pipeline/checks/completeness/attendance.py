"""Checks of the attendance against the text of the minutes."""

from collections.abc import Iterable, Iterator
from difflib import get_close_matches

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance.labels import is_label
from agendaparse.grammar.field_types import is_plausible_name
from agendaparse.grammar.listed import IGNORED_PEOPLE
from agendaparse.grammar.meetings.nouns import OWN_BODY
from agendaparse.grammar.meetings.web_pages import is_meeting_page_heading
from agendaparse.grammar.names.attendees import is_confirmed, people_listed, surname
from agendaparse.grammar.names.cells import is_description
from agendaparse.grammar.names.titles import (
    ANY_CLLR,
    CHAIR,
    CIVIC_HEAD,
    CLLRS,
    PRESIDER,
    SHORT_CLLR,
    VICE,
    VICE_CHAIR_MARK,
)
from agendaparse.grammar.sentences import first_sentence
from agendaparse.grammar.text import folded_words, words_in
from agendaparse.models import Diagnostic, Minutes, Motion, Person
from agendaparse.pipeline.checks.completeness.declarations import check_declarers
from agendaparse.pipeline.checks.completeness.findings import lost_fields, missing_fields
from agendaparse.pipeline.checks.completeness.printed import Blocks, key_of, lines_of
from agendaparse.pipeline.checks.completeness.values import check_names

MIN_PRESENT = 2
MIN_COMPARABLE = 3  # with fewer attendees, the list is too incomplete to check movers and votes against
MAX_ITEMS_BEFORE_APOLOGIES = 5
MAX_PREAMBLE_BLOCKS = 60
OFFICER_LIST_CHARS = 80  # searched for a name after the label
TITLE_CHARS = 200  # at the start of the minutes
MAX_APOLOGY_CHARS = 300
MIN_SIMILARITY = 0.85  # of two spellings of one surname
MIN_SIMILARITY_WITH_FIRST_NAME = 0.8  # one letter in five may differ if the first name is known too
NAMES_SHOWN = 6

_CHAIR = regex.compile(  # of this meeting: not a deputy, "the Chair" of a sentence, or "Chairman of the Cricket Club"
    rf"""(?ix) \b (?={PRESIDER}) (?<! \b (?:{VICE}|is\s|(?:discretion|permission|consent|request)\sof\sthe\s) )
    (?: {CHAIR} | (?P<civic>{CIVIC_HEAD}) ) \b
    (?! \s of \s (?!the\s{OWN_BODY}) | \s \p{{Ll}}{{3,}} (?<=\bthe\s\w+\s(?-i:\p{{Ll}}+ed)) \b )"""
)
_TITLE_OR_LIST = regex.compile(rf"(?im)^(?P<title>minutes\b)|\b(?:present|attend|members|{CLLRS}|apolog)")
_WITHOUT_ATTENDANCE = regex.compile(r"decision|\b(?:extract|excerpt)s?\b")
_OFFICERS = regex.compile(r"^(?:officers?|also present|(?:also )?in attendance)\b", regex.IGNORECASE | regex.MULTILINE)
# Two words that are a whole entry: "Officers: Ann Ash (Clerk)", but not a part of "Head of Legal Services".
_FULL_NAME = regex.compile(
    r"(?<=^|[:;,\t] ?)\p{Lu}[\p{L}.]* \p{Lu}[\p{L}’'-]+(?= ?(?:[,;(–\t-]|and|$))", regex.MULTILINE
)
_ABSENCE_LINE = regex.compile(r"^(?:apolog|absent|regrets).*", regex.IGNORECASE | regex.MULTILINE)
_ABSENCE_TITLE = regex.compile(r"(?:to\s[\p{L} ]{3,30})?apolog\w+(?:\s(?:for|of)\sabsence)?\W*", regex.IGNORECASE)
_COUNCILLOR = regex.compile(
    rf"""
    \b(?=\p{{Lu}})(?i:{ANY_CLLR}|{SHORT_CLLR}\.)\s                 # Councillor
    ((?:\p{{Lu}}[\p{{L}}’'.-]{{0,30}}\ ?){{1,4}}+)                 # A. Brook
    (?!(?:will|would)\b)                                           # but not in a remark on later meetings
    """,
    regex.VERBOSE,
)
_APOLOGIES = regex.compile(
    r"apolog\w+\b[^.]{0,80}?\b(?:from|behalf of|for|by)\s+(?=C(?:ouncillor|llr))", regex.IGNORECASE
)
_PART_OF_MEETING = regex.compile(r"\blate|\bearly\b|\bleav", regex.IGNORECASE)


def check_attendees(minutes: Minutes, blocks: Blocks) -> Iterator[Diagnostic]:
    """Report missed lists and names, implausible names, and movers and voters who are not present."""
    preamble = "\n".join(lines_of(_preamble(minutes, blocks)))
    yield from missing_fields("attendance", _expected_entries(minutes, preamble), minutes.where)
    yield from lost_fields("attendance", _lost_roles(minutes, preamble), minutes.where)
    yield from check_names(attendee.person for attendee in minutes.attendance)
    yield from _check_councillors(minutes, [preamble, *_apologies(minutes)], blocks)
    yield from _check_movers(minutes)
    yield from _check_number_voting(minutes)
    yield from check_declarers(minutes)


def _expected_entries(minutes: Minutes, preamble: str) -> dict[str, bool]:
    """For each kind of attendee, whether one was found or none appears to be printed."""
    statuses = {attendee.status for attendee in minutes.attendance}
    return {
        "members present": _number_present(minutes) >= MIN_PRESENT or not _should_list_members(minutes, preamble),
        "officers": bool(statuses & {"officer", "also_present"}) or not _names_officers(preamble),
        "apologies": bool(statuses & {"apologies", "absent"}) or not _names_absentees(minutes, preamble),
    }


def _lost_roles(minutes: Minutes, preamble: str) -> dict[str, str | None]:
    """The line that prints each role that nobody has. On a committee the mayor is an ordinary member."""
    roles = {attendee.role for attendee in minutes.attendance}
    text = _ABSENCE_LINE.sub("", _below_letterhead(preamble))
    is_committee = "committee" in (minutes.committee or "").lower()
    chair = next((match for match in _CHAIR.finditer(text) if not (is_committee and match["civic"])), None)
    vice_chair = _line_of(VICE_CHAIR_MARK.search(preamble))
    if vice_chair and _is_presiding(vice_chair, minutes):
        roles.add("vice_chair")
    return {
        "chair": None if "chair" in roles else _line_of(chair),
        "vice-chair": None if "vice_chair" in roles else vice_chair,
    }


def _is_presiding(line: str, minutes: Minutes) -> bool:
    """Whether the vice-chair in a line took the chair, and so has that role: "Ann Ash (Vice-Chair), in the Chair"."""
    roles = {surname(entry.person.name): entry.role for entry in minutes.attendance}
    before, *after = VICE_CHAIR_MARK.split(line, 1)
    nearest_first = [*reversed(folded_words(before)), *folded_words(after[-1] if after else "")]
    return next((roles[word] for word in nearest_first if word in roles), None) == "chair"


def _below_letterhead(preamble: str) -> str:
    """The text from the title on, if no list is above it. A letterhead says who holds an office, not who presided."""
    first = _TITLE_OR_LIST.search(preamble)
    return preamble[first.start() :] if first and first["title"] else preamble


def _line_of(match: regex.Match[str] | None) -> str | None:
    return match.string.split("\n")[match.string.count("\n", 0, match.start())] if match else None


def _should_list_members(minutes: Minutes, preamble: str) -> bool:
    """Whether to expect an attendance list. A meeting's web page only links to it, and a notice or extract has none."""
    text = preamble.lower()
    is_web_page = any(map(is_meeting_page_heading, preamble.split("\n")))
    is_printed = any(citation.page for citation in minutes.where) and not is_web_page
    return "present" in text or (is_printed and not _WITHOUT_ATTENDANCE.search(text, 0, TITLE_CHARS))


def _names_officers(preamble: str) -> bool:
    """Whether a list of officers or visitors has a name in it. Some councils list only their posts."""
    label = _OFFICERS.search(preamble)
    names = _FULL_NAME.findall(preamble, label.end(), label.end() + OFFICER_LIST_CHARS) if label else []
    return any(is_plausible_name(name) and name not in IGNORED_PEOPLE for name in names)


def _names_absentees(minutes: Minutes, preamble: str) -> bool:
    """Whether the text under a label or title on apologies names somebody who is in no list."""
    items = [item for item in minutes.items[:MAX_ITEMS_BEFORE_APOLOGIES] if _ABSENCE_TITLE.fullmatch(item.title or "")]
    texts = [*_ABSENCE_LINE.findall(preamble), *(paragraph.text for item in items for paragraph in item.paragraphs[:1])]
    listed = {surname(attendee.person.name) for attendee in minutes.attendance}
    sentences = (first_sentence(text)[:MAX_APOLOGY_CHARS] for text in texts if not _PART_OF_MEETING.search(text))
    return any(
        surname(person.name) not in listed
        for text in sentences
        for person in people_listed(text)
        if is_confirmed(person) and person.name not in IGNORED_PEOPLE
    )


def _number_present(minutes: Minutes) -> int:
    return sum(attendee.status in ("present", "virtual") for attendee in minutes.attendance)


def _is_name(text: str) -> bool:
    if text in IGNORED_PEOPLE or is_label(text):
        return False
    return any(len(word) > 2 for word in words_in(text)) and is_plausible_name(text) and not is_description(text)


def _preamble(minutes: Minutes, blocks: Blocks) -> Blocks:
    """The blocks before the first item, or none if its heading is not found near the start."""
    if not minutes.items:
        return ()
    first = next((item for item in minutes.items if item.number), minutes.items[0])
    title = key_of(first.title)
    numbered = key_of(f"{first.number or ''} {first.title or ''}")
    for index, block in enumerate(blocks[:MAX_PREAMBLE_BLOCKS]):
        key = key_of(f"{block.label or ''} {next(lines_of([block]), '')}")
        if key == title or key_of(block.text) == title or (first.number and key.startswith(numbered)):
            return blocks[:index]
    return ()


def _apologies(minutes: Minutes) -> Iterator[str]:
    """The sentences that list apologies for absence, from their first name on."""
    for item in minutes.items[:MAX_ITEMS_BEFORE_APOLOGIES]:
        for paragraph in item.paragraphs:
            if (match := _APOLOGIES.search(paragraph.text)) and not _PART_OF_MEETING.search(paragraph.text):
                yield paragraph.text[match.end() :].partition(". ")[0]


def _check_councillors(minutes: Minutes, texts: Iterable[str], blocks: Blocks) -> Iterator[Diagnostic]:
    people = [
        person for attendee in minutes.attendance for person in (attendee.person, attendee.substituting_for) if person
    ]
    known = {word for person in people for word in folded_words(person.name) if len(word) > 1}
    names = dict.fromkeys(match[1].strip(" .") for text in texts for match in _COUNCILLOR.finditer(text))
    if missed := [name for name in names if known.isdisjoint(folded_words(name)) and _is_name(name)]:
        printed = (block.where for block in blocks if any(missed[0] in line for line in lines_of([block])))
        yield Diagnostic(
            code="attendance-unaccounted",
            message=f"Listed in the minutes but not in the attendance: {', '.join(missed[:NAMES_SHOWN])}.",
            where=next(printed, minutes.where[:1]),
            counts={"people": len(missed)},
        )


def _check_movers(minutes: Minutes) -> Iterator[Diagnostic]:
    attending = [attendee.person for attendee in minutes.attendance if attendee.status not in ("apologies", "absent")]
    if len(attending) < MIN_COMPARABLE:
        return
    known = {word for person in attending for word in folded_words(person.name)}
    strangers = {
        person.name: (index, motion)
        for index, motion in _motions(minutes)
        for person in (motion.proposer, motion.seconder)
        if person and _is_stranger(person, known)
    }
    if strangers:
        index, motion = next(iter(strangers.values()))
        yield Diagnostic(
            code="mover-not-present",
            message=f"Moved or seconded a motion but is not among those present: {', '.join(strangers)}.",
            item_index=index,
            where=motion.where,
            counts={"people": len(strangers)},
        )


def _check_number_voting(minutes: Minutes) -> Iterator[Diagnostic]:
    """Report a vote with more voters than members present. One more may be the chair's casting vote."""
    present = _number_present(minutes)
    for index, vote in ((index, motion.vote) for index, motion in _motions(minutes) if motion.vote):
        voting = sum(side.count or len(side.people) for side in (vote.ayes, vote.noes, vote.abstentions))
        if present >= MIN_COMPARABLE and voting > present + 1:
            yield Diagnostic(
                code="attendance-unaccounted",
                message=f"{voting} members voted, but only {present} are listed as present.",
                item_index=index,
                where=vote.where,
                counts={"voting": voting, "present": present},
            )
            return


def _motions(minutes: Minutes) -> list[tuple[int, Motion]]:
    """Each motion, with the index of its item."""
    return [(index, motion) for index, item in enumerate(minutes.items) for motion in item.motions]


def _is_stranger(person: Person, known_words: set[str]) -> bool:
    """Whether no attendee has the person's last name, even misspelt. Initials and offices cannot be checked."""
    last = "".join(folded_words(person.name)[-1:])
    if person.office is None or person.name.isupper() or last in known_words:
        return False
    has_first_name = not known_words.isdisjoint(word for word in folded_words(person.name)[:-1] if len(word) > 2)
    cutoff = MIN_SIMILARITY_WITH_FIRST_NAME if has_first_name else MIN_SIMILARITY
    return not get_close_matches(last, known_words, n=1, cutoff=cutoff)
