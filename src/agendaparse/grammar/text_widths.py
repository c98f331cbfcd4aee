"""Estimate the printed width of text from its font's name and the metrics of the standard PDF fonts."""

from collections.abc import Iterator, Sequence
from functools import lru_cache

from agendaparse.grammar import lazy_regex as regex

# A pattern for font names, the standard font with the same proportions, and the width relative to it.
_FONT_FAMILIES = (
    (regex.compile(r"narrow|condensed", regex.IGNORECASE), "Helvetica", 0.82),
    (regex.compile(r"arial|helvetica|liberation ?sans|nimbus ?sans", regex.IGNORECASE), "Helvetica", 1.0),
    (regex.compile(r"calibri|carlito", regex.IGNORECASE), "Helvetica", 0.92),
    (regex.compile(r"verdana|dejavu ?sans(?! ?mono)", regex.IGNORECASE), "Helvetica", 1.14),
    (regex.compile(r"courier|mono", regex.IGNORECASE), "Courier", 1.0),
    (regex.compile(r"times|serif|roman|cambria|georgia|garamond|minion|book", regex.IGNORECASE), "Times", 1.0),
    (regex.compile(""), "Helvetica", 0.95),
)
_BOLD = {"Helvetica": "Helvetica-Bold", "Times": "Times-Bold", "Courier": "Courier-Bold"}
_REGULAR = {"Helvetica": "Helvetica", "Times": "Times-Roman", "Courier": "Courier"}
_DEFAULT_WIDTH = 556  # thousandths of an em, for characters without metrics
_MEAN_WIDTH = 0.441  # ems per character of English prose, including spaces

MAX_PAGE_LINES = 200  # more lines than this were printed on several pages
BATCH_LINES = 10
NEARBY_LINES = (20, 40, 80)  # above and below a batch; the fewest that have enough wrapped lines are used
MIN_WRAPPED_LINES = 5
GRID_FONT = "(grid)"
"""The font name given to plain text, in which every character has the same width."""


@lru_cache(maxsize=1024)
def _metrics(font: str, bold: bool) -> tuple[dict[str, int], float]:
    from pdfminer.fontmetrics import FONT_METRICS  # slow to import

    base, scale = next((base, scale) for name, base, scale in _FONT_FAMILIES if name.search(font))
    return FONT_METRICS[(_BOLD if bold else _REGULAR)[base]][1], scale / 1000


def length_of(words: str, font: str, bold: bool) -> float:
    """Return the width of a text in ems (multiples of the font size)."""
    widths, scale = _metrics(font, bold)
    return sum([widths.get(character, _DEFAULT_WIDTH) for character in words]) * scale


@lru_cache(maxsize=8192)
def printed_length(text: str) -> float:
    """Return the width of a text in proportional type, counted in characters of average width."""
    return length_of(text, "Helvetica", False) / _MEAN_WIDTH


def margin_windows(lines: Sequence[str]) -> Iterator[tuple[slice, slice]]:
    """Batches of lines, each with the lines around it that show its margins. A printed page is one batch."""
    size = BATCH_LINES if len(lines) > MAX_PAGE_LINES else MAX_PAGE_LINES
    is_wrapped = [line.lstrip()[:1].islower() for line in lines]
    for start in range(0, len(lines), size):
        windows = [slice(max(start - more, 0), start + size + more) for more in NEARBY_LINES]
        with_prose = (window for window in windows if sum(is_wrapped[window]) >= MIN_WRAPPED_LINES)
        yield slice(start, start + size), next(with_prose, windows[-1])
