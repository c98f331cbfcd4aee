"""Tests of whether a value can be what its field says: the name of a person or a body, a title, or a decision."""

from collections.abc import Iterable, Iterator, Sequence

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.field_types import is_plausible_name
from agendaparse.grammar.meetings.names import names_function
from agendaparse.grammar.meetings.nouns import ANY_BODY_NOUN, BODY_ACRONYMS
from agendaparse.grammar.names.known import may_lack_comma
from agendaparse.grammar.names.parse import PersonText, starts_with_person
from agendaparse.grammar.names.person import is_listed_member
from agendaparse.grammar.names.titles import ANY_CLLR
from agendaparse.models import AgendaItem, Contact, Diagnostic, Evidence, MinuteItem, Person
from agendaparse.pipeline.checks.completeness.findings import implausible
from agendaparse.utils.grouping import group_pairs

MAX_BODY_WORDS = 14
MAX_UPPER_CASE_SHARE = 0.25  # of the names in a list; so few in capitals are more likely to be headings
MIN_ODD_TITLES = 2
ODD_TITLE_SHARE = 0.1  # of the items

_NOT_IN_BODY_NAME = regex.compile(
    rf"""
      [:@]|\d[./]\d|\b\d{{1,2}}(?:st|nd|rd|th)\b              # a label, an address, a time or a date
    | \b(?:minutes|agenda|present|report|held|meeting\ of|chief\ executive|director|officer|{ANY_CLLR})\b
    | ^(?:council/)?committee(?:$|\ of\b)                     # a label, or the end of a longer name
    | \b(?:mon|tues|wednes|thurs|fri|satur|sun)day\b
    """,
    regex.IGNORECASE | regex.VERBOSE,
)
_BODY_WORD = regex.compile(  # or anything else that may meet or decide
    rf"""(?ix) {ANY_BODY_NOUN}|c[oy]mmitt|party|meeting|scrutiny|trust|member|leader|mayor|holder|decision|court
    | conference|body|hearing|association|district|area|corporation|coiste|comhairle|consortium|fund
    | (?:{"|".join(BODY_ACRONYMS)})\b"""
)
_SUBJECTS = regex.compile(r"\s(?:and|&)\s", regex.IGNORECASE)  # "Finance and General Purposes"
_NOT_A_TITLE = regex.compile(
    r"""
      \p{Ll}+\b                                 # the rest of a sentence
    | \d\d?[.:]\d\d\b | \P{L}+$                 # a time, or no words
    | (?i:moved|seconded|carried|resolved)\b    # a part of a motion
    """,
    regex.VERBOSE,
)
_STARTS_WITH_NUMBER = regex.compile(r"(?P<number>[^\s\d]*\d\S*)\s+\p{L}")
_DIGITS = regex.compile(r"\d+")
_TWO_SURNAMES = regex.compile(r"\p{Lu}\p{Ll}++, \p{Lu}\p{Ll}++")  # or a surname and a forename: "Ashby, Ann"


def check_bodies(committee: str | None, council: str | None, where: Evidence) -> Iterator[Diagnostic]:
    """Report a committee or council whose name has other text in it, or does not name a body."""
    for field, name in (("committee", committee), ("council", council)):
        if name and (len(name.split()) > MAX_BODY_WORDS or _NOT_IN_BODY_NAME.search(name)):
            yield implausible(field, name, "contains words that are not part of a name", where)
        elif field == "committee" and name and name != council and not _BODY_WORD.search(name):
            why = "does not look like the name of a committee"  # but some are named by their subjects alone
            names_subject = _SUBJECTS.search(name) or names_function(name)
            yield implausible(field, name, why, where, "info" if names_subject else "warning")


def is_cut_short(text: str) -> bool:
    """Whether a decision ends where a sentence cannot: with a colon, a comma or a word such as "and"."""
    return text.rstrip("-– ").endswith((":", ";", ",", " and", " or", " the", " of", " that"))


def check_titles(items: Sequence[AgendaItem | MinuteItem]) -> Iterator[Diagnostic]:
    """Report an outline in which several titles are times, fragments of sentences or parts of motions."""
    titles = ((item, (item.title or "").rstrip(":;-– ")) for item in items)
    odd = [item for item, title in titles if _NOT_A_TITLE.match(title) or is_cut_short(title)]
    if len(odd) >= max(MIN_ODD_TITLES, ODD_TITLE_SHARE * len(items)):
        why = f"is one of {len(odd)} that do not look like titles"
        yield implausible("item title", odd[0].title or "", why, odd[0].where)
    elif len(numbered := _with_number_in_title(items)) >= max(MIN_ODD_TITLES, len(items) / 3):
        why = f"is one of {len(numbered)} that may start with the item's number"
        yield implausible("item title", numbered[0].title or "", why, numbered[0].where)


def _with_number_in_title(items: Sequence[AgendaItem | MinuteItem]) -> list[AgendaItem | MinuteItem]:
    """The largest group of items without a number whose titles start with numbers of one shape."""
    matches = ((item, _STARTS_WITH_NUMBER.match(item.title or "")) for item in items if item.number is None)
    by_shape = group_pairs((_DIGITS.sub("0", match["number"]), item) for item, match in matches if match)
    return max(by_shape.values(), key=len, default=[])


def check_names(people: Iterable[Person | Contact]) -> Iterator[Diagnostic]:
    """Report the first name that looks like two names, a post, a label or a heading."""
    named = [(person.name, person) for person in people if person.name and not is_listed_member(person.name)]
    mostly_mixed_case = sum(name.isupper() for name, _ in named) <= MAX_UPPER_CASE_SHARE * len(named)
    for name, person in named:
        is_titled = isinstance(person, Person) and starts_with_person(person.raw or "")
        may_be_heading = mostly_mixed_case and name.isupper() and not (is_titled or starts_with_person(name))
        is_one_name = is_plausible_name(name, is_labelled=not isinstance(person, Person))
        if isinstance(person, Person) and may_lack_comma(PersonText(name, raw=name)) and not starts_with_person(name):
            is_one_name = False
        if may_be_heading or _TWO_SURNAMES.fullmatch(name) or not is_one_name:
            yield implausible("name", name, "does not look like one person's name", person.where)
            return
