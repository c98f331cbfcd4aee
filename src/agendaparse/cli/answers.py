"""Print query results: as a table if it fits the terminal, else one record after another."""

from collections.abc import Iterable, Sequence

from rich.console import Console
from rich.markup import escape
from rich.rule import Rule
from rich.table import Table
from rich.text import Text

from agendaparse.display.console import escape_controls
from agendaparse.tabular.cells import flat

MIN_COLUMN_CHARS = 16  # narrower columns break too many words


def print_rows(columns: Sequence[str], rows: Iterable[Sequence[object]], console: Console) -> None:
    """Print rows.

    Args:
        columns: Names of the columns.
        rows: The rows.
        console: Where to print.
    """
    cells = [["" if value is None else escape_controls(str(flat(value))) for value in row] for row in rows]
    widths = [max(map(len, column)) for column in zip(columns, *cells, strict=True)]
    if sum(min(width, MIN_COLUMN_CHARS) + 3 for width in widths) + 1 <= console.width:
        console.print(_table(columns, cells))
        return
    for number, row in enumerate(cells, 1):
        console.print(Rule(escape(f"{number} of {len(cells)}"), align="left"))
        console.print(_record(columns, row))


def _table(columns: Sequence[str], cells: Iterable[Sequence[str]]) -> Table:
    table = Table()
    for column in columns:
        table.add_column(Text(column), overflow="fold")
    for row in cells:
        table.add_row(*map(Text, row))
    return table


def _record(columns: Sequence[str], row: Sequence[str]) -> Table:
    """One row with a line for each column that is not empty."""
    table = Table.grid(padding=(0, 2, 0, 0))
    table.add_column(style="bold", max_width=28, overflow="fold")
    table.add_column(overflow="fold")
    for column, cell in zip(columns, row, strict=True):
        if cell:
            table.add_row(Text(column), Text(cell))
    return table
