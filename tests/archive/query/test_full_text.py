"""An archive searches and exports all its text, and attaches separate appendices."""

import datetime as dt
import json

import pytest

import agendaparse
from agendaparse import models as m
from agendaparse.tabular.meeting_context import context_of_pack
from agendaparse.tabular.rows import rows_of
from tests.archive import small
from tests.archive.query.text_archive import archive_of
from tests.cli.commands import run
from tests.exporters.full_text.papers import AGENDA, APPENDIX, MINUTES, REPORT, block, pack_of, table_block

DAY = dt.date(2030, 6, 4)
OTHER_MEETING = AGENDA.replace("Tuesday 4 June", "Tuesday 2 July").replace("Mill Lane Flood Wall", "Street Lamps")


def test_words_of_an_appendix_and_of_another_paper_are_found_with_item_and_page(tmp_path):
    rows = (("Weir", "sound"), ("Sluice", "rusted"))
    sections = (
        m.Section(kind="appendix", agenda_item="7", first_page=3, last_page=5, blocks=(
            block("The buttresses lean.", page=3), table_block(("Part", "State"), rows, (4, 5)),
        )),
        m.Section(kind="other", agenda_item="8", first_page=6, last_page=6, blocks=(block("Save the otters", page=6),)),
    )  # fmt: skip
    agenda = (m.AgendaItem(number="7", title="Flood Wall"), m.AgendaItem(number="8", title="Petitions"))
    pack = pack_of(agenda=agenda).model_copy(update={"sections": sections})
    with archive_of(tmp_path, {"/pack.pdf": pack}) as archive:
        hits = [hit for word in ("buttresses", "rusted", "otters") for hit in archive.search(word)]
    assert [(hit.kind, hit.agenda_item, hit.item_title, hit.citation.page) for hit in hits] == [
        ("appendix", "7", "Flood Wall", 3),
        ("table", "7", "Flood Wall", 5),
        ("other", "8", "Petitions", 6),
    ]


def test_text_that_a_record_holds_is_indexed_once():
    texts = [row["text"] for row in rows_of(agendaparse.parse(REPORT.encode()))["paragraphs"]]
    assert sum("The wall is cracked" in text for text in texts) == 1
    assert any("Head of Rivers" in text for text in texts)  # the title block is in no paragraph of the report


@pytest.mark.parametrize(
    ("path", "text", "council", "attached"),
    [
        ("/june/x.md", APPENDIX, None, ("3", "pack", True)),  # the report beside it lists its title
        ("/elsewhere/x.md", APPENDIX, small.ELMBURY, ("3", "pack", True)),
        ("/june/x.md", APPENDIX.replace(" - Structural Survey Results", ""), None, ("3", "folder", True)),
        ("/june/Item 4 Appendix.md", "# Hours\n\nThe buttresses stay.\n", None, ("4", "folder", False)),
        ("/june/x.md", "# Appendix Q - Map\n\nThe buttresses.\n", None, (None, "folder", False)),
        ("/elsewhere/x.md", "# Appendix A - Map\n\nThe buttresses.\n", small.ELMBURY, None),
    ],
)
def test_a_separate_appendix_is_attached_by_its_words_or_folder(tmp_path, path, text, council, attached):
    papers = {"/june/agenda.md": AGENDA, "/june/report.md": REPORT, "/july/agenda.md": OTHER_MEETING, path: text}
    with archive_of(tmp_path, papers, council or None) as archive:
        (hit,) = archive.search("buttresses")
        (file,) = archive.tables.files.where(source=path).rows()
        (chunk,) = (one for one in archive.chunks() if "buttresses" in one.text)
    if attached is None:
        assert (hit.date, file["appendix_to"]) == (None, None)
        return
    assert (hit.council, hit.committee, hit.date) == (small.ELMBURY, "Cabinet", DAY)
    assert (hit.agenda_item, file["meeting_from"], file["appendix_to"] is not None) == attached
    assert (chunk.metadata["date"], chunk.metadata["item_number"]) == (DAY.isoformat(), attached[0])


def test_a_lone_report_gets_the_item_whose_title_contains_its_own(tmp_path):
    papers = {"/a/agenda.md": AGENDA.replace("3. Mill", "3. 30/0042 - Mill"), "/b/report.md": REPORT}
    with archive_of(tmp_path, papers, small.ELMBURY) as archive:
        assert archive.search("cracked")[0].agenda_item == "3"


def test_a_folder_of_several_meetings_attaches_nothing(tmp_path):
    papers = {"/all/june.md": AGENDA, "/all/july.md": OTHER_MEETING, "/all/x.md": APPENDIX}
    with archive_of(tmp_path, papers) as archive:
        assert archive.search("buttresses")[0].date is None


def test_the_users_council_wins_over_a_name_from_running_text():
    note = m.Diagnostic(code="council-from-text", message="The text mentions a council.", value=small.ASHWICK)
    meeting = m.Meeting(council=small.ASHWICK, committee="Cabinet", date=DAY)
    printed = pack_of(meeting=meeting, minutes=(m.Minutes(council=small.ASHWICK),))
    inferred = printed.model_copy(update={"diagnostics": (note,)})
    assert context_of_pack(printed, small.ELMBURY).council == small.ASHWICK
    assert (context_of_pack(inferred).council, context_of_pack(inferred).council_from) == (small.ASHWICK, "text")
    meetings = rows_of(inferred, context_of_pack(inferred, small.ELMBURY))["meetings"]
    assert [row["council"] for row in meetings] == [small.ELMBURY] * 2


def test_payments_over_500_pounds(tmp_path):
    with archive_of(tmp_path, {"/minutes.md": MINUTES}) as archive:
        found = archive.sql("select pounds, row_text from table_cells where is_payment and pounds > 500").fetchall()
    assert found == [(840.0, "100231 | Ash Fencing | 700.00 | 140.00 | 840.00")]


def test_export_writes_the_chunks_of_republished_minutes_once(tmp_path):
    archive_of(tmp_path, {"/a.md": MINUTES, "/b.md": f"{MINUTES}\n"}).close()
    result = run("export", str(tmp_path / "archive"), "--to", "chunks", "-o", "-")
    chunks = [json.loads(line) for line in result.stdout.splitlines()]
    assert [chunk["metadata"]["item_number"] for chunk in chunks] == [None, "1", "2"]
    assert not result.stderr


@pytest.mark.parametrize(
    "call",
    [
        lambda archive: archive.search("oak", kind="nonsense"),
        lambda archive: archive.search("oak " * 100_000),
        lambda archive: archive.search("oak", council="x" * 100_000),
        lambda archive: archive.meeting("x " * 100_000),
        lambda archive: archive.meeting(None, "x" * 100_000),
        lambda archive: archive.meeting(date="9" * 100_000),
    ],
)
def test_bad_arguments_get_a_short_message(archive, call):
    with pytest.raises(agendaparse.UsageError) as raised:
        call(archive)
    assert len(str(raised.value)) < 400


def test_the_longest_arguments_that_are_allowed_work(archive):
    assert archive.search("oak" + " -q" * 330, limit=10**30)
    assert archive.search("a " * 500, council="e" * 200) == []
    assert archive.meeting("a" * 200, "e " * 100) is None


def test_a_council_meeting_stored_under_its_printed_name_is_found(tmp_path, monkeypatch):
    with monkeypatch.context() as format_1:  # which did not give the full council the council's name
        format_1.setattr("agendaparse.tabular.meeting_context.committee_name", lambda committee, council: committee)
        archive_of(tmp_path, {"/a.pdf": small.pack("a.pdf", "District Council", DAY)}).close()
    with agendaparse.open_archive(tmp_path / "archive") as archive:
        assert archive.meeting("Elmbury", "District Council", DAY).committee == "District Council"
        assert archive.meeting("Elmbury", "Full Council", DAY) is not None
