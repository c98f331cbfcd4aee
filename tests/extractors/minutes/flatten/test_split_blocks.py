"""Titles and numbers that wrap, and running heads in minutes of two pages."""

import pytest

from agendaparse.extractors.minutes.label import label_minutes
from tests.extractors.minutes.build import minutes_of
from tests.extractors.minutes.samples import FULL_LINE
from tests.layout.build import layout_pages, lines, page, run

LONG_TITLE = "REVENUE BUDGET MONITORING REPORT FOR THE QUARTER ENDING SEPTEMBER"
CABINET_TITLES = ["Apologies for Absence", "Declarations of Interest", "Library Hours", "Parking Charges"]
TEXT = "The report was introduced by the officer and discussed."
PRESENT = "**Present**\nCouncillors Ann Ash and Ben Elm\n"


def item_at(y, number, title):
    return [run(number, 72, y, bold=True), run(title, 120, y, bold=True), *lines(FULL_LINE, "about it.", y=y + 42)]


def headings_on_pages(*pages):
    """The numbers and titles found on pages of runs."""
    items = [
        item for one in layout_pages(*(page(runs, number=n) for n, runs in enumerate(pages, 1))) for item in one.items
    ]
    return [(heading.number, heading.title) for heading in label_minutes(items).items]


def decisions_over_pages(top_of_second_page):
    first = [run("Planning Committee, 10 July 2031", 72, 60), run("1. MILL", 72, 100, bold=True)]
    first += [run("RESOLVED:", 72, 130, bold=True), run("That the mill be let", 72, 160)]
    second = [*top_of_second_page, run("That the pond be filled.", 72, 130), run("2. POND", 72, 160, bold=True)]
    items = [
        item for one in layout_pages(page(first), page([*second, run(TEXT, 72, 190)], number=2)) for item in one.items
    ]
    return [decision.text for decision in label_minutes(items).items[0].decisions]


def headings_of(*parts):
    return [(item.number, item.title) for item in minutes_of(PRESENT, *parts).items]


@pytest.mark.parametrize("number", ["{}.", "CAB{}"])
@pytest.mark.parametrize("x", [72, 120])
@pytest.mark.parametrize("second_line", ["AND THE CAPITAL PROGRAMME", "2031 AND THE CAPITAL PROGRAMME"])
def test_a_second_line_flush_with_the_number_or_hanging(number, x, second_line):
    runs = [
        *item_at(100, number.format(1), "APOLOGIES"),
        *item_at(200, number.format(2), LONG_TITLE),
        run(second_line, x, 214, bold=True),
        *item_at(300, number.format(3), "PARKS"),
    ]
    assert [title for _, title in headings_on_pages(runs)] == ["APOLOGIES", f"{LONG_TITLE} {second_line}", "PARKS"]


def test_a_title_continues_on_the_next_page():
    first = [*item_at(200, "1.", "APOLOGIES"), *item_at(600, "2.", LONG_TITLE)[:2]]
    second = [run("AND RESERVES", 120, 160, bold=True), *lines(FULL_LINE, y=190), *item_at(300, "3.", "PARKS")]
    assert headings_on_pages(first, second) == [("1", "APOLOGIES"), ("2", f"{LONG_TITLE} AND RESERVES"), ("3", "PARKS")]


def test_a_subheading_under_a_short_title_is_not_joined():
    runs = [*item_at(100, "1.", "APOLOGIES"), *item_at(200, "2.", "ROADS"), run("MILL LANE", 72, 214, bold=True)]
    assert headings_on_pages([*runs, *item_at(300, "3.", "PARKS")]) == [
        ("1", "APOLOGIES"),
        ("2", "ROADS"),
        ("3", "PARKS"),
    ]


@pytest.mark.parametrize(("upper", "lower", "value"), [("PAR", "1{}", "PAR 1{}"), ("10", "{}.", "10{}")])
def test_numbers_wrapped_in_a_narrow_column(upper, lower, value):
    runs = [
        one
        for n, title in enumerate(CABINET_TITLES, 1)
        for one in (*item_at(100 * n, upper, title), run(lower.format(n), 72, 100 * n + 14, bold=True))
    ]
    assert headings_on_pages(runs) == [(value.format(n), title) for n, title in enumerate(CABINET_TITLES, 1)]


def test_a_row_with_the_date_of_the_meeting_at_the_top_of_a_page_is_a_running_head():
    head = [run("PLNG", 72, 40), run("10 JULY 2031", 450, 40)]
    assert decisions_over_pages(head) == ["That the mill be let That the pond be filled."]


def test_a_cue_at_the_top_of_a_page_is_not_a_running_head():
    cue = [run("RESOLVED:", 72, 100, bold=True)]
    assert decisions_over_pages(cue) == ["That the mill be let", "That the pond be filled."]


def test_a_number_that_ends_a_sentence_does_not_number_the_next_heading():
    preamble = "Also present: Councillor Fir for agenda item\n6.1\n**IN ATTENDANCE:**\nThe Solicitor"
    assert headings_of(preamble, f"**31. MILL**\n{TEXT}\n**32. POND**\n{TEXT}") == [("31", "MILL"), ("32", "POND")]


def test_a_number_wrapped_over_three_lines():
    runs = [run("Present: Councillors Ash and Elm", 72, 60)]
    for count, title in enumerate(CABINET_TITLES, 1):
        y = 80 * count + 20
        runs += [*lines("CAB/", f"{count}/31-", "32", y=y, bold=True), run(title, 120, y, bold=True)]
        runs.append(run(TEXT, 120, y + 28))
    assert headings_on_pages(runs) == [(f"CAB/{count}/31-32", title) for count, title in enumerate(CABINET_TITLES, 1)]
