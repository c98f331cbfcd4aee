"""Programs that were written for a release still run and pass a type checker. Never edit one to make it pass.

`make test-more` checks them with mypy, but without pydantic's plugin, which accepts any argument of a constructor.
"""

import runpy
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from tests.support.markers import NEEDS_DEV
from tools.folders import ROOT

pytestmark = pytest.mark.extended

FOLDER = Path(__file__).with_name("programs")
PROGRAMS = sorted(FOLDER.glob("*.py"))


@pytest.mark.parametrize("program", PROGRAMS, ids=lambda path: path.stem)
def test_a_program_passes_its_own_assertions(program, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(sys, "argv", [str(program), str(FOLDER / "pack.txt")])
    runpy.run_path(str(program))


def test_mypy_accepts_the_programs():
    command = [sys.executable, "-m", "mypy", "--config-file", FOLDER / "mypy.ini", *PROGRAMS]
    checked = subprocess.run(command, cwd=ROOT, capture_output=True, text=True)
    assert checked.returncode == 0, checked.stdout + checked.stderr


@pytest.mark.skipif(not shutil.which("node"), reason="pyright needs Node.js")
def test_pyright_accepts_the_programs():
    pytest.importorskip("pyright", reason=NEEDS_DEV)
    command = [sys.executable, "-m", "pyright", "--outputjson", "--pythonpath", sys.executable, *PROGRAMS]
    checked = subprocess.run(command, cwd=ROOT, capture_output=True, text=True)
    assert checked.returncode == 0, checked.stdout + checked.stderr
