"""Tell the top of a title block from a running head. Both repeat where several papers follow each other."""

from bisect import bisect_right
from collections.abc import Mapping, Sequence

from agendaparse.document import Page
from agendaparse.layout.furniture.strips import MarginStrip
from agendaparse.layout.lines import lines_of
from agendaparse.layout.tolerances import HEADER_SHARE, SAME_SIZE_PT
from agendaparse.layout.wording import Wording


class TitleBlocks:
    """Finds title blocks under repeated lines. Each page is laid out once, however many of its figures repeat."""

    def __init__(self, pages: Mapping[int, Page], wording: Wording) -> None:
        """Take the pages by their numbers."""
        self._pages = pages
        self._wording = wording
        self._tops: dict[int, _TopOfPage] = {}

    def pages_with(self, copies: Sequence[MarginStrip]) -> set[int]:
        """The pages on which a repeated line is part of a title block, and no page beside them has it as a head."""
        if len(copies) < 2 or not copies[0].at_top or copies[0].on_tagged_page:
            return set()
        heads: set[int] = set()
        for strip in sorted(copies, key=lambda strip: -strip.page):  # so only the last page of a run is examined
            if strip.page + 1 in heads or not self._top_of(strip.page).has_in_title_block(strip):
                heads.add(strip.page)
        others = {strip.page for strip in copies} - heads
        return {page for page in others if not heads >= {page - 2, page - 1}}

    def _top_of(self, number: int) -> _TopOfPage:
        if number not in self._tops:
            self._tops[number] = _TopOfPage(self._pages[number], self._pages.get(number - 1), self._wording)
        return self._tops[number]


class _TopOfPage:
    """The lines in the upper half of a page, without those that the page before has as its head."""

    def __init__(self, page: Page, before: Page | None, wording: Wording) -> None:
        head = {run.text for run in before.runs if run.box.bottom <= HEADER_SHARE * before.height} if before else ()
        lines = lines_of((run for run in page.runs if run.baseline < page.height / 2), page.number)
        own = [line for line in lines if any(run.text not in head for run in line.runs)]
        self._texts = [line.text for line in own]
        self._baselines = [max(run.baseline for run in line.runs) for line in own]
        self._text_size = max(page.runs, key=lambda run: len(run.text)).style.size
        self._wording = wording
        self._starts: dict[int, bool] = {}

    def has_in_title_block(self, strip: MarginStrip) -> bool:
        """Whether a line is at least as large as the text, and a title block follows it."""
        if strip.run.style.size < self._text_size - SAME_SIZE_PT:
            return False
        below = bisect_right(self._baselines, strip.box.bottom)
        if below not in self._starts:
            self._starts[below] = self._wording.is_title_block(self._texts[below:])
        return self._starts[below]
