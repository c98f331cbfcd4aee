"""Runs with a stand-in parser: which files are parsed again, and what happens to files that misbehave."""

import io
import json
import os
import zipfile
from hashlib import sha256

import pytest

import agendaparse
from agendaparse.archive.storage.folder import open_store
from agendaparse.archive.storage.lock import Superseded, check_token, locked
from agendaparse.archive.storage.manifest import load_catalogue, sweep
from agendaparse.batch.progress import Progress
from agendaparse.cli.batch import _closing_lines
from agendaparse.errors import UsageError
from tests.batch.archives import content, files, table
from tests.batch.stand_ins import run_batch
from tests.corrections.changes import PAPER

QUICK = "tests.batch.parsers:quick"
MISBEHAVING = "tests.batch.parsers:misbehaving"


class RecordingProgress(Progress):
    """Records its messages."""

    def __init__(self):
        super().__init__()
        self.notes = []

    def note(self, text):
        self.notes.append(text)


@pytest.fixture
def papers(tmp_path):
    folder = tmp_path / "papers"
    folder.mkdir()
    for number in range(7):
        (folder / f"{number}.pdf").write_text(f"Item {number}")
    return folder


@pytest.fixture
def run(engine):
    """Run `batch` on a folder with the shared workers."""

    def run_on(papers, tmp_path, **options):
        options = {"engine": engine, "chunk": 3, "parser": QUICK, "progress": Progress(), "ocr": False, **options}
        return run_batch([str(papers)], tmp_path / "archive", **options)

    return run_on


@pytest.mark.extended
def test_only_papers_whose_corrections_changed_are_parsed_again(run, papers, tmp_path):
    run(papers, tmp_path)
    saved = {"sha256": sha256((papers / "3.pdf").read_bytes()).hexdigest(), "changes": []}
    saved["changes"] = [{"action": "correct", "path": "agenda[0].title", "value": "Item three"}]
    (tmp_path / "saved.json").write_text(json.dumps(saved))
    parsed = [run(papers, tmp_path, corrections=tmp_path / "saved.json").parsed for _ in range(2)]
    assert parsed == [1, 0]
    assert run(papers, tmp_path).parsed == 0


@pytest.mark.extended
def test_the_summary_counts_corrections_that_were_not_placed(engine, tmp_path):
    (tmp_path / "agenda.txt").write_bytes(PAPER)
    changes = [
        {"action": "correct", "path": "agenda[1].title", "read": title, "value": "Pool", "record": {"title": title}}
        for title in ("The pond", "Ferry fares", "Beach huts")
    ]
    (tmp_path / "saved.json").write_text(json.dumps({"sha256": sha256(PAPER).hexdigest(), "changes": changes}))

    def run(**options):
        return run_batch([str(tmp_path / "agenda.txt")], tmp_path / "archive", engine=engine, ocr=False, **options)

    summary = run(corrections=tmp_path / "saved.json")
    assert summary.corrections_unplaced == run().corrections_unplaced == 2
    assert "Corrections not applied" in str(summary)
    assert "2 corrections in the archive could not be placed" in " ".join(_closing_lines(summary, "archive", None))
    assert run(reset_corrections=True).corrections_unplaced == 0


@pytest.mark.extended
def test_a_run_adds_files_and_rewrites_none(run, papers, tmp_path):
    run(papers, tmp_path)
    out = tmp_path / "archive"
    before = {path: path.read_bytes() for path in out.rglob("*") if path.is_file()}
    (papers / "new.pdf").write_text("New")
    summary = run(papers, tmp_path)
    assert (summary.parsed, summary.skipped) == (1, 7)
    after = {path: path.read_bytes() for path in out.rglob("*") if path.is_file()}
    assert before.items() <= after.items()
    assert len(table(open_store(out), "agenda_items")) == 8


@pytest.mark.extended
def test_since_run_selects_the_papers_of_the_last_run(run, papers, tmp_path):
    run(papers, tmp_path)
    (papers / "new.pdf").write_text("Item of tonight")
    run(papers, tmp_path)
    with agendaparse.open_archive(tmp_path / "archive") as archive:
        query = "select title from agenda_items"
        assert archive.sql(query, since_run=True).fetchall() == [("Item of tonight",)]
        assert len(archive.sql(query).fetchall()) == 8
        assert [hit.text for hit in archive.search("item", since_run=True)] == ["Item of tonight"]
    run(papers, tmp_path)
    run(papers, tmp_path, redo=True)
    with agendaparse.open_archive(tmp_path / "archive") as archive:
        assert archive.sql(query, since_run=True).fetchall() == archive.search("item", since_run=True) == []


def test_a_resumed_run_counts_as_the_interrupted_one(run, papers, tmp_path):
    run(papers, tmp_path)
    store = open_store(tmp_path / "archive")
    store.remove(list(store.names("runs"))[-1])  # as if it had been interrupted
    (papers / "new.pdf").write_text("Item of tonight")
    run(papers, tmp_path)
    with agendaparse.open_archive(tmp_path / "archive") as archive:
        assert archive.sql("select count(*) from agenda_items", since_run=True).fetchall() == [(8,)]


def test_a_changed_file_is_parsed_and_its_old_content_stays(run, papers, tmp_path):
    run(papers, tmp_path)
    (papers / "3.pdf").write_text("Item 3, corrected")
    summary = run(papers, tmp_path)
    assert (summary.parsed, summary.skipped) == (1, 6)
    rows = [row for row in table(open_store(tmp_path / "archive"), "files") if row["name"] == "3.pdf"]
    assert len(rows) == len({row["pack"] for row in rows}) == 2


def test_a_touched_file_is_not_parsed_again(run, papers, tmp_path):
    run(papers, tmp_path)
    os.utime(papers / "3.pdf", (1, 1))
    summary = run(papers, tmp_path)
    assert (summary.parsed, summary.skipped) == (0, 7)


def test_a_copy_is_a_duplicate_in_this_run_or_a_later_one(run, papers, tmp_path):
    (papers / "copy.pdf").write_text("Item 1")
    run(papers, tmp_path)
    (papers / "later.pdf").write_text("Item 1")
    run(papers, tmp_path)
    rows = files(tmp_path / "archive")
    first = rows[str(papers / "1.pdf")]
    for name in ("copy.pdf", "later.pdf"):
        assert rows[str(papers / name)]["status"] == "duplicate"
        assert rows[str(papers / name)]["duplicate_of"] == first["id"]
    assert len(table(open_store(tmp_path / "archive"), "agenda_items")) == 7


@pytest.mark.extended
def test_an_older_version_is_parsed_again_in_place_of_the_old(run, papers, tmp_path):
    run(papers, tmp_path, version="1.0")
    old = content(tmp_path / "archive")
    (papers / "6.pdf").unlink()
    summary = run(papers, tmp_path, version="1.1")
    assert (summary.parsed, summary.upgraded, summary.skipped) == (6, 6, 0)
    new = content(tmp_path / "archive")
    assert [row["id"] for row in new["agenda_items"]] == [row["id"] for row in old["agenda_items"]]
    versions = {row["name"]: row["version"] for row in new["files"]}
    assert versions.pop("6.pdf") == "1.0"  # the file is gone, but its result stays
    assert set(versions.values()) == {"1.1"}
    assert run(papers, tmp_path, version="1.1").skipped == 6
    assert run(papers, tmp_path, version="1.0").parsed == 0


@pytest.mark.extended
def test_redo_parses_everything_and_keeps_every_row_once(run, papers, tmp_path):
    run(papers, tmp_path)
    before = content(tmp_path / "archive")
    assert run(papers, tmp_path, redo=True).parsed == 7
    assert content(tmp_path / "archive") == before
    store = open_store(tmp_path / "archive")
    assert len(load_catalogue(store).replaced) == 1  # linking merged the three chunks of the first run
    assert agendaparse.vacuum(store.url) > 2  # its manifest and its parts
    assert load_catalogue(store).replaced == frozenset()
    assert content(tmp_path / "archive") == before


def test_the_old_result_stays_if_a_new_version_fails(run, papers, tmp_path):
    (papers / "odd.pdf").write_text("fail")
    run(papers, tmp_path, version="1.0")
    summary = run(papers, tmp_path, version="1.1", parser=MISBEHAVING)
    assert summary.failed == {"defect": 1}
    row = files(tmp_path / "archive")[str(papers / "odd.pdf")]
    assert (row["status"], row["version"]) == ("parsed", "1.0")


@pytest.mark.extended
def test_files_that_misbehave_are_recorded_and_stop_nothing(run, papers, tmp_path):
    for text in ("crash", "fail", "noise"):
        (papers / f"{text}.pdf").write_text(text)
    (papers / "once.pdf").write_text(f"once {tmp_path / 'mark'}")
    progress = RecordingProgress()
    summary = run(papers, tmp_path, parser=MISBEHAVING, progress=progress)
    assert summary.failed == {"crashed": 1, "defect": 1}
    assert summary.parsed == 9
    rows = {row["name"]: row for row in files(tmp_path / "archive").values()}
    assert {name: rows[f"{name}.pdf"]["attempts"] for name in ("crash", "once", "fail", "noise")} == {
        "crash": 2, "once": 2, "fail": 1, "noise": 1,
    }  # fmt: skip
    assert "SIGABRT" in rows["crash.pdf"]["message"]
    assert "ZeroDivisionError" in rows["fail.pdf"]["message"]
    assert sum("will be retried" in note for note in progress.notes) == 2
    assert sum(note.startswith("failed") for note in progress.notes) == 2
    assert run(papers, tmp_path, parser=MISBEHAVING).skipped == 11


@pytest.mark.extended
def test_retry_parses_failed_files_again(run, papers, tmp_path):
    (papers / "odd.pdf").write_text("fail")
    run(papers, tmp_path, parser=MISBEHAVING)
    assert run(papers, tmp_path, parser=QUICK).parsed == 0
    summary = run(papers, tmp_path, parser=QUICK, retry=True)
    assert (summary.parsed, summary.skipped) == (1, 7)
    assert len(table(open_store(tmp_path / "archive"), "files")) == 8
    with agendaparse.open_archive(tmp_path / "archive") as archive:  # it is new to queries
        assert archive.sql("select title from agenda_items", since_run=True).fetchall() == [("fail",)]
        assert [hit.text for hit in archive.search("fail", since_run=True)] == ["fail"]


def test_a_failing_file_is_tried_once_for_each_version(run, papers, tmp_path):
    (papers / "odd.pdf").write_text("fail")
    run(papers, tmp_path, parser=MISBEHAVING, version="1.0")
    assert run(papers, tmp_path, parser=MISBEHAVING, version="1.1").failed == {"defect": 1}
    assert run(papers, tmp_path, parser=MISBEHAVING, version="1.1").skipped == 8


def test_corrupt_zip_files_and_members_do_not_stop_a_run(run, papers, tmp_path):
    with zipfile.ZipFile(data := io.BytesIO(), "w", zipfile.ZIP_DEFLATED) as packed:
        packed.writestr("corrupt.pdf", "A text that is compressed. " * 20)
        packed.writestr("café.pdf", "Item in a zip file")
    content = data.getvalue()
    stream = content.index(b"corrupt.pdf") + len("corrupt.pdf")
    (papers / "member.zip").write_bytes(content[:stream] + b"\xff" * 8 + content[stream + 8 :])
    (papers / "names.zip").write_bytes(content.replace("é".encode(), b"\xff\xff"))
    (papers / "empty.zip").touch()
    assert run(papers, tmp_path).parsed == 8
    failed = {row["name"]: row["reason"] for row in files(tmp_path / "archive").values() if row["reason"]}
    assert failed == {"corrupt.pdf": "unreadable", "names.zip": "damaged", "empty.zip": "damaged"}


def test_a_missing_source_is_recorded(run, tmp_path):
    summary = run(tmp_path / "nowhere", tmp_path)
    assert summary.failed == {"unreadable": 1}
    assert run(tmp_path / "nowhere", tmp_path).skipped == 1


@pytest.mark.skipif(os.name == "nt", reason="file names are always Unicode on Windows")
def test_a_name_that_is_not_utf_8_does_not_block_its_chunk(run, tmp_path):
    folder = tmp_path / "in"
    folder.mkdir()
    (folder / "a.pdf").write_text("one")
    (folder / os.fsdecode(b"caf\xe9.pdf")).write_text("two")
    assert run(folder, tmp_path).parsed == 2
    again = run(folder, tmp_path)
    assert (again.parsed, again.skipped) == (0, 2)
    with agendaparse.open_archive(tmp_path / "archive") as archive:
        assert {pack.source.name for pack in archive.packs()} == {"a.pdf", "caf\N{REPLACEMENT CHARACTER}.pdf"}


def test_two_runs_do_not_write_at_once(run, papers, tmp_path):
    run(papers, tmp_path)
    store = open_store(tmp_path / "archive")
    with locked(store) as token:
        check_token(store, token)
        with pytest.raises(UsageError, match="Another run"):
            run(papers, tmp_path)


def test_a_superseded_run_cannot_commit(run, papers, tmp_path):
    run(papers, tmp_path)
    store = open_store(tmp_path / "archive")
    with pytest.raises(Superseded):
        check_token(store, "an old token")
    with locked(store), pytest.raises(Superseded):
        check_token(store, "an old token")


def test_half_written_chunks_are_invisible_and_deleted(run, papers, tmp_path):
    run(papers, tmp_path)
    store = open_store(tmp_path / "archive")
    before = content(tmp_path / "archive")
    part = next(store.names("tables/agenda_items"))
    store.write("tables/agenda_items/c20310507T120000000000-0a1b2c.parquet", store.read(part)[:100])
    (tmp_path / "archive/tables/agenda_items/.draft-x-1-0a1b2c3d").write_bytes(b"half")
    assert content(tmp_path / "archive") == before
    assert sweep(store, load_catalogue(store)) == 2
    assert content(tmp_path / "archive") == before


def test_damaged_json_is_parsed_again_by_the_next_run(run, papers, tmp_path):
    from agendaparse.archive.writing.writer import write_chunk

    run(papers, tmp_path)
    store = open_store(tmp_path / "archive")
    row = next(row for row in table(store, "files") if row["json"])
    store.write("packs/00/broken.json.zst", b"not compressed")
    lost = write_chunk(store, "c-new", [{**row, "id": "f" * 32, "json": "packs/00/broken.json.zst"}])
    assert lost == ["f" * 32]
    assert "c-new" not in load_catalogue(store).chunks


def test_a_folder_of_other_files_is_not_an_archive(papers):
    with pytest.raises(UsageError, match="not empty"):
        run_batch([str(papers)], papers, parser=QUICK, progress=Progress())


@pytest.mark.extended
def test_a_paper_without_a_council_gets_the_users(run, tmp_path):
    paper = tmp_path / "wall.md"
    paper.write_text("# Mill Lane\n\nReport to: Cabinet\n\n## Recommendation\n\nThat the wall be repaired.\n")
    run(paper, tmp_path, council="The Elmbury Town Council", parser="agendaparse.api:parse")
    (row,) = files(tmp_path / "archive").values()
    assert (row["council"], row["council_from"]) == ("Elmbury Town Council", "user")


@pytest.mark.extended
def test_papers_of_an_archive_get_the_users_council_without_being_parsed_again(run, tmp_path):
    papers, archive, options = tmp_path / "papers", tmp_path / "archive", {"parser": "agendaparse.api:parse"}
    papers.mkdir()
    (papers / "wall.md").write_text("# Mill Lane\n\nReport to: Cabinet\n\n## Recommendation\n\nThat it be repaired.\n")
    (papers / "agenda.md").write_text("# Ashcombe Town Council\n\n## Agenda\n\n3 May 2031\n\n1. Apologies\n2. Budget\n")
    run(papers, tmp_path, **options)
    runs = [run(papers, tmp_path, council="Elmbury Town Council", **options) for _ in range(2)]
    assert [(summary.parsed, summary.reassigned) for summary in runs] == [(0, 1), (0, 0)]
    assert run(papers, tmp_path, **options).parsed == 0
    assert run(papers, tmp_path, redo=True, **options).parsed == 2  # the council survives a later parse
    councils = {row["name"]: row["council"] for row in files(archive).values()}
    assert councils == {"wall.md": "Elmbury Town Council", "agenda.md": "Ashcombe Town Council"}


def test_a_run_with_nothing_new_needs_no_child_process(tmp_path, engine, monkeypatch):
    paper = tmp_path / "agenda.md"
    paper.write_text("# Pier Committee\n\n## Agenda\n\n1. Apologies\n2. Moorings\n", "utf8")
    options = {"engine": engine, "ocr": False, "council": "Elmbury Town Council"}
    agendaparse.run_batch(paper, tmp_path / "archive", **options)
    monkeypatch.delattr("agendaparse.batch.supervisor.Supervisor.call")
    assert agendaparse.run_batch(paper, tmp_path / "archive", **options).skipped == 1


@pytest.mark.extended
def test_an_earlier_failure_is_counted_until_the_file_is_replaced(run, papers, tmp_path):
    (papers / "0.pdf").write_text("fail")
    (papers / "sums.csv").write_text("a,b\n1,2\n")
    first, second = (run(papers, tmp_path, parser=MISBEHAVING) for _ in range(2))
    assert (first.failed, first.failed_earlier) == ({"defect": 1}, 0)
    assert (second.failed, second.failed_earlier) == ({}, 1)
    assert "1 file failed in earlier runs" in " ".join(_closing_lines(second, "archive", None))
    (papers / "0.pdf").write_text("Item nought")
    assert run(papers, tmp_path, parser=MISBEHAVING).failed_earlier == 0
