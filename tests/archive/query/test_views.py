"""The views that answer common questions, on one archive of invented papers."""

import pytest

from agendaparse.grammar.tables.money_columns import read_money
from agendaparse.matching.evidence import planned_title_score
from agendaparse.matching.items import MIN_SCORE
from tests.archive.papers import archive_of, minutes, report, saved_page
from tests.archive.query.view_samples import JULY, RECORD, plan
from tests.cli.commands import run

DEBATE = """Councillor Ash moved, seconded by Councillor Oak, that the tolls be raised.

Councillor Elm moved an amendment that cyclists be exempt.

For: Councillor Elm (1)

Against: Councillors Ash, Oak (2)

The amendment was lost.

The substantive motion was put to the vote.

For: Councillors Ash, Oak (2)

Against: Councillor Elm (1)

The motion was carried."""
PAID = "Payments were approved:\n\n| Payee | Amount |\n|---|---|\n| Fir Signs | £40.50 |\n| Yew Ltd | £9.25 |\n"
JUNE = {
    "Bridge Tolls": DEBATE,
    "Market Stalls": "RESOLVED that the item be deferred until a survey is approved.",
    "Care Fees": "RESOLVED that the deferred payments scheme continue.",
    "Ward Boundaries": "RESOLVED that the Cabinet endorses the map and asks ministers to postpone the poll.",
    "Waste Rounds": "RESOLVED that the refuse contract and the plan to adopt it be deferred.",
    "Wharf Rents": "RESOLVED not to defer the rise.",
    "Quay Sale": "Councillor Ash moved, seconded by Councillor Oak, that the quay be sold. The motion was lost.",
    "Boating Lake": "Members asked about its depth.",
}


def minuted(text):
    return f'<p class="mgSubItemTitleTxt">Minutes:</p><div class="mgWordPara"><p>{text}</p></div>'


@pytest.fixture(scope="module")
def archive(tmp_path_factory):
    papers = {f"june/{title}.md": report(title) for title in JUNE} | {
        "june/minutes.md": minutes(*JUNE.items(), ("Finance", PAID)),
        "june/finance.md": report("Finance", f"## 2. Payments\n\n{PAID}"),
        "june/Boating Lake earlier.md": report("Boating Lake", to="Cabinet Member for Parks", date="13 May 2030"),
        "june/Boating Lake record.md": RECORD.format("", "Boating Lake"),
        "records/again.md": RECORD.format("", "Boating Lake") + "\nEnd.",
        "records/maze.md": RECORD.format("", "Hedge Maze").replace("Decision maker", "Portfolio Holder"),
        "records/proposed.md": RECORD.format("Proposed ", "Aviary"),
        "july/page.html": saved_page(
            ("Minutes", minuted("RESOLVED that the minutes be signed.")),
            (
                "Skate Park",
                minuted("RESOLVED that the ramps ... <a href='x'>view the full minutes text for item 2.</a>"),
            ),
            ("Bus Shelters", minuted("Members asked about seats.")),
            date="Tuesday, 2nd July, 2030",
        ),
        "july/a.md": report("Skate Park", date=JULY),
        "july/b.md": report("Bus Shelters", date=JULY),
        "august/a.md": report("Dog Bins", date="6 August 2030"),
        "other/minutes.md": minutes(
            ("Tree Strategy", "RESOLVED that it be adopted."),
            ("Finance", f"{PAID}| Total | £99.00 |"),
            council="Ashwick Borough Council",
        ),
        "april/plan.md": plan(
            "2 April 2030", ("7 May", "Bridge Tolls"), ("4 June", "Quay Sale (TBC)"), ("2 July", "Moorings")
        ),
        "may/plan.md": plan(
            "7 May 2030",
            ("4 June", "Bridge Tolls"),
            ("4 June", "Quay Sale"),
            ("4 June", "Bus Shelters"),
            ("4 June", "Tree Strategy"),
            ("3 September", "Moorings"),
        ),
    }
    with archive_of(tmp_path_factory.mktemp("views"), papers) as opened:
        yield opened


def test_a_vote_on_an_amendment_is_not_one_on_the_motion(archive):
    found = archive.sql("select motion_kind, vote, outcome, file from member_votes where name = 'Bo Elm'").fetchall()
    assert found == [("amendment", "aye", "lost", "minutes.md"), ("substantive", "no", "carried", "minutes.md")]


def test_namesakes_of_two_councils_have_their_own_rates(archive):
    found = archive.sql("select year, attended, expected from attendance_rates where name = 'Cy Oak'").fetchall()
    assert found == [(2030, 1, 1)] * 2


def test_a_sum_of_counts_is_written_as_a_number(archive):
    result = run("query", archive.store.url, "select sum(attended) as n from attendance_rates", "--format", "jsonl")
    assert result.stdout.strip() == '{"n":6}'


def test_the_state_of_each_recommendation(archive):
    query = "select title, state from recommendation_outcomes where meeting_date >= '2030-06-04' order by title"
    assert archive.sql(query).fetchall() == [
        ("Boating Lake", "no_decision_found"),
        ("Bridge Tolls", "decided"),
        ("Bus Shelters", "no_decision_found"),
        ("Care Fees", "decided"),
        ("Dog Bins", "minutes_missing"),
        ("Finance", "decided"),
        ("Market Stalls", "deferred"),
        ("Quay Sale", "lost"),
        ("Skate Park", "minutes_incomplete"),
        ("Ward Boundaries", "decided"),
        ("Waste Rounds", "deferred"),
        ("Wharf Rents", "decided"),
    ]
    assert archive.tables.recommendation_outcomes.where(title="Skate Park").rows()[0]["needs_review"]


def test_a_planned_item_is_listed_once_with_its_latest_date(archive):
    query = "select title, month(planned_date), month(taken_on), state from plan_outcomes order by title"
    assert archive.sql(query).fetchall() == [
        ("Bridge Tolls", 6, 6, "decided"),
        ("Bus Shelters", 6, 7, "no_decision_found"),
        ("Moorings", 9, None, "minutes_missing"),
        ("Quay Sale", 6, 6, "lost"),
        ("Tree Strategy", 6, None, "no_item_found"),
    ]


def test_the_view_of_one_meeting_has_outcomes_from_others(archive):
    tables = archive.meeting("Elmbury", "Cabinet", "2030-05-07").tables
    assert len(tables.plan_outcomes.where(state="decided")) == 1


@pytest.mark.parametrize(
    ("planned", "title", "expected"),
    [
        ("Beach Huts – progress since the autumn visit", "BEACH HUT SCHEME", True),
        ("31/00012 Ferry", "31/00012 - River Crossing", True),
        ("Housing Strategy Update", "Parking Strategy Update", False),
        ("Budget Monitoring Q1", "Budget Monitoring Q2", False),
        ("Interview: Housing", "Interview: Transport", False),
        ("Finance for Schools", "Finance", False),
    ],
)
def test_planned_titles(planned, title, expected):
    assert (planned_title_score(planned, (title,), frozenset()) >= MIN_SCORE) == expected


def test_a_payment_counts_once_and_says_whether_its_list_adds_up(archive):
    query = "select council[:7], sum(pounds), complete, file from payments group by all order by all"
    assert archive.sql(query).fetchall() == [
        ("Ashwick", 49.75, False, "minutes.md"),
        ("Elmbury", 49.75, True, "minutes.md"),
    ]


@pytest.mark.parametrize(
    ("headers", "expected"),
    [
        (("Size", "Average cost", "Highest"), 0),
        (("Size", "Elmbury", "Ashwick"), 0),
        (("Size", "2029 Total", "2030 Total"), 0),
        (("To", "Net", "Gross"), 2),
    ],
)
def test_a_comparison_is_not_payments(headers, expected):
    cells = read_money(headers, [("Flat", "£100", "£120"), ("House", "£150", "£180")], (), ["The sums paid are below:"])
    assert sum(cell.payment for row in cells for cell in row) == expected


def test_the_decision_of_one_member_counts_once_on_its_own_date(archive):
    query = "select title, meeting_date::text, committee, decided_by, pounds from decisions where basis = 'record'"
    rest = ("2030-05-20", None, "Di Fir, Cabinet Member for Parks", [8000])
    assert sorted(archive.sql(query).fetchall()) == [("Boating Lake", *rest), ("Hedge Maze", *rest)]
    for words in ("boating lake", "maze"):
        assert [str(one.date) for one in archive.timeline(words).events if one.kind == "decision"] == ["2030-05-20"]
    assert not len(archive.meeting("Elmbury", "Cabinet", "2030-06-04").tables.decisions.where(basis="record"))


@pytest.mark.parametrize(("header", "expected"), [("Home", 0), ("Payee", 2)])
def test_averages_are_not_payments(header, expected):
    cells = read_money((header, "Amount"), [("Flat", "£100"), ("House", "£150")], (), ["The average sums paid were:"])
    assert sum(cell.payment for row in cells for cell in row) == expected


def test_a_list_in_two_papers_counts_once_and_a_row_that_only_one_has_is_doubtful(tmp_path):
    papers = {
        "june/minutes.md": minutes(("Finance", PAID.replace("Signs", "Signs, by BACS"))),
        "june/report.md": report("Finance", f"## 2. Payments\n\n{PAID}| Yew Ltd | £9.25 |"),
        "july/report.md": report("Bills", f"## 2. Payments\n\n{PAID}\nThe Clerk was given £7.00.", date=JULY),
    }
    with archive_of(tmp_path, papers) as opened:
        found = opened.sql("select month(meeting_date), sum(pounds), complete from payments group by all order by all")
        assert found.fetchall() == [(6, 9.25, False), (6, 49.75, True), (7, 49.75, False)]
