"""A subheading at the top of a page may start with the title of an agenda item."""

import pytest

from agendaparse.document import Block
from agendaparse.split.agenda_starts import with_agenda
from agendaparse.split.starts import Start
from tests.split.build import AGENDA, REPORT, TEXT, block, page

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


def starts(first_lines, later_headings=(), *, earlier_headings=(), titles=TITLES, marked=()):
    """Whether a paper starts at the heading "Risk Register" behind a report without paragraph numbers."""
    first = page(2, *first_lines, *REPORT[1:])
    first.items.extend(block(text, heading=True) for text in earlier_headings)
    second = page(3, *TEXT, heading="Risk Register")
    second.items.extend(block(text, heading=True) for text in later_headings)
    found = with_agenda([Start(2, "title")], [page(1, *AGENDA), first, second], titles, marked)
    return 3 in [start.page for start in found]


@pytest.mark.parametrize(
    "lines", [["Portfolio: Risk Register"], ["Portfolio:", "Risk Register"], ["Head of Risk Register"]]
)
def test_an_item_in_another_field_of_a_title_block_is_not_that_reports(lines):
    assert starts(["Flood Relief", "Status: For Decision", *lines])


def test_a_report_is_for_the_longest_item_in_its_title():
    assert starts(["Harbour Risk Register"], titles={"3": "Harbour Risk Register", "4": "Risk Register"})


@pytest.mark.parametrize(
    ("earlier", "later", "is_cut"),
    [
        ([], ["Financial Implications"], False),
        ([], ["Background Papers"], False),
        ([], ["Timetable"], True),
        ([], ["Introduction", "Financial Implications"], True),
        (["Legal Implications"], ["Financial Implications"], True),
    ],
)
def test_a_report_is_not_cut_off_from_its_closing_sections(earlier, later, is_cut):
    assert starts(["Flood Relief"], later, earlier_headings=earlier) is is_cut


def test_a_marked_item_starts_even_if_it_could_complete_the_report():
    assert starts(["Flood Relief"], ["Financial Implications"], marked=[Start(3, "stamp", item="4")])


def test_only_a_report_has_an_item_in_its_title_or_sections_to_come():
    first = page(2, "Notes on the Risk Register", *TEXT)
    second = page(3, *TEXT, heading="Risk Register")
    second.items.append(block("Financial Implications", heading=True))
    found = with_agenda([Start(2, "title")], [page(1, *AGENDA), first, second], TITLES)
    assert [start.page for start in found] == [2, 3]
