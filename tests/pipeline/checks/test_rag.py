"""The printed totals of a RAG table are compared with its rows."""

from agendaparse.extractors.common.context import Context
from agendaparse.models import AgendaPack, RagRow, RagTable
from agendaparse.models.pack import Source
from agendaparse.pipeline.checks.rag import check_rag_tables, mismatches

ROWS = (
    RagRow(title="a", status="green", direction="improving"),
    RagRow(title="b", status="red", direction="stable"),
    RagRow(title="c"),
)


def pack(**summary: int) -> AgendaPack:
    table = RagTable(title="Part A", rows=ROWS, summary=summary or None)
    return AgendaPack(source=Source(sha256="0" * 64), rag_tables=(table,))


def warnings(**summary: int) -> list[str]:
    ctx = Context({}, {})
    check_rag_tables(pack(**summary), ctx)
    return [f"{d.code}: {d.message}" for d in ctx.diagnostics]


def test_totals_that_agree_give_no_warning() -> None:
    assert warnings() == []
    assert warnings(green=1, amber=0, red=1) == []
    assert warnings(improving=1, stable=1, worsening=0) == []


def test_both_numbers_are_reported() -> None:
    (warning,) = warnings(green=3, amber=0, red=1, stable=2)
    assert warning.startswith("rag-summary-mismatch")
    assert "green: 3 printed, 1 counted" in warning
    assert "stable: 2 printed, 1 counted" in warning
    assert "red" not in warning.split("rows:")[1]


def test_rows_without_status_may_be_the_missing_ones() -> None:
    assert warnings(missing=1) == []
    assert warnings(missing=0) == []
    assert mismatches(pack(missing=3).rag_tables[0]) == [("missing", 3, 0)]


def test_unknown_totals_are_ignored() -> None:
    assert warnings(percent=70) == []
