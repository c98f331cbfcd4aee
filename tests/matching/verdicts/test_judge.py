"""The verdict on each clause of a recommendation, given the records of its minute."""

import pytest

from agendaparse.matching.verdicts.changed_words import changed_words
from agendaparse.matching.verdicts.judge import judge
from tests.matching.verdicts.cases import CASES, VERDICTS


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
