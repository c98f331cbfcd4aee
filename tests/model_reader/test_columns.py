"""A request shows which column each name of a roll call is in."""

import re

import pytest

import agendaparse
from agendaparse.model_reader.text import NumberedText
from tests.model_reader.samples import Scripted
from tests.readers.pdf.build import text
from tests.readers.small_pdf import make_pdf

OPENING = ["Minutes of the Parks Committee held on 4 March 2031", "1. Tolls", "The roll was called as follows:"]
ROWS = [("Motion", "Amendment"), ("Councillor Ash", "Councillor Elm"), ("", "Councillor Oak"), ("", "Councillor Yew")]
CLOSING = "The amendment was carried."


def as_text():
    return "\n\n".join([*OPENING, *(f"{left:24}{right}" for left, right in ROWS), CLOSING]).encode()


def as_markdown():
    rows = [f"| {left} | {right} |" for left, right in (ROWS[0], ("---", "---"), *ROWS[1:])]
    return "\n\n".join([*OPENING, "\n".join(rows), CLOSING]).encode()


def as_pdf():
    rows = [*((line,) for line in OPENING), *ROWS, (CLOSING,)]
    cells = ((cell, column, index) for index, row in enumerate(rows) for column, cell in enumerate(row) if cell)
    return make_pdf("".join(text(cell, x=72 + 240 * column, y=760 - 30 * row) for cell, column, row in cells).encode())


@pytest.mark.parametrize("paper", [as_text, as_markdown, as_pdf])
def test_each_name_is_under_its_heading(tmp_path, paper):
    model = Scripted("{}")
    agendaparse.parse(paper(), model=model, answers=tmp_path)
    shown = model.requests[0].text
    assert re.sub(r"\[.*?\] ", "", shown).splitlines()[-5:] == [
        "Motion | Amendment", "Councillor Ash | Councillor Elm", "| Councillor Oak", "| Councillor Yew", CLOSING,
    ]  # fmt: skip
    assert not any("|" in entry.text for entry in NumberedText.from_request(shown).entries)
