"""The processes of a test run compute a shared result once."""

import multiprocessing
import time

import pytest

from tests.support.systems import not_on_windows
from tools import run_cache

pytestmark = pytest.mark.extended


def ask(start, log):
    def compute():
        with log.open("a") as file:
            file.write("computed\n")
        time.sleep(0.5)  # the other process asks in the meantime
        return 7

    start.wait()
    assert run_cache.shared(log, compute) == 7


@not_on_windows("has no POSIX file locks")
def test_two_processes_that_ask_at_once_compute_once(tmp_path):
    context = multiprocessing.get_context("spawn")
    start, log = context.Barrier(2), tmp_path / "log"
    processes = [context.Process(target=ask, args=(start, log)) for _ in range(2)]
    for process in processes:
        process.start()
    for process in processes:
        process.join()
    assert [process.exitcode for process in processes] == [0, 0]
    assert log.read_text() == "computed\n"
