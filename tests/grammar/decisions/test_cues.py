# ruff: noqa: E501  (one example per line)
"""The cues that introduce a decision, and what kind of decision follows."""

import pytest

import agendaparse
from agendaparse.grammar.debates.results import find_results
from agendaparse.grammar.debates.votes import parse_vote
from agendaparse.grammar.decisions.cues import (
    decision_end,
    find_cues,
    opening_cue,
)
from agendaparse.grammar.decisions.kinds import decision_kind, recommended_to
from agendaparse.grammar.sentences import sentence_end

OPENINGS = [
    ("DECISION AGREED that the hall be let.", "that the hall be let."),
    ("It was proposed, seconded and Resolved: That the hall be let.", "That the hall be let."),
    ("Resolved: That the report be noted.", "That the report be noted."),
    ("RESOLVED that the Panel note the update.", "that the Panel note the update."),
    ("RESOLVED – to endorse the strategy.", "to endorse the strategy."),
    ("RESOLVED to approve the accounts.", "to approve the accounts."),
    ("UNANIMOUSLY RESOLVED – That the minutes be signed.", "That the minutes be signed."),
    ("Resolved unanimously: That the minutes be signed.", "That the minutes be signed."),
    ("RESOLVED (24/117.2) that the hedge be cut.", "that the hedge be cut."),
    ("RESOLVED (by 4 votes to 1) - That a licence be granted.", "That a licence be granted."),
    ("It was RESOLVED that the weir be repaired.", "that the weir be repaired."),
    ("It was unanimously agreed that the clerk would write.", "that the clerk would write."),
    ("It was APPROVED that a working group be set up.", "that a working group be set up."),
    (
        "AGREED: (a) that the fee be waived; (b) that no more be said.",
        "(a) that the fee be waived; (b) that no more be said.",
    ),
    ("The Finance Committee RESOLVED: That the grant be paid.", "That the grant be paid."),
    ("Committee resolved to note the apologies.", "to note the apologies."),
    ("The Committee resolves under its delegated powers to pay.", "under its delegated powers to pay."),
    ("The Council agreed to repair the roof.", "to repair the roof."),
    ("RECOMMENDED to Council: That the fees be adopted.", "That the fees be adopted."),
    ("RECOMMENDED*: That the fees be adopted.", "That the fees be adopted."),
    ("RECOMMENDED:* That the fees be adopted.", "That the fees be adopted."),
    ("RECOMMENDED TO COUNCIL *: That the fees be adopted.", "That the fees be adopted."),
    ("It was RESOLVED† that the fees be adopted.", "that the fees be adopted."),
    ("RECOMMENDED to the Finance Committee: That £400 be granted.", "That £400 be granted."),
    ("Decision: The application be granted.", "The application be granted."),
    ("Cabinet Decision: That the plan be approved.", "That the plan be approved."),
    ("Decision of the Committee: To refuse the licence.", "To refuse the licence."),
    ("It was agreed by all to buy a bench.", "to buy a bench."),
    ("After a long discussion it was resolved to buy a bench.", "to buy a bench."),
    ("After discussion, as all gain by it, the Councillors resolved to buy it.", "to buy it."),
    ("Resolved, on the motion of Mr Ash, seconded by Mr Elm, to approve it.", "to approve it."),
    ("Delegated decision: That the report be noted.", "That the report be noted."),
    ("The Leader AGREED the recommendations.", "the recommendations."),
    ("PENDERFYNWYD: Derbyn y cofnodion.", "Derbyn y cofnodion."),
    ("The Parks Committee noted the report.", "The Parks Committee noted the report."),
    (
        "The Committee for Parks noted the report. A plan will follow.",
        "The Committee for Parks noted the report. A plan will follow.",
    ),
]

NO_OPENINGS = [
    "After two more speeches, the Chairman put the amendment to the vote and it was agreed.",
    "Approved – AA, seconded – BE",
    "Agreed unanimously.",
    "Amendment carried.",
    "Approved.",
    "Members noted that thought had been given to the cost.",
    "The Committee noted that the following questions had been received.",
    "Committee noted that a survey is under way. The Committee asked to hear from the club.",
    "Councillors noted the dates of future meetings.",
    "The Chair agreed to write to the bus company.",
    "Recommendation 4B was moved by Councillor Ash.",
    "The recommendation was moved by Councillor Ash.",
    "Approved minutes of the last meeting were on the table.",
    "The minutes of the previous meeting were agreed as accurate.",
    "Mr Elm said that the Council had resolved to sell the hall in 1987.",
    "A Member asked whether it had been agreed that the road would be closed.",
    "Noted.",
    "Decisions: none.",
    "The Leader noted the report. He thanked its author.",
]


@pytest.mark.parametrize(("text", "decision"), OPENINGS)
def test_a_cue_starts_a_decision(text, decision):
    cues = find_cues(text)
    assert len(cues) == 1
    assert cues[0].starts_paragraph
    assert text[cues[0].end : decision_end(text, cues[0])] == decision


@pytest.mark.parametrize("text", NO_OPENINGS)
def test_narrative_has_no_cue(text):
    assert not find_cues(text)


@pytest.mark.parametrize(
    "text", ["RESOLVED:", "RESOLVED", "It was APPROVED", "It was APPROVED;", "The Committee RESOLVED:"]
)
def test_a_cue_may_fill_its_paragraph(text):
    cue = opening_cue(text)
    assert cue is not None
    assert cue.end == len(text)


def test_emphasis_makes_a_single_word_a_cue():
    assert opening_cue("Resolved", emphasised=True) is not None
    assert opening_cue("Resolved") is None


@pytest.mark.parametrize(
    ("text", "decision"),
    [
        ("Proposed by Cllr Ash, seconded by Cllr Elm and it was resolved that the accounts be paid. The clerk thanked them.",
         "that the accounts be paid."),
        ("It was proposed by Cllr Ash, seconded by Cllr Elm and unanimously agreed that the minutes be signed.",
         "that the minutes be signed."),
        ("The quotations were opened. RESOLVED: That the lowest be accepted.", "That the lowest be accepted."),
        ("Councillor Ash was proposed and the Council RESOLVED to elect him.", "to elect him."),
        ("It was proposed by Cllr Ash and resolved, to let the hall.", "to let the hall."),
        ("Proposed by Cllr Ash Seconded by Cllr Elm and Resolved That the hall be let.", "That the hall be let."),
        ("A report on the hall was submitted. Decided: that it be let.", "that it be let."),
        ("With 4 for, 2 against and 1 abstention it was resolved that the hall be let.", "that the hall be let."),
        ("Parking is an issue. Resolved – to write to the school.", "to write to the school."),
    ],
)  # fmt: skip
def test_a_formal_cue_within_a_paragraph(text, decision):
    (cue,) = find_cues(text)
    assert not cue.starts_paragraph
    assert text[cue.end : decision_end(text, cue)] == decision


def test_movers_are_not_part_of_a_decision():
    text = "RESOLVED that payments of £12.40 be approved. Proposed by Cllr Ash, seconded by Cllr Elm and carried."
    (cue,) = find_cues(text)
    assert text[cue.end : decision_end(text, cue)] == "that payments of £12.40 be approved."


@pytest.mark.parametrize(
    ("text", "kind"),
    [
        ("that the Board note and offer comment.", "noted"),
        ("to note the survey, the draft timetable, and that the final costs would come back.", "noted"),
        ("to note the report and to seek a quotation for a new bridge.", "resolved"),
        ("that the work programme was noted.", "noted"),
        ("That the contents of the report be noted.", "noted"),
        ("to receive the accounts.", "noted"),
        ("that the minutes were a correct record of the meeting.", "resolved"),
        ("That Councillors noted the land and agreed that it was not theirs.", "resolved"),
        ("That the report be noted and the recommendations approved.", "resolved"),
        ("That the report be noted and the permit be revoked.", "resolved"),
        ("To note the work done and support given by officers.", "noted"),
        ("that the comments in the table be sent to the district council.", "resolved"),
        ("to: i) Approve the plan ii) Note the details", "resolved"),
        ("That the findings of the survey be noted and recommended to Cabinet.", "recommended"),
        ("That it be recommended to Cabinet that a) the fees be raised", "recommended"),
        ("to recommend to Cabinet that the lamps be turned off.", "recommended"),
        ("that the Committee notes the report and approves the recommended approach", "resolved"),
        ("that a group be set up to make recommendations to the committee.", "resolved"),
    ],
)
def test_kind(text, kind):
    assert decision_kind(text) == kind


@pytest.mark.parametrize(
    ("text", "to"),
    [
        ("That it be recommended to Cabinet that the fees be raised", "Cabinet"),
        ("that it be recommended to the County Council that the plan be adopted.", "County Council"),
        ("RECOMMENDED TO CABINET (1) That", "CABINET"),
        ("RECOMMENDED to the Appointments Panel – that the salary be agreed.", "Appointments Panel"),
        ("to recommend that Council approve the budget", "Council"),
        ("That the report be noted.", None),
    ],
)
def test_recommended_to(text, to):
    assert recommended_to(text) == to


def test_sentences_end_at_stops_not_at_initials():
    text = "Cllr. P. Ash spoke. Mr Elm did not."
    assert text[: sentence_end(text)] == "Cllr. P. Ash spoke."


@pytest.mark.parametrize(
    ("text", "decided"),
    [
        ("Cllr Ash left. It was resolved to offer a rent of £450.", "to offer a rent of £450."),
        ("The Glebe: fell one ash. Resolved to object.", "to object."),
        ("Grass cutting – RESOLVED to accept the quotation.", "to accept the quotation."),
        ("RESOLVED (5 for, 3 against, 0 abstentions) That the plan be adopted.", "That the plan be adopted."),
        ("He hoped that it was resolved. The matter was resolved amicably.", None),
    ],
)
def test_cues_inside_a_paragraph(text: str, decided: str | None) -> None:
    assert [text[cue.end :] for cue in find_cues(text)] == ([decided] if decided else [])


@pytest.mark.parametrize(
    "after",
    [
        "To be actioned by: Director of Parks",
        "REASONS To keep the hall open.",
        "The decision(s) will come into force after five working days.",
    ],
)
def test_what_follows_a_bold_decision_is_not_part_of_it(after):
    text = f"# Minutes of the Cabinet held on 4 May 2031\n\n## 1. Hall\n\n**RESOLVED that the hall be let.**\n\n**{after}**"
    text += "\n\n## 2. Lamps\n\nThe Cabinet discussed the lamps."
    item, _ = agendaparse.parse(text.encode(), form="markdown").minutes[0].items
    assert [resolution.text for resolution in item.resolutions] == ["that the hall be let."]


def test_a_motion_may_be_declared_won():
    (result,) = find_results("The motion was duly voted on and declared to be WON.")
    assert result.outcome == "carried"


def test_the_sides_of_a_vote_may_be_initials():
    assert parse_vote("Voting: F:40; A:2 (1 abstention)").counts == {"ayes": 40, "noes": 2, "abstentions": 1}
