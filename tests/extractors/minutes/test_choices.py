"""Choosing and declining are decisions, if this meeting does them."""

import pytest

import agendaparse

PAPER = """Quarley Town Council
Minutes of the meeting held on 7 May 2030

Present: Cllrs Ames (Chair), Birch and Cope

1. Play Area
{}

2. Close
The meeting closed at 9pm."""


def decisions(text):
    return [decision.text for decision in agendaparse.parse_text(PAPER.format(text)).minutes[0].items[0].resolutions]


@pytest.mark.parametrize(
    "sentence",
    [
        "Councillors chose the quote from Reed & Son.",
        "The Council chose to repair the gate.",
        "Members opted not to renew the lease.",
        "After discussion, members opted for the timber fence.",
        "Members unanimously selected Reed & Son as the contractor.",
        "Members went with the cheaper quote.",
        "The Council gave the go-ahead for new swings.",
        "Councillors gave the green light to the mural.",
        "The quote from Reed & Son was chosen.",
        "Option B was selected.",
        "Option B was selected by 5 votes to 2.",
        "Option B was selected by a majority of members.",
        "Option B was selected by 60% of those present.",
        "Option B was selected by 60% of the votes cast.",
        "Option B was selected by 75 per cent of councillors.",
        "Option B was selected by 75% of the Committee.",
        "Members declined the offer of a bench.",
        "The Council turned down the club's application.",
        "Members declined to fund the slide.",
        "Members opted against a new slide.",
        "Members picked the cheapest quote.",
        "Members gave the Clerk the go-ahead to order the swings.",
        "Reed & Son were chosen as the contractor.",
    ],
)
def test_a_choice_of_the_meeting_is_a_decision(sentence):
    assert decisions(sentence) == [sentence]


@pytest.mark.parametrize(
    "sentence",
    [
        "The school chose a blue slide.",
        "Cllr Birch chose the paint.",
        "Members chose the colour last year.",
        "The Clerk said that members chose the colour.",
        "Two members chose the red slide.",
        "Members chose not to comment.",
        "The County Council gave the go-ahead for the bypass.",
        "The village was selected for a pilot.",
        "The design was chosen by the children.",
        "Option B was selected by 60% of respondents.",
        "Option B was approved by 55% of tenants.",
        "The levy was approved by 64.5 per cent of the town's businesses.",
        "Option B was chosen by a clear majority of the residents.",
        "Option B was chosen by 48 per cent of those surveyed.",
        "The plan was approved by 112 of the 140 consultees.",
        "The new hours were agreed by 12 residents.",
        "Members went for a walk around the site.",
        "Members declined the opportunity to speak.",
        "The District Council declined the application.",
        "If members chose the cheaper quote, the work could start in May.",
        "Members declined to comment.",
        "The contractor declined to repair the gate.",
        "The Council declined our application for funding.",
        "Members chose to remain standing for the silence.",
        "Members picked up the design from the office.",
        "The design was chosen to match the church.",
    ],
)
def test_other_choices_are_no_decisions(sentence):
    assert decisions(sentence) == []
