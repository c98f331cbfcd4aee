"""The archive of the `samples` fixture has every readable file, and a reason for each of the others."""

import io
import json
import shutil

import pytest

import agendaparse
from agendaparse.archive.storage.compression import decompress
from agendaparse.archive.storage.folder import open_store
from agendaparse.archive.storage.manifest import load_catalogue
from agendaparse.batch import run_batch
from agendaparse.batch.progress import Lines, Progress
from agendaparse.tabular.definitions.schema import TABLES
from fixtures.archive import FAILURES
from fixtures.archive.facts import COUNCILS
from tests.batch.archives import files, table
from tests.batch.samples import LIMITS, archive_of

pytestmark = [pytest.mark.extended, pytest.mark.release]


@pytest.fixture(scope="module")
def reference_archive(samples):
    return archive_of(samples)


@pytest.fixture(scope="module")
def store(reference_archive):
    return open_store(reference_archive)


def test_every_file_is_accounted_for(samples, reference_archive):
    rows = files(reference_archive)
    assert len(rows) == 59
    assert {row["status"] for row in rows.values()} == {"parsed", "duplicate", "failed"}
    failed = {name: row["reason"] for name, row in rows.items() if row["status"] == "failed"}
    assert failed == {str(samples / name): reason for name, reason in FAILURES.items() if reason != "timeout"}
    for row in rows.values():
        assert (row["message"] is not None) == (row["status"] == "failed")
        if row["status"] == "failed":
            assert row["remedy"]


def test_only_killed_files_are_tried_twice(reference_archive):
    attempts = {row["name"]: row["attempts"] for row in files(reference_archive).values()}
    assert attempts.pop("glutton.pdf") == 2
    assert attempts.pop("agenda (copy).pdf") == 0
    assert set(attempts.values()) == {1}


def test_a_pdf_that_hangs_times_out_twice(samples, engine, tmp_path):
    log, hangs = io.StringIO(), samples.with_name("hangs.pdf")
    summary = run_batch([str(hangs)], tmp_path / "out", engine=engine, progress=Lines(log), timeout=0.1)
    assert summary.failed == {"timeout": 1}
    assert log.getvalue().count("will be retried") == log.getvalue().count("failed (timeout)") == 1
    (row,) = files(tmp_path / "out").values()
    assert (row["status"], row["reason"], row["attempts"]) == ("failed", FAILURES["broken/hangs.pdf"], 2)
    assert "--timeout" in row["remedy"]


def test_a_duplicate_in_a_zip_file_points_to_the_file_that_was_parsed(reference_archive):
    rows = files(reference_archive)
    (copy,) = [row for row in rows.values() if row["status"] == "duplicate"]
    assert copy["source"].startswith("zip://2034/agenda (copy).pdf::")
    (first,) = [row for row in rows.values() if row["id"] == copy["duplicate_of"]]
    assert first["pack"] == copy["pack"]
    assert first["status"] == "parsed"


def test_all_meetings_of_all_councils_are_there(store):
    announced = [row for row in table(store, "meetings") if row["source"] == "agenda"]
    assert len(announced) == 52
    for council in COUNCILS:
        dates = {row["meeting_date"] for row in announced if row["council"] == council.name}
        assert len(dates) == 16
    assert all(row["meeting_key"] for row in announced)


def test_editions_supplements_and_minutes_are_linked(store):
    links = table(store, "links")
    kinds = [link["kind"] for link in links]
    assert kinds.count("republished") == 3
    assert kinds.count("supplement") == 1
    assert kinds.count("minutes") == 48  # of 45 earlier meetings; three packs that hold some were published twice
    packs = {row["pack"] for row in table(store, "files")}
    for link in links:
        assert {link["pack"], link["to_pack"]} <= packs
        assert link["pack"] != link["to_pack"]
        assert link["evidence"]


def test_votes_and_statuses_are_in_the_tables(store):
    assert all(vote["ayes"] + vote["noes"] == 5 for vote in table(store, "votes"))
    assert len(table(store, "votes")) == 48
    history = [row for row in table(store, "rag_rows") if row["ref"] == "CSAP 3.1"]
    assert len({row["meeting_date"] for row in history}) == 16
    assert {row["status"] for row in history} <= {"red", "amber", "green"}


def test_the_full_json_is_kept(store):
    for row in table(store, "files"):
        assert (row["json"] is None) == (row["status"] != "parsed")
        if row["json"]:
            data = json.loads(decompress(store.read(row["json"])))
            assert data["source"]["sha256"] == row["pack"]


def test_foreign_keys_hold_in_the_whole_archive(reference_archive):
    with agendaparse.open_archive(reference_archive) as archive:
        rows = {name: table.rows() for name, table in dict(archive.tables).items()}
    ids = {name: {row["id"] for row in found} for name, found in rows.items()}
    for name, found in rows.items():
        keys = TABLES[name].foreign_keys.items()
        lost = {
            (name, column, row[column])
            for row in found
            for column, (other, _) in keys
            if row[column] and row[column] not in ids[other]
        }
        assert not lost


def test_a_second_run_does_nothing_and_rewrites_nothing(samples, reference_archive, engine, tmp_path):
    archive = shutil.copytree(reference_archive, tmp_path / "archive")

    def state():  # except the markers of runs
        files = [path for path in archive.rglob("*") if path.is_file() and path.parent.name != "runs"]
        return {path: path.stat().st_mtime_ns for path in files}

    before = state()
    summary = run_batch([str(samples)], archive, engine=engine, progress=Progress(), **LIMITS)
    assert (summary.parsed, summary.duplicates, summary.failed) == (0, 0, {})
    assert summary.skipped == 59
    assert state() == before


def test_nothing_is_left_in_staging(reference_archive, store):
    assert list(store.names("staging")) == []
    assert store.drafts() == []
    assert not store.exists("run")
    assert load_catalogue(store).replaced == frozenset()
