"""A request shows which column each name of a roll call is in, and which paragraph a note is beside."""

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


TALK = ["The new bench has not yet come from the supplier,", "in spite of the two letters that were sent in May."]
GATE = ["The gate to the playing field is still not mended,", "and the sheep from the farm have been getting in."]


def shown_lines(tmp_path, content):
    model = Scripted("{}")
    opening = text(OPENING[0], x=72, y=760)
    agendaparse.parse(make_pdf(f"{opening}{content}".encode()), model=model, answers=tmp_path)
    entries = NumberedText.from_request(model.requests[0].text).entries
    assert [entry.number for entry in entries] == list(range(1, len(entries) + 1))
    return re.sub(r"\[.*?\] ", "", model.requests[0].text).splitlines()


def paragraphs(x):
    tops = zip((TALK, GATE), (680, 630), strict=True)
    return "".join(text(line, x=x, y=top - 14 * row) for lines, top in tops for row, line in enumerate(lines))


def test_an_owner_in_the_margin_is_beside_its_paragraph(tmp_path):
    owners = text("AA", x=400, y=666) + text("Clerk", x=400, y=616)
    assert shown_lines(tmp_path, paragraphs(72) + owners)[-2:] == [
        f"{' '.join(TALK)} | AA",
        f"{' '.join(GATE)} | Clerk",
    ]


def test_a_short_line_below_a_paragraph_is_not_beside_it(tmp_path):
    assert shown_lines(tmp_path, paragraphs(72) + text("Chair", x=400, y=580))[-2:] == [" ".join(GATE), "Chair"]


def tall_row(content):
    """A ruled table with one row under its header."""
    rules = "".join(f"{x} 500 m {x} 720 l S " for x in (60, 120, 480, 550))
    rules += "".join(f"60 {y} m 550 {y} l S " for y in (500, 700, 720))
    return rules + text("Minute", x=66, y=706) + text("Item", x=126, y=706) + text("Action", x=486, y=706) + content


def test_the_notes_of_a_tall_row_are_beside_their_paragraphs(tmp_path):
    notes = text("31/12", x=66, y=680) + text("31/13", x=66, y=630) + text("AA", x=486, y=666)
    assert shown_lines(tmp_path, tall_row(notes + paragraphs(126)))[-2:] == [
        f"31/12 | {' '.join(TALK)} | AA",
        f"31/13 | {' '.join(GATE)}",
    ]


def test_the_records_of_a_tall_row_stay_in_their_minutes(tmp_path):
    rows = [
        ("12.", "SEATS", ""),
        ("", "Bench - It has still not come from the supplier in Leeds.", "AA"),
        ("13.", "FIELD", ""),
        ("", "The gate to the playing field has still not been mended.", "BE"),
        ("14.", "HALL", ""),
    ]
    cells = (
        (cell, x, 680 - 36 * index)
        for index, row in enumerate(rows)
        for cell, x in zip(row, (66, 126, 486), strict=True)
    )
    opening = text(OPENING[0], x=72, y=770) + text("Present: Cllrs Ann Ash and Bo Elm", x=72, y=740)
    page = opening + tall_row("".join(text(cell, x=x, y=y) for cell, x, y in cells if cell))

    def model(request):
        def at(words):
            return re.search(rf"\[\d+(?=[a-z ]*\] [^\[]*{re.escape(words)})", request.text)[0] + f"] {words}"

        items = [{"number": at(number), "title": at(title)} for number, title, _ in rows if number]
        action = {"text": at("It has still not come"), "owner": at("AA")}
        return {"kind": "minutes", "items": [*items, {"title": at("Bench"), "sub_item": True, "actions": [action]}]}

    items = agendaparse.parse(make_pdf(page.encode()), model=model, answers=tmp_path).minutes[0].items
    assert [(item.title, [action.owner for action in item.actions]) for item in items] == [
        ("SEATS", []), ("Bench", ["AA"]), ("FIELD", ["BE"]), ("HALL", []),
    ]  # fmt: skip
