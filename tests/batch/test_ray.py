"""Runs on a real Ray cluster, which must not contact the metadata addresses of cloud providers.

A new head node asks them unless it finds a cluster's configuration in the home folder. So each cluster gets one, and
it also runs in a network namespace that has only the loopback interface. Without namespaces, the tests are skipped.
"""

import shutil
import signal
import subprocess
from concurrent.futures import Future
from importlib.util import find_spec
from pathlib import Path
from typing import Any

import pytest

import agendaparse
from agendaparse.batch import run_batch
from agendaparse.batch.progress import Progress
from tests.batch.archives import files, press_ctrl_c, start_script, wait_for_packs
from tests.batch.parsers import write_gated_papers
from tests.profiles.local_wording import MINUTES
from tests.runtime.papers import needs_ocr

pytestmark = pytest.mark.extended

ONLY_LOOPBACK = ("unshare", "--map-root-user", "--net", "sh", "-c", 'ip link set lo up && exec "$@"', "sh")

START_CLUSTER = """
from ray.cluster_utils import Cluster
head = {"num_cpus": 2, "include_dashboard": False, "object_store_memory": 80 << 20}
address = Cluster(initialize_head=True, head_node_args=head).address
"""

RUN = """
import sys
from tests.batch.stand_ins import run_batch
from agendaparse.batch.engines import make_engine
engine = make_engine("ray", cluster=address)
for _ in range(2):
    summary = run_batch([sys.argv[1]], sys.argv[2], engine=engine, parser="tests.batch.parsers:gated", chunk=8)
    print(summary.interrupted)
run_batch([sys.argv[3]], sys.argv[4], engine=engine, profile={"decisions": {"resolved": ["ordained"]}})
engine.close()
"""

LONG_SCAN = """
import contextlib, pathlib, sys
from agendaparse.batch.engines import make_engine
from tests.batch.slow_scans import check_partial_result_and_retry
with contextlib.closing(make_engine("ray", cluster=address)) as engine:
    check_partial_result_and_retry(engine, pathlib.Path(sys.argv[1]))
"""


@pytest.fixture
def start_with_cluster(tmp_path_factory, monkeypatch):
    """A function that runs a script in a new process, in which `address` is that of an isolated cluster."""
    if not shutil.which("unshare") or subprocess.run([*ONLY_LOOPBACK, "true"], capture_output=True).returncode:
        pytest.skip("needs a network namespace")
    home = tmp_path_factory.mktemp("home")
    (home / "ray_bootstrap_config.yaml").write_text("provider: {type: local}\n", "utf8")
    monkeypatch.setenv("HOME", str(home))
    monkeypatch.setenv("RAY_ENABLE_WINDOWS_OR_OSX_CLUSTER", "0")  # makes it use the loopback address, on Linux too
    return lambda script, *arguments: start_script(START_CLUSTER + script, *arguments, prefix=ONLY_LOOPBACK)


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


def test_ctrl_c_stops_a_run_whose_engine_never_reports_cancellation(tmp_path: Path) -> None:
    papers = write_gated_papers(tmp_path / "papers", tmp_path / "gate", free=10, waiting=0)
    assert run_batch([str(papers)], tmp_path / "archive", engine=SilentEngine(), progress=Progress()).interrupted


@pytest.mark.release
@pytest.mark.cluster
@pytest.mark.skipif(find_spec("ray") is None, reason="needs agendaparse[ray]")
def test_a_run_on_ray_stops_at_ctrl_c_resumes_and_uses_a_profile(tmp_path: Path, start_with_cluster) -> None:
    """This is one test because Ray takes many seconds to start."""
    minutes, profiled = tmp_path / "minutes.md", tmp_path / "profiled"
    minutes.write_bytes(MINUTES)
    out, gate = tmp_path / "archive", tmp_path / "gate"
    papers = write_gated_papers(tmp_path / "papers", gate, free=5, waiting=15)
    process = start_with_cluster(RUN, papers, out, minutes, profiled)
    wait_for_packs(out, 4, lambda: process.poll() is None)
    press_ctrl_c(process)
    gate.touch()
    output, errors = process.communicate(timeout=600)
    assert output.split()[-2:] == ["True", "False"], errors
    assert len(files(out)) == 20
    with agendaparse.open_archive(out) as archive:
        assert len(list(archive.packs())) == 20
    with agendaparse.open_archive(profiled) as archive:
        assert len(archive.tables.resolutions) == 2


@needs_ocr
@pytest.mark.cluster
@pytest.mark.skipif(find_spec("ray") is None, reason="needs agendaparse[ray]")
def test_a_partial_result_is_stored_and_completed_on_ray(tmp_path: Path, start_with_cluster) -> None:
    process = start_with_cluster(LONG_SCAN, tmp_path)
    _, errors = process.communicate(timeout=600)
    assert process.returncode == 0, errors
