"""What differs on Windows, as far as any system can test it. `make test-windows` tests the rest."""

import datetime as dt
import os
import subprocess
import sys
from types import SimpleNamespace

import pytest

from agendaparse import SourceError, errors, parse_text
from agendaparse.batch.supervisor import _kill_tree
from agendaparse.tabular.meeting_context import context_of_pack, date_from_path
from agendaparse.utils import programs


@pytest.mark.parametrize("slash", "/\\")
def test_the_nearest_folders_give_the_council_and_date(slash):
    path = slash.join(["C:", "download 2031-01-15", "Harnwell District Council", "2030-06-04", "note.md"])
    assert date_from_path(path) == dt.date(2030, 6, 4)
    assert context_of_pack(parse_text("A note."), source=path).council == "Harnwell District Council"


def test_a_denied_permission_gets_its_likely_cause(monkeypatch, tmp_path):
    monkeypatch.setattr(errors, "platform", "win32")
    (workbook := tmp_path / "open.xlsx").touch()
    assert "is a folder" in str(SourceError.for_path(tmp_path, PermissionError()))
    assert "open in another program" in str(SourceError.for_path(workbook, PermissionError()))
    assert "open in another program" in str(SourceError.for_writing(workbook, PermissionError()))
    assert "No permission" in str(SourceError.for_writing(tmp_path / "new.xlsx", PermissionError()))


def test_tesseract_is_found_in_its_default_folder(monkeypatch, tmp_path):
    monkeypatch.setattr(programs, "sys", SimpleNamespace(platform="win32"))
    for name in ("PATH", "ProgramFiles", "ProgramFiles(x86)", "LOCALAPPDATA"):
        monkeypatch.setenv(name, str(tmp_path))
    assert programs.TESSERACT.find() is None
    assert programs.TESSERACT.advice().startswith("winget")
    command = tmp_path / "Tesseract-OCR" / ("tesseract.exe" if os.name == "nt" else "tesseract")
    command.parent.mkdir()
    command.touch(0o755)
    assert command.samefile(programs.TESSERACT.find())


def test_a_killed_process_leaves_no_descendant():
    inner = "import time; print(flush=True); time.sleep(600); print('survived')"
    outer = f"import subprocess, sys; subprocess.run([sys.executable, '-c', {inner!r}], stdout=sys.stdout)"
    with subprocess.Popen([sys.executable, "-c", outer], stdout=subprocess.PIPE) as process:
        assert process.stdout.readline()
        _kill_tree(process)
        assert process.stdout.read() == b""  # the pipe closes when both have ended
