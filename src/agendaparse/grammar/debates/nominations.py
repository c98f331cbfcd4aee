"""Candidates for an office: whom a motion nominates, whom a result names, and the votes for each."""

from collections.abc import Iterator, Sequence
from difflib import SequenceMatcher
from functools import lru_cache
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates.votes import NUMBER, parse_number
from agendaparse.grammar.meetings.nouns import OWN_BODY
from agendaparse.grammar.names.attendees import surname
from agendaparse.grammar.names.known import find_known
from agendaparse.grammar.names.parse import PersonText, find_people, is_person_name, same_person
from agendaparse.grammar.names.person import PARTICLE
from agendaparse.grammar.names.titles import ANY_CLLR
from agendaparse.grammar.text import contains_any

MIN_SPELLING_SIMILARITY = 0.8  # of two surnames that may be one misprinted

_WORD = r"\p{Lu}[\p{L}'’.-]{0,30}+"
_NAME = rf"(?P<name>{_WORD}(?:\s{PARTICLE}{{0,2}}{_WORD}){{1,5}}+)"
_CHOSEN = r"(?:re-?)?(?:elected|appointed|nominated|selected|co-?opted)"
_CHOOSE = r"(?:re-?)?(?:elect|appoint|nominate|co-?opt)"
_NOMINATION = regex.compile(
    rf"""
    \W{{0,3}}
    (?i: that,?\s (?:(?:in|under|for|with|following|pursuant)\s[^,]{{3,100}},\s)?+  # "that, under Rule 4,"
         (?:the\s{OWN_BODY}\s{_CHOOSE}s?\s)?                                      # "that the Council elects"
       | to\s{_CHOOSE}\s
       | (?:the\s)?(?:nomination|election|appointment)\sof\s )?+
    {_NAME}
    (?: \W*$ | \s(?:as|for)\s | \sto\s(?:be|serve|the)\s           # Cllr Ash as Mayor
      | \s(?:be|is|was)\s(?:\w+\s){{0,3}}?(?:{_CHOSEN}|proposed)\b  # that Cllr Ash be duly elected
      | \sbe\s(?:the\s)?\p{{Lu}}\p{{Ll}} | \swas\s*$ )             # that Cllr Ash be Mayor
    """,
    regex.VERBOSE,
)
_FULL_NAME = regex.compile(rf"\b{_NAME}")
_VOTED_ON_BEFORE = regex.compile(
    r"(?r)\b(?:for|on|that|elect|appoint|(?:favou?r|support|nomination|election|appointment)\sof)\s", regex.IGNORECASE
)
_VOTED_ON_AFTER = regex.compile(r"(?:['’]s)?\snomination|\s?[:–-]\s|\sreceived\b")
_ELECTED_AFTER = regex.compile(
    r"""(?: \s (?!previously|originally) (?:was|\w{2,20}ly|then|thus|therefore|declared) ){0,4}
        \s (?: (?:re-?)?(?:elected|appointed) | co-?opted ) \b (?! [^.]{0,40} \b(?:in\s(?:\w+\s)?\d{4}|last|ago)\b )""",
    regex.VERBOSE,
)
_IN_SPEECH = regex.compile(r"(?r)\b(?:[Ii]f|[Ww]hen|[Ss]ince|said|(?<!(?:declared|announced)\s)that)\s")
_COUNT_BEFORE = regex.compile(  # "5 votes for", "five Members voted in favour of"
    rf"(?r) (?!a\b) (?P<count>{NUMBER}) \s+ (?:(?:votes?|members?|{ANY_CLLR}|voted|voting|were|cast|being)\s){{0,3}}"
    r"(?:for|in\s(?:favou?r|support)\sof)\s (?:(?:the\snomination|that)\sof\s)?",
    regex.IX,
)
_COUNT_AFTER = regex.compile(
    rf"""
    (?: \s\([^()\d]{{2,30}}\)(?=[\s:=…–—-]{{1,4}}\d) )?                           # (Green)
    (?: ,? (?:\s(?!and\s{NUMBER}|by\b)\p{{Ll}}{{1,12}}){{0,5}}? [\s:=(.…–—-]++
        (?!a\b) (?P<count>{NUMBER}) \s+ (?i:votes?)\b (?!\s(?:to|against)\b)      # received a total of 5 votes
        (?! (?:\sfor|\sin\sfavou?r)? (?:,|\sand) \s {NUMBER} \s (?:votes?\s)? against )  # a vote on one candidate
      | (?:\s(?:\p{{Ll}}{{2,12}}(?:ed|ing)|had|with|were))? [\s:=(…–—-]++
        (?!a\b) (?P<count>{NUMBER}) (?= [,;.:)] | $ | \s+(?:and\b|with\b|\p{{Lu}}) )  # and Cllr Elm 3
    ) \)?""",
    regex.VERBOSE,
)
_VOTES_BEFORE = regex.compile(rf"(?r)(?!a\b){NUMBER}\svotes\s")
_OFFICE_AFTER = regex.compile(
    r"""(?:\s\w+){0,7}? \s
    (?: (?P<deputy>deput[ye]|vice) | (?P<teller>teller|scrutineer) | (?P<head>mayor|chair|leader|provost|conven) )""",
    regex.IX,
)
_BODY_AFTER = regex.compile(
    rf"(?:\s[\w-]+){{0,7}}?\s(?:of|to|on)\s(?:the\s)?(?!(?i:office|{OWN_BODY})\b)(?P<body>\p{{Lu}}\p{{Ll}}+)"
)
_SEVERAL_SEATS = regex.compile(
    rf"\b(?:(?:two|three|four|[2-4])\s(?:vacancies|seats|places)|both\s(?:\w+\s){{1,3}}{_CHOSEN})\b", regex.IGNORECASE
)


class CandidateCount(NamedTuple):
    """A candidate's printed name and votes, and the offsets of the two together."""

    name: str
    votes: int | None
    start: int
    end: int


@lru_cache(maxsize=256)  # each motion is compared with each result
def nominee_in(wording: str) -> str | None:
    """Return the one person whom a motion or a resolution puts in an office: "that Cllr Ash be elected Mayor"."""
    match = _NOMINATION.match(wording)
    return match["name"].rstrip(".") if match is not None and is_person_name(match["name"]) else None


def office_of(name: str, text: str) -> str | None:
    """Return the rank of the office after a name: "head", "deputy" or "teller". One office may have several titles."""
    office = _OFFICE_AFTER.match(text.partition(name)[2])
    return office.lastgroup if office else None


def body_of(name: str, text: str) -> str | None:
    """Return the first word of the body that a person is put on: "Fire" for "be appointed to the Fire Authority"."""
    body = _BODY_AFTER.match(text.partition(name)[2])
    return body["body"] if body else None


def fills_several_seats(text: str) -> bool:
    """Return whether a text shows that an election has more than one winner."""
    return _SEVERAL_SEATS.search(text) is not None


def is_same_candidate(name: str, other: str) -> bool:
    """Return whether two printed names fit one person. "Cllr A Ash" and "Cllr B Ash" may be rivals."""
    return same_person(name, other) is not None


def is_another_person(name: str, other: str) -> bool:
    """Return whether two names are surely different people, and not a misprint or a short first name."""
    return SequenceMatcher(None, surname(name), surname(other)).ratio() < MIN_SPELLING_SIMILARITY


def candidate_voted_on(clause: str, nominees: Sequence[str]) -> str | None:
    """Return the one nominee whom a result is about: "a casting vote for Cllr Ash", but not "Cllr Ash abstained"."""
    named = {
        nominee
        for person in _people_in(clause)
        if _VOTED_ON_BEFORE.match(clause, 0, person.start) or _VOTED_ON_AFTER.match(clause, person.end)
        for nominee in nominees
        if is_same_candidate(person.name.removesuffix("'s").removesuffix("’s"), nominee)
    }
    return named.pop() if len(named) == 1 else None


def candidate_elected(text: str) -> str | None:
    """Return the first person who "was duly elected" at this meeting, or whom the chair "declared elected"."""
    if not contains_any(text, ("elected", "appointed", "opted")):
        return None
    for person in _people_in(text):
        elected = _ELECTED_AFTER.match(text, person.end)
        if elected is None or _IN_SPEECH.match(text, 0, person.start):
            continue
        if " was " in elected.group() or text.endswith("declared ", 0, person.start):
            return person.raw
    return None


def candidate_counts(text: str) -> Iterator[CandidateCount]:
    """Yield each person with the count that is next to the name. No count is given to two people."""
    people = _people_in(text)
    if people and _VOTES_BEFORE.match(text, 0, people[0].start):
        return  # in "5 votes Cllr Ash, 3 votes Cllr Elm", the count after a name is the next person's
    before = [_COUNT_BEFORE.match(text, 0, person.start) for person in people]
    if people and before[0] is None and text.endswith(("For ", "for "), 0, people[0].start):
        before = [None] * len(people)  # "For Cllr Ash 5 For Cllr Elm 3"
    taken = {match.start("count") for match in before if match}
    for person, match in zip(people, before, strict=True):
        if match is not None:
            yield CandidateCount(person.raw, parse_number(match["count"]), match.start(), person.end)
        elif (after := _COUNT_AFTER.match(text, person.end)) and after.start("count") not in taken:
            yield CandidateCount(person.raw, parse_number(after["count"]), person.start, after.end())


def _people_in(text: str) -> list[PersonText]:
    """Find titled names and full names. A candidate for co-option has no title, and is not in the attendance."""
    names = (match["name"].rstrip(".") for match in _FULL_NAME.finditer(text))
    untitled = [PersonText(name=name) for name in dict.fromkeys(names) if is_person_name(name)]
    return find_known(text, untitled, find_people(text))
