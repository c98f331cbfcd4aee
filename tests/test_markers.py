"""Tests are divided between `make test` and `make test-more` without being marked by hand."""

import os
import subprocess
import sys
from types import SimpleNamespace

import pytest

from tests import corpus, extras, markers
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
@pytest.mark.parametrize("seed", range(5))
def test_only_the_seeds_outside_the_sample_are_extended(seed):
    assert seed in (1, 2, 4)

@pytest.mark.sweep(every=5)
@pytest.mark.parametrize("style", ["bold", "plain"])
@pytest.mark.parametrize(("text", "count"), [("a", 1), ("b", 2), ("a", 2), (REAL, 3)])
def test_each_written_value_is_in_the_short_run(text, count, style):
    assert (text, count, style) == ("b", 2, "plain")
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
    assert "6 passed, 6 skipped, 8 deselected" in output
    assert f"\nSkipped: no real papers in {papers} (set AGENDAPARSE_PAPERS)\n" in output
    assert "\nOnly invented papers were used" in output


@pytest.mark.parametrize(
    ("path", "options", "is_short"),
    [
        ("tests", {}, True),
        (".", {}, True),
        ("tests/archive", {}, False),
        ("tests/archive", {"quick": True}, True),
        ("tests", {"markexpr": "browser"}, False),
        ("tests", {"keyword": "votes"}, False),
    ],
)
def test_the_run_is_short_unless_tests_are_chosen(path, options, is_short):
    option = SimpleNamespace(**{"quick": False, "markexpr": "", "keyword": ""} | options)
    assert markers.is_short_run(SimpleNamespace(option=option, args=[str(ROOT / path)])) == is_short


def test_the_listed_paths_exist():
    assert [name for name in (*markers.SLOW_PATHS, *markers.MAIN_FILES) if not (markers.TESTS / name).exists()] == []


def test_a_slow_folder_keeps_its_main_files_in_the_short_run():
    names = ("batch", "batch/test_run.py", "batch/test_kill.py", "test_api.py")
    assert [name for name in names if markers.is_slow_file(markers.TESTS / name)] == ["batch/test_kill.py"]


@pytest.mark.parametrize(("module", "outcome"), [("openpyxl", "skipped"), ("misspelt", "failed")])
def test_only_a_missing_extra_turns_a_failed_import_into_a_skip(module, outcome, monkeypatch):
    monkeypatch.setattr(extras, "EXTRA_OF_MISSING_MODULE", {"openpyxl": "excel"})
    error = RuntimeError("Excel files need openpyxl.")
    error.__cause__ = ModuleNotFoundError(name=module)
    report = SimpleNamespace(outcome="failed", fspath="test_some.py")
    extras.skip_if_not_installed(report, error)
    assert report.outcome == outcome


def test_without_typst_only_the_packs_that_need_rendering_are_left_out(monkeypatch):
    monkeypatch.setattr(corpus, "find_spec", lambda name: True)
    every_pack = corpus.available_packs()
    monkeypatch.setattr(corpus, "find_spec", lambda name: None)
    assert corpus.available_packs() == [pack for pack in every_pack if pack.committed] != every_pack
