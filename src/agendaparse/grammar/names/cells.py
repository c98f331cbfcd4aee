"""What one line or cell of a list of people holds: a name, a post, a heading, or the rest of the line above."""

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.line_breaks import Ending, ends_mid_phrase
from agendaparse.grammar.names.attendees import CLOSED_LIST, people_listed
from agendaparse.grammar.names.entries import read_entry, read_inverted, surname_first
from agendaparse.grammar.names.job_titles import names_organisation
from agendaparse.grammar.names.parse import PersonText, is_job_title, is_person_name, parse_people
from agendaparse.grammar.names.person import (
    HONORIFIC,
    MEMBERS,
    OFFICE,
    PARTICLE,
    TITLED_NAME,
    build_person,
    ends_with_member,
    has_name_words,
    is_post_nominal,
    name_shaped,
)
from agendaparse.grammar.names.split import is_run_on
from agendaparse.grammar.names.titles import CHAIR, PRESIDER, SHORT_TITLE, VICE
from agendaparse.grammar.names.words import JOB_WORDS, NON_NAME_WORDS, PARTIES, RARE_SURNAMES
from agendaparse.grammar.sentences import has_open_bracket, without_brackets
from agendaparse.grammar.text import POSTCODE
from agendaparse.grammar.values import has_digits
from agendaparse.grammar.vocabulary import cached

MAX_ACRONYM = 4  # letters
MAX_PARTICLES = 2  # lower-case words in a name: "van der"
_FORENAME_LAST = regex.compile(  # has the groups that `read_inverted` needs
    rf"""(?x) (?!{OFFICE}\b) (?P<office>) (?P<surname> (?i:{PARTICLE})* (?P<word>\p{{Lu}}[\p{{L}}'’\-]++) ) ,\s
    (?P<initials> (?&word) (?:\s(?&word))? ) (?P<rest> (?: \s?\([^()]*\) | \t.* | \s[-–]\s.* )? )"""
)
_NAME_END = regex.compile(r"\s*[(,;:\t]|\s[-–—|]|[–—]|-\s|\s(?:and|&|in\s+the)\s")
_PAIRED_WORD = regex.compile(r"\S+\s(?:and|&)\s[^,;()]+")
_NAME = regex.compile(rf"(?:{PARTICLE}*(?:\p{{Ll}}{{0,3}}['’\-]?\p{{Lu}}|ff)[\p{{L}}\p{{M}}'’‐.\-]*(?:\s|$))+")
_TITLE_AT_END = regex.compile(  # searched from the end
    rf"""(?rx) (?: \b (?:{OFFICE}|{HONORIFIC}|Flt|Wg|Sqn|Lt|Rt)
    | \b {SHORT_TITLE} \.
    | (?: \b(?:{OFFICE}|{HONORIFIC})\.? | [,;&] | \band ) \s (?:\p{{Lu}}\.\s?){{1,3}}       # initials: "and Mrs. R."
    ) $"""
)
_NAME_AND_OFFICE = regex.compile(  # not verbose, because the offices contain spaces
    r"(?P<name>[^\s,]+(?:\s[^\s,]+){1,4})(?:,|\s[-–—])\s"  # "Ann Ash, Councillor"
    rf"(?:\p{{Lu}}[\p{{L}}&]*\s){{0,4}}(?i:{OFFICE})(?<!s)\.?"  # "Ann Ash - Hazel Moor Ward Councillor"
)
_SENTENCE = regex.compile(r"\b(?:was|were|is|are|had|has|have|that|would|should|will|\p{Ll}{3,}ed)\b")
_TWO_NAMES = regex.compile(r"(?:[,;]|\s(?:and|&))\s+(?=(?P<next>[^,;]+))")
_NEXT_FIRST_NAME = regex.compile(r"\)(?:,|\sand)\s\p{Lu}\p{Ll}+$")  # "Ann Ash (Clerk) and Bo"
_GROUP = regex.compile(
    r"""(?ix) (?: (?:[\p{L}'’&.,\-]+\s){1,5} (?:group|party|ward|division)    # "Labour Group", "Alder Holt Ward"
               | ward (?:\s\d{1,2}\b.*)?                                      # "Ward 3 - Alder Holt"
               | (?:the\s)? (?:administration|opposition) (?:\s members)?
    ) (?:\s*\(\d+\))? :?"""
)
_COUNT = regex.compile(r"(?r)\s*(?:\(\d+\))?\s*:?$")
_ROLE_BEFORE_NAME = regex.compile(rf"\((?i:{VICE}?{CHAIR})\)(?=\s\p{{Lu}})")  # "(Chair) Ann Ash"
_PRESIDES = regex.compile(rf"\b{PRESIDER}\b", regex.IGNORECASE)


@cached(maxsize=1024)  # a grid tests each cell several times
def is_titled(text: str) -> bool:
    """Whether a text starts with an office or honorific and a name, and is not a post: "Mayor of Hazelmoor"."""
    if text.startswith("Deputy "):
        return any(person.office and text.startswith(person.raw) for person in people_listed(text))
    return build_person(TITLED_NAME.match(text)) is not None


def is_initialled(text: str) -> bool:
    """Whether a text is a name that starts with an initial."""
    return text[1:2] in (" ", ".") and is_one_person(text)


def is_titled_as_chair(text: str) -> bool:
    """Whether a text mentions the chair, the mayor or the leader."""
    return _PRESIDES.search(text) is not None


@cached(maxsize=1024)
def is_name_cell(text: str) -> bool:
    """Whether a text starts with something that can be a name, judged by its form. A surname alone counts."""
    if is_titled(text) or surname_first(text) is not None or MEMBERS.match_added(text) is not None:
        return True
    name = _NAME_END.split(text, maxsplit=1)[0].strip(" .*")
    words = [word for word in name.split() if not is_post_nominal(word)]
    if not has_name_words(words, is_expected=True) or (name.lower() in PARTIES and " " in name):
        return False
    if len(words) == 1 and (len(name) < 2 or (name.isupper() and len(name) <= MAX_ACRONYM)):  # "RFO"
        return False
    return not _has_common_word(text, name, words) and _NAME.fullmatch(" ".join(words)) is not None


def _has_common_word(text: str, name: str, words: list[str]) -> bool:
    """Whether a supposed name is a post or a phrase. A cell has no label, so "Cycling Wales" is not a person."""
    lower = [word for word in (printed.lower().strip(".") for printed in words) if len(word) > 1]
    if lower and lower[-1] in RARE_SURNAMES and is_job_title(text[len(name) :].strip(" ,()–-")):
        lower.pop()  # "Ann England, Solicitor"
    if len(words) == 1 and _PAIRED_WORD.fullmatch(text):
        lower.append(text.split()[-1].lower())  # "Parks and Trees Officer"
    return not lower or lower[0] in JOB_WORDS or lower[-1] == "clerk" or not NON_NAME_WORDS.isdisjoint(lower)


def is_description(text: str) -> bool:
    """Whether a text is no name, and so can be the post, organisation or ward of the person beside it."""
    if is_name_cell(text) or name_shaped(without_brackets(text)):
        return False
    return is_job_title(text) or not parse_people(text, listed=True)


@cached(maxsize=1024)
def is_prose(text: str) -> bool:
    """Whether a text is a sentence, or lists several people with commas or "and"."""
    plain = without_brackets(text)
    if (_SENTENCE.search(plain) and not is_job_title(plain)) or is_run_on(text):
        return True
    if surname_first(text) is not None and plain.count(",") == 1:
        return False
    following = [found["next"] for found in _TWO_NAMES.finditer(plain)]
    if not any(map(is_name_cell, following)):
        return False
    people = people_listed(text)
    return len(people) > 1 or (is_name_cell(plain) and not any(person.position for person in people))


@cached(maxsize=1024)
def is_one_person(text: str) -> bool:
    """Whether a text is one name, with or without a role or post after it."""
    if not is_name_cell(text) or is_prose(text) or POSTCODE.search(text):
        return False
    return sum(word.islower() for word in _NAME_END.split(text, maxsplit=1)[0].split()) <= MAX_PARTICLES


def is_group_heading(text: str) -> bool:
    """Whether a text is the name of a political group or a ward. "Ann Ward" and "Green" may be people."""
    name = _COUNT.sub("", text, count=1).lower()
    if name in PARTIES:
        return name != "green" or name != text.lower()
    if _GROUP.fullmatch(text) is None or is_titled(text) or ("," in text and is_name_cell(text)):
        return False
    words = name.split()
    return words[-1] != "ward" or text == "WARD" or (len(words) > 1 and not is_name_cell(text))


def may_be_ward(text: str) -> bool:
    """Whether a text can be either a ward or a person: "Alder Holt Ward", "Mary Jane Ward"."""
    if not text.lower().endswith(" ward") or is_titled(text):
        return False
    first, comma, _ = text.partition(",")
    follows_name = bool(comma) and name_shaped(first)  # "Ann Ash, Mill Ward"
    return not follows_name and len(text.split()[0].strip(".")) > 1


def forename_last(text: str) -> list[PersonText]:
    """Read "Ash, Ann" as one person. It may be two surnames, unless a line next to it has the same form."""
    found = _FORENAME_LAST.fullmatch(text) if "," in text else None
    name = f"{found['initials']} {found['surname']}" if found and not is_job_title(found["initials"]) else ""
    return read_inverted(found) if found and is_person_name(name) and not is_titled(name) else []


@cached(maxsize=512)  # each reading of a list tests the same lines
def continues(above: str, below: str, *, full_names: bool, had_room: bool) -> bool:
    """Whether a line is the continuation of the line above it.

    Args:
        above: The upper line.
        below: The lower line.
        full_names: Whether the list gives first names, so that a single word cannot be a whole name.
        had_room: Whether the upper line had room for the first word of the lower one.
    """
    if (by_wording := _continues_by_wording(above, below)) is not None:
        return by_wording
    if had_room or above.endswith((".", ":", ";")) or below.endswith(":") or is_titled(below):
        return False
    if ends_with_member(above) or (forename_last(above) and forename_last(below)):
        return False
    if is_prose(above) or _NEXT_FIRST_NAME.search(above):
        return (is_prose(below) and above.endswith(",")) or _continues_list(above, below)
    if not is_name_cell(below):
        return _continues_post(above, below)
    return full_names and " " not in _NAME_END.split(below, maxsplit=1)[0] and _is_one_word(above)


def _continues_by_wording(above: str, below: str) -> bool | None:
    """Decide from open brackets, a final title or conjunction, or an unfinished sentence; None if there is none."""
    if has_open_bracket(above):
        return ")" in below or not is_name_cell(below)
    if below.startswith("("):
        return not (_ROLE_BEFORE_NAME.match(below) and _ROLE_BEFORE_NAME.match(above))
    if surname_first(above) is not None or (is_titled_as_chair(above) and is_titled(below) and not is_prose(above)):
        return above.endswith((" and", " &"))
    if has_office_after_name(above) or (above.endswith(")") and _has_post_before_name(below)):
        return False
    if _TITLE_AT_END.search(above) and (is_name_cell(below) or is_prose(above)):
        return is_prose(above) or not is_titled(below)
    if ends_mid_phrase(above, Ending.NAME, Ending.OFFICE) and not above.endswith(","):  # a comma also ends an entry
        return not (above.endswith((" -", " –")) and is_name_cell(below) and " " in below)
    if below[:1].islower() and not is_name_cell(below):
        return True
    return not above.endswith((".", ":", ":-")) if _is_prose_and_not_names(above) else None


def has_office_after_name(line: str) -> bool:
    """Whether a line is a whole entry such as "Ann Ash, County Councillor", whose office is no title of the next."""
    entry = _NAME_AND_OFFICE.fullmatch(line)
    if entry is None or not is_name_cell(entry["name"]):
        return False
    return not any(person.office for person in people_listed(entry["name"]))  # "Cllr Ann Ash, Cllr" is a list


def _has_post_before_name(line: str) -> bool:
    """Whether a line is a whole entry such as "Clerk, Ann Ash"."""
    post, _, name = line.partition(", ")
    return name_shaped(name) and is_job_title(post)


def _is_prose_and_not_names(text: str) -> bool:
    return _SENTENCE.search(without_brackets(text)) is not None and not is_job_title(text) and not is_name_cell(text)


def _continues_list(above: str, below: str) -> bool:
    """Whether a line continues a list in running text, and is not a person or a sentence on a line of its own."""
    if _SENTENCE.search(without_brackets(below)):
        return _SENTENCE.search(without_brackets(above)) is not None
    last = _TWO_NAMES.findall(without_brackets(above))[-1:]
    first = _NAME_END.split(below, maxsplit=1)[0]
    ends_with_name = above.endswith(")") or (bool(last) and not _is_one_word(last[0]) and is_name_cell(last[0]))
    closed = CLOSED_LIST.search(without_brackets(above)) is not None
    return not ((ends_with_name or closed) and " " in first and is_name_cell(below))


def _continues_post(above: str, below: str) -> bool:
    """Whether words that are no name continue the post at the end of the line above."""
    if _SENTENCE.search(below) or people_listed(below) or has_digits(below[:3]):
        return False
    has_post = is_name_cell(above) and _NAME_END.search(without_brackets(above)) is not None
    return has_post and (
        above.endswith(",") or not is_job_title(below) or " " not in below or names_organisation(below)
    )


def _is_one_word(text: str) -> bool:
    people = read_entry(text) if is_name_cell(text) else []
    return len(people) == 1 and " " not in people[0].name and text.endswith(people[0].name)
