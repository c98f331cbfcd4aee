"""A folder that cannot be listed is reported, and a listed file keeps the host of its URL."""

import ftplib
import os
from pathlib import Path
from unittest.mock import Mock
from urllib.parse import urlsplit

import fsspec
import pytest
from fsspec.implementations.memory import MemoryFileSystem

from agendaparse.archive.inputs.sources import digest, find
from agendaparse.archive.storage.folder import Store
from agendaparse.errors import SourceError, without_login

pytestmark = pytest.mark.extended


@pytest.fixture
def locked(tmp_path, monkeypatch):
    """Three folders with a paper each. Only `open` can be listed."""
    for name in ("open", "shut", ".trash"):
        (tmp_path / "papers" / name).mkdir(parents=True)
        (tmp_path / "papers" / name / "a.txt").write_text(name)
    scandir = os.scandir

    def refuse(path):
        if isinstance(path, str) and Path(path).name in ("shut", ".trash"):
            raise PermissionError(13, "Permission denied", path)
        return scandir(path)

    monkeypatch.setattr(os, "scandir", refuse)
    return tmp_path / "papers"


@pytest.mark.parametrize("source", ["{}", "{}/[os]*/*.txt", "{}/**/a.txt", "file://{}/", "file://{}/*/*.txt"])
def test_a_subfolder_that_cannot_be_listed_is_a_failure(locked, source):
    found = {file.name: file.reason for file in find([source.format(locked.as_posix())])}
    assert found.items() >= {("a.txt", None), ("shut", "unreadable")}


def test_a_folder_that_is_not_searched_is_no_failure(locked):
    assert [file.name for file in find([str(locked)])] == ["a.txt", "shut"]
    assert [file.name for file in find([f"{locked}/o*/*.txt"])] == ["a.txt"]


def test_a_subfolder_of_an_archive_never_looks_empty(locked):
    with pytest.raises(SourceError, match="Permission denied"):
        Store(str(locked)).all_names()
    assert not list(Store(str(locked)).names("missing"))


def test_a_refusal_of_an_ftp_server_is_no_empty_folder(monkeypatch):
    def entries(path):
        if path == "/shut":
            raise ftplib.error_perm("550 Not allowed")
        return [(name, {"type": "dir"}) for name in ("empty", "shut")] if path == "/" else []

    connection = Mock(mlsd=entries, dir=lambda path, callback: entries(path))
    monkeypatch.setattr("fsspec.implementations.ftp.FTP", lambda **_: connection)
    (found,) = find(["ftp://127.0.0.1/"])
    assert (found.source, found.reason) == ("ftp://127.0.0.1/shut", "unreadable")
    assert "550 Not allowed" in found.message


class Hosted(MemoryFileSystem):
    """Like FTP, it takes its host and login from a URL, and lists paths without them."""

    protocol = "hosted"

    def __init__(self, origin=None, **options):
        if origin != "ann:sesame@files:2121":
            raise ConnectionError(f"no login at hosted://{origin}")
        super().__init__(**options)

    @staticmethod
    def _get_kwargs_from_urls(url):
        return {"origin": urlsplit(url).netloc}

    @classmethod
    def _strip_protocol(cls, url):
        return urlsplit(url).path.rstrip("/")


@pytest.mark.parametrize("ending", ["", "/", "/*/*.txt", "/**", "/may/a.txt"])
def test_a_file_keeps_the_host_of_its_url_and_is_read_with_its_login(tmp_path, ending):
    fsspec.register_implementation("hosted", Hosted)
    fsspec.filesystem("memory").pipe_file(f"/{tmp_path.name}/may/a.txt", b"Item")
    (found,) = find([f"hosted://ann:sesame@files:2121/{tmp_path.name}{ending}"])
    assert found.source == f"hosted://files:2121/{tmp_path.name}/may/a.txt"
    assert digest(found)
    (refused,) = find([f"hosted://ann:wrong@files:2121{ending}"])
    assert refused.reason == "unreadable"
    assert "wrong" not in repr(refused)


@pytest.mark.parametrize(
    "login", ["ann:sesame", "ann@example.org:se@same", ":sesame", "ann:se/sa#me", "ann:1 2", "t0ken", "ann:1a/b"]
)
def test_a_login_is_taken_out(login):
    assert without_login(f"zip://a.pdf::ftp://{login}@files/a@b.zip") == "zip://a.pdf::ftp://files/a@b.zip"
    assert str(SourceError(f"'ftp://{login}@files' is full.")) == "'ftp://files' is full."


@pytest.mark.parametrize(
    "source",
    [
        "abfs://papers@account.example/a.pdf",
        "sftp://files:22/a@b.pdf",
        "http://[::1]:80/a@b.pdf",
        "https://files/a?to=c:d@e",
        "s3://arn:aws:s3:eu:1:accesspoint/a@b.pdf",
        "zip://a:b@c.pdf::C:\\a@b.zip",
        "file://C:\\a@b.pdf",
    ],
)
def test_an_address_without_a_login_is_unchanged(source):
    assert without_login(source) == source
