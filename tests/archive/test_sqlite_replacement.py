"""An export over a database leaves a sound file, and a database with the user's work is not taken for an export."""

import shutil
import sqlite3
from contextlib import closing, nullcontext

import pytest

import agendaparse
from agendaparse.archive.export.ownership import is_exported_file, journals_of
from tests.cli.commands import run

pytestmark = [pytest.mark.extended, pytest.mark.filterwarnings("error::agendaparse.AgendaParseWarning")]

MINUTES = "# Minutes of the Pier Committee held on 7 May 2031\n\n## 1. {}\n\nRESOLVED that it be let."
ADDITIONS = [
    "create table notes (note text)",
    "create view titles as select title from minutes",
    "create view notes_fts as select title from minutes",
    "create index by_title on minutes (title)",
    "create trigger keep before delete on minutes begin select 1; end",
    "alter table minutes add column checked_by text",
]
EDIT = "update minutes set title = 'Hut'"


@pytest.fixture(scope="module")
def pack():
    return agendaparse.parse_text(MINUTES.format("Slipway"))


@pytest.fixture(scope="module")
def exported(tmp_path_factory):
    return agendaparse.parse_text(MINUTES.format("Kiosk")).export(tmp_path_factory.mktemp("first") / "out.sqlite")[0]


@pytest.fixture
def path(exported, tmp_path):
    return shutil.copyfile(exported, tmp_path / "out.sqlite")


def connect(path, script=""):
    database = sqlite3.connect(path, isolation_level=None)
    for statement in filter(None, script.split("\n")):
        database.execute(statement)
    return closing(database)


def titles(path):
    with connect(path) as database:
        assert database.execute("pragma integrity_check").fetchall() == [("ok",)]
        return [title for (title,) in database.execute("select title from minutes")]


@pytest.mark.parametrize(
    "change", [*ADDITIONS, EDIT, "delete from resolutions", "update packs set name = 'May'", "pragma user_version = 0"]
)
def test_a_changed_database_is_the_users(path, change):
    with connect(path, change):
        pass
    assert not is_exported_file(path, "sqlite")


def test_maintenance_is_no_change_but_a_table_that_is_only_in_the_log_is(path):
    with connect(path, "vacuum\nanalyze\npragma journal_mode = wal\nselect count(*) from minutes") as database:
        assert is_exported_file(path, "sqlite")
        database.execute(ADDITIONS[0])
        assert not is_exported_file(path, "sqlite")


def test_a_named_database_with_the_users_table_is_kept_as_a_backup(pack, path):
    for name in ("out.sqlite.bak", "out.sqlite.bak1"):
        with connect(path, f"create table notes as select '{name}' as note"):
            pass
        with pytest.warns(agendaparse.AgendaParseWarning, match=f"kept as .*{name}'"):
            assert pack.export(path) == [path, path.with_name("out.metadata.json")]
    assert titles(path) == ["Slipway"]
    with connect(path.with_name("out.sqlite.bak")) as database:
        assert database.execute("select note from notes").fetchall() == [("out.sqlite.bak",)]


@pytest.mark.parametrize("script", ["", "pragma journal_mode = wal"])
def test_an_unchanged_export_is_replaced_without_a_backup(pack, path, script):
    with connect(path, script):
        pass
    assert set(pack.export(path)) == set(path.parent.iterdir())


def test_the_command_names_the_backup(path):
    with connect(path, ADDITIONS[0]):
        pass
    paper = path.with_name("may.md")
    paper.write_text(MINUTES.format("Slipway"))
    result = run("export", paper, "--to", "sqlite", "-o", path)
    assert (result.exit_code, "out.sqlite.bak" in result.stderr, ".bak" in result.stdout) == (0, True, False)


WRITERS = [f"pragma journal_mode = wal\n{EDIT}", f"pragma synchronous = off\nbegin\n{EDIT}"]


@pytest.mark.parametrize("script", WRITERS, ids=["wal", "journal"])
@pytest.mark.parametrize("old_file", ["kept", "deleted", "overwritten"])
def test_the_journals_of_a_killed_program_do_not_reach_the_new_database(pack, path, tmp_path_factory, script, old_file):
    folder = tmp_path_factory.mktemp("killed")
    with connect(path, script):
        assert journals_of(path)
        shutil.copytree(path.parent, folder, dirs_exist_ok=True)
    target = folder / path.name
    if old_file == "deleted":
        target.unlink()
    elif old_file == "overwritten":
        target.write_text("not a database\n" * 20)
    is_edit_kept = old_file == "kept" and "wal" in script  # the other edit was never committed
    with pytest.warns(agendaparse.AgendaParseWarning) if is_edit_kept else nullcontext():
        pack.export(target)
    if is_edit_kept:
        assert titles(folder / "out.sqlite.bak") == ["Hut"]
    assert not journals_of(target)
    assert titles(target) == ["Slipway"]


@pytest.mark.parametrize("script", WRITERS, ids=["wal", "journal"])
def test_a_database_that_is_in_use_is_not_replaced(pack, path, script):
    with connect(path, script) as database:
        with pytest.raises(agendaparse.SourceError, match="is open in a program"):
            pack.export(path)
        database.commit()
    assert titles(path) == ["Hut"]
    assert list(path.parent.iterdir()) == [path]
