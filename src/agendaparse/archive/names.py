"""One name for each body however it is printed, and the keys under which papers of one meeting find each other."""

from __future__ import annotations

import datetime as dt
import unicodedata
from functools import cache

from agendaparse.errors import UsageError
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.capitals import name_case
from agendaparse.grammar.meetings.bodies import COUNCIL_KINDS
from agendaparse.grammar.names.words import HONORIFICS

MAX_NAME_CHARS = 200
SHORT = 16
"""Characters of a hash that begin every `id`: enough for billions of packs."""

_NOT_A_WORD = regex.compile(r"[^\p{L}\p{N}]+")
_APOSTROPHE = regex.compile(r"['’‘`]")
_INITIALS = regex.compile(r"[A-Z]{3,6}")
_SMALL_WORDS = r"(?:[^\p{L}]+(?:of|and|the|upon|in|on))*"
_ARTICLES = frozenset({"the", "of"})
_TITLES = frozenset(HONORIFICS)

_WHOLE = frozenset(
    {
        "council",
        "full council",
        "council meeting",
        "cyngor",
        "cyngor llawn",
        *(f"{kind} council".casefold() for kind in COUNCIL_KINDS),
    }
)
"""What the whole council is called when it meets, levelled."""

_SHOUTED = regex.compile(r"\p{Lu}{6,}")  # longer than initials are
_LINKING = regex.compile(r"(?<=[\s-])(?:Cum|Le|On|Under|Upon|In|The|Of|And|Next)(?=[\s-])")
_FORMAL = (
    (regex.compile(r"^the\s+(?=\S)", regex.IGNORECASE), ""),
    (regex.compile(r"^(\p{L}+) (?=\1 )"), ""),  # once in the logo, once in the heading
    (regex.compile(r"^Corporation of the (?=\p{Lu})"), ""),
    (regex.compile(r"^(?:London Borough of (.+?)(?: Council)?|(.+) London Borough Council)$"), r"\1\2 Council"),
    (regex.compile(r"\bMayoral (?=Combined )"), ""),
)
"""Forms of address that a body is as often named without."""

# A community has one council in two languages; counties have names of their own in each.
_KINDS = {"Cymuned": "Community", "Tref": "Town"}
_WELSH = regex.compile(rf"Cyngor (?P<kind>{'|'.join(_KINDS)}) (?P<place>.+)")
_AND = regex.compile(r"\bac?\b", regex.IGNORECASE)


def one_name(name: str | None) -> str | None:
    """A body's name as it stands in the archive, in whatever case, signs and form it was printed."""
    if not name:
        return None
    plain = _SHOUTED.sub(lambda word: word.group().capitalize(), name_case(" ".join(name.replace("’", "'").split())))
    plain = _LINKING.sub(lambda word: word.group().lower(), plain.replace("&", "and").replace(" - ", " – "))
    for form, short in _FORMAL:
        plain = form.sub(short, plain)
    if welsh := _WELSH.fullmatch(plain):
        plain = f"{_AND.sub('and', welsh['place'])} {_KINDS[welsh['kind']]} Council"
    return plain


def committee_name(committee: str | None, council: str | None) -> str | None:
    """The name of a committee without its council's; the whole council has that of the council ("Full Council")."""
    name = one_name(committee)
    if not council or not name:
        return name
    own = name.removeprefix(council).strip(" ,–:") if name.startswith(council) else name
    return council if not own or levelled(own) in ("committee", "meeting") or is_whole_council(own) else own


def is_whole_council(committee: str) -> bool:
    """Whether a meeting's body is the whole council ("Full Council", "County Council")."""
    return levelled(committee) in _WHOLE


def meeting_key(council: str | None, committee: str | None, date: dt.date | None) -> str | None:
    """Name a meeting so that two documents that tell of it meet.

    Only what is certain is levelled (case, punctuation, "&", articles): "Derby City Council" and "Derbyshire County
    Council" must never meet.

    Args:
        council: Name of the council as printed.
        committee: Name of the body as printed.
        date: Date of the meeting.

    Returns:
        Council, committee and ISO date between bars, or None when one of them is not known.
    """
    if not council or not committee or date is None:
        return None
    return f"{levelled(council)}|{levelled(committee)}|{date.isoformat()}"


def person_key(name: str) -> str:
    """Level a printed name for grouping: without case, punctuation and honorifics.

    Args:
        name: Name as printed ("Dr. Canet").

    Returns:
        Its words in small letters ("canet"); the same key is no proof of the same person.
    """
    words = _words(name)
    kept = [word for word in words if word not in _TITLES]
    return " ".join(kept or words)


def check_name(name: str | None) -> None:
    """Raise `UsageError` if an argument is too long to be the name of a council, committee or person."""
    if name is not None and len(name) > MAX_NAME_CHARS:
        raise UsageError(
            f"The name {name[:30]!r}… has {len(name):,} characters; the limit is {MAX_NAME_CHARS}.",
            remedy="Give only a few words of the name.",
        )


def name_patterns(words: str | None) -> list[str]:
    """Patterns that all occur in a name which has some words, for Arrow and `regex` alike; case is to be ignored.

    Args:
        words: Words or their beginnings, as a person types them ("kings lynn", "Ynys Mon", "stoke-on-trent"), or the
            initials of the whole name in capitals ("KCC").

    Returns:
        A pattern for each word, blind to accents and apostrophes.

    Raises:
        UsageError: The text is too long to be a name.
    """
    check_name(words)
    plain = "".join(char for char in unicodedata.normalize("NFKD", words or "") if not unicodedata.combining(char))
    patterns = [rf"(?:^|[^\p{{L}}\p{{M}}\p{{N}}]){''.join(map(_letter, word))}" for word in _words(plain)]
    if _INITIALS.fullmatch(plain.strip()):
        initials = rf"{_SMALL_WORDS}[^\p{{L}}]+".join(rf"{letter}[\p{{L}}'’]*" for letter in plain.strip())
        return [rf"{patterns[0]}|^{initials}$"]
    return patterns


@cache
def _letter(char: str) -> str:
    """A letter with or without accents, in one character or in two."""
    latin = map(chr, (*range(0xC0, 0x250), *range(0x1E00, 0x1F00)))
    accented = "".join(other for other in latin if unicodedata.normalize("NFD", other)[0] == char)
    return rf"[{regex.escape(char)}{accented}]\p{{M}}*['’‘`]?"


def levelled(name: str) -> str:
    """Words as they are compared: without case, punctuation and articles."""
    return " ".join(word for word in _words(name.replace("&", " and ")) if word not in _ARTICLES)


def _words(text: str) -> list[str]:
    plain = unicodedata.normalize("NFKC", text).casefold()
    return _NOT_A_WORD.sub(" ", _APOSTROPHE.sub("", plain)).split()
