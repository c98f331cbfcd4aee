"""A real Dask cluster of several worker processes: one is killed in the middle, the archive is the same."""

import os
import signal
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing

import pytest

from agendaparse.archive.storage.folder import open_store
from agendaparse.batch.engines import make_engine
from agendaparse.batch.progress import Progress
from tests.batch.archives import assert_same, table, wait_for_packs
from tests.batch.samples import LIMITS, archive_of, few_samples
from tests.batch.slow_scans import check_partial_result_and_retry
from tests.batch.stand_ins import run_batch
from tests.profiles.local_wording import MINUTES
from tests.runtime.papers import needs_ocr

pytestmark = pytest.mark.extended

QUICK_START = {
    "distributed.worker.multiprocessing-method": "forkserver",  # Dask is imported once, not by each worker
    "distributed.worker.profile.enabled": False,
}


@pytest.fixture(scope="module")
def cluster():
    dask, distributed = pytest.importorskip("dask"), pytest.importorskip("distributed")
    with (
        dask.config.set(QUICK_START),
        distributed.LocalCluster(n_workers=2, threads_per_worker=1, dashboard_address=None) as local,
    ):
        yield local


def run_on(cluster, folder, out, **options):
    address = cluster.scheduler_address
    return run_batch([str(folder)], out, engine="dask", cluster=address, progress=Progress(), **LIMITS, **options)


@pytest.mark.release
def test_losing_a_dask_worker_gives_the_same_archive(cluster, tmp_path):
    out, samples = tmp_path / "archive", few_samples()
    with ThreadPoolExecutor(1) as pool:
        run = pool.submit(run_on, cluster, samples, out, chunk=8)
        wait_for_packs(out, 6, lambda: not run.done())
        os.kill(cluster.workers[0].pid, signal.SIGKILL)
        assert not run.done(), "the worker was not killed in time"
    assert run.result().parsed == 18
    assert_same(out, archive_of(samples))
    assert list(open_store(out).names("staging")) == []


def test_a_profile_reaches_the_dask_workers(cluster, tmp_path):
    (tmp_path / "minutes.md").write_bytes(MINUTES)
    run_on(cluster, tmp_path / "minutes.md", tmp_path / "archive", profile={"decisions": {"resolved": ["ordained"]}})
    assert len(table(open_store(tmp_path / "archive"), "resolutions")) == 2


def test_the_memory_limit_is_enforced_inside_a_dask_worker(cluster, tmp_path):
    (tmp_path / "eat.pdf").write_text("eat")
    summary = run_on(cluster, tmp_path / "eat.pdf", tmp_path / "archive", parser="tests.batch.parsers:misbehaving")
    assert summary.failed == {"memory": 1}


@pytest.mark.release
@needs_ocr
@pytest.mark.cluster
def test_a_partial_result_is_stored_and_completed_on_dask(tmp_path):
    pytest.importorskip("distributed")
    with closing(make_engine("dask", workers=1)) as engine:
        assert engine.is_local
        check_partial_result_and_retry(engine, tmp_path)
