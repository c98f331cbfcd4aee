"""The argument `pages` and the option `--pages`, in the forms that camelot and pdfplumber take."""

import numbers
import re
import reprlib
from collections.abc import Iterable
from dataclasses import dataclass
from typing import Final

from agendaparse.errors import UsageError
from agendaparse.utils.advice import warn_caller

_END: Final = 10**9  # beyond the last page of any document
_SPAN: Final = re.compile(
    r"""(?: (?P<first> \d{1,9} ) \s* )?                                      # "7"
        (?: (?P<dash> [-\u2013:] ) \s* (?: (?P<last> \d{1,9} ) | end )? )?   # "1-40", "10-", "10-end", "-5"
    """,
    re.ASCII | re.VERBOSE,
)
_REMEDY: Final = (
    'Give PDF pages, counted from 1: "7", "1-3,7", "10-end" or "all". In Python, 7, [1, 2, 7] and range(1, 4) work too.'
)


@dataclass(frozen=True, slots=True)
class PageSelection:
    """Several ranges of PDF pages. They are not expanded, because the last page is not known yet."""

    spans: tuple[range, ...]

    def __contains__(self, number: object) -> bool:
        """Whether a page is selected."""
        return any(number in span for span in self.spans)


def select_pages(pages: object) -> range | PageSelection | None:
    """Read a page number, a range, text such as "1-3,7", or a list of numbers. Return None for all pages.

    Raises:
        UsageError: The value is none of these, or has a page below 1.

    Warns:
        AgendaParseWarning: A `range` has a page below 1. Its other pages are read.
    """
    if pages is None or (isinstance(pages, str) and pages.strip().lower() == "all"):
        return None
    if isinstance(pages, range):
        if pages and min(pages[0], pages[-1]) < 1:
            warn_caller(
                f"Pages are counted from 1, so pages={pages} asks for page {min(pages[0], pages[-1])}, which does not "
                'exist. For the first three pages, give "1-3" or range(1, 4).'
            )
        return pages
    spans = [_span(part) for part in _parts(pages)]
    if not spans or not all(span and span.start >= 1 for span in spans):
        raise UsageError(f"'pages' cannot be {reprlib.repr(pages)}.", remedy=_REMEDY)
    return spans[0] if len(spans) == 1 else PageSelection(tuple(spans))


def _parts(pages: object) -> Iterable[object]:
    if isinstance(pages, str):
        return pages.split(",")
    return pages if isinstance(pages, Iterable) and not isinstance(pages, bytes) else [pages]


def _span(part: object) -> range:
    """The pages of a number, or of text such as "1-40". Anything else has none."""
    if not isinstance(part, bool) and isinstance(part, numbers.Integral):
        return range(int(part), int(part) + 1)
    found = _SPAN.fullmatch(part.strip().lower()) if isinstance(part, str) else None
    if found is None or not (found["first"] or found["last"]):
        return range(0)
    first = int(found["first"] or 1)
    last = int(found["last"] or _END) if found["dash"] else first
    return range(first, last + 1)
