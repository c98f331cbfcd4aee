"""A palette that follows a table's structure gives no colours, and ratings keep theirs."""

import pytest

from agendaparse.extractors.common.printed_tables import read_printed
from tests.extractors.rag_tables.builders import table

YEARS = "Fund,#pale 2031/32,#lilac 2032/33,#g 2033/34,#r 2034/35"
TINTED = "Pier,#pale 1,#lilac 2,#g 3,#r 4"
QUARTERS = "Measure,Q1,Q2,Q3"
PARKS = "#brown Parks,#a Pier,1"
ROADS = "#olive Roads,#g Bypass,2"
HOMES = "#teal Homes,#pale Flats,3"


def total(fill):
    return f"**Total**,#{fill} **1**,#{fill} **2**,#{fill} **3**"


PALETTES = {
    "a tint for each year": [YEARS, TINTED, TINTED],
    "a heading among those rows": [YEARS, TINTED, TINTED, "Capital,,,,", TINTED],
    "a header over two such columns": [f"{YEARS},<", *[f"{TINTED},#r 5"] * 2],
    "a fill for each department": ["Directorate,Scheme,Cost", PARKS, ROADS, HOMES],
    "a tint for each total": [QUARTERS, "Fees,1,2,3", total("pale"), total("g"), total("a")],
}
RATINGS = {
    "strong fills under the years": [YEARS, *[TINTED.replace("#g", "#G")] * 2],
    "a status under a year": [YEARS, TINTED, TINTED.replace("#g 3", "#g On track")],
    "tints that vary in a column": [YEARS, TINTED, TINTED, TINTED, TINTED.replace("#g", "#r")],
    "tints in some rows of a column": [YEARS, TINTED, TINTED.replace("#g ", "")],
    "tints that the header lacks": ["Measure,#pale Target,#lilac Average,Q1,Q2", TINTED, TINTED],
    "counts of each status": ["Service,#pale Complete,#lilac Paused,#g Green,#r Red", TINTED, TINTED],
    "counts of each level, and their total": ["Area,#r Big,#g Small,#pale All", *["Parks,#r 1,#g 2,#pale 3"] * 5],
    "targets that are nearly all met": ["Measure,Target,Actual", *["Bins,90%,#g 95%"] * 6, "Calls,90%,"],
    "dark ratings in words of their own": [
        "Scheme,Outlook",
        "Pier,#brown Shaky",
        "Pool,#olive Sound",
        "Hall,#teal Off",
    ],
    "departments in the hues of grades": ["Directorate,Scheme,Cost", PARKS, ROADS],
    "departments in pale ratings": ["Directorate,Spend,Cost", "#r Parks,1,1", "#g Roads,2,2", "#pale Homes,3,3"],
    "dark ratings beside departments": [
        "Directorate,Scheme,Cost",
        "#teal Homes,#brown Flats,1",
        "#teal Roads,#olive Bypass,2",
    ],
    "a rating beside a department": ["Directorate,Scheme,Cost", PARKS, "#olive Roads,Bypass,#r 2", HOMES],
    "rows that are rated alike all year": [QUARTERS, *(f"Bins,#{c} 1,#{c} 2,#{c} 3" for c in ("g", "r", "pale"))],
    "a rating above tinted totals": [QUARTERS, "Fees,1,2,#r 3", total("pale"), total("g")],
    "a rating in a bold row": [QUARTERS, "Fees,1,2,3", total("pale"), "**Net**,**1**,#g **2**,#r **3**"],
    "totals in the hues of grades": [QUARTERS, "Fees,1,2,3", total("g"), total("r")],
    "totals that share a rating": [QUARTERS, "Fees,1,2,3", total("g"), total("r"), total("g"), total("pale")],
}


def colours_in(rows):
    return {name for row in read_printed(table(*(row.split(",") for row in rows))).colours for name in row}


@pytest.mark.parametrize("rows", PALETTES.values(), ids=PALETTES)
def test_a_palette_gives_no_colours(rows):
    assert colours_in(rows) == set()


@pytest.mark.parametrize("rows", RATINGS.values(), ids=RATINGS)
def test_ratings_keep_their_colours(rows):
    assert colours_in(rows) & {"red", "amber", "green"}
