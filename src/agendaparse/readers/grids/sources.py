"""Recognise the tables of other libraries, and read their values with the cells that merged ones cover."""

from collections.abc import Iterable, Iterator, Mapping, Sequence, ValuesView
from itertools import pairwise
from typing import Any, Protocol

from agendaparse.errors import UsageError
from agendaparse.grammar.tables.columns import is_known_header
from agendaparse.readers.grids.cells import Cover, Grid, read_texts
from agendaparse.readers.grids.frames import extracted_rows, is_frame, is_from_pymupdf, rows_of_frame
from agendaparse.readers.grids.merged_cells import printed_rows
from agendaparse.readers.streams import is_stream

Values = Sequence[Sequence[object]]


class Frame(Protocol):
    """A pandas data frame."""

    def itertuples(self) -> Iterable[Any]:
        """Yield the rows."""


class PolarsFrame(Protocol):
    """A polars data frame."""

    def iter_rows(self) -> Iterable[Any]:
        """Yield the rows."""


class LazyFrame(Protocol):
    """A polars query, such as the result of `scan_csv`."""

    def collect_schema(self) -> object:
        """Return its columns."""


class CamelotTable(Protocol):
    """One of the tables that `camelot.read_pdf` returns."""

    @property
    def df(self) -> Frame:
        """Its cells."""


class PlumberTable(Protocol):
    """One of the tables that pdfplumber's `find_tables` returns."""

    def extract(self) -> Sequence[Sequence[object]]:
        """Return its rows."""


TableLike = Frame | PolarsFrame | LazyFrame | CamelotTable | PlumberTable | Sequence[Sequence[object]]
TablesLike = TableLike | Iterable[TableLike] | Mapping[Any, TableLike]


def grids_in(source: Any) -> list[Grid] | None:
    """Read a table, a list of tables, or a workbook's sheets by name. Return None for anything else, such as a file.

    Raises:
        UsageError: There is nothing in `source`, or a list has both tables and other things.
    """
    titled = _titled_tables(source)
    if titled is None:
        return None
    if any(is_from_pymupdf(table) for _, table in titled):
        titled = [(title, extracted_rows(table) if hasattr(table, "itertuples") else table) for title, table in titled]
    none_is_covered = any(_shows_covered_cells(table) for _, table in titled)
    values = ((title, _values_of(table, none_is_covered=none_is_covered)) for title, table in titled)
    return [Grid(printed_rows(read_texts(rows)), title) for title, rows in values]


def _titled_tables(source: Any) -> list[tuple[str, Any]] | None:
    if hasattr(source, "n") and hasattr(source, "export"):  # camelot's list, which may be empty
        return [("", table) for table in source]
    if getattr(source, "ndim", None) == 2 and hasattr(source, "tolist"):  # NumPy's array, as in `frame.values`
        source = list(map(tuple, source.tolist()))
    elif isinstance(source, Iterator | ValuesView) and not is_stream(source):
        source = list(source)
    if _is_table(source):
        return [("", source)]
    if isinstance(source, Mapping):
        titled = [(title if isinstance(title, str) else "", table) for title, table in source.items()]
    elif isinstance(source, list | tuple):
        titled = [("", table) for table in source if table is not None]  # pdfplumber's result for a page without one
    elif source is None:
        titled = []
    else:
        return None
    if not titled:
        raise UsageError(
            "There is nothing to read, because no table was given, and no file or text.",
            remedy="pdfplumber returns None or [] for a page without a table, so skip such a page. "
            'For a document, call extract_rag_tables("pack.pdf") or extract_rag_tables(text=string).',
        )
    others = [table for _, table in titled if not _is_table(table)]
    if len(others) == len(titled):
        return None
    if others:
        raise UsageError(
            f"A table cannot be read from this {type(others[0]).__name__}.",
            remedy="Give either files or tables. A table is a data frame or a list of rows, each a list of cells.",
        )
    return titled


def _is_table(source: object) -> bool:
    if isinstance(source, list | tuple):
        return bool(source) and all(map(_is_row, source))
    return is_frame(source) or is_frame(getattr(source, "df", None)) or _is_plumber_table(source)


def _is_row(row: object) -> bool:
    return isinstance(row, list | tuple) and not any(isinstance(cell, list | tuple) for cell in row)


def _is_plumber_table(source: object) -> bool:
    return hasattr(source, "extract") and hasattr(source, "cells")


def _has_plumber_form(table: object) -> bool:
    """Whether a table is like the rows that pdfplumber extracts: lists of one length, with only strings and None.

    Each of its rows starts a cell, whereas the blank row of a sheet has only None.
    """
    if not isinstance(table, list) or not all(isinstance(row, list) and len(row) == len(table[0]) for row in table):
        return False
    if any(all(cell is None for cell in row) for row in table):
        return False
    return all(cell is None or isinstance(cell, str) for row in table for cell in row)


def _shows_covered_cells(table: Any) -> bool:
    """Whether None means a covered cell in some rows, as it does for pdfplumber. Elsewhere it means an empty one.

    It does if empty cells are "", or if None is beside a heading in a table with wrapped lines.
    """
    if not _has_plumber_form(table):
        return False
    if any("" in row for row in table):
        return True
    has_heading = any(len(row) > 2 and row[0] and set(row[1:]) == {None} for row in table)
    return has_heading and any("\n" in cell for row in table for cell in row if cell)


def _with_covers(rows: Values, *, none_is_covered: bool) -> Values:
    """Mark the covered cells in rows like pdfplumber's.

    If nothing else shows that None means one, a None in the first column does, but only for its own row and the header.
    """
    header, *body = rows
    has_merged_start = header[0] is not None and any(row[0] is None for row in body)
    marked: list[Sequence[object]] = []
    for row in rows:
        is_merged = none_is_covered or (has_merged_start and (row is header or row[0] is None))
        marked.append([Cover.UNKNOWN if is_merged and cell is None else cell for cell in row])
    return marked


def _values_of(table: Any, *, none_is_covered: bool) -> Values:
    if isinstance(table, list | tuple):
        return _with_covers(table, none_is_covered=none_is_covered) if _has_plumber_form(table) else table
    if is_frame(table):
        return rows_of_frame(table)
    if _is_plumber_table(table):
        return _plumber_values(table)
    return _camelot_values(table)


def _plumber_values(table: Any) -> Values:
    """The texts of pdfplumber's table. Its boxes show from which side a cell is covered."""
    values: list[list[object]] = []
    bottoms: dict[int, float] = {}  # of the last cell that started in each column
    for row, texts in zip(table.rows, table.extract(), strict=True):
        top = row.bbox[1]
        values.append([])
        for column, (box, text) in enumerate(zip(row.cells, texts, strict=True)):
            if box is None:
                values[-1].append(Cover.ABOVE if bottoms.get(column, top) > top else Cover.LEFT)
            else:
                values[-1].append(text)
                bottoms[column] = box[3]
    return values


def _camelot_values(table: Any) -> Values:
    """The texts of camelot's table. Where it follows the rules, an empty cell that lacks one is covered."""
    has_own_shape = getattr(table, "shape", None) == table.df.shape  # a caller may have edited the frame
    if getattr(table, "flavor", None) != "lattice" or not has_own_shape:
        return rows_of_frame(table.df)
    rows = zip(table.cells, table.df.itertuples(index=False, name=None), strict=True)
    return [_with_headers_apart([text or _cover_of(cell) for cell, text in zip(*row, strict=True)]) for row in rows]


def _with_headers_apart(row: list[object]) -> list[object]:
    """Separate two headers that camelot has put in one cell, beside an empty one: "Status  Comments" and ""."""
    for column, pair in enumerate(pairwise(row)):
        texts = [cell for cell in pair if isinstance(cell, str)]
        names = "".join(texts).split("  ") if len(texts) == 2 and "" in texts else []
        if len(names) == 2 and all(map(is_known_header, names)):
            return [*row[:column], *names, *row[column + 2 :]]
    return row


def _cover_of(cell: Any) -> Cover | str:
    if not cell.left and cell.top:
        return Cover.LEFT
    return "" if cell.top else Cover.ABOVE
