"""A recommendation has the whole of what is advised, once, and without the words that say who advises it."""

import pytest

from tests.extractors.reports.build import report

TOP = "Title: Moorings\nReport of: Town Clerk\n# Recommendation\n"


@pytest.mark.parametrize(
    ("lead_in", "text"),
    [
        (None, "That Cabinet be asked to buy salt."),
        (None, "That it be recommended to Council that salt be bought."),
        ("Cabinet is asked to", "buy salt."),
        ("It is RECOMMENDED", "that salt be bought."),
        ("The Director of Roads recommends", "that salt be bought."),
        (None, "The Panel notes the cost and recommends that salt be bought."),
    ],
)
def test_a_lead_in_names_the_adviser_or_the_addressee_but_holds_no_action(lead_in, text):
    (found,) = report(f"{TOP}{lead_in or ''} {text}").recommendations
    assert (found.lead_in, found.text) == (lead_in, text)


def test_a_bold_lead_in_that_names_an_officer_starts_the_clauses():
    lead_in = "The Director of Roads recommends that:"
    (found,) = report(f"{TOP}# 1. {lead_in}\na) salt be bought; and\nb) grit be sold.").recommendations
    assert (found.lead_in, len(found.clauses)) == (lead_in, 2)


REFUSAL = "That permission be refused because the lane is narrow."


@pytest.mark.parametrize(
    ("printed", "is_one"),
    [
        (["Refuse", REFUSAL], True),
        (["Approve with conditions", "GRANT permission subject to these conditions: keep the hedge."], True),
        (["Grant permission", REFUSAL], False),
        (["Refuse", "Refuse consent"], False),
        (["Refuse permission for the barn.", REFUSAL], False),
        (["Refuse", "That a notice be served."], False),
        (["Refuse", REFUSAL, "That a notice be served."], False),
    ],
)
def test_a_verdict_at_the_top_and_its_full_wording_at_the_end_are_one_recommendation(printed, is_one):
    found = report(TOP + "\n# Background\nThe site is flat.\n# Recommendation\n".join(printed))
    assert [recommendation.text for recommendation in found.recommendations] == (printed[1:] if is_one else printed)
