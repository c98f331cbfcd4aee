"""Which tables are RAG tables."""

import pytest

from agendaparse.document import Table
from agendaparse.extractors.rag_tables.structure import read_structure
from tests.extractors.rag_tables.builders import (
    heading,
    paragraph,
    read_one,
    read_tables,
    status_findings,
    table,
    tables,
)
from tests.support.limits import known_limit

RAG_TABLES = {
    "risk scores": table(
        ["Risk", "Likelihood", "Impact", "Score"],
        ["Loss of the data centre", "4", "5", "#R 20"],
        ["Flooding", "1", "4", "#G 4"],
    ),
    "words": table(["Ref", "Action", "Status"], ["1", "Plant ten trees", "Green"], ["2", "Mend the gate", "Red"]),
    "one row": table(["Ref", "Action", "Due", "Status"], ["1", "Plant ten trees", "May", "Green"]),
    "fills": table(["Measure", "Target", "RAG"], ["Bins missed", "5", "#G"], ["Calls answered", "90%", "#R"]),
    "tints": table(["Measure", "Target", "RAG"], ["Bins missed", "5", "#g"], ["Calls answered", "90%", "#a"]),
    "letters": table(["Action", "Due", "RAG"], ["Build the pool", "May", "A"], ["Mend the roof", "June", "G"]),
    "fills without header": table(
        ["Action", "Due date", ""], ["Build it", "May", "#G"], ["Mend it", "June", "#R"], ["Sell it", "July", "#G"]
    ),
    "coloured results": table(
        ["Indicator", "Target", "Q1", "Q2"],
        ["Tax collected", "95%", "#G 96%", "#G 97%"],
        ["Calls", "90%", "#R 80%", "#A 88%"],
        ["Bins emptied", "99%", "#R 80%", "#A 98%"],
    ),
    "status first": table(["RAG", "Project", "Update"], ["#G", "Town hall", "Done"], ["#A", "Baths", "Waiting"]),
    "discs": table(["Project", "Status"], ["Roof", "@disc:G"], ["Boiler", "@disc:R"]),
    "symbols": table(["Project", "Status"], ["Roof", "🟢"], ["Boiler", "🔴"]),
    "status words": table(
        ["Recommendation", "Officer", "Due date", "Status"],
        ["Reconcile the bank", "FD", "May", "Implemented"],
        ["Review leavers", "HR", "June", "Not started"],
        ["Number the assets", "IT", "July", "In progress"],
    ),
    "status and words": table(
        ["Objective", "When", "Progress"],
        ["Open the hub in the old school", "May", "Green - on track to open in May"],
        ["Hire two wardens for the park", "June", "Amber: one hired, one to come"],
        ["Mend the path round the lake", "July", "Green - done in March"],
    ),
    "Welsh": table(["Mesur", "Statws"], ["Canran ailgylchu", "Gwyrdd"], ["Amser ateb galwadau", "Coch"]),
    "two levels": table(
        ["Indicator", "RAG", "<", "Latest"],
        ["^", "Now", "Last", "^"],
        ["Calls answered", "G", "A", "83%"],
        ["Letters", "R", "G", "1"],
    ),
}

RAG_TABLES["risks before and after controls"] = table(
    ["Ref", "Risk", "Inherent risk", "<", "Controls", "Residual risk", "<"],
    ["^", "^", "L", "Score", "^", "L", "Score"],
    ["1", "The money runs out", "4", "#R 20", "Monthly reports", "3", "#A 12"],
    ["2", "The bridge is closed", "5", "#R 25", "Yearly tests", "1", "#G 5"],
    ["3", "The clerk leaves", "3", "#A 12", "Handover notes", "3", "#A 12"],
)

RAG_TABLES["words on colours"] = table(
    ["Objective", "Where we are"],
    ["Open the hub", "#G On track"],
    ["Hire wardens", "#A Some slippage"],
    ["Sell", "#R Off track"],
    ["Dig the pond", "#G On track"],
)

RAG_TABLES["discs among columns of prose"] = table(
    ["Project", "Manager", "Current RAG", "Progress this period", "Next milestones"],
    ["Market hall", "Ann", "@disc:G", "Forty traders signed.", "Open on 3 May"],
    ["Pool", "Bo", "@disc:R", "The supplier failed.", "New tender in March"],
)

RAG_TABLES["status words under a performance header"] = table(
    ["KPI", "Year to date", "Target", "Performance"],
    ["Calls answered", "81%", "90%", "Below target"],
    ["Bins emptied", "99%", "98%", "Above target"],
    ["Rent collected", "97%", "97%", "On target"],
)

RAG_TABLES["a last column without header, each colour once"] = table(
    ["Proposal", "Saving", "Forecast", ""],
    ["Fewer agency staff", "120", "130", "#G"],
    ["Shared legal team", "80", "40", "#R"],
    ["Parking charges", "200", "185", "#A"],
)

OTHER_TABLES = {
    "key": table(
        ["#G Green", "Target met"], ["#A Amber", "Just below target"], ["#R Red", "Target missed"], header=False
    ),
    "key with heading": table(
        ["RAG", "Description"], ["Green", "On target"], ["Amber", "Slightly off"], ["Red", "Off target"]
    ),
    "key of three": table(
        ["Status", "Symbol", "Meaning"],
        ["Red", "@disc:R", "Act now"],
        ["Amber", "@disc:A", "Wait"],
        ["Green", "@disc:G", "Fine"],
    ),
    "key of statuses and arrows": table(
        ["Status", "<", "Trend", "<"],
        ["@disc:R", "Alert", "↑", "Improving"],
        ["@disc:A", "Warning", "→", "No change"],
        ["@disc:G", "OK", "↓", "Getting worse"],
    ),
    "totals": table(["Actions", "Number"], ["#G Green", "7"], ["#A Amber", "2"], ["#R Red", "0"]),
    "totals across": table(["", "#G G", "#A A", "#R R"], ["Housing", "2", "", "1"], ["Planning", "4", "2", "0"]),
    "strip of totals": table(["KPI Summary", "#G GREEN", "#A AMBER", "#R RED"], ["", "2", "", "1"]),
    "colours of directorates": table(
        ["Directorate", "", "Budget", "Forecast"],
        ["Adult care", "#B", "10.0", "11.0"],
        ["Children and schools", "#A", "9.0", "9.5"],
        ["Roads and waste", "#G", "5.0", "5.1"],
        ["Chief executive", "#R", "1.0", "1.0"],
    ),
    "coloured headings": table(["#G Housing", "#A Planning"], ["12 homes", "3 appeals"], ["4 sites", "2 sites"]),
    "coloured rows": table(
        ["Name", "Ward", "Telephone"], ["#G Ann Roe", "#G East", "#G 1"], ["#R Bo Lee", "#R West", "#R 2"]
    ),
    "options appraisal": table(
        ["Objective", "Site A", "Site B", "Site C"],
        ["Fewer cars", "#G", "#R", "#A"],
        ["More homes", "#R", "#G", "#G"],
        ["Less flooding", "#A", "#A", "#G"],
    ),
    "bins": table(["Waste", "Bin"], ["Paper and card", "Blue"], ["Garden waste", "Green"], ["All the rest", "Grey"]),
    "heat map": table(["Likelihood", "1", "2"], ["5 Certain", "#A 5", "#R 10"], ["1 Rare", "#G 1", "#G 2"]),
    "parties": table(["Party", "Seats"], ["Green", "4"], ["Labour", "7"], ["Conservative", "9"]),
    "letters of officers": table(
        ["Application", "Site", "Officer"], ["24/1", "Red Lion", "G"], ["24/2", "Green Man", "A"]
    ),
    "attendance": table(["Member", "Apr", "May"], ["Cllr Green", "A", "A"], ["Cllr Red", "A", "Y"]),
    "action log": table(
        ["Action", "Owner", "Status"], ["Write to the county", "Clerk", "Complete"], ["Buy a bench", "Chair", "Open"]
    ),
    "budget": table(["Service", "Budget", "Forecast"], ["Adults", "100", "120"], ["Children", "90", "80"]),
    "one column": table(["Green"], ["Amber"], header=False),
}


@pytest.mark.parametrize("rag_table", RAG_TABLES.values(), ids=RAG_TABLES)
def test_rag_tables_are_detected(rag_table: Table) -> None:
    assert read_structure(rag_table) is not None
    tables, _ = read_tables(rag_table, title="Progress")
    assert len(tables) == 1
    with_status = [row for row in tables[0].rows if row.status is not None or row.status_raw is not None]
    assert len(with_status) == len(tables[0].rows)


@pytest.mark.parametrize("other", OTHER_TABLES.values(), ids=OTHER_TABLES)
def test_other_tables_are_not_rag_tables(other: Table) -> None:
    assert read_structure(other) is None
    assert read_tables(other)[0] == ()


@pytest.mark.parametrize("kind", ["minutes", "front_sheet"])
def test_minutes_and_front_sheets_need_the_terms_of_rag(kind):
    assert read_tables(table(["Action", "Status"], ["Dig", "Green"], ["Sow", "Red"]), kind=kind)[0]
    assert not read_tables(table(["Action", "Status"], ["Dig", "Complete"], ["Sow", "Overdue"]), kind=kind)[0]


def test_a_table_that_defines_scores_or_icons_is_a_key() -> None:
    rows = [["15-25", "#R Red", "Act at once"], ["5-12", "#A Amber", "Watch it"], ["1-4", "#G Green", "Look yearly"]]
    assert read_structure(table(["Score", "Rating", "What is to be done"], *rows)) is None
    symbols = [["@disc:R", "Alert", "@up", "Improving"], ["@disc:A", "Warning", "@level", "No change"]]
    assert read_structure(table(*symbols, ["@disc:G", "OK", "@down", "Getting worse"], header=False)) is None


def test_answers_under_a_question_are_a_status() -> None:
    found = read_one(
        table(["Measure", "Target", "Outturn", "On target?"], ["Bins", "40", "55", "No"], ["Tax", "9", "9", "Yes"])
    )
    assert [(row.status, row.status_raw) for row in found.rows] == [("red", "No"), ("green", "Yes")]


def test_a_risk_has_its_residual_rating() -> None:
    headers = ["Risk No.", "Risk", "Inherent score", "Controls", "Residual score", "Direction of travel"]
    found = read_one(table(headers, ["R1", "Cyber attack", "#R 25", "Training", "#A 12", "↑"]))
    (row,) = found.rows
    assert (row.ref, row.status, row.commentary, row.direction) == ("R1", "amber", "Training", None)


def test_a_caption_above_the_header_can_name_the_first_group() -> None:
    rows = [["Homes"], ["Measure", "Target", "RAG"], ["Rents paid", "9", "Green"], ["Roads"], ["Bumps", "3", "Red"]]
    (found,), _ = read_tables(heading("Quarter 3"), table(*rows))
    assert (found.title, [row.group for row in found.rows]) == ("Quarter 3", ["Homes", "Roads"])


def test_the_latest_of_several_coloured_results_is_the_actual() -> None:
    rows = [["Days lost", "8", "#G 7", "#G 7.9", "#R 8.8"], ["Bills paid", "95%", "#A 93%", "#G 96%", "#G 97%"]]
    found = read_one(table(["Indicator", "Target", "Apr-31", "May-31", "Jun-31"], *rows))
    assert [(row.previous, row.actual, row.status) for row in found.rows] == [
        ("7.9", "8.8", "red"),
        ("96%", "97%", "green"),
    ]


def test_the_colours_of_departments_are_no_status_although_most_cells_are_blank():
    rows = [
        ["Sell salt", "#R ENV"],
        ["to farms", "#R"],
        ["Let rooms", "#G FIN"],
        ["by the day", "#G"],
        ["or week", "#G"],
    ]
    assert read_tables(table(["Saving", ""], *rows))[0] == ()


def test_the_coloured_votes_of_councillors_are_no_statuses():
    votes = ["Ann Ash", "#G"], ["Bob Elm", "#R"], ["Cy Fir", "#A"], ["Di Oak", "#G"]
    assert read_tables(table(["Councillor", "Vote"], *votes))[0] == ()


@pytest.mark.parametrize(
    ("headers", "marks", "is_rated"),
    [
        ("Item, Day, Bin colour", "Green, Red, Green, Yellow", False),
        ("Item, Day, Colour", "Green, Red, Green, Red", False),
        ("Action, Day, Team", "Green, Red, Green, Red", False),
        ("Project, Day, Colour", "Green, Red, Green, Red", True),
        ("Item, Day, Colour", "Green, Red, Green, Amber", True),
        ("Item, Day, Risk colour", "Green, Red, Green, Red", True),
        ("Item, Day, Colour code", "Green, Red, Green, Red", True),
        ("Item, Target, Zone", "Green, Red, Green, Red", True),
        ("Item, Day, Validation", "#G ✔, #G ✔, #G ✔, #G ✔", False),
        ("Item, Day, Agrees?", "✔, ✘, ✔, ✔", False),
        ("Item, Day, Met", "✔, ✘, ✔, ✔", True),
        ("Item, Day, Achieved?", "✔, ✘, ✔, ✔", True),
        ("Item, Day, Result", "✔, ✘, ✔, ✔", True),
        ("Item, Day, Q1", "✔, ✘, ✔, ✔", True),
        ("Item, Lead, Agrees?", "✔, ✘, ✔, ✔", True),
        ("Action, Day, Agrees?", "✔, ✘, ✔, ✔", True),
        ("Milestone, Day, Agrees?", "✔, ✘, ✔, ✔", True),
        ("Objective, Day, Agrees?", "✔, ✘, ✔, ✔", True),
        ("Task, Day, Done", "✔, ✘, ✔, ✔", True),
        ("Task, Day, Colour", "Green, Red, Green, Red", True),
        ("Item, Day, Directorate code", "@disc:G ENVS, @disc:R CORP, @disc:A HSG, @disc:R CORP", False),
        ("Risk, Day, Directorate", "#G ENVS /, #R CORP, #A CORP, #G HSG", False),
        ("Risk, Day, Directorate view", "#G LOW, #R HIGH, #G LOW, #A MED", True),
    ],
)
def test_a_mark_is_a_status_only_if_something_says_that_it_rates(headers, marks, is_rated):
    names = ["Garden waste", "Paper and card", "Glass jars", "Food scraps"]
    rows = ([name, "Monday", mark] for name, mark in zip(names, marks.split(", "), strict=True))
    assert bool(read_tables(table(headers.split(", "), *rows))[0]) == is_rated


@pytest.mark.parametrize(("header", "status"), [("Lead", None), ("Partners", None), ("Ward", None), ("Notes", "green")])
def test_a_name_does_not_fill_a_blank_status(header, status):
    rows = [["Mend the gate", "Ash", "Red"], ["Paint the hall", "Green", ""], ["Dredge", "Elm", "Amber"]]
    assert read_one(table(["Action", header, "Status"], *rows)).rows[1].status == status


@pytest.mark.parametrize(("letters", "count"), [("ABCDEFG", 0), ("AGRGAGR", 7)])
def test_the_letters_of_the_parts_of_a_form_are_no_ratings(letters, count):
    names = ["Plays", "Films", "Darts", "Boxing", "Bands", "Discos", "Dances"]
    items = []
    for name, letter in zip(names, letters, strict=True):
        items += [heading(name), paragraph(letter, bold=True), paragraph("Each performance is indoors.")]
    assert sum(len(found.rows) for found in read_tables(*items)[0]) == count


@pytest.mark.parametrize(
    ("above", "header", "is_rated"),
    [
        ("Progress this quarter", "Colour", True),
        ("Painting schedule", "Colour", False),
        ("Progress this quarter", "Door colour", False),
        ("Painting is in progress. " * 7, "Colour", False),
    ],
)
def test_the_line_above_a_table_may_say_that_its_colours_rate(above, header, is_rated):
    colours = table(["Item", header], ["Boat shed", "Red"], ["Ticket office", "Green"])
    assert bool(read_tables(paragraph(above), colours)[0]) == is_rated


def test_a_key_under_a_line_about_ratings_is_still_a_key():
    key = table(
        ["Meaning", "Colour"], ["Far behind plan", "Red"], ["A little behind", "Amber"], ["As planned", "Green"]
    )
    assert not read_tables(paragraph("RAG ratings"), key)[0]


@pytest.mark.parametrize(
    ("printed", "count"),
    [
        ("Site,Air,Jobs,Health,Soil; Quay,#G,#G,#G,#A; Mill,#R,#G,#R,#G", 0),
        ("Item,Status; Mend the pier,✓; Dredge the basin,✗; Cut the grass,✓", 3),
        (
            "Action,Lead,Due,RAG; Harbour,,,; Mend the pier,Ash,May,#R; Paint the pier,Ash,May,#G; Dredge "
            "it,Elm,,; Buy oil,Elm,May,#G; Parks,,,; Cut the grass,Elm,May,#G; Plant trees,Elm,May,#A",
            6,
        ),
        ("Priority,Action,Status; High,Mend the pier,Red; Medium,Dredge the basin,Amber; Low,Cut the grass,Green", 3),
        ("Event,Lead,Day; Spring fair,Ann Ash,#G Monday; Regatta,Bo Elm,#G Friday; Carols,Cy Oak,#G Sunday", 0),
        known_limit(
            "Site,Planning status,Jobs,Health,Soil; Quay,#G,#G,#G,#A; Mill,#R,#G,#R,#G",
            0,
            reason="A matrix can give rows if it has a column of owners or dates, or a subject such as 'Planning "
            "status'.",
        ),
        known_limit(
            "Item,Note; Mend the pier,✓; Dredge the basin,✗; Cut the grass,✓",
            3,
            reason="Letters, ticks and a column of 'Green' give rows only if something shows that they rate, such as "
            "a key or the header 'Status'.",
        ),
        known_limit(
            "Action,Lead,Due,RAG; Harbour,,,; Mend the pier,Ash,May,#R; Paint the pier,Ash,May,#G; Dredge "
            "it,,,; Buy oil,Elm,May,#G; Parks,,,; Cut the grass,Elm,May,#G; Plant trees,Elm,May,#A",
            6,
            reason="With plain headings of groups and no references, an action that has only a short title may be "
            "taken for a heading.",
        ),
        known_limit(
            "Priority,Description,Status; High,Mend the pier,Red; Medium,Dredge the basin,Amber; Low,Cut the "
            "grass,Green",
            3,
            reason="A table of 'Priority', 'Description' and 'Status' with one row for each colour is taken for a key.",
        ),
        known_limit(
            "Event,Lead,Day; Spring fair,Ann Ash,#G Monday; Regatta,Bo Elm,#A Friday; Carols,Cy Oak,#G Sunday",
            0,
            reason="Decorative shading gives rows if it has both green and amber, and its table has a column of "
            "owners, dates, targets or comments.",
        ),
    ],
)
def test_the_number_of_rated_rows(printed, count):
    assert sum(len(found.rows) for found in read_tables(*tables(printed))[0]) == count


@pytest.mark.parametrize(
    "header",
    [
        "RAG",
        known_limit(
            "Progress",
            reason="An empty column headed 'Performance' or 'Progress' gives no warning, although it may have lost "
            "its colours.",
        ),
    ],
)
def test_an_emptied_column_gives_a_warning(header):
    printed = table(
        ["Action", "Lead", header], *([name, "Ann Ash", ""] for name in ("Mend the pier", "Dredge", "Buy oil"))
    )
    assert status_findings(printed) or read_tables(printed)[1].diagnostics
