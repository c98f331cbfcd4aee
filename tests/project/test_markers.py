"""Tests are divided among `make test`, `.ci/run` and `make test-release`."""

import os
import re
import subprocess
import sys
from types import SimpleNamespace

import pytest

from tests.support import corpus, extras, markers
from tools.folders import ROOT

TESTS = """
import types
import pytest
from hypothesis import given, strategies
from tools.folders import REAL_PAPERS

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
def test_each_written_value_is_quick(text, count, style):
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


SAMPLED_TESTS = """
import pytest

def test_quick(): ...

@pytest.mark.extended
def test_slow(): ...

@pytest.mark.release
def test_costly(): ...

@pytest.mark.timing
def test_timed(): ...

@pytest.mark.sweep(every=4)
@pytest.mark.sample(every=2)
@pytest.mark.parametrize("seed", range(6))
def test_seed(seed): ...
"""


@pytest.mark.extended
@pytest.mark.parametrize(
    ("options", "expected"),
    [
        (["--all-cases"], "quick seed[0] seed[4]"),
        (["--slow"], "slow seed[1] seed[3]"),
        (["-m", "release"], "costly seed[2] seed[5]"),
    ],
)
def test_each_case_is_quick_or_slow_or_kept_for_a_release(tmp_path, options, expected):
    (tmp_path / "test_some.py").write_text(SAMPLED_TESTS)
    command = [sys.executable, "-m", "pytest", "-qc", "pyproject.toml", "-p", "tests.conftest", "--collect-only"]
    output = subprocess.check_output([*command, "-p", "no:hypothesispytest", *options, tmp_path], cwd=ROOT, text=True)
    assert re.findall(r"::test_(\S+)", output) == expected.split()


def test_a_sample_of_a_whole_file_is_refused():
    file = SimpleNamespace(nodeid="test_pier.py")
    item = SimpleNamespace(iter_markers_with_node=lambda _: iter([(file, pytest.mark.sample(every=2).mark)]))
    with pytest.raises(pytest.UsageError, match=r"test_pier\.py: `sample` is for the cases of one test"):
        markers.sample_slow_cases([item])


@pytest.mark.parametrize(
    ("path", "options", "is_short"),
    [
        ("tests", {}, True),
        (".", {}, True),
        ("tests/archive", {}, False),
        ("tests", {"all_cases": True}, False),
        ("tests", {"slow": True}, False),
        ("tests", {"markexpr": "browser"}, False),
        ("tests", {"keyword": "votes"}, False),
    ],
)
def test_the_run_is_short_unless_tests_are_chosen(path, options, is_short):
    option = SimpleNamespace(**{"all_cases": False, "slow": False, "markexpr": "", "keyword": ""} | options)
    assert markers.is_short_run(SimpleNamespace(option=option, args=[str(ROOT / path)])) == is_short


def cases_of(file, functions, rows, marker=None):
    names = (f"{file}::test_{function}[{row}]" for function in range(functions) for row in range(rows))
    return [SimpleNamespace(path=ROOT / file, nodeid=name, get_closest_marker={marker: True}.get) for name in names]


@pytest.mark.parametrize("rows", [1, 30])
def test_the_short_run_has_the_first_case_of_a_few_functions_of_each_file(rows):
    chosen = markers.short_run(cases_of("long", 10, rows) + cases_of("short", 2, rows))
    expected = [f"long::test_{number}[0]" for number in (0, 3, 6)] + ["short::test_0[0]", "short::test_1[0]"]
    assert [case.nodeid for case in chosen] == expected


def test_the_short_run_leaves_out_known_limits():
    assert markers.short_run(cases_of("limits", 2, 2, marker="xfail")) == []


def test_the_short_run_builds_one_archive_for_each_file():
    chosen = markers.short_run(cases_of("tests/archive/query/test_some.py", 10, 2))
    assert [case.nodeid for case in chosen] == ["tests/archive/query/test_some.py::test_0[0]"]


@pytest.mark.parametrize(
    ("line", "is_slow"),
    [
        ("pytestmark = pytest.mark.extended", True),
        ("pytestmark = [\n    pytest.mark.extended,\n    needs_tesseract,\n]", True),
        ("pytestmark = pytest.mark.crashes", False),
        ("@pytest.mark.extended", False),
    ],
)
def test_a_file_says_itself_that_it_is_slow(line, is_slow, tmp_path):
    path = tmp_path / "test_some.py"
    path.write_text(f"import pytest\n\n{line}\n")
    assert markers.is_slow_file(path) == is_slow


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
