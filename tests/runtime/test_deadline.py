"""`timeout` ends a parse, and whatever it is waiting for."""

import gc
import os
import pickle
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from types import SimpleNamespace

import pytest

import agendaparse
from agendaparse import ParseTimeoutError
from agendaparse.layout.aligned_tables import rows
from agendaparse.readers.scan.tesseract import Tesseract
from tests.runtime.papers import PDF, TEXT, needs_ocr, repeated, scan
from tests.support.systems import not_on_windows
from tests.support.waiting import wait_for

pytestmark = pytest.mark.extended

HOUR = 3600


@pytest.fixture
def skip_an_hour(monkeypatch):
    later = SimpleNamespace(monotonic=lambda: time.monotonic() + HOUR)
    return lambda *_: monkeypatch.setattr("agendaparse.runtime.deadline.time", later)


@pytest.mark.parametrize("function", [agendaparse.parse_text, agendaparse.extract_minutes])
def test_the_error_is_ours_and_a_timeout_error(function):
    with pytest.raises(TimeoutError, match="timeout of 0 s") as raised:
        function(text=TEXT.decode(), timeout=0)
    copy = pickle.loads(pickle.dumps(raised.value))
    assert isinstance(copy, agendaparse.AgendaParseError)
    assert (str(copy), copy.remedy) == (str(raised.value), raised.value.remedy)


@pytest.mark.parametrize("timeout", [-1, float("nan"), "5"])
def test_an_invalid_timeout_is_refused(timeout):
    with pytest.raises(agendaparse.UsageError, match="timeout"):
        agendaparse.parse(TEXT, timeout=timeout)


def test_a_parse_stops_between_pages_and_leaves_the_next_unaffected(skip_an_hour):
    calls = []
    with pytest.raises(ParseTimeoutError):
        agendaparse.parse(repeated(PDF, 3), timeout=HOUR, progress=lambda *_: calls.append(skip_an_hour()))
    assert len(calls) == 1
    assert gc.isenabled()
    assert agendaparse.parse(PDF) == agendaparse.parse(PDF, timeout=HOUR)


def test_a_parse_stops_among_the_rows_of_a_typed_table(skip_an_hour, monkeypatch):
    lines = ["Ref      Name            Budget     Actual"]
    lines += [f"{number}        Kiosk {number}            {number}00        {number}50" for number in range(1, 9)]
    scored = []
    monkeypatch.setattr(rows, "_boundary_score", lambda *_: scored.append(skip_an_hour()) or 0.0)
    with pytest.raises(ParseTimeoutError):
        agendaparse.parse_text("\n".join(lines), timeout=HOUR)
    assert len(scored) == 1


def test_waiting_for_pdfium_counts():
    with ThreadPoolExecutor(1) as pool, agendaparse.pdfium_lock(), pytest.raises(ParseTimeoutError):
        pool.submit(agendaparse.parse, PDF, timeout=0.1).result(60)


def test_waiting_for_a_model_counts(skip_an_hour, tmp_path):
    finished = threading.Event()

    def slow_model(_):
        skip_an_hour()
        finished.wait()

    with pytest.raises(ParseTimeoutError):
        agendaparse.parse(TEXT, timeout=HOUR, model=slow_model, answers=tmp_path)
    finished.set()


@not_on_windows("has no shell scripts")
@pytest.mark.parametrize(
    "source", [lambda: rb"{\rtf1 Pier}", pytest.param(scan, marks=[needs_ocr, pytest.mark.extended])]
)
def test_a_slow_program_blocks_no_other_thread_and_is_killed(source, skip_an_hour, tmp_path, monkeypatch):
    pid_file = tmp_path / "pid"
    program = tmp_path / "program"
    program.write_text(f'#!/bin/sh\necho $$ > "{pid_file}"\nexec sleep 600\n')
    program.chmod(0o755)
    monkeypatch.setattr("agendaparse.readers.libreoffice.find_libreoffice", lambda: str(program))
    monkeypatch.setattr("agendaparse.readers.scan.runner.find_tesseract", lambda: Tesseract(str(program)))
    monkeypatch.setattr("tempfile.tempdir", str(tmp_path))
    with ThreadPoolExecutor(1) as pool:
        slow = pool.submit(agendaparse.parse, source(), timeout=HOUR)
        wait_for(lambda: pid_file.exists() and pid_file.read_text())
        assert gc.isenabled()
        assert agendaparse.parse(PDF, timeout=60).minutes
        skip_an_hour()
        assert isinstance(slow.exception(60), ParseTimeoutError)
    with pytest.raises(ProcessLookupError):
        os.kill(int(pid_file.read_text()), 0)
    assert set(tmp_path.iterdir()) == {pid_file, program}
