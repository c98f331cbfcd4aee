"""The items of minutes that are a few lines in one font."""

import pytest

from agendaparse import parse_text
from agendaparse.extractors.minutes.outline import find_outline
from tests.layout.build import layout_pages, lines, page

HEAD = "Minutes of the meeting held on 4 May 2031\nPresent: Cllrs Ash and Elm\nApologies: Cllr Oak\n"


def items(text):
    return [(item.number, item.title, len(item.resolutions)) for item in parse_text(HEAD + text).minutes[0].items]


@pytest.mark.parametrize("form", ["{}. {}. Resolved:", "Item {}: {} - RESOLVED", "{}) {}: it was resolved"])
def test_a_list_of_titles_with_their_decisions_is_the_items(form):
    text = f"{form.format(1, 'Moorings')} that they be let.\n{form.format(2, 'Buoys')} that two be bought."
    assert items(text) == [("1", "Moorings", 1), ("2", "Buoys", 1)]


def test_numbered_decisions_without_titles_are_not_items():
    found = items("1. Resolved: that they be let.\n2. Resolved: that two be bought.")
    assert "Resolved" not in [title for _, title, _ in found]


def test_the_author_of_a_report_is_not_an_item():
    text = "\n3 DREDGING\nReport of the Harbour Master\nThe channel had silted up.\nRESOLVED that it be dredged.\n"
    assert items(text + "\n4 BUOYS\nRESOLVED that two be bought.") == [("3", "DREDGING", 1), ("4", "BUOYS", 1)]


@pytest.mark.parametrize(
    ("heading", "title"),
    [
        ("Call-in: lease of the pier", "Call-in: lease of the pier"),
        ("Pier: the lease was read", "Pier"),
        ("Correspondence: Harbour Trust", "Correspondence"),
    ],
)
def test_a_colon_ends_a_title_only_before_text(heading, title):
    assert items(f"\nHC.4 {heading}\nResolved: That the pier be let.") == [("HC.4", title, 1)]


def test_the_number_of_a_paragraph_does_not_wrap_into_the_next_item():
    typed = ["1. Moorings", "1.1 RESOLVED: that they be let.", "2. Buoys", "2.1 RESOLVED: that two be bought."]
    outline = find_outline(layout_pages(page(lines(*HEAD.splitlines(), *typed)))[0].items)
    assert [(item.number, item.title) for item in outline.items] == [("1", "Moorings"), ("2", "Buoys")]


@pytest.mark.parametrize("form", ["{}\nResolved:", "- {}: RESOLVED"])
def test_each_decision_may_have_a_title_without_a_number(form):
    text = f"{form.format('Moorings')} that they be let.\n{form.format('Buoys')} that two be bought."
    assert items(text) == [(None, "Moorings", 1), (None, "Buoys", 1)]


def test_a_table_of_decisions_may_be_shorter_than_the_title_block():
    table = "\n| No | Item | Decision |\n|---|---|---|\n| 1 | Pier | That it be let. |\n| 2 | Buoy | That it be sold. |"
    assert items(table) == [("1", "Pier", 1), ("2", "Buoy", 1)]
