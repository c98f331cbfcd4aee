"""Where the title of an item ends: before a note in place of its pages, and after its last wrapped line."""

import textwrap

import pytest

import agendaparse
from tests.extractors.front_sheets import context, printed, read_agenda

TITLE = "Review of Polling Districts and Polling Places"


@pytest.mark.parametrize(
    ("note", "rest"),
    [("(To follow)", ""), ("[Report to follow]", ""), ("(to be tabled)", ""), ("(Verbal Report)", " (Verbal Report)")],
)
def test_papers_to_follow_are_not_part_of_the_title(note, rest):
    text = f"Agenda\n\n1. Minutes (Pages 1 - 4)\n2. Parking Review {note}\n3. Work Plan (Pages 5 - 6)"
    item = agendaparse.extract_agenda(text=text)[1]
    assert (item.title, item.description) == (f"Parking Review{rest}", None if rest else note)


def second_item(lines, pages_left):
    """An agenda without borders, whose second item has some lines beside its pages and a contact."""
    contact_left = pages_left + 110
    rows = ["90 60 Agenda", f"{pages_left} 85 Pages", f"{contact_left} 85 Contact"]
    rows += ["90 110 1. Minutes", f"{pages_left} 110 (Pages 1 - 2)", f"{pages_left} 134 (Pages 3 - 12)"]
    rows += [f"{contact_left} 134 Nora Fell", f"{contact_left} 148 Tel: 01632 960188"]
    rows += [f"90 {134 + 14 * at} {line}" for at, line in enumerate(lines)]
    rows += ["90 220 3. Work Plan", f"{pages_left} 220 (Pages 13 - 14)"]
    return read_agenda([printed(rows)], context())[1]


@pytest.mark.parametrize("width", [16, 20, 24])
def test_a_title_wraps_beside_other_columns(width):
    assert second_item(textwrap.wrap(f"2. {TITLE}", width), 102 + 5.5 * width).title == TITLE


def test_a_line_that_would_have_fitted_is_no_part_of_the_title():
    assert second_item(["2. Polling Districts", "Review", "Map Room"], 400).title != "Polling Districts Review Map Room"
