"""Tell from the words of its header which field a column of a list of councillors gives."""

from collections.abc import Sequence
from functools import lru_cache
from typing import Final

from agendaparse.grammar import lazy_regex as regex

NAME_FIELDS: Final = frozenset({"name", "surname"})

# Each field with the words that name it, and others that its header may have. The first field that fits is taken.
_FIELDS: Final = {
    "spellings": ("spelling spellings alias aliases", "also known as other"),
    "known as": ("known aka nickname preferred", "also commonly as first given"),
    "surname": ("surname lastname family last cyfenw", ""),
    "given": ("forename forenames firstname given christian fore", "first other"),
    "initials": ("initial initials", ""),
    "group": ("group grouping grŵp grwp", "political council current membership gwleidyddol"),
    "party": (
        "party affiliation allegiance politics plaid description",
        "political group current registered at election wleidyddol",
    ),
    "ward": (
        "ward wards division divisions electoral constituency dea label represents representing",
        "area district county council post represented served current etholiadol",
    ),
    "council": ("council authority organisation organization cyngor", "local"),
    "election": ("election", "id"),
    "elected": ("elected winner won result outcome", "is was"),
    "votes": ("votes", "cast received polled number no total"),
    "seats": ("seats", "contested"),
    "to": (
        "to end ends ended ending until left leaving expires expiry expiration retire retires retirement resigned",
        "term office in served serving service year month due current",
    ),
    "from": (
        "from start starts started since joined began elected election",
        "term office in on served serving service year month first current",
    ),
    "term": ("term", "office current"),
    "name": ("name councillor councillors cllr member members person candidate enw cynghorydd", "full elected council"),
}
_WORDS: Final = {field: (set(own.split()), set(others.split())) for field, (own, others) in _FIELDS.items()}
_ANYWHERE: Final = frozenset(
    "name names councillor councillors cllr member members person candidate of the and or".split()
)
_PERSON: Final = frozenset({"councillor", "councillors", "cllr", "member", "members", "candidate"})
_BEFORE_PERSON: Final = frozenset(
    "name of elected election ward division local parish town community district borough city county".split()
)
_DATED: Final = frozenset({"from", "to", "term"})
_WORD: Final = regex.compile(r"\p{Lu}?\p{Ll}+|\p{Lu}+(?!\p{Ll})")  # also those of "wardName" and "WARD_NAME"
_LEFT_OUT: Final = regex.compile(r"\([^()]*\)|['’][sS]\b")  # "From (d/m/y)", "Member's name"


@lru_cache(maxsize=1024)
def field_of(header: str) -> str | None:
    """The field that a header names. One word must name it, and none may say something else: "Party code"."""
    printed = _words(header)
    words = set(printed)
    if {"first", "name"} <= words or ("names" in words and words & {"first", "other"}):  # not "First elected"
        words = words - {"first"} | {"given"}
    *before, last = [word for word in printed if word != "name"] or [""]
    if last in _PERSON and _BEFORE_PERSON.issuperset(before):  # "Elected member", but not "Councillor's ward"
        return "name"
    for field, (own, others) in _WORDS.items():
        allowed = own | others | _ANYWHERE | ({"date", "dates"} if field in _DATED else set())
        if words & own and words <= allowed:
            return field
    return None


def preference(header: str, field: str) -> tuple[bool, bool, bool]:
    """A key by which to choose among the columns of one field: "Current party" before "Party at election"."""
    words = _words(header)
    return words == [field], field in words, "election" not in words


def _words(header: str) -> list[str]:
    return [word.lower() for word in _WORD.findall(_LEFT_OUT.sub("", header))]


def likeness_to_header(row: Sequence[str]) -> tuple[int, int]:
    """The number of fields that a row names, and then of filled cells, as the title "Councillors" names one too."""
    fields = set(map(field_of, row)) - {None}
    return (len(fields), sum(map(bool, row))) if fields & NAME_FIELDS else (0, 0)
