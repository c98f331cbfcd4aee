"""Calls to `agendaparse.split` that were written for 0.7.0."""

from agendaparse.split import Listing, front_paper, split, unmarked_starts
from tests.split.build import AGENDA, REPORT, TEXT, document, page


def test_split_cuts_and_matches_in_one_call():
    layout = document(page(1, *AGENDA), page(2, notice=True), page(3, *REPORT))
    listing = Listing({}, {"5": "Drains"}, (), 1, lambda printed: {printed[1].place: "5"})
    papers, notes = split(layout, unmarked_starts(layout), listing)
    assert [paper.kind for paper in papers] == ["front_sheet", "blank", "report"]
    assert papers[-1].agenda_item == "5"
    assert notes == []


def test_split_takes_given_starts():
    layout = document(page(1, *AGENDA), page(2, *TEXT))
    found = split(layout, unmarked_starts(layout), Listing(), {(1, 0): "front_sheet", (2, 0): "minutes"})
    assert [paper.kind for paper in found.papers] == ["front_sheet", "minutes"]


def test_the_third_argument_of_front_paper_is_a_page_after_it():
    layout = document(page(1, *AGENDA), page(2, *TEXT))
    assert front_paper(layout, []).last_page == 2
    assert front_paper(layout, [], 2).last_page == 1
