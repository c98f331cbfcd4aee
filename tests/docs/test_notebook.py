"""docs/notebook.ipynb runs, and its stored outputs have the same types as a new run."""

import runpy
from pathlib import Path

import pytest

from fixtures import wexmere
from tests.batch.samples import all_samples
from tests.support.markers import NEEDS_DEV
from tools.folders import ROOT

pytestmark = pytest.mark.extended
nbformat = pytest.importorskip("nbformat", reason=NEEDS_DEV)
pytest.importorskip("nbclient", reason=NEEDS_DEV)
pytest.importorskip("typst")


@pytest.fixture
def maker():
    return runpy.run_path(str(ROOT / "docs/notebook.py"))


@pytest.mark.release
def test_the_notebook_runs_and_its_outputs_are_current(maker, tmp_path: Path) -> None:
    stored = nbformat.read(maker["NOTEBOOK"], as_version=4)
    wexmere.make(tmp_path / "wexmere")
    now = maker["run"](tmp_path, all_samples() / "larkholme", maker["MONITORING"], tmp_path / "wexmere")
    shown = [[list(output.data) for cell in one.cells for output in cell.get("outputs", ())] for one in (stored, now)]
    assert shown[0] == shown[1], "Run: python -m docs.notebook"
    assert shown[1].count(["text/html"]) == 19
    assert "Lost 12–42, 7 abstained" in nbformat.writes(now)
    assert shown[1].count(["image/png"]) == 5


@pytest.mark.release
def test_the_notebook_runs_on_a_paper_without_a_meeting(maker, tmp_path: Path) -> None:
    (tmp_path / "papers").mkdir()
    (tmp_path / "papers/survey.md").write_text("# Survey\n\nThe leisure centre is damp.\n", "utf-8")
    shown = nbformat.writes(maker["run"](tmp_path, tmp_path / "papers"))
    assert "The leisure centre is damp." in shown.replace("<mark>", "").replace("</mark>", "")
