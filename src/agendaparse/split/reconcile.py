"""Compare the agenda's page ranges with the pages on which the papers of each item were found."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence

from agendaparse.document import Notice
from agendaparse.models.common import number_key
from agendaparse.split.paging import Paging
from agendaparse.split.paper import Paper

CODE = "page-range-mismatch"


def reconcile(papers: Sequence[Paper], paging: Paging, ranges: Mapping[str, tuple[int, int]]) -> Iterator[Notice]:
    """Report each range that differs from its item's papers, and each item that has papers but no range."""
    if paging.shift is None or not ranges:
        return
    by_item: dict[str, list[Paper]] = defaultdict(list)
    for paper in papers:
        if paper.agenda_item:
            by_item[number_key(paper.agenda_item)].append(paper)
    if any(paging.pdf_page(first) for first, _ in ranges.values()):  # a front sheet published alone has none of them
        starts_only = all(first == last for first, last in ranges.values())
        for item, (low, high) in ranges.items():
            pages = [page.number for paper in by_item.get(number_key(item), ()) for page in paper.pages]
            if (mismatch := _mismatch(low, high, pages, paging, starts_only=starts_only)) is not None:
                problem, page = mismatch
                yield Notice(
                    CODE, f"The agenda gives printed pages {low} to {high} for item {item}, but {problem}.", page
                )
    with_range = set(map(number_key, ranges))
    for key, item_papers in by_item.items():
        marked = next(filter(_is_marked_by_publisher, item_papers), None)
        if marked is not None and key not in with_range:
            message = f"Item {marked.agenda_item} has papers here, but the agenda gives no page range for it."
            yield Notice(CODE, message, marked.first_page)


def _mismatch(
    low: int, high: int, pages: Sequence[int], paging: Paging, *, starts_only: bool
) -> tuple[str, int] | None:
    """How the PDF pages of an item's papers differ from its range, and the PDF page to cite; None if they agree."""
    first, last = paging.pdf_page(low), paging.pdf_page(high)
    if first is None or last is None:
        return f"the document ends before printed page {high}", 1
    if not pages:
        return "no paper for it was found there", first
    if pages[0] == first and (starts_only or last - 1 <= pages[-1] <= last):  # the last page may be a blank verso
        return None
    shift = first - low
    return f"its papers are on printed pages {pages[0] - shift} to {pages[-1] - shift}", pages[0]


def _is_marked_by_publisher(paper: Paper) -> bool:
    return paper.bookmarked or any(page.stamped_item for page in paper.pages)
