"""A title block that can be read in two ways."""

import pytest

import agendaparse
from agendaparse.extractors.reports.title_block.readings import ReportHead
from agendaparse.pipeline.checks.readings import check_title_block
from agendaparse.utils.readings import Reading, choose
from tests.extractors.front_sheets import context, paper_of
from tests.extractors.reports.build import report


@pytest.mark.parametrize(("score", "codes"), [(4.0, []), (4.1, ["title-block-uncertain"]), (5.0, [])])
def test_a_reading_that_scores_higher_but_is_not_used_is_a_warning(score: float, codes: list[str]) -> None:
    readings = [
        Reading(name, ReportHead([], flawless=False, values=(title, "Cabinet", None)), points)
        for name, title, points in (("layout", "Pier", 4.0), ("position", "Ferry", score))
    ]
    found = check_title_block(choose(readings, lead=0.2), paper_of("Pier", "report"), context())
    assert [one.code for one in found] == codes


@pytest.mark.parametrize(
    ("title", "committee", "left_out"),
    [
        ("Pier repairs", "Cabinet", None),
        ("Pier repairs report by: the clerk", "Cabinet", "title"),
        ("Pier repairs Ward: All", "Cabinet", "title"),
        ("Pier repairs Date: 4 May 2031", "Cabinet", "title"),
        ("Castle Ward: Parking Review", "Cabinet", None),
        ("Customer Contact: Annual Review", "Cabinet", None),
        ("Change of Date: Harbour Fair", "Cabinet", None),
        ("2031/32", "Cabinet", "title"),
        ("Pier repairs", "Cabinet via clerk@example.org", "committee"),
    ],
)
def test_an_implausible_field_is_left_out_with_a_warning(title: str, committee: str, left_out: str | None) -> None:
    text = f"| Subject | {title} |\n| Report to | {committee} |\n| Date | 4 May 2031 |\n# Summary\nThe pier leaks."
    pack = agendaparse.parse(text.replace("\n", "\n| --- | --- |\n", 1).replace("#", "\n#").encode())
    (found,) = pack.reports
    assert (found.title is None, found.committee is None) == (left_out == "title", left_out == "committee")
    notes = [one.message for one in pack.diagnostics if one.code == "value-rejected"]
    assert [f"cannot be the {left_out}" in note for note in notes] == ([True] if left_out else [])
    assert pack.quality.needs_review or not left_out


@pytest.mark.parametrize("line", ["DRAFT VERSION", "Case ref: AB0102-33"])
def test_a_marking_is_not_a_title(line: str) -> None:
    assert (
        report(f"# {line}\nThe rents of the beach huts are listed in this paper, with those of last year.").title
        is None
    )
