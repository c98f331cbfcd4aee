"""What is shown of a record, or a list of records, that has no view of its own."""

import datetime as dt

import pytest

from agendaparse import models as m
from agendaparse.display.record_tables import short_headers
from agendaparse.display.results import MAX_ENTRIES
from agendaparse.models.lists import RecordTuple
from agendaparse.tabular.field_columns import one_line
from tests.display.pages import page
from tests.models import example


def cells(result):
    """The printed lines of a result, with a bar in place of each gap between columns."""
    lines = str(result).split("\n")
    return [" | ".join(filter(None, map(str.strip, line.split("  ")))) for line in lines]


LISTS = {
    "agenda": (
        [
            m.AgendaItem(number="1", title="Pier", exempt=True, pages={"first": 3, "last": 4}),
            m.AgendaItem(number="2", title="Quay", withdrawn=True),
        ],
        ["item | printed pages", "1 | Pier (exempt) | pp. 3-4", "2 | Quay (withdrawn)"],
    ),
    "sections": (
        [
            m.Section(kind="front_sheet", first_page=1, last_page=1),
            m.Section(
                kind="report",
                first_page=2,
                last_page=5,
                quality={"needs_review": True, "reasons": ["no-date", "no-text"]},
            ),
        ],
        ["PDF pages | kind | needs review", "1 | front sheet", "2-5 | report | no-date"],
    ),
    "sections of a text": ([m.Section(kind="report", where=[{"lines": (3, 9)}])], ["lines | kind", "3-9 | report"]),
    "measures": (
        [m.RagRow(title="Calls", status="red", direction="improving", ratings={"Cost (e.g. £4)": "green"})],
        ["status | action or measure", "red | improving | Calls", "Cost: green"],
    ),
    "dashboard": (
        [m.RagRow(title="Pier", ratings={"Cost": "red", "Time": "green"}, cells={"Cost": "Red", "Time": "Green"})],
        ["Cost | Time | project", "red | green | Pier"],
    ),
    "paragraphs": (
        [m.ReportParagraph(number="1.1", text="We need:", bullets=["oars"])],
        ["1.1 | We need:", "• oars"],
    ),
    "any other type": (
        [m.RegisterEntry(title="Audit", exempt=False, cells={"Title": "Audit"}, where=example.HERE)],
        ["title | exempt", "Audit | no | p. 1 (PDF p. 3)"],
    ),
}


@pytest.mark.parametrize(("records", "lines"), LISTS.values(), ids=LISTS)
def test_a_list_is_a_table_of_the_columns_that_have_values(records, lines):
    assert cells(RecordTuple(records)) == lines


RECORDS = {
    "no cells": (m.RagRow(title="Pier"), ["RagRow", "title | Pier"]),
    "cells": (
        m.RagRow(title="Pier", cells={"Work": "Pier"}, where=example.HERE),
        ["RagRow · p. 1 (PDF p. 3)", "title | Pier", "", "cells", "Work | Pier"],
    ),
    "dictionary": (
        m.RagRow(ratings={"Cost": "red", "Time": "green"}),
        ["RagRow", "ratings | Cost: red", "Time: green"],
    ),
    "records": (
        m.RagRow(history=[{"period": "Q1", "actual": "9"}]),
        ["RagRow", "", "history (1)", "period | actual", "Q1 | 9"],
    ),
    "texts": (m.WorkPlanEntry(items=["Audit", "Fees"]), ["WorkPlanEntry", "items | Audit", "Fees"]),
    "numbers and a table": (
        m.SectionBlock(kind="table", table={"rows": [["Roof"], ["Hall"]]}, row_pages=[3, 4]),
        [
            *("SectionBlock", "kind | table", "is_chart_label | no", "row_pages | [3, 4]", "exempt | no"),
            *("", "Table", "Roof", "Hall"),
        ],
    ),
}


@pytest.mark.parametrize(("record", "lines"), RECORDS.values(), ids=RECORDS)
def test_a_record_shows_the_fields_that_have_values(record, lines):
    assert cells(record) == lines


@pytest.mark.parametrize(("extra", "last"), [(0, f"Task {MAX_ENTRIES - 1}"), (2, "… 2 more")])
def test_a_long_list_in_a_field_says_how_many_are_left_out(extra, last):
    assert cells(m.WorkPlanEntry(items=[f"Task {number}" for number in range(MAX_ENTRIES + extra)]))[-1] == last


def test_only_a_status_is_coloured():
    assert [cell.text for cell in page(m.RagRow(title="green", status="red")).find_class("status")] == ["red"]


@pytest.mark.parametrize(("count", "folded"), [(1, 0), (2, 2)])
def test_papers_are_folded_if_there_are_several(count, folded):
    assert len(page(RecordTuple([example.table()] * count)).xpath(".//details[not(@open)]")) == folded


@pytest.mark.parametrize(
    ("value", "text"),
    [
        (None, ""),
        (True, "yes"),
        (False, "no"),
        (dt.time(9, 5), "09:05"),
        (("Audit", None, "Fees"), "Audit; Fees"),
        ({"Lead": "Clerk", "Due": None, "Wards": ["Mill", "Quay"]}, "Lead: Clerk; Wards: Mill; Quay"),
        (example.person("Hale"), "Cllr. Hale OBE"),
        (example.contact(), "Ann Reed"),
        (m.Quality(needs_review=True, reasons=["no-date", "no-text"]), "needs_review: yes, reasons: no-date; no-text"),
    ],
)
def test_any_value_is_one_line(value, text):
    assert one_line(value) == text


@pytest.mark.parametrize(
    ("headers", "names"),
    [
        (["Score, e.g. 3x2=6", "Cost (column 4)"], ["Score", "Cost"]),
        (["Score (column 3)", "Score (column 5)"], ["Score (column 3)", "Score (column 5)"]),
        (["e.g. red"], ["e.g. red"]),
    ],
)
def test_a_rating_has_a_short_name_if_that_tells_it_apart(headers, names):
    assert list(short_headers(headers).values()) == names


def test_a_table_has_as_many_names_as_its_longest_row():
    table = m.Table(columns=["Work"], rows=[["Pier", "£40"]], notes="Rounded.")
    assert cells(table) == ["Table", "Work", "Pier | £40", "Rounded."]


def test_a_frame_keeps_the_label_of_a_clause_apart_from_that_of_its_page():
    clause = RecordTuple(example.clauses()).to_frame(brief=False).iloc[0]
    assert (clause.label, clause.page, clause.page_label) == ("a", 3, "1")
