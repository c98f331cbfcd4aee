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
    "surname": ("surname surnames lastname family last cyfenw", ""),
    "given": ("forename forenames firstname given christian fore", "first other"),
    "initials": ("initial initials", ""),
    "group": ("group grouping grŵp grwp", "political council current membership gwleidyddol"),
    "party": (
        "party affiliation allegiance politics plaid",
        "political group current registered at election description wleidyddol",
    ),
    "ward": (
        "ward wards division divisions electoral constituency dea represents representing",
        "area district county council represented served current etholiadol",
    ),
    "council": ("council authority organisation organization cyngor", "local"),
    "election": ("election", "id"),
    "ballot": ("ballot", "paper id"),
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
_WHOLE_HEADERS: Final = {"first": "given", "sur": "surname", "full": "name", "post label": "ward"}
# Words that often head a column about something else, such as the day on which somebody joined their party.
_DOUBTFUL: Final = frozenset(
    """allegiance began candidate constituency election ending ends expiration expires expiry joined leaving other
    politics representing represents resigned retire retirement retires starts""".split()
)
_KNOWN: Final = _ANYWHERE.union({"date"}, *(own | others for own, others in _WORDS.values()))
_JOINED: Final = regex.compile(rf"(?=.{{1,30}}$)({regex.any_of(_KNOWN)})+")  # "partyname"; the limit keeps it quick
_WORD: Final = regex.compile(r"\p{Lu}?\p{Ll}+|\p{Lu}+(?!\p{Ll})")  # also those of "wardName" and "WARD_NAME"
_LEFT_OUT: Final = regex.compile(r"\([^()]*\)|['’][sS]\b")  # "From (d/m/y)", "Member's name"


@lru_cache(maxsize=1024)
def field_of(header: str) -> str | None:
    """The field that a header names. One word must name it, and none may say something else: "Party code"."""
    printed = _words(header)
    if whole := _WHOLE_HEADERS.get(" ".join(word for word in printed if word not in ("name", "names"))):
        return whole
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
    return words == [field], _DOUBTFUL.isdisjoint(words), field in words


def is_plain(header: str) -> bool:
    """Whether a header leaves no doubt about its field, as "From" and "End date" do, and "Resigned" does not."""
    words = set(_words(header)) - {"date"}
    return len(words) == 1 and words.isdisjoint(_DOUBTFUL)


def has_word(header: str, word: str) -> bool:
    """Whether a header has a word, in any case."""
    return word in _words(header)


def _words(header: str) -> list[str]:
    """The words of a header in lower case, also those that are run together."""
    words = []
    for printed in map(str.lower, _WORD.findall(_LEFT_OUT.sub("", header))):
        joined = _JOINED.fullmatch(printed)
        words += joined.captures(1) if joined else [printed]
    return words


def likeness_to_header(row: Sequence[str]) -> tuple[int, int]:
    """The number of fields that a row names, and then of filled cells, as the title "Councillors" names one too."""
    fields = set(map(field_of, row)) - {None}
    return (len(fields), sum(map(bool, row))) if fields & NAME_FIELDS else (0, 0)
