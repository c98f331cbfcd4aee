"""Minutes that are laid out in a table."""

from __future__ import annotations

import pytest

from agendaparse.document import Block, Box, Cell, Table
from agendaparse.layout.blocks import blocks_of
from agendaparse.roles.minutes.flatten.layout_tables import TableLayout, visual_rows
from agendaparse.roles.minutes.flatten.paper import blocks_of_table
from tests.extractors.minutes.build import minutes_of, table
from tests.layout.build import run


def cell(row: int, column: int, text: str, page: int, top: float) -> Cell:
    box = Box(50.0 + 100 * min(column, 1), top, 150.0, top + 30)
    return Cell(row, column, [Block("paragraph", text)], page=page, box=box)


def test_a_tagged_row_with_cells_of_two_pages_is_two() -> None:
    grid = Table(
        [
            *(cell(0, 0, "No", 1, 50), cell(0, 1, "Item", 1, 50)),
            *(cell(1, 0, "1", 1, 80), cell(1, 1, "Pond", 1, 80), cell(1, 2, "Roads", 2, 110)),
            *(cell(2, 0, "No", 2, 50), cell(2, 1, "Item", 2, 50)),
            cell(3, 0, "The pond was full.", 2, 80),
        ],
        "tagged",
    )
    assert [[one.text for one in row] for row in visual_rows(grid)] == [
        ["No", "Item"],
        ["1", "Pond"],
        ["The pond was full."],
        ["Roads"],
    ]


ROWS = {
    "Apologies": "Cllr Oak had sent apologies.",
    "Declarations of interest": "None were declared.",
    "Minutes": "These were approved and signed.",
    "Village pond": "The pond was full again.",
    "Finance": "The balance was £2,400.",
}


@pytest.mark.parametrize("head", [["Item", "Discussion", "Action"], None])
def test_a_table_of_items_without_numbers(head: list[str] | None) -> None:
    rows = [[title, text, *(["Clerk"] if head else [])] for title, text in ROWS.items()]
    items = minutes_of("**PRESENT: Cllrs Ash and Elm**", table(*([head] if head else []), *rows)).items
    assert {item.title: item.paragraphs[0].text for item in items} == ROWS
    assert [len(item.actions) for item in items] == [1 if head else 0] * len(ROWS)


def test_a_table_of_amounts_is_not_the_minutes() -> None:
    rows = [["Planning", "£200"], ["Finance", "£300"], ["Correspondence", "£10"], ["Highways", "£90"]]
    items = minutes_of("**PRESENT: Cllrs Ash and Elm**\n**1. Budget**", table(["Committee", "Budget"], *rows)).items
    assert [(item.title, len(item.tables)) for item in items] == [("Budget", 1)]


@pytest.mark.parametrize(("head", "tables"), [("Site reference", 1), ("Minute reference", 0)])
def test_the_column_header_shows_whether_references_number_minutes(head: str, tables: int) -> None:
    rows = [[f"OV/14{n}", "Mill Lane", "The lane is narrow and floods each winter."] for n in range(1, 7)]
    items = minutes_of("**PRESENT: Cllrs Ash and Elm**\n**1. Sites**", table([head, "Place", "Remarks"], *rows)).items
    assert sum(len(item.tables) for item in items) == tables


def test_rows_that_start_with_standing_business_are_items() -> None:
    grid = table(
        ["Apologies:\nAnn Lee (Treasurer), Tom Frost", "Action Points"],
        ["Police:\nA shed was broken into.", ""],
        ["Correspondence:\n3. A letter from Mrs Ash\n4. News of the Eden", "Answer the letter: TF"],
        ["Finance\nThere is £1700 in the account.", ""],
    )
    for one in grid.cells:
        one.header = False
    minutes = minutes_of("Elmbury Council\nMinutes, 5 March 2032\nPresent: Orla Brack (Chair), Zofia Nowak\n", grid)
    assert [item.title for item in minutes.items] == ["Apologies", "Police", "Correspondence", "Finance"]
    assert [action.text for item in minutes.items for action in item.actions] == ["Answer the letter"]
    assert [a.person.name for a in minutes.attendance if a.status == "apologies"] == ["Ann Lee", "Tom Frost"]


def test_initials_belong_to_the_action_level_with_them() -> None:
    def block(text: str, x: float, top: float) -> Block:
        return blocks_of([run(text, x=x, y=top)], 1)[0]

    texts = ["The gate is mended.", "The hedge has to be cut.", "The bill has to be paid."]
    box = Box(0.0, 0.0, 9.0, 9.0)
    text = Cell(0, 1, [block(said, 72, 100 + 40 * at) for at, said in enumerate(texts)], page=1, box=box)
    actions = Cell(0, 2, [block("AA", 400, 140), block("BE", 400, 180)], page=1, box=box)
    number = Cell(0, 0, [block("1.", 40, 100)], page=1, box=box)
    found = blocks_of_table(Table([number, text, actions], "ruled"), TableLayout(actions=2))
    assert [[one.text for one in passage.attached("action")] for passage in found] == [[], ["AA"], ["BE"]]


def test_a_number_with_two_stops_in_a_cell_of_its_own() -> None:
    rows = [[f"{n}{'..' if n == 3 else '.'}", f"**{title}** {text}"] for n, (title, text) in enumerate(ROWS.items(), 1)]
    items = minutes_of("**PRESENT: Cllrs Ash and Elm**", table(*rows)).items
    assert [item.number for item in items] == ["1", "2", "3", "4", "5"]
