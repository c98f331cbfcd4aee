"""Tables, SQL, meetings and RAG histories, on local and remote archives."""

import datetime as dt
import json
import tempfile
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pyarrow as pa
import pyarrow.compute as pc
import pytest

import agendaparse
from agendaparse import SourceError, UsageError
from agendaparse.archive.reader import Archive
from agendaparse.tabular.definitions.schema import RECORD_TABLES, TABLES
from tests.archive import small
from tests.cli.commands import run

TABLE_NAMES = {*TABLES, *(f"all_{name}" for name in RECORD_TABLES)}


@pytest.fixture(scope="module")
def remote() -> Iterator[Archive]:
    """The same archive on a filesystem that is not the local disk."""
    small.write("memory://tests/archive")
    with agendaparse.open_archive("memory://tests/archive") as opened:
        yield opened


def test_every_table_is_the_same_in_arrow_pandas_and_polars(archive: Archive) -> None:
    assert set(archive.tables) == set(TABLES)
    for name, table in dict(archive.tables).items():
        arrow = table.to_arrow()
        assert arrow.schema.names == list(table.columns)
        assert len(table) == arrow.num_rows == len(table.to_frame()) == len(table.to_polars()), name
    assert repr(archive).endswith(": 7 files, 8 meetings, 4 minutes, 8 rag_rows>")


def test_a_frame_has_the_types_of_pandas_and_the_table_those_of_arrow(archive: Archive) -> None:
    table = archive.tables.paragraphs.to_arrow()
    frame = archive.tables.paragraphs.to_frame("text", "page")
    assert [str(kind) for kind in frame.dtypes] in (["str", "Int64"], ["object", "Int64"])  # the second before pandas 3
    assert pa.table(archive.tables.paragraphs).equals(table)  # the Arrow C stream


def test_rows_are_filtered_by_value_and_by_expression(archive: Archive) -> None:
    red = archive.tables.rag_rows.where(status="red", council=small.ELMBURY)
    assert [row["ref"] for row in red.rows("ref")] == ["CSAP 3.1"]
    assert len(archive.tables.votes.filter(pc.field("ayes") > 4)) == 2
    assert len(archive.tables.files.where(pack=None)) == 1
    with pytest.raises(UsageError, match="no column 'colour'"):
        archive.tables.rag_rows.where(colour="red")
    with pytest.raises(AttributeError, match="no table 'nope'"):
        _ = archive.tables.nope


def test_sql_reads_the_parquet_files(archive: Archive) -> None:
    result = archive.sql("select count(*) from rag_rows where status = $status", {"status": "green"})
    assert result.fetchall() == [(6,)]
    assert archive.sql("select 1 from declarations").fetchall() == []  # a table without rows
    assert {name for (name,) in archive.sql("show tables").fetchall()} == TABLE_NAMES
    assert len(archive.sql("pivot rag_rows on status using count(*) group by council").df()) == 2


@pytest.mark.parametrize(
    "statement",
    [
        "drop view files", "create table t (a int)", "insert into files values (1)", "copy files to 'out.csv'",
        "set enable_external_access = true", "install httpfs", "load httpfs", "attach 'other.db'",
        "select 1; select 2", "", "selec 1", "select nope from files", "export database 'there'",
        "from read_text('/etc/passwd')", "from read_csv('/etc/passwd')", "from '/etc/passwd'",
        "from read_parquet('https://example.org/a.parquet')", "from glob('/*')", "from archive",
    ],
)  # fmt: skip
def test_sql_reads_nothing_else_and_writes_nothing(archive: Archive, statement: str) -> None:
    with pytest.raises(UsageError):
        archive.sql(statement)


@pytest.mark.release
@pytest.mark.extended
def test_a_misspelt_table_gets_a_suggestion(folder: str) -> None:
    with agendaparse.open_archive(folder) as opened, pytest.raises(UsageError, match='Did you mean "resolutions"'):
        opened.sql("select * from resolution")


@pytest.mark.release
@pytest.mark.extended
def test_every_table_is_available_to_the_first_query(folder: str) -> None:
    listing = "select count(distinct table_name) from information_schema.tables"
    for query, result in (
        ("select count(*) from (show tables)", [(len(TABLE_NAMES),)]),
        (f"from ({listing}), (select count(*) from FILES)", [(len(TABLE_NAMES), 7)]),
        ("with t as (from main.files) select count(*) from t", [(7,)]),
        ("select count(*) > 0 from files, links", [(True,)]),
    ):
        with agendaparse.open_archive(folder) as opened:
            assert opened.sql(query).fetchall() == result
            assert opened.sql("select count(*) from rag_rows where status = $s", {"s": "green"}).fetchall() == [(6,)]


@pytest.mark.sample(every=3)
@pytest.mark.extended
@pytest.mark.parametrize("name", ["council=Elsewhere/ref=7", "packs [2031] *", "it's"])
def test_special_characters_in_the_archive_path_have_no_effect(archive: Archive, tmp_path: Path, name: str) -> None:
    small.write(tmp_path / name)
    query = "select council, ref, title from rag_rows order by all"
    with agendaparse.open_archive(tmp_path / name) as opened:
        assert opened.sql(query).fetchall() == archive.sql(query).fetchall()


@pytest.mark.extended
def test_sql_does_not_read_other_scratch_files(folder: str) -> None:
    with tempfile.NamedTemporaryFile("w", suffix=".csv") as other:
        other.write("a\n1\n")
        other.flush()
        with agendaparse.open_archive(folder) as opened, pytest.raises(UsageError):
            opened.sql(f"from read_csv('{other.name}')")


@pytest.mark.extended
def test_several_threads_can_query_one_archive(folder: str) -> None:
    def query_counts(number: int) -> tuple[int, int]:
        rows = opened.sql("select count(*) from rag_rows where status = 'green'").fetchall()
        return rows[0][0], len(opened.search("lamps", limit=3))

    with agendaparse.open_archive(folder) as opened:
        assert query_counts(0) == (6, 3)
        with ThreadPoolExecutor(4) as pool:
            assert set(pool.map(query_counts, range(12))) == {(6, 3)}
        opened.refresh()
        assert query_counts(0) == (6, 3)


@pytest.mark.extended
def test_a_remote_archive_gives_the_same_results(archive: Archive, remote: Archive) -> None:
    query = "select id, title, meeting_date from rag_rows where status = 'green' order by id"
    assert remote.sql(query).fetchall() == archive.sql(query).fetchall()
    for name in ("meetings", "people"):
        assert remote.tables[name].to_arrow().equals(archive.tables[name].to_arrow())
    history = remote.rag_history("CSAP 3.1")
    assert history == archive.rag_history("CSAP 3.1")


def test_a_remote_archive_is_indexed_in_the_cache_folder(
    remote: Archive, archive: Archive, tmp_path: object, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path))
    assert [hit.record for hit in remote.search("white oak")] == [hit.record for hit in archive.search("white oak")]


@pytest.mark.parametrize(
    ("council", "committee", "date"),
    [
        (small.ELMBURY, small.CABINET, "2030-06-04"),
        ("elmbury", "cabinet", dt.date(2030, 6, 4)),
        ("EDC", "cabinet", "2030-06-04"),
        (None, None, "2030-06-04"),
    ],
)
def test_a_meeting_lists_all_its_documents(
    archive: Archive, council: str | None, committee: str | None, date: dt.date | str
) -> None:
    meeting = archive.meeting(council, committee, date)
    assert meeting is not None
    assert (meeting.council, meeting.committee, meeting.date) == (small.ELMBURY, small.CABINET, small.DAYS[1])
    assert [(document.kind, document.citation.file) for document in meeting.documents] == [
        ("agenda", "elmbury-06.pdf"), ("agenda", "elmbury-06-v2.pdf"), ("minutes", "elmbury-09.pdf"),
    ]  # fmt: skip
    assert [pack.source.name for pack in meeting.packs()] == ["elmbury-06.pdf", "elmbury-06-v2.pdf", "elmbury-09.pdf"]
    assert len(meeting.tables.attendance) == 3
    assert len(meeting.tables.files) == 0  # a table without `meeting_key`
    assert str(meeting.documents[0].citation) == "elmbury-06.pdf, printed page 1 (PDF page 3)"


def test_missing_and_ambiguous_meetings(archive: Archive) -> None:
    with pytest.warns(UserWarning, match="No committee"):
        assert archive.meeting("Elmbury", "Planning", "2030-06-04") is None
    assert archive.meeting("Elm", "Cabinet", "1999-01-01") is None
    with pytest.raises(UsageError, match="2 meetings match: ashwick"):
        archive.meeting(None, "Cabinet", "2030-12-03")
    with pytest.raises(UsageError, match="not a date"):
        archive.meeting("Elmbury", "Cabinet", "4 June")


def test_a_history_crosses_quarters_rewordings_and_editions(archive: Archive) -> None:
    elmbury, ashwick = archive.rag_history(ref="csap 3.1.")
    assert [(point.date, point.period, point.status) for point in elmbury.points] == [
        (small.DAYS[1], "Quarter 2 2030", "green"),
        (small.DAYS[2], "Quarter 3 2030", "amber"),
        (small.DAYS[3], "Quarter 4 2030", "red"),
    ]
    assert (elmbury.council, elmbury.ref, len(elmbury.titles)) == (small.ELMBURY, "CSAP 3.1", 2)
    assert [(before.status, after.status) for before, after in elmbury.changes] == [
        ("green", "amber"),
        ("amber", "red"),
    ]
    assert elmbury.points[2].citation.label == "9"
    assert list(elmbury.to_frame()["status"]) == ["green", "amber", "red"]
    assert ashwick.council == small.ASHWICK
    assert archive.rag_history(title="wardens", council="ashwick")[0].points[0].commentary == small.FORMULA
    assert archive.rag_history("CSAP 31") == []
    with pytest.raises(UsageError, match="reference or a title"):
        archive.rag_history()


@pytest.mark.extended
def test_two_actions_with_one_reference_stay_separate(tmp_path: object) -> None:
    store = small.write(f"{tmp_path}/archive")
    other = small.rag(dt.date(2031, 3, 4), "blue", title="Sell the town hall")
    small.add(store, "c9", [small.pack("later.pdf", small.CABINET, dt.date(2031, 3, 4), rag_tables=(other,))])
    with agendaparse.open_archive(store.url) as opened:
        histories = opened.rag_history("CSAP 3.1", council="elmbury")
    assert [[point.status for point in history.points] for history in histories] == [
        ["green", "amber", "red"],
        ["blue"],
    ]


def test_packs_are_loaded_in_full(archive: Archive) -> None:
    assert [pack.source.name for pack in archive.packs()] == [pack.source.name for pack in small.packs()]
    first = small.packs()[0]
    assert archive.pack(first.source.sha256) == first
    assert str(archive.cite(archive.tables.rag_rows.rows()[0])).endswith(".pdf, printed page 9 (PDF page 11)")
    with pytest.raises(KeyError):
        archive.pack("0" * 64)


@pytest.mark.extended
def test_later_commits_are_seen_after_refresh(tmp_path: object) -> None:
    store = small.write(f"{tmp_path}/archive")
    with agendaparse.open_archive(store.url) as opened:
        assert opened.sql("select count(*) from files").fetchall() == [(7,)]
        small.add(store, "c9", [small.pack("later.pdf", small.CABINET, dt.date(2031, 3, 4))])
        assert opened.sql("select count(*) from files").fetchall() == [(7,)]
        assert opened.refresh().sql("select count(*) from files").fetchall() == [(8,)]


def test_no_archive(tmp_path: object) -> None:
    with pytest.raises(SourceError, match="no archive"):
        agendaparse.open_archive(f"{tmp_path}/nothing")


def test_query_command(folder: str) -> None:
    table = run("query", folder, "select name, status from files order by name limit 2")
    assert table.exit_code == 0
    assert "│ ../../evil.pdf" in table.stdout
    lines = run("query", folder, "select commentary, page from rag_rows where ref like '%3.2' limit 1", "-f", "csv")
    assert lines.stdout.splitlines() == [
        '"commentary","page"', '"\'=HYPERLINK(""http://evil.example"";""Click"")",11',
    ]  # fmt: skip
    data = run(
        "query", folder, "select ref, cells, meeting_date from rag_rows order by meeting_date, ref", "--format", "json"
    )
    assert len(json.loads(data.stdout)) == 8
    assert json.loads(data.stdout)[0]["meeting_date"] == "2030-06-04"
    assert json.loads(run("query", folder, "select 1 as a from declarations", "-f", "json").stdout) == []
    for bad in ("drop view files", "select cast(name as int) from files"):
        assert run("query", folder, bad).exit_code == UsageError.exit_code
    assert run("query", "/nowhere", "select 1").exit_code == SourceError.exit_code
