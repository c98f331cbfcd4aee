"""The verdict on each clause of a recommendation, from the papers to the view."""

import datetime as dt
from pathlib import Path
from typing import NamedTuple

import pytest

from agendaparse.display.verdicts import verdict_lines
from agendaparse.matching.verdicts.changed_words import changed_words
from agendaparse.models import AgendaItem, ClauseVerdict, ItemPapers
from tests.archive.papers import archive_of, minutes, report, saved_page

VERDICTS = {"A": "adopted", "M": "amended", "R": "rejected", "D": "deferred", "-": None}


class Case(NamedTuple):
    title: str
    lead_in: str
    marks: list[str]
    clauses: list[str]
    minute: str

    @property
    def name(self):
        return self.title.replace("/", "-")


def read_case(text):
    title, *lines = text.strip().splitlines()
    lead_in = lines.pop(0)[2:] if lines[0].startswith("> ") else ""
    count = next(index for index, line in enumerate(lines) if not line.startswith("["))
    marks, clauses = [line[1] for line in lines[:count]], [line[4:] for line in lines[:count]]
    return Case(title, lead_in, marks, clauses, "\n\n".join(lines[count:]))


CASES = list(map(read_case, Path(__file__).with_name("verdict_cases.txt").read_text("utf-8").split("\n== ")[1:]))


def papers_of(case, date="4 June 2030"):
    numbered = [f"({number}) {text}" for number, text in enumerate(case.clauses, 1)]
    asked = "\n\n".join((case.lead_in, *(numbered if len(numbered) > 1 else case.clauses)))
    return {
        f"{case.name}.md": report(case.title, date=date).replace("That the Cabinet support the scheme.", asked),
        f"{case.name} minutes.md": minutes((case.title, case.minute), date=date),
    }


def all_papers():
    days = (dt.date(2030, 1, 1) + dt.timedelta(days=2 * index) for index in range(len(CASES)))
    papers = (papers_of(case, f"{day.day} {day:%B %Y}") for case, day in zip(CASES, days, strict=True))
    return {name: text for own in papers for name, text in own.items()}


@pytest.fixture(scope="module")
def rows(tmp_path_factory):
    with archive_of(tmp_path_factory.mktemp("verdicts"), all_papers()) as archive:
        return archive.tables.recommendation_outcomes.rows()


@pytest.mark.extended  # one archive holds all the cases, and takes as long to build as a third of the short run
@pytest.mark.parametrize("case", CASES, ids=lambda case: case.title)
def test_the_verdict_on_each_clause(rows, case):
    own = [row for row in rows if row["file"] == f"{case.name}.md"]
    for row, mark in zip(own, case.marks, strict=True):
        assert row["verdict"] == VERDICTS[mark.upper()] or (mark.islower() and row["verdict"] is None)
        assert bool(row["evidence"]) == bool(row["verdict"])
        assert all(line in " ".join(case.minute.split()) for line in (row["evidence"] or "").splitlines())
        assert row["decision_file"] == (row["verdict"] and f"{case.name} minutes.md")


def meeting_of(folder, title):
    """The meeting of a case, which has an agenda."""
    (case,) = (case for case in CASES if case.title == title)
    papers = papers_of(case) | {"page.html": saved_page(("Apologies", ""), (title, ""))}
    return archive_of(folder, papers).meeting("Elmbury", "Cabinet", "2030-06-04")


def words(result):
    return " ".join(str(result).split())


def test_an_items_view_counts_what_was_adopted_and_shows_the_changed_words(tmp_path):
    papers = meeting_of(tmp_path, "Crematorium Fees").papers_for(2)
    assert [(clause.label, clause.verdict) for clause in papers.verdicts] == [("1", "amended"), ("2", "adopted")]
    assert "Adopted: 1 clause (2)" in words(papers)
    assert papers.verdicts[0].decision_file == "Crematorium Fees minutes.md"
    assert "chapel" not in words(papers).partition("[Recommendation")[0]
    assert "Dropped: “8%”" in words(papers)
    assert "Added: “5%”" in words(papers)


def test_a_meetings_view_starts_with_a_rejection_and_its_vote(tmp_path):
    meeting = meeting_of(tmp_path, "Bandstand Sale")
    (row,) = meeting.tables["recommendation_outcomes"].rows()
    assert (row["ayes"], row["noes"]) == (2, 7)
    assert row["evidence"].endswith("the motion was lost by 2 votes to 7.")
    start = words(meeting).partition("Attendance")[0]
    assert all(part in start for part in ("Not as recommended", "Bandstand Sale", "Rejected", "2 for, 7 against"))


def test_an_amended_clause_does_not_show_the_vote_on_the_whole_decision():
    clause = ClauseVerdict("1", "Sell the pier.", "amended", "that half of the pier be sold", ayes=36, noes=4)
    (entry,) = verdict_lines(ItemPapers(AgendaItem(title="Pier"), verdicts=(clause,)))
    assert entry.title == "Amended (1)"


def test_a_meeting_that_did_as_recommended_has_no_such_part(tmp_path):
    assert "Not as recommended" not in words(meeting_of(tmp_path, "Tenancy Policy"))


@pytest.mark.parametrize(
    ("clause", "decided", "dropped", "added"),
    [
        ("Spend £2 million on the pier.", "that £3m be spent on the pier", ("£2 million",), ("£3m",)),
        ("Sell the pier.", "that the pier be sold, subject to a survey of its legs", (), ("survey of its legs",)),
        ("Advertise the pier for 21 days.", "that the pier be advertised for 28 days", ("21 days",), ("28 days",)),
        ("Let the old pier for 12 months.", "that the old pier be let for 24 months", ("12 months",), ("24 months",)),
        ("Sell the pier.", "that the recommendation be approved as amended", (), ()),
    ],
)
def test_the_changed_words_ignore_tense_and_voice(clause, decided, dropped, added):
    assert changed_words(clause, decided) == (dropped, added)
