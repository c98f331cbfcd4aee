"""At a meeting that one person holds, what that person approves is the meeting's decision."""

import pytest

import agendaparse
from tests.support.limits import known_limit

HARBOURS = "Cabinet Member for Harbours and Piers"


def decisions(meeting, text, present="Councillor Ann Ash"):
    top = ["Harnwell District Council", meeting, "Minutes of the meeting held on 7 May 2030", f"Present: {present}"]
    paper = [*top, "Also present: Councillor Bo Elm", "1. Apologies", "None.", "2. Pier", text, "3. Lamps", "No news."]
    return [decision.text for decision in agendaparse.parse_text("\n\n".join(paper)).minutes[0].decisions()]


@pytest.mark.parametrize(
    "sentence",
    [
        pytest.param("The Cabinet Member approved the repair plan.", id="post"),
        pytest.param(f"The {HARBOURS} agreed to close the pier.", id="post and remit"),
        pytest.param("After questions Councillor Ash approved the recommendations.", id="name"),
        pytest.param("Ann Ash decided to close the pier.", id="untitled name"),
        pytest.param("The Cabinet Member, Cllr Ash, approved repairs to the pier.", id="post and name"),
        pytest.param(f"Cllr Ash, {HARBOURS}, approved the plan.", id="name and post"),
        pytest.param("The Cabinet Member considered the report and approved the plan.", id="second verb"),
        pytest.param("Having heard the objectors, the Cabinet Member refused the request.", id="refusal"),
        pytest.param("The plan was approved by the Cabinet Member.", id="passive"),
    ],
)
def test_a_decision_only_at_the_members_own_meeting(sentence):
    assert decisions(HARBOURS, sentence) == [sentence]
    assert decisions("Harbour Committee", sentence) == []


@pytest.mark.parametrize(
    "sentence",
    [
        pytest.param("Councillor Elm agreed to ask the ferry company.", id="visitor"),
        pytest.param("The Cabinet Member for Finance approved the budget.", id="other remit"),
        pytest.param("The Leader approved the budget.", id="other post"),
        pytest.param("The Cabinet Member had approved the plan in March.", id="earlier"),
        pytest.param("The Cabinet Member agreed that the pier was shabby.", id="opinion"),
        pytest.param("The Cabinet Member noted that the pier was shabby.", id="remark"),
        pytest.param("The Cabinet Member's assistant agreed to send the plan.", id="possessive"),
    ],
)
def test_no_decision(sentence):
    assert decisions(HARBOURS, sentence) == []


@pytest.mark.parametrize(
    ("meeting", "post", "count"),
    [
        pytest.param("Decision Session - Executive Member for Piers", "Executive Member", 1, id="session first"),
        pytest.param("Lead Member for Piers Decision Day", "Lead Member for Piers", 1, id="session last"),
        pytest.param("Portfolio Holder Decision Meeting", "Portfolio Holder for Piers", 1, id="no remit"),
        pytest.param("Delegated Decisions by Cabinet Member for Piers", "Cabinet Member", 1, id="decisions by"),
        pytest.param("Individual Cabinet Member Decisions", "Cabinet Member", 1, id="individual"),
        pytest.param("Piers Portfolio Holder Decision Session", "Portfolio Holder", 1, id="remit first"),
        pytest.param("Piers and Quays Lead Member Decision Day", "Piers and Quays Lead Member", 1, id="remits first"),
        pytest.param("Cabinet Member for Piers", "Piers Cabinet Member", 1, id="remit first in the sentence"),
        pytest.param("Piers Portfolio Holder Decision Session", "Arts Portfolio Holder", 0, id="other remit first"),
        pytest.param("Cabinet Member Decision Session", "Shadow Cabinet Member", 0, id="shadow"),
        pytest.param("Cabinet Member Decision Session", "Previous Cabinet Member", 0, id="predecessor"),
        pytest.param("Recent Cabinet Member Decisions", "Cabinet Member", 0, id="no remit but an adjective"),
        pytest.param("Director of Place Decision Meeting", "Director", 1, id="officer"),
        pytest.param("Leader's Decision Meeting", "Leader of the Council", 1, id="leader"),
        pytest.param("Leader's Decision Meeting", "Leader of the Opposition", 0, id="another leader"),
        pytest.param("Cabinet Member for Piers Advisory Panel", "Cabinet Member", 0, id="panel"),
        pytest.param("Director of Place", "Director", 0, id="only a post"),
        known_limit(
            "Officer Decision Meeting",
            "Director of Parks",
            1,
            reason="The name 'Officer Decision Meeting' does not say whose approvals are its decisions, so they need "
            "a cue.",
        ),
    ],
)
def test_names_of_the_meeting(meeting, post, count):
    assert len(decisions(meeting, f"The {post} approved the plan.")) == count


@pytest.mark.parametrize(
    ("post", "count"), [pytest.param(f" ({HARBOURS})", 1, id="printed"), pytest.param("", 0, id="unknown")]
)
def test_one_of_several_members_needs_the_post(post, count):
    present = f"Councillor Ann Ash{post}, Councillor Cy Oak"
    assert len(decisions(HARBOURS, "Councillor Ash approved the plan.", present)) == count
