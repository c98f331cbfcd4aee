"""`--profile` on the commands, and profiles in `batch`."""

from pathlib import Path

import pytest
from typer.testing import CliRunner

import agendaparse
from agendaparse.batch import run_batch
from agendaparse.batch.plan import KnownFiles
from agendaparse.batch.progress import Progress
from agendaparse.cli import app
from tests.batch.samples import shared_engine
from tests.profiles.local_wording import MINUTES

ORDAINED = {"decisions": {"resolved": ["ordained"]}}


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "a.md").write_bytes(MINUTES)
    (tmp_path / "b.md").write_bytes(MINUTES.replace(b"March", b"April"))
    (tmp_path / "council.toml").write_text('kind = "report"')
    (tmp_path / "wrong.toml").write_text('knd = "report"')


def batch(source, profile):
    summary = run_batch(
        [str(Path.cwd() / source)],
        Path.cwd() / "archive",
        profile=profile,
        ocr=False,
        progress=Progress(),
        engine=shared_engine(),
    )
    archive = agendaparse.open_archive("archive")
    return summary.parsed, [kind for (kind,) in archive.sql("SELECT kind FROM resolutions ORDER BY kind").fetchall()]


@pytest.mark.parametrize(
    "command",
    ["parse a.md", "sections a.md", "inspect a.md --roles --text", "review a.md -o -", "export a.md --to jsonl -o -"],
)
def test_each_command_uses_the_profile(command):
    plain, profiled = (CliRunner().invoke(app, command + option) for option in ("", " --profile council.toml"))
    assert plain.exit_code == profiled.exit_code == 0
    assert plain.stdout != profiled.stdout


@pytest.mark.parametrize("command", ["parse a.md b.md", "batch a.md -o archive"])
def test_a_mistake_is_reported_once_and_nothing_is_written(command, tmp_path):
    result = CliRunner().invoke(app, f"{command} --profile wrong.toml")
    assert (result.exit_code, result.stdout, result.stderr.count("did you mean 'kind'?")) == (2, "", 1)
    assert not (tmp_path / "archive").exists()


@pytest.mark.extended
def test_batch_parses_again_when_the_profile_changes():
    assert batch("a.md", None) == (1, [])
    assert batch("a.md", ORDAINED) == (1, ["resolved"] * 2)
    assert batch("a.md", ORDAINED) == (0, ["resolved"] * 2)
    other = {"decisions": {"recommended": ["ordained"]}}
    assert batch("b.md", other) == (1, ["recommended"] * 2 + ["resolved"] * 2)  # a.md keeps its own
    assert batch("a.md", other) == (1, ["recommended"] * 4)
    assert batch("a.md", None) == (0, ["recommended"] * 4)
    assert batch("a.md", {}) == (1, ["recommended"] * 2)


def test_an_interrupted_run_with_another_profile_is_not_resumed():
    known = KnownFiles("1+profile-aa")
    assert known.has_current_options("1+profile-aa+corrected-bb")
    assert not known.has_current_options("1+profile-cc")
    assert not known.has_current_options("1")
