"""Actions in a table under a minute, and in a column with an unusual header."""

import pytest

import agendaparse
from agendaparse.document import Table
from tests.extractors.minutes.build import minutes_of, table
from tests.readers.pdf.build import pdf_of
from tests.support.limits import known_limit

OPENING = "**PRESENT: Cllrs Ann Ash and Bo Elm**\n**1. Apologies**\nThere were none."
FILLER = "The harbour master has counted the boats at the east quay, and found that many berths are empty. " * 4
OIL, PAY = ("AA", "Oil the gate", None), ("Clerk", "Pay the smith", None)


def actions_of(*body, title="Repairs"):
    items = minutes_of(OPENING, f"**2. {title}**\n{FILLER}", *body).items
    return [(action.owner, action.text, action.due) for item in items for action in item.actions]


@pytest.mark.parametrize(
    "header",
    [
        ["Action", "Owner", "Due"],
        ["What", "Who", "When"],
        ["Task:", "Assigned to:", "Deadline:"],
        ["Action required", "By whom?", "By when?"],
        ["Key actions", "Lead Councillor", "When"],
        ["Action to take", "Who by", "When"],
        ["AGREED ACTIONS", "LEAD", "TARGET DATE"],
    ],
)
def test_each_row_gives_a_task_its_owner_and_its_deadline(header):
    rows = [["Oil the gate", "AA", "9 June"], ["Pay the smith", "Clerk", "-"], ["None", "", ""]]
    assert actions_of(table(header, *rows)) == [("AA", "Oil the gate", "9 June"), PAY]


@pytest.mark.parametrize(
    "header",
    [
        ["Who", "What", "Amount"],
        ["Lead", "Action", "RAG"],
        ["Owner", "Action", "Risk"],
        ["Where", "What", "When"],
        ["Who", "", "When"],
    ],
)
def test_other_tables_give_no_actions(header):
    assert actions_of(table(header, ["AA", "Oil for the gate", "4"])) == []


def test_an_action_cites_its_row():
    text = "Minutes of the meeting held on 4 May 2031\n\nPresent: Cllr Ann Ash\n\n1. Repairs\n\n"
    text += "| Action | Owner |\n| --- | --- |\n| Oil the gate | AA |\n| Pay the smith | Clerk |"
    [item] = agendaparse.parse_text(text).minutes[0].items
    assert [where.lines for action in item.actions for where in action.where] == [(9, 9), (10, 10)]


def test_the_header_of_the_tasks_may_be_empty_or_under_a_title():
    assert actions_of(table(["Ref", "", "Owner", "Update"], ["May.1", "Oil the gate", "AA", ""])) == [OIL]
    assert actions_of(table(["Summary", ""], ["Who", "What"], ["AA", "Oil the gate"])) == [OIL]


def test_a_row_without_an_owner_does_not_take_the_one_above():
    rows = [["AA", "Oil the gate"], ["", "Buy nails"], ["", "Clerk to pay"], ["Fire Service", "Test the pump"]]
    assert [owner for owner, _, _ in actions_of(table(["Who", "What"], *rows))] == ["AA", None, "Clerk", "Fire Service"]


def test_without_rules_a_name_in_the_first_column_heads_the_rows_below():
    rows = [["AA", "Oil the gate"], ["", "Clerk to pay"], ["", "Buy nails"], ["BE", "Test the pump"]]
    found = actions_of(table(["Who", "What"], *rows, ruled=False))
    assert [owner for owner, _, _ in found] == ["AA", "Clerk", "AA", "BE"]
    found = actions_of(table(["What", "Who"], *(row[::-1] for row in rows), ruled=False))
    assert [owner for owner, _, _ in found] == ["AA", "Clerk", None, "BE"]


def test_a_merged_cell_owns_each_of_its_rows():
    grid = table(["Who", "What"], ["AA", "Oil the gate"], ["", "Buy nails"], ["", "Paint it"])
    grid.cells[2].rowspan = 2
    del grid.cells[4]
    assert [owner for owner, _, _ in actions_of(grid)] == ["AA", "AA", None]


def test_a_heading_across_the_table_is_no_task():
    grid = table(["Action", "Owner"], ["From the spring", ""], ["Oil the gate", "AA"])
    grid.cells[2].colspan = 2
    del grid.cells[3]
    assert actions_of(grid) == [OIL]


def test_each_paragraph_is_a_task_unless_the_row_has_a_number():
    tasks = "Oil the\ngate\nPay the smith"
    assert actions_of(table(["Who", "What"], ["AA\nClerk", tasks])) == [OIL, PAY]
    assert actions_of(table(["Ref", "Who", "What"], ["May.1", "AA", tasks])) == [
        ("AA", "Oil the gate Pay the smith", None)
    ]


@pytest.mark.parametrize(("page", "expected"), [(2, [OIL, PAY]), (1, [OIL])])
def test_a_table_continues_on_the_next_page_without_its_header(page, expected):
    first = Table(table(["Who", "What"], ["AA", "Oil the gate"]).cells, "source", pages=(1,))
    second = Table(table(["Clerk", "Pay the smith"]).cells, "source", pages=(page,))
    assert actions_of(first, second) == expected


@pytest.mark.parametrize(
    ("page", "row", "is_part"),
    [(2, ["Clerk", "Pay the smith"], True), (1, ["Clerk", "Pay the smith"], False), (2, ["Bo", "Al", "Cy"], False)],
)
def test_a_borderless_table_continues_on_the_next_page(page, row, is_part):
    first = Table(table(["Who", "What"], ["AA", "Oil the gate"], ruled=False).cells, "source", False, pages=(1,))
    second = Table(table(row, ruled=False).cells, "source", False, pages=(page,))
    assert actions_of(first, second) == ([OIL, PAY] if is_part else [OIL])
    item = minutes_of(OPENING, f"**2. Repairs**\n{FILLER}", first, second).items[-1]
    assert any(row[0] in str(found.rows) for found in item.tables) == is_part


REVIEW = table(
    ["Who", "What", "Status"],
    ["AA", "Oil the gate", "Ongoing - no oil"],
    ["BE", "Buy nails", "Done"],
    ["BE", "Write to the club", "Letter sent"],
    ["Clerk", "Pay the smith", ""],
)


def test_a_review_of_earlier_actions_gives_only_the_open_ones():
    assert actions_of(REVIEW, title="Actions from the last meeting") == [OIL, PAY]
    assert actions_of("Review of actions", REVIEW) == [OIL, PAY]


def test_any_other_table_gives_the_rows_that_are_not_done_or_rated():
    assert actions_of(REVIEW) == [OIL, PAY]
    assert actions_of(table(["Action", "Lead", "Status"], ["Oil the gate", "AA", "Amber"])) == []


def test_a_table_of_actions_needs_no_borders():
    assert actions_of(table(["Who", "What"], ["AA", "Oil the gate"], ruled=False)) == [OIL]


def test_minutes_in_a_borderless_table_are_not_a_list_of_actions():
    rows = [["1.", "**Apologies**\nThere were none.", ""], ["2.", f"**Gate**\n{FILLER}", "AA"]]
    minutes = minutes_of("**PRESENT: Cllrs Ash and Elm**", table(["Item", "Action", "Who"], *rows, ruled=False))
    assert not any(item.tables for item in minutes.items)


@pytest.mark.parametrize(("cell", "owner"), [("AA\nBE\nAA", "AA, BE"), ("Deputy\nClerk", "Deputy Clerk")])
def test_a_cell_may_have_several_owners(cell, owner):
    assert actions_of(table(["Who", "What"], [cell, "Oil the gate"])) == [(owner, "Oil the gate", None)]


def test_a_summary_does_not_replace_actions_that_are_carried_forward():
    rows = table(["Who", "What"], ["AA", "Oil the gate"])
    summary = table(["Who", "What"], ["Clerk", "Pay the smith"])
    assert actions_of("Actions carried forward from the last meeting", rows, "**3. Summary**", summary) == [OIL, PAY]


@pytest.mark.parametrize(("task", "kept"), [("Buy paint", [OIL]), ("Put oil on the gate", [])])
def test_a_summary_replaces_the_review_except_for_outstanding_actions_that_it_omits(task, kept):
    summary = table(["Who", "What"], ["AA", task])
    assert actions_of("Review of actions", REVIEW, "**3. Summary**", summary) == [*kept, ("AA", task, None)]


def test_a_summary_adds_only_what_the_text_does_not_mark():
    summary = table(["Who", "What"], ["Ann Ash", "Order new hinges"], ["BE", "Order more hinges"], list(PAY[:2]))
    found = actions_of("Action: AA to order hinges for the gate.\n**3. Summary**", summary)
    assert [owner for owner, _, _ in found] == ["AA", "BE", "Clerk"]


def test_a_marked_action_replaces_the_row_that_is_most_like_it():
    summary = table(["Who", "What"], ["BE", "Order paint"], ["Ann Ash", "Order gate hinges"])
    found = actions_of("Action: AA to order hinges for the gate.\n**3. Summary**", summary)
    assert [owner for owner, _, _ in found] == ["AA", "BE"]


def test_a_long_row_is_no_repeat_of_a_short_action_about_the_same_place():
    summary = table(["Who", "What"], ["BE", "Circulate the survey results from Hazelmoor Quay among berth holders"])
    found = actions_of("Action: AA to sweep Hazelmoor Quay.\n**3. Summary**", summary)
    assert [owner for owner, _, _ in found] == ["AA", "BE"]


def test_a_name_that_is_centred_beside_a_list_owns_all_of_it():
    lines = [
        (72, 760, "Minutes of the Harbour Committee held on 4 May 2031"),
        (72, 735, "Present: Cllrs Ash and Elm"),
        *((72, 710, "1. Apologies"), (72, 690, "There were none."), (72, 665, "2. Repairs")),
        (72, 645, "The gate is broken."),
        *((76, 606, "Who"), (156, 606, "What")),
        *((156, 586, "- Oil the gate"), (76, 570, "Ann"), (156, 570, "- Buy nails"), (156, 554, "- Paint it")),
    ]
    text = "".join(f"BT /F1 10 Tf {left} {top} Td ({words}) Tj ET " for left, top, words in lines)
    rules = "72 600 80 20 re 152 600 250 20 re 72 545 80 55 re 152 545 250 55 re S"
    item = agendaparse.parse(pdf_of(text + rules), ocr=False).minutes[0].items[-1]
    assert [action.owner for action in item.actions] == ["Ann"] * 3


def test_position_decides_the_column_where_only_the_header_has_vertical_rules():
    lines = [
        (72, 760, "Minutes of the Harbour Committee held on 4 May 2031"),
        (72, 735, "Present: Cllrs Ash and Elm"),
        *((72, 710, "1. Apologies"), (72, 690, "There were none."), (72, 665, "2. Repairs")),
        (72, 645, "The gate is broken."),
        *((76, 606, "Who"), (156, 606, "What"), (406, 606, "When")),
        *((76, 586, "Ann"), (156, 586, "Oil the gate"), (406, 586, "June")),
        *((156, 556, "Buy nails"), (406, 556, "July")),
        *((76, 526, "Clerk"), (156, 526, "Pay the smith")),
    ]
    text = "".join(f"BT /F1 10 Tf {left} {top} Td ({words}) Tj ET " for left, top, words in lines)
    rules = "72 600 80 20 re 152 600 250 20 re 402 600 100 20 re 72 540 430 60 re 72 520 430 20 re S"
    item = agendaparse.parse(pdf_of(text + rules), ocr=False).minutes[0].items[-1]
    found = [(action.owner, action.text, action.due) for action in item.actions]
    assert found == [("Ann", "Oil the gate", "June"), ("Ann", "Buy nails", "July"), PAY]


def beside_minutes(header, *cells):
    rows = [[f"{number}.", "**Gate**\nThe gate is broken.", cell] for number, cell in enumerate(cells, 1)]
    return minutes_of("**PRESENT: Cllrs Ann Ash and Bo Elm**", table(["Item", "", header], *rows)).items


@pytest.mark.parametrize(
    "header", ["Action:", "Actions arising", "Action / Who", "Action to be taken", "Actions & Deadlines", "By whom?"]
)
def test_the_header_of_a_column_of_actions_may_have_other_words(header):
    items = beside_minutes(header, "AA", "Order hinges")
    assert [action.text for item in items for action in item.actions] == ["The gate is broken.", "Order hinges"]


def test_a_decision_in_a_column_for_both_stays_a_decision():
    first, second = beside_minutes("Decisions and Actions", "RESOLVED to mend it", "Clerk")
    assert ([decision.text for decision in first.resolutions], first.actions) == (["to mend it"], ())
    assert [action.owner for action in second.actions] == ["Clerk"]


def test_a_decision_that_starts_like_a_task_stays_in_the_text():
    first, _ = beside_minutes("Decisions and Actions", "Approved the new hinges.", "Clerk")
    assert (first.paragraphs[-1].text, first.actions) == ("Approved the new hinges.", ())


def test_a_remark_in_a_mixed_column_stays_in_the_text():
    first, second = beside_minutes("Notes / Actions", "Same as last year.", "Clerk to order hinges")
    assert (first.paragraphs[-1].text, first.actions) == ("Same as last year.", ())
    assert [action.owner for action in second.actions] == ["Clerk"]


def test_an_entry_with_the_words_of_a_header_keeps_its_row():
    rows = [["1. Gate", "It is broken.", "AA"], ["2. Roof", "It leaks.", "For action"], ["3. Hall", "It is cold.", ""]]
    items = minutes_of("**PRESENT: Cllrs Ash and Elm**", table(["Item", "", "Action"], *rows)).items
    assert "It leaks." in [paragraph.text for item in items for paragraph in item.paragraphs]


@pytest.mark.parametrize("header", ["Decisions and Actions", "Action:", "Action"])
def test_a_column_that_holds_the_minutes_themselves_keeps_its_text(header):
    texts = ["Nobody is away this month.", "The gate is broken again.", "Clerk to ask about the roof."]
    rows = zip(["1. Apologies", "2. Gate", "3. Hall"], texts, strict=True)
    items = minutes_of("**PRESENT: Cllrs Ash and Elm**", table(["Item", header], *map(list, rows))).items
    assert [paragraph.text for item in items for paragraph in item.paragraphs][-3:] == texts


def test_long_tasks_beside_short_minutes_are_actions():
    task = "Clerk to ask the smith for the price of two new hinges and a latch"
    assert [action.text for item in beside_minutes("Action", task, task) for action in item.actions] == [task, task]


def test_without_a_column_of_owners_a_task_must_name_its_own():
    rows = table(["Letter", "Action"], ["From the club", "Clerk to reply"], ["From the bank", "Put on file"])
    assert actions_of(rows) == [("Clerk", "Clerk to reply", None)]


def test_a_table_without_a_header_needs_a_caption_and_a_column_of_owners():
    rows = table(["Oil the gate", "AA"], ["Pay the smith", "Clerk"])
    assert actions_of("Actions agreed", rows) == [OIL, PAY]
    assert actions_of("Jobs done", rows) == []
    assert actions_of("Actions agreed", table(["Oil the gate", "Mill Lane"], ["Pay the smith", "AA"])) == []


@pytest.mark.parametrize(
    ("status", "expected"),
    [
        ("Emailed 4 June", []),
        ("Oil has been ordered", []),
        ("In hand. Action closed", []),
        ("Emailed, awaiting a reply", [OIL]),
        ("To be confirmed", [OIL]),
        ("Not started", [OIL]),
        known_limit(
            "Letter sent, but the gate is still to do",
            [("AA", "Oil the gate", None)],
            reason="A row is taken to be done if its status starts like 'Letter sent'.",
        ),
    ],
)
def test_a_row_is_left_out_if_its_status_reports_that_it_was_done(status, expected):
    assert actions_of(table(["Who", "What", "Update"], ["AA", "Oil the gate", status])) == expected


@pytest.mark.parametrize(("middle", "counts"), [("Discussion", (2, 0)), ("Topic", (0, 2))])
def test_agreed_actions_are_decisions_only_if_no_discussion_is_beside_them(middle, counts):
    rows = [["1", "Gate", "Clerk to order hinges"], ["2", "Roof", "AA to get a quote"]]
    if middle == "Discussion":
        rows = [[number, f"**{title}**\nIt is broken.", task] for number, title, task in rows]
    items = minutes_of("**PRESENT: Cllrs Ash and Elm**", table(["Item", middle, "Actions agreed"], *rows)).items
    cued = [action for item in items for action in item.actions if action.basis == "cue"]
    assert (len(cued), sum(len(item.resolutions) for item in items)) == counts


@pytest.mark.parametrize(
    ("above", "rows", "expected"),
    [
        ("Actions", [["Oil the gate", "AA"], ["Pay the smith", "Clerk"]], [("AA", "Oil the gate", None), PAY]),
        (
            "Action: AA to oil the gate.",
            [["Action", "Owner"], ["Oil the gate", "AA"]],
            [("AA", "AA to oil the gate.", None)],
        ),
        known_limit(
            "The gate sticks.",
            [["Oil the gate", "AA"], ["Pay the smith", "Clerk"]],
            [("AA", "Oil the gate", None), PAY],
            reason="A table of actions without a header needs a caption such as 'Actions'.",
        ),
        known_limit(
            "Action: AA to oil the gate.",
            [["Action", "Owner"], ["Grease the hinges", "AA"]],
            [("AA", "AA to oil the gate.", None)],
            reason="A row that rewords an 'Action:' line with mostly other words is listed as well.",
        ),
    ],
)
def test_the_actions_of_a_table_and_the_line_above_it(above, rows, expected):
    assert actions_of(above, table(*rows)) == expected
