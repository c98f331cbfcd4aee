"""A RAG table is read however it is typed, in every format, wherever it stands."""

from io import BytesIO

import pytest
from pikepdf import Pdf

import agendaparse
from agendaparse.document import Block, Cell, Style
from agendaparse.extractors.rag_tables.cell_texts import separated_text
from agendaparse.grammar.text_widths import GRID_FONT
from tests.readers.pdf.build import pdf_of, text
from tests.readers.word.build import docx, p
from tests.support.limits import known_limit

ROWS = [
    ("Ref", "Action", "Status"),
    ("L1", "Grease the lock gates", "Amber"),
    ("L2", "Weed the towpath", "Green"),
    ("L3", "Paint the bridge", "Red"),
]
EXPECTED = [(title, status.lower()) for _, title, status in ROWS[1:]]
MINUTES = (
    "Minutes of the Canal Committee held on 7 May 2030\nPresent: Cllrs Ash, Elm and Oak\n\n1. Works\n{}\n\n"
    "2. Tolls\nResolved: That tolls rise."
)
REPORT = "CANAL WORKS\nReport of: Director of Place\nRecommendation: That the works be noted.\n\n{}"


def drawn(lines):
    """A page in one font. A tab goes to the next column."""
    return "".join(
        text(cell, 50 + 130 * column, 700 - 14 * row)
        for row, line in enumerate(lines)
        for column, cell in enumerate(line.split("\t"))
        if cell
    )


def two_pages(*pages):
    first, second = (Pdf.open(BytesIO(pdf_of(drawn(lines)))) for lines in pages)
    first.pages.extend(second.pages)
    first.save(saved := BytesIO())
    return saved.getvalue()


FORMATS = {
    "text": lambda lines: "\n".join(lines).encode(),
    "markdown": lambda lines: "\n".join(["# Canal", "## Summer", *lines]).encode(),
    "html": lambda lines: f"<html><p>{'<br>'.join(lines)}</p>".encode(),
    "pre": lambda lines: "\n".join(["<html><pre>", *lines, "</pre>"]).encode(),
    "word": lambda lines: docx("".join(map(p, lines)).replace("\t", "</w:t><w:tab/><w:t>")),
    "pdf": lambda lines: pdf_of(drawn(lines)),
}


def parse(source, form="text"):
    return agendaparse.parse(FORMATS[form](source.split("\n")), ocr=False)


def typed(pattern, rows=ROWS):
    return "\n".join(pattern.format(*row) for row in rows)


def rated(pack):
    return [(row.title, row.status) for table in pack.rag_tables for row in table.rows]


@pytest.mark.sweep(every=5)
@pytest.mark.parametrize("form", FORMATS)
@pytest.mark.parametrize("pattern", ["{} | {} | {}", "|{}|{}|{}|", "{1} | {2}", "{2} | {0} | {1}", "{} - {} - {}"])
def test_delimiters(pattern, form):
    assert rated(parse(typed(pattern), form)) == EXPECTED


@pytest.mark.sweep(every=5)
@pytest.mark.parametrize("form", ["text", "markdown", "pre", "word"])
@pytest.mark.parametrize("pattern", ["{}  {}  {}", "{:6}{:26}{}", "{1:26}{2}", "{}\t{}\t{}", "{1}\t\t{2}"])
def test_spaces_and_tabs(pattern, form):
    assert rated(parse(typed(pattern), form)) == EXPECTED


@pytest.mark.sweep(every=5)
@pytest.mark.parametrize("form", FORMATS)
@pytest.mark.parametrize("pattern", ["{} {}: {}", "- {1} ({2})", "{} | {} | {}", "{1} - {2} - see note", "{1} [{2}]"])
def test_one_line_to_a_row(pattern, form):
    assert rated(parse("Progress\n" + typed(pattern, ROWS[1:]), form)) == EXPECTED


@pytest.mark.sweep(every=5)
@pytest.mark.parametrize("form", ["text", "pdf"])
@pytest.mark.parametrize(
    "source",
    [
        typed("{} | {} | {}").replace("lock ", "lock\n"),
        typed("{} | {} | {}").replace("| Green", "|\nGreen"),
        typed("{} | {} | {}").replace("\n", "\n\n"),
        typed("{} | {} | {}").replace("\nL2", "\nOutdoors\nL2"),
        typed("+--+--+--+\n| {} | {} | {} |") + "\n+--+--+--+",
        typed("{}\t{}\t{}").replace(" gates\tAmber", "\tAmber\n\tgates\t"),
    ],
)
def test_wrapped_rows_rules_and_groups(source, form):
    assert rated(parse(source, form)) == EXPECTED


@pytest.mark.parametrize("pattern", ["{2} - {1}", "{} {}. Status: {}", "{1}, {2}", "{1:26}{2}", "{}\t{}\t{}"])
def test_other_lists_under_a_heading(pattern):
    assert rated(parse("Projects\n" + typed(pattern, ROWS[1:]))) == EXPECTED


def test_bars_continue_after_a_form_feed():
    (table,) = parse(typed("{} | {} | {}").replace("L3", "\fL3")).rag_tables
    assert [row.where[0].page for row in table.rows] == [1, 1, 2]


def test_wrapped_cells_after_long_prose():
    rows = [ROWS[0], ("L1", "Grease the", "Amber"), ("", "lock gates", ""), *ROWS[2:]]
    prose = "".join(f"Lock {number} was drained and found to be sound.\n\n" for number in range(70))
    assert rated(parse(REPORT.format(prose + typed("{:6}{:22}{}", rows)))) == EXPECTED


@pytest.mark.parametrize("pattern", ["{} | {} | {}", "{}\t{}\t{}", "{1}\t{2}"])
def test_a_table_continues_on_the_next_page(pattern):
    lines = typed(pattern).split("\n")
    (table,) = agendaparse.parse(two_pages(lines[:3], lines[3:])).rag_tables
    assert [row.where[0].page for row in table.rows] == [1, 1, 2]


@pytest.mark.parametrize("form", ["text", "word", "pdf"])
def test_in_minutes(form):
    pack = parse(MINUTES.format(typed("{} | {} | {}")), form)
    assert rated(pack) == EXPECTED
    assert [item.title for item in pack.minutes[0].items] == ["Works", "Tolls"]


@pytest.mark.parametrize(
    "source",
    [
        MINUTES.format("Action\tWho\tStatus\nBuy oil\tClerk\tOverdue\nSell the barge\tClerk\tComplete"),
        MINUTES.format("Name | Ward | Status\nAnn Ash | Mill | A\nBo Elm | Quay | A\nCy Oak | Weir | P"),
        REPORT.format("Name | Party | Status\nAnn Ash | Green | Elected\nBo Elm | Green | Co-opted"),
        REPORT.format("Status | Meaning\nRed | Work has stopped\nAmber | Work is slow\nGreen | All is well"),
        REPORT.format("RAG status\nRed - work has stopped\nAmber - work is slow\nGreen - all is well"),
        REPORT.format("Project status\nOver a year late: Red\nUnder a year late: Amber\nPunctual: Green"),
        REPORT.format("Project status\nRed: 2\nAmber: 1\nGreen: 7"),
        REPORT.format("Flood alerts\nJanuary: Amber\nFebruary: Red\nMarch: Amber"),
        REPORT.format("Buoys\n1. Port side - Red\n2. Starboard side - Green\n3. Weir - Red"),
    ],
)
def test_lookalikes(source):
    assert rated(parse(source)) == []


@pytest.mark.parametrize(
    ("first", "second", "title"),
    [
        ("<b>Locks</b> Grease the gates", "<b>Paths</b> Cut weeds", "Locks: Grease the gates"),
        ("<p><b>Locks</b></p><p>Grease the gates</p>", "Cut weeds", "Locks: Grease the gates"),
        ("<b>Locks:</b> Grease the gates", "<b>Paths:</b> Cut weeds", "Locks: Grease the gates"),
        ("<b>Drain</b> Top Lock", "Cut weeds", "Drain Top Lock"),
        ("<b>Grease</b> the gates", "<b>Cut</b> weeds", "Grease the gates"),
        ("Grease<ul><li>Gates</li><li>Paddles</li></ul>", "Cut weeds", "Grease • Gates • Paddles"),
    ],
)
def test_what_is_separate_in_a_cell_stays_separate(first, second, title):
    html = f"<html><table><tr><th>Action<th>RAG<tr><td>{first}<td>Red<tr><td>{second}<td>Green</table>"
    assert rated(agendaparse.parse_text(html))[0] == (title, "red")


def test_the_numbers_of_a_table_in_a_cell_do_not_make_the_rows_above_a_header():
    html = """<html><table><tr><th>Action<th colspan=3>Progress update<th>RAG
        <tr><td>Cut weeds<td colspan=3>This is finished.<td bgcolor=#00b050>
        <tr><td rowspan=4>Raise tolls<td colspan=3>Income is low.<td rowspan=4 bgcolor=#ff0000>
        <tr><td>Lock<td>Plan<td>Taken<tr><td>Top<td>£900<td>£400<tr><td>Mill<td>£700<td>£600</table>"""
    pack = agendaparse.parse_text(html)
    assert rated(pack) == [("Cut weeds", "green"), ("Raise tolls", "red")]
    assert pack.rag_tables[0].rows[1].commentary.endswith("£700 £600")


@pytest.mark.parametrize(
    ("header", "first", "rest"),
    [
        ("Update", "<td>Top<td>£900", "<tr><td>Mill<td>£700<tr><td colspan=2>Income is low this year."),
        ("Latest position", "<td colspan=2>Income is low this year.", "<tr><td>Top<td>£900<tr><td>Mill<td>£700"),
    ],
)
def test_a_table_in_a_cell_is_read_row_by_row(header, first, rest):
    html = f"""<html><table><tr><th>Action<th colspan=2>{header}<th>RAG
        <tr><td>Cut weeds<td colspan=2>This was finished before the boats came back in the spring.<td>Green
        <tr><td rowspan=3>Raise tolls{first}<td rowspan=3>Red{rest}</table>"""
    _, tolls = agendaparse.parse_text(html).rag_tables[0].rows
    assert "Top £900 Mill £700" in tolls.commentary


@pytest.mark.parametrize(
    ("actions", "count"),
    [
        (("Mend the weir", "Paint the bridge", "Monitor water levels"), 3),
        (("Escalate to the board", "Review monthly", "None"), 0),
        (("Write a recovery plan", "Tell the manager", "No action"), 0),
        (("Stop work", "Tell the manager", "Business as usual"), 0),
        (("Act immediately", "Keep under review", "No action needed"), 0),
    ],
)
def test_red_amber_and_green_in_order_are_a_key_only_beside_responses(actions, count):
    assert len(rated(parse("Status | Action\nRed | {}\nAmber | {}\nGreen | {}".format(*actions)))) == count


@pytest.mark.parametrize(
    ("pattern", "key"),
    [
        ("{:6}{:26}{}", "\nKey\nRed     Late\nAmber   At risk\nGreen   On time"),
        ("{:6}{:26}{}", "\nGreen   On track\nAmber   At risk\nRed     Off track"),
        ("{}\t{}\t{}", "RAG definitions\nRed\tWork has stopped\nAmber\tWork is slow\nGreen\tAll is well"),
    ],
)
def test_a_key_under_the_table_gives_no_rows(pattern, key):
    assert rated(parse(f"{typed(pattern)}\n{key}")) == EXPECTED


@pytest.mark.sweep(every=5)
@pytest.mark.parametrize("form", ["text", "word", "pdf"])
@pytest.mark.parametrize(
    ("source", "title"),
    [
        ("Ref - Action - RAG\nL1 - Gates - Red\nL2 - Weir - east - Amber\nL3 - Path - Green", "Weir - east"),
        ("Action | Owner | RAG\nGates | Clerk | Red\nWeir | Amber\nPath | Clerk | Green", "Weir"),
        ("Action; RAG; Comment\nGates; Red; Stuck\nWeir; Amber; Wet; cold\nPath; Green; Dry", "Weir"),
        ("RAG status\n1. Gates - Red\n2. Weir - no news\n3. Path - Green", "Weir - no news"),
    ],
)
def test_an_irregular_row_does_not_end_the_table(source, title, form):
    assert [name for name, _ in rated(parse(REPORT.format(source), form))] == ["Gates", title, "Path"]


def test_a_heading_is_not_the_label_of_the_first_card():
    cards = typed("{1} - Owner: Clerk - Status: {2}\n", ROWS[1:])
    assert rated(parse(REPORT.format(f"Progress\n\n{cards}"))) == EXPECTED


@pytest.mark.parametrize(("last", "text"), [("oak", "oak;"), ("oak.", "oak.")])
def test_a_paragraph_stays_apart_from_the_bullet_above_it(last, text):
    cell = f"<p>Plant:<ul><li>ash<li>{last}</ul><p>Water them."
    html = f"<html><table><tr><th>Action<th>RAG<tr><td>{cell}<td>Red<tr><td>Mow<td>Green</table>"
    assert rated(agendaparse.parse_text(html))[0] == (f"Plant: • ash • {text} Water them.", "red")


@pytest.mark.parametrize(("font", "expected"), [("Arial", "Canal: Lock Repairs"), (GRID_FONT, "Canal Lock Repairs")])
def test_plain_text_has_no_bold_first_line(font, expected):
    first = Block(text="Canal", bold=True, style=Style(font, 10, True, False, 0))
    assert separated_text(Cell(0, 0, [first, Block(text="Lock Repairs")]), has_themes=False) == expected


def test_the_next_heading_may_have_the_number_after_a_list():
    text = "3. Where we are\n\n1. Gates - Red\n2. Weir - Green\n3. Path - Amber\n\n4. Finance\n\nNone."
    assert len(rated(parse(REPORT.format(text)))) == 3


def test_a_team_after_the_title_is_the_lead():
    (table,) = agendaparse.parse_text("Action | Team | ETA | Status\nMend the gates | Locks | June | Red").rag_tables
    assert (table.rows[0].lead, table.rows[0].due) == ("Locks", "June")


def test_a_short_report_to_a_meeting_is_more_than_its_table():
    head = "Canal Works\nReport to: Audit Committee\nDate: 7 May 2030\nThe works are listed below.\n\n"
    pack = agendaparse.parse_text(head + "\n".join(map(" | ".join, ROWS)))
    assert (len(pack.reports), len(pack.rag_tables)) == (1, 1)


def test_rows_that_are_worded_like_labels_stay_out_of_the_recommendation():
    pack = parse(REPORT.format("Item | Status | Notes\nBudget | Red | Spent\nSchedule | Green | Early"))
    assert [one.text for one in pack.reports[0].recommendations] == ["That the works be noted."]


@pytest.mark.parametrize("form", ["text", "pdf"])
def test_a_caption_ends_a_recommendation_without_a_full_stop(form):
    pack = parse(REPORT.replace("noted.", "noted").format("Tracker:\n" + typed("{} | {} | {}")), form)
    assert [one.text for one in pack.reports[0].recommendations] == ["That the works be noted"]


@pytest.mark.parametrize(
    ("actions", "count"),
    [
        pytest.param(("Mend the weir", "Paint the bridge", "Weed the path"), 3, id="tasks"),
        pytest.param(("Escalate to the board", "Tell the manager", "No action"), 0, id="responses"),
        pytest.param(("Fix in 7 days", "Fix within a month", "Fix when convenient"), 0, id="time allowed"),
    ],
)
def test_priorities_are_a_key_only_beside_responses(actions, count):
    source = "Priority | Action | Status\nHigh | {} | Red\nMedium | {} | Amber\nLow | {} | Green"
    assert len(rated(parse(source.format(*actions)))) == count


def under(totals, form="text"):
    return parse(f"Canal Plan\n\n{totals}\n\n{typed('{} | {} | {}')}", form)


@pytest.mark.parametrize("form", FORMATS)
def test_totals_between_bars_are_compared_with_the_rows(form):
    pack = under("Status | Number\nGreen | 2\nAmber | 0\nRed | 1", form)
    assert [table.summary for table in pack.rag_tables] == [{"green": 2, "amber": 0, "red": 1}]
    assert pack.quality.reasons == ("rag-summary-mismatch",)


@pytest.mark.parametrize(
    "totals",
    [
        "Green | 1\nAmber | 1\nRed | 1",
        "| Status | Number |\n| On track | 1 (33%) |\n| At risk | 1 (33%) |\n| Off track | 1 (33%) |",
        "Green | Amber | Red\n1 | 1 | 1",
        "| Green | Amber | Red |\n|---|---|---|\n| 1 | 1 | 1 |",
        "RAG | Count | %\nGreen | 1 | 33%\nAmber | 1 | 33%\nRed | 1 | 33%\nTotal | 3 | 100%",
    ],
)
@pytest.mark.parametrize("form", ["text", "markdown"])
def test_right_totals_give_no_warning_and_do_not_join_a_table_that_is_as_wide(totals, form):
    pack = under(totals, form)
    (table,) = pack.rag_tables
    assert (table.summary, len(table.rows)) == ({"green": 1, "amber": 1, "red": 1}, 3)
    assert not pack.needs_review


def test_totals_between_tabs_do_not_join_a_table_that_is_as_wide():
    (table,) = parse("Canal Plan\n\nGreen\tAmber\tRed\n1\t1\t1\n\n" + typed("{}\t{}\t{}")).rag_tables
    assert table.summary == {"green": 1, "amber": 1, "red": 1}


@pytest.mark.parametrize(
    ("lines", "tables"),
    [
        ("Rating | Score\nGreen | 1\nRed | 3", 2),
        ("| Rating | Score |\n|---|---|\n| Green | 1 |\n| Red | 3 |", 2),
        ("Green | On target\nRed | Late", 1),
        ("Ward | Seats\nGreen | 2\nQuay | 3", 2),
    ],
)
def test_other_lines_with_bars_are_no_totals(lines, tables):
    pack = under(lines)
    assert [table.summary for table in pack.rag_tables] == [None]
    assert sum(block.table is not None for block in pack.sections[0].blocks) == tables


def test_totals_may_be_directly_above_a_table_that_is_as_wide():
    (table,) = parse("Canal Plan\n\nGreen | Amber | Red\n1 | 1 | 1\n" + typed("{} | {} | {}")).rag_tables
    assert (table.summary, len(table.rows)) == ({"green": 1, "amber": 1, "red": 1}, 3)


def test_totals_below_a_table_that_is_as_wide_give_it_no_rows():
    (table,) = parse(f"Canal Plan\n\n{typed('{} | {} | {}')}\n\nGreen | Amber | Red\n1 | 1 | 1").rag_tables
    assert len(table.rows) == 3


def test_totals_with_a_count_in_words_are_whole():
    (table,) = under("Status | Number\nGreen | 2\nRed | 1\nAmber | None").rag_tables
    assert table.summary == {"green": 2, "red": 1, "amber": 0}


def test_rows_of_a_dashboard_are_no_totals():
    source = "Canal Plan\n\nProject | Cost | Time\n\nPier | Red | Green\nLido | - | -\n\nWeir | Amber | Red"
    assert [row.title for row in parse(source).rag_tables[0].rows] == ["Pier", "Lido", "Weir"]


def test_totals_may_have_a_rule_under_their_header():
    (table,) = under("Status | Number\n--- | ---\nGreen | 2\nRed | 1").rag_tables
    assert table.summary == {"green": 2, "red": 1}


@pytest.mark.parametrize(
    ("source", "expected"),
    [
        (
            "Ref Action Status\n1 Mend the weir Red\n2 Paint the bridge Amber\n3 Cut the weeds Green",
            [("Mend the weir", "red"), ("Paint the bridge", "amber"), ("Cut the weeds", "green")],
        ),
        (
            "The weir project is rated red.\n\nThe bridge project is rated green.",
            [("weir project", "red"), ("bridge project", "green")],
        ),
        (
            "Action\tStatus\nMend the weir\t✓\nPaint the bridge\t✗\nCut the weeds\t✓",
            [("Mend the weir", "green"), ("Paint the bridge", "red"), ("Cut the weeds", "green")],
        ),
        known_limit(
            "Ref Action Status\n1 Mend the weir Red\n2 Paint the bridge N/A\n3 Cut the weeds Green",
            [("Mend the weir", "red"), ("Paint the bridge", None), ("Cut the weeds", "green")],
            reason="With one space between cells, a table gives no rows if a status is 'Amber/Green' or 'N/A'.",
        ),
        known_limit(
            "Ref Action Owner Status\n1 Mend the weir Clerk Red\n2 Cut the weeds Clerk Green\n3 Dredge Clerk Red",
            [("Mend the weir", "red"), ("Cut the weeds", "green"), ("Dredge", "red")],
            reason="One space between cells is enough only for one-line rows of a reference, a title and a status.",
        ),
        known_limit(
            "The weir project was rated red.\n\nThe bridge project was rated green.",
            [("weir project", "red"), ("bridge project", "green")],
            reason="A rating in the past tense gives no row.",
        ),
        known_limit(
            "Pier: cost red, time green\nPool: cost green, time amber",
            [("Pier", None), ("Pool", None)],
            reason="A dashboard gives no rows if each project is one phrase.",
        ),
        known_limit(
            "Action\tQ1\nMend the weir\t✓\nPaint the bridge\t✗\nCut the weeds\t✓",
            [("Mend the weir", "green"), ("Paint the bridge", "red"), ("Cut the weeds", "green")],
            reason="A typed table of two columns, with ticks under a period, gives no rows and no warning unless it "
            "has Markdown's rule under its header.",
        ),
    ],
)
def test_the_rated_rows_of_a_short_text(source, expected):
    assert rated(parse(source)) == expected


@pytest.mark.parametrize("header", ["Status¹", "RAG¹", "Rating²"])
def test_a_footnote_mark_on_the_header_does_not_hide_a_table_of_letters(header):
    lines = [
        "Performance",
        "",
        f"Measure  Owner  {header}",
        "Pier repair  Ann  R",
        "Lido visits  Bo  A",
        "Rents  Cy  G",
    ]
    (table,) = agendaparse.parse_text("\n".join(lines)).rag_tables
    assert [row.status for row in table.rows] == ["red", "amber", "green"]
