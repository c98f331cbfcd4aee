"""A later run loses nothing that an earlier one stored, and leaves one row for each file."""

import json
import shutil
import zipfile
from hashlib import sha256
from pathlib import Path

import pytest

import agendaparse
from agendaparse.archive.inputs.sources import find
from agendaparse.archive.storage.folder import open_store
from agendaparse.batch.plan import KnownFiles
from tests.batch.archives import table
from tests.cli.commands import run
from tests.matching.papers import agenda, minutes
from tests.readers.word.build import docx, p, packed

pytestmark = [pytest.mark.extended, pytest.mark.usefixtures("shared_workers")]

AGENDA = b"# Elmbury Town Council\n\n## Agenda\n\n3 May 2031\n\n1. Apologies\n2. Budget\n"


@pytest.fixture(autouse=True)
def papers(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "papers").mkdir()
    (tmp_path / "papers/agenda.md").write_bytes(AGENDA)
    change = {"action": "correct", "path": "agenda[1].title", "read": "Budget", "value": "Precept"}
    saved = {"sha256": sha256(AGENDA).hexdigest(), "changes": [change | {"record": {"number": "2"}}]}
    (tmp_path / "saved.json").write_text(json.dumps(saved))
    return tmp_path / "papers"


def batch(*options, source="papers"):
    return run("batch", source, "--out", "archive", "--no-ocr", *options).output


def titles():
    return {row["title"] for row in table(open_store("archive"), "agenda_items")} - {"Apologies"}


def rows():
    return sorted((row["name"], row["status"]) for row in table(open_store("archive"), "files"))


def test_corrections_stay_until_they_are_removed():
    batch("--corrections", "saved.json")
    assert "1 parsed" in batch("--redo")
    assert titles() == {"Precept"}
    assert "1 unchanged" in batch("--reset-corrections", "--corrections", "saved.json")
    assert "1 parsed" in batch("--reset-corrections")
    assert titles() == {"Budget"}
    assert "1 unchanged" in batch()


@pytest.mark.parametrize(
    ("options", "title"), [(["--corrections", "saved.json"], "Precept"), (["--reset-corrections"], "Budget")]
)
def test_corrections_that_an_earlier_release_did_not_store_are_not_undone(options, title):
    batch("--corrections", "saved.json")
    shutil.rmtree("archive/corrections")
    assert "Not parsed again, because their corrections would be lost: 1." in batch("--redo")
    assert titles() == {"Precept"}
    assert "1 parsed" in batch("--redo", *options)
    assert titles() == {title}


ORDAINED = minutes({"Weir": "the weir be mended"}).replace("RESOLVED", "ORDAINED")


@pytest.fixture
def profiled(papers, tmp_path):
    """An archive with a decision that only its profile finds, and a paper that has no profile."""
    (tmp_path / "elmbury.toml").write_text('[decisions]\nresolved = ["Ordained"]')
    (papers / "minutes.md").write_text(ORDAINED, "utf8")
    batch("--profile", "elmbury.toml", source="papers/minutes.md")
    assert "1 parsed, 0 duplicates, 1 unchanged" in batch()
    assert decisions() == 1


def decisions():
    with agendaparse.open_archive("archive") as archive:
        return len(archive.sql("from decisions").fetchall())


def test_each_paper_keeps_its_profile_until_it_is_given_another(profiled, papers, tmp_path):
    assert "2 parsed" in batch("--redo")
    assert decisions() == 1
    assert {row["name"] for row in table(open_store("archive"), "files") if "profile" in row["version"]} == {
        "minutes.md"
    }
    (papers / "minutes.md").write_text(f"{ORDAINED}\nThe meeting closed at 9pm.\n", "utf8")
    assert "1 parsed" in batch()
    assert decisions() == 1
    (tmp_path / "empty.toml").touch()
    batch("--profile", "empty.toml")
    assert decisions() == 0


@pytest.mark.parametrize("lose", [Path.unlink, lambda path: path.write_text("{")], ids=["never stored", "damaged"])
def test_a_result_stays_if_its_profile_is_not_in_the_archive(profiled, tmp_path, lose):
    lose(*(tmp_path / "archive/profiles").iterdir())
    assert "Not parsed again, because they were stored with a profile: 1." in batch("--redo")
    assert decisions() == 1
    batch("--profile", "elmbury.toml", source="papers/minutes.md")
    assert "2 parsed" in batch("--redo")
    assert decisions() == 1


@pytest.mark.parametrize(
    ("version", "text_layer", "missing"), [("2", "mixed", "OCR"), ("2", "native", None), ("2+ocr", "ocr", None)]
)
def test_only_a_scan_keeps_its_result_in_a_run_without_ocr(version, text_layer, missing):
    row = {"id": "a", "status": "parsed", "json": "a.json", "version": "1+ocr", "text_layer": text_layer}
    assert KnownFiles(version)._missing_option(row) == missing


def test_each_empty_file_is_a_failure(papers):
    (papers / "a.pdf").touch()
    (papers / "b.pdf").touch()
    assert "0 duplicates, 0 unchanged, 2 failed" in batch()
    run("remove", "archive", "a.pdf", "--yes")
    (papers / "c.pdf").touch()
    assert "0 duplicates, 1 unchanged, 3 failed" in batch()


def test_an_empty_file_that_was_stored_as_a_duplicate_becomes_a_failure(papers, monkeypatch):
    (papers / "a.pdf").touch()
    (papers / "b.pdf").touch()
    with monkeypatch.context() as earlier_release:
        earlier_release.setattr("agendaparse.batch.plan.EMPTY", "")
        assert "1 duplicates" in batch()
    batch()
    assert rows() == [("a.pdf", "failed"), ("agenda.md", "parsed"), ("b.pdf", "failed")]


def test_a_document_is_a_paper_whatever_its_name(papers):
    contents = {"Decision.log": b"%PDF-1.7\n", "README": docx(p("Agenda")), "fetch.log": b"Fetched 2 files\n"}
    with zipfile.ZipFile(papers / "old.zip", "w") as packed:
        for name, data in contents.items():
            (papers / name).write_bytes(data)
            packed.writestr(name, data)
    assert [found.name for found in find([str(papers)]) if found.kind] == ["fetch.log"] * 2


def test_a_working_file_that_is_stored_as_a_paper_stays_one(papers):
    (papers / "README.md").write_text("# Papers\n\nMinutes, downloaded in March 2031.\n")
    batch()
    batch(source="papers/README.md")
    assert "2 parsed" in batch("--redo")
    assert rows() == [("README.md", "parsed"), ("agenda.md", "parsed")]


def test_a_failure_is_removed_once_the_file_is_read(papers):
    batch("papers/2031", "papers/old.zip", source="papers/late.md")
    assert rows() == [("2031", "failed"), ("late.md", "failed"), ("old.zip", "failed")]
    (papers / "late.md").write_bytes(AGENDA + b"3. Close\n")
    (papers / "2031").mkdir()
    (papers / "2031/copy.md").write_bytes(AGENDA)
    (papers / "old.zip").write_bytes(packed({"old.md": AGENDA}))
    batch()
    assert rows() == [("agenda.md", "parsed"), ("copy.md", "duplicate"), ("late.md", "parsed"), ("old.md", "duplicate")]


def locations():
    files = table(open_store("archive"), "files")
    parsed = {row["id"] for row in files if row["status"] == "parsed"}
    assert all(row["duplicate_of"] in parsed for row in files if row["status"] == "duplicate")
    return {"/".join(row["source"].split("/")[-2:]): row["status"] for row in files}


def test_a_moved_paper_is_parsed_again_at_its_new_location(papers):
    batch()
    papers.rename("2031")
    output = batch("--corrections", "saved.json", source="2031")
    assert "1 parsed" in output
    assert "Moved or renamed, and now recorded at the new location: 1." in output
    assert titles() == {"Precept"}
    assert locations() == {"2031/agenda.md": "parsed", "papers/agenda.md": "duplicate"}
    assert "0 parsed, 0 duplicates, 1 unchanged" in batch(source="2031")
    assert "1 parsed" in batch("--redo", source="2031")


def test_a_file_replaces_its_editions_from_before_a_move(papers):
    for amount in ("£7", "£8"):
        (papers / "minutes.md").write_text(minutes({"Ferry": f"{amount} be paid"}), encoding="utf-8")
        batch()
    moved = papers.rename("2031")
    batch(source="2031")
    (moved / "minutes.md").write_text(minutes({"Ferry": "£60 be paid"}), encoding="utf-8")
    batch(source="2031")
    with agendaparse.open_archive("archive") as archive:
        assert [row["text"] for row in archive.tables.resolutions.rows()] == ["that £60 be paid."]


def test_a_cancellation_in_a_name_follows_the_file_s_present_name(papers):
    path = papers / "agenda.md"
    path.write_text(agenda("Ferry"), encoding="utf-8")
    batch()
    for name, not_held in (("agenda CANCELLED.md", "cancelled"), ("june.md", None)):
        path = path.rename(papers / name)
        assert "0 parsed" in batch()
        assert [row["not_held"] for row in table(open_store("archive"), "meetings")] == [not_held]


def test_a_renamed_paper_that_is_up_to_date_takes_the_council_without_a_parse(papers):
    (papers / "agenda.md").write_bytes(AGENDA.replace(b"# Elmbury Town Council", b"# Cabinet"))
    batch()
    (papers / "agenda.md").rename(papers / "may.md")
    assert "0 parsed" in batch("--council", "Ashwick Town Council")
    assert locations() == {"papers/may.md": "parsed", "papers/agenda.md": "duplicate"}
    assert {row["council"] for row in table(open_store("archive"), "agenda_items")} == {"Ashwick Town Council"}


def test_a_stored_duplicate_is_parsed_if_the_run_is_not_given_its_original(papers):
    shutil.copytree(papers, "backup")
    batch("backup")
    assert "1 parsed" in batch("--redo", "backup")
    assert "1 parsed" in batch("--corrections", "saved.json", source="backup")
    assert titles() == {"Precept"}
    assert locations() == {"papers/agenda.md": "parsed", "backup/agenda.md": "duplicate"}


def test_the_content_that_a_file_has_now_is_preferred(papers):
    for amount in ("£500", "£900", "£500"):
        (papers / "minutes.md").write_text(minutes({"Grant": f"{amount} be paid"}), "utf8")
        assert "Warning" not in batch()
        assert (
            f'that {amount} be paid."\n'
            == run("query", "archive", "select text from decisions", "--format", "csv").stdout[8:]
        )


def test_batch_and_check_report_conflicting_editions_and_meetings_that_were_not_held(papers):
    (papers / "a.md").write_text(minutes({"Grant": "£500 be paid"}), "utf8")
    (papers / "b.md").write_text(minutes({"Grant": "£900 be paid"}), "utf8")
    (papers / "c.md").write_text(agenda("Pier", day=11, note="CANCELLED"), "utf8")
    output = batch()
    assert "Warning: editions of a paper differ in 2 files (a.md, b.md)" in output
    assert "not in the table `meetings`: 1 meeting." in output
    assert "£500 in one and £900 in the other" in " ".join(run("check", "archive").output.split())
    (papers / "b.md").rename(papers / "b revised.md")
    assert "Warning" not in batch()
    assert "editions-conflict" not in run("check", "archive").output
