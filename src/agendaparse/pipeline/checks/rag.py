"""Compare the rows of RAG tables with their printed totals."""

from collections import Counter
from typing import get_args

from agendaparse.extractors.common.context import Context
from agendaparse.grammar.tables.status import Direction, Status
from agendaparse.models import AgendaPack, Diagnostic, RagTable

STATUSES = get_args(Status)
DIRECTIONS = get_args(Direction)


def check_rag_tables(pack: AgendaPack, ctx: Context) -> None:
    """Report `rag-summary-mismatch` if the printed totals of a table are not the counts of its rows.

    Args:
        pack: The pack as extracted.
        ctx: Collects the diagnostics.
    """
    for table in pack.rag_tables:
        wrong = mismatches(table)
        if wrong:
            details = "; ".join(f"{name}: {printed} printed, {counted} counted" for name, printed, counted in wrong)
            message = f"The printed totals of {table.title or 'a table'!r} differ from its rows: {details}."
            ctx.diagnostics.append(Diagnostic(code="rag-summary-mismatch", message=message, where=table.where))


def mismatches(table: RagTable) -> list[tuple[str, int, int]]:
    """Compare the printed totals of a table with its rows.

    A row whose status is not printed agrees with a total of missing ones.

    Args:
        table: The table; one without printed totals agrees with anything.

    Returns:
        Name, printed number and counted number of each total that differs.
    """
    statuses = Counter(row.status for row in table.rows)
    directions = Counter(row.direction for row in table.rows)
    wrong: list[tuple[str, int, int]] = []
    for name, printed in (table.summary or {}).items():
        if name in STATUSES and not table.aspects:
            counted = statuses[name]  # type: ignore[index]
        elif name in DIRECTIONS:
            counted = directions[name]  # type: ignore[index]
        else:
            continue
        if name == "missing" and printed == counted + statuses[None]:
            continue
        if printed != counted:
            wrong.append((name, printed, counted))
    return wrong
