"""Line numbers are removed from the margin; numbers of items are not."""

import pytest

from agendaparse.document import Page
from agendaparse.layout.furniture.line_numbers import remove_line_numbers
from tests.layout.build import HEIGHT, WIDTH, run

DRAFT = [
    "Minutes of the Harbour Committee",
    "7. Moorings",
    "The Clerk said that the fees for a mooring had not",
    "changed for six years.",
    "RESOLVED: That the fees be raised.",
    "8. Slipway",
    "Three prices had been obtained.",
    "RESOLVED: That the lowest be accepted.",
] * 2
AGENDA = ["Apologies", "Declarations of interest", "Minutes", "Moorings", "Slipway", "Fees", "Dredging", "Next meeting"]


def numbered(lines, *, x=40, step=1, first=1, number=1):
    runs = [run(line, 72, 130 + 20 * i) for i, line in enumerate(lines) if line]
    runs += [run(str(first + i), x, 130 + 20 * i) for i in range(len(lines)) if (first + i) % step == 0]
    return Page(number, WIDTH, HEIGHT, runs)


def texts(page):
    return [one.text for one in page.runs]


@pytest.mark.parametrize("options", [{}, {"x": 550}, {"step": 5}, {"first": 96}])
def test_line_numbers_are_removed(options):
    page = numbered(DRAFT, **options)
    assert [note.code for note in remove_line_numbers([page])] == ["line-numbers-removed"]
    assert texts(page) == DRAFT


def test_empty_lines_may_be_numbered():
    page = numbered([*DRAFT[:4], "", *DRAFT[4:]])
    remove_line_numbers([page])
    assert texts(page) == DRAFT


def test_the_last_page_of_a_draft_needs_no_evidence():
    pages = [numbered(DRAFT), numbered(["Signed", "Chair", "Date"], first=17, number=2)]
    remove_line_numbers(pages)
    assert texts(pages[1]) == ["Signed", "Chair", "Date"]


def test_an_agenda_of_one_line_items_keeps_its_numbers():
    assert remove_line_numbers([numbered(AGENDA)]) == []


def test_numbered_paragraphs_keep_their_numbers():
    page = numbered(DRAFT)
    page.runs.append(run("a line without a number", 72, 180))
    assert remove_line_numbers([page]) == []
