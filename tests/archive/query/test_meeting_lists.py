"""`Archive.meetings` lists typed meetings, whose records name their file and can be cited."""

import pickle
from email.message import EmailMessage

import pytest

import agendaparse
from agendaparse.archive.storage.folder import Store
from agendaparse.errors import AgendaParseWarning, UsageError
from tests.archive.papers import archive_of, minutes, report
from tests.archive.small import ELMBURY

CLAUSES = "RESOLVED:\n\n(a) That the Cabinet support the scheme.\n\n(b) That £900 be spent on {}."


def agenda(date, committee="Cabinet", time="7.00 pm", note=""):
    return f"# {ELMBURY}\n\n# {committee}\n\n{date} at {time}\n\n{note}\n\n## Agenda\n\n1. Apologies\n2. Harbour Pier\n"


@pytest.fixture(scope="module")
def archive(tmp_path_factory):
    papers = {
        "july/minutes.md": minutes(("Ferry", CLAUSES.format("ropes")), date="2 July 2030"),
        "june/agenda.md": agenda("4 June 2030"),
        "june/report.md": report("Harbour Pier"),
        "june/minutes.md": minutes(("Harbour Pier", CLAUSES.format("planks")), present="Ann Ash (Chair) and Bo Elm"),
        "panel/agenda.md": agenda("4 June 2030", "Cabinet Advisory Panel", "10.00 am"),
        "august/agenda.md": agenda("6 August 2030", note="THIS MEETING HAS BEEN CANCELLED"),
        "undated.md": agenda("", "Audit Committee").replace(" at 7.00 pm", ""),
    }
    return archive_of(tmp_path_factory.mktemp("meetings"), papers)


PANEL, JUNE, JULY = "Cabinet Advisory Panel 2030-06-04", "Cabinet 2030-06-04", "Cabinet 2030-07-02"


@pytest.mark.parametrize(
    ("filters", "expected"),
    [
        ({}, [PANEL, JUNE, JULY, "Audit Committee None"]),
        ({"council": "elmbury", "committee": "Cabinet"}, [JUNE, JULY]),
        ({"committee": "advisory"}, [PANEL]),
        ({"since": "2030-07-02"}, [JULY]),
        ({"until": "2030-06-04"}, [PANEL, JUNE]),
        ({"committee": "Cabinet", "since": "2031-01-01"}, []),
    ],
)
def test_meetings_are_in_order_of_date_and_time(archive, filters, expected):
    assert [f"{meeting.committee} {meeting.date}" for meeting in archive.meetings(**filters)] == expected


@pytest.mark.parametrize(
    ("filters", "warning"),
    [({"council": "Ashby"}, "Ashby"), ({"since": "2031-01-01", "until": "2030-01-01"}, "Swap the dates")],
)
def test_a_filter_that_nothing_can_match_gives_a_warning(archive, filters, warning):
    with pytest.warns(AgendaParseWarning, match=warning):
        assert len(archive.meetings(**filters)) == 0


def test_a_listed_meeting_is_the_one_that_is_found(archive):
    listed, found = archive.meetings(committee="Cabinet")[0], archive.meeting(committee="Cabinet", date="2030-06-04")
    assert (listed, listed.minutes, listed.reports) == (found, found.minutes, found.reports)
    assert listed.chair.name == "Ann Ash"
    assert [(verdict.title, verdict.verdict) for verdict in listed.verdicts] == [("Harbour Pier", "adopted")]
    assert (archive.meetings()[0].chair, archive.meetings()[0].verdicts) == (None, ())


def test_a_list_loads_no_paper_and_keeps_none(archive, monkeypatch):
    meetings = archive.meetings()
    assert [len(meeting.decisions()) for meeting in meetings] == [0, 1, 1, 0]
    assert "_sets_of_minutes" not in vars(meetings[1])
    monkeypatch.delattr(Store, "read_pack")
    assert "Cabinet Advisory Panel" in str(archive.meetings())
    assert len(archive.meetings().to_frame()) == len(pickle.loads(pickle.dumps(meetings))) == 4


@pytest.mark.parametrize(("dates", "keyless"), [(("4 June 2030", "2 July 2030"), 0), (("a Monday", "a Friday"), 2)])
def test_a_meeting_reads_only_the_parts_that_have_its_rows(tmp_path, monkeypatch, dates, keyless):
    monkeypatch.setattr("agendaparse.archive.writing.writer.MERGED_ROWS", 1)
    for title, date, present in zip(("Pier", "Ferry"), dates, ("Ann Ash and Bo Elm", "Cy Oak"), strict=True):
        text = minutes((title, CLAUSES.format(title)), date=date, present=present)
        archive = archive_of(tmp_path, {f"{title}.md": text})
    assert len(archive.tables.resolutions.dataset.files) == 2
    assert len(archive.tables.meetings.where(meeting_key=None)) == keyless
    found = {
        (meeting.decisions()[0].minute_title, len(meeting.tables.resolutions.dataset.files), len(meeting.tables.items))
        for meeting in pickle.loads(pickle.dumps(archive.meetings()))
    }
    assert found == {("Pier", 1, 3), ("Ferry", 1, 3)}


def test_each_record_names_its_file(archive):
    meeting = archive.meeting(committee="Cabinet", date="2030-06-04")
    records = (meeting.agenda[0], meeting.reports[0].recommendations[0], meeting.decisions()[0].clauses[1])
    assert [record.where[0].file for record in records] == ["agenda.md", "report.md", "minutes.md"]
    assert meeting.papers_for(2).sections[0].where[0].file == "report.md"
    assert any(pack.section_of(meeting.reports[0]) for pack in meeting.packs())
    assert archive.pack(archive.cite(meeting.minutes).pack).minutes[0].where[0].file is None  # as it was parsed


def test_a_record_is_cited_like_its_row_although_its_file_has_a_common_name(archive):
    decisions = [decision for meeting in archive.meetings() for decision in meeting.decisions()]
    rows = sorted(archive.tables.resolutions.rows(), key=lambda row: row["meeting_date"])
    assert list(map(archive.cite, decisions)) == list(map(archive.cite, rows))
    cited = [str(archive.cite(decision.clauses[1].model_copy(deep=False))) for decision in decisions]
    assert [text.partition(",")[0] for text in cited] == ["june/minutes.md", "july/minutes.md"]


def test_a_record_of_a_stored_pack_is_cited_but_not_that_of_another(archive):
    (row,) = archive.tables.recommendations.rows()
    assert archive.cite(archive.pack(row["pack"]).reports[0].recommendations[0]) == archive.cite(row)
    for record in (agendaparse.parse_text(report("Lamp")).reports[0], agendaparse.Clause(label="a", text="Wait.")):
        with pytest.raises(UsageError, match="not known to be from a paper of the archive"):
            archive.cite(record)


def test_a_record_in_an_email_names_its_attachment(tmp_path):
    mail = EmailMessage()
    mail["From"], mail["To"], mail["Subject"] = "clerk@elmbury.example", "ash@elmbury.example", "Papers"
    mail["Date"] = "Wed, 05 Jun 2030 09:00:00 +0000"
    mail.set_content("The papers are attached.")
    for name, text in {"june.md": minutes(("Pier", CLAUSES.format("planks"))), "pier.md": report("Pier")}.items():
        mail.add_attachment(text, subtype="markdown", filename=name)
    archive = archive_of(tmp_path, {"papers.eml": mail.as_string()})
    (decision,) = archive.meetings()[0].decisions()
    assert decision.where[0].file == "june.md"
    assert str(archive.cite(decision)).startswith("papers.eml, june.md, line")
