"""Map printed pages to PDF pages by the pack's stamps."""

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from agendaparse.document import DocumentLayout, PageLayout
from agendaparse.grammar.values import parse_int
from agendaparse.split.pages.continuity import own_number


@dataclass(frozen=True, slots=True)
class Paging:
    """The printed page numbers of a pack.

    Attributes:
        shift: PDF page minus printed page, which is constant in a pack; None without stamps.
        pages: The last PDF page that was read.
    """

    shift: int | None
    pages: int

    def pdf_page(self, printed: int) -> int | None:
        """The PDF page of a printed page, even if it has no stamp; None if it is not in the file."""
        if self.shift is None:
            return None
        page = printed + self.shift
        return page if 1 <= page <= self.pages else None


def infer_printed_pages(layout: DocumentLayout) -> DocumentLayout:
    """In a pack without stamps, use as printed pages the page numbers that run from the end of the front sheet."""
    own = {page.number: number for page in layout.pages if (number := own_number(page)) is not None}
    shifts = {page - number for page, number in own.items()}
    if len(own) < 2 or len(shifts) > 1 or min(shifts) <= 0 or any(page.printed_number for page in layout.pages):
        return layout
    pages = [
        replace(page, printed_number=str(own[page.number])) if page.number in own else page for page in layout.pages
    ]
    return replace(layout, pages=pages)


def without_own_numbers(layout: DocumentLayout, report_pages: Sequence[int]) -> DocumentLayout:
    """Drop printed pages that are one paper's own: a report is before its "Page 1", and none has a later number.

    Args:
        layout: The document after layout.
        report_pages: The PDF pages on which reports start, in order.
    """
    first = read_paging(layout.pages).pdf_page(1) if layout.paged else None
    if first is None or not report_pages or first <= report_pages[0]:
        return layout
    if any(page.stamped_item for page in layout.pages):
        return layout
    numbered = {page.number for page in layout.pages if page.printed_number not in (None, "1")}
    if not numbered.isdisjoint(report_pages):
        return layout
    return replace(layout, pages=[replace(page, printed_number=None) for page in layout.pages])


def read_paging(pages: Sequence[PageLayout], ranges: Mapping[str, tuple[int, int]] | None = None) -> Paging:
    """The mapping that most stamps agree on. Without stamps, the pack may be numbered from its first page."""
    printed = ((page.number, parse_int(page.printed_number)) for page in pages if page.printed_number is not None)
    shifts = Counter(number - value for number, value in printed if value is not None)
    if shifts:
        shift = shifts.most_common(1)[0][0]
    elif ranges and _is_numbered_through(pages, ranges):
        shift = 0
    else:
        shift = None
    return Paging(shift, pages[-1].number if pages else 0)


def _is_numbered_through(pages: Sequence[PageLayout], ranges: Mapping[str, tuple[int, int]]) -> bool:
    """Whether most pages have a number of their own, and each is that of the PDF page: "Page 3 of 13"."""
    shifts = [page.number - number for page in pages if (number := own_number(page)) is not None]
    firsts = [first for first, _ in ranges.values()]  # those of a front sheet alone are in another file
    fits = min(firsts) > 1 and 2 * sum(first <= len(pages) for first in firsts) > len(firsts)
    return fits and 2 * len(shifts) > len(pages) and not any(shifts)
