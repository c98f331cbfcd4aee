"""docs/notebook.ipynb runs, and its stored outputs have the same types as a new run."""

from __future__ import annotations

import runpy
from pathlib import Path

import pytest

from tests.batch.samples import all_samples
from tests.conftest import ROOT, SHARED

pytest.importorskip("nbclient")
pytest.importorskip("typst")
nbformat = pytest.importorskip("nbformat")

REAL_PAPERS = SHARED.parent / "meetings" / "kent" / "papers"


@pytest.fixture
def maker():
    return runpy.run_path(str(ROOT / "docs/notebook.py"))


def test_the_notebook_runs_and_its_outputs_are_current(maker, tmp_path: Path) -> None:
    stored, now = nbformat.read(maker["NOTEBOOK"], as_version=4), maker["run"](tmp_path, all_samples() / "larkholme")
    shown = [[list(output.data) for cell in one.cells for output in cell.get("outputs", ())] for one in (stored, now)]
    assert shown[0] == shown[1], "Run: python -m docs.notebook"
    assert shown[1].count(["text/html"]) == 5
    assert shown[1].count(["image/png"]) == 3


@pytest.mark.slow
@pytest.mark.skipif(not REAL_PAPERS.is_dir(), reason="the shared papers are missing")
def test_the_notebook_runs_on_separately_published_papers(maker, tmp_path: Path) -> None:
    outputs = [output.data for cell in maker["run"](tmp_path, REAL_PAPERS).cells for output in cell.get("outputs", ())]
    assert [list(data) for data in outputs].count(["text/html"]) == 5
    assert sum("image/png" in data for data in outputs) == 2  # a hit and the plot; the sample's action is not there
    assert "Kent County Council" in outputs[1]["text/html"]


def test_the_notebook_runs_on_a_paper_without_a_meeting(maker, tmp_path: Path) -> None:
    (tmp_path / "papers").mkdir()
    (tmp_path / "papers/survey.md").write_text("# Survey\n\nThe leisure centre is damp.\n", "utf-8")
    assert "The leisure centre is damp." in nbformat.writes(maker["run"](tmp_path, tmp_path / "papers"))
