"""The last line and exit code of `batch`, and its errors when the archive cannot be written."""

import errno
import os
from pathlib import Path

import pytest
from typer.testing import Result

from agendaparse import SourceError, UsageError
from agendaparse.archive.storage import lock
from agendaparse.archive.storage.folder import open_store
from agendaparse.errors import NOTHING_READ
from tests.cli.commands import run

pytestmark = [pytest.mark.extended, pytest.mark.usefixtures("shared_workers")]


def batch(*arguments: object) -> Result:
    return run("batch", *arguments, "--workers", "1")


def test_a_missing_source_is_reported_in_every_run(tmp_path: Path) -> None:
    (tmp_path / "empty").mkdir()
    for _ in range(2):
        result = batch(tmp_path / "empty", "nosuch\x1b[2J.pdf", "--out", tmp_path / "archive")
        assert result.exit_code == NOTHING_READ
        last = result.stdout.splitlines()[-1]
        assert last == f"Nothing could be read in '{tmp_path / 'empty'}', 'nosuch\\x1b[2J.pdf'."
        assert "\x1b" not in result.output


def test_a_folder_of_broken_files(tmp_path: Path) -> None:
    (tmp_path / "in").mkdir()
    (tmp_path / "in" / "noise.pdf").write_bytes(bytes(range(256)))
    result = batch(tmp_path / "in", "--out", tmp_path / "archive")
    assert (result.exit_code, result.stdout.splitlines()[-1][:7]) == (NOTHING_READ, "Nothing")


@pytest.mark.parametrize(
    ("number", "words", "remedy"),
    [
        (errno.ENOSPC, "no space on the disk", "another disk"),
        (errno.EACCES, "No permission to write", "permission"),
        (errno.EROFS, "No permission to write", "permission"),
        (errno.EIO, "Input/output error", "disk"),
    ],
)
def test_write_errors_name_their_cause(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, number: int, words: str, remedy: str
) -> None:
    def refuse(path: str, *_: object, **__: object) -> None:
        raise OSError(number, os.strerror(number), path)

    monkeypatch.setattr("agendaparse.utils.atomic.open", refuse, raising=False)
    with pytest.raises(SourceError, match=words) as caught:
        open_store(tmp_path / "archive", create=True)
    assert remedy in caught.value.remedy


def test_a_read_only_archive(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    store = open_store(tmp_path / "archive", create=True)
    open_file = os.open

    def refuse(path, *arguments, **options):
        if Path(path).name == "lock":
            raise PermissionError(errno.EACCES, "Permission denied")
        return open_file(path, *arguments, **options)

    monkeypatch.setattr(os, "open", refuse)
    with pytest.raises(SourceError, match="No permission to write"), lock.locked(store):
        pass


def test_a_filesystem_without_locks_is_not_mistaken_for_another_run(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    store = open_store(tmp_path / "archive", create=True)
    with lock.locked(store), pytest.raises(UsageError, match="Another run"), lock.locked(store):
        pass

    def refuse(*_: object) -> None:
        raise OSError(errno.ENOLCK, "No locks available")

    monkeypatch.setattr(pytest.importorskip("fcntl", reason="Windows has no flock"), "flock", refuse)
    with pytest.raises(SourceError, match="does not support locks") as caught, lock.locked(store):
        pass
    assert "local disk" in caught.value.remedy
