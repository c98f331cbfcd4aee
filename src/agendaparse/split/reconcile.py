"""Check the split against the agenda: the papers that it promises, and their page ranges."""

from collections.abc import Iterator, Mapping, Sequence
from string import ascii_lowercase

from agendaparse.document import Notice
from agendaparse.document.texts import OPENING_BLOCKS
from agendaparse.grammar.attendance.labels import starts_present_list
from agendaparse.grammar.paper_marks import Mark, marks_in
from agendaparse.models.typed_queries import number_key
from agendaparse.split.assignment import Listing
from agendaparse.split.paging import Paging
from agendaparse.split.paper import Paper
from agendaparse.utils.grouping import group_pairs

CODE = "page-range-mismatch"


def reconcile(papers: Sequence[Paper], paging: Paging, agenda: Listing, *, is_excerpt: bool) -> Iterator[Notice]:
    """Report where the papers differ from those that the agenda lists. An excerpt is expected to lack some."""
    if not is_excerpt:
        yield from _missing_papers(papers, agenda)
    yield from filter(None, map(_minutes_in_report, papers if agenda.titles else ()))
    if not is_excerpt:
        yield from _wrong_ranges(papers, paging, agenda.ranges)


def _missing_papers(papers: Sequence[Paper], agenda: Listing) -> Iterator[Notice]:
    """Report each item that promises a paper and has none, unless the front sheet is published alone.

    A meeting's web page only links to its papers, although it may hold its own minutes.
    """
    main = [paper for paper in papers if paper.kind in ("report", "minutes")]
    if not (main and agenda.promised) or any(block.heads_meeting_row for block in papers[0].blocks):
        return
    found = {number_key(paper.agenda_item) for paper in papers if paper.agenda_item}
    found |= {key.rstrip(ascii_lowercase).partition(".")[0] for key in found}  # a sub-item's paper is its item's too
    hint = " It may be a paper that has no item." if any(paper.agenda_item is None for paper in main) else ""
    for number in agenda.promised:
        if number_key(number) not in found:
            item = f"item {number} ({agenda.titles[number]})"
            yield Notice("paper-missing", f"The agenda lists a paper for {item}, but none was found.{hint}", 1)


def _minutes_in_report(paper: Paper) -> Notice | None:
    """Report a list of those present that decisions follow, far down in a report that nothing marks."""
    blocks = list(paper.blocks)[OPENING_BLOCKS:] if paper.kind == "report" and not paper.bookmarked else []
    for at, block in enumerate(blocks):
        is_list = ":" in block.text and starts_present_list(block.text)
        if is_list and any(Mark.DECISION in marks_in(below.text) for below in blocks[at : at + OPENING_BLOCKS]):
            message = "Another paper may start here: there is a list of those present inside the report."
            return Notice("section-uncertain", message, *block.where[0])
    return None


def _wrong_ranges(papers: Sequence[Paper], paging: Paging, ranges: Mapping[str, tuple[int, int]]) -> Iterator[Notice]:
    """Report each range that differs from its item's papers, and each item that has papers but no range."""
    if paging.shift is None or not ranges:
        return
    by_item = group_pairs((number_key(paper.agenda_item), paper) for paper in papers if paper.agenda_item)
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
    first = paging.pdf_page(low)
    last = paging.pdf_page(high)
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
