"""Count the pages of a PDF that have been read, for a progress callback."""

from collections.abc import Container, Iterable
from dataclasses import dataclass, field
from typing import Literal

from agendaparse.document import Page
from agendaparse.readers.pdf.text_pictures import is_under_text, pasted_pictures
from agendaparse.readers.scan.selection import has_undecodable_text, is_garbled, needs_ocr
from agendaparse.runtime.progress import Progress


@dataclass
class PageCounter:
    """Reports each page once, although several engines may read it."""

    progress: Progress | None
    total: int
    ocr: Literal["auto"] | bool
    _counted: set[int] = field(default_factory=set)

    def count(self, page: Page) -> None:
        """Report a page as read."""
        if self.progress is not None and page.number not in self._counted:
            self._counted.add(page.number)
            self.progress(len(self._counted), self.total)

    def count_all(self, pages: Iterable[Page], but: Container[int] = ()) -> None:
        """Report pages as read, except those with some numbers."""
        for page in pages:
            if page.number not in but:
                self.count(page)

    def count_unless_scanned(self, page: Page) -> None:
        """Report a page as read, unless OCR may still read it or a picture on it."""
        if self.progress is not None and not (self.ocr and _may_need_ocr(page)):
            self.count(page)


def _may_need_ocr(page: Page) -> bool:
    """A copier's text counts too, because it is judged only when all pages have been read."""
    garbled = is_garbled(page) or has_undecodable_text(page)
    if needs_ocr(page, garbled=garbled, anew=True):
        return True
    return any(not is_under_text(box, page) for box in pasted_pictures(page))
