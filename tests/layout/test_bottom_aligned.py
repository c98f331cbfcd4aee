"""Rows without rules whose numbers are level with the last line of their titles."""

import pytest

from agendaparse import parse
from agendaparse.layout.bottom_aligned import padded_rows, with_numbers_at_top
from agendaparse.layout.lines import lines_of
from tests.readers.pdf.build import page_of, pdf_of, text

TITLES = [
    ["Mooring Fees for Visiting Boats Next Summer", "Consultation Results"],
    ["Minutes"],
    ["Annual Report of the Keeper of the Upper Locks", "Including Repairs Made After Last Winter", "Storm Damage"],
    ["Work Plan"],
]


@pytest.mark.parametrize("header", [(), ("Item", "Title", "Pages")], ids=["no header", "header"])
@pytest.mark.parametrize("at_bottom", [False, True], ids=["top", "bottom"])
def test_an_agenda_keeps_its_titles(header, at_bottom):
    page = text("Canal Committee", 60, 740) + text("4 June 2030 at 7pm", 60, 720) + text("Agenda", 60, 690, "/B 14 Tf")
    page += "".join(text(name, x, 668) for name, x in zip(header, (60, 100, 420), strict=False))
    top = 650
    for number, lines in enumerate(TITLES, 1):
        y = top - 12 * (len(lines) - 1) if at_bottom else top
        page += text(f"{number}.", 60, y) + text(f"{2 * number - 1} - {2 * number}", 420, y)
        page += "".join(text(line, 100, top - 12 * index) for index, line in enumerate(lines))
        top -= 12 * len(lines) + 6
    assert [item.title for item in parse(pdf_of(page)).agenda] == [" ".join(lines) for lines in TITLES]


@pytest.mark.parametrize(
    ("above", "font", "is_title"),
    [
        pytest.param("Proposed Terms for the Early", "F1", True, id="wrapped"),
        pytest.param("Items to be Taken in Private", "B", False, id="bold"),
        pytest.param("Items to be Taken in Private:", "F1", False, id="colon"),
        pytest.param("ITEMS TO BE TAKEN IN PRIVATE", "F1", False, id="capitals"),
        pytest.param("Private", "F1", False, id="short"),
    ],
)
def test_a_heading_does_not_take_the_number_below_it(above, font, is_title):
    page = text("1.", 60, 700) + text("Minutes", 100, 700) + text(above, 100, 682, f"/{font} 10 Tf")
    page += text("2.", 60, 670) + text("Sale of the Wharf", 100, 670)
    lines = with_numbers_at_top(lines_of(page_of(page).runs, 1))
    assert lines[1].text == (f"2. {above}" if is_title else above)


@pytest.mark.parametrize("baselines", [[0, 12, 24], [0, 18, 30, 60]], ids=["no padding", "uneven padding"])
def test_rows_need_even_padding(baselines):
    assert padded_rows(baselines) == []
