"""The dates, numbers and histories of RAG rows in an archive."""

import datetime as dt

import pyarrow.parquet as pq
import pytest

import agendaparse
from agendaparse import Quantity, RagRow, RagTable
from agendaparse.archive.export.excel import write_excel
from agendaparse.archive.export.rowsets import PackRows
from agendaparse.archive.linking.links import update_links
from agendaparse.archive.storage.folder import open_store
from agendaparse.archive.writing.writer import write_chunk
from tests.archive import small

pytestmark = pytest.mark.extended


def add_quarter(store, quarter, ref, status, version="0"):
    actual = f"{quarter}0"
    cells = {"Target £000": "25", "Actual £000": actual}
    row = RagRow(ref=ref, title="Mooring fees", status=status, due="May 2031", target="25", actual=actual, cells=cells)
    table = RagTable(period=f"Q{quarter} 2030/31", rows=[row])
    pack = small.pack(f"{quarter}.pdf", small.CABINET, dt.date(2031, quarter, 1), rag_tables=(table,))
    write_chunk(store, f"c{quarter}", [small.store_pack(store, pack, f"/{quarter}/pack.pdf") | {"version": version}])


def test_an_earlier_report_that_is_added_later_joins_the_history(tmp_path):
    store = open_store(tmp_path, create=True)
    for report in ((3, "H4", "green"), (1, "H1", "red")):
        add_quarter(store, *report)
        update_links(store)
    with agendaparse.open_archive(tmp_path) as archive:
        rows = archive.tables.rag_rows.rows()
        (history,) = archive.rag_history("H1")
    assert {(row["due_date"], row["target_value"], row["target_unit"]) for row in rows} == {
        (dt.date(2031, 5, 31), 25_000, "£")
    }
    assert {row["indicator_id"] for row in rows} == {row["id"] for row in rows if row["ref"] == "H1"}
    assert history.ref == "H4"
    assert list(history.to_frame(brief=False).gap) == [-15_000, 5_000]
    assert [label.get_text() for label in history.plot().get_xticklabels()] == ["30 Jun 2030", "31 Dec 2030"]


def test_an_older_archive_has_histories_at_once_and_the_columns_when_it_is_linked(tmp_path):
    store = open_store(tmp_path, create=True)
    add_quarter(store, 1, "H1", "red", "0.8.0.16")
    add_quarter(store, 2, "H2", "amber", "0.8.0.16")
    for part in tmp_path.glob("**/rag_rows/*.parquet"):
        pq.write_table(pq.read_table(part).drop_columns(["gap", "actual_value", "indicator_id"]), part)
    with agendaparse.open_archive(tmp_path) as archive:
        (history,) = archive.rag_history("H2")
        assert [point.actual_value for point in history.points] == [Quantity(10_000, "£"), Quantity(20_000, "£")]
        query = "select sum(gap), count(distinct indicator_id) from rag_rows"
        assert archive.sql(query).fetchall() == [(None, 0)]
    update_links(store)
    with agendaparse.open_archive(tmp_path) as archive:
        assert archive.sql(query).fetchall() == [(-20_000, 1)]


def test_a_workbook_has_real_dates_and_numbers(tmp_path):
    openpyxl = pytest.importorskip("openpyxl")
    table = RagTable(rows=[RagRow(title="Berths let", due="May 2031", actual="71%")])
    pack = small.pack("pack.pdf", small.CABINET, dt.date(2031, 1, 7), rag_tables=(table,))
    (path,) = write_excel(PackRows(pack), tmp_path / "pack.xlsx")
    row = dict(zip(*openpyxl.load_workbook(path)["rag_rows"].values, strict=True))
    assert (row["due_date"].date(), row["actual_value"], row["actual_unit"]) == (dt.date(2031, 5, 31), 71, "%")


def test_a_history_is_found_by_words_unless_they_are_a_reference(tmp_path):
    titles = {"A": "Environment calls answered in 10 days", "B": "Mooring fees", "FEES": "Late invoices"}
    table = RagTable(rows=[RagRow(ref=ref, title=title, status="red") for ref, title in titles.items()])
    pack = small.pack("1.pdf", small.CABINET, dt.date(2031, 1, 1), rag_tables=(table,))
    store = open_store(tmp_path, create=True)
    write_chunk(store, "c1", [small.store_pack(store, pack, "/pack.pdf")])
    expected = {"fees for moorings": ["B"], "moor": ["B"], "10 days": ["A"], "fees": ["FEES"], "10": [], "ENV 1": []}
    with agendaparse.open_archive(tmp_path) as archive:
        assert {words: [history.ref for history in archive.rag_history(words)] for words in expected} == expected
