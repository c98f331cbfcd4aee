"""Decision notices with a form or a table row for each item."""

from dataclasses import replace

import pytest

from agendaparse.document import Table
from agendaparse.extractors.minutes.flatten.decision_notices import NoticeColumns
from tests.extractors.minutes.build import minutes_of, table


def test_each_form_is_an_item() -> None:
    def form(subject: str, decision: str) -> list[list[str]]:
        return [
            ["(a)", "Subject:", f"{subject} (agenda item 7)"],
            ["(b)", "Ward:", ""],
            ["(c)", f"Decision taken\n{decision}", ""],
            ["(d)", "Reason for decision:\nAs set out in the report.", ""],
        ]

    minutes = minutes_of(
        "Committee Members present:\nCouncillor Ann Ash\nCouncillor Ben Elm",
        "**Deadline for referral 5 May 2032**",
        table(*form("Village pond", "The Committee for Works approved a new fence and asked for a plan.")),
        "**Deadline for referral 5 May 2032**",
        table(*form("Budget", "That the Committee for Works:\n1. Noted the sums.\n2. Noted the risks.")),
    )
    assert [(item.title, item.agenda_item) for item in minutes.items] == [("Village pond", "7"), ("Budget", "7")]
    assert [(r.kind, r.text) for item in minutes.items for r in item.resolutions] == [
        ("resolved", "The Committee for Works approved a new fence and asked for a plan."),
        ("noted", "That the Committee for Works: 1. Noted the sums. 2. Noted the risks."),
    ]


def test_a_form_may_start_with_the_numbered_title() -> None:
    forms = [
        table(
            [f"{number}. {title}"],
            ["The clerk spoke."],
            ["Decision Made", decision],
            ["Date Decision Made", "4 May 2023"],
        )
        for number, title, decision in (
            ("21", "Declarations", "None."),
            ("22", "Roads", "RESOLVED: That it be repaired."),
        )
    ]
    first, second = minutes_of("**Present**\nCllr Ash", *forms, "The meeting closed at 17:20.").items
    assert (first.number, first.title, first.resolutions) == ("21", "Declarations", ())
    assert (second.number, len(second.resolutions)) == ("22", 1)


def test_each_row_with_a_decision_is_an_item() -> None:
    rows = [
        ["5. Mill", "That the mill be let.", "It stands empty."],
        ["6. Roads", "That the road be repaired.", "It is old."],
    ]
    notice = table(["Agenda item", "Decision", "Reasons for decision"], *rows)
    assert [one.text for item in minutes_of("**Present**\nCllr Ash", notice).items for one in item.resolutions] == [
        "That the mill be let.",
        "That the road be repaired.",
    ]


@pytest.mark.parametrize("bold", ["**", ""])
@pytest.mark.parametrize(
    "form",
    [
        table(["**2.**", "**MINUTES**"], ["", "**RESOLVED:**\nThat they be signed."], ruled=False),
        table(["**2.**", "**MINUTES**"], ["Decision", "That they be signed."]),
        table(["Agenda item", "2"], ["Title", "MINUTES"], ["Decision", "That they be signed."]),
    ],
)
def test_one_item_in_a_form_does_not_hide_the_others(form, bold):
    before = f"**Present**\nCllr Ash\n{bold}1. APOLOGIES{bold}\nThere were none."
    after = f"{bold}3. WEIR{bold}\nRESOLVED: That it be repaired.\n{bold}4. URGENT BUSINESS{bold}\nThere was none."
    items = minutes_of(before, form, after).items
    assert [(item.number, item.title, len(item.resolutions)) for item in items] == [
        ("1", "APOLOGIES", 0),
        ("2", "MINUTES", 1),
        ("3", "WEIR", 1),
        ("4", "URGENT BUSINESS", 0),
    ]


def test_a_decision_label_in_the_same_markdown_cell_as_its_text():
    form = table(["Subject", "Mill"], ["Decision taken That the mill be let.", ""])
    form.rows[1][0].blocks[0].lead = "Decision taken"
    (item,) = minutes_of("**Present**\nCllr Ash", form).items
    assert [one.text for one in item.resolutions] == ["That the mill be let."]


def test_the_cue_in_a_column_of_decisions_is_left_out():
    notice = table(["Item", "Topic", "Decision"], ["5", "Mill", "RESOLVED: That it be let."], ["6", "Pond", "Agreed."])
    items = minutes_of("**Present**\nCllr Ash", notice).items
    assert [one.text for item in items for one in item.resolutions] == ["That it be let.", "Agreed."]


def test_labelled_paragraphs_for_each_decision_are_items() -> None:
    sheet = (
        "Decision Taken By: CABINET\nDate: 12 March 2019\n**Subject: {}**\nCabinet resolved that {}.\n"
        "**Reasons:**\nCosts."
    )
    minutes = minutes_of(
        "# MILLTON BOROUGH COUNCIL\n**RECORD OF DECISIONS**\n"
        + sheet.format("Library Hours", "the hours be approved")
        + "\n"
        + sheet.format("Village Halls", "the grants be paid")
    )
    assert (minutes.committee, str(minutes.date)) == ("CABINET", "2019-03-12")
    assert [item.title for item in minutes.items] == ["Library Hours", "Village Halls"]
    assert [item.resolutions[0].text for item in minutes.items] == [
        "that the hours be approved.",
        "that the grants be paid.",
    ]


@pytest.mark.parametrize(
    "tables",
    [
        [table(["Item No", "Topic", "Decision"], ["5", "Mill", "That it be let."], ["6", "Pond", "To fill it."])],
        [table(["No.", "Item", "Decision"]), table(["5", "Mill", "That it be let."], ["6", "Pond", "To fill it."])],
        [
            table(["Agenda item", "5"], ["Title", "Mill"], ["Decision", "That it be let."]),
            table(["Agenda item", "6"], ["Title", "Pond"]),
            table(["Decision", "To fill it."], ["Reasons", "It is dry."]),
        ],
        [
            table(["Item 5", "Mill"], ["Decision", "That it be let."]),
            table(["Item 6", "Pond"], ["Decision", "To fill it."]),
        ],
    ],
)  # fmt: skip
def test_each_layout_of_notice_gives_the_same_items(tables):
    items = minutes_of("**Present**\nCllr Ash", *tables).items
    assert [(item.number, item.title, [one.text for one in item.resolutions]) for item in items] == [
        ("5", "Mill", ["That it be let."]),
        ("6", "Pond", ["To fill it."]),
    ]


LET, FILL = "That it be let.", "To fill it."


@pytest.mark.parametrize(
    "rows",
    [
        [["Item No and Status", "Subject", "Decision"], ["5\nKey decision", "Mill", LET], ["6 (Open)", "Pond", FILL]],
        [["Item", "Status", "Title", "Decision"], ["5", "Key decision", "Mill", LET], ["6", "Open", "Pond", FILL]],
        [["Item / Status", "Decision of the Cabinet"], ["5. Mill\nKey decision", LET], ["6. Pond\nOpen", FILL]],
        [["Item 5\nKey decision", "Mill"], ["Decision", LET], ["Item 6 (Open)", "Pond"], ["Decision", FILL]],
        [
            *(["Agenda item", "5 Key decision"], ["Title", "Mill"], ["Decision", LET]),
            *(["Agenda item", "6 (Open)"], ["Title", "Pond"], ["Decision", FILL]),
        ],
    ],
)
def test_the_status_of_an_item_is_text_and_not_part_of_its_number_or_title(rows):
    items = minutes_of("**Present**\nCllr Ash", table(*rows)).items
    assert [(item.number, item.title, [one.text for one in item.resolutions]) for item in items] == [
        ("5", "Mill", [LET]),
        ("6", "Pond", [FILL]),
    ]
    assert "Key decision" in items[0].paragraphs[0].text


def test_a_title_that_is_a_word_for_a_status_is_kept():
    notice = table(["Item", "Title", "Decision"], ["5", "Urgent decision", LET], ["6", "Pond", FILL])
    assert [item.title for item in minutes_of("**Present**\nCllr Ash", notice).items] == ["Urgent decision", "Pond"]


def titled(title: str, *rows: list[str]) -> Table:
    """A table whose first row is one bold cell over all columns."""
    made = table([f"**{title}**"], *rows)
    return replace(made, cells=[replace(made.cells[0], colspan=len(rows[0])), *made.cells[1:]])


MILL, POND = ["5", "Mill", "APPROVED"], ["6", "Pond", "SENT BACK TO STAFF"]
WEIR = ["7", "Weir", "APPROVED"]


@pytest.mark.parametrize(
    "tables",
    [
        [titled("Works", ["Item", "Subject", "Decision"], MILL, POND, WEIR)],
        [titled("Bylaws", ["Bylaw No.", "Subject", "Disposition"], MILL, POND, WEIR)],
        [titled("Works", MILL, POND, WEIR)],
        [titled("Works", MILL), titled("Parks", POND), titled("Rivers", WEIR)],
    ],
)
def test_a_table_of_decisions_may_have_a_title_and_no_header(tables):
    items = minutes_of("**Present**\nCllr Ash", *tables).items
    assert [[item.number, item.title, *(one.text for one in item.resolutions)] for item in items] == [MILL, POND, WEIR]


@pytest.mark.parametrize(
    "other",
    [
        table(["1", "Mill", "Clerk"], ["2", "Pond", "Cllr Ash"]),
        table(["1", "Mill\nThe clerk spoke.", "Agreed"], ["2", "Pond\nIt is dry.", "Agreed"]),
        titled("Votes", ["Subject", "For", "Against", "Decision"], ["Item 5", "Cllr Ash", "Cllr Elm", "Lost"]),
    ],
)
def test_tables_of_actions_text_or_votes_are_not_notices(other):
    assert NoticeColumns.of(other) is None


def test_a_table_of_motions_gives_those_with_a_plain_outcome():
    motions = titled(
        "Motions",
        ["Motion", "Mover & Seconder", "Subject", "Decision"],
        ["1", "Ash/Elm", "That the gate be painted.", "CARRIED"],
        ["2", "Elm/Ash", "BE IT RESOLVED that the hall be sold.", "SENT TO THE WORKS COMMITTEE"],
        ["3", "Elm/Ash", "That the lane be closed.", "LOST"],
    )
    item = minutes_of("**Present**\nCllr Ash\nCllr Elm", titled("Works", MILL, WEIR), motions).items[-1]
    assert (item.title, [one.text for one in item.resolutions]) == ("Motions", ["That the gate be painted."])
    assert [(one.proposer.name, one.seconder.name, one.outcome) for one in item.motions] == [
        ("Ash", "Elm", "carried"),
        ("Elm", "Ash", "lost"),
    ]


def test_a_decision_of_one_word_is_not_part_of_the_next_number():
    rows = [
        [f"{number}/2031", f"To amend the {name} Bylaw", "PASSED"] for number, name in enumerate(("Dog", "Park"), 4)
    ]
    items = minutes_of("**Present**\nCllr Ash", table(["No.", "Subject", "Decision"], *rows)).items
    assert [(item.number, len(item.resolutions)) for item in items] == [("4/2031", 1), ("5/2031", 1)]


@pytest.mark.parametrize(
    ("decision", "expected"),
    [
        ("That we:\n1. Let the pier.\nPart 2 was not approved.\n2. Sell the ferry.", "1. Let the pier."),
        ("Recommendation 2 was not approved.", "Recommendation 2 was not approved."),
    ],
    ids=["between clauses", "alone"],
)
def test_a_note_on_a_defeat_is_a_part_of_the_decision_in_a_form(decision: str, expected: str) -> None:
    forms = [
        table(["(a)", "Subject:", subject], ["(b)", f"Decision taken\n{text}", ""], ["(c)", "Reason:\nCost.", ""])
        for subject, text in (("Pond", "That a fence be built."), ("Pier", decision))
    ]
    [found] = minutes_of("Committee Members present:\nCouncillor Ann Ash", *forms).items[1].resolutions
    assert found.text.endswith(expected)
