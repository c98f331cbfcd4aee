"""What each file format cannot represent. A conversion must give what the PDF gives once these are removed from it.

- Markdown has no colours or drawings in table cells, so a status shown only by them is lost.
- An icon in HTML has a colour and a description, but no outline to show where it points.
- Converters choose Markdown heading levels arbitrarily, so only a heading's number gives its level.
- A pipe table always has a header row, whether or not it was printed in bold.
- A converter that works from page images (the format "tabs") never sees the file's metadata.
- The positioned markup of `pdftohtml` has text, fonts, links and bookmarks, but no graphics: no cell colours,
  strike-through or alternative text. Its XML also lacks the metadata.
- Plain text has no superscripts, so a footnote number is joined to the word before it.
- Plain text has no colours, drawings, strike-through, links, alternative text, bookmarks, metadata or font sizes.
"""

from __future__ import annotations

import json
from collections import Counter
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path
from typing import Any
from unittest.mock import patch

from agendaparse import api
from agendaparse.document import Cell, Document, DocumentLayout, Page, Table
from agendaparse.layout import lay_out, stages
from agendaparse.layout.decoration import decorate
from agendaparse.models import AgendaPack
from agendaparse.readers import read

COLOURLESS = frozenset({"pipes", "tabs", "text", "placed", "placed-xml"})
OUTLINELESS = frozenset({"html"})
HEADED_BY_SYNTAX = frozenset({"pipes"})
LEVELS_ARE_LUCK = frozenset({"pipes", "tabs", "text"})
WITHOUT_PROPERTIES = frozenset({"tabs", "text", "placed-xml"})
WORDS_ALONE = frozenset({"text"})
UNDRAWN = frozenset({"text", "placed", "placed-xml"})
FLAT = str.maketrans("⁰¹²³⁴⁵⁶⁷⁸⁹", "0123456789")


def pdf_within_limits(file: Path, form: str) -> AgendaPack:
    """Parse a PDF after removing what a format cannot represent."""
    document = read(file)
    links = {page.number: [link.box for link in page.links] for page in document.pages}
    if form in WITHOUT_PROPERTIES:
        document.properties = {}
    if form in WORDS_ALONE:
        document.outline = []
        for page in document.pages:
            page.links = []
    for page in document.pages if form in UNDRAWN else ():
        page.images = [replace(image, alt=None) for image in page.images]

    def layout(document: Document) -> DocumentLayout:
        laid = lay_out_without_colours(document) if form in COLOURLESS else lay_out(document)
        for cell in cells_in(laid) if form in OUTLINELESS else ():
            cell.drawings = [replace(shape, points=()) for shape in cell.drawings]
        return with_headings(laid) if form in HEADED_BY_SYNTAX else laid

    def unstruck(page: Page) -> None:
        decorate(page)
        for run in page.runs if form in UNDRAWN else ():
            run.struck = False
            linked = any(box.contains(run.box.mid_x, run.box.mid_y, 1.0) for box in links[page.number])
            run.underlined = run.underlined and not linked

    with patch.object(api, "lay_out", layout), patch.object(stages, "decorate", unstruck):
        return api.assemble(document)


def cells_in(laid: DocumentLayout) -> Iterator[Cell]:
    """Every cell of a document."""
    return (cell for page in laid.pages for item in page.items if isinstance(item, Table) for cell in item.cells)


def lay_out_without_colours(document: Document) -> DocumentLayout:
    """The document after layout, its tables without fills, drawings and the colours of type."""
    laid = lay_out(document)
    for cell in cells_in(laid):
        cell.fill, cell.drawings = None, ()
        for run in (run for block in cell.blocks for line in block.lines for run in line.runs):
            run.style = run.style._replace(colour=0)
    return laid


def with_headings(laid: DocumentLayout) -> DocumentLayout:
    """The document with plain words over the columns of a table marked as their heading."""
    for table in (item for page in laid.pages for item in page.items if isinstance(item, Table)):
        first = table.rows[0] if len(table.rows) > 1 else []
        if 1 < len(first) == table.width and all(cell.text.replace(" ", "").isalpha() for cell in first):
            for cell in first:
                cell.header = True
    return laid


def comparable(pack: AgendaPack, form: str, not_compared: frozenset[str]) -> Any:
    """Return the pack as plain values, without the fields that are not compared or that the format cannot fix."""
    words = pack.to_json()
    plain = json.loads(words.translate(FLAT) if form in WORDS_ALONE else words)
    if form in LEVELS_ARE_LUCK:
        for part in (part for report in plain["reports"] for part in report["content"]):
            if not (part["number"] or "")[:1].isdigit():
                del part["level"]
    return _without(plain, not_compared)


def shared_facts(found: Any, whole: Any) -> float:
    """The share of plain values that two packs have in common, each under the same name."""
    ours, theirs = Counter(_facts(found)), Counter(_facts(whole))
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


def _without(value: Any, names: frozenset[str]) -> Any:
    if isinstance(value, dict):
        return {name: _without(child, names) for name, child in value.items() if name not in names}
    return [_without(child, names) for child in value] if isinstance(value, list) else value
