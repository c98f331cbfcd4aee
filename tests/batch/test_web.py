"""Sources on a web server on loopback that is busy, refuses, stalls, or needs its URLs unchanged."""

import re
import time
from base64 import b64decode
from contextlib import suppress
from email.utils import formatdate
from hashlib import sha256
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from threading import Event, Thread
from unittest.mock import patch

import pyarrow.parquet as pq
import pytest

import agendaparse
from agendaparse import url_secrets
from agendaparse.archive.inputs import files as input_files
from agendaparse.archive.inputs.sources import FoundFile, digest, fetch, find
from agendaparse.archive.storage.folder import open_store
from agendaparse.batch.progress import Lines, Progress
from tests.batch.archives import files, table
from tests.batch.stand_ins import run_batch
from tests.batch.withdrawn_paper import SECRET, folders_with_secret
from tests.readers.word.build import packed
from tests.utils.proxy_settings import set_proxies
from tools.folders import FIXTURES

pytestmark = pytest.mark.extended

web = pytest.importorskip("agendaparse.archive.inputs.web", reason="needs agendaparse[http]")


def reply(status=200, body=b"Item", **headers):
    def send(request):
        request.send_response(status)
        for name, value in ({"Content_Length": len(body)} | headers).items():
            request.send_header(name.replace("_", "-"), value)
        request.end_headers()
        request.wfile.write(body if request.command == "GET" else b"")

    return send


def listing(*links):
    return reply(body="".join(f'<a href="{link}">link</a>' for link in links).encode())


def drop(request):
    request.connection.close()


def stall(request):
    request.server.finished.wait()


class Handler(BaseHTTPRequestHandler):
    """Answers from `server.replies`, by method and path or by path. The last reply of a list is repeated."""

    def do_GET(self):
        self.server.log.append(f"{self.command} {self.path}")
        replies = self.server.replies.get(self.server.log[-1]) or self.server.replies.get(self.path, [reply(404)])
        with suppress(OSError):
            (replies.pop(0) if len(replies) > 1 else replies[0])(self)

    do_HEAD = do_CONNECT = do_GET

    def log_message(self, *_):
        pass


@pytest.fixture
def server(monkeypatch, tmp_path):
    set_proxies(monkeypatch)
    monkeypatch.setenv("NETRC", str(tmp_path / "netrc"))
    monkeypatch.setattr(web, "BACK_OFF_SECONDS", 0.001)
    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        server.replies, server.log, server.finished = {}, [], Event()
        server.url = f"http://127.0.0.1:{server.server_port}"
        Thread(target=server.serve_forever, kwargs={"poll_interval": 0.01}, daemon=True).start()
        yield server
        server.finished.set()
        server.shutdown()


@pytest.fixture
def batch(server, engine, tmp_path):
    def run_on(*paths, **options):
        options = {"engine": engine, "parser": "tests.batch.parsers:quick", "progress": Progress(), **options}
        summary = run_batch([server.url + path for path in paths], tmp_path / "archive", ocr=False, **options)
        return summary, {row["name"]: row for row in files(tmp_path / "archive").values()}

    return run_on


@pytest.mark.parametrize("failure", [reply(429), reply(503), drop, reply(body=b"It", Content_Length=4)])
def test_a_transient_failure_is_retried(server, failure):
    server.replies["/a.pdf"] = [failure, failure, reply()]
    assert digest(FoundFile(f"{server.url}/a.pdf", "a.pdf")) == sha256(b"Item").hexdigest()


@pytest.mark.parametrize("wait", ["3600", formatdate(time.time() + 86_400, usegmt=True)], ids=["seconds", "date"])
def test_a_server_is_not_asked_again_before_retry_after(server, wait):
    server.replies["/a.pdf"] = [reply(429, Retry_After=wait), reply()]
    (found,) = find([f"{server.url}/a.pdf"])
    assert "HTTP 429" in found.message
    assert server.log == ["HEAD /a.pdf"]


def test_failures_are_recorded_with_their_status_until_they_end(server, batch, tmp_path):
    server.replies = {
        "/ok.pdf": [reply()], "/busy.pdf?T=0": [reply(503)], "/private.zip": [reply(403)],
        "HEAD /limit.pdf": [reply()], "/limit.pdf": [reply(429)], "/loop.pdf": [reply(302, Location="/loop.pdf")],
    }  # fmt: skip
    summary, rows = batch("/busy.pdf?T=0", "/private.zip", "/limit.pdf", "/loop.pdf", "/ok.pdf")
    assert (summary.parsed, summary.failed) == (1, {"unreadable": 4})
    causes = {"busy.pdf": "HTTP 503", "private.zip": "HTTP 403", "limit.pdf": "HTTP 429", "loop.pdf": "redirects"}
    assert all(cause in rows[name]["message"] for name, cause in causes.items())
    assert server.log.count("GET /limit.pdf") == web.ATTEMPTS
    server.replies["/busy.pdf?T=0"] = [reply(body=b"Another item")]
    assert batch("/busy.pdf?T=0")[1]["busy.pdf"]["status"] == "parsed"
    with agendaparse.open_archive(tmp_path / "archive") as archive:
        assert len(archive.tables.files) == 5
        assert {pack.source.url for pack in archive.packs()} == {f"{server.url}/ok.pdf", f"{server.url}/busy.pdf?T=0"}


def test_a_download_that_fails_after_hashing_is_tried_by_the_next_run(server, batch):
    server.replies["GET /a.pdf"] = [reply(), reply(), reply(403), reply()]
    assert batch("/a.pdf")[0].failed == {"unreadable": 1}
    assert batch("/a.pdf")[0].parsed == 1


def test_the_timeout_covers_downloads(server, batch):
    server.replies = {"/silent.pdf": [stall], "HEAD /slow.pdf": [reply()], "/slow.pdf": [stall]}
    assert batch("/silent.pdf", "/slow.pdf", timeout=0.2)[0].failed == {"timeout": 2}


@pytest.mark.parametrize(
    ("path", "headers", "name"),
    [
        ("/Public%20pack.pdf?T=10", {}, "Public pack.pdf"),
        ("/a.pdf?sig=a%2fb%3Ac&all=*&to=/", {}, "a.pdf"),
        ("/get.aspx?ID=4", {"Content_Disposition": 'attachment; filename="Minutes 4.pdf"'}, "Minutes 4.pdf"),
    ],
)
def test_a_url_is_sent_unchanged_and_gives_a_clean_name(server, path, headers, name):
    server.replies = {f"GET {path}": [reply(**headers)], "/old": [reply(302, Location=path)]}
    direct, redirected = find([server.url + path, f"{server.url}/old"])
    assert direct.name == name
    assert digest(direct) == digest(redirected) == sha256(b"Item").hexdigest()


@pytest.mark.parametrize(("path", "media_type"), [("/old.zip?dl=1", "text/plain"), ("/get?id=1", "application/zip")])
def test_a_zip_file_with_a_query_string_is_opened(server, path, media_type):
    server.replies[path] = [reply(body=packed({"a.pdf": "a", "b.pdf": "b"}), Content_Type=media_type)]
    assert [digest(one) for one in find([server.url + path])] == [sha256(text).hexdigest() for text in (b"a", b"b")]
    assert server.log.count(f"GET {path}") == 1


def test_a_large_zip_file_is_read_in_parts(server, monkeypatch):
    monkeypatch.setattr(input_files, "MIN_RANGED_BYTES", 0)
    content = packed({"a.pdf": "a"})

    def part(request):
        first, last = map(int, request.headers["Range"].removeprefix("bytes=").split("-"))
        reply(206, content[first : last + 1])(request)

    server.replies = {"HEAD /old.zip": [reply(body=content, Accept_Ranges="bytes")], "/old.zip": [reply(503), part]}
    assert [digest(one) for one in find([f"{server.url}/old.zip"])] == [sha256(b"a").hexdigest()]


def test_an_unmodified_file_is_not_downloaded_again(server, batch):
    server.replies["/a.pdf"] = [reply(Last_Modified="Mon, 01 Jan 2024 00:00:00 GMT")]
    batch("/a.pdf")
    server.log.clear()
    assert (batch("/a.pdf")[0].skipped, server.log) == (1, ["HEAD /a.pdf"])


def test_a_listing_gives_its_files_and_its_failed_subfolders(server):
    server.replies = {
        "/tree/": [listing("?C=N;O=D", "/", "../", "#top", "a b.pdf", "notes.txt", "2030/", "/tree/2031/?C=N")],
        "/tree/2030/": [reply(503)], "/tree/2031/": [listing("../", "c.pdf")],
        **{f"/tree/{name}": [reply()] for name in ("a%20b.pdf", "notes.txt", "2031/c.pdf")},
    }  # fmt: skip
    assert [(one.name, one.reason) for one in find([f"{server.url}/tree/"])] == [
        ("a b.pdf", None), ("notes.txt", None), ("2030", "unreadable"), ("c.pdf", None),
    ]  # fmt: skip
    assert [one.name for one in find([f"{server.url}/tree/*.pdf"])] == ["a b.pdf"]


def test_a_proxy_is_used_unless_the_host_is_exempt(server, monkeypatch):
    url = f"{server.url}/a.pdf"
    server.replies = {url: [reply(body=b"Through the proxy")], "/a.pdf": [reply(body=b"Direct")]}
    monkeypatch.setenv("http_proxy", server.url)
    for exempt, body in [("", b"Through the proxy"), (f"127.0.0.1:{server.server_port}", b"Direct")]:
        monkeypatch.setenv("no_proxy", exempt)
        assert fetch(url, "a.pdf")[0].read() == body


def echo(header):
    """Reply with the login in a header."""
    return lambda request: reply(body=b64decode(request.headers.get(header, "").removeprefix("Basic ")))(request)


def test_only_the_proxy_gets_its_login(server, monkeypatch):
    proxied = server.url.replace("127.0.0.1", "localhost")
    server.replies = {
        f"{proxied}/a": [echo("Proxy-Authorization")], "/a": [echo("Proxy-Authorization")],
        f"{proxied}/moved": [reply(302, Location=f"{server.url}/a")],
    }  # fmt: skip
    monkeypatch.setenv("http_proxy", server.url.replace("http://", "ann:sesame@"))
    monkeypatch.setenv("no_proxy", "127.0.0.1")
    assert [fetch(f"{proxied}/{path}", "a")[0].read() for path in ("a", "moved")] == [b"ann:sesame", b""]


def test_a_tunnel_is_opened_with_the_login(server, monkeypatch):
    host, logins = server.url.removeprefix("http://"), set()
    server.replies[host] = [lambda request: (logins.add(request.headers["Proxy-Authorization"]), reply(407)(request))]
    monkeypatch.setenv("https_proxy", f"ann:sesame@{host}")
    (found,) = find([f"https://{host}/a.pdf"])
    assert [b64decode(login.split()[1]) for login in logins] == [b"ann:sesame"]
    assert found.message.endswith("HTTP 407 Proxy Authentication Required.")


@pytest.mark.parametrize("value", ["socks5://ann:sesame@{}", "ann:sesame@{}x", "ann:sesame"])
def test_an_unusable_proxy_is_named_but_not_quoted(server, monkeypatch, value):
    monkeypatch.setenv("http_proxy", value.format(server.url.removeprefix("http://")))
    (found,) = find([f"{server.url}/a.pdf"])
    assert "HTTP_PROXY" in found.message
    assert "sesame" not in repr(found)
    assert server.log == []


@pytest.mark.parametrize(
    ("entry", "in_url", "sent"),
    [
        ("machine 127.0.0.1", "", b"ann:sesame"),
        ("machine 127.0.0.1", "bo:own@", b"bo:own"),
        ("machine localhost", "", b""),
        ("default", "", b""),
        ("damaged", "", b""),
    ],
)
def test_a_login_in_netrc_goes_only_to_its_machine(server, tmp_path, entry, in_url, sent):
    (tmp_path / "netrc").write_text(f"{entry} login ann password sesame\n", "utf8")
    server.replies["/a"] = [echo("Authorization")]
    assert fetch(server.url.replace("//", f"//{in_url}") + "/a", "a")[0].read() == sent


@pytest.mark.parametrize("pattern", ["Môr 5/Minutes *.txt", "M%C3%B4r%205/Minutes%20*.txt", "*/* May.txt"])
def test_a_pattern_matches_names_as_a_browser_shows_them(server, pattern):
    paper = "/M%C3%B4r%205/Minutes%20May.txt"
    server.replies = {"/": [listing("M%C3%B4r%205/")], "/M%C3%B4r%205/": [listing(paper, "May.txt")], paper: [reply()]}
    assert [found.name for found in find([f"{server.url}/{pattern}"])] == ["Minutes May.txt"]


@pytest.fixture
def private_site(server):
    """The sources of a paper, its copy, a zip file, and three failures, on a site that needs a login."""

    def private(send):
        return [lambda request: (send if "Authorization" in request.headers else reply(401))(request)]

    server.replies = {
        "/papers/": private(listing("a.pdf", "copy.pdf", "b.zip", "gone.pdf", "stalled.pdf")),
        "/papers/a.pdf": private(reply()),
        "/papers/copy.pdf": private(reply()),
        "/papers/b.zip": private(reply(body=packed({"b.pdf": "Other"}))),
        "HEAD /papers/stalled.pdf": [reply()],
        "/open.pdf": [reply(body=b"Open")],
    }
    server.plain_url, server.url = server.url, server.url.replace("//", f"//ann:{SECRET}@")
    return "/papers/", "/"


def test_a_login_in_a_url_is_used_and_not_stored(batch, private_site, tmp_path):
    summary, _ = batch(*private_site)
    assert (summary.parsed, summary.duplicates, summary.failed) == (2, 1, {"unreadable": 3})
    assert SECRET not in repr(summary)
    assert batch(*private_site, redo=True)[0].parsed == 2
    assert not folders_with_secret(tmp_path / "archive")


@pytest.mark.parametrize("is_killed", [False, True])
def test_the_next_run_takes_passwords_out_of_an_archive(server, batch, private_site, tmp_path, monkeypatch, is_killed):
    with monkeypatch.context() as earlier_release:
        earlier_release.setattr(url_secrets, "_LOGIN", re.compile("(?!)"))
        batch(*private_site, "/open.pdf")
        server.url = server.plain_url
        batch("/open.pdf")
    assert folders_with_secret(tmp_path / "archive") >= {"tables", "recovery"}
    if is_killed:
        with (
            patch("agendaparse.batch.passwords.delete_replaced", side_effect=KeyboardInterrupt),
            pytest.raises(KeyboardInterrupt),
        ):
            batch("/open.pdf")
    summary, rows = batch("/open.pdf")
    assert not folders_with_secret(tmp_path / "archive")
    assert (summary.parsed, summary.duplicates, summary.skipped) == (0, 0, 1)
    assert rows["copy.pdf"]["duplicate_of"] == rows["a.pdf"]["id"]
    assert [rows[name]["status"] for name in ("a.pdf", "b.pdf", "open.pdf")] == ["parsed"] * 3
    assert len(table(open_store(tmp_path / "archive"), "files")) == len(rows)


def test_a_password_that_looks_like_a_port_is_not_quoted(server):
    (found,) = find([server.url.replace("//", "//ann:sesame/1@") + "/a.pdf"])
    assert found.reason == "unreadable"
    assert "sesame" not in repr(found)


def test_a_token_is_taken_out_of_stored_results_and_their_links(server, batch, tmp_path, monkeypatch):
    server.replies = {"/page.html": [reply(body=(FIXTURES / "forms/pages/publisher.html").read_bytes())]}
    plain_url, server.url = server.url, server.url.replace("//", f"//{SECRET}@")
    with monkeypatch.context() as earlier_release:
        earlier_release.setattr(url_secrets, "_LOGIN", re.compile("(?!)"))
        batch("/page.html", parser="tests.batch.parsers:keeping_logins", engine="local", workers=1)
    assert folders_with_secret(tmp_path / "archive") >= {"tables", "packs"}
    summary, rows = batch("/page.html")
    assert (summary.skipped, rows["page.html"]["url"]) == (1, f"{plain_url}/page.html")
    assert not folders_with_secret(tmp_path / "archive")


@pytest.fixture
def signed(server):
    """The paths of a paper under two signatures, two that only a token names, a zip file and two failures."""
    bodies = {
        "/a.pdf?sig={}1": b"Item", "/a.pdf?sig={}2": b"Item", "/get?token={}1": b"One", "/get?token={}2": b"Two",
        "/b.zip?api_key={}": packed({"b.pdf": "Other"}), "/bad.zip?sig=a/{}3": b"No zip file",
    }  # fmt: skip
    server.replies = {path.format(SECRET * 3): [reply(body=body)] for path, body in bodies.items()}
    return [*server.replies, f"/gone.pdf?password={SECRET}"]


def test_a_key_in_a_url_is_used_and_not_stored(server, batch, signed, tmp_path, capsys):
    summary, rows = batch(*signed, progress=Lines())
    assert (summary.parsed, summary.failed) == (4, {"damaged": 1, "unreadable": 1})
    assert rows["a.pdf"]["url"] == f"{server.url}/a.pdf"
    assert SECRET not in repr((summary, capsys.readouterr()))
    assert not folders_with_secret(tmp_path / "archive")
    assert len(agendaparse.remove_papers(tmp_path / "archive", server.url + signed[2]).files) == 1


def test_the_next_run_takes_keys_out_of_an_archive(batch, signed, tmp_path, monkeypatch):
    with monkeypatch.context() as earlier_release:
        earlier_release.setattr(url_secrets, "_QUERY", re.compile("(?!)"))
        batch(*signed)
    assert folders_with_secret(tmp_path / "archive") >= {"tables", "recovery"}
    summary, rows = batch(*signed)
    assert not folders_with_secret(tmp_path / "archive")
    assert (summary.parsed, summary.duplicates) == (0, 0)
    assert sorted(rows) == ["a.pdf", "b.pdf", "bad.zip", "get", "gone.pdf"]


def test_a_retry_and_a_vacuum_remove_an_old_message_from_the_disk(server, batch, tmp_path):
    def stored_messages():
        parts = (tmp_path / "archive/tables/files").iterdir()
        return str([pq.read_table(part)["message"].to_pylist() for part in parts])

    server.replies = {"/a.pdf": [reply(407)], "/gone.pdf": [reply(407)]}
    batch("/a.pdf", "/gone.pdf")
    assert "HTTP 407" in stored_messages()
    server.replies = {"/a.pdf": [reply()]}
    batch("/a.pdf", "/gone.pdf", retry=True)
    with agendaparse.open_archive(tmp_path / "archive") as archive:
        agendaparse.vacuum(archive)
    assert "HTTP 407" not in stored_messages()


@pytest.mark.parametrize(
    ("disposition", "name"),
    [
        ("attachment; filename=Parks minutes.pdf", "Parks minutes.pdf"),
        ("inline; filename*=UTF-8''M%C3%B4r.pdf; filename=\"Mor.pdf\"", "Môr.pdf"),
        ("attachment; filename*=UTF-8''a.pdf; filename*0=a.pdf", "a.pdf"),
    ],
)
def test_names_and_long_headers(server, disposition, name):
    server.replies["/get?id=1"] = [reply(Content_Disposition=disposition, Content_Security_Policy="a " * 10_000)]
    assert [found.name for found in find([f"{server.url}/get?id=1"])] == [name]


def test_links_are_relative_to_the_address_after_a_redirect(server, batch, tmp_path):
    page = (FIXTURES / "forms/pages/publisher.html").read_bytes()
    server.replies = {"/page.html": [reply(301, Location="/mg/page.html")], "/mg/page.html": [reply(body=page)]}
    batch("/page.html", parser="agendaparse.api:parse")
    with agendaparse.open_archive(tmp_path / "archive") as archive:
        pack = archive.pack(sha256(page).hexdigest())
    assert pack.source.url == f"{server.url}/page.html"
    assert {link.url.startswith(f"{server.url}/mg/") for item in pack.agenda for link in item.documents} == {True}
