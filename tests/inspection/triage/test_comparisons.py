"""`check` compares the meetings of an archive with one another, and totals say what they leave out."""

import datetime as dt
import json
import plistlib

import pytest

import agendaparse
from agendaparse import models as m

pytest.importorskip("pyarrow")
from agendaparse.archive.linking.links import update_links
from agendaparse.archive.storage.folder import open_store
from agendaparse.archive.writing.writer import write_chunk
from agendaparse.inspection.check_report import CheckedPaper, CheckReport
from agendaparse.inspection.checks.approvals import find_approvals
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
MISSING = "The minutes of 2030-04-04 ({}) were approved, but are not in the archive."


def paper(month, first, approved, present=ALL, lost=()):
    """Minutes, from whose result the people with the names in `lost` are removed."""
    text = MINUTES.format(month=month, first=first, second=first + 1, approved=approved, present=present)
    pack = agendaparse.parse(text.encode(), form="markdown")
    kept = tuple(one for one in pack.minutes[0].attendance if one.person.name not in lost)
    source = m.Source(name=f"{month}.md", sha256=pack.source.sha256)
    minutes = pack.minutes[0].model_copy(update={"attendance": kept})
    return pack.model_copy(update={"source": source, "minutes": (minutes,)})


def archive_of(folder, packs, version=None):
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
        ("May.md", "minutes-missing", MISSING.format("Elmbury Parish Council")),
        ("May.md", "minute-series-gap", "Minutes 17 to 18 are missing after the meeting of 2030-03-04."),
        ("June.md", "nobody-present", "Nobody was read as present."),
        ("March.md", "member-unlisted", "Printed at the top, but in no list: Cy Hall."),
    ]
    assert [group.reason for group in report.groups] == ["minutes-missing", "nobody-present", "member-unlisted"]
    assert "Minutes 17 to 18" in str(report)
    assert "JSON 1.4" not in str(report)
    assert json.loads(run("check", archive.store.url, "-f", "json").stdout)[1]["findings"] == [
        "Nobody was read as present."
    ]


RATES = "select name, attended, expected, not_read from attendance_rates"


def test_rates_leave_out_a_list_that_was_not_read(archive):
    assert [row["attendance_read"] for row in archive.tables.meetings.rows()].count(False) == 1
    rates = {name: rest for name, *rest in archive.sql(RATES).fetchall()}
    assert (rates["Ann Ash"], rates["Di Oak"]) == ([5, 5, 1], [0, 5, 1])
    (oak,) = archive.person("Oak")
    assert (oak.attendance.attended, oak.attendance.expected, oak.attendance.not_read) == (0, 5, 1)
    assert "attended 0 of 5 meetings; 1 left out" in oak._repr_html_()


@pytest.mark.extended
def test_control_characters_in_a_file_name_are_escaped(tmp_path):
    unread = paper("June", 3, "4 May", lost=["Ann Ash", "Bo Elm", "Cy Hall"])
    unread = unread.model_copy(update={"source": unread.source.model_copy(update={"name": "a\x1bb.md"})})
    with archive_of(tmp_path, [paper("May", 1, "4 April"), unread]) as opened:
        assert "a\\u001bb.md" in run("check", opened.store.url).stdout


@pytest.mark.extended
@pytest.mark.parametrize(
    ("council", "is_inferred", "codes"),
    [
        ("Elmbury with Ambry Parish Council", False, []),
        ("Oakshire County Council", True, []),
        ("Oakley Parish Council", False, ["minutes-missing"]),
    ],
)
def test_minutes_under_another_name_may_be_the_councils(tmp_path, council, is_inferred, codes):
    april = MINUTES.format(month="April", first=3, second=4, approved="4 March", present="Ann Ash and Ed Yew")
    april = april.replace("Elmbury Parish Council", "Minutes" if is_inferred else council)
    april = agendaparse.parse(april.encode(), form="markdown")
    april = april.model_copy(update={"source": m.Source(name=f"{council}/April.md", sha256=april.source.sha256)})
    with archive_of(tmp_path, [paper("March", 1, "4 February"), april, paper("May", 3, "4 April")]) as opened:
        assert council in [row["council"] for row in opened.tables.files.rows()]
        assert [one.code for paper in agendaparse.check(opened).needing_review for one in paper.findings] == codes


def approvals_in(text):
    meeting = {"meeting_date": dt.date(2030, 5, 4), "council": "Elmbury Parish Council", "committee": "Parks Committee"}
    return list(find_approvals({"title": "Minutes", "text": text}, meeting))


@pytest.mark.parametrize(
    ("text", "committees"),
    [
        ("The minutes of the meeting held on 4 April were approved.", ["Parks Committee"]),
        ("The Committee approved the minutes of the last committee meeting, on 4 April.", ["Parks Committee"]),
        ("Council approved the minutes of 4 April.", ["Parks Committee"]),
        ("The minutes of the meeting of this Committee on 4 April were signed.", ["Parks Committee"]),
        ("The minutes of our committee meeting on 4 April were signed.", ["Parks Committee"]),
        ("Members received and approved Finance Committee minutes of 4 April.", ["Finance Committee"]),
        ("The minutes of the meeting in the Council Chamber on 4 April were approved.", ["Parks Committee"]),
        ("The minutes of the Parish Council meeting of 4 April were signed.", ["Elmbury Parish Council"]),
        ("The Roads and Lights Committee minutes of 4 April were approved.", ["Roads and Lights Committee"]),
        ("The minutes of the planning meeting of 4 April were approved.", ["Planning Meeting"]),
        (
            "The minutes of the Annual Parish Meeting of 4 April and Audit Panel of 9 April were approved.",
            ["Annual Parish Meeting", "Audit Panel"],
        ),
    ],
)
def test_an_approval_is_of_the_body_that_it_names(text, committees):
    assert [approval.committee for approval in approvals_in(text)] == committees


@pytest.mark.parametrize(
    ("approved", "held", "may_be"),
    [
        ("minutes", "Audit Committee", False),
        ("minutes", "Elmbury Parish Council", False),
        ("minutes", None, True),
        ("Staffing minutes", "Staffing Committee", True),
        ("minutes of the planning meeting", "Planning Committee", True),
        ("minutes of the planning meeting", "Elmbury Parish Council", False),
        ("minutes of the Parish Council", "Annual Assembly", True),
        ("minutes of the Audit Panel and the minutes of the Parish Council", "Audit Panel", False),
    ],
)
def test_only_another_committees_minutes_are_ruled_out(approved, held, may_be):
    approval = approvals_in(f"The {approved} of 4 April were approved.")[0]
    assert approval.may_be_of(held) is may_be


@pytest.mark.parametrize(
    ("approved", "missing"),
    [
        ("4 April", ["Elmbury Parish Council"]),
        ("4 April, which are the Planning Committee minutes of 4 April,", []),
    ],
)
def test_another_committee_on_the_same_day_does_not_hide_missing_minutes(tmp_path, approved, missing):
    april = MINUTES.format(month="April", first=1, second=2, approved="4 February", present=ALL)
    april = agendaparse.parse(april.replace("of the meeting", "of the Planning Committee meeting", 1).encode())
    april = april.model_copy(update={"source": m.Source(name="April.md", sha256=april.source.sha256)})
    with archive_of(tmp_path, [paper("March", 1, "4 February"), april, paper("May", 3, approved)]) as opened:
        found = [warning.message for checked in opened.check().needing_review for warning in checked.findings]
    assert found == [MISSING.format(committee) for committee in missing]


def test_the_display_says_how_its_count_differs_from_that_of_check(archive):
    assert "6 papers" in archive._repr_html_()
    assert "flagged" not in str(archive)
    assert "what is missing between meetings" in archive._repr_html_()
    assert archive.check().notes[0].startswith("Flagged when parsed, which is what `batch` counts: 0;")


@pytest.mark.parametrize(
    ("sources", "shown", "folder"),
    [
        (["/home/ann/papers/a.pdf", "/home/ann/papers/all/b.pdf"], ["a.pdf", "all/b.pdf"], "/home/ann/papers/"),
        (["C:\\papers\\a.pdf", "zip://b.pdf::C:\\papers\\b.zip"], ["a.pdf", "zip://b.pdf::b.zip"], "C:\\papers\\"),
        (["https://a.example/a.pdf", "https://b.example/b.pdf"], None, None),
        (["papers/a.pdf", "papers/b.pdf"], None, None),
    ],
)
def test_paths_are_shown_without_their_common_folder(sources, shown, folder):
    report = CheckReport(tuple(CheckedPaper(source, source, True, ("damaged",), error="") for source in sources))
    assert [group.examples[0][0] for group in report.groups] == (shown or sources)
    assert report.notes[:-1] == ([f"The files are in {folder}"] if folder else [])


@pytest.mark.extended
def test_a_paper_in_the_cloud_is_listed_until_it_is_downloaded(tmp_path):
    papers = tmp_path / "papers"
    papers.mkdir()
    for name in ("May.pdf", "Fete.jpg"):
        (papers / f".{name}.icloud").write_bytes(plistlib.dumps({"NSURLNameKey": name}, fmt=plistlib.FMT_BINARY))
    (papers / "June.gdoc").write_text(json.dumps({"": "A link.", "doc_id": "1aB2", "resource_key": ""}))

    def lacking():
        agendaparse.run_batch([papers], tmp_path / "archive", workers=1)
        return sorted(checked.error for checked in agendaparse.check(tmp_path / "archive").papers if checked.error)

    problem = "cannot be parsed: it only points to a file in the cloud."
    assert lacking() == [f"'.May.pdf.icloud' {problem}", f"'June.gdoc' {problem}"]
    for month in ("May", "June"):
        (papers / f"{month}.md").write_text(MINUTES.format(month=month, first=1, second=2, approved="", present=ALL))
    assert lacking() == []


def test_a_meeting_without_any_decision_is_listed(tmp_path):
    text = MINUTES.format(month="June", first=3, second=4, approved="", present=ALL).partition("## ")[0]
    talk = agendaparse.parse(f"{text}## 3. Stile\n\nIt is loose.\n\n## 4. Gate\n\nIt creaks.\n".encode())
    talk = talk.model_copy(update={"source": m.Source(name="<June>.md", sha256=talk.source.sha256)})
    with archive_of(tmp_path, [paper("May", 1, "4 April"), talk]) as opened:
        report = opened.check()
    assert [(one.source, one.reasons) for one in report.needing_review] == [("<June>.md", ("nothing-decided",))]
    assert report.notes == [
        "Flagged when parsed, which is what `batch` counts: 0; flagged only by comparing meetings: 1."
    ]
    assert (
        "&lt;June&gt;.md, line 1</div><div>No decision was read in the minutes of 2030-06-04." in report._repr_html_()
    )


@pytest.mark.extended
@pytest.mark.parametrize("status", ["also_present", "officer"])
def test_a_visitor_who_apologises_is_listed_but_has_no_rate(tmp_path, status):
    listed = [(small.CABINET, status), (small.CABINET, status), (small.CABINET, "apologies"), (small.SCRUTINY, status)]
    packs = []
    for date, (committee, own) in zip(small.DAYS, listed, strict=True):
        minutes = small.minutes(committee, date, ["Ann Ash"], "Text.")
        visitor = m.Attendance(person=small.person("Di Fir", None), status=own)
        minutes = minutes.model_copy(update={"attendance": (*minutes.attendance, visitor)})
        packs.append(small.pack(f"{date}.pdf", committee, date, earlier_minutes=(minutes,)))
    with archive_of(tmp_path, packs) as opened:
        assert str(opened.person("Di Fir")[0].attendance) == "attended 2 of 3 meetings"
        assert "Di Fir" not in [row[0] for row in opened.sql(RATES).fetchall()]
        visits = "select count(*) from attendance where name = 'Di Fir' and status != 'apologies'"
        assert opened.sql(visits).fetchall() == [(3,)]
