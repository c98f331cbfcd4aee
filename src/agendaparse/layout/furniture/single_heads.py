"""Find a running head that occurs only once, as on the second page of a two-page paper.

It is one to three small lines at the very top of a later page, set off from the text below. It also has a date, or
shares a line with the page number. On a page that may start a paper, it is only an issuer and a date above prose.
"""

from collections.abc import Iterator, Mapping, Sequence
from itertools import groupby

from agendaparse.document import Furniture, Page
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import find_dates
from agendaparse.layout.furniture.strips import MarginStrip
from agendaparse.layout.lines import lines_of
from agendaparse.layout.tolerances import MIN_HEAD_GAP_EM, SAME_SIZE_PT, TOP_MARGIN_SHARE
from agendaparse.layout.wording import Wording

MAX_LINES = 3
MAX_WORDS = 24
MIN_PROSE_WORDS = 10  # in a line

_FINAL_DATE = regex.compile(r"\s*[-–—,]?\s*\d{1,2}([./-])\d{1,2}\1\d{2,4}$")  # " - 22.4.32"
_CONTINUES = regex.compile(r"\p{Ll}|\(?\w{1,3}[.)]\s|\d+\.\d+\s+\p{Lu}")  # "of the hall", "(b) To", "4. Trees", "4.2"
_STARTS_PAPER = regex.compile(r"^\p{Lu}[\p{L} ]{1,30}:|^1\b")  # "Subject: ...", "1.1"
_NOT_A_HEAD = regex.compile(
    r"""(?i:\b(?:appendix|annex|item|atodiad)\b)    # the start of another document
      | ^\(?\w{1,3}[.)][\d ]                        # a numbered paragraph: "2.4 The"
      | ^\p{Ll} | \p{Ll}{3}[.:;]$                   # the rest of a sentence, or its end
      | \p{Ll}:[ ]                                  # a row of a form: "Approved by: ..."
    """,
    regex.VERBOSE,
)


def single_heads(
    strips: Sequence[MarginStrip], pages: Sequence[Page], found: Mapping[int, Sequence[Furniture]], wording: Wording
) -> Iterator[MarginStrip]:
    """Yield the strips of running heads on pages that have none yet.

    Args:
        strips: The strips that are not furniture yet, page by page.
        pages: All pages of the document.
        found: The furniture so far, by PDF page.
        wording: Recognises the name of an issuer.
    """
    by_number = {page.number: page for page in pages}
    at_top = (strip for strip in strips if strip.at_top and not strip.rotation and not strip.on_tagged_page)
    for number, group in groupby(at_top, key=lambda strip: strip.page):
        kinds = {furniture.kind: furniture for furniture in found.get(number, ())}
        page = by_number[number]
        previous = by_number.get(number - 1)
        page_number = kinds.get("page_number")
        if previous is None or "running_head" in kinds or (page_number is not None and page_number.value == "1"):
            continue
        head = _top_lines(list(group))
        if not head:
            continue
        is_in_margin = head[0].box.top <= TOP_MARGIN_SHARE * page.height
        may_start_paper = "item_stamp" in kinds or (page_number is None and len(pages) > 2)
        is_head = is_in_margin and not may_start_paper and _is_head(head, page_number, previous)
        if (is_head or _is_dated_line(head, page, wording)) and _is_small(head, page):
            yield from head


def _top_lines(strips: Sequence[MarginStrip]) -> Sequence[MarginStrip]:
    """The strips above the first gap, if they are few."""
    if not strips[0].traits.measured:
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
    if page_number is not None:
        return bool(dates) or any(_FINAL_DATE.search(strip.text) for strip in head)
    # Without a page number this may be the heading of another paper, unless it repeats the date of the page before.
    return bool(dates) and dates <= {date.date for date in find_dates(" ".join(r.text for r in previous.runs))}


def _is_dated_line(head: Sequence[MarginStrip], page: Page, wording: Wording) -> bool:
    """Whether one line is an issuer and a date, above a sentence or a later number and not above a title."""
    if head[0].row != head[-1].row or not wording.is_issuer_and_date(" ".join(strip.text for strip in head)):
        return False
    below = lines_of((run for run in page.runs if run.box.top >= head[-1].box.bottom and not run.rotation), page.number)
    if not below or _STARTS_PAPER.search(text := below[0].text):
        return False
    is_prose = len(below[0].segments) == 1 and len(text.split()) >= MIN_PROSE_WORDS and not find_dates(text)
    return _CONTINUES.match(text) is not None or (is_prose and not any(run.style.bold for run in below[0].runs))


def _is_small(head: Sequence[MarginStrip], page: Page) -> bool:
    """Whether the lines are no larger than the longest run of the page, which is its body text."""
    body = max(page.runs, key=lambda run: len(run.text)).style.size
    return all(strip.run.style.size <= body + SAME_SIZE_PT for strip in head)
