"""Migrate the diagnostics that were stored before version 0.15, which have their `value` only in the message.

No other code reads a value from a message. The patterns are the words of those versions, so they never change.
This is apart from `migrations`, because frames use it without pyarrow.
"""

from __future__ import annotations

from typing import Any, Final

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import find_dates
from agendaparse.models import Diagnostic

_OLD_MESSAGES: Final = {
    "council-from-text": regex.compile(r"[Tt]he text mentions (.+)\.$"),
    "meeting-from-properties": regex.compile(r"\((.+)\) was read from"),
}


def upgrade_inference(note: Diagnostic) -> Diagnostic:
    """Return a stored `council-from-text` or `meeting-from-properties` with its value."""
    if note.value is None and (quoted := _OLD_MESSAGES[note.code].search(note.message)):
        return note.model_copy(update={"value": quoted[1]})
    return note


def upgrade_weekday_mismatch(row: dict[str, Any]) -> dict[str, Any]:
    """Return a stored row of `date-weekday-mismatch` with its value. A date without a year has its meeting's."""
    if row["value"] is not None or row["meeting_date"] is None:
        return row
    dates = find_dates(row["message"], default_year=row["meeting_date"].year)
    return row | {"value": next((found.date.isoformat() for found in dates), None)}
