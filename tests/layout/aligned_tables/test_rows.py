"""Grouping the lines of an aligned table into rows."""

import pytest

from agendaparse.layout.aligned_tables.rows import TextLine, group_into_rows

SCOUTS = ["Scouts|They ask for|Agreed.", "|tents and|", "|stoves.|"]
CHOIR = ["|They ask for|", "|music and|"]


@pytest.mark.parametrize(
    ("texts", "rows"),
    [
        ([*SCOUTS, "", *CHOIR, "Choir|stands.|Refused."], [(0, 3), (3, 6)]),
        ([*SCOUTS, "", *CHOIR, "|stands.|Refused."], [(0, 6)]),
        ([*CHOIR, "Choir|stands.|Agreed.", "", "Moor|It is a|Cllr Elm", "|new and|", "|small group.|"], [(0, 6)]),
    ],
)
def test_a_blank_line_divides_lines_that_fill_every_column_on_both_sides(texts, rows):
    lines = [TextLine(y, tuple(text.split("|"))) for y, text in enumerate(texts) if text]
    assert group_into_rows(lines, lambda _text: False) == rows
