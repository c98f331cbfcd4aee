"""`check --compare` shows what a profile did, and `score` suggests entries."""

import json
import tomllib

import pytest
from typer.testing import CliRunner

import agendaparse
from agendaparse.cli import app
from agendaparse.corrections.find import steps_of, value_at
from tests.profiles.discussion import TALK, minutes

TEXT = minutes(f"{TALK}\n\nOpen Door: a resident spoke.\n\nRESOLVED that she be thanked.")
PROFILE = 'headings = ["Opendoor", "Parks", "Weirs"]\nmembers = ["Bo Elm"]\n[ignore]\npeople = ["Cy Fir"]'


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "a.md").write_text(TEXT.replace("Present", "Over the Wire\n\nPresent").replace("Chair", "Portreeve"))
    (tmp_path / "own.toml").write_text(PROFILE)


def run(command):
    return CliRunner().invoke(app, command.split())


def test_the_changes_and_the_entries_without_effect():
    report = agendaparse.check("a.md", profile="own.toml", compare=True)
    assert {key: [(one.subject, one.after) for one in group] for key, group in report.comparison.groups.items()} == {
        ("lost", "minutes.attendance"): [("Cy Fir", None)],
        ("gained", "minutes.items"): [("Open Door", None)],
        ("changed", "minutes.items.resolutions.item"): [("that she be thanked.", "Open Door")],
    }
    assert report.comparison.ineffective_entries == ('headings: "Parks"', 'members: "Bo Elm"')
    assert report.unmatched_entries == ('headings: "Weirs"',)
    assert str(report) in run("check a.md --profile own.toml --compare").stdout
    assert len(json.loads(run("check a.md --profile own.toml --compare --format json").stdout)) == 3


def test_comparing_needs_a_profile_and_papers():
    assert run("check a.md --compare").exit_code == 2
    assert "Not compared" in str(agendaparse.check(agendaparse.parse("a.md"), profile="own.toml", compare=True))


@pytest.mark.parametrize(
    ("action", "path", "field", "value", "profile"),
    [
        ("add", "", ".items", {"title": "Open Door"}, {"headings": ["Open Door"]}),
        ("correct", "", ".venue", "Over the Wire", {"venues": ["Over the Wire"]}),
        ("correct", "", ".committee", "Over the Wire", {"committees": {"Over the Wire": []}}),
        ("correct", ".attendance[0]", ".role", "chair", {"posts": {"chair": ["Portreeve"]}}),
        ("correct", ".items[1]", ".title", "Gardens", {}),
        ("strike", ".items[1]", "", None, {"ignore": {"headings": ["Parks"]}}),
        ("strike", ".attendance[2]", "", None, {"ignore": {"people": ["Cy Fir"]}}),
        ("strike", ".items[0].resolutions[0]", "", None, {"ignore": {"decisions": ["that she be thanked."]}}),
    ],
)
def test_score_prints_only_an_entry_that_works(tmp_path, action, path, field, value, profile):
    result = agendaparse.parse("a.md").model_dump(mode="json")
    record = value_at(result, steps_of(f"minutes[0]{path}"))
    scalars = {name: one for name, one in record.items() if not isinstance(one, list)}
    change = {"action": action, "path": f"minutes[0]{path}{field}", "value": value, "record": scalars}
    (tmp_path / "saved.json").write_text(json.dumps({"sha256": result["source"]["sha256"], "changes": [change]}))
    _, toml = run("score a.md saved.json").stdout.split("0 of 1 parsed correctly")
    assert tomllib.loads(toml) == profile
