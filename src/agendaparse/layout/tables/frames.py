"""Take tables out of a frame: a table that only positions a paper's text, and has its real tables inside its cells.

A form stays a table, and is followed by the tables of figures that were in its cells.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import groupby

from agendaparse.document import Tag
from agendaparse.grammar.tables.cell_numbers import is_figure
from agendaparse.layout.labels import is_label
from agendaparse.layout.tables.tagged_cells import RunsAt, tagged_rows
from agendaparse.layout.tagged import tables_in
from agendaparse.layout.wording import Wording

MIN_ROWS_OF_FIGURES = 2

_Row = tuple[list[Tag], bool]  # its cells, and whether it is in the table's THead


def open_frames(tag: Tag, runs_at: RunsAt, wording: Wording) -> None:
    """Turn each frame at or below an element into a group of paragraphs and tables. The tree is changed."""
    if tag.role == "Table":
        rows = list(tagged_rows(tag))
        framing = {id(cells) for cells, _ in rows if _frames_table(cells, rows, runs_at)}
        if framing:
            tag.children = [*_parts(rows, framing, runs_at)]
        elif inner := _take_inner_tables(rows, runs_at, wording):
            tag.children = [replace(tag), *inner]
        else:
            return
        tag.role = "Div"
    for child in tag.children:
        if isinstance(child, Tag):
            open_frames(child, runs_at, wording)


def _frames_table(cells: Sequence[Tag], rows: Sequence[_Row], runs_at: RunsAt) -> bool:
    """Whether a row is running text with a table in it.

    Among rows with several columns, an inner table of words may only lay out the fields of one record. A cell that runs
    over several pages is no such field.
    """
    inner = [table for table in tables_in(cells[-1]) if _has_columns(list(tagged_rows(table)))]
    if not inner or not _is_text(cells, runs_at):
        return False
    if not _has_columns(rows) or any(_has_figures(table, runs_at) for table in inner):
        return True
    return len(cells) == 1 and len({page for page, _ in cells[0].leaves()}) > 2


def _parts(rows: Sequence[_Row], framing: set[int], runs_at: RunsAt) -> Iterator[Tag]:
    """The text of the rows around each inner table, and a table for the other rows, such as a title block."""
    stretches = (list(group) for _, group in groupby(rows, lambda row: _is_text(row[0], runs_at)))
    for is_frame, group in groupby(stretches, lambda stretch: any(id(cells) in framing for cells, _ in stretch)):
        members = [row for stretch in group for row in stretch]
        if is_frame:
            yield from (Tag("Div", cell.children) for cells, _ in members for cell in cells)
        else:
            parts = (Tag("THead" if is_header else "TBody", [Tag("TR", [*cells])]) for cells, is_header in members)
            yield Tag("Table", [*parts])


def _take_inner_tables(rows: Sequence[_Row], runs_at: RunsAt, wording: Wording) -> list[Tag]:
    """Remove the tables of figures from the cells of a form, and return them."""
    found = []
    for cells, _ in rows:
        for column, answer in enumerate(cells[1:], 1):
            for inner in list(tables_in(answer)):
                label = " ".join(_text(cell, runs_at) for cell in cells[:column]).strip()
                texts = ([_text(cell, runs_at) for cell in row] for row, _ in tagged_rows(inner))
                if wording.is_table_in_form(label, _text(answer, runs_at), texts):
                    found.append(replace(inner))
                    inner.role = "Div"
                    inner.children = []
    return found


def _is_text(cells: Sequence[Tag], runs_at: RunsAt) -> bool:
    """Whether a row has one cell, or one beside the place for a paragraph's number."""
    if len(cells) != 2:
        return len(cells) == 1
    number = _text(cells[0], runs_at)
    return not number or is_label(number)


def _has_columns(rows: Sequence[_Row]) -> bool:
    return any(len(cells) > 1 for cells, _ in rows)


def _has_figures(table: Tag, runs_at: RunsAt) -> bool:
    rows = (cells for cells, _ in tagged_rows(table))
    return sum(any(is_figure(_text(cell, runs_at)) for cell in cells[1:]) for cells in rows) >= MIN_ROWS_OF_FIGURES


def _text(cell: Tag, runs_at: RunsAt) -> str:
    return "".join(run.text for leaf in cell.leaves() for run in runs_at(leaf)).strip()
