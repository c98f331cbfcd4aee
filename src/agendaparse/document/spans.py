"""Assign columns to table cells that have spans but no coordinates, as in HTML and structure trees."""


class Spans:
    """Places the cells of a table row by row, skipping columns that cells above span into."""

    def __init__(self) -> None:
        """Start above the first row."""
        self._below: dict[int, int] = {}  # column -> further rows that a cell above covers
        self.taken: set[int] = set()  # the columns of this row that cells above cover
        self._column = 0

    def begin_row(self) -> None:
        """Move to the next row."""
        self.taken = set(self._below)
        self._below = {column: left - 1 for column, left in self._below.items() if left > 1}
        self._column = 0

    def place(self, rowspan: int, colspan: int) -> int:
        """Return the column of the row's next cell, which has these spans."""
        while self._column in self.taken:
            self._column += 1
        column = self._column
        self._column += colspan
        if rowspan > 1:
            self._below.update(dict.fromkeys(range(column, self._column), rowspan - 1))
        return column
