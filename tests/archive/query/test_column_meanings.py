"""A column's name has one meaning, however a table is read."""

import pickle
import shutil

import pyarrow as pa
import pyarrow.compute as pc
import pyarrow.parquet as pq
import pytest

import agendaparse
from agendaparse.archive.storage.arrow_tables import with_column
from agendaparse.archive.storage.migrations import DEFAULTS
from agendaparse.tabular.definitions.schema import RECORD_TABLES, TABLES

MINUTES = """Harnwell District Council
Minutes of the meeting of the Council held on {}

Present: Councillors {}

1. Pier

Councillor Elm moved, seconded by Councillor Ash, that the pier be let.

The motion was carried on a recorded vote.
For: Councillors Ash and Elm
Against: Councillor Oak

2. Fees

Councillor Oak moved that the question be now put. This was carried.
"""


@pytest.fixture(scope="module")
def archive(tmp_path_factory):
    folder = tmp_path_factory.mktemp("papers")
    (folder / "may.txt").write_text(MINUTES.format("7 May 2030", "Ann Ash (Chair), Bo Elm and Cy Oak"), "utf8")
    (folder / "june.txt").write_text(MINUTES.format("4 June 2030", "A Ash (Chair), B Elm and C Oak"), "utf8")
    out = tmp_path_factory.mktemp("archive")
    agendaparse.run_batch([folder], out, workers=0)
    with agendaparse.open_archive(out) as opened:
        yield opened


def test_a_person_has_one_name_by_every_route(archive):
    table = archive.tables.attendance
    printed = {"Ann Ash", "A Ash"}
    for rows in (table.where(name="Ann Ash"), table.filter(pc.field("name") == "Ann Ash"), table.named("name", "ann")):
        assert {row["name_raw"] for row in rows.rows("name_raw")} == printed
        assert pickle.loads(pickle.dumps(rows)).rows() == rows.rows()
    assert table.where(name_raw="A Ash").rows("name") == [{"name": "Ann Ash"}]
    assert [row for batch in table.batches() for row in batch.to_pylist()] == table.rows()
    assert {
        raw for (raw,) in archive.sql("select name_raw from attendance where name = 'Ann Ash'").fetchall()
    } == printed
    assert archive.meeting(date="2030-06-04").tables.attendance.rows("name")[0] == {"name": "Ann Ash"}


def test_votes_and_motions_join_to_attendance_by_name(archive):
    voters = "select count(*) from member_votes join attendance using (name, meeting_date)"
    movers = "select distinct proposer, proposer_raw from motions where kind = 'original'"
    assert archive.sql(voters).fetchall() == [(6,)]
    assert archive.sql(movers).fetchall() == [("Bo Elm", "Elm")]


def test_the_basis_of_a_decision_and_not_its_kind_says_how_it_was_minuted(archive):
    found = archive.sql("select distinct kind, basis from decisions order by basis").fetchall()
    assert found == [("resolved", "motion"), ("resolved", "procedural")]


def test_items_is_a_table(archive):
    assert archive.tables.items.rows("title") == [{"title": "Pier"}, {"title": "Fees"}] * 2
    assert list(dict(archive.tables)) == [table.name for table in archive.tables.values()] == list(TABLES)
    assert "all_minutes" in archive.tables
    assert "zebras" not in archive.tables


def test_the_null_warnings_of_an_earlier_version_are_empty(archive, tmp_path):
    assert DEFAULTS.keys() == {name for name in (*RECORD_TABLES, "items") if "warning_codes" in TABLES[name].names}
    copy = shutil.copytree(archive.store.url.removeprefix("file://"), tmp_path / "archive")
    for path in copy.glob("tables/motions/*.parquet"):
        part = pq.read_table(path)
        nulls = pa.nulls(len(part), pa.string())
        part = with_column(part, "warning_codes", nulls).drop_columns(["proposer_raw", "seconder_raw"])
        pq.write_table(part.replace_schema_metadata({"schema_version": "2"}), path)
    with agendaparse.open_archive(copy) as older:
        assert older.tables.motions.rows() == archive.tables.motions.rows()
        assert len(older.tables.motions.where(warning_codes="")) == 4
