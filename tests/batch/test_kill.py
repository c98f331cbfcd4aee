"""kill -9 and Ctrl-C at random moments: the archive ends up as if nothing had happened.

`AGENDAPARSE_KILLS=10 pytest tests/batch/test_kill.py` kills ten times; the default is twice.
"""

from __future__ import annotations

import os
import random
import signal
import subprocess
import sys
import time

import psutil
import pytest

from tests.batch.archives import assert_same, files, wait_for_packs
from tests.batch.conftest import LIMITS

KILLS = int(os.environ.get("AGENDAPARSE_KILLS", "2"))

SLOW_RUN = """
import sys
from agendaparse.batch import run_batch
print(run_batch([sys.argv[1]], sys.argv[2], workers=2, parser="tests.batch.parsers:slow", chunk=8).interrupted)
"""


def start(samples, out):
    options = ["--timeout", str(LIMITS["timeout"]), "--memory", str(LIMITS["memory"]), "--workers", "2"]
    command = [sys.executable, "-m", "agendaparse", "batch", str(samples), "--out", str(out), *options]
    return subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)


def children_of(process):
    try:
        return psutil.Process(process.pid).children(recursive=True)
    except psutil.NoSuchProcess:
        return []


@pytest.mark.slow
def test_kill_9_loses_and_duplicates_nothing(samples, reference_archive, tmp_path):
    out = tmp_path / "archive"
    rng = random.Random(2031)
    for parsed in sorted(rng.sample(range(1, 45), KILLS)):
        process = start(samples, out)
        wait_for_packs(process, out, parsed)
        time.sleep(rng.uniform(0, 0.05))  # so that the kill does not always follow a write
        orphans = children_of(process)
        process.send_signal(signal.SIGKILL)
        process.communicate()
        assert process.returncode == -signal.SIGKILL
        assert not psutil.wait_procs(orphans, timeout=60)[1], "children outlive a killed parent"
    process = start(samples, out)
    _, errors = process.communicate(timeout=600)
    assert process.returncode == 0, errors
    assert_same(out, reference_archive)


@pytest.mark.skipif(sys.platform != "linux", reason="on other systems the child exits when it first waits for a call")
def test_a_child_whose_parent_has_exited_imports_nothing(tmp_path):
    (tmp_path / "heavy.py").write_text("open('imported', 'w').close()")
    command = [sys.executable, "-m", "agendaparse.batch.child", "heavy"]
    done = subprocess.run(command, input=b"", cwd=tmp_path, capture_output=True, timeout=60)
    assert done.returncode == 3
    assert not (tmp_path / "imported").exists()


@pytest.mark.slow
def test_ctrl_c_keeps_finished_files(tmp_path):
    papers, out = tmp_path / "papers", tmp_path / "archive"
    papers.mkdir()
    for number in range(40):
        (papers / f"{number}.pdf").write_text(f"Item {number}")
    command = [sys.executable, "-c", SLOW_RUN, str(papers), str(out)]
    paths = {**os.environ, "PYTHONPATH": os.pathsep.join(path for path in sys.path if path)}
    process = subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True, env=paths)
    wait_for_packs(process, out, 5)
    finished = len(list(out.glob("packs/*/*")))
    orphans = children_of(process)
    process.send_signal(signal.SIGINT)
    output, errors = process.communicate(timeout=300)
    assert output.strip() == "True", errors
    assert "Stopping" in errors
    assert not psutil.wait_procs(orphans, timeout=60)[1]
    assert finished <= len(files(out)) < 40
    assert not (out / "run").exists()
