"""Rows: every fact of a pack in its table, under a stable id, with its page."""

import datetime as dt
import json

import pytest

from agendaparse import models as m
from agendaparse.archive.storage.arrow_tables import to_arrow
from agendaparse.grammar.names.keys import person_key
from agendaparse.matching.names import meeting_key
from agendaparse.pipeline.merge.provenance import from_file, map_evidence
from agendaparse.tabular.definitions.schema import RECORD_TABLES, TABLES
from agendaparse.tabular.rows import rows_of
from tests.models.example import pack as example_pack

pytestmark = pytest.mark.extended

LINKED = {
    "indicator_id",
    "item_id",
    "item_evidence",
    "matter_id",
    "person_id",
    "proposer_id",
    "seconder_id",
    "substituting_for_id",
}
LINKED |= {"not_held", "moved_to", "party", "ward"}
POLYMORPHIC = "record"


@pytest.fixture(scope="module")
def pack():
    return example_pack()


@pytest.fixture(scope="module")
def rows(pack):
    return rows_of(pack)


def test_every_table_has_rows_that_fit_its_schema(pack, rows):
    tables = {name: to_arrow(name, rows) for name, rows in rows_of(pack).items() if rows}
    assert set(tables) == set(RECORD_TABLES)
    for name, table in tables.items():
        assert table.schema.equals(TABLES[name].schema, check_metadata=True)
        assert table.num_rows == len(rows[name])
        table.validate(full=True)


def test_no_row_has_a_column_that_the_table_lacks(rows):
    for name, table_rows in rows.items():
        for row in table_rows:
            assert set(row) <= set(TABLES[name].names), name


def test_ids_are_unique_and_the_same_every_time(pack, rows):
    ids = [row["id"] for table_rows in rows.values() for row in table_rows]
    for table_rows in rows.values():
        assert len({row["id"] for row in table_rows}) == len(table_rows)
    again = [row["id"] for table_rows in rows_of(pack).values() for row in table_rows]
    assert ids == again


def test_an_id_is_the_path_in_the_json(pack, rows):
    data = json.loads(pack.to_json())
    checked = 0
    for table in ("agenda_items", "minutes", "attendance", "resolutions", "motions", "votes", "rag_rows", "reports"):
        for row in rows[table]:
            prefix, *steps = row["id"].split("/")
            assert pack.source.sha256.startswith(prefix)
            value = data
            for step in steps:
                value = value[int(step)] if step.isdecimal() else value[step]
            assert isinstance(value, dict)
            if "title" in row and "title" in value:
                assert row["title"] == value["title"]
            checked += 1
    assert checked > 8


def test_foreign_keys_resolve(rows):
    ids = {name: {row["id"] for row in table_rows} for name, table_rows in rows.items()}
    ids["meetings"] = {row["meeting_key"] for row in rows["meetings"]}  # what papers of one meeting have in common
    for name, table_rows in rows.items():
        for row in table_rows:
            for column, (other, _) in TABLES[name].foreign_keys.items():
                assert row.get(column) is None or row[column] in ids[other]
            if POLYMORPHIC in row:
                assert row[POLYMORPHIC] in ids[row["record_table"]]


def test_every_column_is_filled_by_the_example(pack):
    limits = {"target": "<10%", "actual": "<5%"}
    bounded = m.RagRow(history=[m.RagPeriod(period="Q1 2030/31", **limits)], **limits)
    brief = [m.RagRow(title=title, status="red") for title in ("Calls answered in time", "Potholes mended in a month")]
    detailed = [row.model_copy(update={"target": "90%", "actual": "80%", "cells": {"Target": "90%"}}) for row in brief]
    repeated = (
        m.RagTable(title="Summary", rows=brief),
        m.RagTable(title="Detail", columns=("Target", "Actual"), rows=detailed),
    )
    tables = (*pack.rag_tables, m.RagTable(period="Q2 2030/31", rows=[bounded]), *repeated)
    budget = m.Report(tables=[m.Table(columns=("Service", "2030/31 £000"), rows=[("Piers", "12")])])
    merged = from_file(pack.model_copy(update={"rag_tables": tables, "reports": (*pack.reports, budget)}), "front.pdf")
    rows = rows_of(map_evidence(merged, lambda where: where.model_copy(update={"lines": (4, 5)})))
    empty = {
        f"{name}.{column}"
        for name, table_rows in rows.items()
        for column in TABLES[name].names
        if column not in LINKED and all(row.get(column) is None for row in table_rows)
    }
    assert not empty


def test_rows_of_minutes_belong_to_the_meeting_minuted(pack, rows):
    minuted = pack.minutes[0]
    for name in ("attendance", "minutes", "motions", "resolutions"):
        for row in rows[name]:
            assert row["meeting_date"] == minuted.date
            assert row["committee"] == minuted.committee


def test_everybody_named_is_in_people(pack, rows):
    parts = {(row["part"], row["name"]) for row in rows["people"]}
    vote = pack.minutes[0].items[0].motions[0].vote
    for person in vote.ayes.people:
        assert ("aye", person.name) in parts
    assert any(part == "proposer" for part, _ in parts)
    assert all(row["person_key"] for row in rows["people"])


def test_evidence_is_the_first_page(pack, rows):
    for row in rows["motions"]:
        assert (row["page"], row["label"]) == (3, "1")
        assert row["bbox"] == pack.minutes[0].items[0].motions[0].where[0].bbox


@pytest.mark.parametrize(
    ("one", "other", "same"),
    [
        (
            ("The Council of Elmbury", "Finance & Assets Committee"),
            ("Council Elmbury", "FINANCE AND ASSETS COMMITTEE"),
            True,
        ),
        (("Elmbury Town Council", "Bishop's Walk Panel"), ("Elmbury Town Council", "Bishop’s Walk Panel"), True),
        (("Elm City Council", "Cabinet"), ("Elmshire County Council", "Cabinet"), False),
        (("Elmbury Town Council", "Cabinet"), ("Elmbury Town Council", "Cabinet Committee"), False),
    ],
)
def test_meeting_keys_ignore_case_and_punctuation(one, other, same):
    date = dt.date(2020, 1, 2)
    assert (meeting_key(*one, date) == meeting_key(*other, date)) is same


def test_no_key_without_all_three():
    assert meeting_key(None, "Cabinet", dt.date(2020, 1, 2)) is None
    assert meeting_key("Elmbury", None, dt.date(2020, 1, 2)) is None
    assert meeting_key("Elmbury", "Cabinet", None) is None


@pytest.mark.parametrize(
    ("name", "key"), [("Dr. Reed", "reed"), ("Mr P V Harbottle-Fenn", "p v harbottle fenn"), ("Major", "major")]
)
def test_person_key(name, key):
    assert person_key(name) == key


def test_cells_of_printed_tables_are_numbers_beside_their_row(rows):
    cells = [row for row in rows["table_cells"] if row["header"] == "£000"]
    assert {(cell["text"], cell["number"], cell["unit"], cell["pounds"]) for cell in cells} == {
        ("12.5", 12.5, "£000", 12500.0),
        ("3.0", 3.0, "£000", 3000.0),
    }
    assert {cell["row_text"] for cell in cells} == {"Library | 12.5", "Band | 3.0"}


def test_a_cell_that_has_only_a_colour_is_a_row():
    table = m.Table(columns=("Project", "Time", "Cost"), rows=(("Pier", "", ""),), colours=((None, "red", None),))
    pack = m.AgendaPack(source=m.Source(sha256="0" * 64), reports=(m.Report(tables=(table,)),))
    cells = [(row["header"], row["text"], row["colour"]) for row in rows_of(pack)["table_cells"]]
    assert cells == [("Project", "Pier", None), ("Time", "", "red")]


@pytest.mark.parametrize(("is_rag_table", "colours"), [(False, [None, "red"]), (True, [])])
def test_colours_outside_reports_are_stored_once(is_rag_table, colours):
    table = m.Table(columns=("Project", "Time"), rows=(("Pier", ""),), colours=((None, "red"),))
    section = m.Section(kind="other", blocks=(m.SectionBlock(kind="table", table=table),))
    rated = m.RagTable(rows=(m.RagRow(title="Pier", status="red", cells={"Project": "Pier"}),))
    pack = m.AgendaPack(
        source=m.Source(sha256="0" * 64), sections=(section,), rag_tables=(rated,) if is_rag_table else ()
    )
    assert [row["colour"] for row in rows_of(pack)["table_cells"]] == colours
