"""Matrices, charts and maps give a note and no RAG rows. Tables that only resemble them keep their rows."""

import pytest

import agendaparse
from agendaparse.document import Box
from tests.extractors.rag_tables.builders import (
    COLOURS,
    disc,
    heading,
    paragraph,
    read_one,
    read_tables,
    status_findings,
    tables,
)

LEGEND = "!Yachts,@disc:R; Ferries,@disc:G; Barges,@disc:G; Tugs,@disc:A"


def assert_only_noted(printed, reason):
    assert not read_tables(*printed)[0]
    (note,) = status_findings(*printed)
    assert note.code == "table-not-rated"
    assert reason in note.message


@pytest.mark.parametrize(
    "printed",
    [
        "Policy,Jobs,Health,Soil,Air quality; Quay,#G ↑,#G ↑,#G ↑,#B ↕; Mill,#G ↑,#R ↓,#G ↑,#G ↑",
        "Policy,Jobs,Soil,Noise; Quay,#G Yes,#R No,#G Yes; Mill,#G Yes,#G Yes,#G Yes",
        "Policy,Jobs,Health; Quay,+,#G ++; Mill,0,#R -",
        "Site,Access,Health; Quay,Green,Red; Mill,Green,Amber",
        "Site,Cost,Quality; Quay,#G,#R; Mill,#A,#G",
        "Route,Cost,Timescale,Safety,Wildlife; Quay,#G,#R,#G,#A; Mill,#A,#G,#R,#G",
        "Option,Cost,Deliverability,Risk; Lease,#G,#R,#G; Sell,#A,#G,#R",
        "Test,Option A,Option B; Access,#G Good,#R Poor; Noise,#G Good,#G Good",
        "Proposal,Cost,Time; Option 1,#G,#R; Do nothing,#A,#G",
        "Ward,Overall,Income,Crime,Homes; Quay,#R 310,#R 220,#A 900,#R 150; Mill,#A 870,#A 930,#A 990,#R 400",
    ],
)
def test_matrices(printed):
    assert_only_noted(tables(printed), "several subjects")


def test_a_matrix_is_not_read_like_a_neighbour_with_its_headers():
    header = "Policy,Jobs,Health,Soil,Air"
    first, second = tables(f"{header}; Quay,,#G,,; Mill,,#R,, // {header}; Pit,#G,#G,#A,#G; Farm,#R,#A,#G,#G")
    assert [row.title for row in read_one(first, paragraph("Others follow."), second).rows] == ["Quay", "Mill"]


@pytest.mark.parametrize(
    "printed",
    [
        "!80%,#R,Yachts; 60%,#G,Ferries; 40%,#G,Barges; 20%,#A,Tugs",
        "!7% 6%,#R,Yachts; 5%,#G,Ferries; 4%,#G,Barges; 3%,#A,Tugs",
        "!Yachts,#R,; Ferries,#G,; Barges,#G,; Tugs,#A,; 0,50,100",
    ],
)
def test_an_axis_shows_a_chart(printed):
    assert_only_noted(tables(printed), "a chart")


def test_shapes_of_unequal_size_are_bars():
    (chart,) = tables(LEGEND)
    chart.rows[0][1].drawings[0].box = Box(0, 0, 60, 10)
    assert_only_noted([chart], "a chart")


def test_the_legend_beside_a_map():
    (sheet,) = tables("!Harbour,Yachts,@disc:R; ^,Ferries,@disc:G; ^,Barges,@disc:G; ^,Tugs,@disc:A")
    sheet.cells[0].drawings = [disc(COLOURS["B"])] * 200
    assert_only_noted([sheet], "a map")


def test_a_few_bare_colours_give_no_rows():
    assert not read_tables(*tables("!Yachts,#R; Ferries,#G; Barges,#G; Tugs,; ,Berths; Punts,; Skiffs,"))[0]


@pytest.mark.parametrize(
    "printed",
    [
        LEGEND,
        "!1,Yachts,#R,Two were sold; ,Motor boats,<,<; 2,Ferries,#G,All sail; ,Work boats,<,<; 3,Tugs,#A,One leaks",
        "!Yachts,#R; Ferries,#G; Barges,#G; Tugs,; Punts,; Skiffs,",
        "Site,Condition,Insured; Yachts,Red,Green; Tugs,Green,Green; Punts,Amber,Green; Skiffs,Green,Green",
        "Site,Before,After; Yachts,#R,#R; Tugs,#A,#G",
        "Indicator,North,South,East,West,Total; Yachts,#R 1%,#G 9%,#R 1%,#A 5%,#R 3%; "
        "Tugs,#G 9%,#A 5%,#G 9%,#G 9%,#G 8%",
        "Indicator,Result,Region,England; Yachts,#R 40%,+,-; Tugs,#G 90%,0,+",
        "Audit,High,Medium,Low,Opinion; Yachts,#R 3,#A 2,#G 1,#R; Tugs,#R 0,#A 1,#G 4,#G",
        "Audit,Design,Use,Assurance; Yachts,Green,Green,Red; Tugs,Green,Green,Green",
        "Action,Cost,Staff,Benefit,Update; Yachts,#R High,#G Low,#G High,Red; Tugs,#G Low,#R High,#R Low,Green",
        f"{LEGEND}; Punts,-; Skiffs,-",
        "!4,Yachts,#R; 3,Ferries,#G; 2,Barges,#G; 1,Tugs,#A",
        "!80%,Yachts,#R Red; 60%,Ferries,#G Green; 40%,Barges,#G Green; 20%,Tugs,#A Amber",
        "Share,Fleet,View; 80%,Yachts,#R; 60%,Ferries,#G; 40%,Barges,#G; 20%,Tugs,#A",
        "Site,Jobs,Soil,Air,Noise,Overall; Yachts,#G,#A,#G,#G,#R; Tugs,#R,#G,#G,#A,#G",
        "Action,Lead,Jobs,Soil,Air,Health; Yachts,Ann Ash,#G x,,#G x,#R; Tugs,Bo Elm,,#G x,,#G",
    ],
)
def test_similar_tables_keep_their_rows(printed):
    row = read_one(heading("Progress"), *tables(printed)).rows[0]
    assert (row.title, row.status) == ("Yachts", "red")


def test_two_rival_ratings_of_sites_give_a_warning():
    printed = tables("Site,Condition,Insured; Quay,#R,#G; Mill,#G,#R; Pit,#A,#G")
    assert [found.code for found in status_findings(*printed)] == ["table-unclaimed"]


@pytest.mark.parametrize(
    ("printed", "code"),
    [
        ("!,<,Harbour,<; Moorings,<,<,; ,@disc:R,,; ,@disc:G,,; ,@disc:G,,", "table-not-rated"),
        ("!,,Harbour,; Moorings,,,; ,@disc:R,,; ,@disc:G,,; ,@disc:G,,", "table-unclaimed"),
    ],
    ids=["diagram", "regular"],
)
def test_an_irregular_grid_of_drawings_is_a_diagram(printed, code):
    assert [found.code for found in status_findings(*tables(printed))] == [code]


@pytest.mark.parametrize(
    ("low", "high", "reports"), [("310", "920", 0), ("£310", "£920", 1), ("Poor", "Good if it gets £5", 0)]
)
def test_a_lone_matrix_is_no_report_but_a_shaded_budget_is(low, high, reports):
    red, green = f'<td bgcolor="#ff0000">{low}', f'<td bgcolor="#00b050">{high}'
    html = (
        "<html><body><h1>Wards</h1><table><tr><th>Ward<th>Jobs<th>Crime<th>Homes<th>Parks"
        f"<tr><td>Quay{red}{green}{red}{green}<tr><td>Mill{green}{red}{green}{red}</table></body></html>"
    )
    pack = agendaparse.parse(html.encode())
    assert (len(pack.reports), len(pack.rag_tables)) == (reports, 0)
    (table,) = (block.table for block in pack.sections[0].blocks if block.table)
    assert table.colours
