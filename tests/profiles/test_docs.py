"""The commands and profiles in the docs work as they are shown."""

import re
import shlex
import shutil
import tomllib

import pytest
from typer.testing import CliRunner

from agendaparse import Profile, profiles
from agendaparse.cli import app
from tools.folders import FIXTURES, ROOT

GUIDE, REFERENCE = ((ROOT / "docs" / name).read_text("utf8") for name in ("troubleshooting.md", "profiles.md"))


def blocks(language, page):
    return re.findall(rf"^```{language}\n(.*?)^```$", page, re.MULTILINE | re.DOTALL)


@pytest.mark.extended
def test_the_commands_of_the_guide_print_what_it_shows(tmp_path, monkeypatch):
    monkeypatch.chdir(shutil.copytree(FIXTURES / "troubleshooting", tmp_path / "work"))
    monkeypatch.setenv("COLUMNS", "160")
    sessions = "".join(blocks("console", GUIDE.partition("## Inspect a block")[0])).split("$ agendaparse ")[1:]
    assert len(sessions) == 6
    for session in sessions:
        command, _, shown = session.partition("\n")
        result = CliRunner().invoke(app, shlex.split(command))
        assert result.exit_code == 0, result.output
        parts = (" ".join(part.split()) for line in shown.splitlines() for part in line.split("..."))
        assert re.search(".*".join(map(re.escape, filter(None, parts))), " ".join(result.stdout.split())), result.stdout


def test_the_guide_shows_the_profile_of_the_fixture():
    assert blocks("toml", GUIDE) == [(FIXTURES / "troubleshooting/quarley.toml").read_text("utf8")]


def test_the_reference_has_a_valid_example_and_names_every_key():
    [example] = blocks("toml", REFERENCE)
    assert Profile(**tomllib.loads(example)).council == "Quarley Borough Council"
    tables = (Profile, *profiles._WordTable.__subclasses__())
    assert {key for table in tables for key in table.model_fields} <= set(re.findall(r"`\[?(\w+)\]?`", REFERENCE))
