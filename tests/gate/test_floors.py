"""No suite loses more than a few facts of a kind, and no paper more than a small part of its facts."""

from collections import Counter

import pytest

from tools.accuracy import floors, long_cases
from tools.accuracy.floors import (
    FOR_A_KIND,
    FOR_A_KIND_IN_FIXTURES,
    FOR_A_PAPER,
    NO_ALLOWANCE,
    points_of,
    read_floors,
    shortfalls,
)
from tools.accuracy.papers import INVENTED_SUITES, QUICK_SUITE, papers
from tools.accuracy.scoring import Evaluation, skip_without_ocr

PAPERS = papers()
SUITES = floors.by_suite(PAPERS)
KINDS_OF_WIDE_PAPERS = ("kind only", "date only")


def marks_of(suite):
    return () if suite == QUICK_SUITE else pytest.mark.extended


@pytest.mark.parametrize(
    "paper", [pytest.param(one, id=one.name, marks=marks_of(one.suite)) for one in PAPERS if not one.wide]
)
def test_a_paper_stays_near_its_floor(paper):
    skip_without_ocr(paper)
    floor = read_floors().get(paper.suite, {}).get("papers", {}).get(paper.name)
    assert floor is not None, f"{paper.name} has no floor: run `make floors`"
    allowance = NO_ALLOWANCE if paper.is_exact else FOR_A_PAPER
    assert shortfalls({paper.name: points_of(paper).total()}, {paper.name: floor}, allowance) == []


@pytest.mark.parametrize(
    ("suite", "members"), [pytest.param(name, SUITES[name], id=name, marks=marks_of(name)) for name in SUITES]
)
def test_each_kind_of_fact_stays_near_its_floor(suite, members):
    with_facts = [paper for paper in members if not paper.wide]
    skip_without_ocr(*with_facts)
    recorded = read_floors().get(suite, {})
    assert recorded.get("gold") == floors.gold_hash(members), "the gold facts changed: run `make floors`"
    allowance = FOR_A_KIND_IN_FIXTURES if suite in INVENTED_SUITES else FOR_A_KIND
    expected = {kind: floor for kind, floor in recorded["kinds"].items() if kind not in KINDS_OF_WIDE_PAPERS}
    assert shortfalls(floors.total(map(points_of, with_facts)), expected, allowance) == []


@pytest.mark.release
@pytest.mark.parametrize("suite", sorted({paper.suite for paper in PAPERS if paper.wide}))
def test_the_papers_with_only_a_kind_and_date_stay_near_their_floors(suite):
    members = [paper for paper in SUITES[suite] if paper.wide]
    skip_without_ocr(*members)
    expected = {kind: read_floors()[suite]["kinds"][kind] for kind in KINDS_OF_WIDE_PAPERS}
    assert shortfalls(floors.total(map(points_of, members)), expected, FOR_A_KIND) == []


def test_papers_have_distinct_names():
    assert [name for name, count in Counter(paper.name for paper in PAPERS).items() if count > 1] == []


@pytest.mark.real_papers
def test_every_floor_has_a_suite():
    assert set(read_floors()) == {*SUITES, long_cases.SUITE}


def result(right, false=0, missed=0):
    verdicts = ["right"] * right + ["false"] * false + ["missed"] * missed
    return floors.points(Evaluation({}, [("mover", verdict, "") for verdict in verdicts], {}))


@pytest.mark.parametrize(
    ("now", "passes"),
    [
        (result(29, missed=1), True),
        (result(29, false=1, missed=1), True),
        (result(25, missed=5), False),
        (result(30, false=5), False),
        ({}, False),
    ],
)
def test_one_lost_fact_passes_and_several_do_not(now, passes):
    assert (shortfalls(now, result(30), FOR_A_KIND) == []) == passes


def test_an_exact_paper_may_lose_nothing():
    assert shortfalls(result(29, missed=1), result(30), NO_ALLOWANCE) == ["mover: 29.00 points, the floor is 30"]


def test_floors_are_only_raised():
    assert floors.raised({"mover": 30, "vote": 5}, {"mover": 29, "vote": 6, "chair": -1}) == {
        "mover": 30,
        "vote": 6,
        "chair": -1,
    }


def test_a_suite_that_cannot_be_scored_in_full_keeps_its_floors(monkeypatch):
    scan = next(paper for paper in PAPERS if "_needs_ocr" in paper.gold)
    monkeypatch.setattr(floors, "ocr_missing", lambda: None)
    assert floors.reason_to_keep([scan], [scan.name]) is None
    assert "pier/paper.pdf is absent" in floors.reason_to_keep([scan], [scan.name, "pier/paper.pdf"])
    monkeypatch.setattr(floors, "ocr_missing", lambda: "tesseract")
    assert "tesseract is not installed" in floors.reason_to_keep([scan], [scan.name])
