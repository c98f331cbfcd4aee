"""Whether a meeting was cancelled or moved, according to its own files."""

import datetime as dt

import pytest

import agendaparse
from agendaparse.corrections import correct
from agendaparse.matching.notices import change_in, notice_in, with_status
from tests.archive.papers import minutes
from tests.corrections.changes import change

LATER = dt.date(2030, 6, 11)
CANCELLED = "THIS MEETING HAS BEEN CANCELLED"
MOVED = "This meeting has been postponed to 11 June 2030."


def agenda(notice="", date="4 June 2030"):
    heading = f"Elmbury District Council\nCabinet, {date} at 7pm\n\n{notice}"
    return f"{heading}\n\nAgenda\n1. Minutes\n2. Ferry\nThe meeting was cancelled.\n3. Pier Lease\n".encode()


def status(pack):
    return pack.meeting.not_held, pack.meeting.moved_to


@pytest.mark.parametrize("parts", [None, ["meeting"]])
@pytest.mark.parametrize(
    ("notice", "expected"),
    [
        (CANCELLED, ("cancelled", None)),
        (MOVED, ("moved", LATER)),
        ("MEETING POSTPONED", ("moved", None)),
        ("", (None, None)),
        ("Rescheduled from 28 May 2030", (None, None)),
        ("If the meeting is cancelled, members will be told.", (None, None)),
        ("The meeting of the Audit Panel has been cancelled.", (None, None)),
    ],
)
def test_the_top_of_the_agenda_decides(notice, expected, parts):
    assert status(agendaparse.parse(agenda(notice), form="text", parts=parts)) == expected


@pytest.mark.parametrize(
    ("other", "date", "expected"),
    [
        (agenda(), 4, ("moved", LATER)),
        (agenda(date="11 June 2030"), 11, (None, None)),
        (minutes(("Pier Lease", "RESOLVED that it be let.")).encode(), 4, (None, None)),
    ],
    ids=["the first agenda", "the agenda for the new date", "minutes"],
)
def test_a_notice_applies_to_the_merged_meeting_only_if_that_was_not_held(other, date, expected):
    pack = agendaparse.parse([agenda(MOVED), other], name=["a.txt", "b.md"])
    assert (pack.meeting.date.day, status(pack)) == (date, expected)


def test_a_separate_notice_cancels_the_merged_meeting():
    notice = b"Please note that the meeting on 4 June 2030 has been cancelled."
    assert status(agendaparse.parse([agenda(), notice], name=["a.txt", "b.txt"])) == ("cancelled", None)


@pytest.mark.parametrize(
    ("notice", "field", "value", "expected"),
    [
        (CANCELLED, "not_held", None, (None, None)),
        ("", "not_held", "cancelled", ("cancelled", None)),
        ("", "not_held", "moved", ("moved", None)),
        (MOVED, "moved_to", "2030-07-02", ("moved", dt.date(2030, 7, 2))),
    ],
)
def test_a_correction_reaches_the_archive(notice, field, value, expected):
    pack = agendaparse.parse(agenda(notice), form="text")
    read = pack.meeting.model_dump(mode="json")[field]
    corrected = correct(pack, [change("correct", f"meeting.{field}", read=read, value=value, where=pack.meeting.where)])
    notice = change_in(notice_in(corrected, None), corrected.meeting.date)
    assert status(corrected) == expected
    assert ((notice.kind, notice.moved_to) if notice else (None, None)) == expected
    assert len(corrected.to_frame("meetings")) == (0 if value else 1)


@pytest.mark.parametrize(
    ("notice", "words"),
    [
        (CANCELLED, "CANCELLED · Tuesday 4 June 2030"),
        ("POSTPONED", "POSTPONED · Tuesday 4 June 2030"),
        (MOVED, "MOVED to 11 Jun 2030"),
    ],
)
def test_the_displays_say_so(notice, words):
    pack = agendaparse.parse(agenda(notice), form="text")
    assert f"\n{words}" in str(pack)
    assert words in pack._repr_html_()


@pytest.mark.parametrize("parts", [None, ["meeting"]])
@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (
            "Elmbury District Council\nCabinet\n4 June 2030 at 7pm\n\nThis meeting has been cancelled.",
            ("cancelled", None),
        ),
        (f"Elmbury District Council\nCabinet\n4 June 2030 at 7pm\n\n{MOVED}", ("moved", LATER)),
        ("The meeting on 4 June 2030 has been cancelled.", None),
        ("Elmbury District Council\nCabinet\n4 June 2030 at 7pm\n\nThe ferry has been cancelled.", None),
    ],
)
def test_a_notice_without_an_agenda_has_the_meeting_that_it_names_in_full(text, expected, parts):
    pack = agendaparse.parse(text.encode(), form="text", parts=parts)
    assert (pack.meeting and status(pack)) == expected


@pytest.mark.parametrize(
    ("notice", "not_held"),
    [
        ("This meeting replaces the one we had cancelled, as that was cancelled late.", None),
        ("The original meeting was postponed because of snow.", None),
        ("This meeting was postponed from May.", None),
        ("This meeting has been postponed from June to July.", "moved"),
        ("The August meeting is cancelled.", None),
        ("The meeting in July has been cancelled.", None),
        ("The June meeting has been cancelled.", "cancelled"),
        ("The June Committee meeting has been cancelled.", "cancelled"),
        ("The Planning Committee meeting has been cancelled.", None),
        ("The meeting will consider the budget, which was deferred.", None),
        ("The meeting which was due on 4 June 2030 has been cancelled.", "cancelled"),
        ("The meeting is in the hall because the yoga class is cancelled.", None),
        ("The surgery before the meeting has been cancelled.", None),
        ("Please check the website in case the meeting is cancelled.", None),
        ("Police surgery - cancelled", None),
        ("Cabinet - cancelled", "cancelled"),
        ("Status: Cancelled", "cancelled"),
        ("Heavy snow - postponed to 11 June 2030", "moved"),
        ("This meeting has been moved to the Library.", None),
    ],
)
def test_a_notice_about_something_else_calls_no_meeting_off(notice, not_held):
    assert agendaparse.parse(agenda(notice), form="text").meeting.not_held == not_held


def test_a_notice_about_another_occasion_still_applies_to_the_date_that_it_gives():
    notice = "This replaces the meeting on 28 May 2030, which was cancelled."
    assert change_in(notice, dt.date(2030, 6, 4)) == ("cancelled", dt.date(2030, 5, 28), None)


@pytest.mark.parametrize(("name", "not_held"), [("Postponed.txt", "moved"), ("Agenda (postponed from May).txt", None)])
def test_the_name_of_the_file_counts_unless_it_is_for_the_new_date(name, not_held):
    assert agendaparse.parse(agenda(), name=name).meeting.not_held == not_held


def test_the_notice_with_a_new_date_wins():
    pack = agendaparse.parse([agenda("MEETING POSTPONED"), agenda(MOVED)], name=["a.txt", "b.txt"])
    assert status(pack) == ("moved", LATER)


def test_a_mark_beside_the_venue_cancels_the_meeting():
    pack = agendaparse.parse(agenda("Guildhall - cancelled"), form="text")
    meeting = pack.meeting.model_copy(update={"venue": "The Guildhall"})
    assert notice_in(pack.model_copy(update={"meeting": meeting}), None)


def test_another_committees_minutes_do_not_show_that_a_meeting_was_held():
    pack = agendaparse.parse(agenda(CANCELLED), form="text")
    items = [agendaparse.MinuteItem(title="Accounts")]
    other = agendaparse.Minutes(committee="Audit Panel", date=pack.meeting.date, items=items)
    assert with_status(pack.meeting, [pack], [other]).not_held == "cancelled"
