"""The benchmark still fits the pipeline. Nothing here asserts a time."""

import json
import subprocess
import sys

import pytest

from tools.benchmark import answers, bench, measure
from tools.benchmark.workloads import ASSEMBLED, LONG_PACK_PAGES, SHORT_PAPER, Workload, find_workloads

pytestmark = pytest.mark.extended


def test_every_stage_is_a_function_of_the_pipeline():
    known = {name for module in measure.stage_modules() for name in vars(module)}
    assert [name for names in measure.STAGES.values() for name in names if name not in known] == []


def test_the_stages_are_parts_of_the_parse():
    job = {"dumps": None, "warm_up": [], "groups": {"one": {"files": [str(SHORT_PAPER)], "tasks": ["pdfium", "parse"]}}}
    output = subprocess.check_output([sys.executable, "-P", measure.__file__], input=json.dumps(job), text=True)
    costs = json.loads(output)["one"]
    assert set(costs) == {"pdfium", "parse", *measure.STAGES}
    assert sum(costs[stage] for stage in measure.STAGES) <= costs["parse"]


def test_without_real_papers_the_fixtures_are_used(tmp_path, monkeypatch, recwarn):
    monkeypatch.setattr("tools.benchmark.workloads.papers", list)
    monkeypatch.setattr("tools.benchmark.workloads.REAL_PAPERS", tmp_path)
    workloads, short = find_workloads(tmp_path)
    assert [(one.name, one.pages) for one in workloads] == [(ASSEMBLED, LONG_PACK_PAGES)]
    assert short.files


def test_a_ratio_is_the_median_of_the_ratios_within_runs():
    tree = bench.Tree("ours", bench.ROOT, instructions=False)
    runs = [{"pdfium": 1, "parse": 4, "pdfplumber": 48}, {"pdfium": 10, "parse": 30}, {"pdfium": 2, "parse": 18}]
    tree.runs["one"] = tree.runs["all"] = runs
    summary, _ = bench.parsing_tables([tree], [Workload("one", [SHORT_PAPER])])
    assert summary.splitlines()[2].endswith("| 4.0 × | 12.0 × |")


def test_versions_that_ran_together_are_compared_within_each_run():
    ours, other = (bench.Tree(name, bench.ROOT, instructions=False) for name in ("ours", "old"))
    ours.runs["all"], other.runs["all"] = ([{"parse": cost} for cost in costs] for costs in ([9, 20, 4], [10, 25, 4]))
    assert bench.comparison_table([ours, other]).splitlines()[2] == "| all | 0.900 × (0.800 to 1.000) |"


def test_a_peer_is_given_as_a_multiple_of_our_cost():
    costs = {"one": {"markdown": 4, "pdfplumber": 1}, "all": {"markdown": 4, "pdfplumber": 2}}
    rows = bench.peer_table({"pdfplumber": costs}, [Workload("one", [SHORT_PAPER])]).splitlines()
    assert [row.split(" | ")[-1] for row in rows[2:]] == ["0.25 × |", "0.50 × |"]


def test_figures_from_fixtures_are_not_published(tmp_path, monkeypatch, capsys):
    monkeypatch.setattr("tools.accuracy.papers.REAL_PAPERS", tmp_path)
    monkeypatch.setattr(sys, "argv", ["bench", "--write"])
    with pytest.raises(SystemExit):
        bench.arguments()
    assert "--write needs all the real papers" in capsys.readouterr().err


@pytest.mark.parametrize(
    ("case", "seconds", "mb", "passes"),
    [("workbook", 14, 11, True), ("searches", 14, 11, False), ("workbook", 14, 13, False)],
)
def test_answers_have_limits_for_time_and_memory(case, seconds, mb, passes):
    ours, other = (bench.Tree(name, bench.ROOT, instructions=False) for name in ("ours", "old"))
    ours.runs[case], other.runs[case] = [{"seconds": seconds, "mb": mb}], [{"seconds": 10, "mb": 10}]
    text, verdict = answers.compare(ours, other)
    assert ("| 1.40 × |" in text, verdict) == (True, passes)
