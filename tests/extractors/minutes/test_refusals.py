"""A request that is turned down is a decision."""

import pytest

from tests.extractors.minutes.build import minutes_of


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
        "Members declined the request for a bench.",
        "The Council turned down the invitation.",
        "The choir asked for a donation. This was declined.",
        "A resident asked to hire the green. This was declined.",
        "Letter from the choir seeking support - declined.",
        "Request for a donation to the choir: declined.",
    ],
)
def test_a_refused_request_is_a_decision(text):
    assert decisions(text) == [text]


@pytest.mark.parametrize(
    "text",
    [
        "The number of visitors declined.",
        "The heating was turned down.",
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
