"""Convert names that are printed in upper case for display."""

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import ORDINALS
from agendaparse.grammar.names.words import COMMON_HONORIFICS
from agendaparse.grammar.text import POSTCODE

SMALL_WORDS = frozenset("a an and at by cum for from in le of on or super the to upon with y a'r ar i o yn".split())
"""Words that are lower case in a name, except at its start."""

_SHORT_FORMS = {"ST", "RD", *map(str.upper, COMMON_HONORIFICS)} - {"MS"}  # "MS Teams"
_WORD = regex.compile(r"[\p{L}\p{M}’']+")
_VOWELS = regex.compile(r"[AEIOUYWÂÊÎÔÛŴŶ]")


def is_capitals(text: str) -> bool:
    """Whether a text has more than three letters and all are upper case."""
    letters = [c for c in text if c.isalpha()]
    return len(letters) > 3 and all(c.isupper() for c in letters)


def upper_first(text: str) -> str:
    """The text as the start of a sentence. Unlike `str.capitalize`, this leaves the other letters alone."""
    return text[:1].upper() + text[1:]


def name_case(text: str) -> str:
    """Convert the upper-case name of a body or place to title case: "CABINET" becomes "Cabinet".

    Small words become lower case. Postcodes and words without a vowel ("NHS") are kept, and so is a text that is not
    all upper case.
    """
    if not is_capitals(text):
        return text
    kept = {match.start(): match.end() for match in POSTCODE.finditer(text)}

    def cased(match: regex.Match[str]) -> str:
        word = match.group()
        if text[: match.start()][-1:].isdecimal() and word.lower() in ORDINALS:
            return word.lower()
        if word in _SHORT_FORMS:
            return word[0] + word[1:].lower()
        if any(start <= match.start() < end for start, end in kept.items()) or not _VOWELS.search(word):
            return word
        if match.start() and word.lower() in SMALL_WORDS:
            return word.lower()
        return word[0] + word[1:].lower()

    return _WORD.sub(cased, text)
