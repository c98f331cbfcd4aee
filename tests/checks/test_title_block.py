"""A title block that can be read in two ways."""

from __future__ import annotations

import pytest

from agendaparse.checks.readings import check_title_block
from agendaparse.roles.readings import Reading, choose
from agendaparse.roles.report.title_block.readings import ReportHead
from tests.extractors.front_sheets import context, paper_of


@pytest.mark.parametrize(("score", "codes"), [(4.0, []), (4.1, ["title-block-uncertain"]), (5.0, [])])
def test_a_reading_that_scores_higher_but_is_not_used_is_a_warning(score: float, codes: list[str]) -> None:
    readings = [
        Reading(name, ReportHead([], flawless=False, values=(title, "Cabinet", None)), points)
        for name, title, points in (("layout", "Pier", 4.0), ("position", "Ferry", score))
    ]
    found = check_title_block(choose(readings, lead=0.2), paper_of("Pier", "report"), context())
    assert [one.code for one in found] == codes
