"""The tables that only list the records of a pack, and so need none of the archive's libraries."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from agendaparse import models
from agendaparse.matching.repeats import distinct_rows, find_repeats

_MINUTE: Final = "minutes.items"

LISTS: Final[Mapping[str, tuple[type, tuple[str, ...]]]] = {
    "members": (models.Member, ("membership",)),
    "agenda_items": (models.AgendaItem, ("agenda",)),
    "agenda_applications": (models.Application, ("agenda.applications",)),
    "minutes": (models.MinuteItem, (_MINUTE,)),
    "attendance": (models.Attendance, ("minutes.attendance",)),
    "declarations": (models.Declaration, (f"{_MINUTE}.declarations",)),
    "resolutions": (models.Resolution, (f"{_MINUTE}.resolutions",)),
    "motions": (models.Motion, (f"{_MINUTE}.motions",)),
    "votes": (models.Vote, (f"{_MINUTE}.motions.vote",)),
    "actions": (models.Action, (f"{_MINUTE}.actions",)),
    "applications": (models.Application, (f"{_MINUTE}.applications", "reports.applications")),
    "reports": (models.Report, ("reports",)),
    "recommendations": (models.Recommendation, ("reports.recommendations",)),
    "rag_rows": (models.RagTable, ("rag_tables",)),
    "rag_periods": (models.RagPeriod, ("rag_tables",)),
    "work_plan_entries": (models.WorkPlan, ("work_plans",)),
    "sections": (models.Section, ("sections",)),
    "diagnostics": (models.Diagnostic, ("diagnostics",)),
}
"""For each table, the type of its records and the fields that lead to them from the pack."""


def records_of(pack: models.AgendaPack, table: str) -> list[Any]:
    """The records for one of `LISTS`, in printed order."""
    _, paths = LISTS[table]
    records = [record for path in paths for record in _records_at(pack, path)]
    if table == "rag_periods":  # an indicator that is printed twice counts once
        tables = distinct_rows(records, find_repeats(records))
        return [period for rows in tables for row in rows.values() for period in row.history]
    return records


def _records_at(pack: models.AgendaPack, path: str) -> list[Any]:
    records: list[Any] = [pack]
    for field in path.split("."):
        values = filter(None, (getattr(record, field) for record in records))
        records = [record for value in values for record in ([value] if isinstance(value, models.Model) else value)]
    return records
