"""A process that is forked during a parse starts clean."""

import gc
import multiprocessing
import sys
import threading
from concurrent.futures import ThreadPoolExecutor

import pytest

import agendaparse
from agendaparse.runtime import forks
from tests.runtime.papers import PDF, repeated
from tests.systems import not_on_windows
from tests.waiting import wait_for

pytestmark = [not_on_windows("cannot fork"), pytest.mark.filterwarnings("ignore:.*fork:DeprecationWarning")]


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

    def step(_):
        with lock:
            wait_for(lambda: forks._forking_threads)

    monkeypatch.setattr("agendaparse.pipeline.check.check_completeness", step)
    with ThreadPoolExecutor(1) as pool:
        parse = pool.submit(agendaparse.parse, PDF)
        wait_for(lock.locked)
        assert is_true_in_child(lambda: not lock.locked())
    assert parse.result().minutes
