"""What each file format cannot represent. A conversion must give what the PDF gives once these are removed from it.

- Markdown has no colours or drawings in table cells, so a status shown only by them is lost.
- An icon in HTML has a colour and a description, but no outline to show where it points.
- Converters choose Markdown heading levels arbitrarily, so only a heading's number gives its level.
- A pipe table always has a header row, whether or not it was printed in bold.
- A converter that works from page images (the format "tabs") never sees the file's metadata.
  It also joins the lines of a cell with spaces, so nothing separates two partners.
- The positioned markup of `pdftohtml` has text, fonts, links and bookmarks, but no graphics: no cell colours,
  strike-through or alternative text. Its XML also lacks the metadata.
- Plain text has no superscripts, so a footnote number is joined to the word before it.
- Plain text has no colours, drawings, strike-through, links, alternative text, bookmarks, metadata or font sizes.
"""

import json
from collections import Counter
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path
from typing import Any
from unittest.mock import patch

from agendaparse import api
from agendaparse.document import Cell, Document, DocumentLayout, Page, Table
from agendaparse.layout import stages
from agendaparse.layout.decoration import decorate
from agendaparse.models import AgendaPack
from agendaparse.pipeline.layout import lay_out_pack
from agendaparse.readers import read
from tests.invariance.fields import without_fields

WITHOUT_COLOURS = frozenset({"pipes", "tabs", "text", "placed", "placed-xml"})
WITHOUT_ICON_OUTLINES = frozenset({"html"})
WITH_FORCED_HEADERS = frozenset({"pipes"})
WITHOUT_HEADING_LEVELS = frozenset({"pipes", "tabs", "text"})
WITHOUT_PROPERTIES = frozenset({"tabs", "text", "placed-xml"})
WITHOUT_LINES_IN_CELLS = frozenset({"tabs"})
TEXT_ONLY = frozenset({"text"})
WITHOUT_GRAPHICS = frozenset({"text", "placed", "placed-xml"})
SUPERSCRIPTS_TO_DIGITS = str.maketrans("⁰¹²³⁴⁵⁶⁷⁸⁹", "0123456789")


def pdf_within_limits(file: Path, form: str) -> AgendaPack:
    """Parse a PDF after removing what a format cannot represent."""
    document = read(file)
    links = {page.number: [link.box for link in page.links] for page in document.pages}
    if form in WITHOUT_PROPERTIES:
        document.properties = {}
    if form in TEXT_ONLY:
        document.outline = []
        for page in document.pages:
            page.links = []
    for page in document.pages if form in WITHOUT_GRAPHICS else ():
        page.images = [replace(image, alt=None) for image in page.images]

    def reduced_layout(document: Document) -> DocumentLayout:
        layout = lay_out_without_colours(document) if form in WITHOUT_COLOURS else lay_out_pack(document)
        for cell in cells_in(layout) if form in WITHOUT_ICON_OUTLINES else ():
            cell.drawings = [replace(shape, points=()) for shape in cell.drawings]
        return with_header_rows(layout) if form in WITH_FORCED_HEADERS else layout

    def decorate_within_limits(page: Page) -> None:
        decorate(page)
        for run in page.runs if form in WITHOUT_GRAPHICS else ():
            run.struck = False
            linked = any(box.contains(run.box.mid_x, run.box.mid_y, 1.0) for box in links[page.number])
            run.underlined = run.underlined and not linked

    with patch.object(stages, "decorate", decorate_within_limits):
        return api.parse_layout(reduced_layout(document))


def cells_in(layout: DocumentLayout) -> Iterator[Cell]:
    """Every cell of a document."""
    return (cell for page in layout.pages for item in page.items if isinstance(item, Table) for cell in item.cells)


def lay_out_without_colours(document: Document) -> DocumentLayout:
    """The document after layout, its tables without fills, drawings and text colours."""
    layout = lay_out_pack(document)
    for cell in cells_in(layout):
        cell.fill, cell.drawings = None, ()
        for run in (run for block in cell.blocks for line in block.lines for run in line.runs):
            run.style = run.style._replace(colour=0)
    return layout


def with_header_rows(layout: DocumentLayout) -> DocumentLayout:
    """Mark a table's first row as its header if it has only words."""
    for table in (item for page in layout.pages for item in page.items if isinstance(item, Table)):
        first = table.rows[0] if len(table.rows) > 1 else []
        if 1 < len(first) == table.width and all(cell.text.replace(" ", "").isalpha() for cell in first):
            for cell in first:
                cell.header = True
    return layout


def comparable(pack: AgendaPack, form: str, not_compared: frozenset[str]) -> Any:
    """Return the pack as plain values, without the fields that are not compared or that the format cannot fix."""
    text = pack.to_json()
    plain = json.loads(text.translate(SUPERSCRIPTS_TO_DIGITS) if form in TEXT_ONLY else text)
    if form in WITHOUT_HEADING_LEVELS:
        for part in (part for report in plain["reports"] for part in report["content"]):
            if not (part["number"] or "")[:1].isdigit():
                del part["level"]
    if form in WITHOUT_LINES_IN_CELLS:
        for row in (row for table in plain["rag_tables"] for row in table["rows"] if row["partners"]):
            row["partners"] = row["partners"].replace("; ", " ")
    return without_fields(plain, not_compared)


def shared_facts(found: Any, original: Any) -> float:
    """The share of plain values that two packs have in common, each under the same name."""
    ours, theirs = Counter(_facts(found)), Counter(_facts(original))
    return 2 * (ours & theirs).total() / max(ours.total() + theirs.total(), 1)


def _facts(value: Any, name: str = "") -> Iterator[tuple[str, Any]]:
    if isinstance(value, dict):
        for key, child in value.items():
            yield from _facts(child, f"{name}.{key}")
    elif isinstance(value, list):
        for child in value:
            yield from _facts(child, name)
    elif value not in (None, ""):
        yield name, value
