"""The main facts of the reference pack, part by part.

It is the pack of Sevenoaks District Council's People & Places Advisory Committee for 10 December 2019, and is
not in the repository. If you have its text, run:

    pytest tests/api/test_reference_pack.py --reference-pack=path/to/pack.md

Without `make`, run `pytest tests/api/test_reference_pack.py --reference-pack=path/to/pack.md`.
Without a path, the pack is taken from the folder of real papers. The facts are model-labelled.
"""

from datetime import date, time

import pytest

import agendaparse
from tools.folders import REAL_PAPERS

pytestmark = pytest.mark.extended

USUAL_PATH = REAL_PAPERS / "packs" / "sevenoaks-2019-12-10" / "pack.md"
COMMITTEE = "People & Places Advisory Committee"


@pytest.fixture(scope="module")
def pack(pytestconfig):
    given = pytestconfig.getoption("--reference-pack")
    if given is None:
        if not USUAL_PATH.exists():
            pytest.skip("no reference pack (give --reference-pack=path/to/pack.md)")
        return agendaparse.parse(USUAL_PATH)
    try:
        return agendaparse.parse(given)
    except agendaparse.SourceError as error:  # report a wrong path once, not for every test
        pytest.exit(str(error), pytest.ExitCode.USAGE_ERROR)


def names(records):
    return ", ".join(record.name for record in records)


def test_meeting(pack):
    meeting = pack.meeting
    assert (meeting.council, meeting.committee) == ("Sevenoaks District Council", COMMITTEE)
    assert (meeting.date, meeting.time) == (date(2019, 12, 10), time(19, 0))
    assert meeting.venue == "Conference Room, Argyle Road, Sevenoaks"
    assert meeting.published == date(2019, 12, 2)


def test_meeting_contact(pack):
    (contact,) = pack.meeting.contacts
    assert (contact.name, contact.telephone) == ("Democratic Services", "01732 227000")
    assert contact.email == "democratic.services@sevenoaks.gov.uk"


def test_membership(pack):
    chair, vice_chair, *others = pack.membership
    assert (chair.name, chair.role) == ("Collins", "chair")
    assert (vice_chair.name, vice_chair.role) == ("Pett", "vice_chair")
    assert names(others) == (
        "Dr. Canet, Cheeseman, Perry Cole, Coleman, P. Darrington, Dyball, Foster, Hudson, Osborne-Jackson, Raikes"
    )
    assert {member.role for member in others} == {"member"}


def test_agenda_items(pack):
    assert [(item.number, item.title) for item in pack.agenda] == [
        (None, "Apologies for Absence"),
        ("1", "Minutes"),
        ("2", "Declarations of interest"),
        ("3", "Actions from Previous Meeting (if any)"),
        ("4", "Update from Portfolio Holder"),
        ("5", "Referral from Cabinet or the Audit committee (if any)"),
        ("6", "Update from Chief Inspector Jon Kirby"),
        ("7", "Sevenoaks District Community Safety Strategy & Action Plan 2019-20"),
        ("8", "Sevenoaks District Sports Council update"),
        ("9", "Work Plan"),
    ]


def test_agenda_pages_and_contacts(pack):
    pages = {item.number: (item.pages.first, item.pages.last) for item in pack.agenda if item.pages}
    assert pages == {"1": (1, 4), "6": (5, 6), "7": (7, 36), "8": (37, 38), "9": (39, 40)}
    contacts = {item.number: names(item.contacts) for item in pack.agenda if item.contacts}
    assert contacts == {"6": "Kelly Webb", "7": "Kelly Webb", "8": "Lesley Bowles"}


def test_minutes_meeting(pack):
    (minutes,) = pack.minutes
    assert (minutes.committee, minutes.date) == (COMMITTEE, date(2019, 10, 1))
    assert (minutes.commenced, minutes.concluded) == (time(19, 0), time(21, 14))
    assert minutes.agenda_item == "1"


def test_minutes_attendance(pack):
    (minutes,) = pack.minutes
    assert {status: names(people) for status, people in minutes.attendance_by_status().items()} == {
        "present": "Collins, Pett, Dr. Canet, Perry Cole, Coleman, Dyball, Foster, Hudson, Raikes",
        "apologies": "Cheeseman, P. Darrington, Osborne-Jackson",
        "also_present": "Penny Cole",
    }
    roles = {entry.name: entry.role for entry in minutes.attendance if entry.role}
    assert roles == {"Collins": "chair", "Pett": "vice_chair"}


def test_minutes_items_and_decisions(pack):
    items = pack.minutes[0].items
    assert [(item.number, item.title, [decision.kind for decision in item.resolutions]) for item in items] == [
        ("13", "Minutes", ["resolved"]),
        ("14", "Declarations of interest", []),
        ("15", "Actions from Previous Meeting", []),
        ("16", "Update from Portfolio Holder", []),
        ("17", "Referral from Cabinet or the Audit committee", []),
        ("18", "Budget 2020/21: Service Dashboards and Service Change Impact Assessments (SCIAs)", ["recommended"]),
        ("19", "Sevenoaks District Arts Council update", ["noted"]),
        ("20", "Supported Internships at Sevenoaks Council", ["noted"]),
        ("21", "Community Plan Annual Report 2018/19 Annual Report", ["recommended"]),
        ("22", "Work Plan", ["noted"]),
    ]
    (budget,) = items[5].resolutions
    assert budget.to == "Cabinet"
    assert [clause.label for clause in budget.clauses] == ["a", "b"]


def test_minutes_declarations(pack):
    declarations = pack.minutes[0].items[1].declarations
    assert names(declaration.person for declaration in declarations) == "Raikes, Dyball, Hudson, Pett"
    assert declarations[0].items == ("8",)


def test_reports_title_blocks(pack):
    assert [(report.agenda_item, report.title, report.key_decision) for report in pack.reports] == [
        ("6", "UPDATE FROM CHIEF INSPECTOR JON KIRBY", False),
        ("7", "SEVENOAKS DISTRICT COMMUNITY SAFETY STRATEGY & ACTION PLAN 2019-20", True),
        ("8", "SEVENOAKS DISTRICT SPORTS COUNCIL UPDATE", False),
    ]
    assert {(report.date, report.status) for report in pack.reports} == {(date(2019, 12, 10), "For Information")}
    (cabinet,) = pack.reports[1].also_considered_by
    assert (cabinet.body, cabinet.date) == ("Cabinet", date(2020, 1, 9))


def test_reports_people(pack):
    people = [
        (report.author, names(report.portfolio_holders), names(report.contact_officers)) for report in pack.reports
    ]
    assert people == [
        ("Chief Officer People and Places", "Lesley Dyball", "Kelly Webb"),
        ("Chief Officer People & Places", "Lesley Dyball", "Kelly Webb"),
        ("Chief Officer People & Places", "Dyball", "Jenny Godfrey"),
    ]


def test_reports_recommendations_and_implications(pack):
    assert [[recommendation.to for recommendation in report.recommendations] for report in pack.reports] == [
        [COMMITTEE],
        [COMMITTEE, "Cabinet"],
        ["People and Places Advisory Committee"],
    ]
    assert [len(report.implications) for report in pack.reports] == [3, 3, 0]
    assert [row.answer for row in pack.reports[1].equality] == ["No", "Yes", None]


def test_rag_tables_agree_with_their_printed_totals(pack):
    assert [(table.agenda_item, len(table.rows), table.counts()) for table in pack.rag_tables] == [
        ("7", 9, {"green": 7, "amber": 2}),
        ("7", 48, {"green": 43, "amber": 4, "red": 1}),
    ]


def test_rag_rows_that_are_not_green(pack):
    assert {row.ref: row.status for table in pack.rag_tables for row in table.rows if row.status != "green"} == {
        "CSAP 5": "amber",
        "CSAP 8": "amber",
        "CSAP 1.3": "amber",
        "CSAP 3.7": "amber",
        "CSAP 6.5": "amber",
        "CSAP 6.9": "amber",
        "CSAP 7.2": "red",  # printed in the wrong column
    }


def test_rag_references_run_in_order_although_page_stamps_damaged_some(pack):
    actions_by_priority = {1: 6, 2: 9, 3: 10, 4: 5, 5: 4, 6: 10, 7: 4}
    assert [row.ref for row in pack.rag_tables[1].rows] == [
        f"CSAP {priority}.{action}" for priority, count in actions_by_priority.items() for action in range(1, count + 1)
    ]


def test_work_plan(pack):
    (plan,) = pack.work_plans
    assert plan.as_at == date(2019, 11, 28)
    assert [(meeting.date, len(meeting.items)) for meeting in plan.entries] == [
        (date(2019, 12, 10), 3),
        (date(2020, 3, 19), 6),
        (date(2020, 6, 16), 0),
        (date(2020, 10, 6), 1),
    ]


def test_nothing_needs_review(pack):
    assert not pack.needs_review
