"""Every meeting that an archive lists can be found, and gives its typed records."""

import datetime as dt
import pickle
import re

import pytest

from agendaparse.errors import AgendaParseWarning, UsageError
from tests.archive.papers import archive_of, minutes, report
from tests.archive.small import ELMBURY

OTHERS = "Di Fir, Ed Yew and Flo Box"


def agenda(*items, date="4 June 2030", heading="Agenda", council=ELMBURY):
    return f"# {council}\n\n# Cabinet\n\n{date} at 7.00 pm\n\n## {heading}\n\n" + "\n".join(items) + "\n\n"


def decided(title, verb="inspected", **options):
    return minutes((title, f"RESOLVED that the {title.lower()} be {verb}."), **options)


@pytest.fixture(scope="module")
def archive(tmp_path_factory):
    items = ("1. Apologies", "2. Harbour Pier Repairs", "3. Ferry Slipway Lease")
    papers = {
        "june/agenda.md": agenda(*items) + decided("Moorings", date="7 May 2030"),
        "june/a.md": report("Ferry Slipway Lease"),
        "june/b.md": report("Harbour Pier Repairs"),
        "june/extra.md": agenda("4. Lighthouse Lamp", "5. Quay Lighting", heading="Supplementary Agenda"),
        "draft minutes.md": "DRAFT\n\n" + decided("Harbour Pier Repairs", "costed"),
        "minutes.md": decided("Harbour Pier Repairs"),
        "july/agenda.md": agenda(*items, date="2 July 2030"),
    }
    return archive_of(tmp_path_factory.mktemp("meetings"), papers)


def test_a_meeting_has_its_own_minutes_in_the_current_edition(archive):
    meeting = archive.meeting(date="2030-06-04")
    assert meeting.minutes.date == dt.date(2030, 6, 4)
    assert meeting.item("2.").resolutions[0].text == "that the harbour pier repairs be inspected."
    assert meeting.item(9) is None
    assert archive.meeting(date="2030-05-07").item(2).title == "Moorings"


def test_what_is_left_of_a_longer_draft_is_not_the_minutes(tmp_path):
    titles = ("Pier", "Ferry", "Lamp", "Quay", "Market", "Buoys", "Nets", "Dredger", "Crane")
    text = "The officer explained at length the state of the {0} and its costs. RESOLVED that the {0} be inspected."
    items = [(title, text.format(title.lower())) for title in titles]
    archive = archive_of(tmp_path, {"draft minutes.md": "DRAFT\n\n" + minutes(*items), "minutes.md": minutes(items[0])})
    meeting = archive.meeting(date="2030-06-04")
    assert meeting.minutes.item(2).title == "Pier"
    assert meeting.item(10).title == "Crane"


def test_the_agenda_and_the_reports_are_in_the_order_of_the_items(archive):
    meeting = archive.meeting(date="2030-06-04")
    assert [item.number for item in meeting.agenda] == ["1", "2", "3", "4", "5"]
    assert [report.title for report in meeting.reports] == ["Harbour Pier Repairs", "Ferry Slipway Lease"]
    earlier = archive.meeting(date="2030-05-07")
    assert (earlier.agenda, earlier.reports) == ((), ())


def test_a_meeting_without_minutes_says_where_its_items_are(archive):
    meeting = archive.meeting(date="2030-07-02")
    assert meeting.minutes is None
    with pytest.warns(AgendaParseWarning, match="meeting.agenda"):
        assert meeting.item(2) is None


def test_a_meeting_has_a_short_repr(archive):
    assert repr(archive.meeting(date="2030-06-04")) == f"<ArchivedMeeting {ELMBURY}, Cabinet, 2030-06-04>"


def test_tables_can_be_pickled_after_they_were_read(archive):
    meeting = archive.meeting(date="2030-06-04")
    for tables in (archive.tables, meeting.tables):
        rows = tables.decisions.rows()
        assert rows
        assert pickle.loads(pickle.dumps(tables)).decisions.rows() == rows
        assert pickle.loads(pickle.dumps(tables.decisions)).rows() == rows
    assert meeting.item(2) == pickle.loads(pickle.dumps(meeting)).item(2)


UNNAMED = {
    "a/0.md": decided("Pier", council=""),
    "b/1.md": decided("Ferry", council="", present=OTHERS),
    "c/2.md": decided("Quay", council="", body="Town Council", date="5 June 2030"),
    "d/3.md": "Minutes of the meeting held on 6 June 2030\n\nPresent: Cllr Ash\n\n1. Lamp\n\nRESOLVED that it be lit.",
    "e/4.md": "Minutes of the Harbour Committee\n\nPresent: Cllr Elm\n\n1. Buoy\n\nRESOLVED that it be moved.",
    "f/5.md": agenda("1. Apologies", "2. Dredging", council="", date="") + decided("Nets", council="", date=""),
}


@pytest.fixture(scope="module")
def unnamed(tmp_path_factory):
    return archive_of(tmp_path_factory.mktemp("unnamed"), UNNAMED)


def test_every_listed_meeting_is_found_by_its_id_with_only_its_own_records(unnamed):
    meetings = [unnamed.meeting(id=row["id"]) for row in unnamed.tables.meetings.rows()]
    decisions = [row["text"] for meeting in meetings for row in meeting.tables.decisions.rows()]
    assert sorted(decisions) == sorted(row["text"] for row in unnamed.tables.decisions.rows())
    assert [item.title for meeting in meetings for item in meeting.agenda] == ["Apologies", "Dredging"]
    assert all("None" not in f"{meeting} {meeting!r}" for meeting in meetings)


@pytest.mark.parametrize(
    ("arguments", "name"),
    [
        ({"committee": "Full council"}, "2.md"),
        ({"date": "2030-06-06"}, "3.md"),
        ({"committee": "Harbour"}, "4.md"),
    ],
)
def test_a_meeting_is_found_by_what_is_known_of_it(unnamed, arguments, name):
    meeting = unnamed.meeting(**arguments)
    assert meeting.council is None
    assert [document.citation.file for document in meeting.documents] == [name]


def test_two_unnamed_meetings_are_listed_with_the_call_that_chooses_one(unnamed):
    with pytest.raises(UsageError, match=r"archive\.meeting\(id=") as error:
        unnamed.meeting(committee="Cabinet", date="2030-06-04")
    ids = {name: id for id, name in re.findall(r'id="([^"]+)" in (\S+md)', str(error.value))}
    assert {name: unnamed.meeting(id=id).item(2).title for name, id in ids.items()} == {"0.md": "Pier", "1.md": "Ferry"}


def test_an_unknown_id_is_explained(unnamed):
    with pytest.warns(AgendaParseWarning, match="archive.tables.meetings"):
        assert unnamed.meeting(id="absent") is None


def test_a_named_meeting_is_preferred(tmp_path):
    archive = archive_of(tmp_path, {"a/0.md": decided("Pier"), "b/1.md": UNNAMED["b/1.md"]})
    assert archive.meeting(committee="Cabinet", date="2030-06-04").council == ELMBURY


@pytest.mark.parametrize("lacking", ["council", "date"])
def test_a_complete_meeting_is_preferred_to_another_with_the_exact_name(tmp_path, lacking):
    other = decided("Ferry", body="Harbour Board", present=OTHERS, **{lacking: ""})
    archive = archive_of(tmp_path, {"a/0.md": decided("Pier", body="Outer Harbour Board"), "b/1.md": other})
    assert archive.meeting(committee="Harbour Board").item(2).title == "Pier"


@pytest.mark.parametrize("names", [["a/0.md"], ["a/0.md", "b/1.md"], ["c/2.md"], ["d/3.md"]], ids=str)
def test_the_calls_that_the_view_suggests_give_a_result(tmp_path, names):
    archive = archive_of(tmp_path, {name: UNNAMED[name] for name in names})
    calls = re.findall(r"archive\.(?:meeting|person|timeline)\(.*?\)", " ".join(str(archive).split()))
    assert calls[0].startswith("archive.meeting")
    assert all(eval(call, {"archive": archive}) for call in calls)
