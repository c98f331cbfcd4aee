# ruff: noqa: E501  (one example per line)
"""Which cues introduce a decision, and which are narrative."""

import pytest

from tests.extractors.minutes.build import minutes_of
from tests.extractors.minutes.samples import ATTENDANCE, FOUR_MEMBERS, PREAMBLE, TITLE_BLOCK, TOWN_COUNCIL

PRESENT = "**Present**\nCouncillors Ann Ash and Ben Elm\n"
TEXT = "The report was introduced by the officer and discussed."


def items_of(text):
    return minutes_of(PREAMBLE + text).items


def item_of(text, title="LIBRARY"):
    return minutes_of(ATTENDANCE, f"**1. {title}**", *text.split(" | ")).items[0]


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
        "RESOLVED: that the weir be repaired.",
    )
    assert [r.text for r in minutes.items[0].resolutions] == ["that the weir be repaired."]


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


def test_a_bold_sentence_under_a_standalone_cue_is_the_decision_although_it_names_movers():
    text = "The minutes were agreed on the proposal of Councillor Ash, seconded by Councillor Elm."
    (item,) = minutes_of(PRESENT, f"**1. Minutes**\n{TEXT} {TEXT}\n**Agreed:**\n**{text}**").items
    assert [one.text for one in item.resolutions] == [text]


@pytest.mark.parametrize(
    ("body", "kind", "text"),
    [
        (
            "**Decision**\nThe Committee\n1. note the report; and\n2. agree the plan.",
            "resolved",
            "The Committee 1. note the report; and 2. agree the plan.",
        ),
        (
            "**Decision**\nThe Committee notes the report and agrees the plan.",
            "resolved",
            "The Committee notes the report and agrees the plan.",
        ),
    ],
)
def test_the_text_under_a_decision_heading(body, kind, text):
    minutes = minutes_of(TITLE_BLOCK + "**CC/31/4 Minutes**\nSigned.\n**CC/31/5 Climate**\nMembers spoke.\n" + body)
    assert [(one.kind, one.text) for one in minutes.items[1].resolutions] == [(kind, text)]


def test_a_matter_for_decision_is_not_a_decision():
    text = "**Decisions:**\nRisk assessment for approval.\n**Discussions:**\nThe pond."
    assert minutes_of(TITLE_BLOCK + "**1. Minutes**\nSigned.\n**2. Business**\n" + text).items[1].resolutions == ()


def test_public_statements_are_not_resolutions():
    (first, _) = items_of(
        "**1. Public Forum**\nMrs Frost proposed that the hedge be cut, and Mr Snow seconded her.\nA petition asked the Council to "
        "resolve to plant a tree.\n**2. Trees**\nNone.\n"
    )
    assert first.resolutions == ()


def test_decisions_listed_under_the_name_of_the_body():
    text = "Present: Cllrs Ash and Elm\n**1. Budget**\nA report was considered.\n**Decision**\nThe Joint Board \u2013\n1. noted the forecast; and\n2. approved the plan.\n**2. Close**\nAt 9 pm."
    (decision,) = minutes_of(text).items[0].resolutions
    assert [clause.text for clause in decision.clauses] == ["noted the forecast; and", "approved the plan."]


def test_receiving_a_report_is_narrative_if_the_item_decides_more():
    opening = "Present: Cllrs Ash and Elm\n**1. Roads**\nCabinet received the report setting out the programme.\n"
    decided = minutes_of(f"{opening}Cabinet RESOLVED to approve it.").items[0].resolutions
    assert [(one.kind, one.text) for one in decided] == [("resolved", "to approve it.")]
    assert [one.kind for one in minutes_of(opening).items[0].resolutions] == ["noted"]


@pytest.mark.parametrize(("order", "kinds"), [((0, 1), ["resolved"]), ((1, 0), ["resolved", "noted"])])
def test_receiving_a_report_before_deciding_on_it_is_not_a_decision(order, kinds):
    decision = ("Cabinet received the report.", "RESOLVED: That it be paid.")
    text = "\n".join(decision[at] for at in order)
    minutes = minutes_of(f"Present: Cllrs Ash and Elm\n**1. Apologies**\nNone.\n**2. Grants**\n{text}")
    assert [resolution.kind for resolution in minutes.items[1].resolutions] == kinds


def test_only_a_list_of_deciding_verbs_under_the_body_is_a_decision():
    minutes = minutes_of(TOWN_COUNCIL, FOUR_MEMBERS, "**1. HARBOUR**\nThe Council:-\n(i) NOTED the progress; and\n(ii) APPROVED the budget.\n"
                         "**2. ROADS**\nThe Council:-\n(i) heard from the Clerk; and\n(ii) saw the plans.")  # fmt: skip
    (resolution,) = minutes.items[0].resolutions
    assert [(c.label, c.text) for c in resolution.clauses] == [
        ("i", "NOTED the progress; and"),
        ("ii", "APPROVED the budget."),
    ]
    assert not minutes.items[1].resolutions


def test_the_group_heading_resolved_items_is_not_a_cue():
    minutes = minutes_of(TOWN_COUNCIL, FOUR_MEMBERS, "**1. ROADS**\nNothing.\n**RESOLVED ITEMS**\n**2. FINANCE**\nParking is an issue. Resolved – to write to "
                         "the school.")  # fmt: skip
    assert [r.text for item in minutes.items for r in item.resolutions] == ["to write to the school."]


@pytest.mark.parametrize(
    "cue",
    [
        "R E S O L V E D -",
        "RESOLVED FURTHER",
        "RESOLVED: (For: 8, Against: 2, Abstain: 1) |",
        "Resolved (5:2) (One abstention) -",
        "RESOLVED, 5 votes for and 2 against,",
        "RESOLVED on the Chair's casting vote:",
        "RESOLVED [5 for, 2 against]",
        "The Harbour Partnership RESOLVED",
        "The Local Review Body agreed:",
        "The Committee otherwise AGREED",
        "RESOLVED ON A NAMED VOTE",
        "RESOLVED, with Councillors Fir and Oak abstaining,",
        "Resolved/-",
        "RESOLVED.",
        "Agreed by the Committee:",
        "Resolved under delegated powers:",
        "RESOLUTIONS: |",
        "**Decisions** |",
        "RECOMMENDED to Cabinet",
        "AGREED TO RECOMMEND",
        "Resolved |",
        "Decision: | Resolved",
        "**Cabinet Decision** |",
        "Decision of the Executive Councillor for Housing |",
        "Decision(s) Taken:",
        "RECOMMEND",
        "Resolution No. 31/12 |",
        "Proposed by Councillor Ash; | Seconded by Councillor Elm: | And Resolved: |",
        "The Committee decided that it had heard enough. | RESOLVED:",
        "The Executive Cabinet Member APPROVED - |",
        "The Committee resolved, in terms of delegated powers: |",
        "To RECOMMEND to Council: |",
        "The Committee NOTED:- |",
        "RESOLVED TO RECOMMEND TO COUNCIL:",
        "Resolved to RECOMMEND: (to Cabinet) |",
        "After a debate, it was RESOLVED TO RECOMMEND",
        "The Committee agreed the following:- |",
        "The Board agreed the recommendations as follows: |",
        "AGREED TO RECOMMEND, on the proposal of Councillor Ash, seconded by Councillor Elm,",
    ],
)
def test_each_cue_introduces_the_decision(cue):
    assert [one.text for one in item_of(f"{cue} That the fee be waived.").resolutions] == ["That the fee be waived."]


@pytest.mark.parametrize(
    "advice",
    [
        "RECOMMENDED that it be sold. | Councillor Ash moved, seconded by Councillor Elm, that it be let.",
        "Recommended: That the pier be let. | Members spoke.",
        "Recommended - Refusal",
        "It is RECOMMENDED that it be sold. | Members spoke.",
        "Recommendation to Council: | That it be sold. | Members were against this.",
    ],
)
def test_advice_to_the_meeting_is_not_a_resolution(advice):
    item = item_of(f"{advice} | RESOLVED that the pier be let.")
    assert [one.text for one in item.resolutions] == ["that the pier be let."]


@pytest.mark.parametrize(
    ("text", "decisions"),
    [
        ("RECOMMENDED that it be sold. | AGREED TO RECOMMEND that it be let.", ["that it be let."]),
        ("RECOMMENDED that it be sold. | RESOLVED that it be valued.", ["that it be sold.", "that it be valued."]),
        ("RECOMMENDED that it be sold. | RECOMMENDED that it be sold.", ["that it be sold."] * 2),
        ("RESOLVED to value it. | RECOMMENDATION TO COUNCIL | That it be sold.", ["to value it.", "That it be sold."]),
        (
            "Cllr Ash moved a sale. | RECOMMENDED to sell. | Cllr Elm moved that it be let. | RESOLVED to let.",
            ["to sell.", "to let."],
        ),
        ("RESOLVED and RECOMMENDED that it be sold.", ["that it be sold."]),
    ],
)
def test_the_meetings_own_recommendations_are_kept(text, decisions):
    assert [one.text for one in item_of(text).resolutions] == decisions
