"""The places that a paper names, found by the words around them and without a list of places."""

from collections.abc import Iterable
from functools import lru_cache

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.capitals import name_case
from agendaparse.grammar.dates import MONTHS
from agendaparse.grammar.meetings.bodies import COUNCIL_KINDS, NOT_A_PLACE
from agendaparse.grammar.meetings.nouns import BODY_NOUNS
from agendaparse.grammar.names.words import COMMON_HONORIFICS
from agendaparse.grammar.streets import CERTAIN_STREET_WORDS
from agendaparse.grammar.text import contains_any

_WORD = r"\p{Lu}\p{Ll}+(?:-\p{L}+)*"  # not an abbreviation
_PLACE = rf"\m(?P<place>{_WORD}(?:\ {_WORD}){{0,2}})\M"

# Each pattern starts with a fixed word and looks behind it, which is much faster than starting at every capital.
_OWN_PLACE = tuple(
    regex.compile(pattern, regex.VERBOSE)
    for pattern in (
        rf"\ of\ (?=\p{{Lu}}) (?<=(?i:residents|people|payers|tax|borough|district|county)\ of\ ) {_PLACE}",
        rf"ax\ for\ {_PLACE}",  # "the council tax for Elm"
        rf"cross\ {_PLACE}",
        rf"residents (?<= {_PLACE} (?:['’]s)? \ residents)",
        rf"element\ of (?<= {_PLACE} (?:['’]s)? \ element\ of)",  # "the Elm element of the council tax"
        rf"['’]s\ (?= (?i:council\ tax|share|budget|funding|population|communities) ) (?<= {_PLACE} ['’]s\ )",
    )
)
_IN_PLACE = regex.compile(rf"n\ (?=\p{{Lu}}) (?<=\b(?:[Ii]n|within)\ ) {_PLACE}", regex.VERBOSE)

_NO_LOCAL_PLACES = frozenset(
    """england wales scotland ireland britain kingdom europe london government parliament
    appendix appendices annex table tables section sections paragraph paragraphs part figure schedule band bands
    year quarter phase stage option item page monday tuesday wednesday thursday friday saturday sunday
    spring summer autumn winter children parent parents youth
    councils authority police fire mayor finance services care unitary net gross""".split()
).union(MONTHS, BODY_NOUNS, COMMON_HONORIFICS, CERTAIN_STREET_WORDS)
"""Words that are capitalised where a place could be, streets, and the regions that many councils share."""

_BESIDE_PLACE = (NOT_A_PLACE - {"new"}).union(map(str.lower, COUNCIL_KINDS), ["council", "element"])
_BEFORE_NAME = (_NO_LOCAL_PLACES - {"london"}).union("precept precepts tax total should".split(), "abcdefgh")
_START_OF_OTHER_NAME = ("North ", "South ", "East ", "West ", "Mid ", "Central ", "Greater ", "Commissioner for ")
_END_OF_OTHER_NAME = regex.compile(r"\w|\.gov| (?i:police|pcc|fire|constabulary|combined|pension|valuation)")
_FORMAL_WORDS = regex.compile(
    r"""
      ^ (?:the\ )? (?:council\ of\ the\ )?
        (?: (?: (?:royal\ |london\ |metropolitan\ )*borough | city ) \ of\ )?       # "the London Borough of "
    | (?: \ (?:county|district|borough|city|town|parish|community|metropolitan|mayoral|combined) )*
      \ (?:council|authority) $                                                     # " District Council"
    """,
    regex.IX,
)
_BETWEEN_PLACES = regex.compile(r"(?i)[ -](?:and|&|upon|on|under|in|with)[ -]")


def full_place_in_name(council: str) -> str:
    """Return a council's name without its kind: "Elm upon Sea" for "Royal Borough of Elm upon Sea"."""
    return _FORMAL_WORDS.sub("", council)


@lru_cache(maxsize=4096)
def places_in_name(council: str) -> tuple[str, ...]:
    """Return the places by which papers may mention a council: "Elm" and "Ash" for "Elm and Ash District Council"."""
    return tuple(_BETWEEN_PLACES.split(name_case(full_place_in_name(council))))


def place_in_name(council: str) -> str:
    """Return the first of `places_in_name`."""
    return places_in_name(council)[0]


def has_no_kind(council: str) -> bool:
    """Whether a name is only a place and the word Council."""
    return council.lower().removeprefix("the ") == f"{full_place_in_name(council)} council".lower()


def without_label(phrase: str) -> str:
    """Return a council's name without the capitalised words that a table puts before it: "Band D Elm City Council"."""
    words = phrase.split()
    starts = (index + 1 for index, word in enumerate(words[:-1]) if word.lower() in _BEFORE_NAME)
    return " ".join(words[max(starts, default=0) :])


def own_places(text: str) -> set[str]:
    """Return the places that a text speaks of as a council does of its own: "residents of Elm", "Elm's share"."""
    return _places_among({match["place"] for pattern in _OWN_PLACE for match in pattern.finditer(text)}, text)


def places_after_in(text: str) -> set[str]:
    """Return the places in phrases such as "in Elm"."""
    return _places_among({match["place"] for match in _IN_PLACE.finditer(text)}, text)


def _places_among(phrases: Iterable[str], text: str) -> set[str]:
    return {place for place in map(_trimmed, phrases) if place and may_be_place(place, text)}


def _trimmed(phrase: str) -> str:
    """A phrase without the words around its place: "Elm" for "All Elm" and "Elm District"."""
    words = phrase.split()
    while words and words[0].lower() in _BESIDE_PLACE:
        del words[0]
    while words and words[-1].lower() in _BESIDE_PLACE:
        del words[-1]
    return place_in_name(" ".join(words))


def may_be_place(phrase: str, text: str) -> bool:
    """Whether some capitalised words can be a local place. "Housing" is none in a text that also has "housing"."""
    words = phrase.lower().split()
    if not _NO_LOCAL_PLACES.isdisjoint(words):
        return False
    return not all(contains_any(text, (f" {word} ", f" {word},", f" {word}. ")) for word in words)


def count_mentions(place: str, text: str) -> int:
    """Count the times that a text names a place. "East Elm", "Elm Police" and "elm.gov.uk" do not name Elm."""
    total = 0
    for printed in {place, name_case(place), place.upper()}:
        start = text.find(printed)
        while start >= 0:
            end = start + len(printed)
            is_in_longer_name = text[start - 1 : start].isalpha() or text.endswith(_START_OF_OTHER_NAME, 0, start)
            if not is_in_longer_name and not _END_OF_OTHER_NAME.match(text, end):
                total += 1
            start = text.find(printed, end)
    return total
