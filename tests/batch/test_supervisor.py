"""The supervisor kills calls that exceed their budget, and reports why."""

from __future__ import annotations

import os
import threading
import time

import psutil
import pytest

from agendaparse.batch.jobs import FileLimits
from agendaparse.batch.supervisor import Killed, Supervisor
from tests.batch.calls import (
    abort,
    double,
    exhaust_memory,
    fail,
    hang,
    hang_in_c,
    pid_of,
    print_noise,
    start_subprocess,
)

LIMITS = FileLimits(seconds=120, memory_mb=300)


@pytest.fixture(scope="module")
def supervisor():
    shared = Supervisor()
    yield shared
    shared.close()


@pytest.fixture
def fresh():
    one = Supervisor(recycle=3)
    yield one
    one.close()


def test_a_module_in_the_current_folder_is_not_imported(tmp_path, monkeypatch, fresh):
    for name in ("random", "select", "pickle"):
        (tmp_path / f"{name}.py").write_text("open('executed', 'w').close()")
    monkeypatch.chdir(tmp_path)
    assert fresh.call(abs, -2, budget=LIMITS) == 2
    assert not (tmp_path / "executed").exists()


def test_a_call_returns_its_result(supervisor):
    assert [supervisor.call(double, number, budget=LIMITS) for number in range(3)] == [0, 2, 4]


def test_a_child_is_replaced_after_the_set_number_of_calls(fresh):
    pids = [fresh.call(pid_of, None, budget=LIMITS) for _ in range(4)]
    assert len(set(pids[:3])) == 1
    assert pids[3] != pids[0]
    assert os.getpid() not in pids


@pytest.mark.parametrize(
    ("function", "budget", "reason", "words"),
    [
        (hang, FileLimits(0.3, 300), "timeout", "not finished after 0.3 seconds"),
        (hang_in_c, FileLimits(0.3, 300), "timeout", "not finished"),
        (exhaust_memory, FileLimits(120, 200), "memory", "the limit is 200 MB"),
        (abort, FileLimits(120, 300), "crashed", "SIGABRT"),
    ],
    ids=["hangs", "hangs in C", "exhausts memory", "crashes"],
)
def test_a_call_that_exceeds_its_budget_is_killed(supervisor, function, budget, reason, words):
    with pytest.raises(Killed) as caught:
        supervisor.call(function, None, budget=budget)
    assert caught.value.reason == reason
    assert words in caught.value.message
    assert supervisor.call(double, 4, budget=LIMITS) == 8


def test_printed_output_does_not_corrupt_replies(supervisor):
    assert supervisor.call(print_noise, None, budget=LIMITS) == "fine"


def test_exceptions_come_back_with_their_trace(supervisor):
    with pytest.raises(KeyError, match="a reason") as caught:
        supervisor.call(fail, None, budget=LIMITS)
    assert "in fail" in caught.value.__notes__[0]


def test_subprocesses_are_killed_with_the_child(supervisor):
    grandchild = supervisor.call(start_subprocess, None, budget=LIMITS)
    with pytest.raises(Killed):
        supervisor.call(abort, None, budget=LIMITS)
    deadline = time.monotonic() + 60
    while psutil.pid_exists(grandchild) and psutil.Process(grandchild).status() != psutil.STATUS_ZOMBIE:
        assert time.monotonic() < deadline
        time.sleep(0.05)


def test_a_call_can_be_interrupted_from_another_thread(fresh):
    fresh.call(double, 1, budget=LIMITS)
    threading.Timer(0.2, fresh.kill).start()
    with pytest.raises(Killed) as caught:
        fresh.call(hang, None, budget=LIMITS)
    assert caught.value.reason == "interrupted"
