"""Ray runs in a subprocess, so that its processes and files do not affect other tests."""

from __future__ import annotations

import os
import signal
import subprocess
import sys
from concurrent.futures import Future
from pathlib import Path
from typing import Any

import pytest

import agendaparse
from agendaparse.batch import run_batch
from agendaparse.batch.progress import Progress
from tests.batch.archives import files, wait_for_packs

RUN = """
import sys
from agendaparse.batch import run_batch
from agendaparse.batch.engines import make_engine
engine = make_engine("ray", workers=2)
for _ in range(2):
    summary = run_batch([sys.argv[1]], sys.argv[2], engine=engine, parser="tests.batch.parsers:slow", chunk=8)
    print(summary.interrupted)
engine.close()
"""


def start(papers: Path, out: Path) -> subprocess.Popen[str]:
    paths = {**os.environ, "PYTHONPATH": os.pathsep.join(path for path in sys.path if path)}
    command = [sys.executable, "-c", RUN, str(papers), str(out)]
    return subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True, env=paths)


@pytest.fixture
def papers(tmp_path: Path) -> Path:
    papers = tmp_path / "papers"
    papers.mkdir()
    for number in range(40):
        (papers / f"{number}.pdf").write_text(f"Item {number}")
    return papers


class SilentEngine:
    """Like Ray, this engine never reports a cancelled call as done."""

    width = 2

    def __init__(self) -> None:
        self.calls = 0

    def submit(self, function: Any, *arguments: object) -> Future[Any]:
        future: Future[Any] = Future()
        self.calls += 1
        if function.__name__ != "process":
            future.set_result(function(*arguments))
        elif self.calls > 3:
            signal.raise_signal(signal.SIGINT)
        return future

    def interrupt(self) -> None: ...

    def close(self) -> None: ...


def test_ctrl_c_stops_a_run_whose_engine_never_reports_cancellation(papers: Path, tmp_path: Path) -> None:
    assert run_batch([str(papers)], tmp_path / "archive", engine=SilentEngine(), progress=Progress()).interrupted


@pytest.mark.slow
def test_ctrl_c_on_ray_stops_the_run_and_the_next_resumes(papers: Path, tmp_path: Path) -> None:
    pytest.importorskip("ray", reason="needs agendaparse[ray]")
    out = tmp_path / "archive"
    process = start(papers, out)
    wait_for_packs(process, out, 5)
    process.send_signal(signal.SIGINT)
    output, errors = process.communicate(timeout=600)
    assert output.split()[-2:] == ["True", "False"], errors
    assert len(files(out)) == 40
    with agendaparse.open_archive(out) as archive:
        assert len(list(archive.packs())) == 40
