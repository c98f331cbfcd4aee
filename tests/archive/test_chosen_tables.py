"""An export can be limited to some tables."""

import datetime as dt
import json
import sqlite3
from contextlib import closing

import openpyxl
import pytest
from typer.testing import CliRunner

from agendaparse import UsageError, parse_text
from agendaparse.cli import app

TEXT = """Harnwell Town Council
Minutes of the Harbour Committee held on 7 May 2030
Present: Cllrs Ash, Elm and Oak
11. Pier
Resolved: That the "pier" be let.

| Site | Rent |
| --- | --- |
| Quay | £40 |"""


@pytest.fixture(scope="module")
def pack():
    return parse_text(TEXT)


def test_a_workbook_has_each_chosen_sheet_once_and_in_order_even_if_it_is_empty(pack, tmp_path):
    (path,) = pack.export(tmp_path / "some.xlsx", tables=["decisions", "membership", "attendance", "decisions"])
    book = openpyxl.load_workbook(path)
    assert book.sheetnames == ["contents", "decisions", "members", "attendance"]
    assert [row[:2] for row in book["contents"].values][1:] == [("decisions", 1), ("members", 0), ("attendance", 3)]
    decision = dict(zip(*book["decisions"].values, strict=True))
    assert (decision["meeting_date"], decision["warning_codes"]) == (dt.datetime(2030, 5, 7), None)
    assert not book["members"].column_dimensions["A"].hidden


def test_a_csv_file_tells_a_null_from_an_empty_text(pack, tmp_path):
    (path,) = pack.export(tmp_path, tables="resolutions")
    assert """"That the ""pier"" be let.","resolved","cue","","false",,""" in path.read_text("utf8")


@pytest.mark.parametrize(("tables", "expected"), [(["decisions"], set()), (["decisions", "files"], {"files", "packs"})])
def test_a_database_refers_to_no_table_that_it_lacks(pack, tmp_path, tables, expected):
    path, metadata = pack.export(tmp_path / "some.sqlite", tables=tables)
    with closing(sqlite3.connect(path)) as database:
        names = {name for (name,) in database.execute("select name from sqlite_master where type = 'table'")}
        assert names - {"sqlite_stat1", "sqlite_stat4"} == {"decisions", *expected}
        assert database.execute("pragma foreign_key_check").fetchall() == []
    assert json.loads(metadata.read_text("utf8"))["databases"]["some"]["tables"].keys() == {"decisions", *expected}


@pytest.mark.parametrize(
    ("name", "tables", "message"),
    [("a.xlsx", ["decision"], "mean 'decisions'"), ("a.xlsx", [], "No table"), ("a.jsonl", ["votes"], "no tables")],
)
def test_a_wrong_choice_writes_nothing(pack, tmp_path, name, tables, message):
    with pytest.raises(UsageError, match=message):
        pack.export(tmp_path / name, tables=tables)
    assert not any(tmp_path.iterdir())


@pytest.mark.parametrize(
    "options", [["--tables", "votes, attendance"], ["--tables", "votes", "--tables", "attendance"]]
)
def test_the_command_takes_a_list(tmp_path, options):
    (paper := tmp_path / "minutes.txt").write_text(TEXT, "utf8")
    result = CliRunner().invoke(app, ["export", str(paper), "--to", "csv", "-o", str(tmp_path / "out"), *options])
    assert result.stdout.split() == [str(tmp_path / "out" / name) for name in ("votes.csv", "attendance.csv")]
