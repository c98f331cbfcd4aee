"""What may be replaced by output, and what is written through."""

import errno
import io
import os
import stat
import zipfile
from unittest.mock import Mock

import pytest

from agendaparse import AgendaParseWarning, SourceError, UsageError
from agendaparse.exporters.output_files.paths import check_output
from agendaparse.exporters.output_files.writing import save_output, writing_output
from tests.support.systems import not_on_windows, symlink

OLD_OFFICE = b"\xd0\xcf\x11\xe0"
SAVED_PAGE = (
    b'From: <Saved by Blink>\nMIME-Version: 1.0\nContent-Type: multipart/related; type="text/html"; boundary="x"\n\n'
    b"--x\nContent-Type: text/html\n\n<html><p>Minutes\n--x--\n"
)


def zipped(name, content=""):
    with zipfile.ZipFile(data := io.BytesIO(), "w") as container:
        container.writestr(name, content)
    return data.getvalue()


def write(path):
    check_output(path, "json")
    with writing_output(path) as draft:
        draft.write_bytes(b"new")


PAPERS = {
    "download": b"%PDF-1.7",
    "late-signature.PDF": b"HTTP/1.1 200 OK\n\n%PDF-1.4",
    "word": zipped("word/document.xml"),
    "cut-short.docx": zipped("word/document.xml")[:40],
    "a.odt": zipped("mimetype", "application/vnd.oasis.opendocument.text"),
    "a.doc": OLD_OFFICE,
    "a.rtf": b"{\\rtf1",
    "a.html": b"\n<!doctype html>",
    "a.eml": b"Subject: Minutes",
    "message": b"To: clerk@example.org\nMIME-Version: 1.0\n\nMinutes",
    "a.aspx": b"<html><p>Minutes",
    "a.mhtml": SAVED_PAGE,
    "wide.html": "<html><p>Minutes".encode("utf-16"),
    "scan.xml": b'<?xml version="1.0"?><alto>',
    "papers.zip": zipped("minutes.pdf"),
    "uncompressed.zip": zipped("minutes.pdf", "%PDF-1.4\n" + "1 0 obj\n" * 2000),
    "reviews.zip": zipped("a.html", '<meta name="generator" content="agendaparse">'),
    "braces.json": b'{"name": "{3F25}.pdf", "changes": [{"action": "correct"}]}',
    "corrections.json": b'{"sha256": "0a", "changes": [{"action": "correct"}]}',
    "mistyped-corrections": '{"changes": [{"action": "correct",}], "sha256": "0a"}'.encode("utf-16"),
    "profile.txt": b'# Our words\ncouncil = "Orle Parish Council"',
    "mistyped.toml": b"council = Orle Parish Council",
}
EARLIER_OUTPUTS = {
    "misnamed.pdf": (b"{}", "json"),
    "misnamed.html": (b"{}", "json"),
    "misnamed.eml": (b"{}", "json"),
    "quotation.json": (b'{"text": "%PDF-1.4"}', "json"),
    "book.xlsx": (zipped("xl/workbook.xml"), "excel"),
    "encrypted.xlsx": (OLD_OFFICE, "excel"),
    "rows.jsonl": (b'{"sha256": "0a", "changes": 3}', "jsonl"),
    "result.toml": (b'{"source": {}}', "json"),
    "headings.md": (b"# Minutes", "markdown"),
    "table.md": (b"<table><tr><td>Fees", "markdown"),
    "report.pdf": (b"%PDF-1.7", "pdf"),
    "review.html": (b"<!doctype html>", "html"),
}


@pytest.mark.parametrize("name", PAPERS)
def test_a_paper_or_the_users_own_work_is_not_replaced(name, tmp_path):
    (tmp_path / name).write_bytes(PAPERS[name])
    with pytest.raises(UsageError, match=name):
        write(tmp_path / name)


@pytest.mark.parametrize("name", EARLIER_OUTPUTS)
def test_earlier_output_may_be_replaced(name, tmp_path, recwarn):
    content, form = EARLIER_OUTPUTS[name]
    (tmp_path / name).write_bytes(content)
    check_output(tmp_path / name, form)
    assert bool(recwarn) == name.startswith("misnamed")


def test_a_failed_write_leaves_the_earlier_output(tmp_path):
    write(tmp_path / "out")
    with pytest.raises(SourceError), writing_output(tmp_path / "out"):
        raise OSError("the disk failed")
    assert [path.read_bytes() for path in tmp_path.iterdir()] == [b"new"]


@not_on_windows("has no file modes")
@pytest.mark.parametrize("mode", [0o600, 0o664])
def test_a_file_keeps_its_mode_and_its_draft_is_private(mode, tmp_path):
    write(path := tmp_path / "out")
    path.chmod(mode)
    with writing_output(path) as draft:
        assert stat.S_IMODE(draft.stat().st_mode) == 0o600
    assert stat.S_IMODE(path.stat().st_mode) == mode


@pytest.mark.parametrize("exists", [True, False])
def test_output_goes_through_a_link(exists, tmp_path):
    target = tmp_path / "target"
    if exists:
        target.write_bytes(b"old")
    symlink(tmp_path / "link", target)
    write(tmp_path / "link")
    assert (tmp_path / "link").is_symlink()
    assert target.read_bytes() == b"new"


@not_on_windows("has no pipes in folders")
def test_output_goes_through_a_pipe(tmp_path):
    os.mkfifo(pipe := tmp_path / "pipe")
    with open(os.open(pipe, os.O_RDONLY | os.O_NONBLOCK), "rb") as reader:
        write(pipe)
        assert reader.read() == b"new"


def test_a_link_to_redirected_output_is_appended_to(tmp_path):
    """As in `-o /dev/stdout >> log`."""
    log = tmp_path / "log"
    log.write_bytes(b"old ")
    symlink(tmp_path / "stdout", log)
    with log.open("ab") as file, open(os.dup(1), "wb") as original:
        os.dup2(file.fileno(), 1)
        try:
            write(tmp_path / "stdout")
        finally:
            os.dup2(original.fileno(), 1)
    assert log.read_bytes() == b"old new"


def test_files_differ_on_a_drive_without_file_numbers(tmp_path, monkeypatch):
    with monkeypatch.context() as patch:
        patch.setattr(os.path, "isfile", lambda _: True)
        patch.setattr(type(tmp_path), "stat", lambda *_, **__: os.stat_result([stat.S_IFREG] + [0] * 9))
        check_output(tmp_path / "out", "json", inputs=[tmp_path / "paper"])
        with pytest.raises(UsageError, match="is an input"):
            check_output(tmp_path / "paper", "json", inputs=[tmp_path / "paper"])


def test_a_file_is_saved_in_place_only_if_replacing_it_is_forbidden(tmp_path, monkeypatch):
    (path := tmp_path / "out").write_bytes(b"old")
    failures = [OSError(errno.ENOSPC, "full"), OSError(errno.EACCES, "in use")]
    monkeypatch.setattr(type(path), "replace", Mock(side_effect=failures))
    with pytest.raises(OSError, match="full"):
        save_output(path, b"new")
    assert path.read_bytes() == b"old"
    save_output(path, b"new")
    assert path.read_bytes() == b"new"


def test_nothing_is_saved_over_a_read_only_file(tmp_path, monkeypatch):
    (tmp_path / "out").touch()
    monkeypatch.setattr(os, "access", lambda *_: False)  # a mode would not stop root
    with pytest.raises(PermissionError):
        save_output(tmp_path / "out", b"new")


@pytest.mark.parametrize(
    ("name", "content", "first_input", "kept"),
    [
        ("May.md", "Minutes", "june.md", True),
        ("june.html", "<p>Minutes", "May.html", True),
        ("april.text", "Minutes", "may.text", True),
        ("out.txt", "Minutes", "may.txt", False),
        ("a.txt", "Minutes", "b.pdf", False),
        ("a.txt", "Minutes", "papers/b.txt", False),
        ("a.txt", "Summary", "b.txt", False),
        ("a.txt", "{}", "b.txt", False),
        ("a.txt", "", "b.txt", False),
        ("a.json", "[]", "b.json", False),
        ("a-review.html", '<meta name="generator" content="agendaparse">', "a.html", False),
    ],
)
def test_only_the_likely_first_match_of_a_pattern_is_backed_up(name, content, first_input, kept, tmp_path, recwarn):
    (tmp_path / name).write_text(content)
    with writing_output(tmp_path / name, first_input=tmp_path / first_input) as draft:
        draft.write_text("Summary")
    assert (tmp_path / f"{name}.bak").exists() == bool(recwarn) == kept


def test_an_empty_answer_replaces_earlier_text_without_a_backup(tmp_path):
    (tmp_path / "hits.txt").write_text("One hit")
    save_output(tmp_path / "hits.txt", b"")
    assert not (tmp_path / "hits.txt.bak").exists()


def test_rewritten_output_is_backed_up_once_but_a_new_paper_again(tmp_path, recwarn):
    path = tmp_path / "a.txt"
    for paper in ("Minutes", "Revised minutes"):
        path.write_text(paper)
        for day in range(3):
            with writing_output(path, first_input=tmp_path / "b.txt") as draft:
                draft.write_text(f"Summary {day}")
    assert [backup.read_text() for backup in sorted(tmp_path.glob("*.bak*"))] == ["Minutes", "Revised minutes"]
    assert len(recwarn) == 2


def test_a_review_page_keeps_a_saved_page_of_any_name(tmp_path):
    (tmp_path / "a.mht").write_bytes(SAVED_PAGE)
    with pytest.warns(AgendaParseWarning, match="may be a paper"):
        save_output(tmp_path / "a.mht", b'<!doctype html><meta name="generator" content="agendaparse">')
    assert (tmp_path / "a.mht.bak").read_bytes() == SAVED_PAGE


@pytest.mark.parametrize(
    ("name", "output"),
    [("answer", b'[{"title": "Pier"}]'), ("rows.txt", b"a,b,c\n" * 5)],
    ids=["JSON beside a folder of papers", "a longer CSV file"],
)
def test_a_short_answer_is_no_paper(name, output, tmp_path):
    (tmp_path / "papers").mkdir()
    (tmp_path / name).write_text("a,b,c")
    with writing_output(tmp_path / name, first_input=tmp_path / "papers") as draft:
        draft.write_bytes(output)
    assert {path.name for path in tmp_path.iterdir()} == {name, "papers"}
