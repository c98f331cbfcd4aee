"""The kind of a paper is checked against what can be extracted from it."""

from __future__ import annotations

import pytest

from agendaparse.pipeline.kinds import resolve_kinds
from tests.extractors.front_sheets import context, paper_of


@pytest.mark.parametrize(
    ("text", "kind"),
    [
        ("# Quiz night\nFriday 20 June 2031, 7.30 pm, Mill Hall\nBar and raffle.", "other"),
        ("# Ambry Parish Council\nFriday 20 June 2031, 7.30 pm, Mill Hall", "front_sheet"),
    ],
)
def test_a_poster_with_a_date_and_time_is_not_an_agenda(text: str, kind: str) -> None:
    paper = paper_of(text)
    paper.kind = "front_sheet"
    (resolved,), _ = resolve_kinds([paper], context(), has_agenda=False)
    assert resolved.kind == kind
    assert paper.kind == "front_sheet"
    assert all(block.role is None for block in paper.blocks)


def test_a_paper_titled_with_its_meeting_is_a_report_inside_a_pack() -> None:
    paper = paper_of("# Play Committee grant applications, 4 May 2031\nThree clubs applied.", "other")
    paper.pages[0].number = 5
    assert resolve_kinds([paper_of("# Agenda"), paper], context())[0][1].kind == "report"


def test_a_log_of_actions_is_not_minutes() -> None:
    paper = paper_of("# Matters arising\n| Action | By whom |\n| Paint the pier | Ann Ash |", "minutes")
    paper.pages[0].number = 5
    assert resolve_kinds([paper_of("# Agenda"), paper], context())[0][1].kind == "other"


@pytest.mark.parametrize("kind", ["report", "minutes"])
def test_a_paper_with_none_of_the_parts_of_its_kind_gives_no_record(kind: str) -> None:
    paper, ctx = (
        paper_of("The tide came in and went out again, as it does on most days of the year here.", kind),
        context(),
    )
    paper.title = None
    assert resolve_kinds([paper], ctx)[0][0].kind == "other"
    assert [one.code for one in ctx.diagnostics] == ["section-uncertain"]


def test_an_appendix_that_only_read_like_a_report_is_an_appendix() -> None:
    paper = paper_of("# Appendix C - Reserves Strategy\nThe reserves are reviewed each year.", "report")
    paper.kind_probabilities = {"report": 0.5, "other": 0.4}
    assert resolve_kinds([paper], context(), has_agenda=False)[0][0].kind == "appendix"


@pytest.mark.parametrize(("heading", "kind"), [("Recommendation", "report"), ("Outlook", "other")])
def test_a_recommendation_keeps_the_likelier_kind_a_report(heading: str, kind: str) -> None:
    paper = paper_of(f"# Pier Review\n# 1. Background\nThe pier is old.\n# 2. {heading}\nThat it be mended.", "report")
    paper.kind_probabilities = {"report": 0.5, "other": 0.4}
    assert resolve_kinds([paper], context(), has_agenda=False)[0][0].kind == kind
