"""The notebook and the queries of the docs, on the separately published papers of six real meetings of a county.

The expected answers were read by a model from the printed minutes.
"""

from __future__ import annotations

import json
import re
import runpy
import shutil
from collections import Counter

import pytest

import agendaparse
from agendaparse.batch import run_batch
from tests.conftest import ROOT
from tests.folders import REAL_PAPERS

COLLECTION = REAL_PAPERS / "meetings" / "kent"
QUERY = re.compile(r'^##+ ([^\n]+)\n(?:(?!^#).)*?^\$ agendaparse query ashcombe-archive "(.*?)"', re.M | re.S)
QUERIES = dict(QUERY.findall((ROOT / "docs/queries.md").read_text("utf8")))

pytestmark = [pytest.mark.slow, pytest.mark.real_papers]


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    """A folder with `packs` and `archive`, as the notebook leaves it, so that the papers are parsed once."""
    folder = tmp_path_factory.mktemp("county")
    run_batch([shutil.copytree(COLLECTION / "papers", folder / "packs")], folder / "archive")
    return folder


def test_the_notebook_runs_on_separately_published_papers(folder):
    pytest.importorskip("nbclient")
    pytest.importorskip("typst")
    notebook = runpy.run_path(str(ROOT / "docs/notebook.py"))["run"](folder, COLLECTION / "papers")
    outputs = [output.data for cell in notebook.cells for output in cell.get("outputs", ())]
    assert [list(data) for data in outputs].count(["text/html"]) == 5
    assert sum("image/png" in data for data in outputs) == 1  # a hit; these papers have no RAG table to plot
    assert "Kent County Council" in outputs[1]["text/html"]


def test_the_documented_queries_give_the_printed_answers(folder, tmp_path):
    gold = json.loads((COLLECTION / "gold.json").read_text("utf8"))
    shutil.copytree(folder / "archive", tmp_path, dirs_exist_ok=True)
    assert run_batch([folder / "packs"], tmp_path, council=gold["council"]).parsed == 0
    # Two councillors have the same initial and surname, and roll calls give only "Mr" or "Ms" and the surname.
    (she,) = (name for name in gold["people"] if name.startswith("Ms ") and f"Mr {name[3:]}" in gold["people"])
    he = f"Mr {she[3:]}"
    values = {"Environment Committee": "Cabinet", "2031": "2025", "Ivor Dunmore": she, "weir street": "section 25"}
    with agendaparse.open_archive(tmp_path) as archive:
        answers = {
            question: archive.sql(re.sub("|".join(values), lambda found: values[found[0]], sql)).fetchall()
            for question, sql in QUERIES.items()
        }
        budget = archive.timeline(archive.search("capital programme", kind="resolution", since="2025-02-13")[0])

    attended = dict(answers["Who attended how often?"])
    assert (attended[she], attended[he]) == (4, 3)
    rates = {name: tuple(rest[:3]) for name, *rest in answers["Attendance rates"]}
    assert (rates[she], rates[he]) == ((4, 4, 100), (3, 4, 75))
    decided = Counter(str(date) for date, _ in answers["What did a committee decide in a year?"])
    assert decided == {"2025-01-09": 6, "2025-01-30": 6}  # one is a deferral in narrative
    assert Counter(part for *_, part in answers["How did a councillor vote?"]) == {"aye": 14, "abstention": 7, "no": 1}
    assert {outcome for _, outcome in answers["What became of recommendations that mention a word?"]} == {"carried"}
    assert [str(date) for name, date, _ in answers["Who declared which interest?"] if name == she] == ["2025-02-13"]
    assert {str(date) for date, *_ in answers["Which key decisions were there, and whose are they?"]} == {"2025-01-30"}
    assert answers["Which motions were lost by one vote?"] == []
    assert answers["Which reports were never decided?"] == []
    decisions = [(str(event.date), event.committee) for event in budget.events if event.kind == "decision"]
    assert decisions == [("2025-01-30", "Cabinet"), ("2025-02-13", gold["council"])]
