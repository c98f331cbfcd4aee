"""Saved values are compared with parsed ones, and rewritten for the records that they now belong to."""

import pytest

from agendaparse.corrections.added import for_found_record
from agendaparse.corrections.comparison import same_value
from agendaparse.corrections.find import Found, find_record
from agendaparse.corrections.papers import find_added_paper, with_current_path
from tests.corrections.changes import change
from tests.corrections.places import at


@pytest.mark.parametrize(
    ("now", "saved", "expected"),
    [
        ([{"name": "Ash", "raw": "Cllr Ash"}], [{"name": "Ash"}], True),
        (["Ash"], ["Elm"], False),
        (None, ["Ash"], False),
    ],
)
def test_lists_are_compared_by_their_elements(now, saved, expected):
    assert same_value(now, saved) is expected


def test_an_addition_that_is_now_found_becomes_a_correction_of_the_record_with_its_texts():
    found = Found(("agenda", 0), {"title": "Pier", "number": "2", "level": 0, "where": []})
    (made,) = for_found_record(change("add", "agenda", value={"title": "Pier", "number": "3"}), found)
    assert (made.path, made.value, made.record) == ("agenda[0].number", "3", {"title": "Pier", "number": "2"})


def test_a_change_that_moves_to_a_second_meeting_is_within_what_is_known_of_that():
    first = {"committee": "Cabinet", "date": "2031-05-07"}
    second = {"committee": None, "date": "2031-06-04", "items": [{"title": "Pier"}], "where": []}
    result = {"minutes": [first | {"items": [], "where": []}, second]}
    moved = with_current_path(
        result, change("strike", "minutes[0].items[0].actions[0]", within=[first, {"title": "Pier"}])
    )
    assert (moved.path, moved.within[0]) == ("minutes[1].items[0].actions[0]", {"date": "2031-06-04"})


@pytest.mark.parametrize(("top", "is_found"), [(9, True), (19, False)])
def test_a_record_in_other_words_is_known_by_its_box(top, is_found):
    now = Found(("agenda", 0), {"title": "Lido", "description": "To agree the dues of the harbour for May", **at(top)})
    saved = Found(("agenda", 0), {"title": "Go", "description": "To agree the dues of the harbour for June", **at(9)})
    assert (find_record([now], saved, ("title",), "Pier") is now) is is_found


@pytest.mark.parametrize(("page", "is_found"), [(1, True), (7, False)])
def test_an_added_report_is_not_its_namesake_on_other_pages(page, is_found):
    parsed = Found(("reports", 0), {"title": "Hall", "where": [{"page": 1}]})
    added = change("add", "reports", value={"title": "Hall", "where": [{"page": page}]})
    assert (find_added_paper([parsed], added) is parsed) is is_found
