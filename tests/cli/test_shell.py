"""Arguments and hints mean the same in cmd.exe, PowerShell and a POSIX shell, and CSV suits Excel."""

import codecs
import shlex
import subprocess
import sys
from pathlib import Path
from types import SimpleNamespace

import pytest
import typer.core

import agendaparse
from agendaparse.cli import app, shell
from tests.cli.commands import run
from tools.folders import FIXTURES

MINUTES = """# Harnwell District Council

# Minutes of the Cabinet held on 4 June 2030

## 1. Apologies

None.

## 2. Trees

RESOLVED: That £500 be spent on planting.

| Species | Cost |
| --- | --- |
| Oak | £300 |
| Yew | £200 |
"""


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    path = tmp_path_factory.mktemp("shell")
    for name in ("plan1.md", "plan[1].md"):
        (path / name).write_text(MINUTES, "utf8")
    assert agendaparse.run_batch(path, path / "archive", workers=1).parsed == 1
    return path


@pytest.fixture
def in_folder(folder, monkeypatch):
    monkeypatch.chdir(folder)


@pytest.fixture
def as_on_windows(in_folder, monkeypatch, capsys):
    """Run a command from `sys.argv`, which is when Typer would expand it. Return its output and errors."""
    monkeypatch.setattr(shell, "ON_WINDOWS", True)
    monkeypatch.setattr(typer.core, "os", SimpleNamespace(**vars(typer.core.os) | {"name": "nt"}))

    def output_of(*arguments):
        monkeypatch.setattr(sys, "argv", ["agendaparse", *arguments])
        with pytest.raises(SystemExit):
            app()
        return "".join(capsys.readouterr())

    return output_of


@pytest.mark.extended
def test_search_words_are_not_expanded(as_on_windows):
    assert "planting" in as_on_windows("search", "arch*", "plan*")


@pytest.mark.extended
def test_paths_are_expanded(as_on_windows, monkeypatch, tmp_path):
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.setenv("USERPROFILE", str(tmp_path))
    as_on_windows("parse", "*.md", "-o", "~/all.jsonl")
    assert len((tmp_path / "all.jsonl").read_bytes().splitlines()) == 2
    assert '"plan[1].md"' in as_on_windows("parse", "plan[1].md")
    assert "matches 2 files" in as_on_windows("inspect", "*.md")
    as_on_windows("inspect", str(FIXTURES / "packs/wickmere-parish/agenda.pdf"), "--page", "1", "-o", "~/page.png")
    assert (tmp_path / "page.png").exists()


@pytest.mark.parametrize(
    ("path", "on_windows", "elsewhere"),
    [
        ("papers/2030", "papers/2030", "papers/2030"),
        ("Siân's papers", '"Siân\'s papers"', '"Siân\'s papers"'),
        ("a,b&c", '"a,b&c"', '"a,b&c"'),
        ("C:\\My papers\\", '"C:\\My papers/"', "'C:\\My papers\\'"),
        ("new!", '"new!"', "'new!'"),
    ],
)
def test_a_path_in_a_hint_is_quoted(monkeypatch, path, on_windows, elsewhere):
    monkeypatch.setattr(shell, "ON_WINDOWS", True)
    assert shell.quote(path) == on_windows
    monkeypatch.setattr(shell, "ON_WINDOWS", False)
    assert shell.quote(path) == elsewhere
    assert shlex.split(elsewhere) == [path]


@pytest.mark.parametrize(
    ("typed", "query"),
    [
        ("'leisure centre' roof", '"leisure centre" roof'),
        ("'St Mary's hall' -'car park'", '"St Mary\'s hall" -"car park"'),
        ("members' and officers' parking", "members' and officers' parking"),
        ("\"the 'old' hall\"", "\"the 'old' hall\""),
    ],
)
def test_a_phrase_may_have_single_quotes(typed, query):
    assert shell.search_text([typed]) == shell.search_text(typed.split()) == query


@pytest.mark.extended
def test_redirected_csv_has_no_blank_rows(in_folder):
    code = "import sys; sys.stdout.reconfigure(newline='\\r\\n'); from agendaparse.cli import app; app()"
    output = subprocess.check_output([sys.executable, "-c", code, "sections", "plan1.md", "-f", "csv"])
    assert output.count(b"\r") == output.count(b"\n") == 2


@pytest.mark.extended
@pytest.mark.parametrize(
    "command",
    [
        ("query", "archive", "from decisions"),
        ("search", "archive", "planting"),
        ("timeline", "archive", "planting"),
        ("check", "archive"),
        ("sections", "plan1.md", "plan[1].md"),
    ],
    ids=lambda command: command[0],
)
def test_bom_is_written_once_and_only_on_request(in_folder, command, tmp_path):
    plain = run(*command, "-f", "csv").stdout_bytes
    assert not plain.startswith(codecs.BOM_UTF8)
    assert run(*command, "-f", "csv", "--bom").stdout_bytes == codecs.BOM_UTF8 + plain
    run(*command, "--bom", "-o", tmp_path / "out.csv")
    assert (tmp_path / "out.csv").read_bytes() == codecs.BOM_UTF8 + plain
    assert "only to CSV" in run(*command, "-f", "json", "--bom").stderr


@pytest.mark.extended
@pytest.mark.parametrize("options", [(), ("--bom",)])
def test_bom_applies_to_every_exported_file(in_folder, options, tmp_path):
    files = run("export", "archive", "--to", "csv", "-o", tmp_path, *options).stdout.splitlines()
    assert Path(files[-1]).parent.name == "printed"
    assert {Path(file).read_bytes().startswith(codecs.BOM_UTF8) for file in files} == {bool(options)}
