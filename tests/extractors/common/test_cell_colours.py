"""Which fills and marks are kept in `Table.colours`."""

import pytest

from agendaparse.extractors.common.context import Context
from agendaparse.extractors.common.printed_tables import read_printed
from agendaparse.extractors.section_text import build_blocks
from tests.extractors.rag_tables.builders import paper, table


def rows_of(row, count):
    return "; ".join([row] * count)


CASES = {  # the rows, and their colours
    "fills": ("Pier,#G,#r; Pool,#purple,#A Late", "- green red; - purple amber"),
    "a mark on a fill": ("Pier,#silver @disc:G,1; Pool,@disc:R,2", "- green -; - red -"),
    "equal ratings": ("IT,#G Met,#G Met; HR,#G Met,#R Missed", "- green green; - green red"),
    "grey among colours": ("Pier,#G,#grey; Pool,#grey,1", "- green -; - grey -"),
    "a colour in a band": ("Pier,1,#R; #pale Pool,#pale 2,#G", "- - red; - - green"),
    "whole rows": ("#g Pier,#g 1,#g 2; #r Pool,#r 1,#r 2", "green green green; red red red"),
    "a row without text": ("#G,#A,#R", "green amber red"),
    "bands": ("Pier,1,2; #g Pool,#g 1,#g 2; Hall,1,2; #g Park,#g 1,#g 2", ""),
    "a heading and a total": ("#B Works; Pier,1,2; #A **Total**,#A **1**,#A **2**", ""),
    "shaded columns": ("#G Pier,1,#pale 2; #G Pool,1,#pale 2", ""),
    "a tint for each column": (rows_of("Pier,#g 1,#r 2", 5), ""),
    "too few rows for that": (rows_of("Pier,#g 1,#r 2", 2), rows_of("- green red", 2)),
    "strong fills in each column": (rows_of("Pier,#G 1,#R 2", 5), rows_of("- green red", 5)),
    "tints with a status": (rows_of("Pier,#g 1,#r 2", 5) + "; Pool,#g Met,#r 2", rows_of("- green red", 6)),
    "tints without figures": (rows_of("Pier,#g Soon,#r Dear", 5), rows_of("- green red", 5)),
    "tints that vary in a column": (
        rows_of("Pier,#g 1,#r 2", 5) + "; Pool,#r 1,#r 2",
        rows_of("- green red", 5) + "; - red red",
    ),
    "tints in some rows of a column": (
        f"{rows_of('Pier,1,#r 2', 5)}; {rows_of('Pool,1,2', 5)}",
        f"{rows_of('- - red', 5)}; {rows_of('- - -', 5)}",
    ),
    "a tint for each total": ("#pale Fees,#pale 1,#pale 2; #g Rents,#g 1,#g 2; #a Tolls,#a 1,#a 2", ""),
    "a rating beside such totals": (
        "#pale Fees,#pale 1,#pale 2; Rents,1,#g 2; Tolls,1,#r 2",
        "- - -; - - green; - - red",
    ),
    "a dark fill for each department": ("#brown Parks,#a Pier,1; #olive Roads,#g Pool,2", ""),
    "ratings beside those": ("#brown Parks,1,#g 1; #olive Roads,1,#r 2", "amber - green; green - red"),
    "dark ratings": ("Pier,1,#brown 9; Pool,1,#olive 2", "- - amber; - - green"),
}


@pytest.mark.parametrize(("rows", "expected"), CASES.values(), ids=CASES)
def test_colours_are_kept_and_shading_is_not(rows, expected):
    text = read_printed(table(["#G Scheme", "#G Time", "#G Cost"], *(row.split(",") for row in rows.split("; "))))
    assert "; ".join(" ".join(name or "-" for name in row) for row in text.colours) == expected


def test_a_column_with_only_colours_stays_in_the_text_of_a_section():
    (block,) = build_blocks(paper(table(["Pier", "", "#G"], ["Pool", "", "#R"], header=False)), Context({}, {}))
    assert block.table.rows == (("Pier", ""), ("Pool", ""))
    assert block.table.colours == ((None, "green"), (None, "red"))


def test_a_stripe_in_one_colour_is_not_a_column():
    text = read_printed(table(["Scheme", "", "Cost"], ["Pier", "#G", "1"], ["Pool", "#G", "2"]))
    assert (text.columns, text.colours) == (("Scheme", "Cost"), ())
