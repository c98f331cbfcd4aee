"""The parent process: planning, progress reports and memory use."""

import io
import subprocess
import sys

import pytest

from agendaparse.archive.storage.folder import open_store
from agendaparse.archive.storage.manifest import load_catalogue
from agendaparse.batch.engines import make_engine
from agendaparse.batch.jobs import Job, Outcome
from agendaparse.batch.progress import Lines, Progress, Terminal
from agendaparse.batch.versions import is_older
from agendaparse.errors import UsageError
from tests.batch.stand_ins import run_batch
from tests.cli.commands import run

pytestmark = pytest.mark.extended

SIMULATION = """
import sys
from concurrent.futures import Future
from pathlib import Path
from agendaparse.batch import run_batch, work
from agendaparse.batch.jobs import Outcome
from agendaparse.batch.progress import Progress

class Simulated:
    "Hashes files, and reports them as parsed."
    width, committed = 2, 0
    def submit(self, function, *args):
        future = Future()
        if function is work.process:
            future.set_result(Outcome(args[0], "parsed", "1", pages=8, seconds=0.1))
        elif function is work.commit:
            Simulated.committed += len(args[2])
            future.set_result([])
        elif function is work.link:
            future.set_result(0)
        else:
            future.set_result(function(*args))
        return future
    def interrupt(self): pass
    def close(self): pass

papers = Path(sys.argv[1])
for number in range(10_000):
    if number % 500 == 0:
        folder = papers / str(number)
        folder.mkdir(parents=True)
    (folder / f"{number}.pdf").write_text(str(number))
summary = run_batch([str(papers)], sys.argv[2], engine=Simulated(), progress=Progress())
# VmHWM, because ru_maxrss starts from the peak of the parent process.
peak = next(line.split()[1] for line in open("/proc/self/status") if line.startswith("VmHWM"))
print(summary.parsed, Simulated.committed, int(peak) // 1024)
"""


@pytest.mark.release
@pytest.mark.skipif(sys.platform != "linux", reason="reads /proc")
def test_the_parent_needs_little_memory_for_ten_thousand_packs(tmp_path):
    command = [sys.executable, "-c", SIMULATION, str(tmp_path / "papers"), str(tmp_path / "archive")]
    output = subprocess.run(command, capture_output=True, text=True, check=True, timeout=120).stdout
    parsed, committed, megabytes = map(int, output.split())
    assert parsed == committed == 10_000
    assert megabytes < 300


@pytest.mark.parametrize(
    ("version", "than", "older"),
    [
        ("0.1.0", "0.2.0", True),
        ("0.9.0", "0.10.0", True),
        ("0.2.0", "0.2.0", False),
        ("0.3.0", "0.2.0", False),
        ("0.2.0", "0.2.0+ocr", True),
        ("0.2.0+ocr", "0.2.0", False),
        ("0.2.0+ocr", "0.2.0+ocr+pictures", True),
        ("0.2.0+ocr+pictures", "0.2.0+ocr", False),
        (None, "0.2.0", False),
    ],
)
def test_is_older(version, than, older):
    assert is_older(version, than) is older


def outcome(status="parsed", **values):
    return Outcome(Job("0" * 32, "/packs/a.pdf", "a.pdf", "0" * 64), status, pages=10, **values)


def test_log_lines_show_rate_remaining_time_and_failures():
    stream = io.StringIO()
    with Lines(stream, every=0) as progress:
        progress.total = 4
        progress.done(outcome())
        progress.done(outcome("failed", reason="encrypted", message="It is locked."))
        progress.retrying(outcome("failed", reason="timeout", message="It was not finished."))
    lines = stream.getvalue().splitlines()
    assert "1 of 4 files" in lines[0]
    assert "left" in lines[0]
    assert "files/s" in lines[0]
    assert "failed (encrypted): /packs/a.pdf: It is locked." in stream.getvalue()
    assert "will be retried" in stream.getvalue()
    assert "1 failed" in lines[-1]


def test_a_terminal_gets_a_bar(monkeypatch, capsys):
    monkeypatch.setenv("TERM", "xterm")
    with Terminal() as progress:
        progress.total = 2
        progress.done(outcome())
        progress.done(outcome("failed", reason="damaged", message="[not markup]"))
    shown = capsys.readouterr().err
    assert "2/2" in shown
    assert "[not markup]" in shown
    assert "1 failed" in shown


def test_engines_are_refused_with_a_remedy():
    with pytest.raises(UsageError, match="no engine"):
        make_engine("spark")
    with pytest.raises(UsageError, match="cluster needs an engine"):
        make_engine("local", cluster="tcp://nowhere:1")


def test_ocr_needs_tesseract(tmp_path, monkeypatch):
    monkeypatch.setenv("PATH", "")
    with pytest.raises(UsageError, match="tesseract"):
        run_batch([], tmp_path / "archive", ocr=True, progress=Progress())


def test_an_archive_on_a_filesystem_that_is_not_local(tmp_path, engine):
    (tmp_path / "papers").mkdir()
    for number in range(5):
        (tmp_path / "papers" / f"{number}.pdf").write_text(str(number))
    storage = {"path": str(tmp_path), "target_protocol": "file"}
    for expected in (5, 0):
        summary = run_batch(
            [f"file://{tmp_path}/papers/*.pdf"], "dir://archive", storage=storage, engine=engine, chunk=2,
            parser="tests.batch.parsers:quick", progress=Progress(),
        )  # fmt: skip
        assert summary.parsed == expected
    store = open_store("dir://archive", **storage)
    assert store.local is None
    assert load_catalogue(store).rows("files") == 5


@pytest.mark.usefixtures("shared_workers")
def test_the_command_reads_sources_from_standard_input(samples, tmp_path):
    some = sorted(map(str, (samples / "larkholme/2031").iterdir()))
    arguments = ["batch", "-", str(samples / "broken/noise.pdf"), "--out", str(tmp_path / "archive"), "--workers", "1"]
    result = run(*arguments, input="\n".join(some))
    assert result.exit_code == 0, result.output
    assert f"{len(some)} parsed, 0 duplicates, 0 unchanged, 1 failed (1 not-a-pdf)" in result.output


def test_the_command_refuses_a_folder_that_is_not_an_archive(tmp_path):
    (tmp_path / "agenda.md").write_text("# Agenda")
    result = run("batch", tmp_path, "--out", tmp_path)
    assert result.exit_code == 2
    assert "not empty" in result.output
