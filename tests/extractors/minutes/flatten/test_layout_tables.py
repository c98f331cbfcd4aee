# ruff: noqa: E501  (one example per line)
"""Minutes that are laid out in a table."""

import pytest

from agendaparse.document import Block, Box, Cell, Role, RoleName, Table
from agendaparse.document.rows import visual_rows
from agendaparse.extractors.minutes.body.action_owners import attach_owners
from agendaparse.extractors.minutes.flatten.layout_tables import TableLayout
from agendaparse.extractors.minutes.flatten.paper import blocks_of_table, flatten_minutes
from agendaparse.layout.blocks import blocks_of
from agendaparse.models import Minutes
from tests.extractors.minutes.build import block, minutes_of, table
from tests.extractors.minutes.samples import FOUR_MEMBERS, TITLES, TOWN_COUNCIL
from tests.layout.build import run

ROWS = {
    "Apologies": "Cllr Oak had sent apologies.",
    "Declarations of interest": "None were declared.",
    "Minutes": "These were approved and signed.",
    "Village pond": "The pond was full again.",
    "Finance": "The balance was £2,400.",
}
CABINET_TITLES = ["Apologies for Absence", "Declarations of Interest", "Library Hours", "Parking Charges"]
TEXT = "The report was introduced by the officer and discussed."
PRESENT = "**Present**\nCouncillors Ann Ash and Ben Elm\n"


def cell(row: int, column: int, text: str, page: int, top: float) -> Cell:
    box = Box(50.0 + 100 * min(column, 1), top, 150.0, top + 30)
    return Cell(row, column, [Block("paragraph", text)], page=page, box=box)


def headings_of(*parts):
    return [(item.number, item.title) for item in minutes_of(PRESENT, *parts).items]


def numbers_and_titles(minutes: Minutes) -> list[tuple[str | None, str | None]]:
    return [(item.number, item.title) for item in minutes.items]


def test_a_tagged_row_with_cells_on_two_pages_is_split() -> None:
    layout = Table(
        [
            *(cell(0, 0, "No", 1, 50), cell(0, 1, "Item", 1, 50)),
            *(cell(1, 0, "1", 1, 80), cell(1, 1, "Pond", 1, 80), cell(1, 2, "Roads", 2, 110)),
            *(cell(2, 0, "No", 2, 50), cell(2, 1, "Item", 2, 50)),
            cell(3, 0, "The pond was full.", 2, 80),
        ],
        "tagged",
    )
    assert [[one.text for one in row] for row in visual_rows(layout)] == [
        ["No", "Item"],
        ["1", "Pond"],
        ["The pond was full."],
        ["Roads"],
    ]


@pytest.mark.parametrize("header", [["Item", "Discussion", "Action"], None])
def test_a_table_of_items_without_numbers(header: list[str] | None) -> None:
    rows = [[title, text, *(["Clerk"] if header else [])] for title, text in ROWS.items()]
    items = minutes_of("**PRESENT: Cllrs Ash and Elm**", table(*([header] if header else []), *rows)).items
    assert {item.title: item.paragraphs[0].text for item in items} == ROWS
    assert [len(item.actions) for item in items] == [1 if header else 0] * len(ROWS)


def test_a_table_of_amounts_is_not_the_minutes() -> None:
    rows = [["Planning", "£200"], ["Finance", "£300"], ["Correspondence", "£10"], ["Highways", "£90"]]
    items = minutes_of("**PRESENT: Cllrs Ash and Elm**\n**1. Budget**", table(["Committee", "Budget"], *rows)).items
    assert [(item.title, len(item.tables)) for item in items] == [("Budget", 1)]


@pytest.mark.parametrize(("header", "tables"), [("Site reference", 1), ("Minute reference", 0)])
def test_the_column_header_shows_whether_references_number_minutes(header: str, tables: int) -> None:
    rows = [[f"OV/14{n}", "Mill Lane", "The lane is narrow and floods each winter."] for n in range(1, 7)]
    items = minutes_of("**PRESENT: Cllrs Ash and Elm**\n**1. Sites**", table([header, "Place", "Remarks"], *rows)).items
    assert sum(len(item.tables) for item in items) == tables


def test_rows_that_start_with_standing_business_are_items() -> None:
    layout = table(
        ["Apologies:\nAnn Lee (Treasurer), Tom Frost", "Action Points"],
        ["Police:\nA shed was broken into.", ""],
        ["Correspondence:\n3. A letter from Mrs Ash\n4. News of the Eden", "Answer the letter: TF"],
        ["Finance\nThere is £1700 in the account.", ""],
    )
    for one in layout.cells:
        one.header = False
    minutes = minutes_of("Elmbury Council\nMinutes, 5 March 2032\nPresent: Orla Brack (Chair), Zofia Nowak\n", layout)
    assert [item.title for item in minutes.items] == ["Apologies", "Police", "Correspondence", "Finance"]
    assert [action.text for item in minutes.items for action in item.actions] == ["Answer the letter"]
    assert [a.person.name for a in minutes.attendance if a.status == "apologies"] == ["Ann Lee", "Tom Frost"]


def test_initials_belong_to_the_action_level_with_them() -> None:
    def block(text: str, x: float, top: float) -> Block:
        return blocks_of([run(text, x=x, y=top)], 1)[0]

    texts = ["The gate is repaired.", "The hedge has to be cut.", "The bill has to be paid."]
    box = Box(0.0, 0.0, 9.0, 9.0)
    text = Cell(0, 1, [block(text, 72, 100 + 40 * at) for at, text in enumerate(texts)], page=1, box=box)
    actions = Cell(0, 2, [block("AA", 400, 140), block("BE", 400, 180)], page=1, box=box)
    number = Cell(0, 0, [block("1.", 40, 100)], page=1, box=box)
    found = blocks_of_table(Table([number, text, actions], "ruled"), TableLayout(actions=2))
    assert [[one.text for one in paragraph.attached(RoleName.ACTION)] for paragraph in found] == [[], ["AA"], ["BE"]]


def test_a_number_with_two_stops_in_a_cell_of_its_own() -> None:
    rows = [[f"{n}{'..' if n == 3 else '.'}", f"**{title}** {text}"] for n, (title, text) in enumerate(ROWS.items(), 1)]
    items = minutes_of("**PRESENT: Cllrs Ash and Elm**", table(*rows)).items
    assert [item.number for item in items] == ["1", "2", "3", "4", "5"]


@pytest.mark.parametrize("number", ["E25/6{}", "FC.1{}", "6{}"])
def test_a_ruled_table_numbered_in_house_style_holds_the_minutes(number: str) -> None:
    rows = [[number.format(n), f"**{title}**\nThis was noted.", "Clerk"] for n, title in enumerate(TITLES)]
    minutes = minutes_of("**PRESENT: Cllrs Ash and Elm**", table(["Minute", "Item", "Action"], *rows))
    assert [(item.number, item.title) for item in minutes.items] == [
        (number.format(n), title) for n, title in enumerate(TITLES)
    ]
    assert [action.owner for item in minutes.items for action in item.actions] == ["Clerk"] * len(TITLES)


def test_a_ruled_table_of_references_that_do_not_count_up_stays_a_table() -> None:
    rows = [[f"P25/{n}", "12 Mill Lane, new porch and garage"] for n in (731, 204, 988, 415)]
    minutes = minutes_of(
        "**PRESENT: Cllrs Ash and Elm**\n**1 Planning**", table(["Ref", "Site"], *rows), "**2 Finance**"
    )
    assert [len(item.tables) for item in minutes.items] == [1, 0]


def test_a_table_over_two_pages_with_lettered_numbers() -> None:
    first = table(
        ["Item", "", "Action"], ["1.", "The chair welcomed everyone.", ""], ["2 (a)", "Trees - two had fallen.", "TE"]
    )
    second = table(
        ["Item", "", "Action"], ["2 (b)", "Hedges - none was cut.", "TE\nAA"], ["3.", "No other business.", ""]
    )
    minutes = minutes_of("**PRESENT: Cllrs Ash and Elm**", first, second)
    assert [item.number for item in minutes.items] == ["1", "2(a)", "2(b)", "3"]
    assert [(item.title, [one.owner for one in item.actions]) for item in minutes.items[1:3]] == [
        ("Trees", ["TE"]),
        ("Hedges", ["TE, AA"]),
    ]


@pytest.mark.parametrize("ruled", [False, True])
def test_each_heading_in_a_table_of_its_own(ruled):
    titles = [*CABINET_TITLES, "14 Orchard Way"]
    parts = [(table([f"**{n}.**", f"**{title}**"], ruled=ruled), TEXT) for n, title in enumerate(titles, 7)]
    assert headings_of(*(part for pair in parts for part in pair)) == [(str(n), t) for n, t in enumerate(titles, 7)]


def test_a_table_of_contents_before_the_minutes():
    contents = table(["No", "Item", "Decisions"], ["1.", "Apologies", "Elm"], ["2.", "Finance", "Agreed"])
    minutes = minutes_of("**Council Meeting**\n**Table of Contents**\n", contents, TOWN_COUNCIL, FOUR_MEMBERS,
                         "**1. Apologies**\nCouncillor Fir.\n**2. Finance**\nAGREED – that the accounts be paid.")  # fmt: skip
    assert numbers_and_titles(minutes) == [("1", "Apologies"), ("2", "Finance")]
    assert [r.text for r in minutes.items[1].resolutions] == ["that the accounts be paid."]


def test_each_number_in_one_cell_belongs_to_the_text_level_with_it() -> None:
    def column(at: int, *lines: tuple[str, float]) -> Cell:
        blocks = [blocks_of([run(text, x=40 + 60 * at, y=top)], 1)[0] for text, top in lines]
        return Cell(0, at, blocks, page=1, box=Box(0.0, 0.0, 9.0, 9.0))

    numbers = column(0, ("31/7", 140), ("31/8", 220))
    text = column(1, ("It was paid.", 100), ("Pond", 138), ("It is full.", 180), ("Roads", 221))
    found = blocks_of_table(Table([numbers, text], "ruled"), TableLayout())
    assert [block.full_text for block in found] == ["It was paid.", "31/7 Pond", "It is full.", "31/8 Roads"]


@pytest.mark.parametrize("order", [1, -1], ids=["above", "below"])
def test_a_summary_of_actions_does_not_give_the_minutes_its_columns(order: int) -> None:
    summary = table(["Item", "", "By whom", "By when"], ["4.", "Drain the pond", "Clerk", "May"])
    rows = [[f"{n}.", f"**{title}**", text, "AA"] for n, (title, text) in enumerate(ROWS.items(), 1)]
    tables = [summary, table(["", "Item", "Notes", "Action"], *rows)]
    items = minutes_of("**PRESENT: Cllrs Ash and Elm**", *tables[::order]).items[: len(ROWS)]
    assert [item.title for item in items] == list(ROWS)
    assert all(item.paragraphs[0].text.startswith(ROWS[item.title]) for item in items)
    assert {item.actions[0].owner for item in items} == {"AA"}


@pytest.mark.parametrize("layout", [TableLayout(actions=1), None], ids=["headed", "no header"])
def test_names_belong_to_the_action_level_with_them_on_their_page(layout: TableLayout | None) -> None:
    def block(text: str, x: float, page: int, top: float) -> Block:
        return blocks_of([run(text, x=x, y=top)], page)[0]

    texts = [block("Oil the gate.", 72, 1, 600), block("Cut the hedge.", 72, 2, 100), block("It rained.", 72, 2, 140)]
    names = [block("Clerk", 520, 1, 600), block("Chair", 520, 2, 100)]
    found = blocks_of_table(Table([Cell(0, 0, texts), Cell(0, 1, names)], "tagged"), layout)
    for name in found[len(texts) :]:
        name.role = Role(RoleName.ACTION)
    owners = [[one.text for one in paragraph.attached(RoleName.ACTION)] for paragraph in attach_owners(found)]
    assert owners == [["Clerk"], ["Chair"], []]


def test_bold_text_at_the_end_of_a_row_does_not_take_the_next_number() -> None:
    cells = [
        Cell(row, column, blocks_of([run(text, x=40 + 200 * column, y=100 + 40 * row, bold=column == 2)], 1))
        for row, title in enumerate(ROWS)
        for column, text in enumerate([f"0{row + 1}/31", title, "Nothing new"])
    ]
    blocks = flatten_minutes([Table(cells, "tagged", ruled=True)])
    assert [block.text for block in blocks if block.label] == list(ROWS)


def test_owners_that_wrap_after_a_slash_do_not_hide_later_ones() -> None:
    lines = [("Oil the gate.", 72, 100), ("Cut the hedge.", 72, 140), ("AA/", 520, 100), ("BE", 520, 112)]
    blocks = [blocks_of([run(text, x=x, y=top)], 1)[0] for text, x, top in (*lines, ("Clerk", 520, 140))]
    found = blocks_of_table(Table([Cell(0, 0, blocks[:2]), Cell(0, 1, blocks[2:])], "tagged"), None)
    for name in found[2:]:
        name.role = Role(RoleName.ACTION)
    owners = [[one.text for one in paragraph.attached(RoleName.ACTION)] for paragraph in attach_owners(found)]
    assert owners == [["AA", "BE"], ["Clerk"]]


@pytest.mark.parametrize("numbers", [("1.", "2.", "3."), ("1.", "1.1", "1.2")])
def test_owners_after_several_items_belong_to_those_beside_them(numbers: tuple[str, ...]) -> None:
    texts, names = [], []
    for top, number, title, owner in zip((100, 200, 300), numbers, ROWS, ("AA", "BE", "CO"), strict=False):
        texts += blocks_of([run(f"{number} {title}", x=72, y=top, bold=True)], 1)
        texts += blocks_of([run("It was agreed to ask for a price.", x=72, y=top + 30)], 1)
        names += blocks_of([run(owner, x=520, y=top + 30)], 1)
    row = Table([Cell(0, 0, texts), Cell(0, 1, names)], "tagged")
    items = minutes_of("**PRESENT: Cllrs Ash and Elm**", row).items
    assert [[action.owner for action in item.actions] for item in items] == [["AA"], ["BE"], ["CO"]]


@pytest.mark.parametrize("number", ["31/1{}", "1{}/31", "F1{}", "31.4.1{}"])
def test_a_short_table_holds_the_first_minutes_if_the_text_continues_its_numbers(number: str) -> None:
    rows = [[number.format(n), f"**{title}**\nNone.", ""] for n, title in enumerate(["Pond", "Trees"])]
    rest = [block(line) for title in CABINET_TITLES[2:] for line in (f"**{title}**", TEXT * 3)]
    rest[0].label = number.format(2)
    rest[2].label = number.format(3)
    blocks = flatten_minutes([table(["Minute", "Item", "Action"], *rows), *rest])
    assert [found.label for found in blocks if found.label] == [number.format(n) for n in range(4)]


def test_an_owner_belongs_to_the_part_of_a_row_on_its_page() -> None:
    texts = [Block(text="The hedge is overgrown.", pages=(1,)), Block(text="The pond is full.", pages=(2,))]
    cells = [Cell(0, 0, [Block(text="1.")]), Cell(0, 1, texts), Cell(0, 2, [Block(text="AA", pages=(1,))])]
    found = blocks_of_table(Table(cells, "ruled"), TableLayout(actions=2))
    assert [len(paragraph.attached(RoleName.ACTION)) for paragraph in found] == [1, 0]
