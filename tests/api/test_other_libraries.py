"""The files and tables of pdfplumber, camelot and pandas as input."""

import csv
import datetime as dt
import io
import subprocess
import sys

import pdfplumber
import pikepdf
import pytest

from agendaparse import AgendaParseWarning, UsageError, extract_rag_tables, parse, show_evidence
from agendaparse.models import Where

pd = pytest.importorskip("pandas")
pytestmark = pytest.mark.filterwarnings("error::agendaparse.AgendaParseWarning")

HEADER = ["Ref", "Action", "Lead", "Status"]
BODY = [["H1", "Dredge the\nchannel <A>", "Port Engineer", "Red"], ["H2", "Mend the pier", None, "Green"]]
ROWS = [HEADER, *BODY]
EXPECTED = [("H1", "Dredge the channel <A>", "Port Engineer", "red"), ("H2", "Mend the pier", None, "green")]


def rows_of(source):
    return [(row.ref, row.title, row.lead, row.status) for table in extract_rag_tables(source) for row in table.rows]


def through_csv(rows, **options):
    return pd.read_csv(io.StringIO(pd.DataFrame(rows).to_csv(header=False, index=False)), **options)


@pytest.fixture(scope="module")
def path(tmp_path_factory):
    platypus = pytest.importorskip("reportlab.platypus")
    path = str(tmp_path_factory.mktemp("libraries") / "plan.pdf")
    platypus.SimpleDocTemplate(path).build([platypus.Table(ROWS, style=[("GRID", (0, 0), (-1, -1), 0.7, "black")])])
    return path


def test_an_open_pdfplumber_file_is_read_like_its_path_and_stays_usable(path):
    with pdfplumber.open(path) as pdf:
        pdf.stream.seek(100)
        assert parse(pdf) == parse(path)
        page = pdf.pages[0]
        for source in (pdf, [pdf], page.extract_table(), page.extract_tables(), page.find_tables()):
            assert rows_of(source) == EXPECTED
    with pytest.raises(UsageError, match="closed file"):
        parse(pdf)


def test_pdfplumbers_password_is_used(path):
    locked = io.BytesIO()
    with pikepdf.open(path) as plain:
        plain.save(locked, encryption=pikepdf.Encryption(user="tide", owner="tide"))
    with pdfplumber.open(locked, password="tide") as pdf:
        assert rows_of(pdf) == EXPECTED
        assert show_evidence(pdf, extract_rag_tables(pdf)[0].rows[0]).width


@pytest.mark.extended
def test_camelots_tables(path):
    tables = pytest.importorskip("camelot").read_pdf(path)
    for source in (tables, list(tables), tables[0], tables[0].df):
        assert rows_of(source) == EXPECTED
    with pytest.warns(AgendaParseWarning, match="no rows"):
        assert rows_of(type(tables)([])) == []


FORMS = {
    "tuples": tuple(map(tuple, ROWS)),
    "array": pd.DataFrame(ROWS).to_numpy(),
    "header in the rows": pd.DataFrame(ROWS),
    "header in the columns": pd.DataFrame(BODY, columns=HEADER).convert_dtypes(),
    "named index": through_csv(ROWS, index_col=0),
    "title in the columns": through_csv([["Harbour Plan", None, None, None], *ROWS]),
    "margins": [[], [None, "Harbour Plan"], [None, "Quarter 2 2030/31"], *([None, *row] for row in ROWS)],
    "two pages": [ROWS[:2], None, ROWS[2:]],
    "repeated header": [ROWS[:2], [HEADER, BODY[1]]],
}


@pytest.mark.parametrize("form", FORMS)
def test_each_form_of_a_table_gives_the_same_rows(form):
    assert rows_of(FORMS[form]) == EXPECTED


def test_a_later_page_may_start_with_a_status_that_is_also_a_header():
    assert rows_of([ROWS, [["H3", "Paint", "Clerk", "Completed"]]]) == [*EXPECTED, ("H3", "Paint", "Clerk", "complete")]


def test_numbers_dates_and_empty_cells():
    body = [[1, "Berths let", 40, 0.1 + 0.2, dt.datetime(2031, 3, 4), "Red"], [2, "Lamps lit", None, 0, None, "Green"]]
    [table] = extract_rag_tables(pd.DataFrame(body, columns=["Ref", "Measure", "Target", "Actual", "Due", "Status"]))
    found = [(row.ref, row.target, row.actual, row.due_date) for row in table.rows]
    assert found == [("1", "40", "0.3", dt.date(2031, 3, 4)), ("2", None, "0", None)]


def test_a_header_of_two_levels_and_an_index_of_titles():
    columns = pd.MultiIndex.from_product([["Q1", "Q2"], ["Actual", "RAG"]])
    frame = pd.DataFrame([[1, "Red", 2, "Green"], [3, "Amber", 4, "Red"]], ["Berths let", "Lamps lit"], columns)
    row = extract_rag_tables(frame)[0].rows[0]
    assert (row.title, row.actual, row.status, row.previous_status) == ("Berths let", "2", "green", "red")


def test_pandas_suffix_for_a_repeated_header_is_dropped():
    rows = [["Action", "Note", "Note", "Status"], ["Mend the pier", "Late", "Costly", "Red"]]
    assert extract_rag_tables(through_csv(rows)) == extract_rag_tables(rows)


def test_the_title_is_the_line_above_the_header_or_the_name_of_the_sheet():
    sheets = {"Harbour": ROWS, "Sheet2": [["Quay Plan"], *ROWS], "Marina": [("", "", "", "Latest"), *ROWS]}
    assert [table.title for table in extract_rag_tables(sheets)] == ["Harbour", "Quay Plan", "Marina"]


def test_tables_and_rows_may_come_from_an_iterator_that_is_not_a_file():
    text = pd.DataFrame(ROWS).to_csv(header=False, index=False)
    for source in ((table for table in [ROWS]), {"Harbour": ROWS}.values(), csv.reader(io.StringIO(text))):
        assert rows_of(source) == EXPECTED
    assert rows_of(io.BytesIO(b"Action | Status\nMend the pier | Red")) == [(None, "Mend the pier", None, "red")]


def test_a_small_number_is_written_without_an_exponent():
    [table] = extract_rag_tables([["Measure", "Target", "Status"], ["Lead in the water", 0.00005, "Red"]])
    assert (table.rows[0].target, table.rows[0].target_value.number) == ("0.00005", 0.00005)


def test_no_citation_is_invented():
    [table] = extract_rag_tables(ROWS)
    assert {where for record in (table, *table.rows) for where in record.where} <= {Where()}
    assert table.to_frame(brief=True).citation.isna().all()


def test_a_profile_applies():
    rows = [HEADER, ["H1", "Mend the pier", "Clerk", "Adrift"]]
    assert extract_rag_tables(rows, profile={"statuses": {"red": ["Adrift"]}})[0].counts() == {"red": 1}


@pytest.mark.parametrize(
    ("source", "message", "expected"),
    [
        ([HEADER, ["H1", "Mend the pier", "Clerk", ""]], "The table has no statuses in words", []),
        ([ROWS, [["Boat", "Keel", "Beam", "Mast"], ["Tern", 9, 3, 12]]], "Table 2 has no statuses in words", EXPECTED),
        (BODY, "no column of statuses in words under a header", []),
        (pd.DataFrame(), "no rows", []),
    ],
)
def test_a_table_that_gives_no_statuses_warns_its_caller(source, message, expected):
    with pytest.warns(AgendaParseWarning, match=message) as warned:
        assert rows_of(source) == expected
    assert warned[0].filename == __file__


def test_a_column_of_only_a_warns_unless_something_shows_that_it_means_amber():
    body = [["Mend the pier", "A"], ["Dredge the channel", "A"]]
    with pytest.warns(AgendaParseWarning, match="may be the top grade"):
        extract_rag_tables([["Action", "Rating"], *body])
    for rows in ([["Action", "RAG"], *body], [["Action", "Rating"], *body, ["Paint the lamp", "G"]]):
        assert extract_rag_tables(rows)[0].counts()["amber"] == 2


def test_tables_cannot_be_mixed_with_files_or_text():
    with pytest.raises(UsageError, match="A table cannot be read from this str"):
        extract_rag_tables([ROWS, "plan.pdf"])
    with pytest.raises(UsageError, match="either"):
        extract_rag_tables(ROWS, text="Action | Status")


@pytest.mark.extended
def test_none_of_the_libraries_is_imported():
    code = f"import agendaparse, sys; agendaparse.extract_rag_tables({ROWS}); print(*sys.modules)"
    modules = subprocess.run([sys.executable, "-c", code], capture_output=True, text=True, check=True).stdout.split()
    assert not {"camelot", "pandas", "pdfplumber"} & set(modules)
