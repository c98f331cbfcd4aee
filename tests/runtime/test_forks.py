"""A process that is forked during a parse starts clean."""

import gc
import multiprocessing
import subprocess
import sys
import threading
from concurrent.futures import ThreadPoolExecutor
from importlib import import_module

import pytest

import agendaparse
from agendaparse.runtime import forks
from tests.runtime.papers import PDF, repeated
from tests.support.systems import not_on_windows
from tests.support.waiting import wait_for

pytestmark = [
    pytest.mark.extended,
    not_on_windows("cannot fork"),
    pytest.mark.filterwarnings("ignore:.*fork:DeprecationWarning"),
]


def is_true_in_child(condition):
    child = multiprocessing.get_context("fork").Process(target=lambda: sys.exit(not condition()))
    child.start()
    child.join(60)
    child.kill()
    return child.exitcode == 0


def test_the_child_collects_garbage_and_can_use_pdfium(monkeypatch):
    monkeypatch.setattr(forks, "MAX_FORK_DELAY_SECONDS", 0)
    holding, forked = threading.Event(), threading.Event()

    def hold_pdfium(*_):
        with agendaparse.pdfium_lock():
            holding.set()
            forked.wait(90)

    with ThreadPoolExecutor(1) as pool:
        parse = pool.submit(agendaparse.parse, repeated(PDF, 2), progress=hold_pdfium)
        assert holding.wait(60)
        is_clean = is_true_in_child(lambda: gc.isenabled() and agendaparse.parse(PDF).minutes)
        forked.set()
    assert is_clean
    assert parse.result().minutes


def test_a_fork_waits_for_the_current_step(monkeypatch):
    lock = threading.Lock()  # like the one that Python holds while it imports a module

    def step(*_):
        with lock:
            wait_for(lambda: forks._forking_threads)

    monkeypatch.setattr("agendaparse.pipeline.check.check_completeness", step)
    with ThreadPoolExecutor(1) as pool:
        parse = pool.submit(agendaparse.parse, PDF)
        wait_for(lock.locked)
        assert is_true_in_child(lambda: not lock.locked())
    assert parse.result().minutes


def test_a_fork_waits_longer_for_an_import(monkeypatch, tmp_path):
    (tmp_path / "slow_rules.py").write_text(
        "import time\nfrom agendaparse.runtime import forks\n"
        "while not forks._forking_threads: time.sleep(0.01)\ntime.sleep(0.05)\nIS_READY = True\n"
    )
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.setattr(forks, "MAX_FORK_DELAY_SECONDS", 0)
    threading.Thread(target=forks.delaying_forks()(import_module), args=["slow_rules"], daemon=True).start()
    wait_for(lambda: "slow_rules" in sys.modules)
    assert is_true_in_child(lambda: import_module("slow_rules").IS_READY)


FORK_DURING_FIRST_PARSE = """
import os, signal, sys, threading, time
import agendaparse

threading.Thread(target=lambda: agendaparse.parse_text("Minutes")).start()
while "agendaparse.api" not in sys.modules:
    time.sleep(0.001)
if os.fork() == 0:
    signal.alarm(60)
    os._exit(not agendaparse.parse_text("Minutes").sections)
assert os.wait()[1] == 0
"""


def test_a_fork_during_the_first_imports():
    assert subprocess.run([sys.executable, "-c", FORK_DURING_FIRST_PARSE], check=False).returncode == 0


FORK_BEFORE_A_POOL_STARTS = """
import os, threading, time
from agendaparse.runtime import forks
from agendaparse.runtime.workers import WorkerPool

def work():
    with forks.delaying_forks(), WorkerPool(1, "ocr") as pool:
        started.set()
        while not forks._forking_threads:
            time.sleep(0.001)
        pool.submit(int)
        submitted.set()

started, submitted = threading.Event(), threading.Event()
threading.Thread(target=work).start()
started.wait()
if os.fork() == 0:
    os._exit(not submitted.is_set())
assert os.wait()[1] == 0
"""


def test_a_waiting_fork_does_not_block_a_thread_pool():
    assert subprocess.run([sys.executable, "-c", FORK_BEFORE_A_POOL_STARTS], check=False).returncode == 0
