"""The names of tables, and advice on a wrong one. This module can be imported without the optional dependencies."""

from collections.abc import Collection
from difflib import get_close_matches
from typing import Final

TABLE_OF_FIELD: Final = {
    "membership": "members",
    "agenda": "agenda_items",
    "rag_tables": "rag_rows",
    "work_plans": "work_plan_entries",
}
"""The table for each list of `AgendaPack` that has another name in an archive."""

NO_DECIDED_APPLICATIONS: Final = (
    "`applications` is empty, because it covers only minutes and reports. "
    "The applications that an agenda lists are in the table `agenda_applications`."
)
"""The warning for a caller who has probably taken one of these tables for the other."""

MAX_SUGGESTIONS: Final = 3
MIN_SIMILARITY: Final = 0.75
MIN_PART_CHARS: Final = 3  # of a name that may start a word of the others, such as "rag"

_MAIN_TABLES: Final = "'members', 'agenda_items', 'minutes', 'decisions', 'attendance', 'reports' and 'rag_rows'"


def suggest_tables(typed: str, names: Collection[str]) -> str:
    """A sentence with the names that are nearest to a wrong one, or with the main tables if none is near."""
    typed = "_".join(typed.lower().split())
    if typed in names:
        return f"Did you mean {typed!r}?"
    nearest = get_close_matches(typed, names, MAX_SUGGESTIONS, MIN_SIMILARITY)
    if len(typed) >= MIN_PART_CHARS:
        nearest += [name for name in names if f"_{typed}" in f"_{name}" and name not in nearest]
    if not nearest:
        return f"The main tables are {_MAIN_TABLES}. docs/archive-tables.md describes them all."
    return f"Did you mean {' or '.join(map(repr, nearest[:MAX_SUGGESTIONS]))}?"
