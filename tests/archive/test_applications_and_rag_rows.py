"""The archive's `applications`, `rag_rows` and `rag_periods` tables."""

import datetime as dt
import re

import pytest

import agendaparse
from agendaparse import models as m
from agendaparse.archive.linking.links import update_links
from agendaparse.archive.storage.folder import open_store
from agendaparse.tabular.rows import rows_of
from tests.archive.small import add
from tools.folders import ROOT

pytestmark = pytest.mark.extended


def pack(digit="a", date=dt.date(2025, 11, 4), **parts):
    source = m.Source(name=f"{digit}.pdf", sha256=digit * 64, media_type="application/pdf")
    meeting = m.Meeting(council="Elmbury Borough Council", committee="Planning Committee", date=date)
    return m.AgendaPack(source=source, meeting=meeting, **parts)


def minutes(date, **outcomes):
    applications = tuple(
        m.Application(reference=name, site="4 Mill Lane", outcome=one) for name, one in outcomes.items()
    )
    item = m.MinuteItem(number="4", title="Applications", applications=applications)
    return m.Minutes(council="Elmbury Borough Council", committee="Planning Committee", date=date, items=(item,))


def test_the_documented_query_finds_each_refusal_once(tmp_path):
    pytest.importorskip("duckdb")
    decided = minutes(dt.date(2025, 3, 4), A="refused", B="granted")
    report = m.Report(title="4 Mill Lane", applications=(m.Application(reference="B", outcome="refused"),))
    packs = [
        pack("a", minutes=(decided, minutes(dt.date(2024, 12, 3), C="refused")), reports=(report,)),
        pack("b", minutes=(decided,)),
    ]
    store = open_store(tmp_path, create=True)
    add(store, "c1", packs)
    update_links(store)
    (query,) = re.findall(
        r'agendaparse query archive "(.*?)"', (ROOT / "docs/applications.md").read_text("utf-8"), re.S
    )
    with agendaparse.open_archive(tmp_path) as archive:
        assert [row[:3] for row in archive.sql(query).fetchall()] == [(dt.date(2025, 3, 4), "A", "4 Mill Lane")]
        assert archive.sql("select reference from applications where recommendation = 'refused'").fetchall() == [("B",)]


def rag_rows(*tables):
    return rows_of(pack(rag_tables=tables))["rag_rows"]


def test_an_indicator_in_a_summary_and_in_detail_has_one_row():
    summary = m.RagTable(
        columns=("Roads", "RAG", "Trend"),
        rows=(m.RagRow(title="% of potholes filled in 28 days", status="red", direction="stable"),),
    )
    detail = m.RagTable(
        columns=("Measure", "Target", "Actual", "RAG"),
        rows=(
            m.RagRow(
                title="Percentage of routine potholes filled within 28 days", status="red", target="9", actual="7"
            ),
        ),
    )
    assert [(row["actual"], row["direction"]) for row in rag_rows(summary, detail)] == [("7", "stable")]


def test_two_services_with_the_same_indicator_have_a_row_each():
    table = m.RagTable(columns=("Measure", "RAG"), rows=(m.RagRow(title="Days lost to sickness", status="red"),))
    assert len(rag_rows(table, table)) == 2


@pytest.mark.parametrize(
    ("period", "as_at"),
    [
        ("2025/26 Quarter 1", dt.date(2025, 6, 30)),
        ("Quarter 2", dt.date(2025, 9, 30)),
        ("Quarter 3", dt.date(2024, 12, 31)),
        ("Month 5 2025/26", dt.date(2025, 8, 31)),
        ("as at 15 July 2025", dt.date(2025, 7, 15)),
        (None, dt.date(2025, 11, 4)),
    ],
)
def test_as_at(period, as_at):
    (row,) = rag_rows(m.RagTable(period=period, rows=(m.RagRow(title="Calls"),)))
    assert row["as_at"] == as_at


def test_periods_side_by_side():
    history = (m.RagPeriod(period="Q4", status="red"), m.RagPeriod(period="Q1", status="green"))
    table = m.RagTable(period="Q1 2025/26", rows=(m.RagRow(title="Calls", history=history),))
    periods = rows_of(pack(rag_tables=(table,)))["rag_periods"]
    assert [(str(row["as_at"]), row["status"]) for row in periods] == [("2025-03-31", "red"), ("2025-06-30", "green")]


def test_the_applicant_is_in_both_frames():
    pytest.importorskip("pandas")
    report = m.Report(title="4 Mill Lane", applications=(m.Application(reference="B", applicant="Ms A Roe"),))
    for brief in (False, True):
        assert list(pack(reports=(report,)).to_frame("applications", brief=brief)["applicant"]) == ["Ms A Roe"]


def test_the_documented_query_finds_outstanding_actions_without_a_grade(tmp_path):
    pytest.importorskip("duckdb")
    statuses = {"Mend": "complete", "Dredge": None, "Paint": "red"}
    table = m.RagTable(rows=[m.RagRow(title=title, status=status) for title, status in statuses.items()])
    store = open_store(tmp_path, create=True)
    add(store, "c1", [pack(rag_tables=(table,))])
    update_links(store)
    (query,) = re.findall(r'"(select .*complete.*)"', (ROOT / "docs/rag-tables.md").read_text("utf-8"))
    with agendaparse.open_archive(tmp_path) as archive:
        assert sorted(title for _, title, _ in archive.sql(query).fetchall()) == ["Dredge", "Paint"]
