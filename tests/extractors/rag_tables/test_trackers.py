"""Trackers and scorecards with sections, totals and rows that run on."""

import pytest

import agendaparse
from agendaparse.document import Box
from tests.extractors.rag_tables.builders import (
    heading,
    read_one,
    read_tables,
    stacked,
    table,
)
from tests.extractors.rag_tables.cards.samples import (
    EXPECTED,
    FIELDS,
    PROSE,
    UNRATED,
    read_records,
    typed_cards,
)
from tests.extractors.rag_tables.printed_records import RECORDS, items_of, lines_of, printed
from tests.extractors.rag_tables.row_fields import fields, rows
from tests.readers.pdf.build import pdf_of, text

DATED = [
    "RAG 3 June 2031,RAG 17 June 2031,RAG 30 June 2031",
    "Status 12/03/31,Status 14/06/31,Status 09/09/31",
    "Nov 30,Feb 31,May 31",
    "12.03.31,14.06.31,09.09.31",
    "March,June,September",
    "Risk at March 2031,Risk at June 2031,Risk at Sept 2031",
    "Progress March 2031,Progress June 2031,Progress Sept 2031",
    "Position at 31 March,Position at 30 June,Position at 30 September",
    "Assessment 2029,Assessment 2030,Assessment 2031",
    "Spring 2031,Summer 2031,Autumn 2031",
    "Review 1,Review 2,Review 3",
    "Year 1 RAG,Year 2 RAG,Year 3 RAG",
    "RAG March 2031,Status June 2031,September 2031",
    "Residual risk Mar 31,Residual risk Jun 31,Residual risk Sep 31",
    "March update,June update,September update",
    "Original rating,Rating June 2031,Revised rating Sept 2031",
    "P3,P6,P9",
]


@pytest.mark.sweep(every=4)
@pytest.mark.parametrize("headers", DATED)
@pytest.mark.parametrize("order", [1, -1])
def test_the_latest_of_several_dated_columns_is_the_status(headers, order):
    names = " ; *".join(headers.split(",")[::order])
    cells = " ; ".join(["#A Amber", "{other}", "{rag}"][::order])
    assert read_records(printed(f"!*Project ; *{names}\n{{title}} ; {cells}")) == [record[:2] for record in RECORDS]


def test_a_status_column_of_categories_has_a_warning():
    _, ctx = read_tables(*printed(UNRATED["two categories"].replace("Basis", "Status")))
    assert [one.code for one in ctx.diagnostics] == ["rag-column-uncertain"]


@pytest.mark.parametrize(
    ("last", "count"),
    [
        ("*Total Coast ; *90 ; ", 4),
        ("Total Coast ; 100 ; ", 4),
        ("Coast total ; 100 ; #A", 4),
        ("Total visits ; 7 ; ", 5),
        ("Total berths let ; 100 ; #A", 5),
    ],
)
def test_a_named_total_is_no_row(last, count):
    assert len(read_records(items_of([*lines_of("!*Saving ; *Target ; *RAG\n{title} ; {n}0 ; {rag}"), last]))) == count


def test_a_tracker_gives_the_sections_that_have_no_grade():
    section = "!={}\n!*Action ; *Owner ; *Status\n{{title}} ; {{lead}} ; {}"
    items = printed(section.format("Harbour", "In progress"), RECORDS[:2])
    items += printed(section.format("Seafront", "Closed"), RECORDS[2:])
    assert read_records(items, ("status", "status_raw")) == [(None, "In progress")] * 2 + [("complete", "Closed")] * 2


def test_a_tracker_with_a_table_for_each_status():
    headings = ["Table A: Completed actions", "Overdue actions", "Actions at risk (Amber)", "Other work"]
    template = "={}\n*Action ; *Owner\n{{title}} ; {{lead}}"
    items = [
        item for text, one in zip(headings, RECORDS, strict=True) for item in printed(template.format(text), [one])
    ]
    assert read_records(items, ["status"]) == [("complete",), ("red",), ("amber",), (None,)]


@pytest.mark.parametrize(
    ("rest", "title", "count"),
    [
        (["", "", "#R", "Work starts in May."], "Relight the pier", 2),
        (["", "Then paint it.", "#R", "Work starts in May."], "Relight the pier Then paint it.", 2),
        (["A3", "Paint the pier", "#R", "Work starts in May."], "Paint the pier", 3),
    ],
)
def test_the_last_row_of_a_page_may_run_on(rest, title, count):
    rows = [["A1", "Dredge the basin", "#G Green", "Done."], ["A2", "Relight the pier", "#R Red", "Bids are in."]]
    first = table(["Ref", "Action", "Status", "Progress"], *rows, page=1)
    found = read_one(stacked(first, table(rest, header=False, page=2))).rows
    assert (found[-1].title, len(found)) == (title, count)


@pytest.mark.parametrize(
    ("lines", "page", "commentary"),
    [(1, 2, "Bids are in. Work starts in May."), (1, 1, "Bids are in."), (2, 2, "Bids are in.")],
)
def test_only_a_single_row_on_the_next_page_is_the_overflow_of_the_last(lines, page, commentary):
    rows = [["A1", "Dredge the basin", "#G Green", "Done."], ["A2", "Relight the pier", "#R Red", "Bids are in."]]
    first = table(["Ref", "Action", "Status", "Progress"], *rows, page=1)
    rest = table(*[["", "", "", "Work starts in May."]] * lines, header=False, page=page)
    assert read_one(first, rest).rows[-1].commentary == commentary


def test_a_tracker_under_repeated_banners_is_one_table():
    header = ["**Action**", "**Progress update**", "**Status**"]
    parts = [
        table([f"Aim {aim}", "A safe coast", "<"], header, [title, "Bids are in.", status])
        for aim, (title, *_), status in zip("1122", RECORDS, ["In progress", "Closed"] * 2, strict=True)
    ]
    assert [row.group for row in read_one(*parts).rows] == [f"Aim {aim} A safe coast" for aim in "1122"]


def test_a_section_of_one_row_is_rated_by_its_notes_like_the_others():
    items = [*printed(PROSE["notes"], RECORDS[:3]), *printed("!=Seafront\n" + PROSE["notes"], RECORDS[3:])]
    assert read_records(items) == [record[:2] for record in RECORDS]


def test_a_table_inside_a_cell_does_not_end_a_tracker():
    first = table(["Action", "Update", "Status"], ["Dredge the basin", "See below.", "Closed"], page=1)
    first.rows[1][1].box = Box(100, 100, 400, 400)
    inset = table(["Year", "Tonnes"], ["2031", "400"], page=1)
    inset.box = Box(120, 200, 380, 300)
    rest = table(["Relight the pier", "Bids are in.", "In progress"], header=False, page=2)
    assert [row.status_raw for row in read_one(first, inset, rest).rows] == ["Closed", "In progress"]


def test_short_sentences_may_head_groups():
    aims = ["We will keep the harbour open.", "We will make the seafront safe."]
    lines = list(lines_of("!*Action ; *Lead ; *RAG\n{title} ; {lead} ; {rag}"))
    items = items_of([lines[0], f"{aims[0]} ; < ; <", *lines[1:3], f"{aims[1]} ; < ; <", *lines[3:]])
    assert read_records(items, ["group"]) == [(aims[0],)] * 2 + [(aims[1],)] * 2


def test_a_row_with_a_status_is_no_comment():
    lines = [*lines_of("!*Action ; *Lead ; *RAG\n{title} ; {lead} ; {rag}"), "Mitigation: plant reeds ;  ; On track"]
    assert read_records(items_of(lines))[-1] == ("Mitigation: plant reeds", "green")


def test_one_red_result_among_many_green_ones_is_no_slip_in_shading():
    rows = [[f"Berths let on pier {n}", "#G 95%"] for n in range(22)]
    assert read_records([table(["Indicator", "Result"], *rows, ["Dues paid", "#R 50%"])])[-1] == ("Dues paid", "red")


def test_the_colours_of_results_may_follow_another_column_by_chance():
    rows = "{title} ; Monthly ; 90% ; #G 95%\n{title} again ; Yearly ; 90% ; #R 65%"
    items = printed("!*Indicator ; *Frequency ; *Target ; *Actual\n" + rows)
    assert read_records(items, ["status"]) == [("green",), ("red",)] * 4


def test_results_that_rise_evenly_are_no_axis():
    first = "!*Indicator ; *Target ; *Actual ; *RAG\n!Berths let ; 40 ; Q1 10 Q2 20 Q3 30 Q4 40 ; Green\n"
    items = printed(first + "{title} ; 40 ; 3{n} ; {rag}")
    assert read_records(items, ["actual"])[0] == ("Q1 10 Q2 20 Q3 30 Q4 40",)


def test_a_header_without_rows_adds_none():
    header = ["Action", "Lead", "RAG"]
    found = read_one(table(header, ["Dredge the basin", "Ann Ash", "Red"]), table(header))
    assert [row.title for row in found.rows] == ["Dredge the basin"]


@pytest.mark.parametrize("caption", ["", "*Scope ; < ; <\n"])
def test_the_fill_of_a_whole_header_is_no_rating(caption):
    header = "#G **Project** ; #G **Status** ; #G **Changes**"
    assert read_records(printed(f"={{title}}\n{caption}{header}\n**Quay Road** ; Design ; {{note}}")) == []


@pytest.mark.parametrize(
    ("due", "note", "period"),
    [
        ("May", "Bids came in Q3 2030/31.", "Q3 2030/31"),
        ("May", "This report shows the progress made by the end of Q3 2030/31.", "Q3 2030/31"),
        ("May", "By the end of Q3 2030/31 we shall have bids.", None),
        ("May", "Members will note performance during Q3 2030/31.", "Q3 2030/31"),
        ("May", "Work will start in Quarter 3 2030/31.", None),
        ("Q3 2030/31", "Bids are in.", None),
    ],
)
def test_a_deadline_is_not_the_period_of_its_table(due, note, period):
    assert read_one(table(["Action", "Due", "RAG", "Notes"], ["Mend the pier", due, "Red", note])).period == period


def test_data_bars_are_neither_columns_nor_ratings():
    content = ""
    for n, row in enumerate([("Indicator", "Actual", "Target", "RAG"), *EXPECTED]):
        y = 600 - 20 * n
        content += f"0.4 0.8 0.5 rg 150 {y} {row[1][:-1]} 20 re f 0 g " if n else ""
        content += "".join(
            f"{x} {y} 100 20 re S {text(one, x + 25, y + 6)}" for x, one in zip(range(50, 450, 100), row, strict=True)
        )
    (found,) = agendaparse.parse(pdf_of(content)).rag_tables
    assert (len(found.columns), fields(found, FIELDS)) == (4, EXPECTED)


@pytest.mark.parametrize("title", ["{status} indicators", "Measures showing {status} status", "KPIs rated {status}"])
def test_a_heading_rates_its_table(title):
    tables, _ = read_tables(*typed_cards(f"#{title}\n" + "Measure ; Actual ; Target // {title} ; {actual} ; {target}"))
    assert [row for found in tables for row in fields(found, FIELDS)] == EXPECTED


@pytest.mark.parametrize("title", ["Green projects", "Red and amber risks", "Red Lion Street"])
def test_other_headings_rate_nothing(title):
    assert read_tables(heading(title), rows("Project ; Lead", "Plant trees ; Ann Ash"))[0] == ()


def sheet(page, columns, height=20):
    lines = [("Indicator", "Actual", "Target", "RAG"), *EXPECTED]
    part = rows(*(" ; ".join(line[n] for n in columns) for line in lines), page=page)
    part.box = Box(0, 0, 200, 100)
    for cell in part.cells:
        cell.box = Box(0, height * cell.row, 100, height * (cell.row + 1))
    return part


def test_a_sheet_that_is_wider_than_the_page():
    assert fields(read_one(sheet(1, [0, 1]), sheet(2, [2, 3])), FIELDS) == EXPECTED
    assert fields(read_one(sheet(1, [0, 1]), sheet(2, [0, 2]), sheet(3, [0, 3])), FIELDS) == EXPECTED
    assert read_tables(sheet(1, [0, 1]), sheet(2, [2, 3], height=24))[0] == ()
