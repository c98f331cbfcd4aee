"""Keep apart the leads or partners that a cell prints on separate lines: "Fire Service; Parks".

A line break separates two names if it ends a paragraph, or if the next word would have fitted on the line. In a narrow
column hardly any word fits, so a break also counts if the table prints the names on both sides of it elsewhere.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import pairwise

from agendaparse.document import Block, Cell, Line
from agendaparse.grammar.line_breaks import ends_mid_phrase
from agendaparse.grammar.text_widths import GRID_FONT, length_of

SPARE_EMS = 0.6  # beyond the width of a word: a space, and the error of estimating it
MAX_NAME_LINES = 4


class LeadSeparator:
    """Separates the names in the cells of one table."""

    def __init__(self, columns: Sequence[Sequence[Cell]]) -> None:
        """Take the cells of its columns of leads and partners."""
        self._parts: dict[str, list[list[str]]] = {}
        for cells in columns:
            lines = (line for cell in cells for block in cell.blocks for line in block.lines)
            width = max((line.box.width for line in lines), default=0.0)  # the column has at least this much room
            self._parts |= {cell.text: _split_at_deliberate_breaks(cell, width) for cell in cells}
        self._names = {" ".join(part) for parts in self._parts.values() for part in parts}

    def separate(self, text: str, cell: Cell) -> str:
        """Put a semicolon between the names in a text, which is the `separated_text` of a cell."""
        names = [name for part in self._parts.get(cell.text, ()) for name in self._known_names(part)]
        for above, below in pairwise(names):
            text = text.replace(f"{above} {below}", f"{above}; {below}", 1)
        return text

    def _known_names(self, lines: Sequence[str]) -> Iterator[str]:
        """Split lines between two names that the table prints elsewhere, or between one and a last acronym."""
        start = 0
        for index in range(1, len(lines)):
            above = " ".join(lines[start:index])
            below = (" ".join(lines[index : index + length]) for length in range(1, MAX_NAME_LINES + 1))
            is_acronym = index == len(lines) - 1 and lines[index].isupper() and not above.isupper()
            if above in self._names and _may_separate(above, lines[index]) and (is_acronym or self._names & {*below}):
                yield above
                start = index
        yield " ".join(lines[start:])


def _split_at_deliberate_breaks(cell: Cell, width: float) -> list[list[str]]:
    """The lines of a cell, in parts that end where wrapping does not explain the break."""
    parts: list[list[str]] = []
    for text, is_deliberate in _lines(cell, width):
        if not parts or (is_deliberate and _may_separate(" ".join(parts[-1]), text)):
            parts.append([])
        parts[-1].append(text)
    return parts


def _lines(cell: Cell, width: float) -> Iterator[tuple[str, bool]]:
    """Each line of a cell, and whether the break before it is deliberate. A converter's "<br>" may be any break."""
    above: Line | None = None
    for block in cell.blocks:
        starts_paragraph = bool(block.tag) and not block.after_line_break
        if not block.lines:
            yield block.text, starts_paragraph
        for line in block.lines:
            if above is None:
                yield line.text, False
            elif line is block.lines[0] and starts_paragraph and line.page == above.page:
                yield line.text, True
            else:
                yield line.text, _first_word_fits(line, block, width - above.box.width)
            above = line


def _first_word_fits(line: Line, block: Block, room: float) -> bool:
    style = block.style
    if style is None or style.font == GRID_FONT:
        return False
    word = line.text.partition(" ")[0]
    return style.size * (length_of(word, style.font, style.bold) + SPARE_EMS) < room


def _may_separate(above: str, below: str) -> bool:
    """Whether one text can end a name and the next can start one, with no punctuation between them yet."""
    is_complete = (above[-1:].isalnum() or above.endswith(")")) and not ends_mid_phrase(above)
    return is_complete and below[:1].isupper() and above.count("(") <= above.count(")")
