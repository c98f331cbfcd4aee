"""The file and page that something was read from."""

from __future__ import annotations

from dataclasses import dataclass, field

from agendaparse.models.common import describe_lines
from agendaparse.models.lists import Result


@dataclass(frozen=True, slots=True)
class Citation(Result):
    """A page of a document, or some lines of a text file.

    Attributes:
        pack: SHA-256 of the document.
        file: Name of the file, where known.
        page: PDF page, from 1, or None if the source has no pages.
        label: Printed page number, or None.
        bbox: The box on that page, `[x0, top, x1, bottom]` in points, where known.
        url: Where the document is published, if it was fetched from a URL or a saved meeting page links to it.
        lines: The first and last line in a text or Markdown file, from 1, or None.
        page_file: If the file is an e-mail, the attachment that has the page.
        cited_name: If a different paper in the archive has the same name, what the citation's text calls this one: the
            name with the folder that tells them apart ("May/Minutes.pdf"), or else with the start of the hash.
    """

    pack: str
    file: str | None = None
    page: int | None = None
    label: str | None = None
    bbox: tuple[float, float, float, float] | None = field(default=None, repr=False, compare=False)
    url: str | None = None
    lines: tuple[int, int] | None = None
    page_file: str | None = None
    cited_name: str | None = field(default=None, repr=False, compare=False)

    def __str__(self) -> str:
        """Format as "pack.pdf, printed page 12 (PDF page 14)" or "pack.md, line 212", followed by any link."""
        parts = [self.cited_name or self.file or self.pack[:16], self.page_file]
        if self.page is not None:
            parts.append(f"printed page {self.label} (PDF page {self.page})" if self.label else f"PDF page {self.page}")
        if self.lines:
            parts.append(describe_lines(self.lines))
        return ", ".join(filter(None, [*parts, self.link]))

    @property
    def link(self) -> str | None:
        """`url` with the fragment that opens a PDF at the page."""
        return f"{self.url}#page={self.page}" if self.url and self.page and "#" not in self.url else self.url
