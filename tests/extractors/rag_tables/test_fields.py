"""The fields beside the status: reference, group, due date, leads, and the table's title and period."""

from dataclasses import replace

import pytest

import agendaparse
from agendaparse.document import Block, Box, Cell, Line, Segment, Style
from agendaparse.extractors.rag_tables.cells import text_colour_status
from agendaparse.extractors.rag_tables.leads import LeadSeparator
from agendaparse.grammar.text_widths import length_of
from tests.extractors.rag_tables.builders import COLOURS, heading, read_one, table

PLAIN = Style("Arial", 10, bold=False, italic=False, colour=0)
HEADER = ["Ref", "Action", "Lead", "Status"]
ROWS = [["1.1", "Paint the buoys", "Works", "Green"], ["2.1", "Let the berths", "Estates", "Red"]]


@pytest.mark.parametrize(("first", "second", "rest"), [("A", "B", "<"), ("Aim 1:", "Aim 2:", "<"), ("1.0", "2.0", "")])
def test_a_heading_beside_a_label_is_a_group(first, second, rest):
    safe = [f"**{first}**", "**Safe water**", rest, rest]
    busy = [f"**{second}**", "**Busy quays**", rest, rest]
    found = read_one(table(HEADER, safe, ROWS[0], busy, ROWS[1]))
    assert list(found.columns) == HEADER
    assert [row.group for row in found.rows] == [f"{first} Safe water", f"{second} Busy quays"]


def test_an_unrated_action_among_bold_titles_is_not_a_group():
    rows = [[ref, f"**{title}**", *rest] for ref, title, *rest in (ROWS[0], ["1.2", "Buy a tug", "", ""], ROWS[1])]
    assert [row.ref for row in read_one(table(HEADER, *rows)).rows] == ["1.1", "1.2", "2.1"]


@pytest.mark.parametrize(("printed", "ref"), [("Ref: QS", "QS1"), ("QS Ref ", "QS Ref 1"), ("Ref. No. ", "1")])
def test_a_reference_may_have_the_word_ref(printed, ref):
    rows = [[f"{printed}1|Paint the buoys", "Green"], [f"{printed}2|Let the berths", "Red"]]
    row = read_one(table(["Action", "Status"], *rows)).rows[0]
    assert (row.ref, row.title) == (ref, "Paint the buoys")


@pytest.mark.parametrize(("revised", "due"), [("", "May 2031"), ("n/a", "May 2031"), ("TBC", "TBC"), ("Red", None)])
def test_the_original_date_stands_unless_it_is_revised(revised, due):
    rows = [["Paint the buoys", "May 2031", revised, "Red"], ["Let the berths", "May 2031", "July 2031", "Green"]]
    found = read_one(table(["Action", "Original date", "Revised date", "Status"], *rows))
    assert [row.due for row in found.rows] == [due, "July 2031"]


@pytest.mark.parametrize("header", ["Timescale start", "Review date"])
def test_another_kind_of_date_does_not_replace_a_missing_deadline(header):
    rows = [["Paint the buoys", "May 2031", "", "Red"], ["Let the berths", "May 2031", "July 2031", "Green"]]
    assert read_one(table(["Action", header, "Timescale end", "Status"], *rows)).rows[0].due is None


def test_a_review_date_after_the_deadline_does_not_replace_it():
    rows = [["Paint the buoys", "May 2031", "July 2031", "Red"], ["Let the berths", "May 2031", "July 2031", "Green"]]
    assert read_one(table(["Action", "Deadline", "Review date", "Status"], *rows)).rows[0].due == "May 2031"


@pytest.mark.parametrize("title", ["Permits issued by the deadline", "Boats with a known owner"])
def test_the_title_of_a_box_does_not_label_its_status(title):
    found = read_one(table([title, "<", "RED"], ["Latest: 61%", "Target: 75%", "Previous: 60%"], header=False))
    assert found.columns == ("Latest", "Target", "Previous")


def printed_cell(text):
    boxes = {line: Box(0, 0, 10 * length_of(line, "Arial", False), 10) for line in text.split("/")}
    lines = [Line(1, [Segment(line, box, [])]) for line, box in boxes.items()]
    return Cell(0, 0, [Block(text=" ".join(boxes), lines=lines, style=PLAIN)])


@pytest.mark.parametrize(
    ("column", "expected"),
    [
        (["Coastguard/Works", "The Harbour and Marina Office"], "Coastguard; Works"),
        (["Head of/Works", "The Harbour and Marina Office"], "Head of Works"),
        (["Harbour/Master", "Harbour"], "Harbour Master"),
        (["Harbour/Master/Coastguard", "Harbour/Master", "Coastguard"], "Harbour Master; Coastguard"),
        (["Coastguard/RNLI", "Coastguard"], "Coastguard; RNLI"),
    ],
)
def test_leads_on_separate_lines_stay_apart_unless_the_line_wrapped(column, expected):
    cells = list(map(printed_cell, column))
    assert LeadSeparator([cells]).separate(cells[0].text, cells[0]) == expected


def test_a_converters_line_break_separates_leads_only_if_the_next_word_would_fit():
    rows = (
        "| Paint the buoys | Harbour Conservancy<br>Board | Red |\n| Let the berths | Street Works<br>Parks | Green |\n"
    )
    (found,) = agendaparse.extract_rag_tables(text=f"| Action | Lead | Status |\n|---|---|---|\n{rows}")
    assert [row.lead for row in found.rows] == ["Harbour Conservancy Board", "Street Works; Parks"]


@pytest.mark.parametrize(
    ("lead", "expected"),
    [("Ann<br>Ash", "Ann Ash"), ("Cllr Ann<br>Ash", "Cllr Ann Ash"), ("RNLI<br>Parks", "RNLI; Parks")],
)
def test_two_words_in_converted_text_may_be_one_name(lead, expected):
    rows = f"| Paint the buoys | {lead} | Red |\n| Let the berths | The Harbour and Marina Office | Green |\n"
    (found,) = agendaparse.extract_rag_tables(text=f"| Action | Lead | Status |\n|---|---|---|\n{rows}")
    assert found.rows[0].lead == expected


def test_a_merged_cell_does_not_make_a_wrapped_name_look_like_two():
    name = printed_cell("Harbour/Master")
    merged = replace(printed_cell("This action has moved to the next plan"), colspan=3)
    assert LeadSeparator([[name, merged]]).separate(name.text, name) == "Harbour Master"


def test_a_wider_part_of_the_table_does_not_make_a_wrapped_name_look_like_two():
    name = replace(printed_cell("Harbour/Master"), box=Box(-2, 0, 45, 20))
    wide = replace(printed_cell("The Harbour and Marina Office"), box=Box(-2, 0, 150, 10))
    assert LeadSeparator([[name, wide]]).separate(name.text, name) == "Harbour Master"


def test_a_cell_with_a_line_in_each_colour_has_no_status():
    bands = {"R": ">9", "A": "5-9", "G": "<5"}
    blocks = [Block(text=text, style=PLAIN._replace(colour=COLOURS[name])) for name, text in bands.items()]
    assert [text_colour_status(Cell(0, 0, shown)) for shown in (blocks, blocks[:1])] == [None, "red"]


@pytest.mark.parametrize("text", ["Background Documents", "Contact Officer"])
def test_a_closing_section_does_not_name_the_table_after_it(text):
    assert read_one(heading(text), table(HEADER, *ROWS)).title is None


@pytest.mark.parametrize("date", ["as of 9.7.31", "at 9th July 2031", "as at 09/07/2031"])
def test_the_date_in_a_title_is_the_period(date):
    assert str(read_one(heading(f"Harbour log {date}"), table(HEADER, *ROWS)).period_end) == "2031-07-09"


def test_a_table_with_commas_is_read_as_csv():
    text = 'Measure,Target,Actual,Status\n"Berths, let",250,200,Red\nTrips,"1,200",900,Amber\nDues,1,500,80,Green\n'
    (found,) = agendaparse.extract_rag_tables(text=text)
    assert [(row.title, row.target) for row in found.rows] == [
        ("Berths, let", "250"),
        ("Trips", "1,200"),
        ("Dues", "1,500"),
    ]


def test_an_opening_sentence_names_neither_the_report_nor_its_table(tmp_path):
    path = tmp_path / "report.md"
    path.write_text(
        "This part gives the results of the harbour survey.\n\nSummary\n\nOne of the two actions is late.\n\n"
        "| Action | Status |\n|---|---|\n| Paint the buoys | Green |\n| Let the berths | Red |\n\n"
        "Recommendation\n\nThat the report be noted.\n"
    )
    pack = agendaparse.parse(path)
    assert (pack.reports[0].title, pack.rag_tables[0].title) == (None, None)
