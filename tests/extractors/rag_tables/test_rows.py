"""Rows: their fields, their groups, and tables that continue across pages."""

import pytest

import agendaparse
from agendaparse.document import Box, Line, Segment
from tests.extractors.rag_tables.builders import codes, heading, paragraph, read_one, read_tables, stacked, table

HEADERS = ["Ref", "Action", "By When", "Lead", "Partners", "Status", "Progress"]


def test_every_field() -> None:
    found = read_one(
        heading("Part A: Actions"),
        table(
            HEADERS,
            ["CS 1", "Plant ten trees|in the park", "May 2030", "Parks", "Friends", "#G Green", "Six stand."],
            ["CS 2", "Mend the gate", "June 2030", "Works", "", "#A Amber", "The hinge is late."],
        ),
    )
    assert found.title == "Part A: Actions"
    assert found.columns == tuple(HEADERS)
    row = found.rows[0]
    assert (row.ref, row.ref_raw, row.title) == ("CS 1", "CS 1", "Plant ten trees in the park")
    assert (row.status, row.status_raw, row.status_source) == ("green", "Green", "text")
    assert (row.due, row.lead, row.partners, row.commentary) == ("May 2030", "Parks", "Friends", "Six stand.")
    assert found.rows[1].partners is None
    assert list(row.cells) == HEADERS
    assert row.cells["Status"] == "Green"


def test_measures() -> None:
    found = read_one(
        table(
            ["KPI", "Measure", "Target", "Latest", "Previous", "RAG", "DoT"],
            ["K1", "Calls answered", "90%", "93%", "91%", "#G", "@up"],
            ["K2", "Bins missed", "5", "9", "4", "#R", "@down"],
            ["K3", "Rent collected", "98%", "97%", "97%", "#A", "@level"],
        ),
    )
    row = found.rows[0]
    assert (row.ref, row.target, row.actual, row.previous) == ("K1", "90%", "93%", "91%")
    assert [row.status for row in found.rows] == ["green", "red", "amber"]
    assert {row.status_source for row in found.rows} == {"colour"}
    assert [row.direction for row in found.rows] == ["improving", "worsening", "stable"]


def test_plain_headers_are_recognised_by_their_words() -> None:
    found = read_one(
        table(
            ["Main risks", "RAG rating", "Planned mitigation measures", "RAG rating (after)"],
            ["The mill floods", "Red", "A wall is built.", "Amber"],
            ["The roof leaks", "Amber", "It is mended.", "Green"],
            header=False,
        )
    )
    assert [(row.title, row.status) for row in found.rows] == [("The mill floods", "red"), ("The roof leaks", "amber")]


def test_levels_of_a_header_are_joined() -> None:
    found = read_one(
        table(
            ["Public Health KPIs", "RAG rating", "<", "DoT"],
            ["^", "**Latest**", "**Previous**", "^"],
            ["Health checks", "#G GREEN", "#A AMBER", "@up"],
            ["Screens", "#R RED", "#R RED", "@level"],
        ),
    )
    assert found.columns == ("Public Health KPIs", "RAG rating Latest", "RAG rating Previous", "DoT")
    assert found.title == "Public Health KPIs"
    assert [(row.status, row.previous_status) for row in found.rows] == [("green", "amber"), ("red", "red")]


def test_latest_of_several_periods() -> None:
    found = read_one(
        table(
            ["Ref", "Measure", "Quarter 1", "<", "<", "Quarter 2", "<", "<"],
            ["^", "^", "Target", "Actual", "RAG", "Target", "Actual", "RAG"],
            ["1", "Calls answered", "90%", "85%", "#A", "91%", "95%", "#G"],
            ["2", "Bins missed", "5", "5", "#G", "6", "9", "#R"],
        ),
    )
    row = found.rows[0]
    assert (row.status, row.previous_status, row.target, row.actual, row.previous) == (
        "green",
        "amber",
        "91%",
        "95%",
        "85%",
    )


def test_overall_rating_among_several() -> None:
    found = read_one(
        table(
            ["Project", "Time RAG", "Cost RAG", "Overall RAG"],
            ["New depot", "Red", "Green", "Amber"],
            ["Old baths", "Green", "Red", "Red"],
        )
    )
    assert [row.status for row in found.rows] == ["amber", "red"]


def test_coloured_figures() -> None:
    found = read_one(
        heading("Indicators"),
        table(
            ["Indicator", "Target", "Q1", "Q2", "Q3"],
            ["Tax collected", "95%", "#G 96%", "#A 94%", ""],
            ["Calls answered", "90%", "#R 80%", "#G 93%", ""],
        ),
    )
    assert [(r.status, r.actual, r.previous_status, r.previous) for r in found.rows] == [
        ("amber", "94%", "green", "96%"),
        ("green", "93%", "red", "80%"),
    ]


def test_merged_rows_are_groups() -> None:
    found = read_one(
        table(
            HEADERS[:6],
            ["Clean Streets"],
            ["1.1", "Sweep", "May", "Works", "", "Green"],
            ["Safe Parks"],
            ["2.1", "Lock the gates", "May", "Parks", "", "Red"],
        ),
    )
    assert [row.group for row in found.rows] == ["Clean Streets", "Safe Parks"]


def test_heading_rows_that_are_not_merged() -> None:
    found = read_one(
        table(
            HEADERS[:6],
            ["**Domestic Abuse**", "", "", "", "", ""],
            ["1.1", "Train ten advisers", "May", "Works", "", "Green"],
            ["**Fraud and Doorstep Crime**", "", "", "", "", ""],
            ["2.1", "Print a leaflet", "May", "Parks", "", "Red"],
        ),
    )
    assert [row.group for row in found.rows] == ["Domestic Abuse", "Fraud and Doorstep Crime"]


def test_group_beside_its_rows() -> None:
    found = read_one(
        table(
            ["Priority", "Action", "Due", "RAG"],
            ["Clean", "Sweep streets", "May", "Green"],
            ["^", "Empty bins", "June", "Red"],
            ["Safe", "Mend cameras", "July", "Red"],
        ),
    )
    assert [(row.group, row.title) for row in found.rows] == [
        ("Clean", "Sweep streets"),
        ("Clean", "Empty bins"),
        ("Safe", "Mend cameras"),
    ]


def test_row_cut_by_the_page_end() -> None:
    found = read_one(
        stacked(
            table(HEADERS, ["1", "Plant ten", "May", "Parks", "", "#G Green", "Six"], page=1),
            table(
                ["", "trees", "", "", "", "#G", "stand."],
                ["2", "Mend the gate", "June", "Works", "", "Red", "No"],
                header=False,
                page=2,
            ),
        )
    )
    assert [(row.ref, row.title, row.commentary) for row in found.rows] == [
        ("1", "Plant ten trees", "Six stand."),
        ("2", "Mend the gate", "No"),
    ]


def test_row_without_reference_is_a_row_where_it_states_a_status() -> None:
    found = read_one(
        stacked(
            table(HEADERS, ["1", "Plant ten trees", "May", "Parks", "", "Green", "Six"], page=1),
            table(
                ["", "Repeat victims fall", "", "", "", "Green", "Two"],
                ["2", "Mend it", "June", "Works", "", "Red", "No"],
                header=False,
                page=2,
            ),
        )
    )
    assert [row.ref for row in found.rows] == ["1", None, "2"]


def test_parts_without_geometry_are_one_table() -> None:
    found = read_one(
        heading("Part B"),
        table(HEADERS[:6], ["First Group"], ["1.1", "Sweep the street", "May", "Works", "", "Green"]),
        paragraph("Agenda Item 7"),
        table(HEADERS[:6], ["Second Group"], ["2.1", "Lock gates", "May", "Parks", "", "Amber"]),
    )
    assert [(r.ref, r.group, r.title) for r in found.rows] == [
        ("1.1", "First Group", "Sweep the street"),
        ("2.1", "Second Group", "Lock gates"),
    ]


def test_headings_separate_tables() -> None:
    rows = ["1.1", "Sweep the street", "May", "Works", "", "Green"]
    tables, _ = read_tables(heading("Part A"), table(HEADERS[:6], rows), heading("Part B"), table(HEADERS[:6], rows))
    assert [found.title for found in tables] == ["Part A", "Part B"]
    tables, _ = read_tables(
        heading("Part A"), table(HEADERS[:6], rows), heading("Part A (continued)"), table(HEADERS[:6], rows)
    )
    assert [len(found.rows) for found in tables] == [2]


def test_caption_inside_the_table() -> None:
    found = read_one(
        heading("Appendix"),
        table(["Ref", "Action", "Status"], ["1", "Sweep", "Green"], ["2", "Dig", "Red"]),
    )
    assert found.title == "Appendix"
    captioned = table(["Keeping the Borough Clean"], ["Ref", "Action", "Status"], ["1", "Sweep", "Green"], header=False)
    assert read_one(heading("Appendix"), captioned).title == "Keeping the Borough Clean"


def test_a_totals_row_is_skipped() -> None:
    found = read_one(
        table(
            ["Saving", "RAG", "Comment"],
            ["Review fees", "Green", "Done"],
            ["Vacancies", "Red", "No"],
            ["Total", "", ""],
        )
    )
    assert len(found.rows) == 2


def test_period() -> None:
    with_period = table(
        ["Ref", "Action", "Status", "Quarter 2|1st July - 30th Sept 2030"],
        ["1", "Sweep", "Green", "Done in full by all the teams."],
    )
    assert read_one(with_period).period == "Quarter 2, 1st July - 30th Sept 2030"
    plain = table(["Ref", "Action", "Status"], ["1", "Sweep", "Green"])
    assert read_one(heading("Quarter 3 2030/31 Performance"), plain).period == "Quarter 3 2030/31"
    assert read_one(heading("Performance"), plain).period is None


def test_period_and_its_dates_on_two_lines() -> None:
    with_period = table(
        ["Ref", "Action", "Status", "Half Year 1"], ["1", "Sweep", "Green", "Done in full by all the teams."]
    )
    (block,) = with_period.cells[3].blocks
    texts = (block.text, "1st April 2031 - 30th Sept 2031")
    block.lines = [Line(1, [Segment(text, Box(0, 12 * i, 90, 12 * i + 10), [])]) for i, text in enumerate(texts)]
    block.text = " ".join(texts)
    assert read_one(with_period).period == "Half Year 1, 1st April 2031 - 30th Sept 2031"


def test_heading_is_cited_with_its_table() -> None:
    title = heading("Actions")
    title.lines = [Line(1, [Segment("Actions", Box(72, 40, 120, 52), [])])]
    found = read_one(title, table(["Ref", "Action", "Status"], ["1", "Sweep", "Green"]))
    assert (found.title, [where.bbox for where in found.where]) == ("Actions", [Box(72, 40, 120, 52)])


def test_missing_header_and_double_header_keep_their_cells() -> None:
    found = read_one(table(["Action", "RAG", "Note", "Note", ""], ["Sweep the street", "Green", "a", "b", "c"]))
    assert dict(found.rows[0].cells) == {
        "Action": "Sweep the street",
        "RAG": "Green",
        "Note": "a",
        "Note (column 4)": "b",
        "column 5": "c",
    }


def test_a_consistent_table_has_no_diagnostics() -> None:
    _, ctx = read_tables(table(["Ref", "Action", "Status"], ["1", "Sweep", "#G Green"], ["2", "Dig", "#R Red"]))
    assert codes(ctx) == []


def test_period_alone_above_the_headers() -> None:
    found = read_one(
        table(
            ["", "", "", "", "Quarter 2 2030/31"],
            ["Ref", "Action", "By When", "Status", ""],
            ["1", "Sweep the street", "May", "Green", "Every street was swept once a week."],
            header=False,
        )
    )
    assert found.columns == ("Ref", "Action", "By When", "Status", "Quarter 2 2030/31")
    assert (found.period, found.rows[0].commentary) == ("Quarter 2 2030/31", "Every street was swept once a week.")


def test_repeated_names_are_groups_but_ranks_are_not() -> None:
    headers = ["Audit", "Recommendation", "Priority", "Status"]
    rows = [
        ["Payroll", "Reconcile each month", "#R High", "Green"],
        ["Payroll", "Keep a register", "#A Medium", "Red"],
        ["Trees", "Inspect yearly", "#R High", "Amber"],
    ]
    found = read_one(table(headers, *rows))
    assert [(row.group, row.title) for row in found.rows] == [
        ("Payroll", "Reconcile each month"),
        ("Payroll", "Keep a register"),
        ("Trees", "Inspect yearly"),
    ]


def test_the_last_of_several_years_is_the_result() -> None:
    headers = [
        "PI",
        "Description",
        "2029/30 outturn",
        "2030/31 outturn",
        "2030/31 target",
        "Target met?",
        "Where are we now?",
    ]
    rows = [
        ["C1", "Tax collected", "97%", "98%", "97.5%", "#G Yes", "Fine"],
        ["C2", "Rates collected", "95%", "91%", "96%", "#R No", "Low"],
    ]
    row = read_one(table(headers, *rows)).rows[1]
    assert (row.actual, row.previous, row.target, row.commentary) == ("91%", "95%", "96%", "Low")
    assert (row.status, row.status_raw, row.status_source) == ("red", "No", "colour")


def test_the_meeting_date_is_not_the_due_date() -> None:
    rows = [["1", "Sweep", "18.03.31", "June 2031", "Green"], ["2", "Dig", "18.03.31", "July 2031", "Red"]]
    found = read_one(table(["No", "Action", "Date", "Expected completion date", "RAG"], *rows))
    assert [row.due for row in found.rows] == ["June 2031", "July 2031"]
    found = read_one(table(["No", "Action", "Date", "RAG"], *[[*row[:3], row[4]] for row in rows]))
    assert [row.due for row in found.rows] == [None, None]


def test_a_date_or_committee_above_a_table_is_not_its_title() -> None:
    headings = [heading("Rolling Actions Log"), heading("Parks Committee"), heading("17 June 2031")]
    headings.append(heading("Position as at 10 June 2031"))
    found = read_one(*headings, table(["No", "Action", "RAG"], ["1", "Sweep", "Green"], ["2", "Dig", "Red"]))
    assert found.title == "Rolling Actions Log"


def test_a_footnote_does_not_split_a_table():
    above = table(["Top risks", "RAG", "Mitigation measures"], ["Prices rise", "Red", "Hold a reserve"], page=1)
    below = table(["Top risks", "RAG", "Mitigation measures"], ["Staff leave", "Amber", "Train others"], page=2)
    found = read_one(above, paragraph("²¹ See the register of risks."), below)
    assert [(row.title, row.commentary) for row in found.rows] == [
        ("Prices rise", "Hold a reserve"),
        ("Staff leave", "Train others"),
    ]


def test_a_quarter_without_a_year_belongs_to_the_latest_year() -> None:
    headers = ["Indicator", "2030/31 Actual", "2031/32 Target", "Q1 Target", "Q1 Actual", "Status"]
    (row,) = read_one(table(headers, ["Fires", "412", "400", "100", "96", "Achieving"])).rows
    assert (row.previous, row.target, row.actual, row.status) == ("412", "100", "96", "green")


def test_the_last_of_several_months_is_the_result() -> None:
    (row,) = read_one(
        table(["KPI", "Target", "May", "June", "July", "RAG"], ["Calls", "85%", "80%", "82%", "86%", "G"])
    ).rows
    assert (row.previous, row.actual) == ("82%", "86%")


def test_directions_in_words_are_not_results() -> None:
    headers = ["Indicator", "Good performance", "Jun-30", "Jun-31", "Status", "Performance compared to last year"]
    (row,) = read_one(table(headers, ["Tax paid", "Higher", "29.1%", "29.4%", "Green", "Better"])).rows
    assert (row.previous, row.actual, row.direction) == ("29.1%", "29.4%", "improving")


def test_a_result_has_the_target_of_its_own_quarter() -> None:
    headers = ["Indicator", "Q1 Target", "Q2 Target", "Q3 Target", "Q1 Actual", "Q2 Actual", "RAG"]
    (row,) = read_one(table(headers, ["Fires", "10", "20", "30", "9", "21", "Red"])).rows
    assert (row.target, row.actual, row.previous) == ("20", "21", "9")


def test_an_update_with_a_lead_is_a_row_and_one_with_a_remark_is_commentary() -> None:
    pier = [["Mend the pier", "Clerk", "Red"], ["Update", "Town Clerk", ""]]
    hall = [["Paint the hall", "Clerk", "Green"], ["Update", "Paint ordered", ""]]
    rows = read_one(table(["Action", "Lead", "RAG"], *pier, *hall)).rows
    assert [row.title for row in rows] == ["Mend the pier", "Update", "Paint the hall"]
    assert [row.commentary for row in rows] == [None, None, "Paint ordered"]


def plan_with(first, second, refs):
    rows = [
        f"| {first} | Keeping homes safe | | |",
        f"| {refs[0]} | Service every boiler | Estates | Red |",
        f"| {second} | Listening to tenants | | |",
        f"| {refs[1]} | Answer letters | Office | Green |",
    ]
    text = "\n".join(["| Ref | Activity | Lead | Status |", "|---|---|---|---|", *rows])
    return agendaparse.extract_rag_tables(text=text)[0].rows


@pytest.mark.parametrize(
    ("first", "second", "refs"),
    [
        ("#", "#", ("1", "2")),
        ("*", "*", ("1", "2")),
        ("A", "B", ("1", "2")),
        ("1", "2", ("1.1", "2.1")),
        ("A", "B", ("A1", "B1")),
    ],
)
def test_a_heading_with_the_mark_of_its_section_is_no_row(first, second, refs):
    rows = plan_with(first, second, refs)
    assert [(row.ref, row.group) for row in rows] == [
        (refs[0], "Keeping homes safe"),
        (refs[1], "Listening to tenants"),
    ]


@pytest.mark.parametrize(("first", "second", "refs"), [("1", "3", ("2", "4")), ("1", "2", ("10", "20"))])
def test_an_unrated_action_with_its_own_reference_is_a_row(first, second, refs):
    assert [row.ref for row in plan_with(first, second, refs)] == [first, refs[0], second, refs[1]]
