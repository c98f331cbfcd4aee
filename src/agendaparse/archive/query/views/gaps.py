"""The diagnostics which say that part of a paper was not read."""

from typing import Final

from agendaparse.archive.filters import is_in
from agendaparse.archive.query.rows import Readers, Row, grouped

_UNREAD_PAGES: Final = (
    "page-unreadable", "page-incomplete", "no-text-layer", "ocr-failed", "pages-skipped", "pages-out-of-count",
    "content-not-read", "extractor-failed",
)  # fmt: skip


class Gaps:
    """Looks up diagnostics by paper, so that a scanned appendix does not count against the minutes in its pack."""

    def __init__(self, tables: Readers, *codes: str) -> None:
        """Read the diagnostics about unread pages, and those with some other codes."""
        found = tables["all_diagnostics"].filter(is_in("code", (*_UNREAD_PAGES, *codes)))
        self._diagnostics = grouped(found.rows("pack", "page"), "pack")
        sections = tables["all_sections"].filter(is_in("pack", self._diagnostics))
        self._sections = grouped(sections.rows("pack", "first_page", "last_page"), "pack")

    def in_paper_of(self, row: Row) -> list[Row]:
        """Return the diagnostics of the paper that a row is in, with those of its file that have no page."""
        found = self._diagnostics[row["pack"]]
        for section in self._sections[row["pack"]]:
            if row["page"] in (pages := range(section["first_page"] or 0, (section["last_page"] or 0) + 1)):
                return [diagnostic for diagnostic in found if diagnostic["page"] is None or diagnostic["page"] in pages]
        return found
