"""Tables that report red, amber and green status."""

from __future__ import annotations

import datetime as dt
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from typing import TYPE_CHECKING, Annotated, Literal, Self, get_args

from pydantic import AfterValidator, Field

from agendaparse.errors import UsageError
from agendaparse.grammar.numbers.quantity import Quantity
from agendaparse.models.common import CountMap, Evidence, FrozenMap, MarkdownMixin, Record, TextMap
from agendaparse.models.context.parents import WithParent
from agendaparse.models.lists import EMPTY, Records, RecordTuple, WithRecordTuples
from agendaparse.models.methods import deferred
from agendaparse.models.values import end_date, figure

if TYPE_CHECKING:
    import pandas as pd
    from matplotlib.axes import Axes

RagStatus = Literal["red", "amber", "green", "blue", "grey", "complete", "not_started", "missing"]
"""Status of a row, normalised; `missing` is a status reported as missing, not one that was not found."""

StatusSource = Literal["text", "colour", "icon"]
"""What a status was read from."""

Direction = Literal["improving", "stable", "worsening"]
"""Direction of travel."""

_ROW_CELLS = "_row_cells"


class StatusCounts(dict[RagStatus | None, int]):
    """The number of rows of each status. Unlike a `Counter`, it prints as a dictionary and rejects a misspelt key."""

    def __missing__(self, status: RagStatus | None) -> int:
        """Return 0 for a status that no row has."""
        if status is not None and status not in get_args(RagStatus):
            raise KeyError(status)
        return 0


class RagPeriod(Record, WithParent):
    """The figures and status of a row for one of several periods printed side by side."""

    period: str = Field(description="The period as the column header prints it ('Q1 2031/32').")
    actual: str | None = Field(default=None, description="Result for the period, as printed, or null.")
    target: str | None = Field(default=None, description="Target printed for this period, or null.")
    status: RagStatus | None = Field(default=None, description="Status for the period, normalised, or null.")
    where: Evidence = ()

    @property
    def period_end(self) -> dt.date | None:
        """The last day of `period`, as for `RagTable.period_end`."""
        return end_date(self.period)

    @property
    def target_value(self) -> Quantity | None:
        """`target` as a number, as for `RagRow.target_value`."""
        return figure(self.target, "target", vars(self).get(_ROW_CELLS, {}))

    @property
    def actual_value(self) -> Quantity | None:
        """`actual` as a number, as for `RagRow.target_value`."""
        return figure(self.actual, "actual", vars(self).get(_ROW_CELLS, {}))

    def _in_row(self, cells: Mapping[str, str]) -> Self:
        """Take the cells of a row. A period that has others is copied, so that its own row is not changed."""
        period = self if vars(self).get(_ROW_CELLS, cells) == cells else self.model_copy()
        vars(period)[_ROW_CELLS] = cells
        return period


class RagRow(Record, WithParent, WithRecordTuples):
    """One action, measure or indicator and its status."""

    ref: str | None = Field(default=None, description="Reference ('CS 1.1'), corrected if mistyped, or null.")
    ref_raw: str | None = Field(
        default=None, description="The reference exactly as printed, or null when none is printed."
    )
    group: str | None = Field(default=None, description="Heading row of its group, or null.")
    title: str | None = Field(default=None, description="The action, measure or indicator, verbatim.")
    status: RagStatus | None = Field(default=None, description="Status, normalised; null when not found.")
    status_raw: str | None = Field(default=None, description="Printed word of the status, or null.")
    status_source: StatusSource | None = Field(default=None, description="What the status was read from.")
    previous_status: RagStatus | None = Field(default=None, description="Status in the previous period, or null.")
    direction: Direction | None = Field(default=None, description="Direction of travel, or null.")
    due: str | None = Field(default=None, description="When it is due, as printed ('March 2020'), or null.")
    lead: str | None = Field(default=None, description="Lead officer or body, as printed, or null.")
    partners: str | None = Field(default=None, description="Partners, as printed, or null.")
    target: str | None = Field(default=None, description="Target with its unit, as printed, or null.")
    tolerance: str | None = Field(
        default=None, description="Floor, threshold or tolerance printed with the target ('90%', '±5%'), or null."
    )
    actual: str | None = Field(default=None, description="Latest result with its unit, as printed, or null.")
    previous: str | None = Field(default=None, description="Result in the previous period, as printed, or null.")
    history: Records[RagPeriod] = Field(
        default=EMPTY, description="Each period printed side by side, the latest included; empty for a single period."
    )
    commentary: str | None = Field(default=None, description="Commentary, verbatim, or null.")
    cells: TextMap = Field(
        default_factory=FrozenMap,
        description="The full text of each cell, by the header of its column.",
    )
    ratings: Annotated[Mapping[str, RagStatus], AfterValidator(FrozenMap)] = Field(
        default_factory=FrozenMap,
        description="Each rating of the row by its header, such as cost and time; empty if it has only its status.",
    )
    where: Evidence = ()

    def _prepare_records(self) -> None:
        """Give each period the row's cells, whose headers scale its figures. They are not stored or compared there."""
        super()._prepare_records()
        if self.history and all(isinstance(period, RagPeriod) for period in self.history):
            vars(self)["history"] = RecordTuple(period._in_row(self.cells) for period in self.history)

    @property
    def due_date(self) -> dt.date | None:
        """The last day of what `due` names: "March 2031" is the 31st. None for "Spring 2031" or "Ongoing"."""
        return end_date(self.due)

    @property
    def target_value(self) -> Quantity | None:
        """`target` as a number, with the scale of its header ("Target £000") applied. None unless it is one figure."""
        return figure(self.target, "target", self.cells)

    @property
    def actual_value(self) -> Quantity | None:
        """`actual` as a number, as for `target_value`."""
        return figure(self.actual, "actual", self.cells)

    @property
    def lower_is_better(self) -> bool | None:
        """Whether a lower result is better. None unless a cell, the target's bound or the tolerance shows it."""
        from agendaparse.grammar.tables.row_figures import is_lower_better  # slow to import

        return is_lower_better(self.target, self.tolerance, self.cells)


def aspects_of(rows: Sequence[RagRow], columns: Iterable[str] = ()) -> tuple[str, ...]:
    """The headers of the ratings of some rows, in the order of `columns`. Empty if any row has a status."""
    if any(row.status or row.status_raw for row in rows):
        return ()
    rated = dict.fromkeys(name for row in rows for name in row.ratings)
    return tuple(name for name in dict.fromkeys((*columns, *rated)) if name in rated)


class RagTable(MarkdownMixin, Record, WithParent, WithRecordTuples):
    """A red/amber/green (RAG) status table. One that runs over several pages is joined."""

    title: str | None = Field(
        default=None, description="Caption, nearest heading, or first header cell when that names the set."
    )
    agenda_item: str | None = Field(default=None, description="Number of its agenda item, or null.")
    report: str | None = Field(default=None, description="Title of the report it is in, or null.")
    period: str | None = Field(
        default=None,
        description="Period reported on, as printed ('Quarter 2, 1st July 2031 - 30th Sept 2031').",
    )
    columns: tuple[str, ...] = Field(
        default=(), description="Header texts in order; a two-level heading is joined ('RAG rating Latest')."
    )
    rows: Records[RagRow] = Field(default=EMPTY, description="Its rows in printed order.")
    summary: CountMap | None = Field(
        default=None, description="The total printed above it for each status or direction; null without any."
    )
    from_picture: bool = Field(default=False, description="True if OCR read it from a pasted picture.")
    in_exempt_section: bool = Field(default=False, description="True if its section is exempt.")
    where: Evidence = ()

    @property
    def period_end(self) -> dt.date | None:
        """The last day of `period`: "Q3 2031/32" ends on 31 December 2031. None if it has no year or is ambiguous."""
        return end_date(self.period)

    @property
    def aspects(self) -> tuple[str, ...]:
        """The headers of the `ratings` of a dashboard, such as cost and time. Empty if any row has a status."""
        return aspects_of(self.rows, self.columns)

    def counts(self, rating: str | None = None) -> dict[RagStatus | None, int]:
        """Count the rows by status, or by one of their `ratings`.

        Args:
            rating: The header of the rating to count, such as "Cost"; None for the status.

        Returns:
            Each status that occurs → its number of rows, in order of first appearance. Rows whose status was
            not found are counted under None, so the numbers add up to the rows. Any other status gives 0.

        Raises:
            UsageError: No row has that rating.
        """
        if rating is None:
            return StatusCounts(Counter(row.status for row in self.rows))
        names = dict.fromkeys(name for row in self.rows for name in row.ratings)
        if rating not in names:
            remedy = f"Use one of: {', '.join(names)}." if names else "Call counts() to count by status."
            raise UsageError(f"No row of this table has the rating {rating!r}.", remedy=remedy)
        return StatusCounts(Counter(row.ratings.get(rating) for row in self.rows))

    def plot(self, ax: Axes | None = None, *, by: str | None = None, share: bool = False) -> Axes:
        """Draw the number of rows of each status as stacked bars, in the statuses' colours.

        A dashboard has a bar for each of its `aspects`.

        Args:
            ax: The axes to draw on; a new figure if None.
            by: A field of the rows, such as "group" or "lead", or a printed column. Each of its values gets a bar.
            share: Give all bars the same length, so that they show proportions.

        Raises:
            ImportError: matplotlib is not installed.
            UsageError: The rows have no such field or column.
        """
        axes: Axes = deferred("plot")(self, ax, by=by, share=share)
        return axes

    def to_frame(self, *, brief: bool = True) -> pd.DataFrame:
        """Return its rows as a pandas data frame, with the columns of the table `rag_rows`.

        Args:
            brief: False adds the other columns, such as the figures as numbers and one for each of its `aspects`.

        Raises:
            ImportError: pandas is not installed.
        """
        return RecordTuple([self]).to_frame(brief=brief)
