"""The citation of a row."""

from collections.abc import Mapping
from typing import Any

from agendaparse.models.citation import Citation


def lines_of_row(row: Mapping[str, Any]) -> tuple[int, int] | None:
    """The first and last line that a row cites, or None."""
    first, last = row.get("first_line"), row.get("last_line")
    return (first, last) if first and last else None


def cite_row(row: Mapping[str, Any]) -> str | None:
    """The column `citation` of a frame, from a row that has its `file`."""
    return str(Citation("", row.get("file"), row.get("page"), row.get("label"), lines=lines_of_row(row))) or None
