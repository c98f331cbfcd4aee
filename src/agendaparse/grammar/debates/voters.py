"""The names on one side of a recorded vote, and members who are named by their office."""

from collections.abc import Sequence
from dataclasses import replace

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates.votes import NUMBER, SIDES, parse_number
from agendaparse.grammar.names.attendees import CLOSED_LIST, is_confirmed, is_mostly_names, people_listed, surname
from agendaparse.grammar.names.cells import forename_last
from agendaparse.grammar.names.entries import read_as_members, read_entry, surname_first, without_descriptions
from agendaparse.grammar.names.known import find_holder
from agendaparse.grammar.names.members import is_vacancy
from agendaparse.grammar.names.parse import PersonText, same_person, starts_with_person
from agendaparse.grammar.names.person import PARTICLE
from agendaparse.grammar.names.surnames import may_be_surname
from agendaparse.grammar.names.titles import ANY_CLLR, CHAIR, CIVIC_HEAD, CLLR, VICE
from agendaparse.grammar.names.words import CHAIR_WORDS
from agendaparse.grammar.sentences import sentence_end, without_brackets
from agendaparse.grammar.text import contains_any, fold, stems_of
from agendaparse.grammar.values import has_digits

MAX_NAME_WORDS = 4  # unless the attendance has the whole name

_PRESIDES = rf"{CHAIR}|{CHAIR.lower()}|(?:Lord\s+)?(?:{CIVIC_HEAD}|mayor)"
OFFICE = rf"(?:[Tt]he\s+)?(?P<office>(?P<vice>{VICE}|{VICE.lower()})?(?:{_PRESIDES}|(?P<leader>Leader)))\b"
"""An office used as the name of its holder ("the Vice-Chair"), as a pattern."""

OFFICE_STEMS: tuple[str, ...] = stems_of([*CHAIR_WORDS, "mayor", "provost", "leader"])
"""One of these is in every office, in lower case: a cheap test before the pattern."""

NO_VOTERS = ("none", "nil", "0")
"""What a side has in place of names, in lower case."""

TITLE_ONLY: regex.Pattern[str] = regex.compile(rf"{ANY_CLLR}\W*", regex.IGNORECASE)
"""A title above or beside the names of a side: "Councillors"."""

# An office that is a whole entry: "the Mayor, Ash and Elm", but not one before its holder: "the Mayor, Councillor Ash".
_OFFICE_IN_LIST = regex.compile(rf"(?<=^|[;,]\s|\band\s){OFFICE}(?=\s*(?:[;,](?!\s*{CLLR}\b)|and\b|$))[;,]?\s*")
_SEPARATOR = regex.compile(r"[,;&]|\band\b|\n")
_COUNT_LAST = regex.compile(  # "... (3)", "... - 3 votes", "... total 3"
    rf"(?<![\s.…_(\[=–—-])[\s.…_(\[=–—-]++(?:total\W*)?(?P<count>\d{{1,3}}|(?<=\()(?!a\b|no\b){NUMBER})"
    rf"(?:\s(?:votes?|members?|{ANY_CLLR}))?[\s)\].]*$",
    regex.IGNORECASE,
)
_SIDE_ONLY = regex.compile(rf"(?:{'|'.join(SIDES.values())})\.?", regex.IGNORECASE)  # "2 - Against 1 - Abstention"
_TITLE = regex.compile(ANY_CLLR)
_LEADING_TITLE = regex.compile(rf"^{ANY_CLLR}\.?\s+")
_ORDINARY_WORD = regex.compile(  # a lower-case word that no list of names contains
    rf"(?<![\p{{L}}'’-])(?!{PARTICLE}|(?:and|(?<=(?:Member|Holder)\s)for|the|of|(?i:{ANY_CLLR}))\b)\p{{Ll}}{{2,}}\b(?!['’-])"
)
_NO_VOTE = regex.compile(  # the `hint` keeps a line from continuing a list, but removes nobody from one
    r"(?i)\b(?:(?:not|unable\sto|ineligible\sto)\s(?:vot|present)|non-voting|absent|apolog|(?P<hint>abs(?:en|t)|left\b|not?\b|withdr))"
)
_ACTION = regex.compile(r"(?i)\baction(?:s|\sby)?\s?[:–-][^;]*")


def find_voters(text: str, count: int | None, attending: Sequence[PersonText]) -> list[PersonText]:
    """Read the names of one side. Of several readings, the one that gives the printed count wins.

    Args:
        text: What follows the heading of the side.
        count: The printed count, if `text` has all the names of the side.
        attending: The people known to attend, who may be named by surname alone.
    """
    text, trailing = split_count(_ACTION.sub("", text))
    if not _may_be_voters(text, trailing):
        return []
    found = _OFFICE_IN_LIST.finditer(text.rstrip(" .")) if contains_any(text.lower(), OFFICE_STEMS) else ()
    offices = [match for match in found if not is_known(match.group().strip(" ;,"), attending)]  # "Ash, Mayor and Elm"
    officers = [holder_of(match, attending) for match in offices]
    if officers:
        text = _OFFICE_IN_LIST.sub("", text.rstrip(" .")).removeprefix("and ")
    expected = trailing if count is None else count
    people = _run_together(text, attending) or _listed(text.strip(), attending)
    parts = _short_parts(text) if expected or not people else []
    if not people and 2 * sum(is_known(person.name, attending) for person in parts) > len(parts):
        people = parts
    readings = (people, parts, _with_commas_restored(people, attending)) if expected else ()
    people = next((reading for reading in readings if len(officers) + len(reading) == expected), people)
    return [*officers, *(person for person in people if not casts_no_vote(person.raw))]


def find_listed_voters(
    entries: Sequence[str], count: int | None, attending: Sequence[PersonText], *, is_titled: bool
) -> list[list[PersonText]]:
    """Read each entry of a list that has one in each line or column.

    The entries are read alike. All are voters if a title heads them, if they are as many as the count, or if most are
    confirmed by their form or by the attendance. Otherwise none is.
    """
    found = [forename_last(entry) or find_voters(entry, None, attending) for entry in entries]
    if not (is_titled or len(entries) == count or 2 * sum(map(bool, found)) > len(entries)):
        return [[] for _ in entries]
    return [people or _unconfirmed_voter(entry) for entry, people in zip(entries, found, strict=True)]


def _unconfirmed_voter(entry: str) -> list[PersonText]:
    if casts_no_vote(entry) or is_vacancy(entry):
        return []
    name = without_brackets(entry).strip()
    return read_entry(entry) or ([PersonText(name=name, raw=entry)] if may_be_surname(name.split()[-1]) else [])


def _may_be_voters(text: str, count: int | None) -> bool:
    """Return whether the words before any count are names, and not the label of another figure: "Spoilt: 1"."""
    is_label = count is not None and (text.lower() == "total" or (text.endswith(":") and not _SEPARATOR.search(text)))
    return is_name_list(text) and (not is_label or starts_with_person(text))


def casts_no_vote(entry: str) -> bool:
    """Return whether an entry names somebody who is not a voter: "Cllr Ash (absent)", "Action: Cllr Ash"."""
    return any(not match["hint"] for match in _NO_VOTE.finditer(entry)) or _ACTION.match(entry) is not None


def starts_with_voter(text: str, attending: Sequence[PersonText]) -> bool:
    """Return whether a line starts with somebody who attends, whatever describes them."""
    if is_known(text.partition(",")[0], attending):
        return True
    return (
        is_name_list(text)
        and not _NO_VOTE.search(text)
        and any(_attends(person, attending) for person in read_entry(text)[:1])
    )


def is_name_list(text: str) -> bool:
    """Return whether a text can be a list of names: apart from links and brackets, it has no ordinary words.

    A remark on one of several people is allowed.
    """
    names = without_brackets(split_count(text)[0])
    if _ORDINARY_WORD.search(names):
        return names.count(",") + names.count(";") > 1 and is_mostly_names(names, people_listed(names))
    return any(map(str.isupper, names)) and not _SIDE_ONLY.fullmatch(names)


def is_one_voter(text: str) -> bool:
    """Return whether a line or cell has the form of one name, whatever its words: "South", "Elm, B", "Cllr A Ash"."""
    name = _LEADING_TITLE.sub("", without_brackets(text)).strip(" ,;")
    if len(name) == 1:  # a mark in a grid of votes
        return False
    if len(name.split()) > MAX_NAME_WORDS or has_digits(name) or ":" in name or not is_name_list(name):
        return False
    return _SEPARATOR.search(name) is None or surname_first(name) is not None or bool(forename_last(name))


def has_remark(text: str) -> bool:
    """Return whether a list of names has ordinary words outside its brackets: "Ash, Elm and Oak left the room"."""
    return _ORDINARY_WORD.search(without_brackets(split_count(text)[0])) is not None


def names_end(text: str, start: int, limit: int) -> int:
    """Return where a list of names ends: at `limit` or with its sentence, unless the stop is meant as a comma."""
    end = sentence_end(text, start)
    if end >= limit:
        return limit
    names = text[start:end]
    more = text[end : min(limit, sentence_end(text, end))]
    is_open = contains_any(names + more, (",", ";")) and not CLOSED_LIST.search(names) and is_name_list(more)
    return end + len(more) if is_open and len(people_listed(names + more)) > len(people_listed(names)) else end


def split_count(text: str) -> tuple[str, int | None]:
    """Split the count from the end of a list of names: "Ash, Elm and Fir (3)", "Ash, Elm ...... 2"."""
    last = _COUNT_LAST.search(text)
    return (text[: last.start()], parse_number(last["count"])) if last is not None else (text, None)


def is_known(text: str, attending: Sequence[PersonText]) -> bool:
    """Return whether a text is a short name with the surname of somebody who attends."""
    words = fold(text).replace(".", " ").replace(",", " ").split()
    is_short = len(words) <= MAX_NAME_WORDS or any(text == person.name for person in attending)
    return is_short and any(surname(person.name) in words for person in attending)


def holder_of(match: regex.Match[str], attending: Sequence[PersonText]) -> PersonText:
    """Return who holds the office that `OFFICE` matched; the office itself is the name if the attendance is silent."""
    if match["leader"]:
        role = None
    elif match["vice"]:
        role = "vice_chair"
    else:
        role = "chair"
    raw = match.group().strip(" ;,")
    holder = find_holder(match["office"], role, attending) or PersonText(name=raw)
    return replace(holder, raw=raw, start=match.start(), end=match.end(), role=None, position=None)


def _listed(text: str, attending: Sequence[PersonText]) -> list[PersonText]:
    """Read names as an attendance list is read. Most must be confirmed by their form or by the attendance."""
    people = read_entry(text)
    if not starts_with_person(text):
        people = max(
            people, read_as_members(text), key=lambda found: sum(is_known(person.name, attending) for person in found)
        )
    people = [person for person, _ in without_descriptions(((person, text) for person in people), [text])]
    certain = [person for person in people if is_confirmed(person) or _attends(person, attending)]
    has_ward = text.endswith(" Ward") and text.count(",") == 1 and people[:1] == certain
    if len(certain) == 1 and (certain[0].office or has_ward) and _attends(certain[0], attending):
        return certain  # "Cllr Ash, Hazel Moor", "Ann Ash, Alder Ward"
    without_posts = (person if person.position is None else replace(person, position=None) for person in people)
    confirmed = sum(is_confirmed(person) or is_known(person.name, attending) for person in without_posts)
    return people if 2 * confirmed > len(people) else []


def _attends(person: PersonText, attending: Sequence[PersonText]) -> bool:
    return any(same_person(person, attendee) for attendee in attending)


def _short_parts(text: str) -> list[PersonText]:
    """Take every part of a list as a name, if all are short and untitled. It needs other evidence, such as a count."""
    parts = [part.strip(" .") for part in _SEPARATOR.split(_LEADING_TITLE.sub("", text)) if part.strip(" .")]
    plain = all(len(part.split()) <= MAX_NAME_WORDS and not _TITLE.match(part) for part in parts)
    return [PersonText(name=part, raw=part) for part in parts] if plain else []


def _with_commas_restored(people: Sequence[PersonText], attending: Sequence[PersonText]) -> list[PersonText]:
    """Split a name that is the surnames of two people who attend: "Ash, Elm Fir and Oak"."""
    surnames = {surname(person.name) for person in attending}
    found: list[PersonText] = []
    for person in people:
        words = person.name.split()
        is_two = len(words) == 2 and surnames.issuperset(map(fold, words))
        found += [replace(person, name=word, raw=word) for word in words] if is_two else [person]
    return found


def _run_together(text: str, attending: Sequence[PersonText]) -> list[PersonText]:
    """Split the names of two or more people who attend that close columns have joined: "Ann Ash Ben Elm".

    They must be printed as in the attendance, so "Ash Elm" is two people only if that lists surnames alone.
    """
    if "," in text:
        return []
    names = sorted((person.name for person in attending), key=len, reverse=True)
    rest = text.strip(" .")
    found = []
    while name := next((name for name in names if f"{rest} ".replace(";", " ").startswith(f"{name} ")), None):
        found.append(PersonText(name=name, raw=name))
        rest = rest[len(name) :].lstrip(" ;")
    return found if len(found) > 1 and not rest else []
