"""A refusal is a decision wherever the approval would be one."""

import pytest

from tests.extractors.minutes.build import minutes_of
from tests.extractors.minutes.decision_samples import parsed


def decisions(text):
    opening = "**Harnwell Parish Council**\nPresent: Cllrs Ash and Elm\n**1. Apologies**\nThere were none."
    return [decision.text for decision in minutes_of(opening, "**2. Finance**", text).items[1].resolutions]


@pytest.mark.parametrize(
    "text",
    [
        "A grant request from the Scouts was declined.",
        "The request for a bench was turned down.",
        "The donation to the choir was not approved.",
        "The choir asked for a donation - not agreed",
        "The recommendation to close the pier was not approved.",
        "The Clerk's recommendation to close the pier was not accepted.",
        "The recommendations were not agreed.",
        "The Council did not approve the rise in rents.",
        "Members did not agree to buy a mower.",
        "Members did not agree with the recommendation to close the pier.",
        "The Council did not support the application.",
        "The Council did not uphold the complaint.",
        "Members declined to adopt the policy.",
        "The Council refused to endorse the Council's draft bid.",
        "The licence was not granted.",
        "The policy was not adopted after a long debate.",
        "The draft policy was NOT ADOPTED.",
        "The proposal to close the pier was not supported.",
        "It was not agreed to buy a mower.",
        "Cllr Ash suggested a second bench. This was not agreed.",
        "Members declined the request for a bench.",
        "The Council turned down the invitation.",
        "The choir asked for a donation. This was declined.",
        "A resident asked to hire the green. This was declined.",
        "Letter from the choir seeking support - declined.",
        "Request for a donation to the choir: declined.",
    ],
)
def test_a_refusal_is_a_decision(text):
    assert decisions(text) == [text]


@pytest.mark.parametrize(
    "text",
    [
        "The number of visitors declined.",
        "The heating was turned down.",
        "Payments were not authorised without two signatures.",
        "Invoices were not approved unless an order had been raised.",
        "The proposal was not agreed by all members.",
        "The plan was not adopted unanimously.",
        "The audit found three faults. Payments were not authorised in advance.",
        "Members declined to discuss the request.",
        "The request was declined by Highways.",
        "The request had been turned down.",
        "Our request for a bus stop was declined.",
        "The request to the County for a bus stop was declined.",
        "The Clerk had asked for a bus stop. This was declined.",
        "The Clerk wrote to Highways requesting a sign. This was declined.",
        "A request was made to the District Council but was declined.",
        "The PC request for a bin was declined.",
        "The invitation to the MP was declined.",
        "The County Council did not approve the crossing.",
        "The plan was not approved by the District Council.",
        "Highways declined to adopt the lane.",
        "Cllr Ash did not support the proposal.",
        "Some members did not approve the plan.",
        "Four members did not agree to the rise in rents.",
        "Labour members did not approve the budget.",
        "Members did not approve of the noise.",
        "Members did not agree on a colour.",
        "Members did not agree that the fees should be blamed.",
        "Members did not agree.",
        "The Council did not approve the budget until March.",
        "The Council did not approve the plan last year.",
        "The budget was not yet approved.",
        "The budget had not been approved.",
        "If the budget was not approved, the work would stop.",
        "The Council's application for a crossing was not approved.",
        "The wall was not supported.",
        "If a member objects, the Clerk shall write: “It was queried but the objection was not upheld by the Council.”",
        "The application numbers declined.",
        "The application was not supported by a tree survey.",
        "The lottery grant was declined.",
        "Unfortunately the grant was declined.",
        "Cllr Ash was not supported in her request for a bin.",
        "The request for a shed came too late, but a tent was offered. This was declined.",
        "If the request was declined, the club would close.",
        "The grant was not approved until June.",
        "Cllr Ash said that the request was turned down.",
    ],
)
def test_other_refusals_are_no_decision(text):
    assert decisions(text) == []


@pytest.mark.parametrize(
    "refusal",
    [
        "The application was not granted.",
        "The motion was lost.",
        "The Committee did not approve the application.",
        "The Committee declined to grant permission.",
        "The Committee refused to approve the application.",
    ],
)
def test_a_refusal_carries_no_motion_and_grants_no_application(refusal):
    moved = "A report was read.\nCllr Ash moved, seconded by Cllr Elm, that the application be approved."
    opening = "**Planning Committee**\nPresent: Cllrs Ash and Elm\n**1. Apologies**\nThere were none."
    item = minutes_of(opening, "**2. 31/00412/FUL - 4 Mill Lane**", moved, refusal).items[1]
    assert item.motions[0].outcome != "carried"
    assert item.applications[0].outcome != "granted"


@pytest.mark.parametrize(
    ("text", "count"),
    [
        ("The area fund is nearly spent. New kerbs were not approved.", 0),
        ("The area fund is nearly spent. The budget was not approved.", 1),
        ("The area fund is nearly spent. The extra finance was not approved.", 1),
        ("The area fund is nearly spent. Members did not approve the new kerbs.", 1),
        ("The area fund is nearly spent. It was not agreed to lay kerbs.", 1),
        ("There was a request for kerbs. The kerbs were not approved.", 1),
        ("The new kerbs were not approved.", 1),
    ],
)
def test_a_refusal_within_an_account_must_name_the_meeting_or_its_business(text, count):
    assert len(decisions(text)) == count


def test_the_request_may_follow_a_verb_that_has_lost_its_subject():
    refusal = "There was no gain for the village in such a plan and declined the request."
    assert decisions(f"The Committee feared a precedent. {refusal}") == [refusal]


def test_a_refusal_in_a_list_does_not_hide_that_the_other_clauses_are_in_no_record():
    pack = parsed("RESOLVED: | 1. That the fees be approved. | 2. That the lido be closed. | Not agreed")
    assert "decision-unclaimed" in [diagnostic.code for diagnostic in pack.diagnostics]


@pytest.mark.parametrize(
    ("title", "text", "count"),
    [
        ("County Council Matters", "The new tolls were not approved.", 0),
        ("District Councillor's Report", "The budget was not approved.", 0),
        ("County Council Matters", "Members did not approve the new tolls.", 1),
        ("County Council Matters", "The request for a donation was not approved.", 1),
        ("County Council Tolls", "The new tolls were not approved.", 1),
        ("Borough Council Matters", "The new tolls were not approved.", 1),
        ("Kiosk", "Cheques were not accepted at the gate.", 0),
        ("Kiosk", "Late applications were not accepted.", 0),
        ("Kiosk", "The late applications were not accepted.", 1),
        ("Kiosk", "Payments were not approved.", 1),
        ("Kiosk", "Standing orders were not adopted.", 1),
    ],
)
def test_a_refusal_that_may_be_news_or_a_general_fact_is_only_reported(title, text, count):
    pack = parsed(text, title=title)
    assert len(pack.minutes[0].decisions()) == count
    assert ("decision-unclaimed" in pack.quality.reasons) == (count == 0)
