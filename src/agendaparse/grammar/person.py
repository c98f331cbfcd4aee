"""One person: the printed name with its office, titles and letters, role marks and job titles."""

from __future__ import annotations

from dataclasses import dataclass
from functools import lru_cache

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.people_words import (
    CIVIL_HONORIFICS,
    GENDERED,
    HONORIFICS,
    JOB_WORDS,
    NEVER_NAMES,
    OFFICE_KINDS,
    OFFICES,
    PLURAL_OFFICES,
    POST_NOMINALS,
    RARE_SURNAMES,
    SHORTENED_NAMES,
    SURNAMES_TOO,
)
from agendaparse.grammar.text import fold, holds_any
from agendaparse.grammar.values import has_figures

ROLES: tuple[tuple[str, str], ...] = (
    ("chair", r"(?:vice|deputy)[\s\-]*chair\w*\s+in\s+the\s+chair|(?:co|joint)[\s\-]chair(?:man|person)?"),
    (
        "vice_chair",
        r"(?:vice|v[./]?|deputy|depute|is|dirprwy)[\s\-]*(?:(?:chairman|chairwoman|chairperson){e<=2}|chair|conven[eo]r|[gc]adeirydd)",
    ),
    ("chair", r"(?:(?:in|yn)[\s\-]+(?:the|y)[\s\-]+(?:chair|gadair)|presid(?:ed|ing(?:\s+(?:officer|member))?))"),
    ("chair", r"(?:(?:chairman|chairwoman|chairperson){e<=2}|chair|conven[eo]r|cadeirydd)"),
    ("substitute", r"(?:as\s+)?(?:a\s+)?(?:named\s+)?(?:substitute|sub\.?|reserve|eilydd)(?:\s+member)?"),
    ("co_opted", r"(?:co-?\s?opted|co-?\s?optee)(?:\s+(?:non-voting\s+)?member)?"),
    ("ex_officio", r"ex[\s\-]officio(?:\s+member)?"),
    ("member", r"(?:committee\s+)?member|non[\s-]?voting(?:\s+member)?"),
)  # fmt: skip
"""Roles of the data model and how they are printed; chair marks may be misspelt by two letters."""


@dataclass(frozen=True, slots=True)
class PersonText:
    """A person as printed.

    Attributes:
        name: The name with its titles, without office and post-nominal letters.
        office: The office in the singular ("Cllr."), or None.
        post_nominals: Letters after the name.
        honorific: The titles at the head of `name`, or None.
        role: "chair", "vice_chair", "member", "substitute", "co_opted", "ex_officio" or None.
        party: The party mark as printed, or None.
        position: The job title, or None.
        substituting_for: The member replaced, or None.
        notes: What else stood in brackets.
        raw: The text the person was read from.
        start: Where `raw` begins.
        end: Where it ends.
    """

    name: str
    office: str | None = None
    post_nominals: tuple[str, ...] = ()
    honorific: str | None = None
    role: str | None = None
    party: str | None = None
    position: str | None = None
    substituting_for: PersonText | None = None
    notes: tuple[str, ...] = ()
    raw: str = ""
    start: int = 0
    end: int = 0


_OFFICE_KIND = rf"(?:(?:(?:{'|'.join(OFFICE_KINDS)}|dist\.?|cty\.?)\s+|[BCDPT]/)(?=counc|cl|coun\.))?"
_MISPRINTED = r"c(?:llc)?[li]{2,4}r|counc[ie]l{1,3}[eo]r"  # "CllCllr", "ClIr", "Councilllor"
_NO_OFFICE = r"(?![\p{L}.]|\s+(?i:councillor|cllr|alderman)\b)"  # "The Lord Mayor, Councillor Ash" without its comma
OFFICE = rf"(?i:{_OFFICE_KIND}(?:{regex.any_of((*OFFICES, *PLURAL_OFFICES))}|{_MISPRINTED})){_NO_OFFICE}"
# "The PC" and "Lowick PC" are a parish council, "PC Roe" is a constable.
_PARISH = r"(?!PC\b(?<=(?:\p{Lu}\p{Ll}+|\bthe)[ ]PC))"
_COUNTY = r"(?!Sir\b(?<=\b(?:[Cc]yngor|[Yy])[ ]Sir))"  # "Cyngor Sir Ashby", "Neuadd y Sir": no knight
_CIVIC = r"(?!(?i:lord[ -](?:mayor|provost|lieutenant)))"  # no peer
HONORIFIC = rf"{_PARISH}{_COUNTY}{_CIVIC}(?i:{regex.any_of(HONORIFICS)})(?:(?<!\.)\.(?=\s))?(?![\p{{L}}.'’\-])"
_WORD = r"\p{Lu}[\p{L}\p{M}]*(?:['’\-‐][\p{L}\p{M}]+)*"
_INITIAL = r"(?:Ll|Rh|Ch|Th|Dd|Ff|\p{Lu})\."
_PREFIXED = r"(?:van|von|de|di|da|du|le|la|[ae]l-|ul-|[dlo]['’])(?=\p{Lu})"  # "vanPoorten", "al-Amin", "d'Souza"
_DOUBLE_F = r"ff\p{Ll}{3,}(?=\s*(?:$|[,;.(\n\t]|and\b|&))"  # "ffrench"; elsewhere it is a Welsh word
_TOKEN = (
    rf"(?:(?:{_INITIAL}){{1,4}}(?:\p{{Lu}}\b)?(?!\p{{L}})|(?:{_PREFIXED})?{_WORD}(?:\.(?=\s+\p{{Lu}}))?|{_DOUBLE_F})"
)
_SMALL = "de del della van der den ter von da di du dos das la le ap ab ferch bin bint binti ibn al el ul".split()
PARTICLE = rf"(?:(?:{'|'.join(_SMALL)})\s+)"
"""A lower-case part of a surname, with the space after it."""
_NICKNAME = r"(?:\s+[\"“‘]\p{Lu}[\p{L}]+[\"”’])?"
_NAME = rf"{PARTICLE}{{0,2}}{_TOKEN}(?:\s+{PARTICLE}{{0,2}}{_TOKEN}{_NICKNAME}){{0,9}}"
CORE = regex.compile(
    rf"(?:(?:[Yy]\s+)?(?P<office>{OFFICE})\s*[:\-–]?\s*)?(?P<name>(?P<honorific>(?:{HONORIFIC}\s+){{0,3}}){_NAME})"
)
STRONG = regex.compile(
    rf"(?<![\p{{L}}\-'’])(?:(?:[Yy]r?\s+)?(?P<office>{OFFICE})\s+(?P<name>(?P<honorific>(?:{HONORIFIC}\s+){{0,3}}){_NAME})"
    rf"|(?P<name>(?P<honorific>(?:{HONORIFIC}\s+){{1,3}}){_NAME}))"
)
OFFICE_ALONE = regex.compile(rf"(?:the\s+|y\s+)?(?P<office>{OFFICE})\s*[:\-–]*", regex.IGNORECASE)
_ROLE_PATTERNS = tuple(
    (
        role,
        regex.compile(
            rf"(?:the\s+|y\s+)?(?:acting\s+)?(?:{form})(?:\s+(?:of|for)\s+(?:the\s+|this\s+)?(?:meeting|committee|panel|council))?",
            regex.IGNORECASE,
        ),
    )
    for role, form in ROLES
)
_POST = {letters.upper() for letters in POST_NOMINALS}
COUNCIL_LETTERS: regex.Pattern[str] = regex.compile(r"\p{Lu}{1,3}C")
"""The letters of a council, behind whoever is of it: "Ann Ash KCC"."""
_STATUTE = regex.compile(r"\b(?:Section|s\.?)\s?151\b", regex.IGNORECASE)  # the officer it asks for
_NAME_TOKEN = regex.compile(r"\S+")
_NAME_START = regex.compile(rf"\p{{Lu}}|{_PREFIXED}|{_DOUBLE_F}")
_JOB_PARTS = regex.compile(r"[/,]|(?<=\p{Ll})-(?=\p{Lu})")
_APOSTROPHES = ("'", "’")
_TITLES_ALONE = frozenset((*CIVIL_HONORIFICS, "dr", "sir", "dame", "rev"))
# What a role mark holds however it is misspelt: most names hold none of these and need no more reading.
_ROLE_STEMS = (
    "ch",
    "hair",
    "conven",
    "gad",
    "adeir",
    "presid",
    "sub",
    "reserve",
    "eilydd",
    "opt",
    "officio",
    "member",
    "voting",
)
_OWNED = regex.compile(r"(\p{Lu}.*)['’]s")
_INITIALS_CLOSED = regex.compile(r"(?:\p{Lu}\.)+")
_COUNCILS = ("county", "district", "borough", "city")  # whose name stands before the word


@lru_cache(maxsize=1024)
def parse_role(text: str) -> str | None:
    """Give the role a mark stands for: "(Chair)", "in the Chair", "Vice Chariman"."""
    words = text.strip(" ()[]:,.-–")
    if not 2 < len(words) < 50:
        return None
    lower = words.lower()
    if not holds_any(lower, _ROLE_STEMS):
        return None
    return next((role for role, pattern in _ROLE_PATTERNS if pattern.fullmatch(words)), None)


@lru_cache(maxsize=1024)
def is_job_title(text: str) -> bool:
    """Say whether a text is a job title: "Democratic Services Officer", "Cabinet Member for Health"."""
    words = text.strip(" .").split()
    article = words[:1] == ["the"]
    words = words[1:] if article or words[:1] == ["The"] else words
    named = words and (words[0][0].isupper() or (article and words[-1] in JOB_WORDS))  # "the temporary clerk"
    if not named or len(words) > 16 or has_figures(_STATUTE.sub("", text)):
        return False
    plain = [word.strip(",.&") for word in words]
    if not any(
        word.lower() in JOB_WORDS or any(part.lower() in JOB_WORDS for part in _JOB_PARTS.split(word)) for word in plain
    ):
        return False
    return len(words) > 1 or words[0].lower().strip(",.") not in ("member", "proper", "prif")


def find_people(text: str) -> list[PersonText]:
    """Find the people a running text names with an office or a title, in printed order."""
    return list(_people_in(text))


@lru_cache(maxsize=512)  # who moved, who decided and who was there is asked of the same paragraph
def _people_in(text: str) -> tuple[PersonText, ...]:
    found: list[PersonText] = []
    at = 0
    while (match := STRONG.search(text, at)) is not None:
        built = build_person(match, match.start(), strong=True)
        at = match.end()
        if built is not None:
            found.append(built[0])
            at = max(match.start() + built[1], match.start() + 1)  # "seconded by Cllr Elm. Cllr Fir spoke"
    return tuple(found)


def name_shaped(text: str) -> bool:
    """Say whether words can be a person's full name: two to four with capitals, none of them of the everyday kind."""
    words = text.split()
    if not 2 <= len(words) <= 4 or not all(word in _SMALL or _NAME_START.match(word) for word in words):
        return False
    bare = [word.strip(".,'’").lower() for word in words]
    if any((word in NEVER_NAMES or word in JOB_WORDS) and word not in SURNAMES_TOO for word in bare if len(word) > 1):
        return False
    return len(bare[-1]) > 1 and not (bare[0] in SURNAMES_TOO and bare[-1] in SURNAMES_TOO)  # "Winter Hill"


def is_post_nominal(token: str) -> bool:
    """Say whether a word is letters after a name."""
    letters = token.strip(",").replace(".", "")
    return (letters.upper() in _POST and sum(c.isupper() for c in letters) * 2 >= len(letters) > 1) or letters == "Esq"


def build_person(match: regex.Match[str], start: int, *, strong: bool) -> tuple[PersonText, int] | None:
    """Make a person of a match, and say how many characters of it belong to the person."""
    titles = match["honorific"].strip()
    tokens = list(_NAME_TOKEN.finditer(match["name"], len(match["honorific"])))
    words = [token.group() for token in tokens]
    keep, letters, last_end = 0, [], 0
    for index, word in enumerate(words):
        lower = word.lower().rstrip(".")
        owned = _OWNED.fullmatch(word) if word[-1] == "s" and word[-2:-1] in _APOSTROPHES else None
        if index and is_post_nominal(word) and (strong or index > 1):
            letters = [w for w in words[index:] if is_post_nominal(w)]
            last_end = tokens[index + len(letters) - 1].end()
            break
        if index > 1 and COUNCIL_LETTERS.fullmatch(word) and not words[index - 1].isupper():
            break
        is_surname = lower in SURNAMES_TOO or (strong and lower in RARE_SURNAMES and index == len(words) - 1 < 2)
        if lower in NEVER_NAMES and not is_surname and len(word.rstrip(".")) > 1:
            initial = strong or len(words[0].rstrip(".")) == 1
            if index > 2 and initial and lower in _COUNCILS and "".join(words[index + 1 :][:1]) in ("", "Council"):
                keep, last_end = index - 1, tokens[index - 2].end()  # "B Ash Hazelmoor District Council"
            break
        if lower in JOB_WORDS and lower not in SURNAMES_TOO:
            break
        keep = index + 1
        last_end = tokens[index].end()
        if owned:
            words[index] = owned.group(1)
            last_end -= 2
            break
        if word.endswith(".") and lower not in SHORTENED_NAMES and len(lower) > 1 and "." not in lower:
            break  # the sentence ends here
    kept = words[:keep]
    while kept and (len(kept[-1].rstrip(".")) < 2 or _INITIALS_CLOSED.fullmatch(kept[-1])):
        kept.pop()
    if len(kept) < keep or not kept or not any(len(word) > 1 for word in kept):
        return None
    if kept[-1].endswith("."):
        kept[-1] = kept[-1].rstrip(".")
    if kept[-1].lower().rstrip(".") in _TITLES_ALONE:
        return None
    if not strong:
        if not 2 <= len(kept) <= 5:
            return None
        if kept[0].lower() in JOB_WORDS or (kept[0].lower() in SURNAMES_TOO and kept[-1].lower() in SURNAMES_TOO):
            return None  # "Winter Hill"
    name = " ".join(([*titles.split()] if titles else []) + kept)
    office = singular_office(match["office"]) if match["office"] else None
    used = match.start("name") - match.start() + last_end
    raw = match.group()[:used].rstrip()
    person = PersonText(
        name=name, office=office, post_nominals=tuple(letters), honorific=titles or None,
        raw=raw, start=start, end=start + len(raw),
    )  # fmt: skip
    return person, used


def singular_office(office: str) -> str:
    """Give an office as printed, in the singular."""
    words = office.split()
    last = words[-1].lower()
    for size in (3, 2, 1):
        phrase = " ".join(words[-size:]).lower()
        found = PLURAL_OFFICES.get(phrase) or OFFICES.get(phrase)
        if found is not None:
            capitals = office.isupper() and len(last) > 1
            head = words[:-size] if size <= len(words) else []
            return " ".join([*head, found.upper() if capitals else found])
    return office


def stands_for_many(office: str) -> bool:
    """Say whether an office is printed in the plural: "Cllrs", "County Councillors"."""
    words = office.lower().split()
    return " ".join(words) in PLURAL_OFFICES or (len(words) > 1 and words[-1] in PLURAL_OFFICES)


def same_person(a: PersonText | str, b: PersonText | str) -> str | None:
    """Compare two printed names.

    Args:
        a: One name, with or without titles.
        b: The other.

    Returns:
        The evidence that they are one person: "name" (the same given name or initials), "initials" (initials
        that fit) or "surname" (one is printed by surname alone); None where they differ.
    """
    first, second = (_parts(one if isinstance(one, str) else one.name) for one in (a, b))
    if not first[1] or not second[1] or first[1][-1] != second[1][-1]:
        return None
    if first[0] and second[0] and first[0] != second[0]:
        return None
    left, right = first[1][:-1], second[1][:-1]
    if left == right:
        return "name" if left else "surname"
    if not left or not right:
        return "surname"
    if all(x[0] == y[0] and (x == y or len(x) == 1 or len(y) == 1) for x, y in zip(left, right, strict=False)):
        if len(left[0]) > 1 and len(right[0]) > 1:
            return "name"
        initials = all(len(x) == 1 for x in left + right)
        return None if initials and len(left) != len(right) else "initials"
    return None


@lru_cache(maxsize=2048)  # each name of a list is held against all others
def _parts(name: str) -> tuple[str, list[str]]:
    """Give the gender a title shows, if any, and the folded words of a name without titles."""
    last, _, initials = name.partition(", ")  # "Brown, G"
    words = fold(f"{initials} {last}" if initials else name).replace(".", ". ").split()
    gender = ""
    while len(words) > 1 and (
        words[0] in HONORIFICS or words[0].rstrip(".") in (*HONORIFICS, *OFFICES, *PLURAL_OFFICES)
    ):
        gender = gender or GENDERED.get(words[0].rstrip("."), "")
        words.pop(0)
    while len(words) > 1 and is_post_nominal(words[-1].upper()) and words[-1].rstrip(".").upper() in _POST:
        words.pop()
    return gender, [word.rstrip(".,") for word in words if word.rstrip(".,")]
