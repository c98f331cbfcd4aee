"""What the top of a paper says about its edition, and about a meeting that was not held."""

import datetime as dt

import pytest

from agendaparse.grammar.meetings.editions import date_change, edition_marks, marks_in_name


@pytest.mark.parametrize(
    ("line", "status", "day", "version"),
    [
        ("REVISED REPORT (2 May 2030): this replaces the version published on 1 May 2030", 0, 2, 2),
        ("Pier Lease (amended)", 0, None, 2),
        ("Agenda - Version 3", 0, None, 3),
        ("Date of issue: 7 May 2030", 0, 7, 1),
        ("These minutes were approved on 2 July 2030", 1, None, 1),
        ("Unconfirmed minutes", -1, None, 1),
        ("Minutes (as approved)", 1, None, 1),
        ("Draft until approved", -1, None, 1),
        ("Approved: ________", 0, None, 1),
        ("Approved: 2 July 2030", 1, None, 1),
        ("This report has been replaced by version 2, issued 3 May 2030", -1, None, 1),
        ("Rev 3 May 2030", 0, None, 1),
        ("Revised Budget 2030", 0, None, 1),
        ("Subject: Draft Local Plan", 0, None, 1),
        ("Minutes to be approved at the next meeting", 0, None, 1),
    ],
)
def test_edition_marks(line, status, day, version):
    assert edition_marks([line]) == (status, day and dt.date(2030, 5, day), version)


@pytest.mark.parametrize("name", ["Minutes not approved", "Minutes to be signed"])
def test_a_name_that_denies_approval(name):
    assert marks_in_name(name, None).status == -1


def test_a_word_of_the_title_is_no_mark_in_a_name():
    assert marks_in_name("Draft Local Plan v3", "Draft Local Plan") == (0, None, 3)


@pytest.mark.parametrize(
    ("text", "own", "change"),
    [
        ("Cabinet - CANCELLED", 4, ("cancelled", 4, None)),
        ("The meeting on 4 June 2030 has been cancelled.", None, ("cancelled", 4, None)),
        ("Cabinet - Tuesday 4 June 2030 6.30 pm, CANCELLED", 4, ("cancelled", 4, None)),
        ("Cabinet, 4 June 2030 Postponed", 4, ("moved", 4, None)),
        ("Item 4, postponed", 4, None),
        ("MEETING POSTPONED", 4, ("moved", 4, None)),
        ("This meeting has been cancelled and will now be held on Tuesday 11 June.", 4, ("moved", 4, 11)),
        ("POSTPONED TO 11 JUNE 2030\nTuesday 4 June 2030\nPublished 1 June 2030", 11, ("moved", 4, 11)),
        ("11 June 2030 (rescheduled from 4 June)", 11, ("moved", 4, 11)),
        ("The meeting of 4 June 2030 was cancelled.", 11, ("cancelled", 4, None)),
        ("CANCELLED DUE TO LACK OF BUSINESS", 4, ("cancelled", 4, None)),
        ("Cancellation of meeting", 4, ("cancelled", 4, None)),
        ("This meeting will no longer take place.", 4, ("cancelled", 4, None)),
        ("As there are no items, the meeting has therefore been called off.", 4, ("cancelled", 4, None)),
        ("This meeting is cancelled, and the next meeting is on 25 June 2030.", 4, ("cancelled", 4, None)),
        ("Following the flood, this meeting has been put back to 11 June.", 4, ("moved", 4, 11)),
        ("This meeting has been brought forward to 2 June.", 4, ("moved", 4, 2)),
        ("This meeting has been postponed to 7 pm on 11 June.", 4, ("moved", 4, 11)),
        ("This meeting has been postponed until 8 pm.", 4, None),
        ("This meeting will not be held in public.", 4, None),
        ("The webcast of this meeting has been cancelled.", 4, None),
        ("The meeting has been moved to the Town Hall.", 4, None),
        ("This meeting will now be held on 11 June 2030.", 11, None),
        ("Adjourned from 4 June 2030", 11, None),
        ("If the meeting is cancelled, a notice will be put up.", 4, None),
        ("The next meeting has been cancelled.", 4, None),
        ("The site visit before the meeting has been cancelled.", 4, None),
    ],
)
def test_date_change(text, own, change):
    found = date_change(text, own and dt.date(2030, 6, own))
    assert change == (found and (found.kind, *(date and date.day for date in found[1:])))
