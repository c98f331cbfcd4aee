"""A crash in an extractor fails the test in which it happens."""

import subprocess
import sys

import pytest

from tools.folders import ROOT

TESTS = """
import pytest
from agendaparse.extractors.common.context import Context

def no_records():
    return Context.guarded(CONTEXT, lambda: 1 / 0)

class CONTEXT:
    add_diagnostic = print

@pytest.fixture
def records():
    return no_records()

def test_in_the_test():
    assert no_records() is None

def test_in_a_fixture(records):
    assert records is None

@pytest.mark.crashes
def test_on_purpose():
    assert no_records() is None

def test_after_a_crash():
    assert Context.guarded(CONTEXT, lambda: 1) == 1
"""


@pytest.mark.extended
def test_a_contained_crash_fails_its_own_test_unless_that_is_marked(tmp_path):
    (tmp_path / "test_some.py").write_text(TESTS)
    command = [sys.executable, "-m", "pytest", "-qc", "pyproject.toml", "-p", "tests.conftest", tmp_path]
    command += ["-p", "no:cacheprovider"]  # or its failures would be recorded as ours
    output = subprocess.run(command, cwd=ROOT, capture_output=True, text=True).stdout
    failed = [line.partition("::")[2].split()[0] for line in output.splitlines() if line.startswith("FAILED")]
    assert failed == ["test_in_the_test", "test_in_a_fixture"]
    assert "2 failed, 2 passed" in output
    assert "ZeroDivisionError" in output
