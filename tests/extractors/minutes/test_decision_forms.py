"""Decision notices with a form for each item."""

from __future__ import annotations

import pytest

from agendaparse.extractors.context import Context
from tests.extractors.minutes.build import minutes_of, paper_of, read_minutes, table


def test_a_form_for_each_item() -> None:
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


def test_a_list_under_the_name_of_the_body_is_a_decision() -> None:
    minutes = minutes_of(
        "**1. Weir**",
        "The recommendations were CARRIED.",
        "That the Committee for Works:",
        "1. Noted the sums.",
        "2. Authorised the Clerk to pay.",
    )
    assert [r.text for r in minutes.items[0].resolutions] == [
        "That the Committee for Works: 1. Noted the sums. 2. Authorised the Clerk to pay."
    ]


def test_narrative_beside_a_formal_decision_is_not_a_decision() -> None:
    minutes = minutes_of(
        "**1. Weir**",
        "The Council noted the report of the warden.",
        "Points made were:",
        "a) The weir leaks.",
        "b) It was agreed that the warden would be missed.",
        "RESOLVED: that the weir be mended.",
    )
    assert [r.text for r in minutes.items[0].resolutions] == ["that the weir be mended."]


def test_a_small_form_below_the_title_of_each_item() -> None:
    forms = [
        table(
            [f"{number}. {title}"], ["The clerk spoke."], ["Decision Made", told], ["Date Decision Made", "4 May 2023"]
        )
        for number, title, told in (("21", "Declarations", "None."), ("22", "Roads", "RESOLVED: That it be mended."))
    ]
    first, second = minutes_of("**Present**\nCllr Ash", *forms, "The meeting closed at 17:20.").items
    assert (first.number, first.title, first.resolutions) == ("21", "Declarations", ())
    assert (second.number, len(second.resolutions)) == ("22", 1)


def test_a_notice_with_a_column_of_decisions() -> None:
    rows = [
        ["5. Mill", "That the mill be let.", "It stands empty."],
        ["6. Roads", "That the road be mended.", "It is old."],
    ]
    notice = table(["Agenda item", "Decision", "Reasons for decision"], *rows)
    assert [one.text for item in minutes_of("**Present**\nCllr Ash", notice).items for one in item.resolutions] == [
        "That the mill be let.",
        "That the road be mended.",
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
def test_one_item_set_as_a_form_does_not_hide_the_others(form, bold):
    before = f"**Present**\nCllr Ash\n{bold}1. APOLOGIES{bold}\nThere were none."
    after = f"{bold}3. WEIR{bold}\nRESOLVED: That it be repaired.\n{bold}4. URGENT BUSINESS{bold}\nThere was none."
    items = minutes_of(before, form, after).items
    assert [(item.number, item.title, len(item.resolutions)) for item in items] == [
        ("1", "APOLOGIES", 0),
        ("2", "MINUTES", 1),
        ("3", "WEIR", 1),
        ("4", "URGENT BUSINESS", 0),
    ]


@pytest.mark.parametrize(
    ("sentence", "count"),
    [
        ("Ashby Council has agreed to pay half of the cost.", 0),
        ("The Cabinet had resolved to sell the mill.", 0),
        ("The Sub-Committee has decided to grant the licence.", 1),
    ],
)
def test_an_earlier_decision_is_narrative(sentence, count):
    assert len(minutes_of("**1. Weir**", sentence).items[0].resolutions) == count


def test_a_decision_label_in_the_same_markdown_cell_as_its_text():
    form = table(["Subject", "Mill"], ["Decision taken That the mill be let.", ""])
    form.rows[1][0].blocks[0].lead = "Decision taken"
    (item,) = minutes_of("**Present**\nCllr Ash", form).items
    assert [one.text for one in item.resolutions] == ["That the mill be let."]


def test_the_rows_of_a_meeting_page_are_the_items_whatever_their_numbers():
    rows = ["Apologies", "Part A", "7. Weir", "2. Mill"]
    paper = paper_of("**Apologies**\nThere were none.\n**Part A**\n**7. Weir**\n**8. Cost**\nHigh.\n**2. Mill**\nLet.")
    for block in paper.items:
        block.tag = "Item" if block.full_text in rows else None
    items = read_minutes(paper, Context()).items
    assert [(item.number, item.title, item.group) for item in items] == [
        (None, "Apologies", None),
        ("7", "Weir", "Part A"),
        ("2", "Mill", "Part A"),
    ]


def test_the_cue_in_a_column_of_decisions_is_left_out():
    notice = table(["Item", "Topic", "Decision"], ["5", "Mill", "RESOLVED: That it be let."], ["6", "Pond", "Agreed."])
    items = minutes_of("**Present**\nCllr Ash", notice).items
    assert [one.text for item in items for one in item.resolutions] == ["That it be let.", "Agreed."]
