"""Tests are divided between `make test` and `make test-more` without being marked by hand."""

import os
import subprocess
import sys

import pytest

from tests.conftest import ROOT

TESTS = """
import types
import pytest
from hypothesis import given, strategies
from tests.folders import REAL_PAPERS

@pytest.fixture
def browser(): ...
def test_page(browser): ...
def test_pack(shared_packs): ...

@given(strategies.booleans())
def test_property(value): ...

REAL = REAL_PAPERS / "a.pdf"
@pytest.mark.parametrize("paper", ["invented", REAL, [types.SimpleNamespace(path=REAL)]])
def test_paper(paper): ...

@pytest.mark.parametrize("paper", sorted(REAL_PAPERS.glob("*.pdf")))
def test_found(paper): ...

@pytest.mark.sweep(every=3)
@pytest.mark.parametrize("case", [0, REAL, 1, 2, 3, 4])
def test_only_the_cases_outside_the_sample_are_extended(case):
    assert case in (1, 2, 4)
"""


@pytest.mark.extended
def test_fixtures_and_paths_choose_the_markers_and_one_line_explains_the_skips(tmp_path):
    (tmp_path / "test_some.py").write_text(TESTS)
    papers = tmp_path / "absent"
    command = [sys.executable, "-m", "pytest", "-qc", "pyproject.toml", "-p", "tests.conftest", tmp_path]
    environment = os.environ | {"AGENDAPARSE_PAPERS": str(papers)}
    output = subprocess.check_output(
        [*command, "-m", "real_papers or browser or extended"], cwd=ROOT, env=environment, text=True
    )
    assert "5 passed, 5 skipped, 3 deselected" in output
    assert f"\nSkipped: no real papers in {papers} (set AGENDAPARSE_PAPERS)\n" in output
    assert "\nOnly invented papers were used" in output
