"""Tables with rules between their columns, but none between their rows."""

from itertools import pairwise

import pytest

from agendaparse.layout.tables.ruled import find_ruled_tables
from agendaparse.pipeline.layout import MEETING_WORDING
from tests.layout.tables.build import Canvas

XS = [50.0, 200.0, 320.0, 450.0]


def cells_in(text):
    """Rows between semicolons and cells between commas. "/" starts a further line."""
    return [row.split(",") for row in text.split("; ")]


def rows_read(text, *, ruled_rows=0, padding=8, lowered=0.0):
    """The rows of a table that has some text in one drawn row, between its header and some rows that are ruled.

    `lowered` is the share of its spare height that is above a cell's text: 0.5 centres it.
    """
    canvas = Canvas()
    y = 130.0
    for row in cells_in(text):
        heights = [12 * (cell.count("/") + 1) for cell in row]
        for column, (cell, height) in enumerate(zip(row, heights, strict=True)):
            top = y + lowered * (max(heights) - height)
            canvas.fill([[cell.replace("/", "\n")]], XS[column : column + 2], [top, top])
        y += padding + max(heights)
    y += 8 - padding
    ys = [y + 30 * number for number in range(ruled_rows + 1)]
    canvas.fill([["Action", "Lead", "Status"]], XS, [100, 130]).fill([["Wait", "Clerk", "Red"]] * ruled_rows, XS, ys)
    [found] = find_ruled_tables(canvas.grid(XS, [100, 130, *ys]).page, canvas.page.runs, wording=MEETING_WORDING)
    rows = [[cell.text for cell in row] for row in found.table.rows]
    return rows[1 : len(rows) - ruled_rows]


@pytest.mark.parametrize(
    "text",
    [
        "Dredge,Pilot,Red; Mend,,Green; Paint,Clerk,Amber",
        "Dredge,Pilot,Red; Mend,Clerk,; Paint,Clerk,Amber",
        "Dredge,Pilot,Red; Mend,Clerk,Green",
        "Dredge,Pilot,Red; Mend,,Parts sent; Paint,Clerk,On track",
        "Dredge,Pilot,Red; Mend the pier and/Long Wall,Clerk,Green; Paint,Head of/Marine,Amber",
        "Water,Dredge,Red; ,Mend,Green; Land,Paint,Amber",
        "Red,Dredge,Pilot; Green,Mend,; Amber,Paint,Clerk",
        "Dredge,Pilot,4; Mend,,15; Paint,Clerk,6; Light,Clerk,7",
    ],
)
def test_each_line_with_its_own_status_or_figure_is_a_row(text):
    assert rows_read(text) == cells_in(text.replace("/", " "))


@pytest.mark.parametrize("lowered", [0, 0.5, 1])
@pytest.mark.parametrize(
    "row", ["Mend the pier and/the wall,Clerk,Green", "Mend/Long/Wall,Head of/Marine,Green", "Mend,Clerk,Not/started"]
)
def test_a_wrapped_cell_stays_in_its_row_wherever_the_status_is(row, lowered):
    text = f"Dredge,Pilot,Red; {row}; Paint,,Amber"
    assert rows_read(text, lowered=lowered) == cells_in(text.replace("/", " "))


@pytest.mark.parametrize("row", ["Mend the pier at/Quay Lane,Clerk,Green", "Mend,Clerk,"])
def test_without_space_between_rows_a_title_alone_is_a_wrapped_line(row):
    text = f"Dredge,Pilot,Red; {row}; Paint,,Amber; Light,Clerk,Red"
    assert rows_read(text, padding=0) == cells_in(text.replace("/", " "))


@pytest.mark.parametrize(
    ("text", "padding", "count"),
    [
        ("Mend the pier at/Quay Lane,Ann Ash/Harbour Master,Amber/In progress", 0, 1),
        ("Dredge,Pilot,Amber; Mend,Clerk,In progress", 8, 2),
        ("Dredge,Pilot,Amber; Mend,Clerk,Green", 0, 2),
        ("Dredge,Pilot,Complete; Mend,Clerk,In progress", 0, 2),
        ("Dredge,Pilot,Amber; Mend,,In progress; Paint,Clerk,Complete", 0, 3),
    ],
)
def test_a_colour_directly_above_words_of_progress_is_one_status(text, padding, count):
    assert len(rows_read(text, padding=padding)) == count


def rows_beside_fills(text, *, step=30, ruled=False):
    """The rows of a table whose last column has only a fill for each row. `ruled` draws lines between those fills."""
    rows = cells_in(text.replace("/", "\n"))
    ys = [130 + step * number for number in range(len(rows) + 1)]
    canvas = Canvas().fill([["Risk", "Control", "Rating"]], XS, [100, 130]).fill(rows, XS[:3], ys)
    for number, (top, bottom) in enumerate(pairwise(ys)):
        canvas.area(XS[2], top, XS[3], bottom, 0x00B050 if number % 2 else 0xFF0000)
        if ruled:
            canvas.horizontal_rule(top, XS[2], XS[3])
    [found] = find_ruled_tables(canvas.grid(XS, [100, 130, ys[-1]]).page, canvas.page.runs, wording=MEETING_WORDING)
    return [[cell.text for cell in row if cell.column < 2] for row in found.table.rows[1:]]


@pytest.mark.parametrize(
    "text",
    [
        "Flood,Pumps; Fire,; Theft,Locks",
        "Flood,; Fire,Hoses; Theft,",
        "Flood,Pumps; Fire,",
        "Flood in the/Old Dock,Pumps; Fire,see above; Theft,",
        "Water,Flood; ,Storm; Land,Fire",
    ],
)
def test_each_fill_is_a_row(text):
    assert rows_beside_fills(text) == cells_in(text.replace("/", " "))


def test_the_label_of_a_group_keeps_all_the_rows_of_fills():
    assert rows_beside_fills(",Flood; Water,Storm; ,Drought") == [["Water", "Flood"], ["Storm"], ["Drought"]]


@pytest.mark.parametrize(
    ("text", "options"),
    [
        ("Flood in,Pumps; the old,; dock,", {}),
        ("Flood,Pumps; ,; ,", {}),
        ("Flood/In/The/Old/Dock,Pumps; ,; ,", {"step": 21}),
        ("Flood,Pumps; Fire,; Theft,Locks", {"ruled": True}),
    ],
    ids=["a sentence", "one entry", "across the edges", "merged beside rules"],
)
def test_one_record_beside_several_fills_is_not_divided(text, options):
    assert not any(rows_beside_fills(text, **options)[1:])


def test_a_blank_line_in_a_cell_does_not_end_its_row():
    rows = rows_read("Dredge,Pilot//Clerk,Red; Mend,,Green; Paint,Clerk,Amber")
    assert [row[1].split() for row in rows] == [["Pilot", "Clerk"], [], ["Clerk"]]


def test_with_space_between_rows_a_title_alone_is_a_row():
    text = "Dredge,Pilot,Red; Land,,; Paint,Clerk,Amber"
    assert rows_read(text) == cells_in(text)


def test_a_group_of_rows_between_rules_is_divided():
    text = "Dredge,Pilot,Red; Mend,,Green; Paint,Clerk,Amber"
    assert rows_read(text, ruled_rows=4) == cells_in(text)


@pytest.mark.parametrize(
    ("text", "ruled_rows"),
    [
        ("Dredge the/inner/basin,Pilot,Red/Amber/Green", 0),
        ("Dredge The/Inner/Basin,Pilot,Red/See the/Report", 0),
        ("Dredge The/Inner Basin,Pilot,Red/Amber", 4),
        ("Dredge The/Inner Basin,Pilot,Amber/On track", 0),
        ("Dredge The/Inner/Basin,Pilot,Red/Amber/Green", 4),
        ("Pier,Time/Cost/Quality,Red/Amber/Green", 4),
        ("Dredge the/inner/basin,Pilot,1/2/3", 0),
        ("1/2/3/4,Dredge/Mend/Paint/Light,Pilot/and/Clerk", 0),
    ],
)
def test_other_stacks_stay_in_one_row(text, ruled_rows):
    assert len(rows_read(text, ruled_rows=ruled_rows)) == 1
