"""Which rows of a table are its header."""

from dataclasses import replace

import pytest

from agendaparse.document import Block, Cell, Table
from agendaparse.grammar.vocabulary import Vocabulary, using
from agendaparse.layout.tables.header_rows import header_of
from tests.extractors.rag_tables.builders import table


def test_a_dated_row_without_an_amount_is_not_part_of_the_header():
    rows = [["30/04/2031", "Clerk", "", ""], ["30/04/2031", "Auditor", "100", "20"], ["1/05/2031", "Hall", "9", "0"]]
    assert header_of(table(["Date", "To", "Net", "VAT"], *rows)).columns == ("Date", "To", "Net", "VAT")


def test_years_and_units_are_a_header_without_any_emphasis():
    budget = table(
        ["", "2031/32", "2032/33"], ["", "£m", "£m"], ["Funding", "", ""], ["Grants", "4", "5"], header=False
    )
    assert header_of(budget).columns == ("", "2031/32 £m", "2032/33 £m")


def test_the_header_depends_on_the_active_profile():
    names = ("Pledge", "Champion", "Weather")
    rows = [list(names), ["Plant oaks", "Ann Ash", "Sunny"], ["Mend gates", "Bo Elm", "Stormy"]]
    words = dict(zip(names, ("title", "lead", "status"), strict=True))

    assert header_of(table(*rows, header=False)).rows == 0
    with using(Vocabulary(words={"rag_columns": words})):
        assert header_of(table(*rows, header=False)).columns == names


def test_the_header_is_stored_on_its_table_but_not_on_a_changed_copy():
    fees = table(["Fee", "Old", "New"], ["Bin", "52", "55"], ["Sofa", "30", "32"])
    assert header_of(fees) is fees.header
    assert replace(fees, cells=fees.cells[:3]).header is None


def test_a_row_of_units_may_start_in_the_first_column():
    rows = [["Spent", "", "Planned"], ["£000", "", "£000"], ["", "Reserves", ""], ["4", "Grants", "5"]]
    assert header_of(table(*rows, header=False)).columns == ("Spent £000", "", "Planned £000")


def test_a_plain_header_of_two_levels_ends_at_the_heading_of_the_first_rows():
    rows = [["", "Oil", "Gas", "Oil", "Gas"], ["Depots", "", "", "", ""], ["Quay", "1", "2", "3", "4"]]
    grouped = table(["", "East", "<", "West", "<"], *rows, header=False)
    assert header_of(grouped).columns == ("", "East Oil", "East Gas", "West Oil", "West Gas")
    assert header_of(table(["Fuel", "Bought in bulk", "<", "<", "<"], *rows, header=False)).rows == 2


@pytest.mark.parametrize(("first", "captions"), [("", ("Locks",)), ("L1", ())], ids=["margin", "column"])
def test_a_caption_need_not_span_an_empty_column(first, captions):
    banner = Cell(0, 1, [Block(text="Locks", bold=True)], colspan=2, header=True)
    row = [Cell(1, column, [Block(text=text)]) for column, text in enumerate((first, "Oil the gates", "Red"))]
    assert header_of(Table([banner, *row], "tagged")).captions == captions


def test_a_shaded_row_under_the_heading_of_a_group_is_not_in_the_header():
    def row(number, texts, fill, *, bold=False):
        span = 2 // len(texts)
        return [Cell(number, n, [Block(text=text, bold=bold)], colspan=span, fill=fill) for n, text in enumerate(texts)]

    cells = [*row(0, ["Pledge", "Means"], 0x008888, bold=True), *row(1, ["Safer harbours"], 0xCCCCCC, bold=True)]
    for number, name in enumerate(["Pier", "Quay", "Slip", "Dock", "Yard"], 2):
        cells += row(number, [name, "New lamps"], 0xCCCCCC if number % 2 else 0xEEEEEE)
    assert header_of(Table(cells, "tagged")).columns == ("Pledge", "Means")


@pytest.mark.parametrize(
    ("top", "below", "count"),
    [("1.99%", "£41.20", 1), ("1.99%", "4.1%", 0), ("1.99%", "Yes", 0), ("£19", "£41.20", 0)],
)
def test_bold_percentages_may_head_columns_of_sums(top, below, count):
    rows = [["Rise", top, top], *([band, below, below] for band in ("Band A", "Band B", "Band C"))]
    cells = [
        Cell(row, column, [Block(text=text, bold=row == 0)])
        for row, texts in enumerate(rows)
        for column, text in enumerate(texts)
    ]
    assert header_of(Table(cells, "ruled")).rows == count


def test_bold_percentages_with_a_label_under_other_headers_are_a_row():
    rows = [["Tax", "Old", "New"], ["Rise", "2%", "3%"], *([band, "£41", "£44"] for band in ("A", "B", "C"))]
    cells = [
        Cell(row, column, [Block(text=text, bold=row < 2)])
        for row, texts in enumerate(rows)
        for column, text in enumerate(texts)
    ]
    assert header_of(Table(cells, "ruled")).rows == 1
