"""Which fills and marks are kept in `Table.colours`."""

import pytest

from agendaparse.extractors.common.context import Context
from agendaparse.extractors.common.printed_tables import read_printed
from agendaparse.extractors.section_text import build_blocks
from tests.extractors.rag_tables.builders import paper, table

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
