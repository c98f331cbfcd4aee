"""Colours are the evidence for a status column, and headers only choose between several."""

import pytest
from hypothesis import given, seed, settings
from hypothesis import strategies as st

import agendaparse
from agendaparse.extractors.rag_tables.refs import repair_refs
from agendaparse.grammar.tables.colours import name_colour
from agendaparse.grammar.tables.columns import HEADERS
from agendaparse.limits import MAX_RATED_COLUMNS
from tests.extractors.rag_tables.builders import codes, heading, read_one, read_tables, status_findings, table, tables


def statuses(*items, kind="appendix"):
    """The initial of the status of each row."""
    return "".join((row.status or "-")[0] for one in read_tables(*items, kind=kind)[0] for row in one.rows)


RATED = {
    "factors and their product": (
        "Hazard,L,I,LxI; Flood,#R 5,#G 2,#A 10; Fire,#G 1,#A 3,#G 3; Fraud,#R 4,#R 5,#R 20",
        "agr",
    ),
    "severity beside its factors": (
        "Hazard,Likelihood,Impact,Severity; Flood,#R 5,#G 2,#A 10; Fire,#G 1,#A 3,#G 3; Fraud,#R 4,#R 5,#R 20",
        "agr",
    ),
    "gross, net and target": ("Threat,Gross,Net,Target; Flood,#R 20,#A 10,#G 4; Fire,#R 16,#R 16,#A 8", "ar"),
    "a known header on the earlier score": (
        "Threat,Risk score,Controls,Exposure after controls; Flood,#R 20,Pumps,#A 10; Fire,#A 12,Drills,#G 3",
        "ag",
    ),
    "scores on either side of the controls": (
        "Threat,Exposure,Mitigation,Remaining; Flood,#R High,Pumps,#A Medium; Fire,#A Medium,Drills,#G Low",
        "ag",
    ),
    "a revised score": ("Risk,Score,Mitigation,Revised score; Flood,#R 20,Pumps,#A 10; Fire,#A 12,Drills,#G 3", "ag"),
    "open risks": ("Risk,Status,Exposure; Flood,Open,#R 20; Fire,Closed,#G 3; Fraud,Open,#A 9", "rga"),
    "an overall rating": ("Project,Time,Cost,Quality,Overall; Pier,#G,#R,#G,#A; Pool,#G,#G,#A,#G", "ag"),
    "a status among aspects": ("Project,Status,Time RAG,Cost RAG; Pier,#A,#G,#R; Pool,#G,#A,#G", "ag"),
    "a plain RAG among aspects": ("Project,Time RAG,Cost RAG,RAG; Pier,#G,#R,#A; Pool,#A,#G,#G", "ag"),
    "last month and this": ("Project,Last month,This month; Pier,#G,#R; Pool,#A,#G", "rg"),
    "scores by month": ("Risk,June 2031,September 2031; Flood,#R 20,#A 12; Fire,#A 9,#A 9", "aa"),
    "opinions": ("Audit,Opinion,Findings; Payroll,#G Substantial,1; Rents,#R Limited,7; Fleet,#A Reasonable,3", "gra"),
    "one opinion throughout": (
        "Audit,Opinion; Payroll,#G Substantial; Rents,#G Substantial; Fleet,#G Substantial",
        "ggg",
    ),
    "only red risks": ("Risk,Exposure; Flood,#R 20; Fire,#R 25", "rr"),
    "one risk": ("Risk,Owner,Exposure; Flood,Ann Roe,#R 20", "r"),
    "risks in order": ("Exposure,Risk; #R 20,Flood; #A 12,Fire; #G 2,Fraud", "rag"),
    "a scale of letters": ("Site,Score; Quay,#G A; Mill,#G B; Farm,#A C; Pit,#R E", "ggar"),
    "whole rows": (
        "Task,Who,Notes; #g Dig,#g Ann,#g Dug; #r Sow,#r Bo,#r No seed; #g Mow,#g Cy,#g Mown; #a Rake,#a Ann,#a Soon",
        "grga",
    ),
    "coloured deadlines": ("Action,Deadline; Dig,#G May 2031; Sow,#R June 2031; Mow,#G July 2031", "grg"),
    "no header": ("!Dig the pond,#G; Sow the lawn,#R; Mow the verge,#G", "grg"),
    "a plain header": ("!Duty,Kept?; Fire drills,#G Yes; Alarm tests,#R No; Signs,#G Yes", "grg"),
    "names that are codes": ("Site,Verdict; H1,#G; H2,#R; H3,#G", "grg"),
    "arrows on ratings": ("Measure,Value,Position; Calls,4,#G ↑; Bins,5,#R ↑; Tax,3,#G ↓", "grg"),
    "all complete": ("Action,Status; Dig,Complete; Sow,Completed", "cc"),
    "complete like its neighbour": (
        "Action,Stage; Dig,#G; Sow,#R // Ward,Homes; East,4 // Action,Stage; Mow,Complete; Rake,Complete",
        "grcc",
    ),
    "a key with two greens": ("Action,Stage; Dig,#G; Sow,#g; Mow,#R // !#g,On track; #G,Complete; #R,Off track", "cgr"),
    "a key in one row": (
        "Action,Stage; Dig,#B; Sow,#G; Mow,#purple // !Key,#G On track,#B Complete,#purple Not started",
        "cgn",
    ),
    "a key in one row of three": (
        "Action,Due,Stage; Dig,May,#B; Sow,May,#G; Mow,May,#R // !#G On track,#B Complete,#R Off track",
        "cgr",
    ),
    "a key of samples in one row": (
        "Action,Stage; Dig,#G; Sow,#g; Mow,#R // !#g,On track,#G,Complete,#R,Off track",
        "cgr",
    ),
    "a key in the last rows": ("Action,Stage; Dig,#B; Sow,#G; Mow,#R; Key,; #B,Complete; #G,On track", "cgr"),
    "a key with its samples last": (
        "Action,Stage; Dig,#B; Sow,#G; Mow,#R // !Complete,#B; On track,#G; Off track,#R",
        "cgr",
    ),
    "variances": ("Service,Budget,Variance; Adults,100,#R 20; Children,90,#G -10", "rg"),
    "priorities": ("Finding,Priority; No receipts,#R High; Late bills,#A Medium; Old list,#A Medium", "raa"),
    "controls that are only proposed": (
        "Risk,RAG,Proposed controls,RAG after controls; Flood,Red,Pumps,Amber; Fire,Amber,Drills,Green",
        "ra",
    ),
    "a form with an unknown label": ("!Risk,Flooding of the depot; Owner,Ann Roe; Controls,Pumps; Exposure,#R 20", "r"),
    "a form with two scores": (
        "!Risk,Flooding of the depot; Owner,Ann Roe; Gross exposure,#R 20; Net exposure,#A 12",
        "a",
    ),
    "two levels of unknown headers": (
        "No,Hazard,Before,<,<,Measures,After,<,<; ^,^,**P**,**S**,**R**,^,**P**,**S**,**R**; 1,Flood,4,5,#R "
        "20,Pumps,2,5,#A 10; 2,Fire,3,4,#A 12,Drills,1,4,#G 4",
        "ag",
    ),
    "a score and its level": (
        "Risk,Inherent score,Inherent level,Residual score,Residual level; Flood,#R 20,#R High,#A 9,#A Medium; "
        "Fire,#A 9,#A Medium,#A 8,#A Medium",
        "aa",
    ),
    "a score and its level under unknown headers": ("Risk,Points,Band; Flood,#R 20,#R High; Fire,#R 25,#R High", "rr"),
    "a coloured target": ("Measure,Target,Outturn; Calls,#G 90%,#R 80%; Bins,#G 5,#G 4", "rg"),
    "thresholds beside results": (
        "Measure,Green,Amber,Red,Q2; Calls,#G 90%,#A 80%,#R 70%,#A 85%; Bins,#G 5,#A 10,#R 20,#G 4",
        "ag",
    ),
    "small thresholds beside results": ("Measure,Good,Poor,Result; Calls,#G 9,#R 7,#A 8; Bins,#G 5,#R 20,#G 4", "ag"),
    "a result and its variance": ("Service,Actual,Variance; Parks,#R 120,#R 20; Roads,#G 90,#G -10", "rg"),
    "few rated rows": (
        "Measure,Figure,Verdict; Calls,4,#G; Bins,5,#R; Tax,3,n/a; Rent,2,n/a; Fees,1,; Fines,2,#G; Jobs,1,",
        "gr---g-",
    ),
    "blue without a key": ("Action,Stage; Dig,#B; Sow,#G; Mow,#R; Rake,#G", "bgrg"),
    "one row in each colour": ("Action,Lead,Stage; Dig,Ann,#B; Sow,Bo,#G; Mow,Cy,#R; Rake,Di,#A", "bgra"),
    "green and blue": ("Action,Stage; Dig,#B Finished off; Sow,#G Moving along; Mow,#G Moving along", "bgg"),
    "a priority beside progress": ("Action,Priority,Progress; Dig,#R High,#G Half done; Sow,#G Low,#R No seed", "gr"),
    "a priority beside plain statuses": ("Action,Priority,Status; Dig,#R High,Complete; Sow,#G Low,Not started", "cn"),
    "rows grouped by their colour": ("Risk,Exposure; High risks; Flood,#R; Fire,#R; Low risks; Fraud,#G", "rrg"),
    "objectives with a rating": ("Objective,Assessment; Clean air,#G ++; Homes,#R --; Jobs,#A ?", "gra"),
    "criteria that are assessed": (
        "Criteria,Verdict,Comment; Access,#G,Good road; Noise,#A,Near a school; Floods,#R,In the zone",
        "gar",
    ),
    "answers to questions": ("Question,Answer; Is it legal?,#G YES; Is it funded?,#R NO; Is it safe?,#A TBC", "gra"),
    "a status first in three rows": ("RAG,Milestone,Update; #G,Dig,Dug; #R,Sow,No seed; #A,Mow,Soon", "gra"),
    "years of ratings": ("Theme,2029,2030,2031; Air,#R,#A,#G; Water,#G,#G,#A; Soil,#A,#A,#A", "gaa"),
    "quarters that did not change": (
        "Risk,Q1,Q2; Flood,#R High,#R High; Fire,#G Low,#G Low; Fraud,#A Medium,#A Medium",
        "rga",
    ),
    "blank quarters that did not change": ("Risk,Q1,Q2; Flood,#R,#R; Fire,#G,#G; Fraud,#A,#A", "rga"),
    "a result beside benchmarks": (
        "Measure,Our value,Region,England; Smoking,#R 19%,15%,14%; Obesity,#G 20%,25%,26%",
        "rg",
    ),
}

UNRATED = {
    "muted stripes": "Project,,Budget; Pier,#brown,10; Pool,#olive,20; Hall,#olive,30",
    "a stripe": "Project,,Budget; Pier,#G,10; Pool,#G,20; Hall,#G,30",
    "a key that starts in its header": "#G Green,Target reached; #A Amber,Near it; #R Red,Far from it; @up,Better",
    "the scores of one risk": ",Likelihood,Impact,Total; Inherent,4,5,#R 20; Residual,3,4,#A 12; Target,2,2,#G 4",
    "results of several places": (
        "Measure,East result,West result,North result; Calls,#G 9,#R 4,#A 6; Bins,#R 3,#G 8,#G 9"
    ),
    "two tints as bands": "Fee,Old,New; #g Hall,#g 1,#g 2; #a Pitch,#a 3,#a 4; #g Court,#g 5,#g 6; #a Pool,#a 7,#a 8",
    "tinted sections of a budget": (
        "Line,2030,2031; #g Rents,#g 100,#g 200; #g Fees,#g 300,#g 400; #r Pay,#r 500,#r 600; #r Fuel,#r 700,#r 800"
    ),
    "a calendar": (
        "Date,Meeting,Time; 3 May,#G Cabinet,2pm; 9 May,#R Council,6pm; 3 June,#G Cabinet,2pm; 8 June,#A "
        "Audit,2pm; 9 July,#R Council,6pm"
    ),
    "an appraisal key": (
        "Symbol,Effect; #G ++,Very positive; #g +,Positive; 0,Neutral; #A -,Negative; #R --,Very negative; #B "
        "?,Uncertain"
    ),
    "a key with deadlines": (
        "Rating,Action,Timescale; #R High,Stop the work,At once; #A Medium,Plan a fix,A month; #G Low,Watch it,A year"
    ),
    "a summary of counts": (
        "Status,Number of actions,Share; #G Going to plan,12,60%; #A Wobbling,5,25%; #R Stuck,3,15%; Total,20,100%"
    ),
    "one subject of criteria": (
        "Distance to a school,Score; Under 400m,#G Green; 400m to 800m,#A Amber; Over 800m,#R Red"
    ),
    "options": "Option,Jobs,Air,Soil,Noise,Homes,Roads; Quay,#G ↑,#G ↑,-,#A ↓,-,#A ↓; Mill,#G ↑,-,#G ↑,-,#G ↑,-; "
    "Farm,-,#G ↑,-,#G ↑,-,-; Pit,-,-,#G ↑,-,#G ↑,#G ↑; Dock,-,-,-,-,-,-",
    "aspects": "Option,Time,Cost,Quality; Pier,#G,#R,#G; Pool,#G,#G,#A",
    "aspects of which one varies": "Option,Time,Cost,Quality; Pier,#g,#r,#g; Pool,#g,#g,#g",
    "aspects headed RAG": "Option,Time RAG,Cost RAG,Risk RAG; Pier,#G,#R,#G; Pool,#A,#G,#A",
    "aspects with a total": "Option,Time,Total cost,Quality; Pier,#G,#R,#G; Pool,#A,#G,#A",
    "the current state as an option": "Test,Current site,Mill Lane,Quay; Access,#G,#R,#G; Noise,#A,#G,#A",
    "two rivals": "Project,North,South; Pier,#G,#R; Pool,#A,#G",
    "letters without colours": "Building,Rating; Hall,A; Depot,D; Pool,G; Annex,B",
    "coloured arrows": "Measure,Value,Trend; Calls,4,#G ↑; Bins,5,#R ↓",
    "a key to opinions": (
        "Opinion,What it tells you; #G Full,Sound controls; #g Fair,Few gaps; #A Limited,Many gaps; #R None,No controls"
    ),
    "a scale of likelihood": (
        "Likelihood,Score,Description; Rare,#G 1,Once a century; Possible,#A 2,Once a decade; Likely,#R 3,Every year"
    ),
    "bands of scores": (
        "Score,Level of risk,Response; 1-4,#G Low,Accept it; 5-12,#A Medium,Watch it; 15-25,#R High,Act now"
    ),
    "criteria": (
        "Topic,Test,Score; Floods,In the zone,#R; ^,Outside it,#G; Noise,Loud,#R; ^,Audible,#A; ^,Quiet,#G; "
        "Trees,Many,#A; ^,None,#G"
    ),
    "thresholds": "Measure,Green,Amber,Red; Calls,#G 90%,#A 80%,#R 70%; Bins,#G 5,#A 10,#R 20",
    "a risk matrix": "Likelihood,Risk rating,<,<; Likely,#A 3,#R 6,#R 9; Possible,#G 2,#A 4,#R 6; Rare,#G 1,#G 2,#A 3",
    "counts of levels": "Level,Q1,Q2; High,#R 3,#R 2; Medium,#A 7,#A 8; Low,#G 4,#G 4",
    "counts by service": "Service,High,Medium,Low; Parks,#R 3,#A 2,#G 1; Roads,#R 1,#A 8,#G 2",
    "parties": "Ward,Held by; East,#R Labour; West,#G Green; North,#R Labour",
    "votes": "Councillor,Vote; Ann Roe,#G For; Bo Lee,#R Against; Cy Orr,#G For",
    "themes": "Action,Theme; Dig,#G Parks; Sow,#G Parks; Pave,#R Roads",
    "a highlighted column": "Fee,Old,New; Hall,£10,#A £12; Pitch,£20,#A £22",
    "a highlighted count": "Ward,Homes,Shops; East,10,#A 12; West,20,#A 22",
    "a timetable with gaps": "Task,May,June,July; Plan,#G,,; Dig,#A,#A,; Sow,,#R,#R; Mow,,,#G",
    "a blank status beside an old one": "Action,Previous RAG,RAG; Dig,#G,; Sow,#R,",
    "departments before their rows": (
        "!Pay,#A CARE,Night shifts; Pay,#A CARE,Cover; Fuel,#G ROAD,Gritting; Pay,#G ROAD,Overtime"
    ),
}


@pytest.mark.parametrize(("text", "expected"), RATED.values(), ids=RATED)
def test_the_status_is_found(text, expected):
    assert statuses(heading("Progress"), *tables(text)) == expected


@pytest.mark.parametrize("text", UNRATED.values(), ids=UNRATED)
def test_other_colours_give_no_rows(text):
    assert statuses(*tables(text)) == ""


HEADER_WORDS = [
    *(word for words in HEADERS.values() for word in words if word != "#"),
    "target",
    "impact",
    "trend",
    "risk",
    "Q2",
    "gross",
]
CELLS = [
    ("#G", "#A", "#R"),
    ("#g 4", "#a 9", "#r 20"),
    ("#G Low", "#A Medium", "#R High"),
    ("#G A", "#A C", "#R E"),
    ("@disc:G", "@disc:A", "@disc:R"),
]


@seed(1)
@settings(max_examples=300, deadline=None)
@given(
    words=st.lists(st.sampled_from(HEADER_WORDS) | st.text("abcdefghilmnoprstu", min_size=1, max_size=9), max_size=3),
    cells=st.sampled_from(CELLS),
    grades=st.text("gar", min_size=3, max_size=6).filter(lambda grades: len({*grades}) > 1),
    position=st.integers(0, 3),
)
def test_the_header_of_the_only_coloured_column_does_not_matter(words, cells, grades, position):
    rows = [["Project", "Ward", "Notes"]]
    rows += [[f"Rebuild the {name}", "East", f"The {name} is let."] for name in "pier pool hall dam mill weir".split()]
    column = [" ".join(words).capitalize(), *(cells["gar".index(grade)] for grade in grades)]
    printed = table(*([*row[:position], cell, *row[position:]] for row, cell in zip(rows, column, strict=False)))
    assert statuses(printed) == grades


@pytest.mark.parametrize(
    ("name", "severity", "reason"),
    [
        ("options", "info", "none is an overall rating"),
        ("aspects", "info", "none is an overall rating"),
        ("criteria", "info", "criteria"),
        ("a key to opinions", "info", "a key"),
        ("a risk matrix", "info", "heat map"),
        ("themes", "info", "categories"),
        ("two rivals", "warning", "more than one column"),
        ("a blank status beside an old one", "warning", "no column"),
    ],
)
def test_traffic_lights_without_rows_are_reported_even_beside_a_rag_table(name, severity, reason):
    (found,) = status_findings(*tables(f"{UNRATED[name]} // {RATED['opinions'][0]}"))
    assert found.severity == severity
    assert reason in found.message
    assert "table.colours" in found.message


def test_a_coloured_table_in_minutes_is_read():
    assert statuses(*tables(RATED["opinions"][0]), kind="minutes") == "gra"


def test_lime_is_green_and_yellow_is_amber():
    assert [name_colour(rgb) for rgb in (0xCCD640, 0xCCFF00, 0xFFFF00)] == ["green", "green", "amber"]


@pytest.mark.parametrize(("second", "warns"), [("#R Green", True), ("#G Green", False)])
def test_words_against_the_fill_in_several_rows_are_a_warning(second, warns):
    _, ctx = read_tables(*tables(f"Action,RAG; Dig,#G Red; Sow,{second}; Mow,#G Green"))
    assert ("status-column-conflict" in codes(ctx)) == warns


def test_short_comments_under_a_period_are_commentary():
    found = read_one(*tables("Action,RAG,Quarter 3; Dig,Red,No spade.; Sow,Green,40 trays sown; Mow,Green,Cut twice"))
    assert [row.commentary for row in found.rows] == ["No spade.", "40 trays sown", "Cut twice"]


@pytest.mark.parametrize(
    "refs", [("P 1.1", "P 1.2", "P 1.2a", "P 1.3"), ("P1", "P2a", "P2b", "P3"), ("P1", "P2", "X2", "P3")]
)
def test_a_reference_does_not_become_another(refs):
    assert tuple(repair_refs([(ref, None) for ref in refs])) == refs


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Thing|Weather\n-|-\nPier|Sunny\nPool|Stormy", ["Sunny", "Stormy"]),
        ("Thing|Overall RAG|Weather\n-|-|-\nPier|Red|Green\nPool|Red|Amber", ["Green", "Amber"]),
        ("Weather|Meaning\n-|-\nGreen|Pier\nAmber|Pool\nRed|Hall", ["Green", "Amber", "Red"]),
    ],
)
def test_the_column_that_a_profile_names_always_gives_rows(tmp_path, text, expected):
    (tmp_path / "profile.toml").write_text('[rag_columns]\nstatus = ["Weather"]')
    lines = "\n".join(f"|{line.replace('-', '---')}|" for line in text.splitlines())
    (tmp_path / "paper.md").write_text(f"# Appendix A\n\n{lines}\n")
    (found,) = agendaparse.parse(tmp_path / "paper.md", profile=tmp_path / "profile.toml").rag_tables
    assert [row.status_raw for row in found.rows] == expected


def test_coloured_results_under_a_header_that_also_names_the_status():
    (found,) = read_tables(*tables("Measure,Target,RAG (actual); Boats moored,20,#A 19; Huts let,30,#G 33"))[0]
    assert [(row.status, row.actual) for row in found.rows] == [("amber", "19"), ("green", "33")]


def test_a_table_with_too_many_rated_columns_is_an_ordinary_table():
    rows = {"Indicator": "Status", "Bins": "Red", "Rents": "Green", "Parks": "Amber"}
    lines = (title + f" | {rating}" * (MAX_RATED_COLUMNS + 1) for title, rating in rows.items())
    pack = agendaparse.parse_text("\n".join(lines))
    assert not pack.rag_tables
    assert [row[0] for row in pack.reports[0].tables[0].rows] == ["Bins", "Rents", "Parks"]


@pytest.mark.parametrize("headers", ["Score now,Future score", "Score this quarter,Forecast rating"])
def test_the_present_score_is_preferred_to_a_forecast(headers):
    assert statuses(*tables(f"Risk,{headers}; Flood,#R 20,#G 4; Fire,#A 9,#G 6")) == "ra"


@pytest.mark.parametrize(
    ("headers", "expected"),
    [("Street,Sack in week 1,Sack in week 2", ""), ("Project,Week 1,Week 2", "rgb"), ("Street,Q1 RAG,Q2 RAG", "rgb")],
)
def test_red_green_and_blue_need_a_header_that_suggests_ratings(headers, expected):
    rows = "Quay,#B Blue,#R Red; Mill Lane,#R Red,#G Green; The Butts,#G Green,#B Blue"
    assert statuses(*tables(f"{headers}; {rows}")) == expected


@pytest.mark.parametrize(
    "headers",
    [("Inherent", "Residual"), ("Gross", "Net"), ("Before controls", "After controls"), ("Inherent RAG", "Net")],
)
@pytest.mark.parametrize("after", [["Red", "Green"], ["Green", "Green"], ["Red", "Amber", "Green"]])
def test_a_risk_has_its_residual_rating_however_few_the_rows(headers, after):
    rows = zip(["The pier floods", "The pilot leaves", "Dues fall"], ["Red", "Amber", "Red"], after, strict=False)
    found = read_one(table(["Risk", "Owner", *headers], *([risk, "Clerk", *grades] for risk, *grades in rows)))
    assert [row.status_raw for row in found.rows] == after
