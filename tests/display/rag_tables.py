"""RAG tables for the display and plot tests."""

import datetime

from agendaparse.models import RagRow, RagTable
from agendaparse.models.rag import RagStatus

G, A, R, C, N, M = "green", "amber", "red", "complete", "not_started", "missing"


def rag_table(title: str, *statuses: RagStatus | None) -> RagTable:
    """A table with a row for each status."""
    rows = tuple(RagRow(ref=f"1.{i}", title=f"Action number {i}", status=s) for i, s in enumerate(statuses, 1))
    return RagTable(title=title, rows=rows)


TABLES = (
    rag_table("Part A: Success measures", *[G] * 7, *[A] * 2),
    rag_table(
        "Part B: Priority actions of the partnership, with a long title", *[G] * 12, *[A] * 4, R, M, C, C, N, None
    ),
    rag_table("Part C", R),
)
HISTORY = (
    (datetime.date(2030, 6, 4), rag_table("Plan", A, R, G, N)),
    (datetime.date(2030, 9, 10), rag_table("Plan", G, R, G, A)),
    (datetime.date(2030, 12, 3), rag_table("Plan", G, A, C, A, M)),
)
