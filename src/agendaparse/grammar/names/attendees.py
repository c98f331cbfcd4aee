"""Read the people under an attendance label, where initials and a surname suffice and posts may be shared."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from functools import lru_cache

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.job_titles import separate_post
from agendaparse.grammar.names.parse import PersonText, parse_people
from agendaparse.grammar.names.person import HONORIFIC, name_shaped
from agendaparse.grammar.names.run_ons import separate_run_ons
from agendaparse.grammar.names.segments import is_key
from agendaparse.grammar.names.titles import ANY_CLLR, CLLR, CLLRS, MEMBER_TITLES
from agendaparse.grammar.names.words import CHAIR, SECOND_SURNAMES
from agendaparse.grammar.text import fold
from agendaparse.grammar.vocabulary import cached

# Three capitals in a row are an organisation's ("BBC Wales") and not initials.
_INITIALS = (  # "L. Rees Jones (Chair)"
    rf"(?!Y\s+Cyng)(?:\p{{Lu}}{{1,2}}\s|(?:\p{{Lu}}(?:\.\s?|\s)){{1,3}})\s?\p{{Lu}}[\p{{L}}'’\-]{{2,}}+(?:\s(?:{SECOND_SURNAMES})\b)?+(?:\s*\([^()]*\))?+"
)
_NEXT = r"(?:\s*[,;]\s*(?:(?:and|&)\s+)?|\s+(?:and|&)\s+)"
INITIALLED = regex.compile(rf"{_INITIALS}(?:\s+[-–—]\s[^\n]{{3,80}}|(?:{_NEXT}{_INITIALS})*+\.?)")
_WORD = r"(?!M(?:r|rs|s|iss)\b)\p{Lu}[\p{L}'’\-]"
_TITLED = rf"{HONORIFIC}\s[^(),;]{{3,40}}?"
_LISTED = r"\p{Lu}[\p{L}'’\-]+(?:\s\((?:[^()]{0,40}\b)?(?i:chair\w*|spokes\w+|leader|mayor)\))?"


def _only_if(condition: Callable[[regex.Match[str]], bool], form: str) -> Callable[[regex.Match[str]], str]:
    """A replacement function that expands a template if a condition holds, and otherwise keeps the match."""
    return lambda match: match.expand(form) if condition(match) else match.group()


ROLE_BEFORE_NAME = regex.compile(rf"\((?i:(?:(?:vice|deputy)[ -]?)?{CHAIR})\)(?=\s\p{{Lu}})")
_PARTY_LABELS = ("Conservative", "Conservatives", "Labour", "Liberal Democrat", "Liberal Democrats", "Independent")
_INITIALS_AND_SURNAME = regex.compile(r"(?:\p{Lu}{2}[ ]|(?:\p{Lu}(?:\.[ ]?|[ ])){1,3}+)\p{Lu}[\p{L}'’\-]{2,}+")
_REWRITES: tuple[tuple[regex.Pattern[str], str | Callable[[regex.Match[str]], str]], ...] = (
    (regex.compile(r",\s*,"), ","),
    (regex.compile(r"[*†‡]+"), ""),  # refers to a footnote
    (regex.compile(rf"\b({CLLR})\(s\)", regex.IGNORECASE), lambda match: MEMBER_TITLES.get(match[1], f"{match[1]}s")),
    (  # "Councillors A Ash B Elm C Fir"
        regex.compile(
            rf"(?=\p{{Lu}}{{1,2}}[ .])(?<=(?:^|[,;:]|\s&|\b(?:and|{CLLRS}\.?|M(?:r|rs|s|iss)\.?))[ ]*)"
            rf"{_INITIALS_AND_SURNAME.pattern}(?:[ ]{_INITIALS_AND_SURNAME.pattern})+",
            regex.MULTILINE,
        ),
        lambda names: ", ".join(_INITIALS_AND_SURNAME.findall(names.group())),
    ),
    (  # "Councillors A and B Ash"
        regex.compile(
            rf"\b(?P<first>\p{{Lu}}\.?)\s(?:and|&)\s(?<=(?:^|,\s|(?:{CLLRS}\.?):?\s)\S+\s\S+\s)"
            r"(?=\p{Lu}\.?\s(?P<surname>\p{Lu}[\p{L}'’\-]+)(?:$|[,.;]|\sand\b))"
        ),
        r"\g<first> \g<surname>, ",
    ),
    (  # "Cyng. / Cllrs. Ash a/and Elm (clerc / clerk)"
        regex.compile(
            rf"\b(?:cyng\w*\.?(?:\s+sir)?|clerc|a|ac)\s*/\s*(?=(?:county\s+)?(?:{ANY_CLLR}|clerk|and)\b)",
            regex.IGNORECASE,
        ),
        "",
    ),
    (  # "Vice Chairs Ann Ash and Bo Elm"
        regex.compile(
            r"^(?P<role>(?:Vice|Deputy|Joint|Co)[ -])(?:Chairs|Chairmen|Conven[eo]rs)\s*[:–-]?\s+"
            r"(?P<first>[^,;()\n]{3,50}?)(?:,|\s(?:and|&))\s(?P<second>[^,;()\n]{3,50})$",
            regex.MULTILINE,
        ),
        r"\g<first> (\g<role>Chair), \g<second> (\g<role>Chair)",
    ),
    (  # "(Chair) Councillor Ann Ash"
        regex.compile(rf"^(?P<role>{ROLE_BEFORE_NAME.pattern})\s(?P<name>[^,;()\n\t]+)$", regex.MULTILINE),
        r"\g<name> \g<role>",
    ),
    (  # "Councillors Ash and Elm Labour: Councillor Fir"
        regex.compile(rf"(?=[ ][^:\n]{{3,30}}:)(?<=\p{{Ll}}|\))[ ](?=(?i:{regex.any_of(_PARTY_LABELS)}):)"),
        "; ",
    ),
    (  # "Councillors Mesdames Ash and Elm and Messrs Fir and Oak"
        regex.compile(r"(?:,?\sand|,)?\s(?:Mesdames|Messrs\.?)\s+(?=\p{Lu})(?<=Councillors\b.{0,300})"),
        "; Councillors ",
    ),
    (  # "Ann Ash- Elm, ...": a name that was broken at its hyphen
        regex.compile(r"-[ ](?<=(?P<name>\p{Lu}[\p{L}.]*[ ]\p{Lu}\p{Ll}+)-[ ])(?P<rest>\p{Lu}\p{Ll}+)(?=,|\sand\s)"),
        _only_if(lambda one: name_shaped(f"A {one['rest']}") and name_shaped(one["name"]), r"-\g<rest>"),
    ),
    (regex.compile(r",?\sand\s(?:also\s)?(?:by|from)\s(?=\p{Lu}\S+\s\p{Lu}\S+,)"), "; "),  # "and from Ann Ash, Clerk"
    (  # "Ann Ash-Chairman"
        regex.compile(
            r"(?P<name>\p{Lu}[\p{L}'’]*\.?\s\p{Lu}[\p{L}'’]+)-(?=(?:(?:Vice|Deputy)[\s-]*)?(?:Chair|Conven[eo]r|Clerk|Secretary|Treasurer))"
        ),
        _only_if(lambda one: name_shaped(one["name"]), r"\g<name> - "),
    ),
    (regex.compile(r"(?<=\p{Ll}):\s+(?=(?:Secretary|Treasurer|Clerk)\s*:)"), ", "),  # "Chair: A Ash: Secretary: B Elm"
    (  # a line "Ann & Bo Ash"
        regex.compile(
            r"^(?P<first>\p{Lu}\p{Ll}+)\s+(?:&|and)\s+(?=\p{Lu}\p{Ll}+\s(?P<surname>\p{Lu}[\p{L}'’\-]+)$)",
            regex.MULTILINE,
        ),
        r"\g<first> \g<surname>, ",
    ),
    (
        regex.compile(rf"\bMr\.?\s+(?:&|and)\s+Mrs\.?\s+(?P<name>(?:{_WORD}*\.?\s+){{0,3}}{_WORD}+)"),
        r"Mr \g<name>, Mrs \g<name>",
    ),
    (  # "Planning Officers (Mr A Ash and Mrs B Elm)"
        regex.compile(
            rf"(?P<post>\p{{Lu}}[^()\n;,]{{3,60}}?)s\s*\((?P<first>{_TITLED})\s+(?:and|&)\s+(?P<second>{_TITLED})\)"
        ),
        r"\g<first> (\g<post>), \g<second> (\g<post>)",
    ),
    (  # "Councillors B Ash, C Elm Clerk D Oak"
        regex.compile(
            r"(?<=\p{Lu}[\p{L}'’\-]{2,})(?<!\b(?:Parish|Town|City|Borough|County|Community|Council|Committee|Deputy|Assistant|Acting|Locum))"
            r"\s+(?=Clerk\s+(?:M(?:r|rs|s|iss)\.?\s+)?\p{Lu}\.?\s?\p{Lu})"
        ),
        ", ",
    ),
    (regex.compile(r"(?<=(?<![\p{L}.])(?:\p{Lu}\.){1,3})(?=\p{Lu}[\p{L}'’]{2})"), " "),  # "A.Ash, B.Elm"
    (regex.compile(r"\b(?:Messrs\.?\s+(?=\p{Lu}\.?\s)|PCs\s+(?=\p{Lu}))"), ""),  # plural honorifics
    (  # "Ann Ash AA, Bo Elm BE"
        regex.compile(
            r"(?<![\p{L}'’\-])(?P<name>\p{Lu}[\p{L}'’\-]++(?:\s\p{Lu}[\p{L}'’\-]++){1,2})\s(?P<key>\p{Lu}{2,3})(?=\s*(?:[,;.\n]|$|and\b|&))"
        ),
        _only_if(lambda one: is_key(one["key"], one["name"]), r"\g<name> (\g<key>)"),
    ),
    (  # "Alderman Ash, Elm and Fir": the plural is meant
        regex.compile(
            rf"\b(?P<office>{CLLR})(?=\s{_LISTED}(?:(?:,|(?<=\)))\s{_LISTED})+,?\s(?:and|&)\s{_LISTED}\s*(?:[;\n]|\.?$))"
        ),
        lambda one: MEMBER_TITLES.get(one["office"], one["office"]),
    ),
)
"""Abbreviated or irregular forms in lists, and the regular form that each is rewritten to."""
_TWO_WORDS = regex.compile(r"\p{Lu}\p{L}+ \p{Lu}[\p{L}'’\-]+")
_DEPUTY = regex.compile(
    r"\bDeputy (?P<name>\p{Lu}[\p{L}'’\-]+(?: \p{Lu}[\p{Ll}'’][\p{L}'’\-]+){1,2})(?=$|[,.;\n\t]| \(| and | \p{Lu}{2})"
)
MIN_FULL_NAMES = 3  # two-word names from which a list is taken to use first names and surnames


def people_listed(text: str) -> list[PersonText]:
    """Read the people of a list under its label. A tab separates a name from the cell beside it."""
    return list(_people_listed(text))


@cached(maxsize=1024)  # competing readings share most of their lines
def _people_listed(text: str) -> list[PersonText]:
    for short, form in _REWRITES:
        text = short.sub(form, text)
    lines = (line for printed in text.split("\n") for line in separate_run_ons(printed).split("\n"))
    people = parse_people("\n".join(map(separate_post, lines)), listed=True)
    if "Deputy " in text:
        people = _with_deputies(text, people)
    if sum(len(person.name.split()) == 2 for person in people) >= MIN_FULL_NAMES:
        people = [one for person in people for one in split_long_name(person)]
    return _with_shared_surnames(text, people)


def _with_deputies(text: str, people: list[PersonText]) -> list[PersonText]:
    """Read the list again if it has "Deputy Ann Ash", an office in the City of London and otherwise part of a post."""
    names = {found["name"] for found in _DEPUTY.finditer(text) if name_shaped(found["name"])}
    if not names:
        return people
    plain = _DEPUTY.sub(lambda found: found["name"] if found["name"] in names else found.group(), text)
    again = parse_people(plain, listed=True)
    return [replace(one, office="Deputy", raw=f"Deputy {one.raw}") if one.name in names else one for one in again]


def _with_shared_surnames(text: str, people: list[PersonText]) -> list[PersonText]:
    """Complete "Bo and Cy Elm" in a list that gives everybody else a first name and a surname."""
    single = [at for at, person in enumerate(people) if " " not in person.name]
    if len(single) != 1 or len(people) < MIN_FULL_NAMES or single[0] == len(people) - 1:
        return people
    first, second = people[single[0]], people[single[0] + 1]
    given, _, shared = second.name.partition(" ")
    if (
        not given[1:].islower()
        or second.honorific
        or not any(f"{first.name} {word} {given}" in text for word in ("and", "&"))
    ):
        return people
    return [replace(one, name=f"{one.name} {shared}") if one is first else one for one in people]


def split_long_name(person: PersonText) -> list[PersonText]:
    """Split a name of four, six or more words into people whose commas are missing: "Ann Ash Bo Elm"."""
    names = _TWO_WORDS.findall(person.name) if person.honorific is None else []
    if len(names) < 2 or " ".join(names) != person.name or names[1] not in person.raw:
        return [person]
    at = person.raw.index(names[1])
    first = PersonText(names[0], person.office, raw=person.raw[:at].rstrip(), start=person.start)
    rest = replace(person, name=" ".join(names[1:]), raw=person.raw[at:], start=person.start + at)
    return [first, *split_long_name(rest)]


@lru_cache(maxsize=2048)
def surname(name: str) -> str:
    """The folded surname of a name, for comparing people quickly."""
    words = fold(name.partition(", ")[0]).split()  # "Brown, G"
    return words[-1].strip(".,") if words else ""
