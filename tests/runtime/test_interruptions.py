"""The caller's exceptions pass through the guards that contain our own failures."""

import ast
import ctypes
import signal
import sys
import threading
from types import ModuleType

import pytest

import agendaparse
from agendaparse.runtime.interruptions import LIBRARIES
from tests.runtime.papers import PDF, TEXT
from tests.support.source_files import source_nodes
from tests.support.systems import needs_signals

pytestmark = pytest.mark.extended

LABEL_ITEM = "agendaparse.extractors.minutes.label._label_item"
GUARDED = [
    LABEL_ITEM,
    "agendaparse.extractors.minutes.attendance.label._roster_of",
    "agendaparse.pipeline.check.check_minutes",
    "agendaparse.readers.pdf.guard.page_content",
    "agendaparse.readers.pdf.layers.layers_off",
    "agendaparse.readers.pdf.read_tags",
    "pdfplumber.pdf.PDFDocument",  # pdfplumber wraps the exception in its own
]

OUTSIDE_A_PARSE = (
    "_pyinstaller/",
    "archive/",
    "batch/",
    "cli/",
    "matching/verdicts/",
    "display/",
    "exporters/",
    "inspection/",
    "model_reader/",
    "tabular/",
)


class JobCancelledError(Exception):
    pass


def raising(error):
    def fail(*_):
        raise error

    return fail


@needs_signals
@pytest.mark.parametrize("function", GUARDED)
def test_an_exception_from_a_signal_handler_ends_the_parse(function, monkeypatch):
    monkeypatch.setattr(function, lambda *_, **__: signal.raise_signal(signal.SIGUSR1))
    previous = signal.signal(signal.SIGUSR1, raising(RuntimeError("time is up")))
    try:
        with pytest.raises(RuntimeError, match="time is up"):
            agendaparse.parse(PDF, engine="pdfplumber")
    finally:
        signal.signal(signal.SIGUSR1, previous)


@needs_signals
def test_a_time_limit_ends_the_check_of_a_folder(monkeypatch, tmp_path):
    (tmp_path / "minutes.txt").write_bytes(TEXT)
    monkeypatch.setattr(LABEL_ITEM, lambda *_: signal.raise_signal(signal.SIGUSR1))
    previous = signal.signal(signal.SIGUSR1, raising(TimeoutError("time is up")))
    try:
        with pytest.raises(TimeoutError, match="time is up"):
            agendaparse.check(tmp_path)
    finally:
        signal.signal(signal.SIGUSR1, previous)


@pytest.mark.parametrize("error", [JobCancelledError, TimeoutError])
def test_an_exception_that_cannot_be_our_bug_ends_the_parse(error, monkeypatch):
    monkeypatch.setattr(LABEL_ITEM, raising(error))
    with pytest.raises(error):
        agendaparse.parse(TEXT)


@pytest.mark.crashes
def test_a_bug_is_contained_even_while_the_caller_handles_a_timeout(monkeypatch):
    monkeypatch.setattr(LABEL_ITEM, raising(RuntimeError))
    try:
        raise TimeoutError
    except TimeoutError:
        pack = agendaparse.parse(TEXT)
    assert pack.minutes[0].attendance
    assert "extractor-failed" in pack.quality.reasons


def module_of(name, source, **imported):
    module = ModuleType(name)
    vars(module).update(imported)
    exec(source, vars(module))
    return module


@pytest.mark.parametrize("statement", ["inflater.inflate()", "raise inflater.InflateError"])
@pytest.mark.crashes
def test_a_failure_in_a_dependency_of_a_library_is_contained(statement, monkeypatch):
    inflater = module_of("inflater", "class InflateError(Exception): ...\ndef inflate(): raise InflateError")
    library = module_of("pdfminer.filters", f"def decode(*_): {statement}", inflater=inflater)
    monkeypatch.setattr(LABEL_ITEM, library.decode)
    pack = agendaparse.parse(TEXT)
    assert pack.minutes[0].attendance
    assert "extractor-failed" in pack.quality.reasons


def test_an_exception_that_is_sent_to_the_thread_passes_through_a_library(monkeypatch):
    send = ctypes.pythonapi.PyThreadState_SetAsyncExc
    arguments = ctypes.c_ulong(threading.get_ident()), ctypes.py_object(JobCancelledError)
    source = "def decode(*_):\n    send(*arguments)\n    for _ in range(1000): pass"
    monkeypatch.setattr(LABEL_ITEM, module_of("pdfminer.filters", source, send=send, arguments=arguments).decode)
    with pytest.raises(JobCancelledError):
        agendaparse.parse(TEXT)


def test_the_libraries_are_those_that_a_parse_imports():
    imports = [(path, alias.name) for path, node in source_nodes(ast.Import) for alias in node.names]
    imports += [(path, node.module) for path, node in source_nodes(ast.ImportFrom)]
    packages = {module.partition(".")[0] for path, module in imports if not path.startswith(OUTSIDE_A_PARSE)}
    packages.remove("matplotlib")  # only for the annotations of `RagTable.plot`
    assert packages - sys.stdlib_module_names - {"agendaparse"} == LIBRARIES
