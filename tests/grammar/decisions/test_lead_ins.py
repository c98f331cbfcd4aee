"""Each clause has the nearest lead-in above it, whether the rules or a model found it."""

import pytest

from agendaparse.grammar.decisions.lead_ins import lead_ins_of
from agendaparse.model_reader.ground.minutes import resolution_of
from agendaparse.models import Clause

CLAUSES = ("The lease.", "The fares.")


@pytest.mark.parametrize(
    ("between", "second"),
    [("", "To approve:"), ("Ferries", "To approve:"), ("To note:", "To note:"), ("Not to approve:", "Not to approve:")],
)
def test_a_lead_in_applies_until_the_next(between, second):
    assert lead_ins_of(f"To approve: 1. The lease. {between} 2. The fares.", CLAUSES) == ["To approve:", second]


def test_the_clauses_that_a_model_found_have_the_kinds_of_their_lead_ins():
    clauses = [Clause(label=label, text=text) for label, text in zip("12", CLAUSES, strict=True)]
    decision = resolution_of("To approve: 1. The lease. To note: 2. The fares.", "cue", "RESOLVED", clauses)
    assert [clause.kind for clause in decision.clauses] == ["resolved", "noted"]
