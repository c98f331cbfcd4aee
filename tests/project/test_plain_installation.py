"""After the README's plain installation, every documented call works or says what to install."""

import inspect
import json
import os
import re
import subprocess
import sys

import pytest

import agendaparse
from agendaparse.cli import app
from tests.project.plain_installation import NEEDING_AN_EXTRA, WORKING
from tools.folders import ROOT


@pytest.mark.extended
def test_no_call_ends_in_a_bare_import_error(tmp_path):
    command = [sys.executable, "-m", "tests.project.plain_installation"]
    subprocess.run(command, cwd=tmp_path, env=os.environ | {"PYTHONPATH": str(ROOT)}, check=True)
    outcomes = json.loads((tmp_path / "outcomes.json").read_text("utf8"))

    expected = dict.fromkeys(WORKING, "works") | dict.fromkeys(NEEDING_AN_EXTRA, "says what to install")
    assert {call: outcomes[call] for call in expected if outcomes[call] != expected[call]} == {}
    assert [call for call, outcome in outcomes.items() if outcome == "bare import error"] == []
    assert (outcomes["AgendaPack.to_markdown()"], outcomes["RagTable.to_frame()"]) == ("works", "says what to install")


def test_every_function_and_command_is_tried():
    calls = " ".join([*WORKING, *NEEDING_AN_EXTRA])
    functions = {name for name in agendaparse.__all__ if inspect.isfunction(getattr(agendaparse, name))}
    assert functions <= set(re.findall(r"(\w+)\(", calls))
    commands = {command.callback.__name__ for command in app.registered_commands}
    assert commands == set(re.findall(r"command\('(\w+)", calls))
