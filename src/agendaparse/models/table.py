"""A printed table that is not a RAG table or a work plan."""

from __future__ import annotations

from typing import TYPE_CHECKING

from pydantic import Field

from agendaparse.models.common import Evidence, MarkdownMixin, Record
from agendaparse.utils.extras import import_pandas

if TYPE_CHECKING:
    import pandas as pd


class Table(MarkdownMixin, Record):
    """A table as printed. One that runs over several pages is joined."""

    title: str | None = Field(default=None, description="Caption or nearest heading, or null.")
    columns: tuple[str, ...] = Field(
        default=(), description="Header texts in order; a column with no text or colour is left out."
    )
    rows: tuple[tuple[str, ...], ...] = Field(
        default=(), description="Rows of cell text; an empty cell is an empty string."
    )
    notes: str | None = Field(default=None, description="Unit or footnote, not the caption, or null.")
    colours: tuple[tuple[str | None, ...], ...] = Field(
        default=(),
        description="For each cell of `rows`, the colour of its fill or mark ('red'), or null. Empty if none has one.",
    )
    from_picture: bool = Field(default=False, description="True if OCR read it from a pasted picture.")
    exempt: bool = Field(default=False, description="True in an exempt section or in private business.")
    where: Evidence = ()

    def to_records(self) -> list[dict[str, str]]:
        """Turn each row into a dictionary.

        A column without header is called "column 2" after its position. A repeated header gets its position too
        ("Budget", "Budget (column 4)"), so that no cell is lost.

        Returns:
            One dictionary per row, column → cell text, in printed order.
        """
        names = self._column_names()
        return [dict(zip(names, row, strict=False)) for row in self.rows]

    def to_frame(self, *, totals: bool = True) -> pd.DataFrame:
        """Turn the rows into a pandas data frame, with numeric columns as numbers.

        A column is numeric if every cell is a number, or is NaN: empty, a dash, "n/a" or "tbc". Brackets mean a
        negative number. A column that mixes scales, such as "£500k" and "£1.2m", is converted to pounds. All other
        columns keep their text, and so do references such as "1.10" and "000412".

        Args:
            totals: False leaves out the printed totals and balances, which `is_total` marks in `table_cells`. The
                index still gives each row's position in `rows`.

        Returns:
            A frame with the column names of `to_records`. `frame.attrs["units"]` has the unit of each column for which
            one is known: "£", "£000", "£m", "£bn" or "%". The numbers are not multiplied by it.

        Raises:
            ImportError: pandas is not installed.
        """
        from agendaparse.grammar.tables.figures import read_figures
        from agendaparse.grammar.tables.money_columns import read_money

        pandas = import_pandas()
        frame = pandas.DataFrame.from_records(self.to_records(), columns=self._column_names())
        units: dict[str, str] = {}
        columns = read_figures(self.columns, self.rows, (self.title, self.notes))
        for name, column in zip(frame.columns, columns, strict=False):
            if column.is_numeric:
                numbers = [amount.number if amount else None for amount in column.amounts]
                frame[name] = pandas.Series(numbers, dtype="float64")
                if column.unit:
                    units[name] = column.unit
        if not totals:
            money = read_money(self.columns, self.rows, (self.title, self.notes))
            frame = frame.drop(index=[index for index, cells in enumerate(money) if any(cell.total for cell in cells)])
        frame.attrs["units"] = units
        return frame

    def _column_names(self) -> list[str]:
        """A unique name for each column."""
        names: list[str] = []
        for position in range(1, max([len(self.columns), *map(len, self.rows)]) + 1):
            header = self.columns[position - 1] if position <= len(self.columns) else ""
            name = header or f"column {position}"
            names.append(f"{name} (column {position})" if name in names else name)
        return names
