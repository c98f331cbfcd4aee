"""The warnings about minutes that a view shows, read from an archive's tables."""

from collections.abc import Iterable

from agendaparse.archive.filters import is_in
from agendaparse.archive.query.tables import Tables


def warning_messages(tables: Tables, minutes: Iterable[str]) -> dict[str, dict[str, str]]:
    """The first message of each code, by the id of its minute, whose row has only the codes."""
    messages: dict[str, dict[str, str]] = {minute: {} for minute in minutes}
    if not messages:
        return messages
    for row in tables["diagnostics"].filter(is_in("minute", messages)).rows("minute", "code", "severity", "message"):
        if row["severity"] != "info":
            messages[row["minute"]].setdefault(row["code"], row["message"])
    return messages
