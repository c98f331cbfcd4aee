"""Normalise the names of councils and committees, and build the keys that link papers to meetings."""

import datetime as dt
import unicodedata
from functools import cache, lru_cache
from itertools import zip_longest

from agendaparse.errors import UsageError
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.capitals import name_case
from agendaparse.grammar.meetings.bodies import COUNCIL_KINDS
from agendaparse.grammar.meetings.names import is_full_council, is_local_council
from agendaparse.grammar.meetings.parish_meetings import parish_meeting_in
from agendaparse.grammar.names.keys import normalised_words

MAX_NAME_CHARS = 200
ID_HASH_CHARS = 16
"""Length of the hash prefix in every `id`; enough for billions of packs."""

SITTING = "T"
"""In a `meeting_key`, it is between the date and the time or number of a committee's later meeting on that day."""

_CHANGE_OF_DATE = regex.compile(r" ?[-–—:(] ?(?:meeting )?(?:cancell?ed|postponed|rescheduled)\)?$", regex.IGNORECASE)
_INITIALS = regex.compile(r"[A-Z]{3,6}")
_SMALL_WORDS = r"(?:[^\p{L}]+(?:of|and|the|upon|in|on))*"
_ARTICLES = frozenset({"the", "of"})

_WHOLE_COUNCIL = frozenset(
    {
        "council",
        "full council",
        "council meeting",
        "cyngor",
        "cyngor llawn",
        *(f"{kind} council".casefold() for kind in COUNCIL_KINDS),
    }
)
"""Normalised names for a meeting of the whole council."""

_UPPER_CASE_WORD = regex.compile(r"\p{Lu}{6,}")  # too long to be initials
# Inside a place name: "Oakby-On-Sea", "Oakby Under Edge", but not "The Oaks".
_LINKING_WORD = regex.compile(r"(?<=[\s-])(?:Cum|Le|On|Under|Upon|In|The|Of|And|Next)(?=[\s-])")
_AMPERSAND = regex.compile(r" & ?|& |(?<=\p{Ll})&")  # not that between initials: "O&S"
_KIND_OF_COUNCIL = regex.compile(rf" (?:(?:{'|'.join(COUNCIL_KINDS)}) )?council$", regex.IGNORECASE)
_FORMAL_NAMES = (
    (regex.compile(r"\bsub[ –-]{0,3}committee\b", regex.IGNORECASE), "Sub-Committee"),
    (regex.compile(r"^the\s+(?=\S)", regex.IGNORECASE), ""),
    (regex.compile(r"^(\p{L}+) (?=\1 )"), ""),  # once in the logo, once in the heading
    (regex.compile(r"^Corporation of the (?=\p{Lu})"), ""),
    (regex.compile(r"^(?:London Borough of (.+?)(?: Council)?|(.+) London Borough Council)$"), r"\1\2 Council"),
    (regex.compile(r"\bMayoral (?=Combined )"), ""),
)
"""Formal variants of a name, each with its replacement."""

# Community and town councils translate word for word. Counties have a different place name in each language.
_WELSH_KINDS = {"Cymuned": "Community", "Tref": "Town"}
_WELSH_COUNCIL = regex.compile(rf"Cyngor (?P<kind>{'|'.join(_WELSH_KINDS)}) (?P<place>.+)")
_WELSH_AND = regex.compile(r"\bac?\b", regex.IGNORECASE)


@lru_cache(maxsize=4096)
def canonical_name(name: str | None) -> str | None:
    """Return the archive's name for a council or committee, whatever its printed case, punctuation and formality."""
    if not name:
        return None
    plain = _UPPER_CASE_WORD.sub(
        lambda word: word.group().capitalize(), name_case(" ".join(name.replace("’", "'").split()))
    )
    plain = _KIND_OF_COUNCIL.sub(lambda kind: kind.group().title(), _AMPERSAND.sub(" and ", plain))
    plain = _LINKING_WORD.sub(lambda word: word.group().lower(), plain.replace(" - ", " – "))
    for pattern, replacement in _FORMAL_NAMES:
        plain = pattern.sub(replacement, plain)
    if welsh := _WELSH_COUNCIL.fullmatch(plain):
        plain = f"{_WELSH_AND.sub('and', welsh['place'])} {_WELSH_KINDS[welsh['kind']]} Council"
    return plain


@lru_cache(maxsize=4096)
def committee_name(committee: str | None, council: str | None) -> str | None:
    """Return a committee's name without its council's name. "Full Council" becomes the name of the council."""
    name = canonical_name(committee and _CHANGE_OF_DATE.sub("", committee))
    if not council or not name:
        return name
    own = name.removeprefix(council).strip(" ,–:") if name.startswith(council) else name
    if not own or is_variant(own, council) or normalise_name(own) == "meeting":
        return council
    if normalise_name(own) == "committee":  # an authority has only one, but a council has many
        return None if is_full_council(council) else council
    is_lower_tier = is_local_council(own) and is_full_council(council) and not is_local_council(council)
    return council if is_whole_council(own) and not is_lower_tier else own


@lru_cache(maxsize=4096)
def essential_name(committee: str, council: str) -> str:
    """Return a normalised name without what papers may leave out: the council's place and kind, and "Annual".

    In Elm Parish Council, "Elm Annual Parish Assembly" and "Parish Assembly" both give "assembly".
    """
    place = place_of(council)
    optional = {"annual", *normalise_name(council).removeprefix(place).split()}
    words = f" {normalise_name(committee)} ".replace(f" {place} ", " ").split()
    return " ".join(word for word in words if word not in optional)


@lru_cache(maxsize=4096)
def is_meeting_of_electors(committee: str | None, council: str | None) -> bool:
    """Whether a body is the Parish Meeting of a council's own place, under any name such as "Elm Parish Assembly"."""
    if not committee or not council or committee == council or not is_local_council(council):
        return False
    return place_of_electors(committee) in ("", place_of(council))


@lru_cache(maxsize=4096)
def place_of_electors(committee: str) -> str | None:
    """Return the normalised place in the name of a Parish Meeting, which may be empty; None for any other body."""
    found = parish_meeting_in(committee) or parish_meeting_in(f"Annual {committee}")
    if found is None or not found.name.endswith(committee):  # "Parish Meeting Working Group"
        return None
    return normalise_name(found.place)


def place_of(council: str) -> str:
    """Return a council's normalised name without its kind: "long ambry" for Long Ambry Parish Council."""
    return normalise_name(_KIND_OF_COUNCIL.sub("", council))


def is_variant(name: str, council: str) -> bool:
    """Whether a name is a council's with other capitals or punctuation, or without its kind: "Ambry Council".

    A town council has no such short form, since that may be the principal council of its area.
    """
    short_form = council if is_local_council(council) else _KIND_OF_COUNCIL.sub(" Council", council)
    return normalise_name(name) in (normalise_name(council), normalise_name(short_form))


@lru_cache(maxsize=4096)
def may_be_spelling_of(name: str, council: str) -> bool:
    """Whether a name is a variant of a council's, or could be a misprint of it."""
    return is_variant(name, council) or differ_by_a_letter(name, council)


def spelling_rank(name: str) -> tuple[int, int, str]:
    """Rank the spellings of a name, whatever the order of the papers: the best has most punctuation and capitals."""
    marks = [char for char in name if not char.isalnum() and char != " "]
    capitalised = [word for word in name.split() if word[0].isupper()]
    return len(marks), len(capitalised), name


def differ_by_a_letter(name: str, other: str) -> bool:
    """Whether two names differ only in one letter that is added, changed or swapped with the next."""
    first, second = name.casefold(), other.casefold()
    if first == second or abs(len(first) - len(second)) > 1:
        return False
    at = next(index for index, (left, right) in enumerate(zip_longest(first, second)) if left != right)
    first, second = first[at:], second[at:]
    is_added = first[1:] == second or first == second[1:]
    is_changed = first[1:] == second[1:]
    is_swapped = first[:2][::-1] + first[2:] == second
    return is_added or is_changed or is_swapped


def differ_by_words(name: str, other: str) -> bool:
    """Whether two councils are of one kind, and one name has all the words of the other and more.

    "Elm Parish Council" may be short for "Elm with Ambry Parish Council", but "Elm Council" is of another kind.
    """
    words, kind = _place_and_kind(name)
    other_words, other_kind = _place_and_kind(other)
    return kind == other_kind and (words < other_words or other_words < words)


@lru_cache(maxsize=4096)
def _place_and_kind(council: str) -> tuple[frozenset[str], str]:
    place = _KIND_OF_COUNCIL.sub("", council)
    return frozenset(normalise_name(place).split()), council.removeprefix(place)


def is_whole_council(committee: str) -> bool:
    """Whether a meeting's body is the whole council ("Full Council", "County Council")."""
    return normalise_name(committee) in _WHOLE_COUNCIL


@lru_cache(maxsize=4096)
def meeting_key(council: str | None, committee: str | None, date: dt.date | None) -> str | None:
    """Return the key that all documents of a meeting share: "council|committee|date", or None if a part is unknown.

    Only case, punctuation, "&" and articles are normalised, so that "Elm City Council" never matches "Elmshire
    County Council".
    """
    if not council or not committee or date is None:
        return None
    return f"{normalise_name(council)}|{normalise_name(committee)}|{date.isoformat()}"


def key_of_day(key: str) -> str:
    """Return a `meeting_key` without the time of a second meeting on that day. The rest of a key is in lower case."""
    return key.partition(SITTING)[0]


def check_name(name: str | None) -> None:
    """Raise `UsageError` if an argument is too long to be the name of a council, committee or person."""
    if name is not None and len(name) > MAX_NAME_CHARS:
        raise UsageError(
            f"The name {name[:30]!r}… has {len(name):,} characters; the limit is {MAX_NAME_CHARS}.",
            remedy="Give only a few words of the name.",
        )


def name_patterns(words: str | None) -> list[str]:
    """Return case-insensitive patterns, for Arrow or `regex`, that must all match a name containing some words.

    Args:
        words: Words or prefixes as a user types them ("kings elm", "Bryn Mor", "stow-on-elm"), or the initials of
            the full name in upper case ("EDC").

    Returns:
        A pattern for each word. Accents and apostrophes are ignored.

    Raises:
        UsageError: The text is too long to be a name.
    """
    check_name(words)
    plain = "".join(char for char in unicodedata.normalize("NFKD", words or "") if not unicodedata.combining(char))
    patterns = [
        rf"(?:^|[^\p{{L}}\p{{M}}\p{{N}}]){''.join(map(_letter_pattern, word))}" for word in normalised_words(plain)
    ]
    if _INITIALS.fullmatch(plain.strip()):
        initials = rf"{_SMALL_WORDS}[^\p{{L}}]+".join(rf"{letter}[\p{{L}}'’]*" for letter in plain.strip())
        return [rf"{patterns[0]}|^{initials}$"]
    return patterns


@cache
def _letter_pattern(char: str) -> str:
    """A pattern for a letter with or without an accent, composed or decomposed."""
    latin = map(chr, (*range(0xC0, 0x250), *range(0x1E00, 0x1F00)))
    accented = "".join(other for other in latin if unicodedata.normalize("NFD", other)[0] == char)
    return rf"[{regex.escape(char)}{accented}]\p{{M}}*['’‘`]?"


@lru_cache(maxsize=4096)
def normalise_name(name: str) -> str:
    """Remove case, punctuation and articles, for comparison."""
    return " ".join(word for word in normalised_words(name.replace("&", " and ")) if word not in _ARTICLES)
