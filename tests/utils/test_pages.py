"""The forms of `pages`. The ranges that `--pages` takes are in `tests/cli/test_commands.py`."""

import pytest

import agendaparse
from agendaparse.utils.pages import select_pages
from tools.folders import FIXTURES

pytestmark = pytest.mark.filterwarnings("error::agendaparse.AgendaParseWarning")


@pytest.mark.parametrize(
    ("pages", "expected"),
    [
        (2, [2]),
        ("1-3,7", [1, 2, 3, 7]),
        ("1, 8-end", [1, 8, 9]),
        ([7, 1, 1], [1, 7]),
        ((1, 3), [1, 3]),
        (["2", "4-5"], [2, 4, 5]),
        (range(5, 0, -2), [1, 3, 5]),
    ],
)
def test_selected_pages(pages, expected):
    assert [number for number in range(10) if number in select_pages(pages)] == expected


def test_all_pages_are_no_selection():
    assert select_pages("All") is None


@pytest.mark.parametrize("pages", [0, -1, True, 1.5, b"1", [], [0, 1], "0-2", "1,", "end", [[1]]])
def test_other_values_are_refused(pages):
    with pytest.raises(agendaparse.UsageError, match="counted from 1"):
        select_pages(pages)


def test_only_the_selected_pages_of_a_pdf_are_read():
    pack = agendaparse.parse(FIXTURES / "packs/brackenshire-scrutiny/pack.pdf", pages="1,5-6")
    assert pack.agenda
    assert not pack.minutes
    assert [report.where[0].page for report in pack.reports] == [5]


def test_the_extract_functions_select_pages_of_text():
    text = "AGENDA\n\n1. Apologies\n\n2. Budget\n\f3. Pier\n\f4. Lido\n"
    assert [item.title for item in agendaparse.extract_agenda(text=text, pages=[1, 2])] == [
        "Apologies",
        "Budget",
        "Pier",
    ]
