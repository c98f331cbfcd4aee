"""Papers from another meeting give no report, and no decision to the wrong meeting."""

import pytest

from agendaparse.pipeline.enclosures import is_from_other_meeting
from agendaparse.split import Paper
from tests.split.build import page
from tests.split.committee import DECISION, MINUTES, SENTENCE, agenda, read, report

EXTRACT = "Extract from the draft minutes of the Cabinet"
CITED = "Cabinet (5 March 2030, Minute 74)"
ADVICE = "RECOMMENDED that the pier be painted."
LABELS = ["Report to: Cabinet", "Date: 5 March 2030", "Subject: Fees", "Wards: All"]
ATTACHES = "The notice is an appendix to these minutes."


def paper(kind, *lines, item=None):
    return Paper(kind, None, item, []).on_pages([page(2, *lines)])


@pytest.mark.parametrize(
    ("kind", "lines", "expected"),
    [
        ("report", ["Fees", DECISION], True),
        ("report", [EXTRACT, ADVICE], True),
        ("report", ["The minute extract will follow."], True),
        ("report", ["Actions from the last meeting", SENTENCE], True),
        ("minutes", [EXTRACT, "Present: Cllr Ash", DECISION], True),
        ("minutes", [CITED, DECISION], True),
        ("appendix", ["Fees", DECISION], False),
        ("report", ["Fees", SENTENCE], False),
        ("report", ["Report of the Treasurer", DECISION], False),
        ("report", ["Fees", DECISION, ADVICE], False),
        ("report", [*LABELS, EXTRACT, DECISION], False),
        ("report", ["Record of Decision", DECISION], False),
        ("minutes", ["Cabinet", DECISION], False),
        ("minutes", ["Minutes", CITED, DECISION], False),
        ("minutes", ["Present: Cllr Ash", CITED, DECISION], False),
    ],
)
def test_an_extract_has_a_decision_but_is_neither_a_report_nor_whole_minutes(kind, lines, expected):
    assert is_from_other_meeting(paper(kind, *lines), kind, None) == expected


@pytest.mark.parametrize(
    ("kind", "line", "item", "expected"),
    [
        ("minutes", ATTACHES, "2", True),
        ("minutes", ATTACHES, None, True),
        ("minutes", ATTACHES, "3", False),
        ("minutes", SENTENCE, "2", False),
        ("report", ATTACHES, "2", False),
    ],
)
def test_a_notice_that_minutes_attach_is_no_report(kind, line, item, expected):
    notice = paper("report", "Notice", SENTENCE, item=item)
    assert is_from_other_meeting(notice, "report", paper(kind, line, item="2")) == expected


@pytest.mark.parametrize(
    "top", [f"**Item 3 - Mooring Fees**\n{CITED}", f"**{EXTRACT} of 5 March 2030**\n**74. Mooring Fees**"]
)
def test_an_extract_is_a_section_under_its_item(top):
    pack = read(agenda("3. Mooring Fees"), MINUTES, top, SENTENCE, DECISION, report("MOORING FEES"))
    assert [(section.kind, section.agenda_item) for section in pack.sections[2:]] == [("other", "3"), ("report", "3")]
    assert [item.number for minutes in pack.minutes for item in minutes.items] == ["11"]


def test_an_extract_that_is_published_alone_is_minutes():
    assert len(read(f"# {EXTRACT}", MINUTES).minutes) == 1


def test_the_minutes_of_another_committee_keep_their_own_decisions():
    other = MINUTES.replace("HARBOUR", "AUDIT").replace("4 June", "6 June").replace("11.", "40.")
    pack = read(agenda("3. Minutes of the Audit Committee"), MINUTES, other)
    assert [(minutes.date.day, [item.number for item in minutes.items]) for minutes in pack.minutes] == [
        (4, ["11"]),
        (6, ["40"]),
    ]
    assert not pack.reports
