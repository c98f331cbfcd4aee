"""What is visible in a cell besides its words: fill, text colour, symbols, icons and arrows."""

from agendaparse.document import Cell
from agendaparse.extractors.common.cell_colours import mark_colour
from agendaparse.extractors.common.printed_tables import visible_text
from agendaparse.extractors.rag_tables.arrows import arrow_of
from agendaparse.grammar.tables.colours import GRADES, Colour, is_pale, name_colour, plain_name
from agendaparse.grammar.tables.status import Arrow, Status, read_arrow
from agendaparse.grammar.values import has_digits

MAX_COLOURED_TEXT = 24  # characters whose colour is a status; a whole sentence in red is emphasis


def fill_status(cell: Cell) -> Colour | None:
    """The colour of a cell's fill; pale grey and pale blue are only shading."""
    colour = name_colour(cell.fill)
    if colour is None or cell.fill is None or (colour in ("grey", "blue") and is_pale(cell.fill)):
        return None
    return colour


def fill_name(cell: Cell) -> str | None:
    """The name of a fill for looking it up in a key, which may also define purple."""
    return plain_name(cell.fill) if cell.fill is not None and not is_pale(cell.fill) else fill_status(cell)


def text_colour_status(cell: Cell) -> Status | None:
    """Red, amber or green, if a short text is printed in that colour. A line in each of the three is a key."""
    style = cell.blocks[0].style if cell.blocks and len(cell.text) <= MAX_COLOURED_TEXT else None
    colour = name_colour(style.colour) if style is not None and style.colour else None
    if colour not in GRADES:
        return None
    runs = (
        run for block in cell.blocks for line in block.lines for run in line.runs if any(map(str.isalnum, run.text))
    )
    styles = [*(run.style for run in runs), *(block.style for block in cell.blocks if block.style)]
    return None if {name_colour(other.colour) for other in styles} >= GRADES else colour


def light_in(cell: Cell) -> Status | None:
    """Red, amber or green, if a cell's mark, fill or words have that colour. A red number may only be negative."""
    style = cell.blocks[0].style if cell.blocks else None
    if cell.fill is None and not cell.drawings and not (style and style.colour):
        return None  # black on white
    colour = mark_colour(cell) or fill_status(cell) or text_colour_status(cell)
    return colour if colour in GRADES and (cell.drawings or fill_status(cell) or not has_digits(cell.text)) else None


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
