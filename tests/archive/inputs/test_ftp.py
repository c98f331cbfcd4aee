"""Papers and archives on a real FTP server, on the loopback interface."""

import hashlib
import random
import threading
from concurrent.futures import ThreadPoolExecutor
from types import SimpleNamespace

import pytest

import agendaparse
from agendaparse.archive.inputs.files import filesystem_of
from agendaparse.archive.inputs.sources import digest, find

pytestmark = pytest.mark.extended

MINUTES = """Harnwell Town Council
Minutes of the meeting held on {day} May 2030
Present: Councillors Ash and Elm
1. Pier
RESOLVED that the pier be let."""
BUSY = "450 Requested file action not taken."


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    folder = tmp_path_factory.mktemp("site")
    (folder / "papers").mkdir()
    (folder / "empty").mkdir()
    for day in range(1, 7):
        (folder / "papers" / f"{day}.txt").write_text(MINUTES.format(day=day))
    (folder / "large.bin").write_bytes(random.Random(1).randbytes(6 << 20))
    agendaparse.run_batch([folder / "papers"], folder / "archive", workers=1, chunk=1)
    return folder


@pytest.fixture
def server(site):
    """A server that answers a command with `refusals[command, path]`, where "*" stands for any path."""
    pytest.importorskip("pyftpdlib")
    from pyftpdlib import authorizers, handlers, ioloop, servers

    refusals = {}

    class Handler(handlers.FTPHandler):
        authorizer = authorizers.DummyAuthorizer()

        def process_command(self, command, *arguments, **options):
            path = self.fs.fs2ftp(arguments[0]) if command in ("MLSD", "LIST", "RETR") else None
            if reply := refusals.get((command, path)) or refusals.get((command, "*")):
                return self.respond(reply)
            return super().process_command(command, *arguments, **options)

    Handler.authorizer.add_anonymous(str(site))
    listening = servers.FTPServer(("127.0.0.1", 0), Handler, ioloop=ioloop.IOLoop())
    stopped = threading.Event()

    def serve():
        while not stopped.is_set():
            listening.ioloop.loop(timeout=0.05, blocking=False)
        listening.close_all()

    thread = threading.Thread(target=serve, daemon=True)
    thread.start()
    yield SimpleNamespace(url=f"ftp://127.0.0.1:{listening.address[1]}", refusals=refusals)
    stopped.set()
    thread.join()


def test_an_archive_is_queried(server):
    with agendaparse.open_archive(f"{server.url}/archive") as archive:
        assert archive.sql("select count(*) from resolutions").fetchall() == [(6,)]


def test_papers_are_parsed(server, tmp_path):
    summary = agendaparse.run_batch([f"{server.url}/papers/*.txt"], tmp_path, workers=2)
    assert (summary.parsed, summary.failed) == (6, {})


def test_a_file_of_several_blocks_is_read_whole(server, site):
    (found,) = find([f"{server.url}/large.bin"])
    assert digest(found) == hashlib.sha256((site / "large.bin").read_bytes()).hexdigest()


def test_threads_take_turns_on_the_connection(server):
    filesystem, folder = filesystem_of(f"{server.url}/papers", timeout=20)

    def read(day):
        with filesystem.open(f"{folder}/{day}.txt") as file:
            return file.read().decode()

    with ThreadPoolExecutor(6) as pool:
        assert list(pool.map(read, [1, 2, 3] * 6)) == [MINUTES.format(day=day) for day in [1, 2, 3] * 6]


@pytest.mark.parametrize("refused", [("MLSD", "*"), ("MLSD", "/archive/manifests"), ("RETR", "*")])
def test_a_busy_server_is_no_missing_archive(server, refused):
    server.refusals[refused] = BUSY
    with pytest.raises(agendaparse.SourceError, match="cannot be accessed: the server is busy"):
        agendaparse.open_archive(f"{server.url}/archive")


@pytest.mark.parametrize("reply", [BUSY, "550 Not allowed."])
def test_a_refusal_is_no_empty_folder(server, reply):
    server.refusals.update({("MLSD", "/papers"): reply, ("LIST", "/papers"): reply})
    (found,) = find([f"{server.url}/papers/"])
    assert found.reason == "unreadable"
    assert reply in found.message


def test_an_empty_or_missing_folder_is_still_told(server):
    assert not list(find([f"{server.url}/empty/"]))
    with pytest.raises(agendaparse.SourceError, match="There is no archive"):
        agendaparse.open_archive(f"{server.url}/nothing")
