"""Emphasised lines that head nothing."""

import pytest

from agendaparse.document import Box, Shape
from tests.extractors.reports.build import items, report, report_of
from tests.layout.build import BODY, layout_pages, page, run, wrapped

HEAD = "Report to: Cabinet\nDate: 4 June 2030\nTitle: Harbour Budget\n# 1. Background\n1.1 The pier is old.\n"


def headings(found):
    return [part.heading for part in found.content if part.heading]


def printed(*runs, shapes=()):
    (only,) = layout_pages(page([*runs, *wrapped(BODY, y=600, width=430)], shapes=shapes))
    return report_of([*items(HEAD), *only.items])


@pytest.mark.parametrize(
    ("line", "is_heading"),
    [
        ("** HRA – Harbour Revenue Account", False),
        ("Place – A good harbour [ X ]", False),
        ("1.2 The council will follow three principles, which are:", False),
        ("1.2 Principles:", True),
        ("2. The harbour is in debt:", True),
    ],
)
def test_a_footnote_a_choice_or_a_numbered_sentence_is_text(line, is_heading):
    found = report(f"{HEAD}# {line}\nThe fees have not changed.")
    assert len(headings(found)) == 1 + is_heading


def test_a_row_of_an_unread_table_is_text():
    found = printed(run("Net budget gap", y=300, bold=True), run("19,044", 480, 300, bold=True))
    assert headings(found) == ["Background"]


@pytest.mark.parametrize("title", ["Harbour Funding", "Financial Impact"])
def test_the_title_of_a_chart_is_text(title):
    shapes = [Shape("frame", Box(80, 200, 520, 480), stroke=0), Shape("drawing", Box(200, 280, 340, 420), fill=9)]
    found = printed(run(title, 240, 225, size=14, bold=True), shapes=shapes)
    assert (headings(found), found.implications) == (["Background"], ())
    assert title in found.text


def test_the_scale_and_key_of_a_chart_are_not_paragraphs():
    ticks = [run(str(150 - 50 * at), 100, 260 + 40 * at, size=9) for at in range(4)]
    key = run("Moorings", 400, 240, size=9)
    chart = [run("Harbour Funding", 240, 220, size=14), key, *ticks]
    frame = Shape("frame", Box(80, 200, 520, 390), stroke=0)
    found = printed(*chart, run("Ferry Fares", 100, 405, bold=True), shapes=[frame])
    assert [(part.number, part.heading) for part in found.content[-2:]] == [("1", "Background"), (None, "Ferry Fares")]
    (paragraph,) = found.content[-2].paragraphs
    assert paragraph.text.split() == "The pier is old. Harbour Funding".split()


@pytest.mark.parametrize(("size", "left", "count"), [(13, 72, 3), (12, 72, 2), (13, 150, 2)])
def test_a_line_in_slightly_larger_type_is_a_heading_where_others_start(size, left, count):
    text = [run("Harbour Fees", y=200, size=16), *wrapped(BODY, y=230, width=430)]
    assert len(headings(printed(*text, run("Ferry Fares", left, 570, size=size)))) == count


def test_a_short_line_in_the_size_of_other_paragraphs_is_no_heading():
    text = [run("Harbour Fees", y=200, size=16), run(BODY[:70] + " on a pier", y=230, size=13)]
    assert "Total cost £900" not in headings(printed(*text, run("Total cost £900", y=570, size=13)))
