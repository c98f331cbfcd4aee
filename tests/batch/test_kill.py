"""kill -9 and Ctrl-C at random moments: the archive ends up as if nothing had happened.

`AGENDAPARSE_KILLS=10 pytest tests/batch/test_kill.py` kills ten times; the default is twice.
"""

import contextlib
import os
import random
import signal
import subprocess
import sys
import time

import psutil
import pytest

from agendaparse.archive.storage import lock
from agendaparse.batch import run_batch
from agendaparse.batch.progress import Progress
from tests.batch.archives import assert_same, files, press_ctrl_c, start_script, wait_for_packs
from tests.batch.parsers import workers_waiting, write_gated_papers
from tests.batch.samples import LIMITS, archive_of, few_samples
from tests.support.systems import needs_signals
from tests.support.waiting import wait_for

pytestmark = pytest.mark.extended

KILLS = int(os.environ.get("AGENDAPARSE_KILLS", "2"))
GATED_RUN = """
import sys
from tests.batch.stand_ins import run_batch
print(run_batch([sys.argv[1]], sys.argv[2], workers=2, parser="tests.batch.parsers:gated", chunk=8).interrupted)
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


def assert_all_exit(processes):
    """Wait until each process has exited. An orphan stays a zombie until the system gets round to reaping it."""
    for process in processes:
        with contextlib.suppress(psutil.NoSuchProcess):
            wait_for(lambda process=process: process.status() == psutil.STATUS_ZOMBIE)


@pytest.mark.release
@needs_signals
def test_kill_9_loses_and_duplicates_nothing(engine, tmp_path, monkeypatch):
    out, samples = tmp_path / "archive", few_samples()
    rng = random.Random(2031)
    for parsed in sorted(rng.sample(range(1, 12), KILLS)):
        process = start(samples, out)
        wait_for_packs(out, parsed, lambda process=process: process.poll() is None)
        time.sleep(rng.uniform(0, 0.05))  # so that the kill does not always follow a write
        orphans = children_of(process)
        process.send_signal(signal.SIGKILL)
        process.communicate()
        assert process.returncode == -signal.SIGKILL
        assert_all_exit(orphans)
    monkeypatch.setattr(lock, "_TAKEOVER_SECONDS", 0)  # no process of the killed run is left to wait for
    run_batch([str(samples)], out, engine=engine, progress=Progress(), **LIMITS)
    assert_same(out, archive_of(samples))


@pytest.mark.skipif(sys.platform != "linux", reason="on other systems the child exits when it first waits for a call")
def test_a_child_whose_parent_has_exited_imports_nothing(tmp_path):
    (tmp_path / "heavy.py").write_text("open('imported', 'w').close()")
    command = [sys.executable, "-m", "agendaparse.batch.child", "heavy"]
    done = subprocess.run(command, input=b"", cwd=tmp_path, capture_output=True, timeout=60)
    assert done.returncode == 3
    assert not (tmp_path / "imported").exists()


@needs_signals
def test_ctrl_c_keeps_finished_files(tmp_path):
    out, gate = tmp_path / "archive", tmp_path / "gate"
    process = start_script(GATED_RUN, write_gated_papers(tmp_path / "papers", gate, free=10, waiting=4), out)
    wait_for(lambda: workers_waiting(gate) == 2 or process.poll() is not None)
    orphans = children_of(process)
    press_ctrl_c(process)
    output, errors = process.communicate(timeout=300)
    assert output.strip() == "True", errors
    assert_all_exit(orphans)
    assert len(files(out)) == 10
    assert not (out / "run").exists()
