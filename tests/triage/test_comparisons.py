"""`check` compares the meetings of an archive with one another, and totals say what they leave out."""

import json

import pytest

import agendaparse
from agendaparse import models as m
from tests.conftest import ROOT

pytest.importorskip("pyarrow")
from agendaparse.archive.linking.links import update_links
from agendaparse.archive.storage.folder import open_store
from agendaparse.archive.writing.writer import write_chunk
from tests.archive import small
from tests.cli.commands import run

MINUTES = """# Elmbury Parish Council

Minutes of the meeting held on 4 {month} 2030 in the Village Hall

Present: Councillors {present}

Apologies: Councillor Di Oak

## {first}. Minutes

The minutes of the meeting held on {approved} were approved.

## {second}. Stile

RESOLVED that the stile be mended.
"""
ALL = "Ann Ash (Chair), Bo Elm and Cy Hall"


def paper(month, first, approved, present=ALL, lost=()):
    """Minutes, from whose result the people with the names in `lost` are removed."""
    text = MINUTES.format(month=month, first=first, second=first + 1, approved=approved, present=present)
    pack = agendaparse.parse(text.encode(), form="markdown")
    kept = tuple(one for one in pack.minutes[0].attendance if one.person.name not in lost)
    source = m.Source(name=f"{month}.md", sha256=pack.source.sha256)
    minutes = pack.minutes[0].model_copy(update={"attendance": kept})
    return pack.model_copy(update={"source": source, "minutes": (minutes,)})


def archive_of(folder, packs, version="0.4.0.6"):
    store = open_store(folder, create=True)
    write_chunk(store, "c1", [small.store_pack(store, one, one.source.name) | {"version": version} for one in packs])
    update_links(store)
    return agendaparse.open_archive(folder)


@pytest.fixture(scope="module")
def archive(tmp_path_factory):
    packs = [
        paper("January", 11, "4 December"),  # before the first minutes of the archive
        paper("February", 13, "4 January 2030", "Ann Ash (Chair) and Bo Elm"),  # the venue is not Councillor Hall
        paper("March", 15, "6 February", lost=["Cy Hall"]),  # a misprint
        paper("May", 19, "4 April"),
        paper("June", 21, "4 May 2029", lost=["Ann Ash", "Bo Elm", "Cy Hall"]),  # a misprint
        paper("July", 1, "4 June"),  # a new series
    ]
    with archive_of(tmp_path_factory.mktemp("compared"), packs) as opened:
        yield opened


def test_lost_records_are_found_and_come_first(archive):
    report = agendaparse.check(archive)
    assert [(paper.source, one.code, one.message) for paper in report.needing_review for one in paper.findings] == [
        ("June.md", "nobody-present", "Nobody was read as present."),
        ("March.md", "member-unlisted", "Printed at the top, but in no list: Cy Hall."),
        ("May.md", "minutes-missing", "The minutes of 2030-04-04 were approved, but are not in the archive."),
        ("May.md", "minute-series-gap", "Minutes 17 to 18 are missing after the meeting of 2030-03-04."),
    ]
    assert [group.reason for group in report.groups] == ["nobody-present", "member-unlisted", "minutes-missing"]
    assert "Minutes 17 to 18" in str(report)
    assert "JSON 1.4" not in str(report)
    assert json.loads(run("check", archive.store.url, "-f", "json").stdout)[0]["findings"] == [
        "Nobody was read as present."
    ]


RATES = "select name, attended, expected, not_read from attendance_rates"


def test_rates_leave_out_a_list_that_was_not_read(archive):
    assert [row["attendance_read"] for row in archive.tables.meetings.rows()].count(False) == 1
    rates = {name: rest for name, *rest in archive.sql(RATES).fetchall()}
    assert (rates["Ann Ash"], rates["Di Oak"]) == ([5, 5, 1], [0, 5, 1])
    (oak,) = archive.person("Oak")
    assert (oak.attendance.attended, oak.attendance.expected, oak.attendance.not_read) == (0, 5, 1)
    assert "Attended 0 of 5 meetings; 1 left out" in oak._repr_html_()


@pytest.mark.extended
def test_control_characters_in_a_file_name_are_escaped(tmp_path):
    unread = paper("June", 3, "4 May", lost=["Ann Ash", "Bo Elm", "Cy Hall"])
    unread = unread.model_copy(update={"source": unread.source.model_copy(update={"name": "a\x1bb.md"})})
    with archive_of(tmp_path, [paper("May", 1, "4 April"), unread]) as opened:
        assert "a\\u001bb.md" in run("check", opened.store.url).stdout


@pytest.mark.extended
def test_results_without_links_to_their_votes_are_to_be_parsed_again(tmp_path):
    with archive_of(tmp_path, [paper("May", 1, "4 April")], "0.3.0.5") as old:
        assert "stored before JSON 1.4: 1." in str(agendaparse.check(old))
    assert "stored before JSON 1.4: 1." in str(agendaparse.check(ROOT / "tests/versions/pack-1.0.json"))


@pytest.mark.extended
@pytest.mark.parametrize(
    ("council", "is_inferred", "codes"),
    [
        ("Elmbury Annual Parish Council", False, []),
        ("Oakshire County Council", True, []),
        ("Oakley Parish Council", False, ["minutes-missing"]),
    ],
)
def test_minutes_under_another_name_may_be_the_councils(tmp_path, council, is_inferred, codes):
    april = MINUTES.format(month="April", first=3, second=4, approved="4 March", present=ALL)
    april = april.replace("Elmbury Parish Council", "Minutes" if is_inferred else council)
    april = agendaparse.parse(april.encode(), form="markdown")
    april = april.model_copy(update={"source": m.Source(name=f"{council}/April.md", sha256=april.source.sha256)})
    with archive_of(tmp_path, [paper("March", 1, "4 February"), april, paper("May", 3, "4 April")]) as opened:
        assert council in [row["council"] for row in opened.tables.files.rows()]
        assert [one.code for paper in agendaparse.check(opened).needing_review for one in paper.findings] == codes


def test_a_meeting_without_any_decision_is_listed(tmp_path):
    text = MINUTES.format(month="June", first=3, second=4, approved="", present=ALL).partition("## ")[0]
    talk = agendaparse.parse(f"{text}## 3. Stile\n\nIt is loose.\n\n## 4. Gate\n\nIt creaks.\n".encode())
    talk = talk.model_copy(update={"source": m.Source(name="<June>.md", sha256=talk.source.sha256)})
    with archive_of(tmp_path, [paper("May", 1, "4 April"), talk], "0.5.0.9") as opened:
        report = opened.check()
    assert [(one.source, one.reasons) for one in report.needing_review] == [("<June>.md", ("nothing-decided",))]
    assert report.notes == [
        "Flagged when parsed, which is what `batch` counts: 0; flagged only by comparing meetings: 1."
    ]
    assert (
        "&lt;June&gt;.md, line 1</div><div>No decision was read in the minutes of 2030-06-04." in report._repr_html_()
    )


def test_minutes_without_narrative_decisions_are_to_be_parsed_again(archive):
    assert "stored before JSON 1.5: 6." in str(archive.check())
    assert "stored before JSON 1.5: 1." in str(agendaparse.check(ROOT / "tests/versions/pack-1.0.json"))


@pytest.mark.extended
@pytest.mark.parametrize("status", ["also_present", "officer"])
def test_visits_count_where_apologies_do(tmp_path, status):
    listed = [(small.CABINET, status), (small.CABINET, status), (small.CABINET, "apologies"), (small.SCRUTINY, status)]
    packs = []
    for date, (committee, own) in zip(small.DAYS, listed, strict=True):
        minutes = small.minutes(committee, date, ["Ann Ash"], "Text.")
        visitor = m.Attendance(person=small.person("Di Fir", None), status=own)
        minutes = minutes.model_copy(update={"attendance": (*minutes.attendance, visitor)})
        packs.append(small.pack(f"{date}.pdf", committee, date, earlier_minutes=(minutes,)))
    with archive_of(tmp_path, packs) as opened:
        assert str(opened.person("Di Fir")[0].attendance) == "attended 2 of 3 meetings"
        assert ("Di Fir", 2, 3) in [row[:3] for row in opened.sql(RATES).fetchall()]
        visits = "select count(*) from attendance where name = 'Di Fir' and status != 'apologies'"
        assert opened.sql(visits).fetchall() == [(3,)]
