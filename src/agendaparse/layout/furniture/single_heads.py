"""Find a running head that occurs only once, as on the second page of a two-page paper.

It is one to three small lines at the very top of a later page, set off from the text below. It also has a date, or
shares a line with the page number.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from itertools import groupby

from agendaparse.document import Furniture, Page
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import find_dates
from agendaparse.layout.furniture.strips import MarginStrip
from agendaparse.layout.tolerances import MIN_HEAD_GAP_EM, SAME_SIZE_PT, TOP_MARGIN_SHARE

MAX_LINES = 3
MAX_WORDS = 24

_NOT_A_HEAD = regex.compile(
    r"""(?i:\b(?:appendix|annex|item|atodiad)\b)    # the start of another document
      | ^\(?\w{1,3}[.)][\d ]                        # a numbered paragraph: "2.4 The"
      | ^\p{Ll} | \p{Ll}{3}[.:;]$                   # the rest of a sentence, or its end
      | \p{Ll}:[ ]                                  # a row of a form: "Approved by: ..."
    """,
    regex.VERBOSE,
)


def single_heads(
    strips: Sequence[MarginStrip], pages: Sequence[Page], found: Mapping[int, Sequence[Furniture]]
) -> Iterator[MarginStrip]:
    """Yield the strips of running heads on pages that have none yet.

    Args:
        strips: The strips that are not furniture yet, page by page.
        pages: All pages of the document.
        found: The furniture so far, by PDF page.
    """
    by_number = {page.number: page for page in pages}
    at_top = (strip for strip in strips if strip.at_top and not strip.rotation and not strip.on_tagged_page)
    for number, group in groupby(at_top, key=lambda strip: strip.page):
        kinds = {one.kind: one for one in found.get(number, ())}
        previous, page_number = by_number.get(number - 1), kinds.get("page_number")
        starts_paper = "item_stamp" in kinds or (page_number is not None and page_number.value == "1")
        if previous is None or "running_head" in kinds or starts_paper or (page_number is None and len(pages) > 2):
            continue
        head = _top_lines(list(group))
        if head and _is_head(head, page_number, previous) and _is_small(head, by_number[number]):
            yield from head


def _top_lines(strips: Sequence[MarginStrip]) -> Sequence[MarginStrip]:
    """The strips above the first gap, if they start in the top margin and are few."""
    if strips[0].box.top > TOP_MARGIN_SHARE * strips[0].page_height or not strips[0].traits.measured:
        return ()
    head = [strips[0]]
    for strip in strips[1:]:
        if strip.box.top - head[-1].box.bottom > MIN_HEAD_GAP_EM * strip.run.style.size:
            break
        head.append(strip)
    is_short = len({strip.row for strip in head}) <= MAX_LINES and sum(len(s.text.split()) for s in head) <= MAX_WORDS
    return head if is_short and not any(strip.marked or _NOT_A_HEAD.search(strip.text) for strip in head) else ()


def _is_head(head: Sequence[MarginStrip], page_number: Furniture | None, previous: Page) -> bool:
    if page_number is not None and any(strip.box.overlap_y(page_number.box) > 0 for strip in head):
        return True
    dates = {date.date for strip in head for date in find_dates(strip.text)}
    if not dates or page_number is not None:
        return bool(dates)
    # Without a page number this may be the heading of another paper, unless it repeats the date of the page before.
    return dates <= {date.date for date in find_dates(" ".join(r.text for r in previous.runs))}


def _is_small(head: Sequence[MarginStrip], page: Page) -> bool:
    """Whether the lines are no larger than the longest run of the page, which is its body text."""
    body = max(page.runs, key=lambda run: len(run.text)).style.size
    return all(strip.run.style.size <= body + SAME_SIZE_PT for strip in head)
