"""Find the people in a sentence about a motion, even if named by office, by initials or without a title."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.debates.voters import OFFICE, OFFICE_STEMS, holder_of, is_known
from agendaparse.grammar.names.known import find_known
from agendaparse.grammar.names.parse import PersonText, find_people, same_person
from agendaparse.grammar.names.titles import ANY_TITLE
from agendaparse.grammar.text import contains_any, folded_words

_CAPITALISED_KEYWORD = regex.compile(  # would be read as part of the name before it: "Cllr Ash Seconded: Cllr Elm"
    r"\b(?:Seconded|Seconder|Second|Sec|Proposed|Proposer|Prop|Moved|Mover|Vote|Voting|Voted|For|Against|Carried|"
    r"Resolved|Agreed|MOVED|SECONDED|PROPOSED|RESOLVED|CARRIED)\b"
)
_BY_OFFICE = regex.compile(
    rf"""
      (?<=\b(?i:moved|proposed|seconded)\s+(?:by|from)\s+) {OFFICE} (?!\s+of\b|\s*[,(]\s*{ANY_TITLE}\b)
    | (?<![\p{{L}}-]|(?<!\band)(?<=\p{{L}})\s) {OFFICE}
      (?i:(?=\s*,?\s*(?:(?:then|also|duly|formally)\s+)?(?:moved|proposed|seconded)\b))
    """,
    regex.VERBOSE,
)
_OFFICE_BEFORE_NAME = regex.compile(  # "the Lord Mayor (", "the Leader of the Council, "
    r"""
    (?:[Tt]he\s+)? (?:Right\s+\p{Lu}\p{L}+\s+)? (?:[Tt]he\s+)? (?:\p{Lu}[\p{L}'’]{1,30}+[\s-]{1,3}){0,4}
    (?:Mayor|Provost|Leader|Chair(?:man|woman|person)?|Conven[eo]r|(?:Cabinet|Executive)\s+Member|Portfolio\s+Holder)
    (?:\s+(?:of|for)\s+(?:the\s+)?\p{Lu}\p{L}+(?:(?:,|\s+and|\s+&)?\s+\p{Lu}\p{L}+){0,6})?
    (?:\s*\(|,\s*)$""",
    regex.VERBOSE,
)
_FULL_NAME = r"(?P<name>(?<![\p{L}'’-])\p{Lu}[\p{L}'’-]{1,30}(?:\s\p{Lu}[\p{L}'’-]{1,30}){1,2})"
_UNTITLED_MOVER = regex.compile(
    rf"(?<![\p{{L}}.]\s){_FULL_NAME}(?=,?\s(?:then\s)?(?:proposed|moved|seconded)\b)"
    rf"|(?<=\b(?:proposed|moved|seconded)\sby\s){_FULL_NAME}"
)
_ANY_NAME = r"""
    (?!(?:The|Chair|Vice|Deputy|Mayor|Conven|Clerk|All)\w*\b)
    (?: \p{Lu}{2,3}(?=[,;]|\.\s|\.?$)                                   # initials: "Seconded ND. ACTION: Clerk"
      | (?:\p{Lu}\.?\s?){0,3}(?<![\p{L}'’-])\p{Lu}[\p{L}'’-]{1,30}(?:\s\p{Lu}[\p{L}'’-]{1,30}){0,2} )"""
_UNTITLED_PAIR = regex.compile(  # "Proposed by S. Ash, seconded by O. Elm": the position shows that these are people
    rf"""
    \b(?i:proposed|proposer|moved|mover|prop|approved|motion(?:\swas)?(?:\smade)?(?=\sby))\b\.?(?:\sby)?\s*[:–-]?\s*(?P<mover>{_ANY_NAME})
    \s*[,;/.&–-]?\s*(?:and\s)?
    (?i:second(?:ed|er)?|sec)\b\.?(?:\sby)?\s*[:–-]?\s*(?P<seconder>{_ANY_NAME})""",
    regex.VERBOSE,
)
_TITLED_OR_NOT = rf"(?:(?:{ANY_TITLE})\.?\s)?"
_TWO_NAMES = rf"{_TITLED_OR_NOT}(?P<mover>{_ANY_NAME}) (?:\sand\s|\s?[/&]\s?) {_TITLED_OR_NOT}(?P<seconder>{_ANY_NAME})"
_NAMED_TOGETHER = regex.compile(  # the second name shares the title of the first, or neither has one
    rf"""
      \b(?i:(?:moved|proposed)\sand\sseconded) (?:\sby\s|\s?\() {_TWO_NAMES}    # moved and seconded (Cllrs Ash and Elm)
    | \b(?=(?:{ANY_TITLE})\b) {_TWO_NAMES} \s(?i:(?:moved|proposed)\sand\sseconded)\b  # Cllrs Ash and Elm moved and ...
    """,
    regex.VERBOSE,
)
_SECONDER_IN_CAPTION = regex.compile(  # "Motion (Councillors Ash and Elm)"
    rf"(?:Motion|Amendment)[^()]{{0,4}}\([^()]{{3,60}}?(?:\sand\s|/)(?P<name>{_ANY_NAME})\)", regex.VERBOSE
)
_SECOND_OF_TWO_NAMES = regex.compile(  # "in the names of Councillors Ash and Elm"
    rf"\bnames\sof\s[^,;]{{3,60}}?\sand\s(?P<name>{_ANY_NAME})", regex.VERBOSE
)
_INITIAL_AND_SURNAME = regex.compile(r"(?:\p{Lu}\.\s?)+\p{Lu}\p{Ll}[\p{L}'’-]+")
_BETWEEN_MOVERS = regex.compile(r"[,/&]|\band\b|\s[-–—]\s")
OFFICE_WINDOW = 120  # characters before a name in which its office is looked for


def people_in(text: str, attending: Sequence[PersonText]) -> list[PersonText]:
    """Return everybody in a paragraph who can be a mover or a seconder, in printed order."""
    plain = _CAPITALISED_KEYWORD.sub(lambda match: match.group().lower(), text)
    titled = [_without_full_stop(person) for person in find_people(plain)]
    people = [_with_office(text, person) for person in find_known(text, attending, titled)]
    offices = _BY_OFFICE.finditer(text) if contains_any(text.lower(), OFFICE_STEMS) else ()
    by_office = [holder_of(match, attending) for match in offices]
    for person in [*by_office, *_untitled_movers(plain, attending)]:
        if not any(other.start < person.end and person.start < other.end for other in people):
            people.append(person)
    return sorted(people, key=lambda person: person.start)


def parse_movers_heading(text: str, attending: Sequence[PersonText]) -> tuple[PersonText, PersonText] | None:
    """Read a heading that is only a mover and a seconder: "S. Ash, J. Elm:". One of the names may be misprinted."""
    parts = [part.strip() for part in _BETWEEN_MOVERS.split(text.strip(" :;.")) if part.strip()]
    if len(parts) != 2:
        return None
    unknown = [part for part in parts if not _is_only_name(part, attending)]
    if len(unknown) > 1 or not all(map(_INITIAL_AND_SURNAME.fullmatch, unknown)):
        return None
    return PersonText(name=parts[0], raw=parts[0]), PersonText(name=parts[1], raw=parts[1])


def _is_only_name(text: str, attending: Sequence[PersonText]) -> bool:
    """Return whether a text has nothing but an attendee's names and initials, unlike "Tribute to Cllr Ash"."""
    words = {word for word in folded_words(text) if len(word) > 1 and word.isalpha()}
    return is_known(text, attending) and any(words.issubset(folded_words(person.name)) for person in attending)


def _with_office(text: str, person: PersonText) -> PersonText:
    """Widen the span of a person over the office before the name: "the Mayor (Councillor Ash)"."""
    if not text[: person.start].rstrip().endswith(("(", ",")):
        return person
    office = _OFFICE_BEFORE_NAME.search(text, max(0, person.start - OFFICE_WINDOW), person.start)
    if office is None:
        return person
    if office.group().endswith("("):
        closed = text[person.end : person.end + 1] == ")"
        return replace(person, start=office.start(), end=person.end + 1) if closed else person
    return replace(person, start=office.start()) if text[: office.start()].endswith("by ") else person


def _untitled_movers(text: str, attending: Sequence[PersonText]) -> list[PersonText]:
    """Find movers without a title: "Ann Ash proposed" where "Ms A Ash" attends, and any pair of movers."""
    known = [
        match.span("name")
        for match in (_UNTITLED_MOVER.finditer(text) if attending else ())
        if any(same_person(match["name"], person) is not None for person in attending)
    ]
    together = _NAMED_TOGETHER.finditer(text) if "ed and seconded" in text.lower() else ()
    pairs = (*_UNTITLED_PAIR.finditer(text), *together)
    paired = [match.span(group) for match in pairs for group in ("mover", "seconder")]
    in_two_names = _SECOND_OF_TWO_NAMES.search(text) if "names of" in text else None
    if (second := _SECONDER_IN_CAPTION.match(text) or in_two_names) is not None:
        paired.append(second.span("name"))
    return [
        PersonText(name=text[start:end], raw=text[start:end], start=start, end=end) for start, end in [*known, *paired]
    ]


def _without_full_stop(person: PersonText) -> PersonText:
    """Drop the full stop from a surname that ends a sentence."""
    raw = person.raw.rstrip(".")
    if person.raw.endswith(".") and len(raw.split()[-1]) > 2:
        return replace(person, name=person.name.rstrip("."), raw=raw, end=person.start + len(raw))
    return replace(person, end=person.start + len(person.raw))
