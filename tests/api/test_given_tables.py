"""The conventions of pdfplumber, camelot, pandas and polars, and lists of all the tables of a file."""

import io
import re
import warnings

import pdfplumber
import pytest

from agendaparse import AgendaParseWarning, UsageError, extract_rag_tables, parse

pd = pytest.importorskip("pandas")

HEADER = ["Ref", "Action", "Lead", "Status"]
PLAN = [
    HEADER,
    ["H1", "Dredge the channel", "Port Engineer", "Red"],
    ["H2", "Mend the pier", "Clerk", "Green"],
    ["H3", "Paint the buoys", "Boatman", "Green"],
]
REFS = ["H1", "H2", "H3"]
OTHER = [["Boat", "Keel", "Hull", "Mast"], ["Tern", "Long", "Oak", "Pine"]]


def read(source, **options):
    """The tables of a source, and the warnings about those that gave no rows."""
    with warnings.catch_warnings(record=True) as raised:
        warnings.simplefilter("always", AgendaParseWarning)
        tables = extract_rag_tables(source, **options)
    messages = (str(warning.message) for warning in raised)
    return tables, [message for message in messages if "nothing-recognised" in message or "unclaimed" in message]


def values(source, *names):
    found = [tuple(getattr(row, name) for name in names) for table in read(source)[0] for row in table.rows]
    return found if len(names) > 1 else [value for (value,) in found]


def grid(text):
    """Rows between semicolons and cells between commas. "~" is None."""
    return [[None if cell == "~" else cell for cell in row.split(",")] for row in text.split("; ")]


def log(header, words):
    actions = ["Dredge the channel", "Mend the pier", "Paint the buoys", "Let the kiosk", "Fence the quay"]
    return [
        ["Action", "Due", header],
        *([action, "June 2031", word] for action, word in zip(actions, words, strict=False)),
    ]


@pytest.mark.parametrize(
    ("header", "words"),
    [
        ("Status", ["Completed", "In progress", "Completed"]),
        ("Status", ["In progress", "Ongoing"]),
        ("Status", ["Open", "Closed", "Open"]),
        ("Progress", ["On track", "Parts ordered", "Parts ordered"]),
        ("Progress to date", ["Complete", "Parts ordered", "In progress"]),
    ],
)
def test_words_of_progress_give_rows_although_a_log_in_a_paper_does_not(header, words):
    assert values(log(header, words), "status_raw") == words
    assert not parse("\n".join(map(" | ".join, log(header, words))).encode()).rag_tables


@pytest.mark.parametrize(
    ("header", "words"),
    [
        ("Status", ["Pending", "Granted", "Withdrawn"]),
        ("Status", ["Paid", "Outstanding", "Paid"]),
        ("Gate", ["Open", "Closed", "Open"]),
        ("Progress", ["Done", "Parts ordered", "Quotes sought", "Parts ordered", "Quotes sought"]),
    ],
)
def test_other_words_give_none_and_one_warning(header, words):
    tables, [message] = read(log(header, words))
    assert not tables
    assert "no column in which enough of them" in message


def test_a_table_is_read_whatever_paper_its_title_suggests():
    title = [["Minutes of the Harbour Committee held on 4 June 2031"], ["Present:", "Councillors Ash and Elm"]]
    assert len(values([*title, *log("Status", ["Completed", "In progress"])], "title")) == 2


@pytest.mark.parametrize(
    "later",
    [
        "H4,Light steps,Warden,Awaiting parts; H5,Let kiosk,Surveyor,Quotes sought",
        "H4,~,Light steps,Warden,Red; H5,~,Let kiosk,Surveyor,Red",
        "H4,,Light steps,Warden,,Ongoing; H5,,Let kiosk,Surveyor,,Ongoing",
        ",H4,Light steps,,Red,; ,H5,Let kiosk,,Red,",
        "H4,Light steps,Director,Quotes sought; H5,Let kiosk,Director,Red",
        "Land,,,; H4,Light steps,Warden,Red; H5,Let kiosk,Surveyor,Red",
        ",and the two beacons,Trust,; H4,Light steps,Warden,Red; H5,Let kiosk,Surveyor,Red",
    ],
)
def test_a_table_goes_on_without_its_header(later):
    [table], messages = read([PLAN, grid(later)])
    assert [(row.ref, row.title) for row in table.rows[3:]] == [("H4", "Light steps"), ("H5", "Let kiosk")]
    assert all(row.status_raw for row in table.rows)
    assert not messages


def test_a_table_without_references_goes_on_if_a_value_recurs():
    first = [row[1:] for row in PLAN]
    later = grid("Light the steps,Warden,Awaiting parts; Let the kiosk,Clerk,Quotes sought")
    assert len(values([first, later], "title")) == 5
    assert len(values([first, later[:1]], "title")) == 3


def test_a_table_goes_on_although_its_header_is_unusual():
    body = [row[1:] for row in PLAN[1:]]
    later = grid("Light the steps,Warden,Red")
    for rows in ([["Harbour project", "Who runs it", "Harbour status"], *body], body):
        assert len(values([rows, later], "title")) == 4


def test_a_table_of_symbols_has_its_header_and_goes_on():
    first = grid("Harbour project,Who runs it,Harbour light; Dredge,Pilot,🟢; Mend,Clerk,🔴; Paint,Clerk,🟢")
    assert values([first, grid("Light,Warden,🟠")], "status") == ["green", "red", "green", "amber"]


def test_dates_may_follow_a_page_on_which_everything_is_ongoing():
    first = grid("Action,Due,Status; Dredge,Ongoing,Red; Mend the pier,Ongoing,Green")
    assert values([first, grid("Light the steps,May 2031,Red")], "due")[-1] == "May 2031"


def test_two_columns_go_on():
    assert len(values([[row[1::2] for row in PLAN], [["Light the steps", "Red"]]], "title")) == 4


def test_the_rest_of_a_cut_row_is_joined_to_it():
    assert values([PLAN, grid(",and the beacons,,")], "title")[-1] == "Paint the buoys and the beacons"


def test_a_repeated_banner_is_dropped():
    banner = grid("Aim 2,Safer moorings,~,~")
    [table], _ = read([banner + PLAN, banner + grid("H4,Light steps,,Red")])
    assert (table.title, [row.ref for row in table.rows]) == ("Aim 2 Safer moorings", [*REFS, "H4"])


def test_a_table_goes_on_after_boxes_and_footers_and_with_a_status_after_other_tables():
    boxes = [[["Port"], ["Engineer"]], *[[["", "", "7"]]] * 4]
    unknown = grid("H4,Light steps,Warden,Awaiting parts")
    assert values([PLAN, *boxes, unknown], "ref") == [*REFS, "H4"]
    assert values([PLAN, OTHER, unknown], "ref") == REFS
    parts = [grid(f"H{n},Light steps,Warden,Red") for n in (4, 5)]
    assert values([PLAN, OTHER, OTHER, parts[0], OTHER, OTHER, parts[1]], "ref") == [*REFS, "H4", "H5"]
    assert values([PLAN, *[OTHER] * 4, parts[0]], "ref") == REFS


@pytest.mark.parametrize(
    "other",
    [
        ",2030/31,2031/32,2032/33; Rope,£42,£18,£60; Paint,£5,£10,£10",
        ",Moorings,Pier,Kiosk; Rope,£42,£18,£60; Paint,£5,£10,£10",
        ",Red,Amber,Green; Quarter 1,2,0,0; Quarter 2,1,0,1",
        "Complete,On target,Slipping,Closed",
        "Buoy,Reach,Keeper,Lamp; North,Outer,Clerk,Green; South,Inner,Clerk,Red",
        "Rope,Bought from the chandler,May,Hemp; Paint,Left over from spring,June,Gloss",
        "H4,Rope for the launch,Clerk,£42; H5,Paint for the hull,Clerk,£18",
        "Number,Who looks after the buoy,Reach,RAG; 1,Harbour Trust,Outer,Red",
        "Ref,Site,Owner,Use; H4,Slip,Clerk,Boats",
    ],
)
def test_another_table_of_the_same_width_stays_apart(other):
    tables, _ = read([PLAN, grid(other)])
    assert [row.ref for row in tables[0].rows] == REFS


def test_a_named_sheet_continues_no_other():
    tables, _ = read({"Plan": PLAN, "Rest": grid("H4,Light steps,Warden,Red")})
    assert [row.ref for row in tables[0].rows] == REFS


def test_no_table_takes_the_title_or_the_period_of_another():
    replies = [["Replies in Quarter 1 2031/32"], ["Question", "Answer"], ["Is the quay safe?", "Yes"]]
    [table], _ = read([replies, PLAN])
    assert (table.title, table.period) == (None, None)
    cards = [grid(f"{name},~,~,GREEN; Latest: 97%,Target: 90%,Previous: 95%,") for name in ("Berths let", "Lamps lit")]
    [table], _ = read([replies, *cards])
    assert (table.title, len(table.rows)) == (None, 2)


MERGED = grid(
    "Theme,Action,Lead,Status; Water,Dredge,Pilot,Red; ~,Mend the pier,~,~; Land,Paint,Boatman,Amber; ~,Light,~,Green"
)
FILLED = [
    ("Water", "Dredge", "Pilot", "red"),
    ("Water", "Mend the pier", "Pilot", "red"),
    ("Land", "Paint", "Boatman", "amber"),
    ("Land", "Light", "Boatman", "green"),
]


def drawn(rows, spans):
    platypus = pytest.importorskip("reportlab.platypus")
    style = [("GRID", (0, 0), (-1, -1), 0.7, "black"), *(("SPAN", *span) for span in spans)]
    file = io.BytesIO()
    platypus.SimpleDocTemplate(file).build([platypus.Table(rows, style=style)])
    return file


SPANS = [*(((column, 1), (column, 2)) for column in (0, 2, 3)), *(((column, 3), (column, 4)) for column in (0, 2))]


def test_a_cell_that_is_merged_downwards_gives_its_value_to_each_row():
    with pdfplumber.open(drawn(MERGED, SPANS)) as pdf:
        for source in (pdf.pages[0].extract_table(), pdf.pages[0].find_tables()):
            assert values(source, "group", "title", "lead", "status") == FILLED


@pytest.mark.extended
def test_camelots_merged_cells_and_joined_headers(tmp_path):
    (tmp_path / "plan.pdf").write_bytes(drawn(MERGED, SPANS).getvalue())
    [table] = pytest.importorskip("camelot").read_pdf(str(tmp_path / "plan.pdf"))
    table.df.iloc[0, 2:] = ["Lead  Status", ""]
    assert values(table, "group", "title", "lead", "status") == FILLED
    table.df = table.df.iloc[:2]
    table.df.iloc[0, 2:] = ["Lead", "Status"]
    assert values(table, "title") == ["Dredge"]


def with_doubts(source, *names):
    """Some values of each row, and the warnings about cells that may be merged."""
    with warnings.catch_warnings(record=True) as raised:
        warnings.simplefilter("always", AgendaParseWarning)
        rows = [row for table in extract_rag_tables(source) for row in table.rows]
    messages = [str(warning.message) for warning in raised if "find_tables" in str(warning.message)]
    return [tuple(getattr(row, name) for name in names) for row in rows], messages


@pytest.mark.parametrize(
    ("row", "expected", "message"),
    [
        ("H4,Light steps,~,Red", [(None, "red")], "read as empty, .*: Lead of 'H4'\\."),
        ("H4,Light steps,Warden,~", [("Warden", None)], "read as empty, .*: Status of 'H4'\\."),
        ("H4,Light steps,~,~", [(None, None)], "read as empty, .*: Lead of 'H4', Status of 'H4'\\."),
        ("~,Light steps,~,~", [("Boatman", "green")], "read as merged .*: Lead of 'Light steps', Status of"),
        ("~,Light steps,Withdrawn in May,~", [("Withdrawn in May", None)], "read as empty, .*: Status of"),
        ("H4,~,Warden,Red", [("Warden", "red")], None),
        ("H4,Light steps,,", [(None, None)], None),
        ("2,Safer steps,~,~", [(None, None)], None),
        ("Comment,The paint came late.,~,~", [], None),
        ("Land,~,~,~", [], None),
    ],
)
def test_none_takes_a_value_from_above_only_if_its_row_starts_with_none_and_has_no_note(row, expected, message):
    found, messages = with_doubts([*PLAN, *grid(f"{row}; H9,Let kiosk,,Red")], "lead", "status")
    assert found[3:-1] == expected
    assert [bool(re.search(message, text)) for text in messages] == ([True] if message else [])


@pytest.mark.parametrize(("cells", "status"), [("12,~,~", "red"), ("12,Amber,~", "red"), ("12,Moved to 2032,~", None)])
def test_only_words_may_be_a_note_across_the_cells_on_their_right(cells, status):
    rows = grid(f"Theme,Measure,Target,Previous,RAG; Air,Kites,1,,Green; Water,Lamps lit,40,Green,Red; ~,Buoys,{cells}")
    assert with_doubts(rows, "status")[0][2] == (status,)


def test_a_title_may_be_merged_in_any_row():
    assert values([*PLAN, *grid("H4,~,,Red")], "title")[-1] == "Paint the buoys"


def test_only_a_doubt_about_a_rows_status_figure_or_owner_gives_a_warning():
    rows = grid("Action,Boats,Note,Lead,Status; Dredge,4,Late,,Red; Mend the pier,5,~,Clerk,Green; Paint,6,,~,Green")
    assert with_doubts([rows[:3], grid("Boat,Keel,Mast; Tern,9,; Gull,~,12")], "title")[1] == []
    [message] = with_doubts([*rows, *grid("Light,~,,Clerk,Red")], "title")[1]
    assert "Lead of 'Paint', Boats of 'Light'." in message


@pytest.mark.parametrize("first", ["H3", "~"])
@pytest.mark.parametrize("cells", ["12,Reported yearly,~", "New measure,~,~"])
def test_a_note_across_the_figures_takes_no_status(first, cells):
    rows = grid(f"Ref,Measure,Target,Actual,RAG,Note; H2,Lamps lit,40,30,Red,; {first},Buoys painted,{cells},In May")
    found, messages = with_doubts([*rows, *grid("H4,Steps swept,20,22,Green,")], "title", "status")
    assert (found[1], messages) == (("Buoys painted", None), [])


def test_a_merged_status_is_given_without_a_warning_if_the_table_shows_it():
    with pdfplumber.open(drawn(PLAN[:2] + grid("H2,Mend the pier,Clerk,"), [((3, 1), (3, 2))])) as pdf:
        assert with_doubts(pdf.pages[0].find_tables(), "status") == ([("red",), ("red",)], [])


def test_none_is_an_empty_cell_in_the_rows_of_a_workbook():
    for rows in (list(map(tuple, MERGED)), [[*row, 1] for row in MERGED], [*MERGED, [None] * 4]):
        assert values(rows, "title", "lead")[-1] == ("Light", None)


def test_a_missing_reference_gives_no_other_row_the_status_above_it():
    rows = [*PLAN, *grid("~,Light steps,Warden,Red; H5,Let kiosk,Surveyor,~")]
    assert values(rows, "title", "status")[-1] == ("Let kiosk", None)


def test_a_warning_quotes_no_title_for_a_table_without_one():
    with pytest.warns(AgendaParseWarning, match="2 of 5 rows of a RAG table have no status"):
        extract_rag_tables([*PLAN, *grid("H4,Light steps,Warden,; H5,Let kiosk,Surveyor,")])


def test_a_header_of_two_levels_is_merged_although_no_cell_is_empty():
    rows = grid("Measure,Quarter 3,~,RAG; ~,Actual,Target,~; Berths let,41,50,Red; Lamps lit,9,8,Green")
    assert read(rows)[0][0].columns == ("Measure", "Quarter 3 Actual", "Quarter 3 Target", "RAG")


@pytest.mark.parametrize(
    "rows",
    [
        "Action,Status,~,~; Dredge,,On track for,; ~,~,May,~; Mend the pier,Overdue,~,~",
        ",Action,,,Status,; Dredge,~,~,On track for May,~,~; Mend the pier,~,~,Overdue,~,~",
        "Action,Status,~; Dredge,On track for May,; ~,~,On track for May; Mend the pier,Overdue,~",
    ],
)
def test_the_rows_and_columns_that_shading_adds_are_joined(rows):
    [table], _ = read(grid(rows))
    assert [tuple(row.cells.values()) for row in table.rows] == [
        ("Dredge", "On track for May"),
        ("Mend the pier", "Overdue"),
    ]


def test_a_heading_across_wrapped_rows_is_a_group():
    rows = grid("Action,Lead,Status; Safer moorings,~,~; Dredge the\nchannel,Pilot,Red; Mend the pier,Clerk,Green")
    assert values(rows, "group") == ["Safer moorings"] * 2


def test_a_small_table_inside_a_cell_adds_no_columns():
    later = [["H4", "Light steps", "Lamps:", "", "Red"], ["", "", "North", "South", ""], ["", "", "4", "2", ""]]
    spans = [((2, 0), (3, 0)), *(((column, 0), (column, 2)) for column in (0, 1, 4))]
    with pdfplumber.open(drawn(later, spans)) as pdf:
        assert values([PLAN, *pdf.pages[0].find_tables()], "lead", "status")[3:] == [("Lamps: North South 4 2", "red")]


def test_a_further_line_is_no_row():
    assert values([*PLAN, *grid("~,and the beacons,~,~")], "title")[2:] == ["Paint the buoys and the beacons"]


def test_a_header_of_two_levels_keeps_its_columns():
    rows = grid("Measure,Quarter 3,~,Trend,RAG; ~,Actual,Target,~,~; Berths let,41,50,,Red; Lamps lit,9,8,,Green")
    assert read(rows)[0][0].columns == ("Measure", "Quarter 3 Actual", "Quarter 3 Target", "Trend", "RAG")


def test_a_form_keeps_the_name_in_its_first_row():
    form = "{},~,~; Risk rating,~,Impact; Owner,Clerk,; Current RAG rating,Red,~"
    names = ["Risk 1: The pier floods", "Risk 2: The pilot leaves"]
    assert values([grid(form.format(name)) for name in names], "title") == ["The pier floods", "The pilot leaves"]


@pytest.mark.parametrize(
    ("printed", "expected"),
    [
        ("P\nercentage let", "Percentage let"),
        ("A\nnnual dues", "Annual dues"),
        ("I\nncome from dues", "Income from dues"),
        ("A\nverage \nwait", "Average wait"),
        ("A\nnew pier", "A new pier"),
        ("I\nfeel safe", "I feel safe"),
        ("B \nroads swept", "B roads swept"),
        ("B\nRoads swept", "B Roads swept"),
    ],
)
def test_camelots_break_after_a_first_letter(printed, expected):
    frame = pd.DataFrame([["Measure", "Status"], [printed, "G\nREEN"], ["Lamps lit", "Red"]])
    assert values(frame, "title", "status")[0] == (expected, "green")


@pytest.mark.parametrize(
    "above",
    [
        "Lead officer:,Ann Ash; Target date:,01/04/2032",
        "Service,Harbour; Overall status,Amber",
        "Owner:,Ann Ash,Updated:,4 May",
        "Lead officer: Ann Ash",
        "Service,Harbour,Author,Ann Ash",
        "Key:,Red,Amber,Green",
    ],
)
def test_labels_above_the_header_are_no_part_of_it(above):
    def sheet(quarter):
        rows = [["Harbour Plan"], *grid(above), ["Period:", f"Quarter {quarter} 2031/32"], [], *PLAN]
        return pd.DataFrame([[*row, *[None] * (4 - len(row))] for row in rows])

    tables, _ = read({"One": sheet(1), "Two": sheet(2)})
    assert [(table.title, table.period, table.columns, len(table.rows)) for table in tables] == [
        ("Harbour Plan", f"Quarter {quarter} 2031/32", tuple(HEADER), 3) for quarter in (1, 2)
    ]


def test_labels_may_be_as_wide_as_the_table():
    assert read([["Service:", "Harbour"], *(row[1::2] for row in PLAN)])[0][0].columns == ("Action", "Status")


def test_the_upper_level_of_a_header_is_no_label():
    rows = grid("Details,,Quarter 2,; Ref,Measure,Actual,RAG; K1,Berths let,41,Red; K2,Lamps lit,9,Green")
    assert "Quarter 2" in read(rows)[0][0].columns[2]
    rows = grid("Measure,Quarter 2,,; ,Target,Actual,RAG; Berths let,50,41,Red; Lamps lit,8,9,Green")
    assert read(rows)[0][0].columns[0] == "Measure"


@pytest.mark.parametrize("library", ["pandas", "polars"])
@pytest.mark.parametrize("joined", ["lead_officer rag_status", "LeadOfficer RAGStatus", "leadOfficer currentRAG"])
def test_names_without_spaces_are_read_and_kept(library, joined):
    names = ["ref", "action", *joined.split()]
    frame = pytest.importorskip(library).DataFrame(dict(zip(names, zip(*PLAN[1:], strict=True), strict=True)))
    [table], _ = read(frame)
    assert (table.rows[0].lead, table.rows[0].status) == ("Port Engineer", "red")
    assert table.columns == tuple(table.rows[0].cells) == tuple(names)


def test_an_abbreviation_is_one_word():
    rows = grid("KPIs,DoT,RAG; Berths let,Improving,Red; Lamps lit,Worsening,Green")
    assert values(rows, "title", "direction")[0] == ("Berths let", "improving")


def test_a_lazy_frame_is_collected():
    frame = pytest.importorskip("polars").LazyFrame(PLAN[1:], schema=HEADER, orient="row")
    assert values(frame, "ref") == values({"Harbour": frame}, "ref") == REFS


def test_a_profile_may_name_a_header_with_underscores():
    rows = [["action", "tide_mark"], ["Dredge the channel", "Adrift"]]
    [table], _ = read(rows, profile={"rag_columns": {"status": ["tide_mark"]}})
    assert table.rows[0].status_raw == "Adrift"


def test_the_names_that_polars_makes_up_are_dropped():
    polars = pytest.importorskip("polars")
    text = b"Action,Note,Note,Status\nMend the pier,Late,,Red\n"
    for has_header in (True, False):
        [table], _ = read(polars.read_csv(text, has_header=has_header))
        assert table.columns == ("Action", "Note", "Note", "Status")


@pytest.mark.parametrize("repeats", ["RAG.1 RAG.2", "RAG_1 RAG_2", "RAG0 RAG1", "RAG_duplicated_0 RAG_duplicated_1"])
def test_each_name_for_a_repeated_header_gives_the_latest_status(repeats):
    second, third = repeats.split()
    body = grid("Berths let,4,Red,9,Green,8,Amber; Lamps lit,7,Green,5,Amber,2,Red")
    frame = pd.DataFrame(body, columns=["Measure", "Q1", "RAG", "Q2", second, "Q3", third])
    assert values(frame, "actual", "status") == [("8", "amber"), ("2", "red")]


@pytest.mark.parametrize(
    ("first", "second"),
    [
        ("Ref,Action,Lead,Status; H1,Dredge,Pilot,Red", "0-H2,1-Clerk,2-Clerk,3-Green"),
        ("Harbour Plan,Col1,Col2,Col3; Ref,Action,Lead,Status; H1,Dredge,Pilot,Red", "H2,Mend,Col2,Green"),
    ],
)
def test_the_names_that_pymupdf_makes_up_are_dropped(first, second):
    frames = [pd.DataFrame(body, columns=names) for names, *body in map(grid, (first, second))]
    [table], _ = read(frames)
    assert (table.columns, [row.ref for row in table.rows]) == (tuple(HEADER), ["H1", "H2"])
    assert table.rows[1].lead in ("Clerk", None)


def test_pymupdfs_frames_have_the_covered_cells_of_its_rows():
    names, *body = grid("Action,Status,Col2,Col3; Dredge,,On track for,; ~,~,May,~; Mend the pier,Overdue,~,~")
    assert values(pd.DataFrame(body, columns=names), "status_raw") == ["On track for May", "Overdue"]


def test_the_tenth_of_a_series_of_headers_is_no_repeat_of_the_first():
    names = ["Measure", *(f"P{n}" for n in range(1, 13)), "Status"]
    [table], _ = read(pd.DataFrame([["Berths let", *range(12), "Red"]], columns=names))
    assert table.columns == tuple(names)


def test_a_header_may_start_with_its_position():
    frame = pd.DataFrame(grid("Berths let,4,Red"), columns=["Measure", "1-year target", "Status"])
    assert read(frame)[0][0].columns[1] == "1-year target"


@pytest.mark.parametrize("time", [" 00:00:00", " 12:30:00", "T00:00:00.000"])
def test_a_date_that_polars_wrote_as_text(time):
    rows = grid(f"Action,Due,Status; Dredge,2031-03-04{time},Red; Mend the pier,Ongoing,Green")
    assert [str(date) for date in values(rows, "due_date")] == ["2031-03-04", "None"]


@pytest.mark.parametrize("order", [1, -1])
def test_a_scorecard_goes_on_with_words_in_place_of_figures(order):
    parts = [
        grid("Berths let,90%,94%,Green; Lamps lit,40,30,Red"),
        grid("Pilots licensed,All,Most,Amber; Audit passed,Yes,Yes,Green"),
    ][::order]
    first = [["Indicator", "Target", "Actual", "RAG"], *parts[0]]
    assert [len(table.rows) for table in read([first, parts[1]])[0]] == [4]
    assert len(read([first, OTHER, parts[1]])[0][0].rows) == 2


def test_a_plan_with_comments_does_not_continue_a_scorecard():
    scorecard = grid("Indicator,Target,Actual,RAG; Berths let,90,94,Green; Lamps lit,40,30,Red")
    plan = grid("Dredge the basin,Ann Ash,Quotes were sought in May,Amber; Mend it,Bo Elm,Work starts in June,Green")
    assert len(read([scorecard, plan])[0][0].rows) == 2


@pytest.mark.parametrize("counts", [",1,,1,,1,1", ",1,,1,n/a,1,1"])
def test_a_box_of_totals_gives_no_row(counts):
    assert values([grid(f"KPI Totals,GREEN,AMBER,RED,,,; {counts}"), PLAN], "ref") == REFS


def test_a_header_that_pandas_doubled():
    columns = pd.MultiIndex.from_tuples([("Measure", "Measure"), ("Q2", "Actual"), ("Q2", "RAG")])
    frame = pd.DataFrame([["Berths let", 30, "Red"], ["Lamps lit", 5, "Green"]], columns=columns)
    assert read(frame)[0][0].columns == ("Measure", "Q2 Actual", "Q2 RAG")


@pytest.mark.parametrize(
    ("first", "second", "expected"),
    [("90", "90.5", "90.5"), ("90", "90.1", "90.1"), ("Aim 1", "Aim 1.1", "Aim 1.1"), ("2031", "2031.1", "2031")],
)
def test_a_number_in_a_header_is_no_mark_of_a_repeat(first, second, expected):
    frame = pd.DataFrame([["Lamps lit", "a", "b", "Red"]], columns=["Measure", first, second, "Status"])
    assert read(frame)[0][0].columns[2] == expected


@pytest.mark.parametrize(
    "index",
    [
        pd.Index(["Berths let", "Lamps lit", 2031]),
        pd.CategoricalIndex(["Berths let", "Lamps lit", "Dues paid"]),
        pd.MultiIndex.from_product([["Harbour"], ["Berths let", "Lamps lit", "Dues paid"]]),
    ],
)
def test_an_unnamed_index_is_kept_unless_it_numbers_the_rows(index):
    frame = pd.DataFrame({"Target": [9, 8, 7], "Status": ["Red", "Green", "Green"]}, index)
    assert values(frame, "title")[:2] == ["Berths let", "Lamps lit"]


def test_each_cause_has_one_warning():
    totals = grid(",Red,Amber,Green; Quarter 1,2,0,0")
    tables, messages = read([OTHER, PLAN, OTHER, totals, [["Light the steps", "Red"]], [["Light"], ["the steps"]]])
    assert len(tables) == 1
    assert [message[:49] for message in messages] == [
        "Each of the tables 1 and 3 has no statuses in wor",
        "Table 4 has statuses but no RAG rows, because it ",
        "Table 5 has no column of statuses in words under ",
    ]


def test_unknown_words_under_a_header_of_status_are_the_cause():
    _, [message] = read(log("Status", ["Parts ordered", "Quotes sought"]))
    assert "none of its words is a known one" in message


def test_totals_that_were_read_give_no_warning():
    [table], messages = read([grid("Red,Amber,Green; 1,0,2"), PLAN])
    assert (table.summary["green"], messages) == (2, [])


def test_a_long_list_of_tables_is_cut_short():
    assert "8, 9 and 3 more has" in read([OTHER] * 12)[1][0]


def test_a_sheet_that_gave_nothing_is_reported_although_another_has_its_titles():
    _, [message] = read({"May": PLAN, "June": [HEADER, *([*row[:3], ""] for row in PLAN[1:])]})
    assert message.startswith("Table 'June' has no statuses")


@pytest.mark.parametrize("source", [None, [], [None], {}, iter([])])
def test_no_table_was_given(source):
    with pytest.raises(UsageError, match="no table was given"):
        extract_rag_tables(source)
