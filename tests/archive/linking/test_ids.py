"""An archive's ids of items, matters and people, and the answers that rest on them."""

import json

import pytest

import agendaparse
from agendaparse.archive.identities import aliases_of
from agendaparse.archive.linking.files import count_without_council
from agendaparse.archive.linking.links import update_links
from agendaparse.archive.storage.folder import Store, open_store
from agendaparse.archive.storage.lock import locked
from agendaparse.archive.storage.manifest import delete_unread, load_catalogue
from agendaparse.archive.writing.writer import write_chunk
from tests.archive import small
from tests.archive.linking.linked_archive import add, linked, parsed
from tests.batch.archives import assert_same
from tests.cli.commands import run
from tests.exporters.full_text.papers import AGENDA, APPENDIX, REPORT
from tests.versions.saved_work import unpack
from tools.benchmark import linking as generated
from tools.folders import ROOT

MINUTES = """# Elmbury District Council

## {committee}

Minutes of the meeting held on {date} 2030

Present: Councillors Mr T Bond (Chair), Mr J Reed and Ms J Reed

## 41. Apologies

None were received.

## 42. Flood Wall at Mill Lane

It was moved by Mr Bond and seconded by Ms Reed that the wall be rebuilt.

The motion was carried by 2 votes to 1.

RESOLVED that the wall be rebuilt.

## 43. Library Opening Hours

It was moved by Councillor Reed and seconded by Mr Bonde that the library close at noon.

The motion was carried.
"""
CABINET = MINUTES.format(committee="Cabinet", date="4 June")
PAPERS = {
    "/june/agenda.md": AGENDA,
    "/june/report.md": REPORT,
    "/june/x.md": APPENDIX,
    "/july/agenda.md": AGENDA.replace("Tuesday 4 June", "Tuesday 2 July")
    .replace("## Cabinet", "## Full Council")
    .replace("2. Declarations of Interest", "2. Cabinet Minutes")
    .replace("Library Opening Hours", "Ferry"),
    "/july/earlier.md": CABINET,
}
JUNE, JULY = (
    "elmbury district council|cabinet|2030-06-04",
    "elmbury district council|elmbury district council|2030-07-02",
)


@pytest.fixture(scope="module")
def archive(tmp_path_factory):
    with linked(tmp_path_factory.mktemp("ids"), PAPERS) as opened:
        yield opened


def column(archive, table, key, value):
    return {row[key]: row[value] for row in archive.tables[table].rows(key, value)}


def test_files_have_the_item_that_they_were_published_under(archive):
    assert column(archive, "files", "source", "item_id") == {
        "/june/agenda.md": None, "/june/report.md": f"{JUNE}|3", "/june/x.md": f"{JUNE}|3", "/july/agenda.md": None,
        "/july/earlier.md": f"{JULY}|2",
    }  # fmt: skip
    assert column(archive, "minutes", "number", "item_id") == {"41": f"{JUNE}|1", "42": f"{JUNE}|3", "43": f"{JUNE}|4"}
    assert column(archive, "files", "name", "item_evidence")["x.md"].startswith("listed")
    texts = column(archive, "paragraphs", "text", "item_id")
    assert texts["The buttresses lean by four degrees."] == texts["That the wall be rebuilt."] == f"{JUNE}|3"


def test_files_in_a_folder_of_many_meetings_are_found_by_reference_and_label(tmp_path):
    june = AGENDA.replace("Library Opening Hours", "30/00142 - Library Opening Hours")
    again = REPORT.replace("4 June", "2 July").replace("Cabinet", "Full Council").replace("Appendix A", "Appendix D")
    papers = {"/1.md": june, "/2.md": PAPERS["/july/agenda.md"], "/3.md": REPORT, "/4.md": again}
    papers |= {"/Appendix D.md": APPENDIX, "/30-00142 Rota.md": "Mondays.", "/30-00143 Rota.md": "Fridays."}
    with linked(tmp_path, papers) as archive:
        found = column(archive, "files", "name", "item_id")
    assert [found[name] for name in ("Appendix D.md", "30-00142 Rota.md", "30-00143 Rota.md")] == [
        f"{JULY}|3", f"{JUNE}|4", None,
    ]  # fmt: skip


def test_setting_the_columns_of_a_moved_file_gives_the_rows_of_its_json(archive, tmp_path):
    store = open_store(tmp_path, create=True)
    write_chunk(
        store,
        "c1",
        [small.store_pack(store, archive.pack(row["pack"]), "") | row for row in archive.tables.files.rows()],
    )
    update_links(store)
    assert_same(tmp_path, archive.store.url)


def test_the_council_comes_from_the_other_papers(archive):
    assert set(column(archive, "files", "source", "council").values()) == {small.ELMBURY}
    assert column(archive, "files", "name", "council_from")["x.md"] == "pack"


def test_an_agenda_takes_the_council_of_its_minutes_but_not_of_other_meetings(tmp_path):
    nameless = AGENDA.replace("# Elmbury District Council\n", "")
    papers = {"/a/1.md": nameless, "/a/2.md": CABINET, "/b/1.md": nameless.replace("4 June", "11 June")}
    papers |= {"/b/2.md": AGENDA.replace("4 June", "18 June"), "/c/1.md": APPENDIX, "/c/2.md": f"{APPENDIX}More."}
    with linked(tmp_path, papers) as archive:
        councils = column(archive, "files", "source", "council")
        assert (councils["/a/1.md"], councils["/b/1.md"]) == (small.ELMBURY, None)
        assert count_without_council(archive.catalogue) == 3


def test_each_decision_is_listed_once(archive):
    rows = archive.sql("select title, kind, motion is not null, ayes, item_id from decisions order by title").fetchall()
    assert rows == [
        ("Flood Wall at Mill Lane", "resolved", True, 2, f"{JUNE}|3"),
        ("Library Opening Hours", "resolved", True, None, f"{JUNE}|4"),
    ]


def test_people_are_resolved_within_their_meeting(archive):
    names = {**column(archive, "persons", "id", "name"), None: None}
    movers = [(names[row["proposer_id"]], names[row["seconder_id"]]) for row in archive.tables.motions.rows()]
    assert movers == [("Mr T Bond", "Ms J Reed"), (None, "Mr Bonde")]  # there are two Reeds
    assert {person.id for person in archive.person("Mr Bond")} == {key for key in names if names[key] == "Mr T Bond"}


def test_a_profile_joins_spellings_and_the_archive_remembers_it(tmp_path):
    linked(tmp_path, {"/a.md": CABINET}).close()
    store = open_store(tmp_path)
    update_links(store, aliases=aliases_of(small.ELMBURY, {"Mr T Bond": ["Mr Bonde"]}))
    with linked(tmp_path, {"/b.md": MINUTES.format(committee="Cabinet", date="2 July")}) as archive:
        (person,) = archive.person("Bonde")
        assert {row["person_id"] for row in archive.tables.people.named("name", "Bond").rows()} == {person.id}
        assert "the profile says so" in str([*map(str, person.evidence)])


def test_the_timeline_of_a_hit_in_an_appendix(archive):
    timeline = archive.timeline(archive.search("buttresses")[0])
    assert [(event.date.month, event.kind, event.outcome, event.citation.file) for event in timeline.events] == [
        (6, "item", None, "agenda.md"),
        (6, "report", None, "report.md"),
        (6, "recommendation", None, "report.md"),
        (6, "vote", "motion carried, 2 for, 1 against", "earlier.md"),
        (6, "decision", "resolved", "earlier.md"),
        (7, "item", None, "agenda.md"),
    ]
    assert archive.timeline(timeline.matter_id) == archive.timeline(f"{JULY}|3") == timeline
    assert set(column(archive, "reports", "id", "matter_id").values()) == {timeline.matter_id}
    with pytest.warns(agendaparse.AgendaParseWarning, match="No item was found"):
        assert archive.timeline("nonsense") is archive.timeline(f"{JUNE}|1").matter_id is None
    assert "Carried 2–1" in timeline._repr_html_()
    assert list(timeline.to_frame()["kind"])[-1] == "item"


def test_the_timeline_on_the_command_line(archive):
    assert "  [RESOLVED] that the wall be rebuilt." in run("timeline", archive.store.url, "wall").stdout
    assert "Mentioned in passing" in run("timeline", archive.store.url, "cracked").stdout  # a word of the report's text
    events = json.loads(run("timeline", archive.store.url, f"{JULY}|3", "--format", "json").stdout)
    assert [event["citation"] for event in events][:2] == ["june/agenda.md, line 11", "report.md, lines 1-19"]
    assert "no match" in run("timeline", archive.store.url, "zebra").stderr


@pytest.mark.parametrize("step", [1, -1])
def test_the_same_files_give_the_same_ids_in_any_order(archive, tmp_path, step):
    for source in list(PAPERS)[::step]:
        linked(tmp_path, {source: PAPERS[source]}).close()
    assert_same(tmp_path, archive.store.url)


def test_adding_a_meeting_loads_only_the_files_of_its_meetings(tmp_path, monkeypatch):
    store = open_store(tmp_path, create=True)
    generated.add_meetings(store, range(4))
    update_links(store)
    before, loaded, read = set(load_catalogue(store).chunks_with("files")), [], Store.read_pack
    generated.add_meetings(store, range(40, 41))
    monkeypatch.setattr(Store, "read_pack", lambda *arguments: loaded.append(arguments[1]) or read(*arguments))
    update_links(store)
    assert len(set(loaded)) == generated.FILES_PER_MEETING
    assert before <= set(load_catalogue(store).chunks)


def test_an_archive_of_the_first_release_is_linked_without_its_files(tmp_path):
    unpack(ROOT / "tests/versions/format-1.tar.xz", tmp_path)
    update_links(open_store(tmp_path))
    with agendaparse.open_archive(tmp_path) as archive:
        for table, name in (("agenda_items", "item_id"), ("minutes", "item_id"), ("attendance", "person_id")):
            assert len(archive.tables[table]) > len(archive.tables[table].where(**{name: None})) == 0


@pytest.mark.parametrize("is_read", [False, True])
def test_a_run_deletes_the_chunks_that_linking_replaced_unless_they_are_read(tmp_path, is_read):
    store = open_store(tmp_path, create=True)
    with locked(store):
        before = load_catalogue(store)
        add(store, PAPERS)
        reader = agendaparse.open_archive(tmp_path) if is_read else None
        update_links(store)
        delete_unread(before)
    assert bool(load_catalogue(store).replaced) == is_read
    assert len((reader or agendaparse.open_archive(tmp_path)).tables.files.rows()) == len(PAPERS)


PAGE = """<html><head>{head}</head><body><h1>Elmbury District Council</h1><h2>Cabinet - Tuesday 4 June 2030</h2>
<table id="mgItemTable"><tr><td>1.</td><td><p><b>Apologies</b></p>
<p><a href="mgUserInfo.aspx?UID=1">Ann Ash</a></p></td></tr>
<tr><td>2.</td><td><p><a href="documents/s7/Lease Report.pdf"><b>Pier</b> PDF 90 KB</a></p><p>Additional documents:</p>
<ul><li><a href="mgConvert2PDF.aspx?ID=8">Drawings, item 2. PDF 2 MB</a></li></ul></td></tr></table></body></html>"""
SITE = "https://elmbury.example"


@pytest.mark.parametrize(
    ("head", "start"),
    [
        (f"<!-- saved from url=(0042){SITE}/meeting.aspx?MId=3 -->", f"{SITE}/"),
        (f'<base href="{SITE}/moderngov/">', f"{SITE}/moderngov/"),
        (f'<link rel="canonical" href="{SITE}/template">', ""),
    ],
)
def test_a_saved_page_keeps_the_links_of_its_items(head, start):
    links = [[(one.title, one.url) for one in item.documents] for item in parsed(PAGE.format(head=head), "html").agenda]
    assert links == [
        [], [("Pier", f"{start}documents/s7/Lease%20Report.pdf"), ("Drawings", f"{start}mgConvert2PDF.aspx?ID=8")],
    ]  # fmt: skip


def test_a_page_that_is_saved_as_one_file_has_its_address():
    head = 'MIME-Version: 1.0\nContent-Type: multipart/related; boundary="b"\n\n--b\nContent-Type: text/html\n'
    pack = parsed(f"{head}Content-Location: {SITE}/\n meeting.aspx?MId=3\n\n{PAGE.format(head='')}\n--b--\n", "html")
    assert pack.source.url == f"{SITE}/meeting.aspx?MId=3"
    assert pack.agenda[1].documents[0].url == f"{SITE}/documents/s7/Lease%20Report.pdf"


def test_the_links_of_a_page_match_files_and_give_citations_their_url(tmp_path):
    papers = {
        f"https://user:secret@{SITE[8:]}/meeting.html": PAGE.format(head=""),
        "/downloads/Lease Report.md": "# Terms\n\nOtters.\n",
        "/elsewhere/Drawings.md": "# Elevation\n\nHerons.\n",
    }
    with linked(tmp_path, papers) as archive:
        assert column(archive, "files", "name", "item_evidence")["Drawings.md"].startswith("link")
        cited = [archive.search(word)[0].citation for word in ("otters", "herons", "apologies")]
    urls = [f"{SITE}/documents/s7/Lease%20Report.pdf", f"{SITE}/mgConvert2PDF.aspx?ID=8", f"{SITE}/meeting.html"]
    assert [one.url for one in cited] == urls
    assert str(cited[0]) == f"Lease Report.md, line 3, {urls[0]}"
