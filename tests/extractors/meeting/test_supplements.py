"""A supplement that is bound before or behind a pack adds to its agenda."""

import pytest

from agendaparse.pipeline.layout import lay_out_pack
from agendaparse.pipeline.split import split_pack
from agendaparse.pipeline.stages import read_papers
from agendaparse.readers import read
from tests.matching.papers import HEAD, agenda, report

REPORT = report("Pier", "it be mended")
MAIN = [agenda("Pier", "Exclusion of the Press and Public", "Staffing"), REPORT]


def supplement(*items, day=4, head=HEAD, heading="Supplementary Agenda"):
    listed = "\n\n".join(f"**{item}**" for item in items)
    return [f"{head}A meeting will be held on {day} June 2030 at 7 pm\n\n## {heading}\n\n{listed}\n", REPORT]


def bound(*texts):
    """The pack that has these papers."""
    packs = [split_pack(lay_out_pack(read(text.encode()))) for text in texts]
    return read_papers(packs[0]._replace(papers=[paper for pack in packs for paper in pack.papers])).pack


@pytest.mark.parametrize("is_first", [False, True])
def test_its_new_items_follow_the_agenda_and_are_not_under_its_exclusion(is_first):
    late = supplement("2. Pier (addendum)", "5. Flood Grants")
    pack = bound(*late, *MAIN) if is_first else bound(*MAIN, *late)
    assert [(item.number, item.exempt) for item in pack.agenda] == [(str(n), n == 4) for n in range(1, 6)]
    assert (pack.agenda[1].title, pack.agenda[4].title, pack.meeting.supplement) == ("Pier", "Flood Grants", False)


def test_a_late_item_does_not_take_the_number_of_other_business():
    pack = bound(*MAIN, *supplement("1. Flood Grants", "2. Staffing"))
    assert [(item.number, item.title) for item in pack.agenda[3:]] == [("4", "Staffing"), (None, "Flood Grants")]


@pytest.mark.parametrize("other", [{"day": 11}, {"head": HEAD.replace("Cabinet", "Audit Committee")}])
def test_one_for_another_meeting_adds_nothing(other):
    assert len(bound(*MAIN, *supplement("5. Flood Grants", **other)).agenda) == 4
