"""The timeline of a matter: its reports, recommendations, votes and decisions at each meeting."""

from __future__ import annotations

import datetime as dt
from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import asdict, dataclass
from typing import TYPE_CHECKING, Any

import pyarrow as pa
import pyarrow.compute as pc

from agendaparse.archive.query.citations import Citation, citation, cited_files
from agendaparse.archive.query.decisions import DECISION_SOURCES, combine_decisions
from agendaparse.archive.query.results import NotebookDisplay
from agendaparse.archive.query.search import Hit
from agendaparse.archive.query.tables import Tables

if TYPE_CHECKING:
    import pandas as pd

Row = dict[str, Any]

_SIDES = {"ayes": "for", "noes": "against", "abstentions": "abstained"}


@dataclass(frozen=True, slots=True)
class TimelineEvent:
    """One step of a matter.

    Attributes:
        date: Date of the meeting.
        committee: Body that met.
        item_id: The item at that meeting.
        kind: `item` (its title), `report`, `recommendation`, `vote` (a motion that was put) or `decision`.
        text: The title, or the wording as printed; None for a motion that is printed only by reference.
        outcome: For a vote, the kind of motion, its outcome and the counts. For a decision, its kind.
        citation: The page.
    """

    date: dt.date | None
    committee: str | None
    item_id: str
    kind: str
    text: str | None
    outcome: str | None
    citation: Citation


@dataclass(frozen=True, slots=True)
class Timeline(NotebookDisplay):
    """One piece of business across meetings.

    Attributes:
        matter_id: The matter. It is None for a standing item, whose timeline has only its own meeting.
        council: The council.
        title: The title of its first item.
        events: Its steps, by date and then in the order of a meeting.
    """

    matter_id: str | None
    council: str | None
    title: str | None
    events: tuple[TimelineEvent, ...]

    def to_pandas(self) -> pd.DataFrame:
        """Return a data frame with one row for each event."""
        import pandas as pd

        return pd.DataFrame([asdict(event) | {"citation": str(event.citation)} for event in self.events])


def find_timeline(tables: Tables, subject: Hit | str) -> Timeline | None:
    """Build the timeline of a hit, an item or a matter; see `Archive.timeline`."""
    key = subject if isinstance(subject, str) else subject.item_id
    items = tables["items"].filter((pc.field("id") == key) | (pc.field("matter_id") == key)).rows() if key else []
    if not items:
        return None
    if matter := items[0]["matter_id"]:
        items = tables["items"].where(matter_id=matter).rows()
    keys = pa.array([item["meeting_key"] for item in items], pa.string())
    meetings = tables["all_meetings"].filter(pc.field("meeting_key").isin(keys)).rows("meeting_key", "time")
    times = {row["meeting_key"]: row["time"] for row in meetings if row["time"]}
    items.sort(key=lambda one: (one["meeting_date"] or dt.date.min, times.get(one["meeting_key"], ""), one["id"]))
    records = _records_of(tables, [one for item in items for one in (item["id"], item["taken_with"]) if one])
    steps = [(item, *step) for item in items for step in _steps(item, records)]
    files = cited_files(tables.catalogue, {row["pack"] for _, _, row, _, _ in steps})
    events = (
        TimelineEvent(item["meeting_date"], item["committee"], item["id"], kind, text, outcome, citation(row, files))
        for item, kind, row, text, outcome in steps
    )
    return Timeline(matter, items[0]["council"], items[0]["title"], tuple(events))


def _records_of(tables: Tables, items: Sequence[str]) -> dict[tuple[str, str], list[Row]]:
    """The rows of some items, by table and `item_id`."""
    wanted = pc.field("item_id").isin(pa.array(items, pa.string()))
    rows = {name: tables[name].filter(wanted).rows() for name in ("reports", "recommendations", *DECISION_SOURCES)}
    rows["decisions"] = combine_decisions(
        rows, cited_files(tables.catalogue, {row["pack"] for row in rows["minutes"]})
    ).to_pylist()
    votes = {row["motion"]: row for row in rows["votes"]}
    rows["motions"] = [row | {"vote": votes.get(row["id"])} for row in rows["motions"]]
    records: dict[tuple[str, str], list[Row]] = defaultdict(list)
    for name, found in rows.items():
        for row in found:
            records[name, row["item_id"]].append(row)
    return records


def _steps(
    item: Row, records: Mapping[tuple[str, str], list[Row]]
) -> Iterator[tuple[str, Row, str | None, str | None]]:
    """The kind, the row, the text and the outcome of each step at one meeting."""
    yield "item", item, item["title"], None
    recommendations = records["recommendations", item["id"]]
    # An appendix in the form of a report is not a step, but a report that recommends nothing may be the only one.
    reports = [row for row in records["reports", item["id"]] if row["written_for"] or row["report_date"]]
    reports += [
        row for row in records["reports", item["id"]]
        if row not in reports and any(one["report"] == row["id"] for one in recommendations)
    ]  # fmt: skip
    for report in sorted(reports or records["reports", item["id"]][:1], key=_report_order):
        yield "report", report, report["title"], None
        yield from (
            ("recommendation", one, one["text"], None) for one in recommendations if one["report"] == report["id"]
        )
    minuted = item["taken_with"] or item["id"]
    for motion in records["motions", minuted]:
        if motion["outcome"] or motion["vote"]:
            yield "vote", motion["vote"] or motion, motion["text"], _result(motion)
    for decision in records["decisions", minuted]:
        if decision["kind"] != "procedural":
            yield "decision", decision, decision["text"], decision["kind"]


def _report_order(report: Row) -> tuple[dt.date, str]:
    return report["report_date"] or dt.date.max, report["id"]


def _result(motion: Row) -> str:
    """Describe a vote: "amendment lost, 12 for, 40 against"."""
    vote = motion["vote"] or {}
    name = "amendment" if motion["kind"] == "amendment" else "motion"
    counts = [f"{vote[side]} {word}" for side, word in _SIDES.items() if vote.get(side) is not None]
    return ", ".join([f"{name} {motion['outcome'] or 'put'}", *(counts or ["unanimous"] * bool(vote.get("unanimous")))])
