"""The supervisor kills calls that exceed their budget, and reports why."""

import contextlib
import os
import time
from concurrent.futures import ThreadPoolExecutor, wait

import psutil
import pytest

from agendaparse.batch.engines import Local
from agendaparse.batch.jobs import FileLimits
from agendaparse.batch.supervisor import Killed, Supervisor, thread_supervisor
from tests.batch.calls import (
    abort,
    arrow_imports_pandas,
    double,
    exhaust_memory,
    fail,
    hang,
    hang_in_c,
    hold_memory,
    outlast_limit,
    pid_of,
    print_noise,
    start_subprocess,
)
from tests.support.systems import not_on_windows
from tests.support.waiting import wait_for

pytestmark = pytest.mark.extended

LIMITS = FileLimits(seconds=120, memory_mb=300)


@pytest.fixture(scope="module")
def supervisor():
    shared = Supervisor()
    yield shared
    shared.close()


@pytest.fixture
def fresh():
    one = Supervisor(recycle=4)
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
    pids = [fresh.call(pid_of, None, budget=LIMITS) for _ in range(5)]
    assert len(set(pids[:4])) == 1
    assert pids[4] != pids[0]
    assert os.getpid() not in pids


def test_a_child_is_replaced_once_it_has_used_half_of_its_free_memory(fresh):
    idle_mb = psutil.Process(first := fresh.call(pid_of, None, budget=LIMITS)).memory_info().rss >> 20
    limits = FileLimits(120, idle_mb + 12)
    assert fresh.call(pid_of, None, budget=limits) == first
    assert fresh.call(hold_memory, 8, budget=limits) == first
    assert fresh.call(pid_of, None, budget=limits) != first


def test_closing_an_engine_leaves_the_children_of_another_running():
    def child_pid():
        return thread_supervisor().call(pid_of, None, budget=LIMITS)

    with contextlib.closing(Local(1)) as engine:
        pid = engine.submit(child_pid).result()
        with contextlib.closing(Local(1)) as other:
            other_pid = other.submit(child_pid).result()
            other.interrupt()
        assert not psutil.pid_exists(other_pid)
        assert engine.submit(child_pid).result() == pid


def test_a_child_builds_tables_without_importing_pandas():
    with contextlib.closing(Supervisor(preload=("agendaparse.batch.arrow_setup",))) as supervisor:
        assert not supervisor.call(arrow_imports_pandas, None, budget=LIMITS)


@pytest.mark.parametrize(
    ("function", "budget", "reason", "words"),
    [
        (hang, FileLimits(0.1, 300), "timeout", "not finished after 0.1 seconds"),
        (hang_in_c, FileLimits(0.1, 300), "timeout", "not finished"),
        (exhaust_memory, FileLimits(120, 200), "memory", "the limit is 200 MB"),
        (abort, FileLimits(120, 300), "crashed", "Aborted" if os.name == "nt" else "SIGABRT"),
    ],
    ids=["hangs", "hangs in C", "exhausts memory", "crashes"],
)
def test_a_call_that_exceeds_its_budget_is_killed(supervisor, function, budget, reason, words):
    with pytest.raises(Killed) as caught:
        supervisor.call(function, None, budget=budget)
    assert caught.value.reason == reason
    assert words in caught.value.message
    assert supervisor.call(double, 4, budget=LIMITS) == 8


def test_a_heartbeat_moves_the_time_limit_of_its_own_call(supervisor):
    with pytest.raises(Killed, match="not finished after 2 seconds"):
        supervisor.call(outlast_limit, 2, budget=FileLimits(1, 300))
    assert supervisor.heartbeat is None


def test_printed_output_does_not_corrupt_replies(supervisor):
    assert supervisor.call(print_noise, None, budget=LIMITS) == "fine"


def test_exceptions_come_back_with_their_trace(supervisor):
    with pytest.raises(KeyError, match="a reason") as caught:
        supervisor.call(fail, None, budget=LIMITS)
    assert "in fail" in caught.value.__notes__[0]


@pytest.mark.parametrize(
    "function", [hang, pytest.param(abort, marks=not_on_windows("has no process group that outlives a crash"))]
)
def test_subprocesses_are_killed_with_the_child(supervisor, function):
    grandchild = supervisor.call(start_subprocess, None, budget=LIMITS)
    with pytest.raises(Killed):
        supervisor.call(function, None, budget=FileLimits(0.1, 300) if function is hang else LIMITS)
    with contextlib.suppress(psutil.NoSuchProcess):
        wait_for(lambda: psutil.Process(grandchild).status() == psutil.STATUS_ZOMBIE)


def call_while_interrupting(supervisor, function, argument, **options):
    with ThreadPoolExecutor(1) as pool:
        call = pool.submit(supervisor.call, function, argument, budget=LIMITS, **options)
        while wait([call], timeout=0.01).not_done:
            supervisor.kill()
    return call.result()


def test_a_call_can_be_interrupted_from_another_thread(fresh):
    with pytest.raises(Killed) as caught:
        call_while_interrupting(fresh, hang, None)
    assert caught.value.reason == "interrupted"


def test_a_call_that_is_not_interruptible_finishes(fresh):
    assert call_while_interrupting(fresh, time.sleep, 0.15, interruptible=False) is None
