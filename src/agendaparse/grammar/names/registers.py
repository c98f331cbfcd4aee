"""A name as a register or a ballot paper prints it: alone in its cell, and perhaps with the surname first."""

from typing import Final

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.first_names import are_forms_of_one_name, is_first_name
from agendaparse.grammar.names.parse import parse_person
from agendaparse.grammar.names.person import OFFICE, OFFICE_ALONE, is_job_title, is_post_nominal, name_parts, parse_role
from agendaparse.grammar.names.titles import CLLR
from agendaparse.grammar.names.words import HONORIFICS, PARTICLES

MAX_CHARS: Final = 200  # a longer text is no name, and is left as it is

_KNOWN_AS: Final = regex.compile(
    r"""(?x) ,? \s* \(? \b (?i: (?:(?:also|commonly)\s)? known\sas | aka ) :? \s (?P<name>[^(),]+) \)?
    | \s (?: \( (?P<name>\p{Lu}\p{Ll}+) \) | ["“‘'] (?P<name>\p{Lu}\p{L}+) ["”’'] ) (?=\s\p{L})  # "Elizabeth (Liz) Ash"
    """
)
_NOTE: Final = regex.compile(r"\s*\(([^()]*)\)|\s[-–]\s.*|\s*[*†]+")
_LABEL: Final = regex.compile(r"(?P<label>[^:]+?)(?::|\s[-–])\s+(?P<rest>\S.*)")  # "Vice Chair - Ann Ash"
_INITIALS_LAST: Final = regex.compile(r"(?P<surname>\p{Lu}\S{2,}) (?P<initials>\p{Lu}(?:[. ]{0,2}\p{Lu}){0,2}\.?)")
_UP_TO_OFFICE: Final = regex.compile(  # another office counts only at the start, as it may be a name too
    rf"^(?:(?:.*\s)?(?i:{CLLR})|(?:The\s)?(?:{OFFICE}))\.?\s+(?=\S)"
)
_CAPITALS: Final = regex.compile(r"(?:Ma?c|[DdOo]['’])?\p{Lu}[\p{Lu}'’-]+")  # "ASH", "McELM"
_SYLLABLE: Final = regex.compile(r"[^AEIOU]{0,2}[AEIOUY]+[^AEIOUJ]?[AEIOUY]?|[AEIOU][LNRS][^AEIOUJ]")  # not "AJB"
_MAX_INITIALS: Final = 3


def read_registered_name(text: str) -> list[str]:
    """Return a person's name in the usual order and without office, honours or notes, and any that they are known by.

    "ASH, Councillor Elizabeth (known as Liz)" gives "Elizabeth ASH" and "Liz ASH".
    """
    if len(text) > MAX_CHARS:
        return [text]
    if (labelled := _LABEL.fullmatch(text)) and _is_post(labelled["label"]):
        text = labelled["rest"]
    known_as = [match["name"].strip(" \"“”‘’'") for match in _KNOWN_AS.finditer(text)]
    text = _KNOWN_AS.sub("", text)
    before_surname, surname = _in_order(_NOTE.sub("", text))
    name = _without_titles(f"{before_surname} {surname}".strip()) or text
    given = name_parts(name)[1][:-1]
    notes = (match[1] for match in _NOTE.finditer(text) if match[1] and match[1].istitle())
    known_as += [note for note in notes if any(are_forms_of_one_name(note.lower(), word) for word in given)]
    return [name, *(other if " " in other else f"{other} {surname or last_name(name)}" for other in known_as)]


def _in_order(text: str) -> tuple[str, str]:
    """The rest of a name and its surname, if that is printed first; otherwise the whole name and nothing."""
    parts = [part.strip() for part in text.split(",")]
    parts = [part for at, part in enumerate(parts) if part and not (at and _is_honours(part, after=parts[0]))]
    if any(" " in part and not _is_post(part) for part in parts):
        parts = [part for part in parts if not _is_post(part)]
    if len(parts) > 1:
        return " ".join(parts[1:]), _without_titles(parts[0])
    words = _UP_TO_OFFICE.sub("", "".join(parts)).split()
    if (turned := _INITIALS_LAST.fullmatch(" ".join(words))) and _are_surname_and_initials(*turned.groups()):
        return turned["initials"], turned["surname"]
    size = next((at for at, word in enumerate(words) if not _CAPITALS.fullmatch(word)), 0)
    if size and _is_surname(words[:size]) and not words[size].isupper():
        return " ".join(words[size:]), " ".join(words[:size])
    return " ".join(words), ""


def _are_surname_and_initials(word: str, letters: str) -> bool:
    """Whether a word and the capitals after it are as in "Ash A M" or "Ash AM", and not "Ann LEE" or "Mr NG"."""
    if word.lower() in HONORIFICS or is_first_name(word.lower()):
        return False
    return len(letters) == 1 or not letters.isalpha() or (is_post_nominal(letters) and not word.isupper())


def _is_honours(text: str, *, after: str) -> bool:
    """Whether a part of a name is post-nominal letters. After a surname alone, "JP" is initials."""
    return all(map(is_post_nominal, text.split())) and (" " in after or len(text) > 2)


def _is_post(text: str) -> bool:
    """Whether a part of a name is only an office, a role or a post, such as "Leader of the Council"."""
    if OFFICE_ALONE.fullmatch(text) or parse_role(text):
        return True
    return " " in text and is_job_title(text) and parse_person(text) is None and not _UP_TO_OFFICE.match(text)


def _is_surname(capitals: list[str]) -> bool:
    """Whether the words in capitals that start a name are a surname, and neither titles nor initials."""
    if capitals[0].lower() in HONORIFICS - {"lord"}:
        return False
    last = capitals[-1]
    return len(last) > _MAX_INITIALS or (len(last) == _MAX_INITIALS and _SYLLABLE.fullmatch(last) is not None)


def _without_titles(text: str) -> str:
    """A name without the office before it, and the honours or post after it.

    A cell is known to hold a name, so a last word that minutes would doubt, as in "Ann Mary Warden", is kept.
    """
    text = _UP_TO_OFFICE.sub("", text)
    person = parse_person(f"Councillor {text}")
    if person and (person.role or " " in (person.position or "")) and " " in person.name:
        return person.name
    return " ".join(word for at, word in enumerate(text.split()) if not (at and is_post_nominal(word)))


def last_name(name: str) -> str:
    """The last word of a name, with any particles before it."""
    words = name.split()
    start = next((at for at, word in enumerate(words) if at and word.lower() in PARTICLES), -1)
    return " ".join(words[start:])
