"""A narrow win of one outline over another is a warning."""

import pytest

from agendaparse.checks.readings import check_outline
from agendaparse.document import PageLayout
from agendaparse.extractors.context import Context
from agendaparse.roles.readings import Reading, choose
from agendaparse.split import Paper

PAPER = Paper("minutes", None, None, [PageLayout(1, 595, 842)])


@pytest.mark.parametrize(("rival", "warns"), [(7.2, True), (6.95, True), (6.6, True), (6.4, False), (9, False)])
def test_only_a_narrow_margin_is_reported(rival, warns):
    choice = choose([Reading("rules", (1, 2, 3), 7), Reading("bold", (1, 2), rival)], lead=0.5)
    found = [(one.code, dict(one.counts)) for one in check_outline(choice, PAPER, Context())]
    assert found == [("outline-uncertain", {"items": 3, "alternative": 2})] * warns


@pytest.mark.parametrize(("rival", "severity"), [((1, 2), "info"), ((1,), "warning"), ((4, 5, 6), "warning")])
def test_one_item_more_or_fewer_is_no_reason_for_review(rival, severity):
    choice = choose([Reading("rules", (1, 2, 3), 7), Reading("bold", rival, 6.9)], lead=0.5)
    assert [one.severity for one in check_outline(choice, PAPER, Context())] == [severity]
