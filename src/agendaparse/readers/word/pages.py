"""Pages being filled: strips under each other, each run tied to its element of the structure tree."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from agendaparse.document import Page, Tag
from agendaparse.readers.word.lines import Strip
from agendaparse.readers.word.sections import Section


class Sheets:
    """The pages of a file. One ends only where its author ended it, and is as long as it needs to be.

    Where a printer would end a page depends on its fonts; no paper begins there, and no sentence should be cut there.
    """

    def __init__(self) -> None:
        """Start without pages."""
        self.pages: list[Page] = []
        self._section = Section()
        self._down = 0.0
        self._marks = 0

    @property
    def is_one(self) -> bool:
        """Whether all of it would be printed on one sheet."""
        return len(self.pages) == 1 and self._down <= self._section.bottom

    def begin(self, section: Section) -> None:
        """Go on with a section, on a new page unless it is said to carry on."""
        self._section = section
        if section.new_page or not self.pages:
            self._turn()

    def place(self, strips: Iterable[Strip]) -> None:
        """Put strips under what is there."""
        for strip in strips:
            page = self.pages[-1]
            self._down += strip.space if page.runs else 0.0
            self._put(strip, page, self._down)
            self._down += strip.height
            page.height = max(page.height, self._down + self._section.height - self._section.bottom)
            if strip.ends_page:
                self._turn()

    def place_over(self, strips: Sequence[Strip]) -> None:
        """Put strips over the text of the first page."""
        first = self.pages[0]
        top = min((run.box.top for run in first.runs), default=self._section.top)
        down = max(top - sum(strip.space + strip.height for strip in strips), 0.0)
        for strip in strips:
            down += strip.space
            self._put(strip, first, down)
            down += strip.height

    def _turn(self) -> None:
        """Begin a page; one that is still empty is begun again."""
        if self.pages and not self.pages[-1].runs:
            self.pages.pop()
        self.pages.append(Page(len(self.pages) + 1, self._section.width, self._section.height))
        self._down = self._section.top

    def _put(self, strip: Strip, page: Page, down: float) -> None:
        strip.lower(down)
        for run, tag in zip(strip.runs, strip.tags, strict=True):
            run.mcid = self._mark(tag, page.number)
        page.runs += strip.runs
        page.shapes += strip.shapes

    def _mark(self, tag: Tag, page: int) -> int:
        """The mark that ties a run to its element: that of the run before it, or a new one."""
        last = tag.children[-1] if tag.children else None
        if isinstance(last, tuple) and last[0] == page:
            return last[1]
        self._marks += 1
        tag.children.append((page, self._marks))
        return self._marks
