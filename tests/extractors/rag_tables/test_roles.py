"""The fields of a row come from what the columns hold, with their headers as one signal."""

import pytest
from hypothesis import given, seed, settings
from hypothesis import strategies as st

import agendaparse
from tests.extractors.rag_tables.builders import codes, heading, paragraph, read_one, read_tables, table
from tests.extractors.rag_tables.row_fields import fields, rows

FIRST_ROWS = {
    "a year is no result and a count no reference": (
        "Indicator ; Latest data ; Number ; Borough ; England\n"
        "Adults who smoke ; 2030/31 ; 412 ; #R 19.2% ; 14.0%\nAdults who walk ; 2029 ; 9,310 ; #G 71.5% ; 66.1%",
        {"ref": None, "actual": "19.2%"},
    ),
    "a coloured rate": (
        "Indicator ; Year ; Local number ; Here ; Region\n"
        "Falls at home ; 2030 ; 412 ; #R 19.2 ; 14.0\nFires at home ; 2029 ; 930 ; #G 7.5 ; 9.1",
        {"ref": None, "actual": "19.2"},
    ),
    "a figure may look like a year": (
        "Measure ; Target ; Actual ; RAG\nLamps lit ; 2100 ; 2010 ; R\nBins emptied ; 80 ; 85 ; G",
        {"actual": "2010"},
    ),
    "the targets of later years": (
        "Measure ; 2030/31 Actual ; 2031/32 Target ; 2032/33 Target ; RAG\nLamps lit ; 81% ; 90% ; 95% ; R",
        {"actual": "81%", "target": None},
    ),
    "a trend named by its colour": ("Measure ; Trend ; RAG\nLamps ; Green ; Red", {"direction": "improving"}),
    "a target in words": (
        "Target ; Progress ; RAG\nPlant an orchard ; Trees came in May. ; R\nLet the old shop ; It was let. ; G",
        {"title": "Plant an orchard", "target": None},
    ),
    "a status before the title": (
        "Service ; RAG ; Measure ; Value\nRoads ; R ; Lamps lit ; 5\nWaste ; G ; Bins emptied ; 6",
        {"group": "Roads", "title": "Lamps lit"},
    ),
    "a total for the year in brackets": (
        "Measure ; Target (YTD) ; Actual (YTD) ; RAG\nLamps ; 90 (300) ; 88 (290) ; R",
        {"actual": "88 (290)"},
    ),
    "a reference after the title": ("Risk ; Risk No ; RAG\nFlood ; 12 ; R\nFire ; 3 ; G", {"ref": "12"}),
    "labels before a headed title": (
        "Cabinet Member ; Ward ; Project ; RAG\nAnn Ash ; Northgate ; Dig a pond ; R\nBob Elm ; Quay ; Mow a verge ; G",
        {"title": "Dig a pond"},
    ),
    "evidence without bullets": (
        "Duty ; Measures / evidence ; RAG\nKnow the rules ; Handbook, quiz ; R\nCount the cash ; Till rolls ; G",
        {"title": "Know the rules"},
    ),
    "a list of actions": (
        "Actions ; Means ; RAG\n• Dig|• Sow ; Grant ; R\n• Mow|• Rake ; Fees ; G",
        {"title": "Dig • Sow"},
    ),
    "success criteria are no bands": (
        "Theme ; Action ; Success criteria ; RAG\nParks ; Dig ; Dug ; R\n^ ; Mow ; Short ; A\n^ ; Sow ; Grown ; G",
        {"title": "Dig"},
    ),
    "a share of the target": ("Measure ; Annual target ; % of target ; RAG\nLamps ; 20 ; 45% ; R", {"target": "20"}),
    "a code like a date": ("Action ; Description ; RAG\n1.01.01 ; Dig ; R\n1.01.02 ; Mow ; G", {"ref": "1.01.01"}),
    "an unusual reference and a source": (
        "Ref ; Source (title / date) ; Action ; RAG\nAC (30/31) 04 ; Audit report, May ; Dig ; R",
        {"ref": "AC (30/31) 04", "title": "Dig"},
    ),
    "evidence is no title": (
        "Control ; What is in place ; RAG\n"
        "Staff know the rules ; • Handbook|• Induction ; #R\nCash is counted twice ; • Till rolls|• Audit ; #G",
        {"title": "Staff know the rules"},
    ),
    "codes after the title": (
        "Measure ; Local ; RAG\nLamps lit ; LX031 ; R\nBins emptied ; LX007 ; G",
        {"ref": "LX031", "title": "Lamps lit"},
    ),
    "codes that end in letters": (
        "Indicator ; Description ; RAG\n2.1.4.KR ; Lamps lit ; R\n2.2.1.PI ; Bins emptied ; G",
        {"ref": "2.1.4.KR", "title": "Lamps lit"},
    ),
    "references of letters": (
        "Code ; Measure ; RAG\nENV-A ; Lamps lit ; R\nENV-B ; Bins emptied ; G",
        {"ref": "ENV-A"},
    ),
    "numbers out of order": ("Risk ; Description ; RAG\n7 ; Flood ; R\n2 ; Fire ; G", {"ref": "7"}),
    "a number and a dash": ("Risk ; RAG\n1 – Flood ; R\n2 – Fire ; G", {"ref": "1", "title": "Flood"}),
    "arrows are no earlier status": (
        "Measure ; Status ; Last quarter\nLamps lit ; Red ; #G @up\nBins emptied ; Green ; #R @down",
        {"previous_status": None, "direction": "improving"},
    ),
    "dates are no references": ("Met on ; Action ; RAG\n03/05/2031 ; Dig ; R\n04/06/2031 ; Sweep ; G", {"ref": None}),
    "a cell of several fields": (
        "Ref, Title, Owner ; Cause ; RAG\nR1 Flood|Ann Ash ; Old drains ; R\nR2 Fire|Bo Elm ; Old wires ; G",
        {"ref": "R1", "title": "Flood", "lead": "Ann Ash"},
    ),
    "a lead and a date": (
        "Action ; Lead / Deadline ; RAG\nDig ; Ann Ash / May 2031 ; R\nSweep ; Clerk|Ongoing ; G",
        {"lead": "Ann Ash", "due": "May 2031"},
    ),
    "fields without a break": (
        "Action ; Lead and deadline ; RAG\nDig ; Ann Ash by May 2031 ; R\nSweep ; Clerk from 3 June ; G",
        {"lead": "Ann Ash", "due": "by May 2031"},
    ),
    "fields that cannot be split": (
        "Action ; Lead and deadline ; RAG\nDig ; Ann Ash within 6 weeks ; R\nSweep ; Clerk within 3 days ; G",
        {"lead": None, "due": None},
    ),
    "one cell that cannot be split": (
        "Action ; Lead and deadline ; RAG\nDig ; Ann Ash within 6 weeks ; R\nSweep ; Clerk|3 June ; G",
        {"lead": None, "due": None},
    ),
    "a result above its comment": (
        "Measure ; Result ; RAG\nLamps lit ; 81%|The van was off the road in May. ; R\nBins emptied ; 85% ; G",
        {"actual": "81%", "commentary": "The van was off the road in May."},
    ),
    "ratings under dates": (
        "Action ; RAG 09/31 ; RAG 03/31\nDig ; #R ; #A\nSweep ; #G ; #R",
        {"status": "red", "previous_status": "amber"},
    ),
    "ratings under bare dates": (
        "Action ; 31.03.31 ; 30.09.31\nDig ; #A ; #R\nSweep ; #R ; #G",
        {"status": "red", "previous_status": "amber"},
    ),
    "a coloured priority": (
        "Action ; Priority ; Status\nDig ; #R High ; Complete\nSweep ; #G Low ; In progress\nMow ; #A Medium ; Ongoing",
        {"status": "complete"},
    ),
    "a coloured rank under another name": (
        "Recommendation ; Rating ; Progress\nDig ; #G Low ; Overdue\nSweep ; #R High ; Implemented",
        {"status": "red"},
    ),
    "the level of an open risk": (
        "Risk ; Rating ; Status\nFlood ; #R High ; Open\nFire ; #G Low ; Closed",
        {"status": "red"},
    ),
    "measures that happen to be in order": (
        "Service ; Action ; RAG\nParks ; Dig ; R\n^ ; Mow ; A\n^ ; Sow ; G\nRoads ; Grit ; R\n^ ; Sweep ; G",
        {"title": "Dig"},
    ),
}


@pytest.mark.parametrize(("text", "expected"), FIRST_ROWS.values(), ids=FIRST_ROWS)
def test_the_fields_of_a_row(text, expected):
    (found,), ctx = read_tables(rows(*text.splitlines()))
    assert {name: getattr(found.rows[0], name) for name in expected} == expected
    assert not codes(ctx)


@pytest.mark.parametrize(
    ("header", "row", "name", "value"),
    [
        ("Measure ; Value ; Target ; Ours", "Lamps ; £400 ; 90% ; 81%", "actual", "81%"),
        ("Measure ; Target ; Ours", "Lamps ; 90% ; 88", "actual", "88"),
        ("Saving ; Target ; Banked", "Lamps ; 900 ; 0", "actual", "0"),
        ("Zorb ; Site ref ; Project", "K1 ; S7 ; Lamps", "ref", "S7"),
        ("Measure ; Value ; Zorb ; Trend", "Lamps ; 5 ; @down ; @up", "direction", "improving"),
    ],
)
def test_a_value_that_an_unknown_header_leaves_in_doubt_has_a_warning(header, row, name, value):
    (found,), ctx = read_tables(rows(f"{header} ; RAG", f"{row} ; R"))
    assert (getattr(found.rows[0], name), codes(ctx)) == (value, ["rag-column-uncertain"])


def test_a_table_of_bands_for_each_criterion_gives_no_rows():
    bands = ("Finding on site ; RAG", "Often ; Red", "Seldom ; Amber", "Never ; Green")
    note = paragraph("The bands are these.")
    assert read_tables(heading("Floods"), rows(*bands), heading("Noise"), note, rows(*bands))[0] == ()


BANDS = "Slope ; Steep ; R\n^ ; Gentle ; A\n^ ; Flat ; G\nSoil ; Toxic ; R\n^ ; Treatable ; A\n^ ; Clean ; G"
CRITERIA = {
    "headed as results": f"Factor ; Result ; RAG\n{BANDS}",
    "headed as targets": f"Indicator ; Target ; RAG\n{BANDS}",
    "headed as indicators": f"Criterion ; Indicator ; RAG\n{BANDS}",
    "out of order": f"Question ; Answer ; RAG\n{BANDS}\nRoad ; Wide ; G\n^ ; Absent ; R\n^ ; Narrow ; A",
    "bands of figures": "Facility ; Distance ; Score\nSchool ; <400m ; #G\n^ ; 400-800m ; #A\n^ ; >800m ; #R\n"
    "Shop ; <500m ; #G\n^ ; 500-900m ; #A\n^ ; >900m ; #R",
    "one criterion": "Criterion ; Assessment ; RAG\nFlooding ; Never ; Green\n ; Seldom ; Amber\n ; Often ; Red",
    "either order": "Theme ; Indicator ; RAG ; Description\nLand ; Slope ; R ; Steep\n^ ; ^ ; A ; Gentle\n"
    "^ ; ^ ; G ; Flat\n^ ; Soil ; G ; Clean\n^ ; ^ ; A ; Treatable\n^ ; ^ ; R ; Toxic",
    "coloured wording": "Question ; Answer\nIs it flat? ; #G It is flat\n^ ; #A It slopes\n^ ; #R It is steep\n"
    "Is it dry? ; #G It is dry\n^ ; #A It is damp\n^ ; #R It floods",
    "a column for each band": "Indicator ; Good score ; Fair ; Poor\nSlope ; #G Flat ; #A Gentle ; #R Steep\n"
    "Soil ; #G Clean ; #A Treatable ; #R Toxic",
    "all bands in a cell": "Topic ; RAG\nSlope ; Red: steep|Amber: gentle|Green: flat\n"
    "Soil ; Red: toxic|Amber: treatable|Green: clean",
}


@pytest.mark.parametrize("text", CRITERIA.values(), ids=CRITERIA)
def test_scoring_criteria_give_no_rows(text):
    assert read_tables(rows(*text.splitlines()))[0] == ()


@pytest.mark.parametrize(
    ("title", "header", "period"),
    [
        ("Results, April to March 2030/31", "Actual", "April to March 2030/31"),
        ("Results as at March 2030-31", "Actual", "as at March 2030-31"),
        ("Results for quarter 2, 2030 to 2031", "Actual", "quarter 2, 2030 to 2031"),
        ("Streets, January 2032", "Actual", "January 2032"),
        ("Indicators 2031/32", "2030/31 Actual", "2030/31"),
        ("Indicators 2031/32", "Actual", "2031/32"),
        ("Indicators 2031/32 to 2034/35", "Actual", None),
        ("Indicators for the meeting of 3 May 2031", "Actual", None),
        ("Changes since Quarter 2: results for Quarter 3", "Actual", "Quarter 3"),
    ],
)
def test_the_period_is_whole(title, header, period):
    assert read_one(heading(title), rows(f"Measure ; {header} ; RAG", "Lamps lit ; 81% ; Red")).period == period


@pytest.mark.parametrize(
    ("role", "header", "first", "second"),
    [
        ("title", "Duty ; Details ; RAG", "Keep the lamps lit ; Order more bulbs", "Keep the bins clear ; Hire a van"),
        ("actual", "Measure ; Target ; East ; West ; RAG", "Lamps ; 90% ; 81% ; 82%", "Bins ; 80% ; 85% ; 86%"),
    ],
)
def test_a_close_choice_names_the_setting_that_settles_it(tmp_path, role, header, first, second):
    printed = rows(header, f"{first} ; Red", f"{second} ; Green")
    (warning,) = read_tables(printed)[1].diagnostics
    assert warning.code == "rag-column-uncertain"
    assert f"`{role}` in a profile's `[rag_columns]`" in warning.message
    (tmp_path / "profile.toml").write_text(f'[rag_columns]\n{role} = ["Duty", "East"]')
    lines = [header, " ; ".join("-" * len(printed.rows[0])), f"{first} ; Red", f"{second} ; Green"]
    (tmp_path / "paper.md").write_text("# Appendix A\n\n" + "\n".join(f"|{one.replace(';', '|')}|" for one in lines))
    pack = agendaparse.parse(tmp_path / "paper.md", profile=tmp_path / "profile.toml")
    assert getattr(pack.rag_tables[0].rows[0], role) == {"title": "Keep the lamps lit", "actual": "81%"}[role]
    assert warning.code not in pack.quality.reasons


NAMES = {
    "ref": (["Ref", "No.", "PI code"], [["K1", "K2", "K3", "K4"], ["1", "2", "3", "4"], ["1.1", "1.2", "2.1", "2.2"]]),
    "group": (["Service", "Theme"], [["Streets", "Streets", "Homes", "Homes"], ["Roads", "Waste", "Homes", "Finance"]]),
    "title": (
        ["Indicator", "Description"],
        [
            ["Lamps lit at night", "Bins emptied on time", "Flats let in a month", "Rent paid"],
            ["Lamps", "Bins", "Flats", "Rent"],
        ],
    ),
}
VALUES = {
    "previous": (["Previous", "Q1 2031/32", "Last year"], [["84%", "77%", "40", "96%"]]),
    "actual": (["Actual", "Q2 2031/32"], [["93%", "71%", "48", "99%"]]),
    "target": (["Target", "Annual target"], [["90%", "95%", "50", "97%"]]),
    "previous_status": (["Previous RAG", "Q1 2031/32 RAG"], [["#A Amber", "#G Green", "#R Red", "#R Red"]]),
    "status": (["RAG", "Q2 2031/32 status"], [["#G", "#R", "#A", "#G"], ["Green", "Red", "Amber", "Green"]]),
    "direction": (["Trend"], [["@up", "@down", "@up", "@level"], ["Better", "Worse", "Better", "Same"]]),
    "lead": (["Owner"], [["Ann Ash", "Bo Elm", "Cy Oak", "Di Yew"], ["Clerk", "Clerk", "Head of Homes", "Clerk"]]),
    "due": (["Deadline"], [["May 2032", "June 2032", "May 2032", "July 2032"], ["2032", "2033", "2034", "2035"]]),
    "commentary": (["Comments"], [[f"The team had {n} vacant posts in the summer." for n in range(2, 6)]]),
}


@st.composite
def scorecards(draw):
    """The columns of a scorecard, each as its header and its cells."""
    omitted = draw(st.sets(st.sampled_from(sorted({*NAMES, *VALUES} - {"title", "actual", "status"}))))
    options = [(NAMES | VALUES)[n] for n in (*NAMES, *draw(st.permutations(list(VALUES)))) if n not in omitted]
    return [[draw(st.sampled_from(headers)), *draw(st.sampled_from(cells))] for headers, cells in options]


@seed(1)
@settings(max_examples=40)
@given(scorecards(), st.sampled_from(["Zorb", "Local wording"]))
def test_an_unknown_header_gives_no_wrong_value_without_a_warning(columns, unknown):
    known = read_one(table(*zip(*columns, strict=True)))
    assert fields(known, "status actual")[1] == ("red", "71%")
    for changed in columns:
        renamed = [[unknown, *column[1:]] if column is changed else column for column in columns]
        found, ctx = read_tables(table(*zip(*renamed, strict=True)))
        for name in NAMES | VALUES if found and "rag-column-uncertain" not in codes(ctx) else ():
            assert fields(found[0], name) in (fields(known, name), [(None,)] * len(known.rows)), (changed[0], name)
