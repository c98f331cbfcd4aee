"""Follow the actions and indicators of RAG tables from period to period."""

from __future__ import annotations

import datetime as dt
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any

import pyarrow.compute as pc

from agendaparse.archive.filters import is_in
from agendaparse.archive.indicators import INDICATOR_COLUMNS, history_order, indicator_ids
from agendaparse.archive.query.citations import from_row
from agendaparse.archive.query.exempt_rows import exempt_rows
from agendaparse.archive.query.rows import Row, grouped
from agendaparse.archive.query.stored_files import PackFile
from agendaparse.archive.query.tables import TableReader, Tables, cited_files
from agendaparse.display.plots import plot_indicator
from agendaparse.errors import UsageError
from agendaparse.matching.indicators import ref_key
from agendaparse.matching.titles import terms_of, words_only
from agendaparse.models import Quantity
from agendaparse.models.citation import Citation
from agendaparse.models.lists import RecordList, Result
from agendaparse.models.values import FIGURE_COLUMNS, end_date, figure, figure_columns
from agendaparse.tabular.definitions.schema import TABLES
from agendaparse.tabular.field_frames import field_rows, frame_columns
from agendaparse.tabular.frames import frame_of_rows

if TYPE_CHECKING:
    import pandas as pd
    from matplotlib.axes import Axes


@dataclass(frozen=True, slots=True)
class RagPoint(Result):
    """The status of an action in one period.

    Attributes:
        date: Date of the meeting it was reported to.
        period: Period as printed.
        title: Its title as printed then.
        status: Normalised status.
        status_raw: Status as printed.
        previous_status: Status of the period before, as this report gives it.
        direction: Direction as this report gives it.
        target: Target as printed.
        actual: Result as printed.
        due: When it was due, as printed.
        lead: Lead officer or body, as printed.
        commentary: Commentary, verbatim.
        citation: The page.
        as_at: The date that it reports on, by which a history is ordered.
        cells: The header and text of each column of its row.
        exempt: Whether its paper is exempt.
        from_picture: Whether OCR read its table from a pasted picture.
    """

    date: dt.date | None
    period: str | None
    title: str | None
    status: str | None
    status_raw: str | None
    previous_status: str | None
    direction: str | None
    target: str | None
    actual: str | None
    due: str | None
    lead: str | None
    commentary: str | None
    citation: Citation = field(compare=False)
    as_at: dt.date | None = field(default=None, compare=False)
    cells: Mapping[str, str] | None = field(default=None, compare=False, repr=False)
    exempt: bool = field(default=False, compare=False, repr=False)
    from_picture: bool = field(default=False, compare=False, repr=False)

    @property
    def due_date(self) -> dt.date | None:
        """The last day of `due`, as for `RagRow.due_date`."""
        return end_date(self.due)

    @property
    def target_value(self) -> Quantity | None:
        """`target` as a number, as for `RagRow.target_value`."""
        return figure(self.target, "target", self.cells or {})

    @property
    def actual_value(self) -> Quantity | None:
        """`actual` as a number, as for `RagRow.target_value`."""
        return figure(self.actual, "actual", self.cells or {})


@dataclass(frozen=True, slots=True)
class RagHistory(Result):
    """One action, measure or indicator of one council and committee.

    Attributes:
        council: Council.
        committee: Body reported to.
        ref: Reference, as last printed.
        points: Its status in each period, oldest first.
    """

    council: str | None
    committee: str | None
    ref: str | None
    points: tuple[RagPoint, ...]

    @property
    def title(self) -> str | None:
        """Title as last printed."""
        return self.points[-1].title

    @property
    def titles(self) -> tuple[str, ...]:
        """All wordings of the title, oldest first."""
        return tuple(dict.fromkeys(point.title for point in self.points if point.title))

    @property
    def changes(self) -> tuple[tuple[RagPoint, RagPoint], ...]:
        """The pairs of consecutive points whose statuses differ."""
        pairs = zip(self.points, self.points[1:], strict=False)
        return tuple((before, after) for before, after in pairs if before.status != after.status)

    def to_frame(self, *, brief: bool = True) -> pd.DataFrame:
        """Return a data frame with one row for each point. `brief=False` adds the figures as numbers, and the rest."""
        return RagHistories([self]).to_frame(brief=brief)

    def plot(self, ax: Axes | None = None) -> Axes:
        """Draw its results against its target, on `ax` or a new figure; see `display.plots.plot_indicator`."""
        return plot_indicator(self, ax)


class RagHistories(RecordList[RagHistory]):
    """A list of histories."""

    def __getitem__(self, index: Any) -> Any:
        """Return a history, or a slice that has the same kind of frame."""
        found = super().__getitem__(index)
        return RagHistories(found) if isinstance(index, slice) else found

    def to_frame(self, *, brief: bool = True) -> pd.DataFrame:  # type: ignore[override]
        """Return the points of all the histories as one data frame; see `RagHistory.to_frame`."""
        points = [(history, point) for history in self for point in history.points]
        columns, rows = field_rows(RagPoint, [point for _, point in points])
        for row, (history, point) in zip(rows, points, strict=True):
            row.update(ref=history.ref, committee=history.committee, council=history.council)
            row.update({} if brief else figure_columns(point.target_value, point.actual_value))
        further = {
            name: TABLES["rag_rows"].frame_columns[name] for name in ("ref", "committee", "council", *FIGURE_COLUMNS)
        }
        return frame_of_rows(rows, frame_columns(RagPoint, columns | further, brief=brief))


def find_histories(
    tables: Tables, ref: str | None, *, title: str | None, council: str | None, committee: str | None
) -> RagHistories:
    """Find the histories of the matching actions; see `Archive.rag_history`."""
    if not ref_key(ref) and not (title or "").strip():
        raise UsageError("A reference or a title is needed.", remedy='Pass ref="CS 3.1" or title="street lamps".')
    of_bodies = tables["rag_rows"].with_words("council", council).with_words("committee", committee)
    matching = of_bodies.with_words("title", title)
    if ref is not None:
        refs = [printed for printed in _distinct(matching, "ref") if ref_key(printed) == ref_key(ref)]
        matching = matching.filter(is_in("ref", refs) if refs else is_in("title", _titles_with(ref, matching)))
    rows = sorted(_rows_of_indicators(matching.rows("id", "indicator_id"), of_bodies), key=history_order)
    exempt = exempt_rows(tables.catalogue)
    rows = [row | {"exempt": exempt.has(row["id"])} for row in rows]
    files = cited_files(tables.catalogue, {row["pack"] for row in rows})
    histories = [_history(same, files) for same in grouped(rows, "indicator_id").values()]
    return RagHistories(sorted(histories, key=lambda history: -len(history.points)))


def _titles_with(words: str, table: TableReader) -> list[str]:
    """The titles that have some words, in the singular or plural, or as the starts of their own words."""
    terms = terms_of(words)
    titles = []
    if words_only(terms):  # a bare number can only be a reference
        titles += [title for title in _distinct(table, "title") if terms <= terms_of(title)]
    if not any(map(str.isdecimal, words)):  # an unknown "ENV 1" must not find "Environment calls in 10 days"
        titles += _distinct(table.with_words("title", words), "title")
    return titles


def _distinct(table: TableReader, column: str) -> list[str]:
    return list(pc.unique(table.to_arrow(column)[column].drop_null()).to_pylist())


def _rows_of_indicators(matches: list[Row], table: TableReader) -> list[Row]:
    """All rows of the indicators that some rows belong to, including those with another number or wording."""
    if all(row["indicator_id"] for row in matches):
        return table.filter(is_in("indicator_id", {row["indicator_id"] for row in matches})).rows()
    ids = indicator_ids(table.rows(*INDICATOR_COLUMNS))  # an earlier version wrote the rows, or a batch is running
    wanted = {ids[row["id"]] for row in matches}
    rows = table.filter(is_in("id", (row_id for row_id, indicator in ids.items() if indicator in wanted))).rows()
    return [row | {"indicator_id": ids[row["id"]]} for row in rows]


def _history(rows: list[Row], files: Mapping[str, PackFile]) -> RagHistory:
    points = []
    for row in rows:
        cells = {cell["column"]: cell["text"] for cell in row["cells"] or ()}
        points.append(from_row(RagPoint, row | {"cells": cells, "from_picture": bool(row["from_picture"])}, files))
    latest = rows[-1]
    return RagHistory(latest["council"], latest["committee"], latest["ref"], tuple(points))
