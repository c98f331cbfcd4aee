"""Count the pages of a PDF that have been read, for a progress callback."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import Literal

from agendaparse.document import Page
from agendaparse.readers.scan.selection import needs_ocr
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

    def count_unless_scanned(self, page: Page) -> None:
        """Report a page as read, unless its OCR is still to come."""
        if self.progress is None:
            return
        if not self.ocr or not needs_ocr(page, garbled=False, anew=self.ocr is True):
            self.count(page)
