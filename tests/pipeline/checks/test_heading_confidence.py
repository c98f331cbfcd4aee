"""Low confidence in the headings of minutes is a warning that cites the uncertain ones."""

from dataclasses import replace

import pytest

from agendaparse.document import Block, PageLayout
from agendaparse.extractors.common.context import Context
from agendaparse.extractors.minutes.headings.choice import HeadingScores, ScoredBlock
from agendaparse.extractors.minutes.outline import Outline, OutlineItem
from agendaparse.grammar.numbers.heading_numbers import parse_number
from agendaparse.pipeline.checks.readings import check_minute_headings
from agendaparse.split import Paper

PAPER = Paper("minutes", None, None, [PageLayout(1, 595, 842)])


def diagnostics(*probabilities, number=None):
    """Check candidates with these probabilities, each on a page of its own."""
    blocks = (Block(text=f"Line {page}", pages=(page,)).copy() for page in range(1, 99))
    scored = (
        ScoredBlock(replace(block, number=number), value, value >= 0.5)
        for value, block in zip(probabilities, blocks, strict=False)
    )
    return check_minute_headings(Outline([], [], [], scores=HeadingScores(tuple(scored))), PAPER, Context())


@pytest.mark.parametrize(
    ("probabilities", "severities"),
    [
        ((0.99, 0.01, 0.98, 0.97), []),
        ((*[0.99] * 12, 0.55), []),
        ((0.99, 0.52), ["info"]),
        ((0.6,), ["warning"]),
        ((0.99, 0.6, 0.45, 0.7), ["warning"]),
    ],
)
def test_the_confidence_decides(probabilities, severities):
    assert [one.severity for one in diagnostics(*probabilities)] == severities


def test_uncertainty_about_sub_items_is_no_reason_for_review():
    assert [one.severity for one in diagnostics(0.99, 0.6, 0.45, 0.7, number=parse_number("5.1"))] == ["info"]


def test_the_least_certain_headings_are_cited_first():
    (found,) = diagnostics(0.99, 0.6, 0.45, 0.02)
    assert (found.code, dict(found.counts)) == ("outline-uncertain", {"items": 2, "uncertain": 2})
    assert [where.page for where in found.where] == [3, 2]
    assert "“Line 3” (not read as an item), “Line 2” (read as an item)" in found.message


@pytest.mark.parametrize(
    ("numbers", "uncertain"),
    [
        pytest.param(["6", None, None, None, "7"], [3], id="most are skipped"),
        pytest.param(["6", None, None, "7"], [], id="half are skipped"),
        pytest.param(["6", None, None, None, "10"], [], id="the numbers leave room"),
        pytest.param(["6", "7", None, None, None], [], id="after the last number"),
    ],
)
def test_confident_headings_are_doubted_if_the_numbering_skips_most(numbers, uncertain):
    items = [OutlineItem(number=number, title="Piers", sources=[Block(text="Piers", pages=(1,))]) for number in numbers]
    found = check_minute_headings(Outline([], items, []), PAPER, Context())
    assert [one.counts["uncertain"] for one in found] == uncertain
