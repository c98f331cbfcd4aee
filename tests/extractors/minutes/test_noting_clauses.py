"""A clause that only notes is `noted`, unless its lead-in decides something."""

import pytest

from tests.extractors.minutes.decision_samples import parsed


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
