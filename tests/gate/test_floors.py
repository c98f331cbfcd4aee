"""No part of a real paper falls below the floor recorded for it."""

from __future__ import annotations

import pytest

from agendaparse.readers.scan.availability import ocr_missing
from tests.corpus import has_text
from tests.gate.floors import names_with_floors, read_floors, shares
from tests.gate.papers import Paper, papers
from tests.gate.scoring import gold_hash, scores_of

TOLERANCE = 0.0005  # a floor is cut to three decimals
PAPERS = papers()


def _below_floor(scores: dict[str, float], floors: dict[str, float]) -> dict[str, tuple[float, float]]:
    return {
        part: (scores.get(part, 0.0), floor)
        for part, floor in floors.items()
        if scores.get(part, 0.0) < floor - TOLERANCE
    }


@pytest.mark.parametrize("paper", [one for one in PAPERS if not one.wide], ids=lambda paper: paper.name)
def test_scores_reach_their_floors(paper: Paper) -> None:
    if (missing := ocr_missing()) and paper.path.suffix == ".pdf" and not has_text(paper.path):
        pytest.skip(f"{paper.name} is a scan, and {missing} is not installed")
    recorded = read_floors().get(paper.name)
    assert recorded, f"{paper.name} has no floors: run `make floors`"
    assert recorded.gold == gold_hash(paper), (
        f"the gold of {paper.name} has changed: run `make floors`, look at the diff"
    )
    assert not (below := _below_floor(scores_of(paper), recorded.parts)), f"below the floor (score, floor): {below}"


@pytest.mark.parametrize("suite", sorted({one.suite for one in PAPERS if one.wide}))
def test_kinds_and_dates_reach_their_floors(suite: str) -> None:
    found = shares([scores_of(one) for one in PAPERS if one.wide and one.suite == suite])
    assert not (below := _below_floor(found, read_floors()[suite].parts)), f"below the floor (score, floor): {below}"


@pytest.mark.skipif(not PAPERS, reason="the shared papers are not beside the repository")
def test_every_floor_has_a_paper() -> None:
    assert set(read_floors()) == set(names_with_floors(PAPERS))
