"""The decision in the record of a member's or an officer's decision."""

import pytest

from tests.extractors.reports.build import report
from tests.support.limits import known_limit

HEAD = "Subject: Salt Bins\nDecision maker: Cabinet Member for Streets\n"
DECIDED = "That nine bins be bought."


@pytest.mark.parametrize(
    "text",
    [
        f"# Decision details\n{HEAD}# Decision:\n{DECIDED}\nPublication date: 06/05/2031",
        f"# Record of Executive Decision\n| Title: | Bins |\n| Decision: | {DECIDED} |\n| Reasons: | Ice. |",
        f"# Cabinet Member Decision Notice\n{HEAD}# 1. Decision taken\n1.1 {DECIDED}\n# 2. Background\n2.1 Ice.",
        f"Notice of Decision\n{HEAD}Decision: {DECIDED}\nReason: The hill is icy.",
        f"Decision taken by: Head of Streets\nDecision\n{DECIDED}\nDetails of any other options\nNone.",
        f"# Decision Record\n{HEAD}Decision: Approved\n# Purpose\nTo buy bins.\n# The decision\n# {DECIDED}",
        known_limit(
            f"# Pier lease\n{HEAD}# Decision:\n{DECIDED}",
            reason="A record of a decision has one only if its title calls it such a record, and a label such as "
            "'Decision' introduces the text.",
        ),
    ],
)
def test_the_decision_ends_at_the_next_part(text):
    assert report(text).decision == DECIDED


def test_the_clauses_of_a_decision_keep_their_letters():
    found = report(f"# Record of Decision\n{HEAD}# Decision\nI agree to:\n(a) buy bins; and\n(b) fill them.")
    assert found.decision == "I agree to: (a) buy bins; and (b) fill them."
    assert found.recommendations == ()


@pytest.mark.parametrize("heading", ["Proposed Record of Decision", "Cabinet Report", "Notice of Key Decisions"])
def test_a_decision_that_is_only_proposed_is_not_returned(heading):
    assert report(f"# {heading}\n{HEAD}# Decision\n{DECIDED}").decision is None
