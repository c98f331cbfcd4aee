"""A report has each of its tables of amounts, wherever it is and however it is labelled."""

import pytest

import agendaparse

REPORT = """<!DOCTYPE html><html><head><meta charset="utf-8"></head><body><h1>Quarley District Council</h1>
<p>Report to: Cabinet</p><p>Date: 4 June 2030</p><p>Title: Harbour Budget</p><p>Report of: Director of Place</p>
<h2>1. Recommendations</h2><p>Cabinet is asked to approve the harbour budget.</p>
<h2>2. Background</h2><p>The channel was last dredged in 2019.</p>{heading}<table>{rows}</table></body></html>"""


@pytest.mark.parametrize(
    ("heading", "rows", "count"),
    [
        ("", [("Dredging:", "£4,100"), ("Pier deck:", "£900")], 1),
        ("<h2>Background papers</h2><p>None.</p>", [("Dredging", "4,100"), ("Pier deck", "(1,900)")], 1),
        ("<h2>Background papers</h2>", [("Channel survey", "2.1"), ("Pier survey", "2.2")], 0),
    ],
)
def test_a_table_of_amounts_is_no_form_or_list_of_papers(heading, rows, count):
    cells = "".join(f"<tr><td>{label}</td><td>{value}</td></tr>" for label, value in rows)
    (report,) = agendaparse.parse(REPORT.format(heading=heading, rows=cells).encode()).reports
    assert [table.rows for table in report.tables] == [tuple(rows)] * count
