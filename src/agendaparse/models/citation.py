"""The file and page that something was read from, and the wording with which every output cites them."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from agendaparse.models.common import Where, describe_lines, line_span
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
        name = self.cited_name or self.file or self.pack[:16]
        place = describe_place(self.page, self.label, self.lines)
        return ", ".join(filter(None, [name, self.page_file, place, self.link]))

    @property
    def link(self) -> str | None:
        """`url` with the fragment that opens a PDF at the page."""
        return f"{self.url}#page={self.page}" if self.url and self.page and "#" not in self.url else self.url


def describe_place(page: int | None, label: str | None, lines: tuple[int, int] | None = None) -> str:
    """Cite a place in a file: "printed page 12 (PDF page 14)" or "lines 4-6". It is empty if nothing is known."""
    parts = []
    if page is not None:
        parts.append(describe_pages({page: label}))
    if lines:
        parts.append(describe_lines(lines))
    return ", ".join(parts)


def describe_pages(labels: Mapping[int, str | None]) -> str:
    """Cite some PDF pages, with their printed numbers if all have one: "printed pages 4, 5 (PDF pages 6, 7)"."""
    pages = sorted(labels)
    noun = "page" if len(pages) == 1 else "pages"
    in_pdf = f"PDF {noun} {', '.join(map(str, pages))}"
    if not all(labels.values()):
        return in_pdf
    return f"printed {noun} {', '.join(str(labels[page]) for page in pages)} ({in_pdf})"


def describe_extent(evidence: Sequence[Where]) -> str | None:
    """Cite some evidence from its start to its end: "PDF pages 6-9" or "lines 4-6". It is None if neither is known."""
    if lines := line_span(evidence):
        return describe_lines(lines)
    pages = sorted({where.page for where in evidence if where.page})
    if len(pages) > 1:
        return f"PDF pages {pages[0]}-{pages[-1]}"
    return describe_pages({pages[0]: None}) if pages else None
