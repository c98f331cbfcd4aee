"""Entries of a profile that match nothing in a run are reported."""

import pytest
from typer.testing import CliRunner

import agendaparse
from agendaparse.batch import run_batch
from agendaparse.batch.progress import Progress
from agendaparse.cli import app
from agendaparse.pipeline.checks.profile_entries import unmatched_in
from agendaparse.profiles import as_profile
from tests.batch.samples import shared_engine
from tests.profiles.local_wording import MINUTES

MISSPELT = 'decisions.resolved: "ordaned"'


@pytest.fixture
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "a.md").write_bytes(MINUTES)
    (tmp_path / "b.md").write_bytes(MINUTES.replace(b"ORDAINED", b"ENACTED"))
    (tmp_path / "council.toml").write_text('[decisions]\nresolved = ["ordained", "enacted", "ordaned"]')
    return tmp_path


@pytest.mark.parametrize(
    ("profile", "unmatched"),
    [
        ({"council": "Quarley Council", "attendance": {"present": ["roll of the DAY:"]}}, ()),
        ({"attendance": {"present": ["Roll of the da"]}}, ('attendance.present: "Roll of the da"',)),
        ({"members": ["Ann Ash", "Bo Ash"]}, ('members: "Bo Ash"',)),
        ({"committees": {"The Executive Board": ["Cabinet", "Cabnet"]}}, ('committees: "Cabnet"',)),
        ({"item_examples": ["7. Tolls", "Parks", "Matter 7: Tolls"]}, ('item_examples: "Matter 7: Tolls"',)),
    ],
)
def test_each_kind_of_entry(profile, unmatched):
    assert unmatched_in(agendaparse.parse(MINUTES, profile=profile), as_profile(profile)) == unmatched


@pytest.mark.extended
@pytest.mark.parametrize("command", ["parse a.md b.md", "parse a.md b.md --merge", "check a.md b.md"])
def test_a_command_reports_what_matches_in_none_of_its_papers(command, folder):
    result = CliRunner().invoke(app, f"{command} --profile council.toml")
    assert result.exit_code == 0
    assert result.stderr.endswith(
        f"1 profile entry matches nothing in the papers parsed. Check the spelling:\n  {MISSPELT}\n"
    )


@pytest.mark.extended
def test_a_partial_parse_reports_nothing(folder):
    assert CliRunner().invoke(app, "parse a.md --parts agenda --profile council.toml").stderr == ""


def test_the_report_of_check_has_them(folder):
    report = agendaparse.check("a.md", "b.md", profile="council.toml")
    assert report.unmatched_entries == (MISSPELT,)
    assert MISSPELT in str(report)


def test_batch_reports_them_unless_it_skips_files(folder):
    def unmatched():
        options = {"profile": "council.toml", "ocr": False, "progress": Progress(), "engine": shared_engine()}
        return run_batch([str(folder / "*.md")], folder / "archive", **options).unmatched_entries

    assert unmatched() == (MISSPELT,)
    (folder / "b.md").write_bytes(MINUTES.replace(b"ORDAINED", b"RESOLVED"))
    assert unmatched() == ()
