"""How long words are in print, told from the name of their face and the widths of letters that every printer knows."""

from __future__ import annotations

from functools import lru_cache

from pdfminer.fontmetrics import FONT_METRICS

from agendaparse.grammar import lazy_regex as regex

# Faces by name, the base face whose letters have the same proportions, and how wide these are beside it.
_FACES = (
    (regex.compile(r"narrow|condensed", regex.IGNORECASE), "Helvetica", 0.82),
    (regex.compile(r"arial|helvetica|liberation ?sans|nimbus ?sans", regex.IGNORECASE), "Helvetica", 1.0),
    (regex.compile(r"calibri|carlito", regex.IGNORECASE), "Helvetica", 0.92),
    (regex.compile(r"verdana|dejavu ?sans(?! ?mono)", regex.IGNORECASE), "Helvetica", 1.14),
    (regex.compile(r"courier|mono", regex.IGNORECASE), "Courier", 1.0),
    (regex.compile(r"times|serif|roman|cambria|georgia|garamond|minion|book", regex.IGNORECASE), "Times", 1.0),
    (regex.compile(""), "Helvetica", 0.95),
)
_HEAVY = {"Helvetica": "Helvetica-Bold", "Times": "Times-Bold", "Courier": "Courier-Bold"}
_PLAIN = {"Helvetica": "Helvetica", "Times": "Times-Roman", "Courier": "Courier"}
_OTHER = 556  # thousandths of the type size: most letters that are not in the tables
_MEAN = 0.441  # type sizes of a letter of English prose, spaces and all

GRID_FONT = "(grid)"
"""The face of plain text, whose letters stand on a grid."""


@lru_cache(maxsize=1024)
def _letters(face: str, bold: bool) -> tuple[dict[str, int], float]:
    base, share = next((base, share) for name, base, share in _FACES if name.search(face))
    return FONT_METRICS[(_HEAVY if bold else _PLAIN)[base]][1], share / 1000


def length_of(words: str, face: str, bold: bool) -> float:
    """How long words are, in type sizes.

    Args:
        words: The words.
        face: Name of the font.
        bold: Whether they are set in its heavy face.
    """
    widths, share = _letters(face, bold)
    return sum([widths.get(letter, _OTHER) for letter in words]) * share


@lru_cache(maxsize=8192)
def printed_length(text: str) -> float:
    """How many letters of mean width would be as long as these in print; those of a grid are all of one width."""
    return length_of(text, "Helvetica", False) / _MEAN
