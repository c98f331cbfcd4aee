"""Colour alone makes no RAG table: something must say that the colours rate its rows."""

import pytest

from tests.extractors.rag_tables.builders import heading, paragraph, read_tables, status_findings, tables

SHARES = "Ward,Households,Share without a car; Quay,1210,#R 41%; Mill,980,#A 22%; Castle,1400,#G 8%; Fen,760,#G 9%"
SWATCHES = "!Dig the pond,#G; Sow the lawn,#R; Mow the verge,#G"


def count_rows(*items, title=None):
    return sum(len(table.rows) for table in read_tables(*items, title=title)[0])


@pytest.mark.parametrize(
    "printed",
    [
        SHARES,
        SWATCHES,
        "Junction,Queue in metres,Notes; Quay,#R 410,Near the school; Mill,#G 20,One way; Fen,#A 90,Signals",
        "Town,2029,2030,2031; Quay,#R 41,#A 30,#G 12; Mill,#G 11,#G 14,#A 29; Fen,#A 27,#A 28,#R 44",
    ],
)
def test_colours_that_nothing_explains_give_a_note_and_no_rows(printed):
    items = [heading("Flood Risk Assessment"), paragraph("The target was set in May."), *tables(printed)]
    assert count_rows(*items) == 0
    (note,) = status_findings(*items)
    assert (note.code, note.severity) == ("table-not-rated", "info")
    assert "nothing says that its colours are ratings" in note.message


@pytest.mark.parametrize(
    "printed",
    [
        "Ward,Share,RAG; Quay,41%,#R; Mill,8%,#G; Fen,22%,#A",
        "Ward,Share,Overall; Quay,41%,#R; Mill,8%,#G; Fen,22%,#A",
        "Ward,Position; Quay,#R Off track; Mill,#G On track; Fen,#G On track",
        "Ward,Position; Quay,@disc:R; Mill,@disc:G; Fen,@disc:G",
        "Ward,Finding; Quay,#R Limited; Mill,#G Substantial; Fen,#G Substantial",
        "Ward,Target,Share; Quay,10%,#R 41%; Mill,10%,#G 8%; Fen,10%,#A 12%",
        "Ward,Owner,Share; Quay,Ann Ash,#R 41%; Mill,Bo Elm,#G 8%; Fen,Bo Elm,#A 12%",
        "Risk and its causes,Exposure; Flood,#R 20; Fire,#G 3; Fraud,#G 4",
        "Measure,Share; Berths let,#R 41%; Lamps lit,#G 98%; Dues paid,#G 97%",
        "Objective,Q2; Dig the pond,#R; Sow the lawn,#G; Mow the verge,#G",
        "Area,Controls,Total; Flood,Sandbags are kept,#R 20; Fire,Drills are held,#G 3; Fraud,Two must sign,#G 4",
        "Hazard,Exposure; Flood,#R 20; Fire,#G 3; Fraud,#G 4",
        "Site,Score; Quay,#G A; Mill,#G B; Pit,#R E",
        "Duty,Kept?; Drills,#G; Alarms,#R; Signs,#G",
        "Ward,Position,Comments; Quay,#R,No start was made; Mill,#G,The work is done; Fen,#G,It opens in May",
        "Site,Cost,Time; Pier,#R,#G; Pool,#G,#A; Hall,#G,#G",
    ],
)
def test_a_table_explains_its_own_colours(printed):
    assert count_rows(*tables(printed)) == 3


@pytest.mark.parametrize(
    "above",
    [
        heading("Harbour Scorecard"),
        heading("Results for Quarter 2"),
        paragraph("The table shows each ward against its target."),
        heading("Table 2: Wards rated by their share"),
        paragraph("Each ward is rated against the goal for the year."),
        paragraph("Key: Red = off target, Green = on target"),
    ],
)
def test_the_paper_explains_the_colours(above):
    assert count_rows(above, *tables(SHARES)) == 4


def test_a_score_in_figures_is_no_status():
    assert count_rows(*tables("Ward,Deprivation score; Quay,#R 41.2; Mill,#A 22.9; Castle,#G 8.4; Fen,#G 9.1")) == 0


def test_the_title_of_the_paper_explains_the_colours():
    assert count_rows(heading("Transport"), *tables(SHARES), title="Quarterly Performance Report") == 4


def test_only_a_table_without_a_header_continues_one_that_is_explained():
    rated = tables("Ref,Action,Lead,RAG; A1,Dredge,Ann Ash,Red; A2,Paint,Bo Elm,Green")
    between = paragraph("The other work is as follows.")
    assert count_rows(*rated, between, *tables(SWATCHES)) == 2 + 3
    assert count_rows(*rated, between, *tables(SHARES)) == 2


@pytest.mark.parametrize(
    "printed",
    [
        "Measure,Share; Berths let,#G 41%; Lamps lit,#G 98%; Dues paid,#G 97%",
        "Ward,Position; Quay,@disc:G; Mill,@disc:G; Fen,@disc:G",
        "Ward,Position,Comments; Quay,#R,It is by the sea; Mill,#R,It is on a hill; Fen,#R,It is flat",
    ],
)
def test_a_weak_sign_needs_colours_that_look_like_traffic_lights(printed):
    assert count_rows(*tables(printed)) == 0


@pytest.mark.parametrize(
    "printed",
    [
        "Ward,RAG; Quay,#G; Mill,#G; Fen,#G",
        "Action,Lead,Q2; Dig the pond,Ann Ash,#G; Sow the lawn,Bo Elm,#G; Mow the verge,Bo Elm,#G",
        "Ward,Position; Quay,#G On track; Mill,#G On track; Fen,#G On track",
    ],
)
def test_a_strong_sign_is_enough_for_one_colour(printed):
    assert count_rows(*tables(printed)) == 3


@pytest.mark.parametrize("colour", ["G", "A"])
def test_a_shaded_column_of_names_rates_nothing(colour):
    rows = (f"#{colour} {name},Cllr Ash,Monthly" for name in ("Footpaths", "Allotments", "Events", "Cemetery"))
    assert count_rows(*tables("; ".join(["Group,Lead,Meets", *rows]))) == 0
