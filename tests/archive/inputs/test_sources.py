"""Every source is found once or reported as unreadable, and hostile zip files are refused."""

import hashlib
import os
import zipfile
from collections.abc import Iterator
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from io import BytesIO
from pathlib import Path
from threading import Thread

import fsspec
import pytest

from agendaparse.archive.inputs import sources, zips
from agendaparse.archive.inputs.sources import digest, fetch, find
from agendaparse.errors import SourceError

pytestmark = pytest.mark.extended

ODD_NAME = "[odd] name.pdf" if os.name == "nt" else "[odd] name*.pdf"


@pytest.fixture
def folder(tmp_path):
    for name in ("b.pdf", "a.PDF", "notes.txt", "deep/er/c.pdf", ODD_NAME):
        path = tmp_path / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(name.encode())
    return tmp_path


def zipped(path: Path, members: dict[str, bytes]) -> Path:
    with zipfile.ZipFile(path, "w", zipfile.ZIP_DEFLATED) as archive:
        for name, data in members.items():
            archive.writestr(name, data)
    return path


def names(*given, lines=()):
    return [found.name for found in find([str(source) for source in given], lines)]


def test_a_folder_is_listed_in_a_deterministic_order(folder):
    assert names(folder) == [ODD_NAME, "a.PDF", "b.pdf", "notes.txt", "c.pdf"]


def test_hidden_files_and_archives_in_a_folder_are_skipped(folder):
    for name in (".DS_Store", "Thumbs.db", "~$minutes.docx", ".git/config", "__MACOSX/._b.docx", "out/packs/a.json"):
        path = folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(b"x")
    (folder / "out" / "archive.json").write_text('{"format": "agendaparse-archive"}')
    (folder / ".kept.pdf").write_bytes(b"x")
    assert names(folder) == [".kept.pdf", ODD_NAME, "a.PDF", "b.pdf", "notes.txt", "c.pdf"]
    assert sorted(names(f"file://{folder}/")) == sorted(names(folder))


def test_a_named_file_is_found_whatever_its_extension(folder):
    assert names(folder / "notes.txt", folder / ODD_NAME) == ["notes.txt", ODD_NAME]


@pytest.mark.parametrize("prefix", ["", "file://"])
def test_a_readme_is_left_out_of_a_folder_but_not_of_a_glob(tmp_path, prefix):
    (tmp_path / "README.md").write_text("Notes")
    sources = [f"{prefix}{tmp_path}/{ending}" for ending in ("", "*.md", "README.md")]
    assert [found.kind for found in find(sources)] == ["README file", None, None]


def test_globs_are_recursive(folder):
    assert names(folder / "**" / "[bc].pdf") == ["b.pdf", "c.pdf"]


def test_a_list_on_standard_input(folder):
    lines = [f"{folder / 'b.pdf'}\n", "\n", "  \r\n", f"{folder / 'deep'}\n", "-\n"]
    assert names("-", lines=lines) == ["b.pdf", "c.pdf"]


def test_a_relative_path_becomes_absolute(folder, monkeypatch):
    monkeypatch.chdir(folder)
    assert next(find(["b.pdf"])).source == str(folder / "b.pdf")


@pytest.mark.parametrize("given", ["nothing.pdf", "no*thing", "file:///no/such.pdf", "nosuch://bucket/x.pdf"])
def test_a_missing_source_is_reported(given):
    (found,) = find([given])
    assert found.reason == "unreadable"
    assert found.message


@pytest.mark.skipif(not hasattr(os, "mkfifo"), reason="needs named pipes")
def test_a_pipe_is_not_opened(folder):
    os.mkfifo(folder / "pipe.pdf")
    (pipe,) = [found for found in find([str(folder)]) if found.name == "pipe.pdf"]
    assert pipe.reason == "unreadable"


def test_urls_of_any_filesystem(folder):
    assert names(f"file://{folder}/") == [ODD_NAME, "a.PDF", "b.pdf", "c.pdf", "notes.txt"]
    assert names(f"file://{folder}/?.pdf") == ["b.pdf"]
    (found,) = find([f"file://{folder}/b.pdf"])
    assert digest(found) == hashlib.sha256(b"b.pdf").hexdigest()


def test_zip_files_are_listed(folder):
    zipped(folder / "old.zip", {"2019/z.pdf": b"z", "2019/a.pdf": b"a", "readme.txt": b"no"})
    found = [one for one in find([str(folder)]) if one.source.startswith("zip://")]
    assert [one.name for one in found] == ["a.pdf", "z.pdf", "readme.txt"]
    assert digest(found[0]) == hashlib.sha256(b"a").hexdigest()
    content, _ = fetch(found[0].source, found[0].name)
    assert (content.read(), content.name) == (b"a", "a.pdf")


@pytest.mark.parametrize("name", ["../../etc/passwd.pdf", "/root/x.pdf", "..\\..\\windows\\x.pdf", "a\nb\x07.pdf"])
def test_names_in_zip_files_cannot_traverse_paths(tmp_path, name):
    zipped(tmp_path / "evil.zip", {name: b"x"})
    (found,) = find([str(tmp_path / "evil.zip")])
    assert "/" not in found.name
    assert "\\" not in found.name
    assert found.name.isprintable()
    assert digest(found) == hashlib.sha256(b"x").hexdigest()


def test_a_nested_zip_file_is_not_opened(tmp_path):
    inner = BytesIO()
    with zipfile.ZipFile(inner, "w") as archive:
        archive.writestr("a.pdf", b"a")
    zipped(tmp_path / "outer.zip", {"inner.zip": inner.getvalue()})
    (found,) = find([str(tmp_path / "outer.zip")])
    assert found.reason == "unsafe-archive"


def test_a_zip_bomb_is_not_opened(tmp_path, monkeypatch):
    monkeypatch.setattr(zips, "MIN_BOMB_BYTES", 1 << 20)
    zipped(tmp_path / "bomb.zip", {f"{n}.pdf": bytes(1 << 20) for n in range(4)})
    (found,) = find([str(tmp_path / "bomb.zip")])
    assert found.reason == "unsafe-archive"
    assert "to 4 MB" in found.message


def test_an_oversized_member_is_refused(tmp_path, monkeypatch):
    monkeypatch.setattr(zips, "MAX_FILE_BYTES", 1000)
    zipped(tmp_path / "big.zip", {"big.pdf": bytes(2000), "small.pdf": b"x"})
    assert [found.reason for found in find([str(tmp_path / "big.zip")])] == ["too-large", None]


def test_a_member_that_lies_about_its_size_is_cut_off(tmp_path, monkeypatch):
    path = zipped(tmp_path / "liar.zip", {"a.pdf": bytes(50_000)})
    data = path.read_bytes().replace((50_000).to_bytes(4, "little"), (10).to_bytes(4, "little"))
    path.write_bytes(data)
    monkeypatch.setattr(sources, "MAX_FILE_BYTES", 20_000)
    (found,) = find([str(path)])
    assert found.size == 10
    with pytest.raises(SourceError):
        digest(found)


def test_an_encrypted_member_and_a_broken_zip_are_reported(tmp_path):
    path = zipped(tmp_path / "locked.zip", {"a.pdf": b"a"})
    data = bytearray(path.read_bytes())
    data[data.index(b"PK\x01\x02") + 8] |= 1
    path.write_bytes(data)
    (tmp_path / "broken.zip").write_bytes(b"PK\x03\x04 and no more")
    assert [found.reason for found in find([str(tmp_path)])] == ["damaged", "encrypted"]


def test_a_file_that_is_too_large_is_not_kept_in_memory(tmp_path, monkeypatch):
    monkeypatch.setattr(sources, "MAX_FILE_BYTES", 100)
    (tmp_path / "large.pdf").write_bytes(bytes(200))
    (found,) = find([str(tmp_path)])
    with pytest.raises(SourceError, match="larger"):
        digest(found)


def contents(*given: object) -> list[tuple[str, bytes]]:
    """The name and content of each file that is found."""
    found = list(find([str(source) for source in given]))
    assert [one.reason for one in found] == [None] * len(found)
    assert [digest(one) for one in found] == [hashlib.sha256(read(one)).hexdigest() for one in found]
    return [(one.name, read(one)) for one in found]


def read(found: sources.Found) -> bytes:
    content, _ = fetch(found.source, found.name)
    return Path(content).read_bytes() if isinstance(content, str) else content.read()


@pytest.mark.filterwarnings("ignore:Duplicate name")
def test_members_with_repeated_or_odd_names_are_all_found(tmp_path: Path) -> None:
    with zipfile.ZipFile(tmp_path / "odd.zip", "w") as archive:
        for name, data in (("a.pdf", b"1"), ("a.pdf", b"2"), ("a.pdf#2", b"no"), ("Item 4::report.pdf", b"3")):
            archive.writestr(name, data)
    assert contents(tmp_path) == [("Item 4::report.pdf", b"3"), ("a.pdf", b"1"), ("a.pdf", b"2"), ("a.pdf#2", b"no")]


@pytest.mark.skipif(os.name == "nt", reason="file names are always Unicode on Windows")
def test_a_name_that_is_not_utf_8_has_a_valid_address(tmp_path: Path) -> None:
    odd = Path(os.fsdecode(os.fsencode(tmp_path) + b"/caf\xe9 100%"))
    odd.mkdir()
    (odd / os.fsdecode(b"men\xfc.pdf")).write_bytes(b"1")
    zipped(odd / "old.zip", {"a.pdf": b"2"})
    assert contents(tmp_path) == [("men\N{REPLACEMENT CHARACTER}.pdf", b"1"), ("a.pdf", b"2")]
    for found in find([str(tmp_path)]):
        assert found.source.encode()


@pytest.fixture
def web(tmp_path: Path) -> Iterator[tuple[Path, str]]:
    """A folder, and its URL on a web server without range requests."""
    pytest.importorskip("aiohttp", reason="needs agendaparse[http]")

    class Quiet(SimpleHTTPRequestHandler):
        def log_message(self, *_: object) -> None:
            pass

    class Server(ThreadingHTTPServer):
        def handle_error(self, *_: object) -> None:
            """Ignore clients that disconnect."""

    with Server(("127.0.0.1", 0), partial(Quiet, directory=str(tmp_path))) as server:
        Thread(target=server.serve_forever, kwargs={"poll_interval": 0.01}, daemon=True).start()
        yield tmp_path, f"http://127.0.0.1:{server.server_port}"
        server.shutdown()


def test_a_web_server_without_ranges(web: tuple[Path, str]) -> None:
    folder, url = web
    large = os.urandom(12 << 20)  # more than is read at once
    (folder / "a.pdf").write_bytes(large)
    zipped(folder / "b.zip", {"b.pdf": large, "c.pdf": b"c"})
    assert contents(f"{url}/a.pdf?id=1", f"{url}/b.zip") == [("a.pdf", large), ("b.pdf", large), ("c.pdf", b"c")]
    zipped(folder / "b.zip", {"d.pdf": b"changed"})
    assert contents(f"{url}/b.zip") == [("d.pdf", b"changed")]


def test_a_bracket_in_the_name_of_an_object(tmp_path: Path) -> None:
    folder = f"memory://{tmp_path.name}/packs [2031]"
    for name in ("a[1].pdf", "a1.pdf"):
        fsspec.filesystem("memory").pipe_file(f"{folder}/{name}", name.encode())
    assert contents(f"{folder}/a[1].pdf") == [("a[1].pdf", b"a[1].pdf")]
    assert contents(f"{folder}/") == [("a1.pdf", b"a1.pdf"), ("a[1].pdf", b"a[1].pdf")]


def test_the_companion_files_of_macos_are_skipped(tmp_path):
    members = dict.fromkeys(("a.pdf", "._a.pdf", "._b.zip", "__MACOSX/June/._c.pdf"), b"x")
    folder = tmp_path / "papers"
    for name, data in members.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_bytes(data)
    for source in (folder, folder / "*.pdf", f"file://{folder}/*.pdf", zipped(tmp_path / "sent.zip", members)):
        assert names(source) == ["a.pdf"]
