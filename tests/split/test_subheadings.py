"""A subheading at the top of a page may start with the title of an agenda item."""

import pytest

from agendaparse.document import Block
from agendaparse.split.agenda_starts import with_agenda
from agendaparse.split.starts import Start
from tests.split.build import AGENDA, REPORT, TEXT, page

TITLES = {"3": "Harbour Grants", "4": "Risk Register"}


def cuts(heading, *, title="Flood Relief", marked=(), number=None):
    """Whether a paper starts at a heading on the second page of a report."""
    second = page(3, *TEXT, heading=heading)
    if number:
        second.items.append(Block("list_item", TEXT[0], label=number))
    first = page(2, title, *REPORT[1:], "It is not on the risk register.")
    first.items.append(Block("list_item", TEXT[0], label="7."))
    pages = [page(1, *AGENDA), first, second, page(4, *TEXT)]
    return 3 in [start.page for start in with_agenda([Start(2, "title")], pages, TITLES, marked)]


@pytest.mark.parametrize("title", ["Harbour Grants: The Past Year", "Subject: Review of Harbour Grants"])
def test_the_title_of_the_reports_own_item_starts_nothing(title):
    assert not cuts("Harbour grants for small firms", title=title)
    assert cuts("Risk Register", title=title)


@pytest.mark.parametrize(("first_page", "is_cut"), [(2, False), (3, True), (4, False)])
def test_the_title_of_an_item_that_is_marked_on_another_page_starts_nothing(first_page, is_cut):
    assert cuts("Risk Register", marked=[Start(first_page, "stamp", item="4")]) is is_cut


@pytest.mark.parametrize(
    ("number", "is_cut"), [("2.7", False), ("1.1", True), ("4.1", True), ("8.", False), ("1.", True)]
)
def test_no_paper_starts_with_a_later_paragraph(number, is_cut):
    assert cuts("Risk Register", number=number) is is_cut


def test_an_item_number_is_no_subheading():
    assert cuts("Agenda Item 4", number="2.7")
