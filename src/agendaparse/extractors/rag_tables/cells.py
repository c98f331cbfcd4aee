"""What is visible in a cell besides its words: fill, text colour, symbols, icons and arrows."""

from __future__ import annotations

from agendaparse.document import Cell
from agendaparse.extractors.common.printed_tables import visible_text
from agendaparse.extractors.rag_tables.arrows import arrow_of
from agendaparse.grammar.tables.colours import Colour, hsv, is_pale, name_colour
from agendaparse.grammar.tables.status import Arrow, Status, read_arrow

GRADES = frozenset({"red", "amber", "green"})
MAX_COLOURED_TEXT = 24  # characters whose colour is a status; a whole sentence in red is emphasis
PURPLE_HUES = (255, 320)  # degrees


def fill_status(cell: Cell) -> Colour | None:
    """The colour of a cell's fill; pale grey and pale blue are only shading."""
    colour = name_colour(cell.fill)
    if colour is None or cell.fill is None or (colour in ("grey", "blue") and is_pale(cell.fill)):
        return None
    return colour


def fill_name(cell: Cell) -> str | None:
    """The name of a fill for looking it up in a key, which may also define purple."""
    if cell.fill is not None and not is_pale(cell.fill) and PURPLE_HUES[0] <= hsv(cell.fill)[0] < PURPLE_HUES[1]:
        return "purple"
    return fill_status(cell)


def text_colour_status(cell: Cell) -> Status | None:
    """Red, amber or green, if a short text is printed in that colour."""
    style = cell.blocks[0].style if cell.blocks and len(cell.text) <= MAX_COLOURED_TEXT else None
    colour = name_colour(style.colour) if style is not None and style.colour else None
    return colour if colour in GRADES else None


def icon_colour(cell: Cell) -> Colour | None:
    """The one colour of the icons drawn in a cell. Grey outlines, and a blue frame around a RAG colour, are ignored."""
    drawn = (shape.fill if shape.fill is not None else shape.stroke for shape in cell.drawings if shape.kind != "rule")
    colours = {colour for rgb in drawn if (colour := name_colour(rgb)) is not None and colour != "grey"}
    colours = {colour for colour in colours if colour in GRADES} or colours
    return colours.pop() if len(colours) == 1 else None


def font_of(cell: Cell) -> str:
    """The name of the font of a cell's text, or an empty string."""
    return next((block.style.font for block in cell.blocks if block.style is not None), "")


def symbol_in(cell: Cell) -> str | None:
    """The symbol that is a cell's only text; in a symbol font a letter is one."""
    text = visible_text(cell).strip("\ufe0f ")
    if len(text) != 1 or text in "-–—*":
        return None
    return text if not text.isalnum() or "dings" in font_of(cell).casefold() else None


def arrow_in(cell: Cell) -> Arrow | None:
    """Where the arrow in a cell points, whether drawn or typed."""
    return arrow_of(cell.drawings) or read_arrow(visible_text(cell), font_of(cell))
