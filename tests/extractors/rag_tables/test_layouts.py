"""Scorecards, trackers and risk registers in the layouts that reporting tools and spreadsheets produce."""

import pytest

from agendaparse.document import Box, Style
from agendaparse.extractors.rag_tables.label import cell_roles, has_rag_table
from tests.extractors.rag_tables.builders import COLOURS, heading, paper, paragraph, read_one, read_tables
from tests.extractors.rag_tables.row_fields import fields, rows

NAMING = {
    "a repeated column is a group": (
        ["Key action area ; Milestone ; RAG", "Homes ; Let the flats ; G", "Homes ; Sell the yard ; R"],
        [(None, "Homes", "Let the flats"), (None, "Homes", "Sell the yard")],
    ),
    "a group printed once": (
        ["Outcome ; Measure ; RAG", "Safe streets ; Lamps lit ; G", " ; Bins emptied ; R"],
        [(None, "Safe streets", "Lamps lit"), (None, "Safe streets", "Bins emptied")],
    ),
    "unheaded row numbers": (
        [" ; Indicator ; RAG", "1. ; Lamps lit ; G", "2. ; Bins emptied ; R"],
        [("1", None, "Lamps lit"), ("2", None, "Bins emptied")],
    ),
    "codes under a title header": (
        ["KPI ; Short name ; Status", "ENV 01a ; Lamps lit ; Green", "H&S-2 ; Bins emptied ; Red"],
        [("ENV 01a", None, "Lamps lit"), ("H&S-2", None, "Bins emptied")],
    ),
    "titles under a reference header": (
        ["Item ; Owner ; RAG", "New depot ; Ann Roe ; G", "Pool roof ; Bo Lee ; R"],
        [(None, None, "New depot"), (None, None, "Pool roof")],
    ),
    "a category before the risk": (
        ["Risk ID ; Risk category ; Risk title ; Cause ; Current score", "R1 ; Money ; Grant ends ; Policy ; #R 20"],
        [("R1", "Money", "Grant ends")],
    ),
    "a narrative that names the saving": (
        ["Saving no. ; Saving narrative ; RAG", "S1 ; Close the annexe ; #G", "S2 ; Share the vans ; #R"],
        [("S1", None, "Close the annexe"), ("S2", None, "Share the vans")],
    ),
    "numbers that restart in each group": (
        ["Action ; RAG", "Parks", "1) Mow less ; G", "2) Plant oaks ; A", "Roads", "1) Fill holes ; R"],
        [("1", "Parks", "Mow less"), ("2", "Parks", "Plant oaks"), ("1", "Roads", "Fill holes")],
    ),
    "the type and unit before the measure": (
        ["Indicator type ; Unit of measure ; Measure ; RAG", "Outcome ; Days ; Relet time ; G"],
        [(None, None, "Relet time")],
    ),
}


@pytest.mark.parametrize(("lines", "expected"), NAMING.values(), ids=NAMING)
def test_reference_group_and_title(lines, expected):
    assert fields(read_one(rows(*lines)), "ref group title") == expected


# Header, row, then: status, previous status, actual, previous, target, tolerance.
RESULTS = {
    "latest period first": (
        "Measure ; Q2 actual ; Q2 RAG ; Q1 actual ; Q1 RAG ; Target", "Calls ; 91% ; G ; 80% ; R ; 90%",
        ("green", "red", "91%", "80%", "90%", None),
    ),
    "quarters across a year end": (
        "Measure ; Target ; Q3 ; Q4 ; Q1", "Calls ; 90% ; 70% (Red) ; 88% (Amber) ; 93% (Green)",
        ("green", "amber", "93%", "88%", "90%", None),
    ),
    "a rating after each period": (
        "Measure ; Q1 ; RAG ; Q2 ; RAG ; Q3 ; RAG", "Calls ; 80% ; R ; 91% ; G ; - ; ",
        ("green", "red", "91%", "80%", None, None),
    ),
    "months with their years": (
        "Measure ; Mar-32 ; Dec-31 ; Target ; Status", "Calls ; 91% ; 80% ; 90% ; On track",
        ("green", None, "91%", "80%", "90%", None),
    ),
    "the quarter's target before the year's": (
        "Measure ; 2031/32 target ; Q2 2031/32 target ; Q2 2031/32 result ; 2030/31 outturn ; RAG",
        "Homes ; 400 ; 200 ; 180 ; 390 ; A", ("amber", None, "180", "390", "200", None),
    ),
    "this year's target before next year's": (
        "Measure ; Target 2032/33 ; Target 2031/32 ; Sept 2031 ; RAG", "Homes ; 500 ; 400 ; 180 ; A",
        ("amber", None, "180", None, "400", None),
    ),
    "a benchmark is not the result": (
        "Measure ; Good performance is ; Actual ; London average performance ; Target ; RAG",
        "Tax ; High ; 96% ; 94% ; 95% ; G", ("green", None, "96%", None, "95%", None),
    ),
    "last year's result before this year's": (
        "Measure ; Same period last year ; Previous quarter ; Current value ; Current target ; Status",
        "Tax ; 90% ; #A 94% ; 96% ; 95% ; OK", ("green", None, "96%", "94%", "95%", None),
    ),
    "a floor beside the target": (
        "Measure ; Target ; Latest ; RAG", "Tax ; 95%, Floor: 90% ; 96% ; G",
        ("green", None, "96%", None, "95%", "90%"),
    ),
    "a tolerance in brackets": (
        "Measure ; Target ; Latest ; RAG", "Tax ; 95% (+/- 2%) ; 96% ; G",
        ("green", None, "96%", None, "95%", "+/- 2%"),
    ),
    "a floor named in the header": (
        "Measure ; Target (floor) ; Latest ; RAG", "Tax ; 95% (90%) ; 96% ; G",
        ("green", None, "96%", None, "95%", "90%"),
    ),
    "a threshold column": (
        "Measure ; Amber threshold ; Target ; Result", "Tax ; 90% ; 95% ; #A 92% AMBER",
        ("amber", None, "92%", None, "95%", "90%"),
    ),
    "the RAG column before a progress status": (
        "Action ; Status ; Forecast RAG ; RAG", "Dig ; Overdue ; G ; A", ("amber", None, None, None, None, None),
    ),
    "the risk's score, not its impact": (
        "Risk ; Impact score ; Current score ; Target score", "Flood ; #R 5 ; #A 10 ; #G 4",
        ("amber", None, None, None, "4", None),
    ),
    "now and last": (
        "Project ; RAG now ; RAG last", "Pool ; G ; A", ("green", "amber", None, None, None, None),
    ),
    "ratings under periods alone": (
        "Project ; Quarter 1 ; Quarter 2", "Pool ; Green ; Amber", ("amber", "green", None, None, None, None),
    ),
}  # fmt: skip


@pytest.mark.parametrize(("header", "row", "expected"), RESULTS.values(), ids=RESULTS)
def test_status_and_values(header, row, expected):
    assert fields(read_one(rows(header, row)), "status previous_status actual previous target tolerance") == [expected]


def test_history_holds_every_period():
    found = read_one(
        rows(
            "Measure ; June 2031 ; < ; September 2031 ; < ; <",
            "^ ; Actual ; Status ; Actual ; Target ; Status",
            "Calls ; 81% ; Red ; 92% ; 90% ; Green",
        )
    )
    history = [(one.period, one.actual, one.target, one.status) for one in found.rows[0].history]
    assert history == [("June 2031", "81%", None, "red"), ("September 2031", "92%", "90%", "green")]
    assert found.period == "September 2031"


@pytest.mark.parametrize(
    "key",
    [
        paragraph("Key: ★ Better than target ● Within 5% of target ▲ More than 5% below target"),
        rows("★ ; Target met", "● ; Just short of it", "▲ ; Target has not been met", header=False),
        rows("★ ; ● ; ▲", "On target ; Near target ; Off target", header=False),
    ],
)
def test_symbols_defined_by_the_key_are_statuses_not_directions(key):
    found = read_one(key, rows("Measure ; Status", "Calls ; ★", "Bins ; ●", "Rents ; ▲"))
    assert fields(found, "status status_source direction") == [(s, "icon", None) for s in ("green", "amber", "red")]


def test_words_and_colours_are_defined_by_the_key():
    key = rows("#A Under control ; Late, but it will recover", "#G On time ; As planned", "#B ; Complete", header=False)
    found = read_one(key, heading("Plan"), rows("Action ; Status", "Dig ; Under control", "Mow ; #B", "Sow ; On time"))
    assert [row.status for row in found.rows] == ["amber", "complete", "green"]


def test_a_key_in_prose():
    key = paragraph("A green star means above target, a blue circle means within tolerance of target.")
    found = read_one(key, rows("Measure ; Status", "Calls ; @disc:G", "Bins ; @disc:B"))
    assert [row.status for row in found.rows] == ["green", "amber"]


def test_a_green_arrow_is_an_improvement_whichever_way_it_points():
    source = rows("Measure ; RAG ; Trend", "Bins missed ; R ; ↓", "Days lost ; G ; ↑", "Rent paid ; G ; ↑")
    for cell, colour in zip([c for c in source.cells if c.column == 2 and c.row], "GRG", strict=True):
        cell.blocks[0].style = Style("Arial", 10.0, False, False, COLOURS[colour])
    assert [row.direction for row in read_one(source).rows] == ["improving", "worsening", "improving"]


def test_the_short_term_trend_is_the_direction():
    found = read_one(rows("Measure ; Status ; Long trend ; Short trend", "Calls ; Alert ; ↑ ; ↓"))
    assert found.rows[0].direction == "worsening"


def test_a_reducing_risk_is_improving():
    found = read_one(rows("Risk ; RAG ; Trend", "Flood ; R ; Reducing", "Fire ; A ; Increasing"))
    assert [row.direction for row in found.rows] == ["improving", "worsening"]


def test_commentary_under_each_row():
    found = read_one(
        rows(
            "Ref ; Measure ; Target ; RAG",
            "1 ; Calls ; 90% ; R",
            "Comment: Two posts were vacant. ; < ; < ; <",
            "2 ; Bins ; 5 ; G",
        )
    )
    assert fields(found, "group commentary") == [(None, "Comment: Two posts were vacant."), (None, None)]


def test_grid_rows_under_one_title_are_one_row():
    found = read_one(
        rows("Risk ; Controls ; RAG", "Flood ; Clear drains ; #R", "^ ; Buy pumps ; ^", "Fire ; Test alarms ; #G")
    )
    assert fields(found, "title commentary") == [("Flood", "Clear drains Buy pumps"), ("Fire", "Test alarms")]


def test_a_header_below_title_rows():
    lines = ["Savings tracker", "Prepared by ; Finance ; ", " ; ; ", "Ref ; Proposal ; RAG", "S1 ; Share vans ; #G"]
    assert fields(read_one(rows(*lines, header=False)), "ref title status") == [("S1", "Share vans", "green")]


def test_a_part_without_a_header_keeps_the_columns():
    first = rows("Ref ; Action ; Lead ; RAG", "1 ; Dig ; Ann ; #G", page=1)
    second = rows("2 ; Mow ; Bo ; #R", header=False, page=2)
    third = rows("3 ; Sow ; Cy ; #A", header=False, page=3)
    found = read_one(first, second, heading("Parks"), third)
    assert fields(found, "group lead status") == [(None, "Ann", "green"), (None, "Bo", "red"), ("Parks", "Cy", "amber")]


def placed(source, *edges):
    for cell in source.cells:
        cell.box = Box(edges[cell.column], 0, edges[cell.column + 1], 10)
    source.box = Box(edges[0], 0, edges[-1], 10)
    return source


def test_a_part_that_lost_a_column_is_aligned_by_position():
    first = placed(
        rows("Ref ; Action ; Partners ; Lead ; RAG", "1 ; Dig ; Scouts ; Ann ; #G"), 0, 40, 200, 300, 400, 450
    )
    second = placed(rows("2 ; Mow ; Bo ; #R", header=False), 0, 40, 300, 400, 450)
    assert fields(read_one(first, second), "partners lead status") == [("Scouts", "Ann", "green"), (None, "Bo", "red")]


@pytest.mark.parametrize(
    ("name", "expected"),
    [("Ann", [("Ann", None, "red")]), ("Scouts", [(None, "Scouts", "red")]), ("Bo", [])],
)
def test_a_part_that_lost_a_column_and_has_other_widths_is_aligned_by_its_words(name, expected):
    first = rows("Ref ; Action ; Lead ; Partners ; RAG ; Progress", "1 ; Dig ; Ann ; Scouts ; #G ; Begun")
    second = rows(f"2 ; Dig again ; {name} ; #R ; Late", header=False)
    found = read_one(placed(first, 0, 40, 200, 260, 340, 380, 500), placed(second, 0, 20, 120, 250, 280, 500))
    assert fields(found, "lead partners status")[1:] == expected


def test_a_form_for_each_action():
    def form(ref, action, status):
        lines = [f"Ref ; {ref}", f"Action ; {action}", "Lead officer ; Ann Roe", f"RAG status ; {status}"]
        return rows(*lines, header=False)

    found = read_one(heading("Plan"), form("A1", "Dig the pond", "#G"), form("A2", "Mow less", "Amber"))
    assert fields(found, "ref title status") == [("A1", "Dig the pond", "green"), ("A2", "Mow less", "amber")]


def test_a_form_for_each_risk():
    lines = ["Risk owner ; Ann Roe ; Review date ; May", "Inherent score ; #R 20 ; Current score ; #A 12"]
    found = read_one(rows("SR1 Flooding", *lines, "Existing controls ; Drains ; < ; <", header=False))
    assert fields(found, "title status lead") == [("Flooding", "amber", "Ann Roe")]


def test_the_controls_and_actions_under_a_risk_are_not_risks():
    def risk(line):
        actions = ["**Action** ; < ; **Owner** ; **Due date**", "Buy pumps ; < ; Bo Lee ; May"]
        return rows("Ref ; Risk ; Owner ; Current score", line, "Existing controls", "Drains are cleared.", *actions)

    found = read_one(risk("R1 ; Flooding ; Ann Roe ; #A 12"), risk("R2 ; Fire ; Ann Roe ; #R 20"))
    assert fields(found, "title status group commentary") == [
        ("Flooding", "amber", None, "Drains are cleared."),
        ("Fire", "red", None, "Drains are cleared."),
    ]


NOT_RATINGS = {
    "department codes": ["Type ;  ; Amount", "Pay ; #A ADU ; 1", "Fuel ; #G ENV ; 2", "Rent ; #A ADU ; 3"],
    "a colour for each department": [
        "Directorate ;  ; Scheme", "Adults ; #A ; Hostel", "Adults ; #A ; Day centre", "Roads ; #G ; Bypass",
    ],
    "a timetable": ["Task ; Q1 ; Q2 ; Q3", "Design ; #G ; #G ; #G", "Build ; #A ; #A ; #A"],
    "a tinted column": ["Measure ; Target ; Q2", "Calls ; 90% ; #g 80%", "Bins ; 5 ; #g 9"],
}  # fmt: skip


@pytest.mark.parametrize("lines", NOT_RATINGS.values(), ids=NOT_RATINGS)
def test_colours_that_are_not_ratings(lines):
    assert read_tables(rows(*lines))[0] == ()


@pytest.mark.parametrize(
    ("above", "period"),
    [
        ([heading("2031/32 Quarter 2 results")], "2031/32 Quarter 2"),
        ([heading("Quarter Two"), paragraph("This covers Q2 2031/32.")], "Q2 2031/32"),
        ([heading("Savings at Month 6 2031/32")], "Month 6 2031/32"),
        ([heading("Risk register as at 30 June 2031")], "as at 30 June 2031"),
        ([heading("Performance outturn 2031/32")], "2031/32"),
        ([heading("Delivery plan 2031/32")], None),
    ],
)
def test_period(above, period):
    assert read_one(*above, rows("Action ; RAG", "Dig ; G")).period == period


def test_detection_and_cell_roles_need_no_models():
    scorecard = rows("Measure ; RAG", "Lamps lit ; Green", "Bins emptied ; Red")
    assert has_rag_table(paper(scorecard))
    assert not has_rag_table(paper(rows("Measure ; Cost", "Lamps lit ; 12", "Bins emptied ; 40")))
    green = scorecard.rows[1][1].blocks[0]
    role = cell_roles([scorecard])[id(green)]
    assert (role.term, role.reason) == ("status", "its column is headed “RAG”")
    assert green.role is None
