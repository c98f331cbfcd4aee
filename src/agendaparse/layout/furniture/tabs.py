"""Find what a board portal adds to each page of a pack: a numbered tab at the edge, and a head that names the paper."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from itertools import pairwise

from agendaparse.document import Furniture, Page, Run
from agendaparse.grammar import lazy_regex as regex
from agendaparse.layout.furniture.strips import MarginStrip

TAB_EDGE_SHARE = 0.96  # of the page width: a tab is to the right of it, outside any margin
MIN_PAPERS = 3  # that must have a tab, or the same start of their head
MIN_STEP_SHARE = 0.75  # of the tabs are below the one before; the others start again at the top
MIN_PREFIX_WORDS = 3

_TAB = regex.compile(r"\d{1,2}(?:\.\d{1,2})?[a-z]?")


def take_tabs(pages: Sequence[Page]) -> Iterator[Furniture]:
    """Remove and return the item numbers on tabs, which move down the edge of the page from one item to the next."""
    tabs = [(page, run) for page in pages if (run := _tab_of(page)) is not None]
    changes = [(before.box, run.box) for (_, before), (_, run) in pairwise(tabs) if before.text != run.text]
    steps_down = sum(box.top > before.mid_y for before, box in changes)
    if steps_down < max(MIN_PAPERS, MIN_STEP_SHARE * len(changes)):
        return
    for page, run in tabs:
        page.runs = [other for other in page.runs if other is not run]
        yield Furniture("item_stamp", run.text.strip(), page.number, run.box, run.rotation, run.text.strip())


def _tab_of(page: Page) -> Run | None:
    edge = TAB_EDGE_SHARE * page.width
    outside = [run for run in page.runs if run.box.x1 > edge and run.text.strip()]
    is_tab = len(outside) == 1 and outside[0].rotation == 0 and _TAB.fullmatch(outside[0].text.strip())
    return outside[0] if is_tab else None


def paper_heads(strips: Sequence[MarginStrip], found: Mapping[int, Sequence[Furniture]]) -> Iterator[MarginStrip]:
    """Yield the heads of papers too short to repeat them: "Board 4 May 2031 - Chair's report", like those of others.

    Args:
        strips: The strips that are not furniture yet.
        found: The furniture so far, by PDF page.
    """
    heads = {
        (furniture.text, round(furniture.box.top))
        for page in found.values()
        for furniture in page
        if furniture.kind == "running_head"
    }
    prefixes = Counter((text.partition(" - ")[0], top) for text, top in heads)
    shared = {key for key, count in prefixes.items() if count >= MIN_PAPERS and len(key[0].split()) >= MIN_PREFIX_WORDS}
    if not shared:
        return
    for strip in strips:
        if (strip.text.partition(" - ")[0], round(strip.box.top)) in shared:
            yield strip
