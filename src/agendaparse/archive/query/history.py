"""Follow the actions and indicators of RAG tables from period to period."""

from __future__ import annotations

import datetime as dt
from dataclasses import asdict, dataclass, field
from typing import TYPE_CHECKING, Any

import pyarrow.compute as pc

from agendaparse.archive.filters import is_in
from agendaparse.archive.query.citations import Citation, cited_files, from_row
from agendaparse.archive.query.results import NotebookDisplay, ResultList
from agendaparse.archive.query.tables import Tables
from agendaparse.display.tidy import tidy_frame
from agendaparse.errors import UsageError
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.text import fold

if TYPE_CHECKING:
    import pandas as pd

MIN_TITLE_OVERLAP = 0.5
"""Share of the shorter title's words that two rows with one reference must have in common to be the same action."""

_TOKEN = regex.compile(r"\p{L}+|\p{N}+")


@dataclass(frozen=True, slots=True)
class RagPoint:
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


@dataclass(frozen=True, slots=True)
class RagHistory(NotebookDisplay):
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

    def to_pandas(self, *, tidy: bool = False) -> pd.DataFrame:
        """Return a data frame with one row for each point. With `tidy`, the dates have pandas' own type."""
        import pandas as pd

        frame = pd.DataFrame([asdict(point) | {"citation": str(point.citation)} for point in self.points])
        return tidy_frame(frame, first=["date"], dates=["date"]) if tidy else frame


def find_histories(
    tables: Tables, ref: str | None, *, title: str | None, council: str | None, committee: str | None
) -> list[RagHistory]:
    """Find the histories of the matching actions; see `Archive.rag_history`."""
    if not _normalise(ref) and not (title or "").strip():
        raise UsageError("A reference or a title is needed.", remedy='Pass ref="CS 3.1" or title="street lamps".')
    table = tables["rag_rows"].named("council", council).named("committee", committee).named("title", title)
    if ref is not None:
        printed = pc.unique(table.to_arrow("ref")["ref"].drop_null()).to_pylist()
        same = [other for other in printed if _normalise(other) == _normalise(ref)]
        table = table.filter(is_in("ref", same))
    rows = sorted(table.rows(), key=_order)
    files = cited_files(tables.catalogue, {row["pack"] for row in rows})
    series: dict[tuple[str, ...], list[list[dict[str, Any]]]] = {}
    for row in rows:
        _add(series.setdefault(tuple(_normalise(row[name]) for name in ("council", "committee", "ref")), []), row)
    histories = [
        RagHistory(
            row["council"], row["committee"], row["ref"], tuple(from_row(RagPoint, one, files) for one in one_series)
        )
        for group in series.values()
        for one_series in group
        for row in one_series[-1:]
    ]
    return ResultList(sorted(histories, key=lambda history: -len(history.points)))


def _add(series: list[list[dict[str, Any]]], row: dict[str, Any]) -> None:
    """Append a row to the series that it continues, preferring an identical title, or start a new series."""
    matching = [one_series for one_series in reversed(series) if _continues(one_series[-1], row)]
    same = [one_series for one_series in matching if _normalise(one_series[-1]["title"]) == _normalise(row["title"])]
    if matching:
        (same or matching)[0].append(row)
    else:
        series.append([row])


def _continues(before: dict[str, Any], after: dict[str, Any]) -> bool:
    """Whether a row is the same action as an earlier row with the same reference, judging by their titles."""
    if before["rag_table"] == after["rag_table"]:
        return False  # two rows of one table are two actions
    first, second = (set(_TOKEN.findall(fold(row["title"] or ""))) for row in (before, after))
    if before["ref"] is None or not (first and second):
        return first == second
    return len(first & second) >= MIN_TITLE_OVERLAP * min(len(first), len(second))


def _order(row: dict[str, Any]) -> tuple[dt.date, str, str]:
    return row["as_at"] or row["meeting_date"] or dt.date.min, row["pack"], row["id"]


def _normalise(text: str | None) -> str:
    return " ".join(_TOKEN.findall(fold(text or "")))
