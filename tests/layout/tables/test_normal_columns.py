"""Tables whose tags have more columns than a reader sees."""

import pytest

from agendaparse.document import Block, Cell, Spans, Table
from agendaparse.layout.tables.stitch import stitch
from tests.extractors.minutes.build import minutes_of


def tagged(*rows):
    """A table from rows such as "a:2|b|c", in which a number is the span of a cell. The first row is the header."""
    spans, cells = Spans(), []
    for at, row in enumerate(rows):
        spans.begin_row()
        for text, _, span in (cell.partition(":") for cell in row.split("|")):
            width = int(span or 1)
            blocks = [Block(text=text)] if text else []
            cells.append(Cell(at, spans.place(1, width), blocks, colspan=width, header=at == 0))
    return stitch([Table(cells, "tagged")])[0]


@pytest.mark.parametrize(
    ("rows", "expected"),
    [
        (["a|b:2|c:2|d:2", "e:2|f:2|g:2|h"], "a0 b1 c2 d3 e0 f1 g2 h3"),
        (["a|b:2|c:2", "d:5", "e:2|:2|f"], "a0 b1 c2 d0 e0 f2"),
        (["a||b||c", "d||e||f", "g||||h"], "a0 b1 c2 d0 e1 f2 g0 h2"),
        (["|a:2|b|c", "d:2|e|f|g"], "a1 b2 c3 d0 e1 f2 g3"),
        (["|a|b|c", "d|e||", "f|||g"], "a1 b2 c3 d0 e1 f0 g3"),
        (["|a", "|b"], "a1 b1"),
    ],
)
def test_columns(rows, expected):
    assert " ".join(f"{cell.text}{cell.column}" for cell in tagged(*rows).cells if cell.text) == expected


def test_a_table_of_decisions_with_seven_columns_for_four_cells():
    table = tagged(
        "Item|Subject:2|Decision:2|Contact:2",
        "4:2|Village pond:2|That a new fence be built around the pond.:2|Ann Ash",
        "5:2|Allotment rents:2|That the rents stay as they are for a year.:2|Bo Elm",
    )
    assert [(item.number, item.title, item.resolutions[0].text) for item in minutes_of(table).items] == [
        ("4", "Village pond", "That a new fence be built around the pond."),
        ("5", "Allotment rents", "That the rents stay as they are for a year."),
    ]
