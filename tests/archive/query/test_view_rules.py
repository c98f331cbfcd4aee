"""Whose business a report, a plan or a record of decision is, and whose attendance counts."""

import pytest

from agendaparse.archive.query.views import plans
from agendaparse.archive.query.views.outcomes import is_body_of
from tests.archive.papers import archive_of, minutes, report, saved_page
from tests.archive.query.view_samples import JULY, RECORD, plan

AGREED = "RESOLVED that it be adopted."


@pytest.fixture(scope="module")
def archive(tmp_path_factory):
    present = "Ann Ash and Bo Elm\n\nOfficers: Una Yew (Solicitor)"
    earlier = report("Quay Sale", date="7 May 2030").replace("support the scheme", "consult the tenants")
    programme = plan("7 May 2030", ("4 June", "Tree Strategy")).replace("Report to: Cabinet", "Report to: Audit Panel")
    papers = {
        "june/minutes.md": minutes(("Quay Sale", AGREED), ("Aviary", "Members asked why."), present=present),
        "june/page.html": saved_page(("Apologies", ""), ("Quay Sale", ""), ("Aviary", "")),
        "june/Quay Sale.md": report("Quay Sale"),
        "june/Quay Sale earlier.md": earlier,
        "june/Aviary.md": report("Aviary"),
        "june/Aviary record.md": RECORD.format("", "Aviary").replace("20 May", "4 June"),
        "audit/minutes.md": minutes(("Tree Strategy", AGREED), body="Audit Panel", date="11 June 2030"),
        "july/minutes.md": minutes(("Tree Strategy", AGREED), date=JULY),
        "may/plan.md": programme,
    }
    with archive_of(tmp_path_factory.mktemp("rules"), papers) as opened:
        yield opened


def test_the_recommendation_of_an_earlier_report_is_background(archive):
    rows = archive.tables.recommendation_outcomes.where(title="Quay Sale").rows()
    assert [row["file"] for row in rows] == ["Quay Sale.md"]


def test_a_members_decision_on_the_same_day_is_not_the_meetings(archive):
    rows = archive.tables.recommendation_outcomes.where(title="Aviary").rows()
    assert [row["state"] for row in rows] == ["no_decision_found"]


def test_a_plan_is_of_the_body_in_its_title(archive):
    assert [str(row["taken_on"]) for row in archive.tables.plan_outcomes.rows()] == ["2030-07-02"]


def test_an_officer_has_no_attendance_rate(archive):
    assert [len(archive.tables[name].where(name="Una Yew")) for name in ("attendance", "attendance_rates")] == [1, 0]


def test_a_cabinet_member_is_not_the_cabinet():
    names, row = ("The Cabinet", None, "Cabinet Member", "Audit Panel"), {"council": None, "committee": "Cabinet"}
    assert [is_body_of(name, row) for name in names] == [True, True, False, False]


def test_a_plan_whose_title_is_only_the_name_of_a_body_is_of_that_body():
    row = {"plan_title": "Cabinet", "council": None, "committee": "Audit Panel", "decision_taker": None}
    assert plans._body(row, ["Audit Panel", "Cabinet"]) == "Cabinet"


def test_a_title_with_exactly_the_lowest_score_matches(monkeypatch):
    monkeypatch.setattr(plans, "MIN_SCORE", 1.0)
    item = {"title": "Tree Strategy", "council": None, "committee": "Cabinet"}
    assert plans._on_date(plans._PlanEntry(item, "Cabinet"), [item]) is item


def test_an_item_is_deferred_unless_its_decision_first_settles_it(tmp_path):
    cases = {
        "Quay": ("that the map be formally adopted and the poll be deferred", False),
        "Lido": ("to note the report and approve the map, with the poll deferred", False),
        "Pier": ("that Cabinet: Approved the map and deferred the poll", False),
        "Tram": ("that the request for deferral be approved and the item be deferred", True),
        "Park": ("that a decision on whether the plan be adopted be deferred", True),
        "Weir": ("that Cabinet defers the item", True),
    }
    text = minutes(*((title, f"RESOLVED {words}.") for title, (words, _) in cases.items()))
    with archive_of(tmp_path, {"minutes.md": text}) as opened:
        found = {row["title"] for row in opened.tables["items"].where(deferred=True).rows()}
    assert found == {title for title, (_, is_deferred) in cases.items() if is_deferred}


def test_a_recommendation_keeps_its_lead_in(tmp_path):
    head = report("Quay Sale").partition("Recommendation")[0]
    papers = {"report.md": f"{head}Recommendation\n\nCabinet is asked to note:\n\nThe price.\n"}
    with archive_of(tmp_path, papers) as opened:
        assert [row["lead_in"] for row in opened.tables.recommendation_outcomes.rows()] == ["Cabinet is asked to note:"]
        assert "Cabinet is asked to note: The price." in [step.text for step in opened.timeline("quay sale").events]


def test_plan_outcomes_show_what_slipped_and_what_was_dropped(tmp_path):
    papers = {
        "may/plan.md": plan("7 May 2030", ("4 June", "Quay Sale"), ("4 June", "Budget Monitoring"),
                            ("2 July", "Aviary"), ("3 September", "Budget Monitoring")),
        "june/plan.md": plan("11 June 2030", ("2 July", "Quay Sale"), ("3 September", "Budget Monitoring")),
        "july/plan.md": plan("9 July 2030", ("3 September", "Budget Monitoring"), ("1 October", "Quay Sale"),
                             ("3 December", "Budget Monitoring")),
    }  # fmt: skip
    with archive_of(tmp_path, papers) as opened:
        rows = opened.tables.plan_outcomes.rows()
    assert sorted(
        (row["title"], row["first_planned_date"].month, row["planned_date"].month, row["in_latest_plan"])
        for row in rows
    ) == [
        ("Aviary", 7, 7, False),
        ("Budget Monitoring", 9, 9, True),
        ("Budget Monitoring", 12, 12, True),
        ("Quay Sale", 6, 10, True),
    ]


@pytest.mark.parametrize(("year", "is_placed"), [(2024, False), (2031, True), (2036, False)])
def test_a_plan_for_distant_years_is_not_a_paper_of_the_meeting_in_its_folder(tmp_path, year, is_placed):
    rows = f"| Meeting | Item |\n|---|---|\n| 3 June {year} | Tolls |\n| 8 July {year} | Buoys |\n"
    papers = {"all/report.md": report("Quay Sale"), "all/plan.md": f"Appendix 1\n\n# Work Programme\n\n{rows}"}
    with archive_of(tmp_path, papers) as opened:
        assert len(opened.tables.work_plan_entries) == 2
        assert bool(opened.tables.work_plan_entries.where(meeting_date="2030-06-04")) == is_placed


def test_a_decision_has_the_number_of_its_minute(archive):
    (minute,) = archive.tables.minutes.where(title="Quay Sale").rows()
    assert list(archive.tables.decisions.where(title="Quay Sale").to_frame(brief=False).number) == [minute["number"]]


def planned_months(folder, papers):
    with archive_of(folder, papers) as opened:
        rows = opened.tables.plan_outcomes.rows()
    return sorted((row["title"], row["first_planned_date"].month, row["planned_date"].month) for row in rows)


def test_a_note_on_scheduling_does_not_make_another_item(tmp_path):
    may = ["Aviary (date TBC)", "Buoys - provisional", "Lido", "Tolls (North)", "Weir - New Gates"]
    june = ["Aviary", "Buoys", "Lido (moved from 2 July)", "Tolls", "Weir Gates"]
    papers = {
        "may/plan.md": plan("7 May 2030", *(("2 July", title) for title in may)),
        "june/plan.md": plan("11 June 2030", *(("1 October", title) for title in june)),
    }
    assert [title for title, first, last in planned_months(tmp_path, papers) if first < last] == june[:3]


def test_a_deferred_item_has_slipped_if_a_later_plan_gives_it_a_new_date(tmp_path):
    deferred = ["Aviary", "Buoys", "Lido", "Tolls"]
    later = plan("11 June 2030", ("4 June", "Buoys"), ("2 July", "Aviary"), ("2 July", "Buoys"), ("2 July", "Weir"),
                 ("1 October", "Tolls"), ("6 May", "Lido"))  # fmt: skip
    papers = {
        "may/plan.md": plan(
            "7 May 2030", *(("4 June", title) for title in (*deferred, "Weir")), ("1 October", "Tolls")
        ),
        "minutes.md": minutes(
            *((title, "RESOLVED that the item be deferred.") for title in deferred), ("Weir", AGREED)
        ),
        "june/plan.md": later.replace("6 May 2030", "6 May 2031"),
    }
    assert planned_months(tmp_path, papers) == [
        ("Aviary", 6, 7),
        ("Buoys", 6, 7),  # although the later plan still lists the past meeting
        ("Lido", 5, 5),  # next year's report
        ("Lido", 6, 6),
        ("Tolls", 6, 6),
        ("Tolls", 10, 10),  # planned before the deferral
        ("Weir", 6, 6),  # decided
        ("Weir", 7, 7),
    ]
