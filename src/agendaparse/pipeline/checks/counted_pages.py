"""Finds missing, repeated and misplaced pages in papers whose pages are numbered like "2 of 3"."""

from collections.abc import Iterable, Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple

from agendaparse.document import PageLayout
from agendaparse.document.texts import opening_texts
from agendaparse.extractors.common.context import Context
from agendaparse.grammar.numbers.pages import counted_page
from agendaparse.models import Diagnostic
from agendaparse.split import Paper

MAX_LISTED_PAGES = 6  # pages listed by number in one message


class _Counted(NamedTuple):
    """A page with its PDF page number, its printed number and its opening text."""

    pdf_page: int
    number: int
    texts: list[str]


def check_counted_pages(papers: Iterable[Paper], ctx: Context) -> None:
    """Report `pages-out-of-count` for each document whose printed page numbers are not a full sequence."""
    pages = sorted((page for paper in papers for page in paper.pages), key=lambda page: page.number)
    last = pages[-1].number if pages else 0
    start = pages[0].number if pages else 1
    documents = list(_documents(pages))
    for (total, counted), (_, following) in pairwise([*documents, (0, [])]):
        end = following[0].pdf_page if following else last + 1
        found = _faults(total, counted, range(start, end))
        start = counted[-1].pdf_page + 1
        if found:
            message = f"The page numbers run to {total}, but {' and '.join(found)}."
            where = ctx.cite_page(counted[0].pdf_page)
            ctx.diagnostics.append(
                Diagnostic(code="pages-out-of-count", message=message, where=where, counts={"pages": total})
            )


def _documents(pages: Sequence[PageLayout]) -> Iterator[tuple[int, list[_Counted]]]:
    """Group pages into documents. A new one starts when the total changes or the numbers restart."""
    total = 0
    counted: list[_Counted] = []
    for page in pages:
        printed = next((found for f in page.furniture if (found := counted_page(f.text)) is not None), None)
        if printed is None:
            continue
        here = _Counted(page.number, printed[0], opening_texts(page))
        restarts = here.number == 1 and any(earlier.number == 1 and earlier.texts != here.texts for earlier in counted)
        if counted and (printed[1] != total or restarts):
            yield total, counted
            counted = []
        total = printed[1]
        counted.append(here)
    if counted:
        yield total, counted


def _faults(total: int, counted: Sequence[_Counted], span: range) -> list[str]:
    """Describe what is wrong with the numbers. `span` is the PDF pages between the neighbouring documents."""
    numbers = [page.number for page in counted]
    printed = set(numbers)
    is_excerpt = 2 * len(printed) <= total
    is_fixed_footer = len(printed) == 1 and total > 1
    if is_excerpt or is_fixed_footer:
        return []
    found: list[str] = []
    # Pages without a number, such as a cover or a blank page, may be those that seem to be missing.
    unnumbered_first = min(counted[0].number - 1, counted[0].pdf_page - span.start)
    unnumbered = unnumbered_first + span.stop - counted[0].pdf_page - len(counted)
    missing = sorted(set(range(1, total + 1)) - printed)
    if len(missing) > unnumbered:
        found.append(f"{_page_list(missing)} missing")
    twice = sorted({a.number for a, b in pairwise(sorted(counted, key=lambda page: page.number)) if a[1:] == b[1:]})
    if twice:
        found.append(f"{_page_list(twice)} repeated")
    if any(a > b for a, b in pairwise(numbers)):
        found.append("some are out of order")
    return found


def _page_list(numbers: Sequence[int]) -> str:
    listed = ", ".join(map(str, numbers[:MAX_LISTED_PAGES])) + (" …" if len(numbers) > MAX_LISTED_PAGES else "")
    return f"page {listed} is" if len(numbers) == 1 else f"pages {listed} are"
