"""Fill pages with strips, and link each run to its element of the structure tree."""

from collections.abc import Iterable, Sequence

from agendaparse.document import Page, Tag
from agendaparse.readers.word.lines import PageStrip
from agendaparse.readers.word.sections import PageSection


class PageBuilder:
    """The pages of a file. A page ends only at a manual break, and grows to fit its text.

    Automatic page breaks depend on the installed fonts. No paper starts at one, and no sentence should be split there.
    """

    def __init__(self) -> None:
        """Start without pages."""
        self.pages: list[Page] = []
        self._section = PageSection()
        self._y = 0.0
        self._last_mcid = 0

    @property
    def fits_one_page(self) -> bool:
        """Whether everything would fit on one printed page."""
        return len(self.pages) == 1 and self._y <= self._section.bottom

    def begin(self, section: PageSection) -> None:
        """Start a section, on a new page unless it is continuous."""
        self._section = section
        if section.new_page or not self.pages:
            self._new_page()

    def append(self, strips: Iterable[PageStrip]) -> None:
        """Append strips below the existing content."""
        for strip in strips:
            page = self.pages[-1]
            if page.runs:
                self._y += strip.space
            self._put(strip, page, self._y)
            self._y += strip.height
            page.height = max(page.height, self._y + self._section.height - self._section.bottom)
            if strip.ends_page:
                self._new_page()

    def prepend(self, strips: Sequence[PageStrip]) -> None:
        """Insert strips above the text of the first page."""
        first = self.pages[0]
        top = min((run.box.top for run in first.runs), default=self._section.top)
        y = max(top - sum(strip.space + strip.height for strip in strips), 0.0)
        for strip in strips:
            y += strip.space
            self._put(strip, first, y)
            y += strip.height

    def _new_page(self) -> None:
        """Start a new page, replacing the last one if it is still empty."""
        if self.pages and not self.pages[-1].runs:
            self.pages.pop()
        self.pages.append(Page(len(self.pages) + 1, self._section.width, self._section.height))
        self._y = self._section.top

    def _put(self, strip: PageStrip, page: Page, y: float) -> None:
        strip.move_down(y)
        for run, tag in zip(strip.runs, strip.tags, strict=True):
            run.mcid = self._mcid(tag, page.number)
        page.runs += strip.runs
        page.shapes += strip.shapes

    def _mcid(self, tag: Tag, page: int) -> int:
        """Return the marked-content id for a run: that of the element's previous run, or a new one."""
        last = tag.children[-1] if tag.children else None
        if isinstance(last, tuple) and last[0] == page:
            return last[1]
        self._last_mcid += 1
        tag.children.append((page, self._last_mcid))
        return self._last_mcid
