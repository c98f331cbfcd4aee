"""The status and the direction of travel that one cell shows, by its words, symbols and colours."""

from dataclasses import dataclass, replace
from functools import lru_cache

from agendaparse.document import Cell
from agendaparse.extractors.common.cell_colours import icon_colour
from agendaparse.extractors.common.printed_tables import visible_text
from agendaparse.extractors.rag_tables.cells import arrow_in, fill_status, font_of, symbol_in, text_colour_status
from agendaparse.extractors.rag_tables.legend import NO_KEY, Key
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.tables.colours import GRADES
from agendaparse.grammar.tables.columns import column_role
from agendaparse.grammar.tables.indicator_values import split_status
from agendaparse.grammar.tables.status import (
    ADDED_DIRECTIONS,
    ARROW_DIRECTIONS,
    GRADE_NAME,
    STATUS_SYMBOLS,
    STATUSES,
    Arrow,
    Direction,
    Status,
    StatusText,
    arrow_described,
    could_start_with_status,
    has_words,
    read_answer,
    read_direction,
    read_status,
    status_described,
)
from agendaparse.grammar.text import fold
from agendaparse.models.rag import StatusSource

_RUN_ON = regex.compile(rf"(?:{GRADE_NAME})(?= (?:The|An?|This|These|It|We|All|No|In|On|At|As|To)\b)", regex.I)
ADJACENT_GRADES = ({"red", "amber"}, {"amber", "green"})
MAX_SYMBOL_TEXT = 12  # characters of a cell that holds a symbol and perhaps a number
WINGDINGS_OFFSET = 0xF000  # from a letter typed in a symbol font to its private-use code point
RISK_ARROWS: dict[Arrow | None, Direction] = {"level": "stable"}
"""Without a key, an up arrow may mean more risk or better control, so only a level one is read."""


@dataclass(frozen=True, slots=True)
class CellStatus:
    """A status read from a cell.

    Attributes:
        status: The status, or None for words that give no grade ("In progress").
        raw: The printed words, or None.
        source: What it was read from.
        conflicts: Descriptions of the other sources that disagree.
        rest: The words after the status.
        named: Whether whole words state it, as opposed to a letter, symbol or colour.
        is_graded_in_words: Whether those words give a status themselves. In "n/a" on amber, only the fill does.
        previous: The earlier status printed in the same cell.
    """

    status: Status | None
    raw: str | None
    source: StatusSource
    conflicts: tuple[str, ...] = ()
    rest: str = ""
    named: bool = False
    is_graded_in_words: bool = False
    previous: Status | None = None


def read_cell(
    cell: Cell | None, key: Key = NO_KEY, *, standalone: bool = False, header: str = "", initials: bool = True
) -> CellStatus | None:
    """Read the status of a cell; None if it shows none.

    Words take precedence over symbols, symbols over the fill, and the fill over the text colour. The exception is a
    phrase such as "Behind schedule", which is amber or red according to how the council colours it.

    Args:
        cell: The cell.
        key: The report's key.
        standalone: Accept only a status with nothing after it on its line.
        header: The column's header. "On target?" is answered with yes or no.
        initials: Whether "R", "A" and "G" stand for colours in this column.
    """
    if cell is None:
        return None
    word = _keyed_words(cell, key, header) or _status_words(cell, standalone=standalone)
    if word and not initials and word.strength == "letter" and fold(cell.text) not in key.labels:
        word = None
    colour = key.status_of_fill(cell) or fill_status(cell) or text_colour_status(cell)
    icon = _icon_status(cell, key, colour)
    if word or icon or colour:
        return _combine(word, icon, colour)
    answer = read_answer(cell.text, header)
    return _combine(answer, None, None) if answer is not None else None


@lru_cache(maxsize=256)
def _combine(word: StatusText | None, icon: Status | None, colour: Status | None) -> CellStatus:
    """Choose among what a cell's words, icon and colour show, and list those that disagree."""
    stated = word.status if word else None
    if word and word.strength == "word" and {stated, icon, colour} - {None} in ADJACENT_GRADES:
        stated = None
    sources: dict[StatusSource, Status | None] = {"text": stated, "icon": icon, "colour": colour}
    source: StatusSource = next((name for name, status in sources.items() if status), "text")
    status = sources[source]
    conflicts = tuple(
        f"the {name} is {other}"
        for name, other in sources.items()
        if {status, other} <= GRADES and status != other  # a completed action may be green
    )
    if word is None:
        return CellStatus(status, None, source, conflicts)
    named = word.strength != "letter"
    is_graded = named and (source == "text" or word.status is not None)
    return CellStatus(status, word.raw, source, conflicts, word.rest, named, is_graded, word.previous)


def _keyed_words(cell: Cell, key: Key, header: str) -> StatusText | None:
    """The status of a label that the key defines. "Complete" stays complete even if the key colours it green."""
    status = key.labels.get(fold(cell.text)) if key.labels else None
    if status is None or (cell.text.isdecimal() and column_role(header) != "status"):
        return None
    usual = read_status(cell.text, leading=False)
    if usual is not None and usual.strength != "letter" and usual.status not in (None, *GRADES):
        return usual
    return StatusText(status, cell.text, "letter" if len(cell.text) == 1 else "word")


def _status_words(cell: Cell, *, standalone: bool) -> StatusText | None:
    text = cell.text
    if len(text) <= 2 and (symbol := symbol_in(cell)):
        return read_status(symbol) if STATUSES.get(symbol) else None  # a profile's symbol counts as a word
    if not text:
        return None
    word = (read_status(text, leading=False) if standalone else read_status(text)) or split_status(text)[1]
    return word or (_on_first_line(cell) if could_start_with_status(text) else None)


def _on_first_line(cell: Cell) -> StatusText | None:
    """A colour's name on a line of its own above a cell's other words."""
    first = next((block for block in cell.blocks if block.text), None)
    if first is None or first.label:
        return None
    if len(cell.blocks) > 1:
        opening = first.text
    elif len(first.lines) > 1:
        opening = first.lines[0].text
    else:
        opening = ""
    if not first.lines and (run_on := _RUN_ON.match(first.text)) is not None:  # the line break was lost
        opening = run_on.group()
    word = read_status(opening, leading=False) if cell.text.startswith(opening) else None
    rest = cell.text[len(opening) :].strip()
    return replace(word, rest=rest) if word and word.strength == "colour" and not rest[:1].islower() else None


def _icon_status(cell: Cell, key: Key, colour: Status | None) -> Status | None:
    """The status of a cell's symbol or icon: from the key, its usual meaning, its colour or its alternative text."""
    if not cell.drawings and len(cell.text) > 1 and (cell.text.isascii() or len(cell.text) > MAX_SYMBOL_TEXT):
        return None
    symbol = symbol_in(cell)
    if symbol is not None and symbol in key.symbols:
        return colour if colour in GRADES else key.symbols[symbol]
    found = _typed_statuses(cell, symbol) or _drawn_statuses(cell, key)
    return found.pop() if len(found) == 1 else None


def _typed_statuses(cell: Cell, symbol: str | None) -> set[Status]:
    """The usual meanings of the symbols in a cell that has no words. An amber tick is amber."""
    text = visible_text(cell)
    if symbol and symbol <= "ÿ" and font_of(cell).casefold() in ("wingdings", "wingdings-regular"):
        text = chr(WINGDINGS_OFFSET + ord(symbol))
    if len(text) > MAX_SYMBOL_TEXT or has_words(text):
        return set()
    return {text_colour_status(cell) or STATUS_SYMBOLS[char] for char in text if char in STATUS_SYMBOLS}


def _drawn_statuses(cell: Cell, key: Key) -> set[Status]:
    """The status of the colour of a cell's icons, or else those in their alternative texts."""
    if colour := icon_colour(cell):
        return {key.colours.get(colour, colour)}
    return {status for shape in cell.drawings if shape.alt and (status := status_described(shape.alt))}


def directions(cell: Cell, key: Key = NO_KEY, *, of_risk: bool = False) -> dict[str, Direction]:
    """The direction of travel in a cell according to each source, most reliable first."""
    meanings = dict(RISK_ARROWS if of_risk else ARROW_DIRECTIONS)
    meanings.update(key.arrows.items())
    is_redefined = symbol_in(cell) in key.symbols or cell.text in ADDED_DIRECTIONS.added
    arrow = None if is_redefined else arrow_in(cell)
    described = next((shape.alt for shape in cell.drawings if shape.alt), "")
    sources = {
        "the words": read_direction(cell.text, of_risk=of_risk),
        "the arrow": meanings.get(arrow),
        "the alternative text": read_direction(described, of_risk=of_risk) or meanings.get(arrow_described(described)),
    }
    return {source: direction for source, direction in sources.items() if direction is not None}
