"""Finish the result for tables that another library has read: their own names for columns, and the warnings."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from textwrap import shorten

from agendaparse.document import Table
from agendaparse.extractors.rag_tables.objections import Objection
from agendaparse.extractors.rag_tables.unrated import reason_for
from agendaparse.grammar.tables.columns import column_role, names_rag
from agendaparse.grammar.tables.status import has_words
from agendaparse.grammar.text import folded_words
from agendaparse.models import AgendaPack, Diagnostic, RagRow, RagTable
from agendaparse.models.lists import RecordTuple
from agendaparse.pipeline.single_part import warnings_about
from agendaparse.readers.grids.cells import is_rating, own_text, texts_in
from agendaparse.readers.grids.continuations import GivenTable
from agendaparse.readers.grids.doubtful_cells import DoubtfulCell
from agendaparse.readers.grids.html import cells_by_row
from agendaparse.utils.grouping import group_by, group_pairs

MAX_NAMED = 10  # tables or cells in one message
MAX_ROW_CHARS = 40  # that name a row in a message
END_WORDS = 4  # that identify a title whose reference was split off, or whose second half is on the next page

_GIVE_FILE = "If they are colours or icons, give the PDF or Word file itself."
_NO_WORDS = f"no statuses in words, such as 'Red' or 'On track'. {_GIVE_FILE}"
_UNKNOWN_WORDS = "a column for the status, but none of its words is a known one. Add them to a profile's `[statuses]`."
_NO_HEADER = (
    "no column of statuses in words under a header, because no header was found. "
    "Put one such as 'Action | Status' above the rows, or pass them directly after the table that they continue."
)
_NO_COLUMN = (
    "words for a status, but no column in which enough of them rate the rows. "
    "To read a column as the status, name its header in a profile's `[rag_columns]`."
)
_FILLED = "None was read as merged with the cell above, whose value it got, because its row starts with None"
_LEFT_EMPTY = "None was read as empty, although it may be merged with the cell above"
_SHOW_MERGED = 'From pdfplumber, pass `find_tables()`, which shows the merged cells. In your own rows, use "" for None.'


def with_given_names(found: RecordTuple[RagTable], tables: Sequence[GivenTable]) -> RecordTuple[RagTable]:
    """The tables with the caller's names for their columns, such as "rag_status", which were read with spaces."""
    names = {read: given for table in tables for read, given in table.first.renamed}
    if not names:
        return found
    renamed = []
    for table in found:
        columns = tuple(names.get(column, column) for column in table.columns)
        rows: RecordTuple[RagRow] = RecordTuple.of(RagRow, (_renamed_row(row, names) for row in table.rows))
        renamed.append(table.model_copy(update={"columns": columns, "rows": rows}))
    return RecordTuple.of(RagTable, renamed)


def _renamed_row(row: RagRow, names: Mapping[str, str]) -> RagRow:
    def renamed[T](values: Mapping[str, T]) -> dict[str, T]:
        return {names.get(name, name): value for name, value in values.items()}

    return RagRow.model_validate({**dict(row), "cells": renamed(row.cells), "ratings": renamed(row.ratings)})


def warnings_about_tables(pack: AgendaPack, tables: Sequence[GivenTable], *, is_only: bool) -> list[Diagnostic]:
    """The warnings about the result, and one for each cause of a table that gave no rows.

    `is_only` says that the caller gave one table, which needs no name.
    """
    without_rows = {table.number: table for table in _unread(pack, tables)}
    by_cause = group_pairs((_cause(table), table) for table in without_rows.values())
    replaced = {"nothing-recognised", "table-unclaimed"} if by_cause.keys() - {_NO_WORDS} else {"nothing-recognised"}
    if any(table.summary for table in pack.rag_tables):  # the totals were read after all
        by_cause.pop(_rejected(Objection.TOTALS), None)
    found = [warning for warning in warnings_about(pack, "rag_tables") if warning.code not in replaced]
    for cause, unread in by_cause.items():
        subject = "The table has" if is_only else _subject(unread)
        found.append(Diagnostic(code="nothing-recognised", message=f"{subject} {cause}", part="rag_tables"))
    found += _warnings_about_cells(
        [cell for table in tables if table.number not in without_rows for cell in table.doubtful]
    )
    if any(map(_may_have_top_grades, pack.rag_tables)):
        message = (
            "Every status of a table is 'A', which was read as amber. It may be the top grade of a scale instead. "
            "If the cells have colours, give the PDF or Word file itself."
        )
        found.append(Diagnostic(code="rag-column-uncertain", message=message, part="rag_tables"))
    return found


def _warnings_about_cells(cells: Sequence[DoubtfulCell]) -> Iterator[Diagnostic]:
    """A warning for the doubtful cells that were left empty, and one for those that were filled."""
    for is_filled, alike in group_by(cells, lambda cell: cell.is_filled).items():
        names = [f"{cell.column or 'a cell'} of {shorten(cell.row, MAX_ROW_CHARS)!r}" for cell in alike[:MAX_NAMED]]
        if len(alike) > MAX_NAMED:
            names.append(f"and {len(alike) - MAX_NAMED:,} more")
        message = f"{_FILLED if is_filled else _LEFT_EMPTY}: {', '.join(names)}. {_SHOW_MERGED}"
        yield Diagnostic(code="rag-column-uncertain", message=message, part="rag_tables")


def _unread(pack: AgendaPack, tables: Sequence[GivenTable]) -> Iterator[GivenTable]:
    """The tables that gave no rated row. Each title counts once, because two sheets may list the same measures."""
    rows = (row for table in pack.rag_tables for row in table.rows if row.status or row.status_raw or row.ratings)
    remaining = Counter(end for row in rows for end in _ends(row.title or row.ref or ""))
    for table in tables:
        printed = Counter(end for row in table.rows for text in texts_in(row) for end in _ends(text))
        used = printed & remaining
        remaining.subtract(used)
        if not used:
            yield table


def _ends(text: str) -> set[tuple[str, ...]]:
    """The first and the last words of a text, without numbers."""
    words = [word for word in folded_words(text) if word.isalpha()] or [text]
    return {tuple(words[:END_WORDS]), tuple(words[-END_WORDS:])}


def _cause(table: GivenTable) -> str:
    """Why a table gave no rows, in words that follow "The table has"."""
    header = table.first.header
    body = table.rows[0 if header is None else header + 1 :]
    if not any(is_rating(text) for row in body for text in texts_in(row)):
        names = [] if header is None else table.first.rows[header]
        columns = [n for n, name in enumerate(names) if column_role(own_text(name)) == "status"]
        has_other_words = any(has_words(own_text(row[n])) for row in body for n in columns)
        return _UNKNOWN_WORDS if has_other_words else _NO_WORDS
    cells = [cell for row in cells_by_row(table.rows, header) for cell in row]
    reason = reason_for(Table(cells, "source", given="start"))
    if reason not in (Objection.NO_COLUMN, Objection.HIGHLIGHTS):
        return _rejected(reason)
    return _NO_HEADER if header is None else _NO_COLUMN


def _rejected(reason: Objection) -> str:
    return f"statuses but no RAG rows, because {reason.value}."


def _subject(tables: Sequence[GivenTable]) -> str:
    """The start of a message: "Table 2 has", "Each of the tables 2, 'Costs' and 5 has"."""
    names = [repr(table.name or table.number) for table in tables]
    if len(names) == 1:
        return f"Table {names[0]} has"
    if len(names) > MAX_NAMED:
        names[MAX_NAMED - 1 :] = [f"{len(names) - MAX_NAMED + 1} more"]
    return f"Each of the tables {', '.join(names[:-1])} and {names[-1]} has"


def _may_have_top_grades(table: RagTable) -> bool:
    """Whether nothing shows that a table's "A" means amber: no other status, and no header that says "RAG"."""
    statuses = {(row.status_raw, row.status) for row in table.rows if row.status}
    return statuses == {("A", "amber")} and not any(map(names_rag, table.rows[0].cells))
