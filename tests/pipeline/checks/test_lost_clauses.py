"""The warning for a clause that has the next label of a series, but is in no record."""

import pytest

import agendaparse
from tests.extractors.minutes.decision_samples import parsed

TITLE_BLOCK = "Subject: Works | From: Ann Ash"
CLAUSES = "(a) To paint the pier. | (b) To sell the ferry."
LOST = "“(c) The dredging of the creek.” is in a series of clauses, but in no decision or recommendation."


def messages(pack):
    return [diagnostic.message for diagnostic in pack.diagnostics if diagnostic.code == "decision-unclaimed"]


@pytest.mark.parametrize(
    ("below", "expected"),
    [
        ("The Chair left the room. | (c) The dredging of the creek.", [LOST]),
        ("The Chair left the room. | (a) The dredging of the creek.", []),
        ("The Chair left the room. | (c) The creek was dredged in May.", []),
        ("The Chair left the room. | (c) RESOLVED that the creek be dredged.", []),
        ("The following were not agreed: | (c) The dredging of the creek.", []),
        ("Reasons for the decision | (c) To save money.", []),
    ],
)
def test_the_next_clause_of_a_decision(below, expected):
    assert messages(parsed(f"RESOLVED: | {CLAUSES} | {below}")) == expected


def test_the_next_clause_of_a_recommendation():
    text = f"{TITLE_BLOCK} | ## Recommendations | {CLAUSES} | ## Summary | (c) The dredging of the creek."
    assert messages(agendaparse.parse_text(text.replace(" | ", "\n\n"))) == [LOST]


def test_a_clause_whose_outcome_runs_on_is_not_lost():
    head = "Minutes of the meeting held on 7 May 2030\nPresent: Cllrs Ash and Elm\n\n1. Reports\n\n"
    motion = "Moved by Cllr Ash, seconded by Cllr Elm:\nThat we receive these reports:\na) Piers\nb) Buoys. Carried.\n"
    pack = agendaparse.parse_text(head + motion)
    assert [clause.text for clause in pack.minutes[0].decisions()[0].clauses] == ["Piers", "Buoys."]
    assert "decision-unclaimed" not in [diagnostic.code for diagnostic in pack.diagnostics]


@pytest.mark.parametrize("entry", ["the scale of mooring fees.", "Age;"])
def test_a_list_in_the_body_is_no_part_of_the_recommendations(entry):
    asked = "Recommendations | (a) To manage the pier; and | (b) To agree that the scale of mooring fees be raised."
    body = f"Background | The options are these: | A. use of the reserve | B. cuts to the ferry | C. {entry}"
    assert messages(agendaparse.parse_text(f"{TITLE_BLOCK} | {asked} | {body}".replace(" | ", "\n\n"))) == []


def test_a_numbered_lead_in_is_no_lost_clause():
    asked = "2. Recommendations | 2.1 That Council, for these reasons; | 2.1.1 agree the fees; | 2.1.2 note the plan."
    assert messages(agendaparse.parse_text(f"{TITLE_BLOCK} | {asked}".replace(" | ", "\n\n"))) == []
