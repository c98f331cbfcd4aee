"""The name, order and colour of each RAG status, for all displays."""

from collections.abc import Collection, Sized

from agendaparse.models import RagTable
from agendaparse.models.rag import RagStatus

COLOURS: dict[RagStatus | None, str] = {
    "red": "#c8102e",
    "amber": "#f2a900",
    "green": "#2e8b57",
    "blue": "#1f6fb2",
    "complete": "#1b4f8a",
    "grey": "#9e9e9e",
    "not_started": "#cfcfcf",
    "missing": "#ffffff",
    None: "#ffffff",
}
"""The fill colour of each status, in display order. None is a status that is absent or gives no grade."""

DARK = frozenset({"red", "green", "blue", "complete"})
"""Statuses whose fill needs white text."""

CELL_FILLS = {
    "red": "#f5a3a3", "amber": "#fbd87f", "green": "#a5dcb0", "blue": "#a9cdf2", "grey": "#d4d4d4",
    "turquoise": "#a0e5df", "purple": "#d2b6ea", "pink": "#f9c6e0",
}  # fmt: skip
"""The fill for each name in `Table.colours`. They are pale, so that black text can be read on them."""

ARROWS = {"improving": "▲", "stable": "►", "worsening": "▼"}
"""The symbol of each direction of travel."""


def status_word(status: RagStatus | None) -> str:
    """The display name of a status. A row without one may still print words, such as "In progress"."""
    return "no grade" if status is None else status.replace("_", " ")


def ordered_counts(table: RagTable, rating: str | None = None) -> list[tuple[RagStatus | None, int]]:
    """Count a table's rows by status or by another rating, in the order of `COLOURS`."""
    counts = table.counts(rating)
    return [(status, counts[status]) for status in COLOURS if status in counts]


def repeats_note(repeats: Collection[Sized]) -> str:
    """What to add to a total of rows, given the rows that it leaves out for each repeated indicator."""
    return f" ({len(repeats):,} printed {how_often(repeats)}, counted once)" if repeats else ""


def how_often(repeats: Collection[Sized]) -> str:
    """How often some indicators are printed, given the further rows of each."""
    return "twice" if all(len(rows) == 1 for rows in repeats) else "twice or more"
