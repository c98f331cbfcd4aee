"""Draw the result of layout on a page: a box for every line, block, table cell, header and footer."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from io import BytesIO
from pathlib import Path
from typing import TYPE_CHECKING

from agendaparse.document import Block, Box, DocumentLayout, Item, Line, Table
from agendaparse.errors import UsageError
from agendaparse.exporters.output_files.paths import check_output
from agendaparse.exporters.output_files.writing import save_output
from agendaparse.readers.pdf.covered_pages import opened_with_covers
from agendaparse.readers.pdf.rendering import render_page
from agendaparse.readers.source import Source

if TYPE_CHECKING:
    from PIL.ImageDraw import ImageDraw

# The kinds of box, in the order of the legend. Later ones are drawn on top.
COLOURS = {
    "image": "#9aa0a6",
    "line": "#a8c7fa",
    "table cell": "#f29900",
    "paragraph": "#188038",
    "list item": "#12a4af",
    "heading": "#d93025",
    "furniture": "#c026d3",
}
SCALE = 2.0  # pixels per point
HIGHLIGHT = (255, 238, 120)  # of evidence; darker colours on the page show through
LEGEND_CHAR_WIDTH = 7  # pixels; the legend is drawn beside the page

Mark = tuple[str, Box, str]
"""A key of `COLOURS`, a box in points, and a short caption."""


def page_marks(layout: DocumentLayout, number: int) -> list[Mark]:
    """The boxes of everything that layout found on a page, in drawing order.

    Args:
        layout: The document after layout.
        number: The PDF page, from 1.
    """
    marks: list[Mark] = []
    for page in layout.pages:
        if page.number > number:
            break
        if page.number == number:
            marks += [("image", image.box, image.alt or "") for image in page.images]
            marks += [("furniture", f.box, f"{f.kind} {f.value or ''}".strip()) for f in page.furniture]
        for item in page.items:  # an item that spans pages is listed on its first
            marks += _item_marks(item, number)
    order = list(COLOURS)
    return sorted(marks, key=lambda mark: order.index(mark[0]))


def page_text(layout: DocumentLayout, number: int) -> str:
    """The text of a page in reading order, with one line for each block or table row."""
    found = [f"{f.kind:<12} {f.text}" for page in layout.pages if page.number == number for f in page.furniture]
    for page in layout.pages:
        for item in page.items:
            if number not in item.pages:
                continue
            if isinstance(item, Table):
                found.append(f"table        {item.method}, pages {', '.join(map(str, item.pages))}")
                found += ["  | " + " | ".join(cell.text for cell in row) for row in item.rows]
            else:
                level = f"{item.kind.replace('_', ' ')} {item.level or ''}"
                found.append(f"{level:<12} {f'[{item.label}] ' if item.label else ''}{item.text}")
    return "\n".join(found)


def draw_page(
    source: Source,
    number: int,
    marks: Sequence[Mark],
    target: Path,
    *,
    colours: Mapping[str, str] = COLOURS,
    password: str | None = None,
) -> None:
    """Render a page and draw boxes on it.

    Args:
        source: The PDF.
        number: The PDF page, from 1.
        marks: The boxes to draw.
        target: The image file to write. Its extension sets the format.
        colours: The colour of each kind of box, in the order of the legend.
        password: The password of an encrypted document.

    Raises:
        UsageError: The image cannot be written.
    """
    from PIL import Image, ImageDraw

    check_output(target, "image", inputs=[source.path])
    with opened_with_covers(source, password, [number]) as document:
        page = render_page(document, number, SCALE)
    legend_width = 40 + LEGEND_CHAR_WIDTH * max(map(len, colours), default=0)
    rendered = Image.new("RGB", (page.width + legend_width, page.height), "white")
    rendered.paste(page)
    draw = ImageDraw.Draw(rendered, "RGBA")
    for kind, box, _ in marks:
        corners = [value * SCALE for value in box]
        width = 1 if kind == "line" else 2
        draw.rectangle(corners, outline=colours[kind], width=width, fill=colours[kind] + "18")
    for kind, box, note in marks:  # on top of all boxes
        draw_text(draw, box.x0 * SCALE + 2, box.top * SCALE - 13, note[:40], colours[kind])
    _draw_legend(draw, page.width, legend_width, colours)
    content = BytesIO()
    content.name = target.name  # Pillow takes the format from it
    try:
        rendered.save(content)
        save_output(target, content.getvalue())
    except (OSError, ValueError) as error:
        raise UsageError(
            f"The image could not be written to {str(target)!r}: {error}.",
            remedy="Give a .png file in a writable folder.",
        ) from error


def _item_marks(item: Item, number: int) -> Iterator[Mark]:
    if isinstance(item, Table):
        for cell in item.cells:
            if cell.page == number and cell.box is not None:
                yield "table cell", cell.box, f"{cell.row},{cell.column}"
            for block in cell.blocks:
                yield from _lines(block.lines, number)
        return
    yield from _lines(item.lines, number)
    for page, box in item.where:
        if page == number and box is not None:
            yield item.kind.replace("_", " "), box, _note(item)


def _note(block: Block) -> str:
    level = f"H{block.level} " if block.kind == "heading" else ""
    return f"{level}{block.label or ''}".strip()


def _lines(lines: list[Line], number: int) -> Iterator[Mark]:
    for line in lines:
        if line.page == number:
            for segment in line.segments:
                yield "line", segment.box, ""


def draw_text(draw: ImageDraw, x: float, y: float, text: str, colour: str, background: str = "white") -> None:
    """Write a short text on an image."""
    try:
        draw.text((x, y), text, fill=colour, font_size=13, stroke_width=2, stroke_fill=background)
    except UnicodeEncodeError:  # Pillow's built-in font has few characters
        draw.text((x, y), text.encode("ascii", "replace").decode(), fill=colour)


def _draw_legend(draw: ImageDraw, left: int, width: int, colours: Mapping[str, str]) -> None:
    """Draw the legend in the top right corner."""
    row = 20
    draw.rectangle([left, 4, left + width - 5, 12 + row * len(colours)], fill="#ffffff", outline="#5f6368")
    for index, (kind, colour) in enumerate(colours.items()):
        top = 10 + row * index
        draw.rectangle([left + 8, top, left + 20, top + 12], fill=colour)
        draw_text(draw, left + 28, top - 1, kind, "#202124")
