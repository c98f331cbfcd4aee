"""A narrow win of one outline of an agenda over another is a warning."""

import pytest

import agendaparse
from agendaparse.document import PageLayout
from agendaparse.extractors.common.context import Context
from agendaparse.extractors.common.outlines.candidates import HeadingCandidate
from agendaparse.grammar.numbers.heading_numbers import parse_number
from agendaparse.pipeline.checks.readings import check_outline
from agendaparse.split import Paper
from agendaparse.utils.readings import Reading, choose

PAPER = Paper("front_sheet", None, None, [PageLayout(1, 595, 842)])


@pytest.mark.parametrize(("rival", "warns"), [(7.2, True), (6.95, True), (6.6, True), (6.4, False), (9, False)])
def test_only_a_narrow_margin_is_reported(rival, warns):
    choice = choose([Reading("rules", (1, 2, 3), 7), Reading("bold", (1, 2), rival)], lead=0.5)
    found = [(one.code, dict(one.counts)) for one in check_outline(choice, PAPER, Context())]
    assert found == [("outline-uncertain", {"items": 3, "alternative": 2})] * warns


@pytest.mark.parametrize(("rival", "severity"), [((1, 2), "info"), ((1,), "warning"), ((4, 5, 6), "warning")])
def test_one_item_more_or_fewer_is_no_reason_for_review(rival, severity):
    choice = choose([Reading("rules", (1, 2, 3), 7), Reading("bold", rival, 6.9)], lead=0.5)
    assert [one.severity for one in check_outline(choice, PAPER, Context())] == [severity]


@pytest.mark.parametrize(
    ("number", "score", "warns"), [("1", 0.7, True), ("1", 1.2, False), ("", 1.2, True), ("", 2, False)]
)
def test_an_outline_with_little_evidence_is_reported(number, score, warns):
    choice = choose([Reading("rules", (HeadingCandidate(0, parse_number(number)),) * 4, score)])
    assert [one.code for one in check_outline(choice, PAPER, Context())] == ["outline-uncertain"] * warns


def test_a_rejected_outline_is_neither_used_nor_a_rival():
    readings = [Reading("rules", (1, 2, 3), 7), Reading("bold", (4, 5), 3)]
    choice = choose(readings, objection=lambda one: "it is a list" if one.name == "rules" else None)
    assert (choice.best.name, choice.runner_up, choice.readings[0].objection) == ("bold", None, "it is a list")


def test_the_only_item_of_a_supplement_is_no_reason_for_review():
    text = "# Supplementary Agenda\n\nParks Committee, 4 June 2031 at 7.00 pm\n\n6. Petition: Lamps in Mill Lane"
    pack = agendaparse.parse(text.encode(), form="markdown")
    assert [item.number for item in pack.agenda] == ["6"]
    assert "outline-uncertain" not in pack.quality.reasons
