"""Lines that look like the end of a paper, and are not."""

import pytest

import agendaparse
from agendaparse.grammar.meetings.closing_words import closes_meeting
from agendaparse.split.boundaries import _lacks_furniture
from tests.split.build import TEXT, page
from tests.split.inner_papers import CLOSE, OUTER, parse
from tests.split.joining import front, markdown
from tests.support.limits import known_limit


def test_a_closed_meeting_is_not_the_close_of_a_meeting():
    assert not closes_meeting("The lease is for a closed meeting.")
    assert closes_meeting("The Mayor closed the meeting.")


def test_lone_minutes_keep_their_action_list():
    pack = parse(OUTER + CLOSE + "## Action list\nThe Clerk will mend the gate.\n")
    assert [section.kind for section in pack.sections] == ["minutes"]


@pytest.mark.parametrize(("later_number", "has_ended"), [(4, False), (1, True), (None, True)])
def test_a_page_without_furniture_ends_a_paper_unless_its_numbers_resume(later_number, has_ended):
    pages = [
        page(2, *TEXT, own=2, running_head="Harbour Plan"),
        page(3, *TEXT, heading="Map"),
        page(4, *TEXT, own=later_number),
    ]
    assert _lacks_furniture(pages, 1) == has_ended


@pytest.mark.parametrize(
    "top",
    [
        ["# Appendix A", "# Survey of the Pier"],
        known_limit(
            ["# Survey of the Pier"],
            reason="An appendix without a heading stays in its report if the report never mentions an attachment.",
        ),
    ],
)
def test_an_appendix_is_split_from_its_report(top):
    paper = ["# Pier Repairs", "Report to: Cabinet", "Report of: Town Clerk", "# Recommendation"]
    paper += ["That the pier be mended.", "# Background", "The pier is old."]
    appendix = [*top, "The piles were inspected in May, and six are rotten."]
    pack = agendaparse.parse(markdown(front("Apologies", "Minutes", "Pier Repairs"), paper, appendix))
    assert [section.kind for section in pack.sections[1:]] == ["report", "appendix"]
