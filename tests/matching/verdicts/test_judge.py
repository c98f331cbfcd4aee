"""The verdict on each clause of a recommendation, given the records of its minute."""

import pytest

from agendaparse.matching.verdicts.changed_words import changed_words
from agendaparse.matching.verdicts.judge import judge
from agendaparse.matching.verdicts.records import AskedClause, DecidedClause, MinutedItem, MinutedText
from tests.matching.verdicts.cases import CASES, VERDICTS, minuted


@pytest.mark.parametrize("case", CASES, ids=lambda case: case.title)
def test_the_verdict_on_each_clause(case):
    verdicts = judge(case.asked(), case.minuted()).verdicts
    for verdict, mark in zip(verdicts, case.marks, strict=True):
        name = verdict and verdict.name
        assert name == VERDICTS[mark.upper()] or (mark.islower() and name is None)
        if verdict:
            assert verdict.evidence
            assert all(line in " ".join(case.minute.split()) for line in verdict.evidence.splitlines())


@pytest.mark.parametrize(
    ("clause", "decided", "dropped", "added"),
    [
        ("Spend £2 million on the pier.", "that £3m be spent on the pier", ["£2 million"], ["£3m"]),
        (
            "Sell the pier.",
            "that the pier be sold, subject to a survey of its legs",
            [],
            ["subject to a survey of its legs"],
        ),
        ("Advertise the pier for 21 days.", "that the pier be advertised for 28 days", ["21 days"], ["28 days"]),
        ("Let the old pier for 12 months.", "that the old pier be let for 24 months", ["12 months"], ["24 months"]),
        ("Sell the pier.", "that the recommendation be approved as amended", [], []),
        ("Pay £50 to the choir and £50 to the band.", "to pay £50 to the choir and £60 to the band", ["£50"], ["£60"]),
        (
            "Pay £5 to the choir and £9 to the band.",
            "to pay £9 to the choir and £5 to the band",
            ["£5", "£9"],
            ["£9", "£5"],
        ),
        ("Let 4 huts for 6 years.", "that 5 huts be let for 7 years", ["4", "6"], ["5", "7"]),
        (
            "Raise the toll as soon as possible.",
            "that the toll be raised over two years",
            ["soon as possible"],
            ["over two years"],
        ),
        (
            "Adopt the fees in Appendix 1.",
            "that the fees be adopted (as amended for pets)",
            [],
            ["as amended for pets"],
        ),
    ],
)
def test_the_changed_words_are_those_that_differ(clause, decided, dropped, added):
    assert changed_words(clause, decided) == (tuple(dropped), tuple(added))


def names(clauses, minute):
    return [verdict and verdict.name for verdict in judge(clauses, minuted("Pier", minute)).verdicts]


def test_letters_in_the_minutes_name_numbered_paragraphs_by_their_places():
    clauses = [AskedClause("Paint the pier.", "2.1"), AskedClause("Sell the crane.", "2.2")]
    minute = "RESOLVED that recommendation (a) be approved and recommendation (b) be deferred."
    assert names(clauses, minute) == ["adopted", "deferred"]


@pytest.mark.parametrize(
    ("debate", "added"),
    [
        ('Councillor Oak moved an amendment to add "that the Leader write to the Minister". It was carried.', ["2"]),
        ("Councillor Oak asked for a letter.", []),
    ],
)
def test_a_clause_that_an_amendment_added_changes_no_verdict(debate, added):
    minute = f"{debate}\nRESOLVED that\n1. the pier be painted; and\n2. the Leader write to the Minister."
    judgement = judge([AskedClause("That the pier be painted.")], minuted("Pier", minute))
    assert [verdict.name for verdict in judgement.verdicts] == ["adopted"]
    assert [clause.label for clause, _ in judgement.added] == added


def test_a_lost_part_is_what_an_amended_clause_drops():
    clause = AskedClause(
        "Lockers and removal of showers: approve new lockers; and approve the removal of the free showers."
    )
    minute = (
        "Councillor Ash moved, seconded by Councillor Elm, that the removal of the free showers be approved. "
        "The motion was lost.\nRESOLVED that, on lockers and removal of showers, new lockers be approved."
    )
    (verdict,) = judge([clause], minuted("Pier", minute)).verdicts
    assert (verdict.name, verdict.dropped) == ("amended", ("that the removal of the free showers be approved",))


def test_each_clause_of_a_long_list_finds_its_own_passage():
    texts = [f"That hut {number} be let for £{number % 7 + 1}00" for number in range(1, 101)]
    decided = [DecidedClause("•", text, "resolved") for text in reversed(texts[1:])]
    decision = MinutedText("decision", " ".join(f"• {clause.text}" for clause in decided), clauses=decided)
    verdicts = judge([AskedClause(text, "•") for text in texts], MinutedItem(decisions=[decision])).verdicts
    assert [verdict and verdict.evidence for verdict in verdicts] == [None, *texts[1:]]


@pytest.mark.parametrize(("label", "name"), [("7", "amended"), ("8", None)])
def test_an_amendment_under_the_label_of_a_clause_replaces_it(label, name):
    clause = AskedClause("Raise the tolls on the bridge in two stages, and move to cashless payment.", label)
    text = "7. Hold a survey of bridge users before the tolls are next discussed."
    item = MinutedItem(
        decisions=[MinutedText("decision", text, has_cue=True)],
        motions=[MinutedText("motion", text, "amendment", "carried")],
    )
    (verdict,) = judge([clause], item).verdicts
    assert (verdict and verdict.name) == name
