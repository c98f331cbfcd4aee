"""docs/archives.md: every example from `## Questions` on does what it shows."""

from __future__ import annotations

import csv
import doctest
import os
import re
import shlex
import shutil
from pathlib import Path

import pytest
from typer.testing import CliRunner

from agendaparse.api import parse
from agendaparse.archive.linking.links import update_links
from agendaparse.archive.storage.folder import open_store
from agendaparse.cli import app
from fixtures.archive import ashcombe, make
from tests.archive.small import add
from tests.conftest import FIXTURES, ROOT
from tests.text.papers import MINUTES

TEXT = (ROOT / "docs" / "archives.md").read_text(encoding="utf-8").partition("\n## Questions\n")[2]
BLOCKS = re.findall(r"^```(\w+)\n(.*?)^```$", TEXT, re.MULTILINE | re.DOTALL)
FLAGS = doctest.ELLIPSIS | doctest.NORMALIZE_WHITESPACE


@pytest.fixture(scope="module")
def folder(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A folder with the archive the examples ask, and a pack."""
    pytest.importorskip("typst")
    here = tmp_path_factory.mktemp("archives")
    files = sorted(path for path in make(here / "heap") if path.parent.parent.parent == here / "heap")
    store = open_store(here / "archive", create=True)
    for start in range(0, len(files), 20):
        add(store, f"c{start:02}", [parse(path) for path in files[start : start + 20]])
    update_links(store)
    ashcombe.make(here / "ashcombe")
    shutil.copy(FIXTURES / "packs/wickmere-parish/agenda.pdf", here / "pack.pdf")
    (here / "payments.md").write_text(MINUTES, encoding="utf-8")
    return here


@pytest.fixture(autouse=True)
def _there(folder: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(folder)


def test_python_examples() -> None:
    pytest.importorskip("polars")
    source = "\n".join(code for language, code in BLOCKS if language == "pycon")
    test = doctest.DocTestParser().get_doctest(source, {}, "archives.md", "archives.md", 0)
    assert len(test.examples) > 25
    said: list[str] = []
    doctest.DocTestRunner(optionflags=FLAGS).run(test, out=said.append)
    assert not said, "".join(said)


def test_the_ten_questions_have_true_answers() -> None:
    section = TEXT.partition("### Ten questions\n")[2].partition("\n### ")[0]
    asked = re.findall(r"^\*\*([^*\n]+)\*\*\n\n```console\n\$ (.*?)^```$", section, re.MULTILINE | re.DOTALL)
    shown = {question: [tuple(row) for row in csv.reader(_cut(part)[1].splitlines())][1:] for question, part in asked}
    assert shown == ashcombe.answers()
    assert len(shown) == 10


def _cut(part: str) -> tuple[str, str]:
    """Part a command, which ends with the line in which its quotation marks do, from what it shows."""
    lines = part.splitlines(keepends=True)
    ends = (end for end in range(1, len(lines) + 1) if "".join(lines[:end]).count('"') % 2 == 0)
    end = next(ends)
    return "".join(lines[:end]), "".join(lines[end:])


def test_console_examples() -> None:
    pytest.importorskip("openpyxl")
    blocks = [code for language, code in BLOCKS if language == "console"]
    commands = [part for code in blocks for part in re.split(r"^\$ ", code, flags=re.MULTILINE) if part.strip()]
    assert len(commands) == "".join(blocks).count("$ ")
    for part in commands:
        command, shown = _cut(part)
        name, *arguments = shlex.split(command)
        assert name == "agendaparse"
        result = CliRunner().invoke(app, arguments)
        assert result.exit_code == 0, (command, result.output)
        if shown.strip():
            assert result.stdout.replace("\r\n", "\n").strip() == shown.strip(), command
    made = {"packs.sqlite", "packs.metadata.json", "tables", "packs.jsonl", "packs.xlsx", "pack.xlsx"}
    assert made <= set(os.listdir())
