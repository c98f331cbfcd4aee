"""The verdict on each clause of a recommendation, from the papers to the view."""

import pyarrow as pa
import pytest

from agendaparse.archive.query import clause_verdicts
from agendaparse.archive.query.shared_texts import table_of
from agendaparse.archive.query.views.recommendations import judged_clauses
from agendaparse.display.verdicts import ItemVerdicts, meeting_verdicts, verdict_lines
from agendaparse.display.view import Outline
from agendaparse.models import AgendaItem, ClauseVerdict, ItemPapers
from tests.archive.papers import archive_of, minutes, report, saved_page
from tests.archive.small import ELMBURY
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


def asking(title, recommendation, **options):
    return report(title, **options).replace("That the Cabinet support the scheme.", recommendation)


def outcomes(folder, papers, *columns):
    with archive_of(folder, papers) as archive:
        return [tuple(row.values()) for row in archive.tables.recommendation_outcomes.rows(*columns)]


def test_the_conditions_of_a_planning_recommendation_are_no_clauses(tmp_path):
    title = "30/00412/FUL - Land at Gull Lane"
    asked = "APPROVE subject to the following conditions:\n\n1. Standard time limit\n\n2. Materials to be submitted"
    papers = {"report.md": asking(title, asked), "minutes.md": minutes((title, "RESOLVED that it be deferred."))}
    assert outcomes(tmp_path, papers, "clause_label", "verdict") == [(None, "deferred")]


def test_the_parts_of_a_numbered_paragraph_are_no_clauses(tmp_path):
    asked = (
        "1.1 That Cabinet approves the pier plan.\n\n1.2 That Cabinet recommends to Council to:\n\n"
        "a) Spend £9,000 on the pier.\n\nb) Borrow the money."
    )
    assert len(outcomes(tmp_path, {"report.md": asking("Pier", asked)}, "clause")) == 2


def test_a_clause_that_is_printed_three_times_has_one_row(tmp_path):
    short = "(a) Note the overspend. See Section 3\n\n(b) Approve the transfers. See Section 4"
    full = "(a) Note the overspend and its causes.\n\n(b) Approve the transfers."
    papers = {
        "june/summary.md": asking("Budget", short),
        "june/report.md": asking("Budget", full, text=f"## 9. Recommendation\n\n{short}"),
        "june/minutes.md": minutes(("Budget", "RESOLVED that the recommendations be approved.")),
    }
    assert outcomes(tmp_path, papers, "clause", "verdict") == [
        ("Note the overspend and its causes.", "adopted"),
        ("Approve the transfers.", "adopted"),
    ]


@pytest.mark.parametrize(
    ("later_item", "has_own_copy", "expected"),
    [
        ("Budget Scrutiny", False, [("06-04", "adopted")]),
        ("Budget Scrutiny", True, [("06-04", "adopted")]),
        ("Call-in of the Pier Lease", False, [("06-04", "adopted"), ("07-02", None)]),
    ],
)
def test_a_reprinted_report_keeps_the_verdicts_of_its_own_meeting(tmp_path, later_item, has_own_copy, expected):
    papers = {
        "cabinet/minutes.md": minutes(("Pier Lease", "RESOLVED that the pier be let.")),
        "july/page.html": saved_page(("Apologies", ""), (later_item, ""), date="Tuesday, 2nd July, 2030"),
        "july/paper-35.md": asking("Pier Lease", "That the pier be let.", text="## 2. Background\n\nIt is empty."),
    }
    if has_own_copy:
        papers["june/paper-7.md"] = asking("Pier Lease", "That the pier be let.")
    found = outcomes(tmp_path, papers, "meeting_date", "verdict")
    assert sorted((f"{date:%m-%d}", verdict) for date, verdict in found) == expected


@pytest.mark.parametrize(
    ("minuted", "has_own_copy", "expected"),
    [
        ("Pier Lease", False, [("06-04", "adopted"), ("07-02", None)]),
        ("Pier Lease", True, [("06-04", "adopted"), ("07-02", None)]),
        ("Lido Hours", False, [("07-02", None)]),
    ],
)
@pytest.mark.parametrize("heading", ["Appendix 1\n\n", ""], ids=["appendix", "report"])
def test_a_report_behind_a_call_in_keeps_the_verdicts_of_its_own_meeting(
    tmp_path, heading, minuted, has_own_copy, expected
):
    title = "Call-in of the Pier Lease"
    papers = {
        "cabinet/minutes.md": minutes((minuted, "RESOLVED that the pier be let.")),
        "july/page.html": saved_page(("Apologies", ""), (title, ""), date="Tuesday, 2nd July, 2030"),
        "july/call-in.md": report(title, date="2 July 2030"),
        "july/paper-35.md": heading
        + asking("Pier Lease", "That the pier be let.", text="## 2. Background\n\nIt is empty."),
    }
    if has_own_copy:
        papers["june/paper-7.md"] = asking("Pier Lease", "That the pier be let.")
    found = outcomes(tmp_path, papers, "meeting_date", "verdict")
    assert sorted((f"{date:%m-%d}", verdict) for date, verdict in found) == expected


def with_reprint(form, above=""):
    """The Cabinet's minutes, and the papers of a later meeting, which have the only copy of its report."""
    title, date = "Call-in of the Pier Lease", "2 July 2030"
    reprint = asking("Pier Lease", "That the pier be let for £900.", above=above)
    page = saved_page(("Apologies", ""), (title, ""), date="Tuesday, 2nd July, 2030")
    call_in = report(title, date=date)
    agenda = f"# {ELMBURY}\n\n# Cabinet\n\nTuesday {date} at 6.00 pm\n\n# Agenda\n\n1. Apologies\n\n2. {title}\n\n"
    later = {
        "only report": {"july/page.html": page, "july/paper.md": reprint},
        "second report": {"july/page.html": page, "july/call-in.md": call_in, "july/paper.md": reprint},
        "appendix": {"july/page.html": page, "july/call-in.md": call_in, "july/paper.md": f"Appendix 1\n\n{reprint}"},
        "pack": {"july/pack.md": f"{agenda}\f{call_in}\f{reprint}"},
    }
    return later[form] | {
        "june/page.html": saved_page(("Apologies", ""), ("Pier Lease", "")),
        "june/minutes.md": minutes(("Pier Lease", "RESOLVED that the pier be let for £700.")),
    }


@pytest.mark.parametrize("form", ["only report", "second report", "appendix", "pack"])
def test_a_meeting_has_the_verdicts_on_its_reprinted_report_by_every_route(tmp_path, form):
    with archive_of(tmp_path, with_reprint(form)) as archive:
        meeting = archive.meeting("Elmbury", "Cabinet", "2030-06-04")
        assert [row["verdict"] for row in meeting.tables["recommendation_outcomes"].rows()] == ["amended"]
        assert [clause.verdict for clause in meeting.verdicts] == ["amended"]
        assert [clause.verdict for clause in meeting.papers_for(2).verdicts] == ["amended"]
        assert "Dropped: “£900”" in words(meeting)
        assert "£900" in meeting.to_html()
        assert not archive.meeting("Elmbury", "Cabinet", "2030-07-02").verdicts
        ids = [row["id"] for row in archive.tables.recommendation_outcomes.rows()]
        assert len(set(ids)) == len(ids)


@pytest.mark.parametrize("name", ["Item 2 paper.md", "paper.md"])
def test_a_reprinted_report_is_a_paper_of_both_meetings(tmp_path, name):
    title = "Budget Scrutiny" if name.startswith("Item") else "Scrutiny of Pier Lease Terms"
    papers = {
        "june/page.html": saved_page(("Apologies", ""), ("North Pier Lease Terms", "")),
        "june/minutes.md": minutes(("North Pier Lease Terms", "RESOLVED that the pier be let.")),
        "july/page.html": saved_page(("Apologies", ""), (title, ""), date="Tuesday, 2nd July, 2030"),
        f"july/{name}": asking("North Pier Lease Terms", "That the pier be let."),
    }
    with archive_of(tmp_path, papers) as archive:
        own, later = (archive.meeting("Elmbury", "Cabinet", date) for date in ("2030-06-04", "2030-07-02"))
        for meeting in (own, later):
            assert [report.title for report in meeting.papers_for(2).reports] == ["North Pier Lease Terms"]
        assert [clause.verdict for clause in own.verdicts] == ["adopted"]


def test_a_loop_over_the_meetings_judges_them_together(tmp_path, monkeypatch):
    cases = [CASE[title] for title in THROUGH_AN_ARCHIVE[:4]]
    papers = {}
    for day, case in enumerate(cases, 4):
        papers |= {f"{day}/{name}": text for name, text in papers_of(case, f"{day} June 2030").items()}
    calls = []
    monkeypatch.setattr(clause_verdicts, "judged_clauses", lambda *args: calls.append(args) or judged_clauses(*args))
    with archive_of(tmp_path, papers) as archive:
        for day, case in enumerate(cases, 4):
            verdicts = archive.meeting("Elmbury", "Cabinet", f"2030-06-0{day}").verdicts
            assert [clause.verdict for clause in verdicts] == [VERDICTS[mark] for mark in case.marks]
    assert len(calls) == 2


def test_each_clause_is_read_under_its_own_lead_in(tmp_path):
    asked = (
        "Cabinet is asked to approve:\n\n(1) the pier lease;\n\n(2) the ferry fares.\n\n"
        "Cabinet is asked to note:\n\n(3) the crane survey."
    )
    approved, noted = "that the following be approved:", "That the following be noted:"
    decided = f"RESOLVED {approved}\n\n(a) the pier lease.\n\n{noted}\n\n(b) the ferry fares;\n\n(c) the crane survey."
    papers = {"report.md": asking("Pier", asked), "minutes.md": minutes(("Pier", decided))}
    with archive_of(tmp_path, papers) as archive:
        clauses = archive.tables.decision_clauses.where(title="Pier").rows("lead_in", "kind")
        verdicts = [row["verdict"] for row in archive.tables.recommendation_outcomes.rows()]
    assert [tuple(row.values()) for row in clauses] == [(approved, "resolved"), (noted, "noted"), (noted, "noted")]
    assert verdicts == ["adopted", None, "adopted"]


def test_an_exempt_reprint_is_not_on_the_page_of_its_own_meeting(tmp_path):
    with archive_of(tmp_path, with_reprint("second report", above="NOT FOR PUBLICATION")) as archive:
        meeting = archive.meeting("Elmbury", "Cabinet", "2030-06-04")
        assert [clause.exempt for clause in meeting.verdicts] == [True]
        assert "£900" not in meeting.to_html()
        assert "exempt" in meeting.to_html().partition("</style>")[2].lower()


def test_a_reprint_whose_title_fits_two_items_has_no_verdict(tmp_path):
    decided = "RESOLVED that the pier be let for £700."
    papers = with_reprint("appendix") | {
        "june/page.html": saved_page(("Apologies", ""), ("North Pier Lease", ""), ("South Pier Lease", "")),
        "june/minutes.md": minutes(("North Pier Lease", decided), ("South Pier Lease", decided)),
    }
    assert outcomes(tmp_path, papers, "verdict") == [(None,)]


def test_a_draft_for_a_later_meeting_is_not_what_that_meeting_was_recommended(tmp_path):
    title, date = "Pier Lease", "2 July 2030"
    papers = {
        "june/page.html": saved_page(("Apologies", ""), (title, "")),
        "june/report.md": asking(title, "That the pier be let."),
        "june/draft.md": "Appendix 1\n\n" + report(title, date=date),
        "july/minutes.md": minutes((title, "RESOLVED that the Cabinet support the scheme."), date=date),
    }
    assert [f"{date:%m-%d}" for date, _ in outcomes(tmp_path, papers, "meeting_date", "verdict")] == ["06-04"]


def test_a_long_quotation_is_cut_around_the_changed_words():
    filler = "the terms that the surveyor has advised, " * 10
    clause = ClauseVerdict(
        None,
        f"Let the pier on {filler}for £9.",
        "amended",
        f"to let it on {filler}for £7.",
        dropped=("£9",),
        added=("£7",),
    )
    _, departures = meeting_verdicts([ItemVerdicts("Pier", [clause], [])])
    (entry,) = departures.body
    quoted = [part.lines[0].text for part in entry.body[0].body if isinstance(part, Outline)]
    assert [(text[0], text[-7:]) for text in quoted] == [("…", "for £9."), ("…", "for £7.")]


def test_the_clauses_of_a_long_recommendation_share_its_text():
    rows = [{"text": "short"}, *[{"text": "long " * 20_000}] * 100, {}]
    table = table_of(rows, pa.schema([("text", pa.string())]))
    assert table.to_pylist() == [*rows[:-1], {"text": None}]
    assert table.get_total_buffer_size() < 200_000
