"""Build runs, pages and documents for tests of layout. Every character is half an em wide."""

from collections.abc import Sequence
from functools import cache

from agendaparse.document import (
    Block,
    Box,
    Document,
    Link,
    Page,
    PageLayout,
    Run,
    Shape,
    Style,
    Table,
    Tag,
)
from agendaparse.layout.stages import lay_out

WIDTH, HEIGHT = 595.0, 842.0
ASCENT, DESCENT = 0.76, 0.22


@cache
def style(size: float = 12.0, bold: bool = False, italic: bool = False, font: str = "Arial", colour: int = 0) -> Style:
    """A cached style: readers also share one object between equal styles."""
    return Style(font, size, bold, italic, colour)


def width_of(text: str, size: float = 12.0) -> float:
    """The width of a text, without leading and trailing spaces."""
    return len(text.strip()) * size / 2


def run(
    text: str,
    x: float = 72.0,
    y: float = 100.0,
    *,
    size: float = 12.0,
    bold: bool = False,
    italic: bool = False,
    rotation: int = 0,
    mcid: int | None = None,
    in_xobject: bool = False,
    **flags: bool,
) -> Run:
    """A run whose baseline is `y` points below the top of the page, or right of its left edge if it is rotated."""
    length = width_of(text, size)
    if rotation in (90, 270):
        x_range = (y - ASCENT * size, y + DESCENT * size)
        box = Box(min(x_range), x, max(x_range), x + length)
    else:
        box = Box(x, y - ASCENT * size, x + length, y + DESCENT * size)
    return Run(text, box, y, style(size, bold, italic), rotation, mcid, in_xobject, **flags)


def lines(
    *texts: str, x: float = 72.0, y: float = 100.0, leading: float = 14.0, size: float = 12.0, bold: bool = False
) -> list[Run]:
    """One run for each line, from top to bottom."""
    return [run(text, x, y + i * leading, size=size, bold=bold) for i, text in enumerate(texts)]


def wrapped(text: str, *, x: float = 72.0, y: float = 100.0, width: float = 240.0, leading: float = 14.0) -> list[Run]:
    """A paragraph broken as a word processor breaks it, with the space left at each line's end."""
    out: list[str] = []
    for word in text.split():
        if out and width_of(f"{out[-1]} {word}") <= width:
            out[-1] += f" {word}"
        else:
            out.append(word)
    return lines(*[f"{line} " for line in out[:-1]], *out[-1:], x=x, y=y, leading=leading)


def rule(x0: float, x1: float, y: float, thickness: float = 0.7) -> Shape:
    """A horizontal rule."""
    return Shape("rule", Box(x0, y, x1, y + thickness), fill=0)


def vertical_rule(x: float, y0: float, y1: float) -> Shape:
    """A vertical rule."""
    return Shape("rule", Box(x, y0, x + 0.5, y1), stroke=0)


def page(
    runs: Sequence[Run] = (),
    *,
    number: int = 1,
    shapes: Sequence[Shape] = (),
    links: Sequence[Link] = (),
    width: float = WIDTH,
    height: float = HEIGHT,
) -> Page:
    """A page of runs."""
    return Page(number, width, height, list(runs), list(shapes), [], list(links))


def document(*pages: Page, tags: Sequence[Tag] = ()) -> Document:
    """A document of pages."""
    return Document("test.pdf", "0" * 64, "application/pdf", pages=list(pages), tags=list(tags), page_count=len(pages))


def layout_pages(*pages: Page, tags: Sequence[Tag] = ()) -> list[PageLayout]:
    """Lay out the pages."""
    return lay_out(document(*pages, tags=tags)).pages


def blocks(layout: PageLayout) -> list[Block]:
    """The blocks of a page that are outside tables."""
    return [item for item in layout.items if isinstance(item, Block)]


def texts(layout: PageLayout) -> list[str]:
    """The text of each block outside tables, with its label."""
    return [f"{b.label} {b.text}".strip() if b.label else b.text for b in blocks(layout)]


def every_block(layout: PageLayout) -> list[Block]:
    """All blocks of a page, including those in table cells."""
    found: list[Block] = []
    for item in layout.items:
        if isinstance(item, Table):
            found.extend(block for cell in item.cells for block in cell.blocks)
        else:
            found.append(item)
    return found


def tag(role: str, *children: Tag | int, page: int = 1) -> Tag:
    """An element of the structure tree; a number is a marked-content id on `page`."""
    return Tag(role, [child if isinstance(child, Tag) else (page, child) for child in children])


BODY = (
    "The Committee considered the report of the Head of Service and thanked the officers for the work that had been "
    "done since the last meeting of the Committee in the spring of the year before."
)
