"""Keep apart the leads or partners that a cell prints on separate lines: "Fire Service; Parks".

A line break separates two names if it ends a paragraph, or if the next word would have fitted on the line. In a narrow
column hardly any word fits, so a break also counts if the table prints the names on both sides of it elsewhere.
Without geometry the column's width is a guess, which is not enough to part two single words: "Jane<br>Smith".
"""

from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple

from agendaparse.document import Block, Cell
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.line_breaks import ends_mid_phrase
from agendaparse.grammar.names.titles import CLLR, COMMON_HONORIFIC
from agendaparse.grammar.text_widths import GRID_FONT, length_of
from agendaparse.utils.grouping import group_by

SPARE_EMS = 0.6  # beyond the width of a word: a space, and the error of estimating it
ASSUMED_FONT = "Arial"
MAX_NAME_LINES = 4
WIDTH_STEP_PT = 4.0  # to which the widths of cells are rounded

_ONE_WORD = regex.compile(rf"(?:(?:{COMMON_HONORIFIC}|{CLLR})\.? )?(?!\p{{Lu}}{{2}})\S+")


class _CellLine(NamedTuple):
    """A line of a cell. Widths are in points or, without geometry, in ems."""

    text: str
    page: int | None
    width: float
    first_word_width: float
    starts_paragraph: bool = False
    is_measured: bool = False


class LeadSeparator:
    """Separates the names in the cells of one table."""

    def __init__(self, columns: Sequence[Sequence[Cell]]) -> None:
        """Split each cell at the line breaks that wrapping does not explain, and collect the names that result.

        "Parks" above "Fire Service" is two names if "Fire" would have fitted after "Parks". The widest line in the
        column's cells of the same width shows how much fits.

        Args:
            columns: The cells of each column that names leads or partners.
        """
        self._parts: dict[str, list[list[str]]] = {}
        equally_wide = (cells for column in columns for cells in group_by(column, _width_class).values())
        for cells in equally_wide:
            lines = {cell.text: [line for block in cell.blocks for line in _lines(block)] for cell in cells}
            room = max((line.width for own in lines.values() for line in own), default=0.0)
            self._parts |= {text: _split_at_deliberate_breaks(own, room) for text, own in lines.items()}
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


def _width_class(cell: Cell) -> tuple[int, int | None]:
    """What cells of one width share, as each part of a table may have its own. A box around the text is no width."""
    lines = [line for block in cell.blocks for line in block.lines]
    if cell.box is None or any(line.box.x0 <= cell.box.x0 for line in lines):
        return cell.colspan, None
    return cell.colspan, round(cell.box.width / WIDTH_STEP_PT)


def _split_at_deliberate_breaks(lines: Sequence[_CellLine], room: float) -> list[list[str]]:
    """A cell's lines, split where wrapping does not explain the break. `room` is its column's widest line."""
    parts = [[line.text] for line in lines[:1]]
    for above, line in pairwise(lines):
        fits = above.width + line.first_word_width < room
        is_deliberate = line.starts_paragraph or (fits and (line.is_measured or not _may_be_one_name(above, line)))
        if is_deliberate and above.page == line.page and _may_separate(" ".join(parts[-1]), line.text):
            parts.append([])
        parts[-1].append(line.text)
    return parts


def _may_be_one_name(above: _CellLine, below: _CellLine) -> bool:
    """Whether each line is one word, apart from a title such as "Cllr", and neither is an acronym."""
    return all(_ONE_WORD.fullmatch(line.text) for line in (above, below))


def _lines(block: Block) -> Iterator[_CellLine]:
    """The lines of a block. Without geometry it may not be a paragraph, as converters end every line with "<br>"."""
    style = block.style
    if not block.lines or style is None or style.font == GRID_FONT:
        for text in [line.text for line in block.lines] or [block.text]:
            yield _CellLine(text, block.first_page, length_of(text, ASSUMED_FONT, False), _first_word_ems(text))
        return
    for index, line in enumerate(block.lines):
        first_word = style.size * _first_word_ems(line.text, style.font, bold=style.bold)
        starts_paragraph = index == 0 and bool(block.tag)
        yield _CellLine(line.text, line.page, line.box.width, first_word, starts_paragraph, is_measured=True)


def _first_word_ems(text: str, font: str = ASSUMED_FONT, *, bold: bool = False) -> float:
    return length_of(text.partition(" ")[0], font, bold) + SPARE_EMS


def _may_separate(above: str, below: str) -> bool:
    """Whether one text can end a name and the next can start one, with no punctuation between them yet."""
    is_complete = (above[-1:].isalnum() or above.endswith(")")) and not ends_mid_phrase(above)
    return is_complete and below[:1].isupper() and above.count("(") <= above.count(")")
