"""A dashboard rates cost, time and the like. Without an overall rating, its rows have `ratings` and no status."""

import pytest

import agendaparse
from agendaparse.models import RagRow, RagTable
from tests.extractors.rag_tables.builders import heading, read_one, read_tables, status_findings, tables
from tests.support.limits import known_limit

TYPED = "Project | Cost | Time | Quality\nPier | {r} | {g} | {g}\nBasin | {g} | {a} | {g}\nSlipway | {g} | {g} | {g}"
WORDS = TYPED.format(r="Red", a="Amber", g="Green")


def summary(found):
    """The title of each row, with the initials of its status and its ratings."""
    rows = (row for table in found for row in table.rows)
    return ", ".join(
        f"{row.title} {(row.status or '-')[0]} {''.join(r[0] for r in row.ratings.values())}" for row in rows
    )


def warnings(pack):
    return [found for found in pack.diagnostics if found.part == "rag_tables"]


def test_a_bold_header_may_have_two_words_of_status():
    header = ["Harbour action", "Lead", "Status", "On track", "Completed"]
    rows = [
        ["Harbour plan", "May 2030", "", "", ""],
        [f"<b>{text}</b>" for text in header],
        ["Dredging", "Ann Ash", "Red", "No", "No"],
        ["Buoys", "Ann Ash", "Green", "Yes", "No"],
        ["Lamps", "Ann Ash", "Amber", "Yes", "No"],
    ]
    cells = "".join("<tr><td>" + "<td>".join(row) for row in rows)
    table = agendaparse.parse_text(f"<html><body><table>{cells}</table></body></html>").rag_tables[0]
    assert [row.title for row in table.rows] == ["Dredging", "Buoys", "Lamps"]


@pytest.mark.parametrize("delimiter", [" | ", "\t", "    "])
@pytest.mark.parametrize("grades", ["Red,Amber,Green", "R,A,G", "🔴,🟠,🟢", "Off track,At risk,On track"])
def test_typed_lines_give_ratings_and_one_warning(grades, delimiter):
    red, amber, green = grades.split(",")
    pack = agendaparse.parse_text(TYPED.format(r=red, a=amber, g=green).replace(" | ", delimiter))
    assert summary(pack.rag_tables) == "Pier - rgg, Basin - gag, Slipway - ggg"
    (warning,) = warnings(pack)
    assert (warning.code, warning.severity) == ("rag-no-overall-status", "warning")
    assert "counts by status leave out its 3 rows" in warning.message


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Job | Cost | Time\nPier | Green | Green", "Pier - gg"),
        (
            "Project: Pier\nCost: Red\nTime: Green\nScope: Green\n\n"
            "Project: Pool\nCost: Green\nTime: Amber\nScope: Green",
            "Pier - rgg, Pool - gag",
        ),
        (
            "Project: Pier\nCost RAG: Red\nTime RAG: Green\n\nProject: Pool\nCost RAG: Green\nTime RAG: Amber",
            "Pier - rg, Pool - ga",
        ),
    ],
)
def test_other_typed_forms(text, expected):
    assert summary(agendaparse.parse_text(text).rag_tables) == expected


@pytest.mark.parametrize(
    ("printed", "expected"),
    [
        ("Project,Time,Cost,Quality; Pier,#G,#R,#G; Pool,#G,#G,#A", "Pier - grg, Pool - gga"),
        ("Project,Time,Cost,Quality; Pier,#g,#r,#g; Pool,#g,#g,#g", "Pier - grg, Pool - ggg"),
        ("Project,Time,Cost; Pier,#G,#G; Pool,#G,#G", "Pier - gg, Pool - gg"),
        ("Scheme,Budget,Risk; Pier,@disc:R,@disc:G; Pool,@disc:G,@disc:G", "Pier - rg, Pool - gg"),
        ("Service,Time RAG,Total cost; Pier,#G,#R; Pool,#A,#G", "Pier - gr, Pool - ag"),
        ("Project,Cost,Design,Legal status; Pier,#G,#R,#G; Pool,#A,#G,#A", "Pier - grg, Pool - aga"),
        ("Project,Previous cost,Cost,Time; Pier,#G,#R,#G; Pool,#A,#G,#A", "Pier - rg, Pool - ga"),
        ("Project,Q1 cost RAG,Q2 cost RAG,Q2 time RAG; Pier,#G,#R,#G; Pool,#A,#G,#A", "Pier - rg, Pool - ga"),
        ("Project,Cost,Time,Comments; Pier,#R,#G,Overdue; Pool,#G,#G,On track", "Pier - rg, Pool - gg"),
        ("Project,Cost,Time,Variance; Pier,#R,#G,#R £900; Pool,#G,#G,#G £100", "Pier - rg, Pool - gg"),
        (
            "Project,Cost,Time; Pier,#R Steel is dear,#G Opens in May; Pool,#G No change,#A Tiles are late",
            "Pier - rg, Pool - ga",
        ),
        ("Site,Lead,Cost,Time; Pier,Ann Ash,#R,#G; Pool,Bo Elm,#G,#A", "Pier - rg, Pool - ga"),
        ("Project,Cost,Time; Pier,#R,; Pool,,#A; Quay,#G,#G", "Pier - r, Pool - a, Quay - gg"),
        ("Project,Cost,Time; Pier,#R,#G // !Pool,#G,#A; Quay,#G,#G", "Pier - rg, Pool - ga, Quay - gg"),
        ("!Project,Pier; Cost,#R; Time,#G // !Project,Pool; Cost,#G; Time,#A", "Pier - rg, Pool - ga"),
        ("!Project,Pier; Cost,Red; Time,Green // !Project,Pool; Cost,Green; Time,Amber", "Pier - rg, Pool - ga"),
        ("Service,Budget,Progress; Pier,#R £900,Amber; Pool,#G £400,Green", "Pier - ra, Pool - gg"),
        ("Project,Lead,Cost,Time; Pier,Green,#R,#G; Pool,Green,#G,#A", "Pier - rg, Pool - ga"),
        ("Project,Cost,Time,Latest update; Pier,#R,#G,Overdue; Pool,#G,#G,On track", "Pier - rg, Pool - gg"),
        ("Site,Cost,Time; Pier,#R,#G; Pool,#G,#A", "Pier - rg, Pool - ga"),
        ("Name,Cost,Time,Comms,Legal; Pier,#R,#G,#G,#A; Pool,#G,#A,#R,#G", "Pier - rgga, Pool - garg"),
        ("Project,Cost risk,Time risk; Pier,#R High,#G Low; Pool,#G Low,#A Medium", "Pier - rg, Pool - ga"),
        ("Project,Budget position,Schedule position; Pier,Red,Green; Pool,Amber,Green", "Pier - rg, Pool - ag"),
        ("Project,Cost,Time,Priority,Trend; Pier,#R,#G,#R,#R; Pool,#G,#A,#G,#G", "Pier - rg, Pool - ga"),
        ("Project,Objectives RAG,Cost RAG,Time; Pier,#A,#R,#G; Pool,#G,#G,#R", "Pier - arg, Pool - ggr"),
        ("Project,Deliverables RAG,Cost,Time; Pier,#A,#R,#G; Pool,#G,#G,#R", "Pier - arg, Pool - ggr"),
        ("Project,Monthly spend,Quality,Time; Pier,#A,#R,#G; Pool,#G,#G,#R", "Pier - arg, Pool - ggr"),
        # These have an overall rating.
        ("Project,Monthly RAG,Cost RAG,Time RAG; Pier,#A,#R,#G; Pool,#G,#G,#R", "Pier a arg, Pool g ggr"),
        ("Output,Output RAG,Cost RAG,Time RAG; Pier,#A,#R,#G; Pool,#G,#G,#R", "Pier a arg, Pool g ggr"),
        ("Project,Traffic light,Cost RAG,Time RAG; Pier,#A,#R,#G; Pool,#G,#G,#R", "Pier a arg, Pool g ggr"),
        ("Project,Status,Cost RAG,Time RAG; Pier,Amber,Red,Green; Pool,Green,Green,Red", "Pier a arg, Pool g ggr"),
        ("Project,Delivery RAG,Cost,Time; Pier,#A,#R,#G; Pool,#G,#G,#R", "Pier a arg, Pool g ggr"),
        ("Project,Overall view,Cost,Time; Pier,#A,#R,#G; Pool,#G,#G,#R", "Pier a arg, Pool g ggr"),
        ("Project,Overall view,Cost,Time; Pier,Green,Red,Green; Pool,Green,Green,Red", "Pier g grg, Pool g ggr"),
        ("Project,Summary,Cost,Time; Pier,#A,#R,#G; Pool,#G,#G,#R", "Pier a arg, Pool g ggr"),
        known_limit(
            "Aspect,Pier,Pool; Time,#G,#G; Cost,#R,#G; Quality,#G,#A",
            "Pier - grg, Pool - gga",
            reason="A dashboard with a column for each project is not read.",
        ),
        known_limit(
            "Site,Safety,Quality,Staffing; Pier,#G,#R,#G; Pool,#G,#G,#A",
            "Pier - grg, Pool - gga",
            reason="A dashboard whose rows are headed 'Site' is taken for a matrix, unless it rates an aspect such "
            "as time or budget, or has leads, dates or targets.",
        ),
        known_limit(
            "Project,Comms,Ecology,Heritage; Pier,#G,#R,#G; Pool,#G,#G,#A",
            "Pier - grg, Pool - gga",
            reason="A dashboard without an overall rating needs usual headers, such as 'Cost' and 'Time'.",
        ),
        known_limit(
            "Project,Time,Cost; Pier,#G,Over budget; Pool,#A,On budget",
            "Pier - gr, Pool - ag",
            reason="Without a colour, 'Over budget' and 'On budget' give no rating. Like the arrows beside an "
            "aspect, they are only in cells.",
        ),
    ],
)
def test_printed_dashboards(printed, expected):
    assert summary(read_tables(*tables(printed))[0]) == expected


@pytest.mark.parametrize(
    "printed",
    [
        "Mower,Cost,Quality; Ride-on,✓,✗; Push,✗,✓",
        "Action,Cost,Timescale; Plant trees,#G Low,#R Long; Fit panels,#R High,#A Medium",
        "Scheme,Cost,Benefits; Bypass,#R 1,#G 5; Bus lane,#G 4,#A 3",
        "Scheme,Cost,Benefits; Bypass,#R -,#G ++; Bus lane,#G +,#G +",
        "Project,Cost,Time; Large,#R Over a million,#R Two years; Small,#G Under a million,#G One year",
        "Scheme,Cost,Benefits; Bypass,#R High,#G High; Bus lane,#G Low,#A Medium",
        "Scheme,Cost,Safety,Access,Wildlife; Bypass,#R,#G,#G,#R; Bus lane,#G,#A,#R,#G",
        "Project,Cost,Time; Pier,#g,#g; Pool,#g,#g",
        "Area,Air quality,Water resources; Quay,#R,#G; Mill,#G,#A",
    ],
)
def test_other_tables_under_such_headers_are_no_dashboards(printed):
    assert not any(table.aspects for table in read_tables(*tables(printed))[0])


@pytest.mark.parametrize(
    "header", ["Outputs", "Outcome", "Partners", "Deadline", "Impact", "Deliverability", "Deliverables", "Team"]
)
@pytest.mark.parametrize("suffix", ["", " RAG", " status"])
def test_an_aspect_may_have_the_header_of_another_field(header, suffix):
    found, _ = read_tables(*tables(f"Project,Cost{suffix},Time{suffix},{header}{suffix}; Pier,#R,#G,#A; Pool,#G,#A,#G"))
    assert summary(found) == "Pier - rga, Pool - gag"


@pytest.mark.parametrize("header", ["Combined RAG", "Current position", "This month", "Project health", "DCA"])
def test_other_names_for_the_overall_rating(header):
    found = read_one(*tables(f"Project,{header},Cost,Time; Pier,#A,#R,#G; Pool,#G,#G,#R"))
    assert [row.status for row in found.rows] == ["amber", "green"]


@pytest.mark.parametrize(
    "printed",
    [
        "Risk,Cost,Time,Current risk; Flood,#R,#G,#A; Fire,#G,#R,#G",
        "Event,Likelihood,Cost,Time,Risk score; Flood,#G,#R,#G,#A; Fire,#A,#G,#R,#G",
        "Indicator,Target,Actual,Quality,Cost; Calls,90%,#A 88%,#R,#G; Visits,80%,#G 85%,#G,#R",
        "Action,Cost,Timescale,Progress; Pier,#R High,#G Low,Amber; Pool,#G Low,#R High,Green",
    ],
)
def test_registers_and_scorecards_keep_their_status(printed):
    assert [row.status for row in read_one(*tables(printed)).rows] == ["amber", "green"]


def test_an_aspect_supplies_no_other_field():
    row = read_one(*tables("Name,Risk,Timescale,Progress; Pier,Red,On track,Green; Pool,Green,Delayed,Amber")).rows[1]
    assert (row.title, row.due, row.commentary, row.status_raw, row.status_source) == ("Pool", None, None, None, None)


def test_the_trend_of_an_aspect_is_not_that_of_the_row():
    pack = agendaparse.parse_text(TYPED.format(r="Red ↓", a="Amber ↔", g="Green ↑"))
    assert [row.direction for row in pack.rag_tables[0].rows] == [None] * 3
    assert [found.code for found in warnings(pack)] == ["rag-no-overall-status"]


def test_an_unknown_aspect_in_labelled_lines_costs_no_project():
    text = "Project: Pier\nCost: Red\nTime: Green\nComms: Green\n\nProject: Pool\nCost: Green\nTime: Amber\nComms: Red"
    (table,) = agendaparse.parse_text(text).rag_tables
    assert summary([table]) == "Pier - rg, Pool - ga"
    assert table.rows[1].commentary == "Comms: Red"


def test_minutes_may_have_a_dashboard():
    found, _ = read_tables(heading("Works"), *tables("Project,Cost,Time; Pier,On track,At risk"), kind="minutes")
    assert summary(found) == "Pier - ga"


def test_the_warning_counts_cells_that_gave_no_rating():
    pack = agendaparse.parse_text(WORDS.replace("Amber", "Ambre"))
    assert summary(pack.rag_tables) == "Pier - rgg, Basin - gg, Slipway - ggg"
    assert "No rating was read in 1 of 9 cells" in warnings(pack)[0].message


def test_a_profile_names_the_status(tmp_path):
    profile = tmp_path / "profile.toml"
    profile.write_text('[rag_columns]\nstatus = ["Time"]')
    pack = agendaparse.parse_text(WORDS, profile=profile)
    assert summary(pack.rag_tables) == "Pier g rgg, Basin a gag, Slipway g ggg"
    assert not warnings(pack)


@pytest.mark.parametrize("header", ["Project", "Indicator", "Risk"])
def test_unknown_aspects_give_a_warning(header):
    printed = tables(f"{header},Design,Land,Build; Pier,#G,#R,#G; Pool,#G,#G,#G")
    assert [found.code for found in status_findings(*printed)] == ["table-unclaimed"]


def test_counts_of_an_aspect():
    (table,) = agendaparse.parse_text(WORDS).rag_tables
    assert table.aspects == ("Cost", "Time", "Quality")
    assert (table.counts(), table.counts("Cost")) == ({None: 3}, {"red": 1, "green": 2})
    with pytest.raises(agendaparse.UsageError, match="Cost, Time, Quality"):
        table.counts("Budget")


@pytest.mark.parametrize(
    ("headers", "shown"),
    [
        (["Cost e.g. fees (column 5)", "Time (eg fees)"], ["Cost", "Time"]),
        (["Cost", "Cost (column 4)"], ["Cost", "Cost (column 4)"]),
    ],
)
def test_aspects_are_shown_without_the_examples_in_their_headers(headers, shown):
    table = RagTable(rows=[RagRow(title="Pier", ratings=dict.fromkeys(headers, "red"))])
    pack = agendaparse.parse_text(WORDS).model_copy(update={"rag_tables": (table,), "diagnostics": ()})
    for display in (str(table), table._repr_html_(), str(pack)):
        assert all(name in display for name in shown)
        assert "fees" not in display


def test_an_aspect_is_not_the_status_of_a_period():
    printed = "Project,Q1 actual,Q2 actual,Q2 cost RAG,Q2 time RAG; Pier,£10,£20,#R,#G; Pool,£30,£40,#G,#A"
    row = read_one(*tables(printed)).rows[0]
    assert [(period.actual, period.status) for period in row.history] == [("£10", None), ("£20", None)]


@pytest.mark.parametrize("before", ["", "Ref | Action | Status\nA1 | Paint | Red\nA2 | Mend | Green\n\n# Projects\n\n"])
def test_a_frame_with_a_dashboard_has_columns_of_text(before):
    pytest.importorskip("pandas", minversion="3")  # earlier versions have no type for text
    frame = agendaparse.parse_text(before + WORDS).to_frame("rag_rows")
    assert list(frame[frame.status.str.contains("red") & frame.ref.str.startswith("A")].ref) == (
        ["A1"] if before else []
    )


@pytest.mark.parametrize("word", ["Corporate", "Headline", "Revised", "Sponsor", "YTD", "Traffic light", "R/A/G"])
def test_a_status_that_names_no_subject_is_the_overall_one(word):
    found, _ = read_tables(*tables(f"Project,{word} status,Cost status,Time status; Pier,#A,#R,#G; Pool,#G,#G,#R"))
    assert summary(found) == "Pier a arg, Pool g ggr"


def test_one_empty_overall_rating_does_not_make_a_dashboard():
    text = """| Project | Cost | Time | Overall RAG |
|-|-|-|-|
| Mend the pier | Red | Green | Amber |
| Dredge the channel | Green | Green | Green |
| Light the quay | Red | Red | Red |
| Paint the buoys | Green | Amber | |"""
    assert agendaparse.parse_text(text).rag_tables[0].aspects == ()


@pytest.mark.parametrize(
    "aspect",
    [
        "Quality",
        known_limit(
            "Comms",
            reason="In labelled lines without an overall status, an unknown aspect is commentary, and is not in "
            "ratings.",
        ),
    ],
)
def test_an_aspect_in_labelled_lines_is_a_rating(aspect):
    text = f"Project: Pier\nCost: Red\nTime: Green\n{aspect}: Green\n\n"
    text += f"Project: Pool\nCost: Green\nTime: Amber\n{aspect}: Red"
    assert agendaparse.parse_text(text).rag_tables[0].rows[1].ratings.get(aspect) == "red"


@pytest.mark.parametrize(
    ("printed", "count"),
    [
        known_limit(
            "Project,Q1 Cost,Q1 Time,Q2 Cost,Q2 Time; Pier,Green,Green,Red,Amber; Pool,Green,Amber,Green,Green",
            2,
            reason="A dashboard's ratings for earlier periods are not in history. Only their words are kept, in cells.",
        ),
    ],
)
def test_a_dashboard_has_its_earlier_periods(printed, count):
    assert len(read_one(*tables(printed)).rows[0].history) == count
