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
from agendaparse.errors import SourceError
from agendaparse.url_secrets import without_login
from tests.support.limits import known_limit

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
        "https://files/mgConvert2PDF.aspx?ID=123&ISATT=1",
        "https://files/Document.ashx?czJKcaeAi5tUFL1DTL2UE4zNRBcoShgo=Zm9vYmFyZm9vYmFyZm9vYmFy%3d%3d",
        "https://files/get?key=123&auth=E07000111",
        "https://files/get?key=0a1b2c3d-0a1b-0a1b-0a1b-0a1b2c3d4e5f",
        "https://files/get?design=2&sp=1&Policy=7&tokens=3&",
        "https://files/applicationDetails.do?activeTab=documents&keyVal=QX1234ABCDEFGH00012345",
        "https://files/?wpdmdl=12&refresh=65a1b2c3d4e5f1704067200&key=5f1a2b3c4d5e6f7a8b9c0d1e2f3a4b5c",
        "https://files/uc?export=download&id=1AbC&resourcekey=0-AbCdEfGhIjKlMnOpQrStUv",
        "https://files/scl/fi/abc/a.pdf?rlkey=abcdefghij0123456789abcde&st=ab12&dl=1",
        "https://files/get?docKey=minutes-of-the-council-6-may-2031&auth=ambry-town-council-planning",
        "https://files/get?sig=planning&Expires=2031&sessionId=12&bus_pass=1&pass=2",
        "https://files/a.pdf?",
        "zip://why?token=1.pdf::/a.zip",
        "file:///why?token=1.pdf",
    ],
)
def test_an_address_without_a_login_is_unchanged(source):
    assert without_login(source) == source


LONG = "sesame1" * 4


@pytest.mark.parametrize(
    ("url", "address"),
    [
        ("a.pdf?token=sesame", "a.pdf"),
        ("May minutes.DOCX?Access_Token=sesame#page=2", "May minutes.DOCX#page=2"),
        ("get?ID=1&token=sesame&page=2", "get?ID=1&page=2"),
        ("get?name=May minutes&password=it's sesame", "get?name=May minutes"),
        ("get?api_key=sesame&sp=1", "get?sp=1"),
        (f"a.pdf?tempauth={LONG}", "a.pdf"),
        (f"get?n=1&PHPSESSID={LONG}", "get?n=1"),
        (f"a?sv=2030&se=2031&sp=r&sig={LONG}%3D", "a"),
        (f"a?versionId=2&X-Amz-Credential=sesame&X-Amz-Date=2031&X-Amz-Signature={LONG}", "a?versionId=2"),
        (f"a?AWSAccessKeyId=sesame&Expires=1&Signature={LONG}&policy=7", "a?policy=7"),
        known_limit("get?key=sesame", "get", reason="`key` often names a paper, so it is not taken for a secret."),
        known_limit("get?sig=sesame", "get", reason="A short `sig` is not taken for a signature."),
    ],
)
def test_a_key_is_taken_out_of_a_query(url, address):
    assert without_login(f"zip://a.pdf::https://files/{url}") == f"zip://a.pdf::https://files/{address}"
    message = "'https://files/?a=1': no https://files/?b=2 at {!r}, or 'https://files/?c=3'."
    assert str(SourceError(message.format(f"https://files/{url}"))).replace('"', "'") == message.format(
        f"https://files/{address}"
    )


@pytest.mark.parametrize(
    "url", ["get?token={}&download=1", f"get?auth={LONG}{{}}", "view?url=https%3A%2F%2Ffiles%2F{}.pdf%3Fpwd%3Dsesame"]
)
def test_papers_that_only_a_token_tells_apart_keep_two_addresses(url):
    first, second = (without_login(f"https://files/{url.format(token)}") for token in ("sesame1", "sesame2"))
    assert first != second
    assert "sesame" not in first
    assert without_login(first) == first


@pytest.mark.parametrize("url", ["http://127.0.0.1:9/**.txt", "memory://papers/**.txt"])
def test_a_bad_pattern_is_named_before_any_request(url):
    (found,) = find([url])
    assert found.reason == "unreadable"
    assert "'**' can only be an entire path component" in found.message
