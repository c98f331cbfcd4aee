"""Cut pages into the runs that papers occupy, and recognise the blank pages between them."""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from itertools import pairwise

from agendaparse.document import PageLayout
from agendaparse.split.starts import Place, Start


def cut_pages(pages: Sequence[PageLayout], places: Iterable[Place]) -> dict[Place, list[PageLayout]]:
    """The pages from each start to the next, by the place where they start.

    A page with a start in its middle is cut in two. A page that says it was left blank is a run of its own.
    """
    indexes: dict[int, set[int]] = defaultdict(set)
    for number, index in places:
        indexes[number].add(index)
    runs: dict[Place, list[PageLayout]] = {}
    run: list[PageLayout] = []
    for page in pages:
        for first, end in pairwise([*sorted({0} | indexes[page.number]), len(page.items)]):
            if not run or first in indexes[page.number] or is_blank_verso(page) or is_blank_verso(run[-1]):
                run = runs[page.number, first] = []
            run.append(page.part(first, end))
    return runs


def filler_pages(pages: Sequence[PageLayout], starts: Sequence[Start]) -> set[int]:
    """The empty pages that a publishing system put in to start each paper on an odd page.

    A single empty page may be an accident, or a scan without text, so there must be at least two.
    """
    ends = {start.page - 1 for start in starts if not start.index} | {len(pages)}
    empty = (page.number for page in pages if not (page.items or page.furniture or page.images))
    fillers = {number for number in empty if number % 2 == 0 and number in ends}
    return fillers if len(fillers) > 1 else set()


def is_blank_verso(page: PageLayout) -> bool:
    """Whether a page only says that it was left blank."""
    return page.blank and any(furniture.kind == "blank_notice" for furniture in page.furniture)
