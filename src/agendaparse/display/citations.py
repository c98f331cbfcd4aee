"""Citations as lines of a view."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from agendaparse.display.view import Line
from agendaparse.tabular.citation import Citation


def citation_line(cited: Citation) -> Line:
    """A citation to display, as a link if the document has a URL."""
    return Line(str(replace(cited, url=None)), "faint", cited.link)


def pages_line(citations: Sequence[Citation]) -> Line:
    """The first of some citations, with the other pages that they cite in its file: "pack.pdf, PDF pages 6, 7, 9"."""
    first = citations[0]
    in_file = (cited for cited in citations if (cited.pack, cited.page_file) == (first.pack, first.page_file))
    labels = {cited.page: cited.label for cited in in_file if cited.page}
    if len(labels) < 2:
        return citation_line(first)
    pages = sorted(labels)
    place = f"PDF pages {', '.join(map(str, pages))}"
    if all(labels.values()):
        place = f"printed pages {', '.join(str(labels[page]) for page in pages)} ({place})"
    return Line(f"{replace(first, page=None, url=None)}, {place}", "faint", first.link)
