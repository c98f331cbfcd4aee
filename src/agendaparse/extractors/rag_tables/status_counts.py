"""Printed totals by status, and the RAG table that they count."""

from collections.abc import Sequence
from typing import NamedTuple

from agendaparse.document import Cell, Table
from agendaparse.extractors.rag_tables.cell_status import directions, read_cell
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.tables.typed_totals import heads_key
from agendaparse.grammar.text import folded_words
from agendaparse.grammar.values import parse_int

_COUNT = regex.compile(r"(\d{1,4})\s*(?:\(\s*\d+(?:\.\d+)?\s*%\s*\))?")
_NIL = regex.compile(r"[-–—]|nil|none|zero|", regex.IGNORECASE)
_STOP_WORDS = frozenset("the and of kpi kpis indicators measures actions performance total totals summary".split())
MAX_ROWS = 40
MAX_COLUMNS = 14
MAX_LABEL = 60  # characters


class Totals(NamedTuple):
    """Counts by status or direction as printed, with the label of what is counted, if there is one."""

    label: str | None
    counts: dict[str, int]

    def match_title(self, title: str) -> bool:
        """Whether they count the table with this title: the label or the title has all the words of the other."""
        in_label = _significant_words(self.label or "")
        in_title = _significant_words(title)
        return bool(in_label and in_title) and (in_label <= in_title or in_title <= in_label)


def read_totals(table: Table) -> list[Totals]:
    """The totals in a table whose first column, or whose header, lists the statuses."""
    if not 2 <= table.width <= MAX_COLUMNS or not 2 <= len(table.rows) <= MAX_ROWS:
        return []
    if not any(_COUNT.fullmatch(cell.text) for cell in table.cells):
        return []
    across = [[Cell(0, 0)] * table.width for _ in table.rows]
    for cell in table.cells:
        across[cell.row][cell.column] = cell
    down = _counted(list(zip(*across, strict=True)))
    if not down:
        return _counted(across)
    if heads_key([cell.text for cell in across[0]]):
        return []
    return [Totals(None, down[-1].counts)]  # the last of several years


def _counted(lines: Sequence[Sequence[Cell]]) -> list[Totals]:
    """The counts in the lines below one that names statuses."""
    for top, labels in enumerate(lines[:2]):
        if not any(_count(cell) is not None for line in lines[top + 1 : top + 2] for cell in line):
            continue
        names = {index: name for index, cell in enumerate(labels) if (name := _status_name(cell)) is not None}
        if len(names) < 2 or len({*names.values()}) < len(names):
            continue
        if any(len(cell.text) == 1 and cell.text.isalpha() and n not in names for n, cell in enumerate(labels)):
            continue  # "A" and "G" among other letters are bands or grades
        found: list[Totals] = []
        for line in lines[top + 1 :]:
            counts = {name: number for index, name in names.items() if (number := _count(line[index])) is not None}
            if len(counts) < len(names):
                break
            if any(line[index].text for index in names):
                label = line[0].text if 0 not in names else ""
                found.append(Totals(label or None, counts))
        return found
    return []


def _status_name(cell: Cell) -> str | None:
    """The status or direction that a label of totals names."""
    if len(cell.text) > MAX_LABEL or (cell.text[:1].isdecimal() and not cell.drawings):
        return None
    reading = read_cell(cell)
    if reading is not None and (reading.source == "text" or (not cell.text and reading.status != "grey")):
        return reading.status
    return next(iter(directions(cell).values()), None)


def _count(cell: Cell) -> int | None:
    """The number in a cell of totals; an empty cell is zero."""
    if _NIL.fullmatch(cell.text):
        return 0
    match = _COUNT.fullmatch(cell.text)
    return parse_int(match[1]) if match else None


def _significant_words(text: str) -> set[str]:
    return {*folded_words(text)} - _STOP_WORDS
