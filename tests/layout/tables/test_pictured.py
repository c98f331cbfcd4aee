"""The rows and columns of a pasted picture of a table."""

import re

import pytest

from agendaparse.document import Box, Table
from agendaparse.extractors.common.printed_tables import read_printed
from tests.layout.build import layout_pages, page, rule, run, texts, vertical_rule

LEFT, TOP, PITCH, CHARACTER = 60, 200, 14, 5


def laid_out(printed, vertical=()):
    """Lay out typed lines as a picture. A line of "=" is a rule, and a line of "." makes the next line closer."""
    runs, shapes, y = [], list(vertical), TOP
    for line in printed.strip("\n").split("\n"):
        if line.startswith("="):
            shapes.append(rule(LEFT - 2, LEFT + CHARACTER * len(line), y - 10))
        elif line == ".":
            y -= 3
        else:
            for text in re.finditer(r"\S+(?: \S+)*", line):
                runs.append(run(text[0], LEFT + CHARACTER * text.start(), y, size=10, from_picture=True))
            y += PITCH
    pictured = page(runs, shapes=shapes)
    pictured.pictured_tables = [Box(LEFT - 5, TOP - 15, 500, y)]
    return layout_pages(pictured)[0]


def tables(printed, vertical=()):
    found = (read_printed(item) for item in laid_out(printed, vertical).items if isinstance(item, Table))
    return [["|".join(row) for row in (table.columns, *table.rows)] for table in found]


SECTIONS = """
              2030/31   2031/32
              £m        £m

===============================
Base          239       265
===============================

Changes
===============================
Savings       (5)
Growth        -         -
===============================
"""
WRAPPED = """
Service        Cost   Posts
Parks and
open spaces    12     3
Ferry          40     9
Pier           15     2
Harbour        31     4
.
Office
Lido
.
Cafe           7      1
"""
GROUPS = """
          Spending so far
Fund      Plan      Actual            Left
Roof      900       850               50
Hall      400       100               300
"""
SIGNS = """
Site       Rent
Fen        £    2,160
Mill       £      395
"""
TWO_TABLES = """
Revenue   2030/31   2031/32
Pay       12        14
Rent      3         4

Capital   2032/33   2033/34
Pier      700       50
Wall      20        0
"""
WORDS_IN_A_ROW = """
Pitch     Adult   Child
Bowls     4.50    2.25
Chess     Free    Free
Golf      9.00    4.50
"""


@pytest.mark.parametrize(
    ("printed", "expected"),
    [
        (SECTIONS, [["|2030/31 £m|2031/32 £m", "Base|239|265", "Changes||", "Savings|(5)|", "Growth|-|-"]]),
        (
            WRAPPED,
            [
                [
                    *("Service|Cost|Posts", "Parks and open spaces|12|3", "Ferry|40|9", "Pier|15|2"),
                    *("Harbour Office|31|4", "Lido Cafe|7|1"),
                ]
            ],
        ),
        (GROUPS, [["Fund|Spending so far Plan|Spending so far Actual|Left", "Roof|900|850|50", "Hall|400|100|300"]]),
        (SIGNS, [["Site|Rent", "Fen|£ 2,160", "Mill|£ 395"]]),
        (
            TWO_TABLES,
            [
                ["Revenue|2030/31|2031/32", "Pay|12|14", "Rent|3|4"],
                ["Capital|2032/33|2033/34", "Pier|700|50", "Wall|20|0"],
            ],
        ),
        (WORDS_IN_A_ROW, [["Pitch|Adult|Child", "Bowls|4.50|2.25", "Chess|Free|Free", "Golf|9.00|4.50"]]),
    ],
    ids=["sections", "wrapped labels", "a group of columns", "signs", "two tables", "words in a row"],
)
def test_rows_and_columns(printed, expected):
    assert tables(printed) == expected


def test_a_title_is_the_tables_and_a_note_stays_on_the_page():
    layout = laid_out("Table 4: Pitches" + WORDS_IN_A_ROW + "Source: the harbour office")
    assert read_printed(layout.items[0]).title == "Table 4: Pitches"
    assert texts(layout) == ["Source: the harbour office"]


def test_a_whole_grid_keeps_its_merged_cells():
    walls = [vertical_rule(LEFT + x, TOP - 10, TOP + 32) for x in (-2, 38, 88, 125)]
    walls.append(rule(LEFT + 38, LEFT + 125, TOP + 18))
    line = "=" * 25
    printed = f"{line}\nWard    Site      Plots\n{line}\nEast    Fen       48\n        Mill      31\n{line}"
    assert tables(printed, walls) == [["Ward|Site|Plots", "East|Fen|48", "East|Mill|31"]]


def test_numbered_paragraphs_are_no_table():
    assert tables("1.1   That the pier be let.\n1.2   That the wall be mended.\n1.3   That the lido be opened.") == []
