"""The verdict on each clause of a recommendation, from the papers to the view."""

import pytest

from agendaparse.display.verdicts import verdict_lines
from agendaparse.models import AgendaItem, ClauseVerdict, ItemPapers
from tests.archive.papers import archive_of, minutes, report, saved_page
from tests.matching.verdicts.cases import CASES, VERDICTS

THROUGH_AN_ARCHIVE = (
    "Allotment Rents", "Evening Charges", "Market Move", "Roads Budget", "Consent Street", "Market Days",
    "30/00413/FUL - Barn at Ash Farm",
)  # fmt: skip
CASE = {case.title: case for case in CASES}


def papers_of(case, date="4 June 2030"):
    numbered = [f"({number}) {text}" for number, text in enumerate(case.clauses, 1)]
    asked = "\n\n".join((case.lead_in, *(numbered if len(numbered) > 1 else case.clauses)))
    return {
        f"{case.name}.md": report(case.title, date=date).replace("That the Cabinet support the scheme.", asked),
        f"{case.name} minutes.md": minutes((case.title, case.minute.replace("\n", "\n\n")), date=date),
    }


@pytest.mark.parametrize("title", THROUGH_AN_ARCHIVE)
def test_the_view_has_the_verdict_on_each_clause(tmp_path, title):
    case = CASE[title]
    with archive_of(tmp_path, papers_of(case)) as archive:
        rows = archive.tables.recommendation_outcomes.rows()
    assert [row["verdict"] for row in rows] == [VERDICTS[mark] for mark in case.marks]
    for row in rows:
        assert bool(row["evidence"]) == bool(row["verdict"])
        assert row["decision_file"] == (row["verdict"] and f"{case.name} minutes.md")


def meeting_of(folder, title):
    """The meeting of a case, which has an agenda."""
    papers = papers_of(CASE[title]) | {"page.html": saved_page(("Apologies", ""), (title, ""))}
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
