"""The columns of brief frames. Lists, packs and archives all take them from here."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import TYPE_CHECKING, Final

from agendaparse.models.minute_warnings import WARNING_CODES
from agendaparse.utils.extras import import_pandas

if TYPE_CHECKING:
    import pandas as pd

MAX_CONTENT_COLUMNS: Final = 9

_MEMBER: Final = ("name", "party", "ward")
_MINUTE: Final = ("minute_number", "minute_title")
_DECISION: Final = ("number", "title", "text", "kind", "basis", WARNING_CODES)
_APPLICATION: Final = ("reference", "site", "proposal", "applicant")

TABLE_CONTENT: Final[Mapping[str, tuple[str, ...]]] = {
    "meetings": ("council", "time", "venue", "kind", "not_held"),
    "members": ("name", "role", "party", "ward"),
    "agenda_items": ("number", "title", "description", "exempt", "withdrawn"),
    "agenda_applications": (*_APPLICATION, "item_title", "outcome_raw"),
    "minutes": ("number", "title", "text", "exempt", "deferred", WARNING_CODES),
    "attendance": ("name", "status", "role", "position", "substituting_for", "party", "ward"),
    "declarations": ("name", "who", "interest", "kind", "withdrew", *_MINUTE),
    "decisions": _DECISION,
    "resolutions": _DECISION,
    "motions": ("text", "kind", "proposer", "seconder", "outcome", *_MINUTE, WARNING_CODES),
    "votes": (
        "motion_text",
        "ayes",
        "noes",
        "abstentions",
        "unanimous",
        *_MINUTE,
        "motion_kind",
        "outcome",
        WARNING_CODES,
    ),
    "actions": ("text", "owner", "due", "due_date", *_MINUTE, WARNING_CODES),
    "reports": ("title", "author", "status", "key_decision", "wards", "agenda_item"),
    "recommendations": ("lead_in", "text", "addressed_to", "report_title"),
    "rag_rows": ("ref", "title", "status", "target", "actual", "due", "lead", "commentary", "table_title", "ratings"),
    "rag_periods": ("rag_row", "period", "status", "target", "actual"),
    "applications": (*_APPLICATION, "outcome", "recommendation", "record_title", "outcome_raw", WARNING_CODES),
    "work_plan_entries": ("title", "planned_date", "planned_date_raw", "decision_taker", "lead_officer", "plan_title"),
    "table_cells": ("text", "header", "pounds", "is_total", "row", "column", "table_title"),
    "payments": ("payee", "pounds", "row_text", "complete", "table_title"),
    "sections": ("title", "kind", "agenda_item", "first_page", "last_page"),
    "diagnostics": ("code", "severity", "message", *_MINUTE),
    "people": ("name", "part", "party", "position"),
    "paragraphs": ("number", "title", "text", "kind", "agenda_item"),
    "items": ("number", "title", "reference", "decided", "deferred", WARNING_CODES),
    "interests": ("name", "interest", "kind", "withdrew", "number", "title", "decision", "vote"),
    "member_votes": (*_MEMBER, "vote", "title", "motion_text", "motion_kind", "outcome", "motion", WARNING_CODES),
    "recommendation_outcomes": ("title", "recommendation", "decision", "state"),
    "plan_outcomes": ("title", "planned_date", "taken_on", "decision", "state"),
    "attendance_rates": (*_MEMBER, "year", "attended", "expected", "not_listed", "not_read", "to_review", "council"),
    "persons": (*_MEMBER, "spellings", "first_date", "last_date", "council"),
    "files": ("name", "status", "reason", "pages", "needs_review", "council"),
    "links": ("kind", "evidence"),
    "copies": ("differs", "whole_file"),
}
"""The first columns for each table of an archive."""

CONTENT: Final[Mapping[str, tuple[str, ...]]] = {
    **TABLE_CONTENT,
    "hits": ("number", "title", "snippet", "kind", "item_title"),
    "timeline": ("text", "kind", "outcome", "is_about"),
    "rag_history": ("period", "title", "status", "direction", "target", "actual", "commentary"),
}
"""The first columns for each table, and for the results of queries."""

CONTEXT: Final = ("meeting_date", "committee", "citation")
"""The columns that follow the content in every brief frame."""


def text_column(values: Sequence[object]) -> pd.Series:
    """A column with pandas' own type for text, which it cannot infer if all the values are missing."""
    pandas = import_pandas()
    return pandas.Series(values, dtype=pandas.Series([""]).dtype)
