"""The messages of the warnings about some minutes, of which their rows have only the codes."""

from __future__ import annotations

from collections.abc import Iterable

from agendaparse.archive.filters import is_in
from agendaparse.archive.query.tables import Tables


def warning_messages(tables: Tables, minutes: Iterable[str]) -> dict[str, dict[str, str]]:
    """The first message of each code, by the id of its minute."""
    messages: dict[str, dict[str, str]] = {minute: {} for minute in minutes}
    if not messages:
        return messages
    for row in tables["diagnostics"].filter(is_in("minute", messages)).rows("minute", "code", "severity", "message"):
        if row["severity"] != "info":
            messages[row["minute"]].setdefault(row["code"], row["message"])
    return messages
