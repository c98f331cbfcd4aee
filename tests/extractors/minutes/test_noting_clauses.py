"""A clause that only notes is `noted`, unless its lead-in decides something."""

import pytest

from agendaparse import parse_text
from tests.extractors.minutes.decision_samples import parsed
from tests.support.limits import known_limit


def kinds(text):
    [decision] = parsed(text).minutes[0].decisions()
    return decision.kind, [clause.kind for clause in decision.clauses]


@pytest.mark.parametrize(
    "lead_in",
    [
        "RESOLVED to:",
        "RESOLVED TO:-",
        "It was agreed to:",
        "The Committee agreed to:",
        "Members unanimously agreed to –",
        "After a short debate, the Committee agreed to:",
        "RESOLVED that the Harbour Committee agrees to:",
        "RESOLVED that the Committee, having read the report, agree to:",
        "RESOLVED that the Cabinet Member for Piers agrees to:",
    ],
)
def test_a_formal_lead_in(lead_in):
    assert kinds(f"{lead_in} | (a) Note the survey. | (b) Buy timber.") == ("resolved", ["noted", "resolved"])
    assert kinds(f"{lead_in} | (a) Note the survey. | (b) Receive the accounts.") == ("noted", ["noted", "noted"])


@pytest.mark.parametrize(
    ("lead_in", "clause", "kind"),
    [
        pytest.param("RESOLVED to authorise the Clerk to:", "Receive the tenders.", "resolved", id="delegation"),
        pytest.param("The Committee agreed to:", "Note the survey and approve the plan.", "resolved", id="second verb"),
        pytest.param("RECOMMENDED that Council agree to:", "Note the survey.", "recommended", id="recommendation"),
    ],
)
def test_a_clause_that_does_more(lead_in, clause, kind):
    assert kinds(f"{lead_in} | (a) {clause} | (b) Buy timber.") == (kind, [kind, kind])


def test_a_decision_without_clauses():
    assert kinds("RESOLVED to: | Note the survey.") == ("noted", [])


@pytest.mark.parametrize("gap", [" | ", " "], ids=["blocks", "one paragraph"])
@pytest.mark.parametrize(
    ("first", "second", "expected"),
    [
        ("That the following be noted:", "That the following be approved:", ("noted", "resolved")),
        ("To approve:", "To note:", ("resolved", "noted")),
        ("That Cabinet notes:-", "That Cabinet agrees:-", ("noted", "resolved")),
        ("That the following be noted:", "That the following be approved", ("noted", "resolved")),
        ("To note:", "That Council be recommended to approve:", ("noted", "recommended")),
        ("To recommend to Council:", "That the Committee approves:", ("recommended", "resolved")),
    ],
)
def test_a_clause_without_a_verb_has_the_kind_of_the_nearest_lead_in(first, second, expected, gap):
    lines = [f"RESOLVED: {first}", "(a) The survey.", "(b) The delay.", second, "(c) The new fees.", "(d) The lease."]
    [decision] = parsed(gap.join(lines)).minutes[0].decisions()
    assert [clause.kind for clause in decision.clauses] == [expected[0], expected[0], expected[1], expected[1]]
    assert all((clause.to == "Council") == (clause.kind == "recommended") for clause in decision.clauses)
    assert decision.clauses[1].text == "The delay."
    assert second in decision.text
    assert decision.kind != "noted"


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("To note: | (a) The survey. | (b) That the fees be raised.", ("resolved", ["noted", "resolved"])),
        ("To note: | (a) Grants paid in May. | (b) Leases to be agreed by the Leader.", ("noted", ["noted", "noted"])),
        ("To approve: | (a) The fees. | (b) That the survey be noted.", ("resolved", ["resolved", "noted"])),
        ("To approve: | (a) The Guidance Note in Annex 2. | (b) Notes of the visit.", ("resolved", ["resolved"] * 2)),
        ("That the report be noted and that: | (a) Fees rise. | (b) Rents fall.", ("resolved", ["resolved"] * 2)),
        ("To buy a boat, and to note: | (a) The cost. | (b) The delay.", ("resolved", ["noted", "noted"])),
        ("To ask officers to: | (a) Recommend a site. | (b) Buy timber.", ("resolved", ["resolved"] * 2)),
        ("That Cabinet: | 1) NOTED the cost. | 2) RECOMMENDED to Council that it be met.",
         ("recommended", ["noted", "recommended"])),
        known_limit(
            "That the Clerk be authorised to: | (a) Note the bids in the register. | (b) Buy timber.",
            ("resolved", ["resolved", "resolved"]),
            reason="A task that starts with 'Note' is 'noted', even under a lead-in that authorises it.",
        ),
    ],
)  # fmt: skip
def test_a_clause_and_its_lead_in(text, expected):
    assert kinds(f"RESOLVED: {text}") == expected


def decisions_of(body, text):
    opening = f"Harnwell Borough Council | Minutes of the {body} held on 7 May 2030 | Present: Cllrs Ash and Elm"
    paper = f"{opening} | 1. Apologies | There were none. | 2. Fees | {text}".replace(" | ", "\n\n")
    return [(decision.kind, decision.to) for decision in parse_text(paper).minutes[0].decisions()]


def test_a_body_does_not_advise_itself():
    text = "RESOLVED: That Council is recommended to approve the fees."
    assert decisions_of("Cabinet", text) == [("recommended", "Council")]
    assert decisions_of("Full Council", text) == [("resolved", None)]


def test_a_list_of_what_the_meeting_has_recommended():
    text = "The Cabinet has recommended to Council the adoption of: | (a) the new fees; and | (b) the byelaws."
    assert decisions_of("Cabinet", text) == [("recommended", "Council")]
    assert decisions_of("Full Council", text) == []


@pytest.mark.parametrize(("clause", "kind"), [("That the pier be let.", "resolved"), ("Let the pier.", "recommended")])
def test_a_lead_in_crosses_a_subheading_if_the_clause_completes_it(clause, kind):
    text = f"RESOLVED: That Council be recommended to: | (a) Raise the fees. | **Property** | (b) {clause}"
    assert kinds(text)[1] == ["recommended", kind]


@pytest.mark.parametrize("lead_in", ["RESOLVED to note that:", "RESOLVED that it be noted that:"])
@pytest.mark.parametrize(
    ("clause", "kind"),
    [
        ("boats are permitted in the creek.", "noted"),
        ("Licences are granted for a year.", "noted"),
        ("the Harbour Authority recommends a wider slipway.", "noted"),
        ("the lease is hereby approved.", "resolved"),
        ("the fee be waived.", "resolved"),
        ("Approve the lease.", "resolved"),
        ("To buy timber.", "resolved"),
    ],
)
def test_a_clause_that_completes_note_that(lead_in, clause, kind):
    assert kinds(f"{lead_in} | (a) the quay is open; and | (b) {clause}") == (kind, ["noted", kind])


def test_an_approval_in_a_list_of_things_to_note():
    assert kinds("RESOLVED to note: | (a) The survey. | (b) The plan is approved.")[1] == ["noted", "resolved"]


@pytest.mark.parametrize(
    ("lead_in", "body", "expected"),
    [
        ("that the mooring be refused because:", "The River Authority", ("resolved", ["resolved", "resolved"])),
        ("to note:", "The River Authority", ("noted", ["noted", "noted"])),
        ("that the mooring be refused because:", "The Harbour Committee", ("recommended", ["resolved", "recommended"])),
        ("that the mooring be refused because:", "This Committee", ("recommended", ["resolved", "recommended"])),
        ("that:", "The Quays Committee", ("recommended", ["resolved", "recommended"])),
    ],
    ids=["a reason", "noted", "its own advice", "this body", "perhaps its own name"],
)
def test_the_advice_of_another_body(lead_in, body, expected):
    assert kinds(f"RESOLVED {lead_in} | (a) The creek is narrow. | (b) {body} recommends a wider berth.") == expected


def test_a_verb_inside_the_advice_is_no_act_of_the_meeting():
    assert kinds("RESOLVED that the Quays Committee recommends that the Council agrees to pay.") == ("recommended", [])


@pytest.mark.parametrize("body", ["The Working Party", "The Committee"])
def test_advice_that_the_council_accepts(body):
    top = "Oxmere Parish Council\nMinutes of the meeting held on 5 March 2030\n\nPresent: Cllrs Ash and Elm\n\n"
    minutes = parse_text(f"{top}1. Apologies\nNone.\n\n2. Gate\n{body} recommended an oak gate. The Council agreed.")
    assert [decision.kind for decision in minutes.minutes[0].decisions()] == ["resolved"]


@pytest.mark.parametrize("subject", ["the reasons behind it", "the plan supporting it", "the work put into it"])
def test_it_at_the_end_of_what_is_noted_starts_no_clause(subject):
    assert kinds(f"RESOLVED that the policy and {subject} be noted.") == ("noted", [])
