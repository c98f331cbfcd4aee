"""Join the rows of one record: a row for each stage of a risk, or a name in a row above its values."""

from __future__ import annotations

from dataclasses import replace

from agendaparse.document import Block, Cell
from agendaparse.extractors.common.printed_tables import BodyRow, TableHeader, has_content
from agendaparse.extractors.rag_tables.objections import STAGE_OF_RISK
from agendaparse.extractors.rag_tables.rows import HeadedRows
from agendaparse.grammar.tables.columns import column_role
from agendaparse.grammar.tables.status import has_words, read_status
from agendaparse.utils.grouping import group_consecutive


def pivot_stages(header: TableHeader, rows: list[BodyRow]) -> HeadedRows | None:
    """Make one row of each set labelled "Inherent" and "Residual", with new columns for the scores of each stage."""
    width = len(header.columns)
    label = next((n for n in range(1, width) if all(STAGE_OF_RISK.fullmatch(row.text(n)) for row in rows)), None)
    stages = list(dict.fromkeys(row.text(label) for row in rows))
    if label is None or len(stages) < 2:
        return None
    sets = group_consecutive(rows, lambda group, row: all(row.text(n) in ("", group[0].text(n)) for n in range(label)))
    if len(sets) == len(rows):
        return None
    scores = [n for n in range(label + 1, width) if column_role(header.columns[n]) in (None, "status")]
    added = {pair: n for n, pair in enumerate(((stage, score) for stage in stages for score in scores), width)}
    joined = []
    for one in sets:
        cells = {
            added.get((row.text(label), n), n): cell
            for row in reversed(one)
            for n, cell in row.cells.items()
            if n != label and has_content(cell)
        }
        joined.append(BodyRow(cells, [cell for row in one for cell in row.own], one[0].group))
    kept = ("" if n == label or n in scores else name for n, name in enumerate(header.columns))
    return header._replace(columns=(*kept, *(f"{stage} {header.columns[n]}" for stage, n in added))), joined


def titles_from_groups(header: TableHeader, rows: list[BodyRow]) -> HeadedRows | None:
    """Make the heading row above each row its title, if no column has one."""
    if len(rows) < 2 or len({row.group for row in rows if row.group}) < len(rows):
        return None
    unexplained = [n for n, name in enumerate(header.columns) if column_role(name) in (None, "title", "group")]
    if any(has_words(rows[0].text(n)) and not read_status(rows[0].text(n)) for n in unexplained):
        return None
    titled = []
    for number, row in enumerate(rows):
        title = Cell(number, 0, [Block(text=row.group or "")])
        titled.append(replace(row, cells={0: title} | {n + 1: cell for n, cell in row.cells.items()}, group=None))
    return header._replace(columns=("Title", *header.columns)), titled
