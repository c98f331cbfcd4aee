"""Where the commands write: each input gets its own file, no input is overwritten, control characters are escaped."""

import csv
import hashlib
import io
import json
import os
import shutil
import sqlite3
import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest
from typer.testing import CliRunner

from agendaparse.cli import app
from agendaparse.display.console import escape_controls, render_text
from agendaparse.tabular.definitions.schema import TABLES
from tests.archive import small
from tests.cli.commands import run
from tests.support.systems import needs_any_file_name

MINUTES = """# {name} Parish Council

Minutes of the meeting held on 9 March 2032

Present: Cllr Orla Brack (Chair), Cllr Tomasz Hale

1. Clock

RESOLVED: That the clock be repaired.
"""
CONTROL_CODES = "\x1b]0;title\x07\x9b2J\u202e"


@pytest.fixture
def papers(tmp_path: Path) -> list[Path]:
    """Three files, two of which have the same name."""
    paths = [tmp_path / "a/minutes.md", tmp_path / "b/minutes.md", tmp_path / "b/minutes-2.md"]
    for path, name in zip(paths, ("Ashwick", "Elmbury", "Wickmere"), strict=True):
        path.parent.mkdir(exist_ok=True)
        path.write_text(MINUTES.format(name=name))
    return paths


def source_hash(path: Path) -> str:
    """The hash of the paper that an output file was parsed from."""
    return str(json.loads(path.read_text("utf8"))["source"]["sha256"])


def sha(path: Path) -> str:
    return hashlib.sha256(path.read_bytes()).hexdigest()


@pytest.fixture(scope="module")
def archive(tmp_path_factory: pytest.TempPathFactory) -> Path:
    path = tmp_path_factory.mktemp("outputs") / "archive"
    small.write(path)
    return path


def test_every_input_has_an_output_of_its_own(papers: list[Path], tmp_path: Path) -> None:
    for _ in range(2):  # a second run uses the same names
        result = run("parse", *papers, "-o", f"{tmp_path}/new/out/")
        assert (result.exit_code, result.stdout) == (0, "")
        out = tmp_path / "new" / "out"
        names = ("minutes.json", "minutes-3.json", "minutes-2.json")
        assert {path.name: source_hash(path) for path in out.iterdir()} == dict(
            zip(names, map(sha, papers), strict=True)
        )
        assert "minutes-3.json" in result.stderr


def test_a_named_output_is_replaced_but_an_input_never_is(papers: list[Path], tmp_path: Path) -> None:
    target = tmp_path / "one.json"
    for note in papers:
        assert run("parse", note, "-o", target).exit_code == 0
        assert source_hash(target) == sha(note)
    assert run("parse", papers[0], "-o", papers[0]).exit_code == 2
    text = tmp_path / "note.txt"
    text.write_text(MINUTES.format(name="Ashwick"))
    assert run("parse", text, "-f", "summary", "-o", tmp_path).exit_code == 0
    assert text.read_text() == MINUTES.format(name="Ashwick")
    assert "Ashwick" in (tmp_path / "note-2.txt").read_text("utf8")


@pytest.mark.sample(every=2)
@pytest.mark.extended
def test_a_dash_is_standard_output(papers: list[Path], archive: Path) -> None:
    for command in (
        ["parse", papers[0]],
        ["sections", papers[0]],
        ["query", archive, "select 1"],
        ["search", archive, "oak"],
    ):
        assert run(*command, "-o", "-").stdout == run(*command).stdout != ""
    lines = run("export", *papers, "--to", "jsonl", "-o", "-").stdout.splitlines()
    assert len(lines) == 3
    assert run("export", papers[0], "-f", "sqlite", "-o", "-").exit_code == 2


@pytest.mark.extended
def test_sections_of_several_files_in_every_format(papers: list[Path], tmp_path: Path) -> None:
    assert run("sections", *papers).stdout.count("Sections of minutes") == 3
    assert run("sections", *papers, "--json").exit_code == 2
    lines = [json.loads(line) for line in run("sections", *papers, "-f", "jsonl").stdout.splitlines()]
    rows = list(csv.DictReader(io.StringIO(run("sections", *papers, "-f", "csv").stdout)))
    assert [(row["file"], row["kind"]) for row in rows] == [(line["file"], line["kind"]) for line in lines]
    assert list(dict.fromkeys(line["file"] for line in lines)) == ["minutes.md", "minutes-2.md"]
    assert run("sections", *papers, "-f", "csv", "-o", f"{tmp_path}/out/").exit_code == 0
    written = [path.read_text("utf8").splitlines() for path in (tmp_path / "out").iterdir()]
    assert (len(written), sum(map(len, written))) == (3, len(lines) + 3)


@pytest.mark.extended
def test_query_results_and_hits_in_every_format(archive: Path, tmp_path: Path) -> None:
    for command, name in (
        (["query", archive, "select name, pages from files order by name"], "answer"),
        (["search", archive, "lamps"], "search"),
    ):
        objects = json.loads(run(*command, "-f", "json").stdout)
        assert len(objects) > 3
        assert len(run(*command, "-f", "jsonl").stdout.splitlines()) == len(objects)
        assert len(list(csv.reader(io.StringIO(run(*command, "-f", "csv").stdout)))) == len(objects) + 1
        assert run(*command, "-o", tmp_path / "named.jsonl").exit_code == 0
        assert len((tmp_path / "named.jsonl").read_text("utf8").splitlines()) == len(objects)
        assert run(*command, "-f", "csv", "-o", f"{tmp_path}/").exit_code == 0
        assert (tmp_path / f"{name}.csv").read_text("utf8").count("\n") > 4


def test_the_tables_are_described_without_an_archive() -> None:
    described = run("query", "--tables").stdout
    assert all(f"## `{name}`" in described for name in TABLES)


@pytest.mark.extended
def test_several_packs_are_exported_together(papers: list[Path], tmp_path: Path) -> None:
    assert run("export", *papers, "-f", "csv", "-o", tmp_path / "tables").exit_code == 0
    with (tmp_path / "tables/sections.csv").open(newline="") as file:
        assert len({row["pack"] for row in csv.DictReader(file)}) == 3


@pytest.mark.extended
def test_a_wide_query_result_fits_in_80_columns(archive: Path) -> None:
    wide = run("query", archive, "from rag_rows order by id limit 2", env={"COLUMNS": "80"}).stdout
    assert max(map(len, wide.splitlines())) <= 80
    assert "1 of 2" in wide
    for unbroken in ("meeting_date", "commentary", "Elmbury District Council"):
        assert unbroken in wide
    narrow = run("query", archive, "select name, status from files", env={"COLUMNS": "80"}).stdout
    assert "│" in narrow


@pytest.mark.extended
@needs_any_file_name
def test_no_control_character_reaches_a_terminal(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    class Terminal(io.TextIOWrapper):
        def isatty(self) -> bool:
            return True

    name = f"{CONTROL_CODES}.md"
    (tmp_path / name).write_text(MINUTES.format(name=f"Ash{CONTROL_CODES}wick"))
    pack = small.pack(name, f"Cabinet{CONTROL_CODES}", small.DAYS[0])
    small.add(small.open_store(tmp_path / "archive", create=True), "c1", [pack])
    commands = [
        ["parse", name], ["parse", name, "-f", "summary"], ["sections", name], ["sections", name, "-f", "csv"],
        ["inspect", name, "--text"], ["search", "archive", "item"], ["search", "archive", "item", "-f", "json"],
        ["query", "archive", "select name, meetings.committee from files, meetings"], ["parse", f"no{name}"],
        ["query", "archive", "select name from files", "-f", "csv"],
    ]  # fmt: skip
    monkeypatch.chdir(tmp_path)
    for command in commands:
        screen = Terminal(io.BytesIO(), encoding="utf8")
        with monkeypatch.context() as patch:
            patch.setattr(sys, "stdout", screen)
            patch.setattr(sys, "stderr", screen)
            patch.setenv("NO_COLOR", "1")
            patch.setenv("TERM", "dumb")
            with pytest.raises(SystemExit):
                app(command)
            screen.flush()
            shown = screen.buffer.getvalue().decode()  # type: ignore[attr-defined]
        assert "title" in shown, command
        assert not set("\x07\x9b\u202e") & set(shown), command
        assert "\x1b]" not in shown, command


def test_escaping_keeps_the_meaning_of_json() -> None:
    text = json.dumps({"a": f"ö\n{CONTROL_CODES}"}, ensure_ascii=False)
    assert json.loads(escape_controls(text)) == json.loads(text)
    assert escape_controls("a\tb\nc – 😀") == "a\tb\nc – 😀"
    assert render_text(lambda console: console.print("a\x1b[2Jb", markup=False), terminal=False) == "a\\u001b[2Jb\n"


@pytest.mark.parametrize("pages", [3, 9])
def test_a_full_disk_is_reported_when_a_database_is_written(
    pages: int, archive: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    connect = sqlite3.connect

    def small_disk(*arguments: Any, **options: Any) -> sqlite3.Connection:
        db = connect(*arguments, **options)
        db.execute(f"pragma max_page_count = {pages}")
        return db

    shutil.copytree(archive, tmp_path / "archive", ignore=shutil.ignore_patterns("cache"))
    monkeypatch.setattr(sqlite3, "connect", small_disk)
    for command in (
        ["export", archive, "--to", "sqlite", "-o", tmp_path / "x.db"],
        ["search", tmp_path / "archive", "a"],
    ):
        result = run(*command)
        assert result.exit_code == 3
        assert "no space on the disk" in result.stderr
    assert [path.name for path in tmp_path.iterdir()] == ["archive"]


@pytest.mark.extended
@pytest.mark.skipif(not os.path.exists("/dev/full"), reason="needs /dev/full")
@pytest.mark.parametrize("output_format", ["json", "summary"])
def test_a_full_disk_is_reported_for_standard_output(papers: list[Path], output_format: str) -> None:
    with open("/dev/full", "w") as full:
        command = [sys.executable, "-m", "agendaparse", "parse", str(papers[0]), "-f", output_format]
        result = subprocess.run(command, stdout=full, stderr=subprocess.PIPE, text=True, check=False)
    assert result.returncode == 3
    assert "no space on the disk for 'standard output'" in result.stderr
    assert "Traceback" not in result.stderr
    assert "Exception ignored" not in result.stderr


@pytest.mark.extended
def test_shell_completion_suggests_a_command() -> None:
    shown = CliRunner().invoke(app, ["--show-completion"], env={"_TYPER_COMPLETE_TEST_DISABLE_SHELL_DETECTION": "1"})
    assert "Usage" not in shown.stderr
    request = {"_AGENDAPARSE_COMPLETE": "complete_bash", "COMP_WORDS": "agendaparse pa", "COMP_CWORD": "1"}
    command = [sys.executable, "-c", "from agendaparse.cli import app; app(prog_name='agendaparse')"]
    done = subprocess.run(command, capture_output=True, text=True, env=os.environ | request, check=False)
    assert done.stdout.split() == ["parse"]
