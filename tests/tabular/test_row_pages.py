"""A row of a list that was read from lines cites the page that prints it."""

import io

import pytest
from reportlab.pdfgen.canvas import Canvas

import agendaparse

OPENING = ["Quarley Parish Council", "Minutes of the meeting held on 4 June 2030", "Present: Cllrs Ash and Elm"]
ITEMS = ["1. Apologies", "There were none.", "2. Finance", "The following cheques were approved for payment:"]
ROWS = ["Teal Playground Checks £80.40", "Quay Water £69.42", "Harbour Hearts £900.00"]


@pytest.mark.parametrize("on_first_page", [0, 1, 2])
def test_a_payment_cites_its_own_page(on_first_page):
    canvas = Canvas(file := io.BytesIO())
    for lines in ([*OPENING, *ITEMS, *ROWS[:on_first_page]], ROWS[on_first_page:]):
        for number, line in enumerate(lines):
            canvas.drawString(60, 780 - 24 * number, line)
        canvas.showPage()
    canvas.save()
    cells = agendaparse.parse(file.getvalue()).to_frame("table_cells")
    pages = [1] * on_first_page + [2] * (3 - on_first_page)
    assert [citation[-1] for citation in cells[cells.pounds > 0].citation] == list(map(str, pages))
