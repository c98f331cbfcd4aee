"""Run calls in a child process, and kill the process if a call exceeds its time or memory limit."""

import contextlib
import os
import pickle
import queue
import signal
import subprocess
import sys
import tempfile
import threading
import time
from collections.abc import Callable, Iterable
from typing import Any

import psutil

from agendaparse.batch.child import READY, send
from agendaparse.batch.heartbeat import Heartbeat
from agendaparse.batch.jobs import FileLimits
from agendaparse.utils.logs import is_debugging

_POLL_SECONDS = 0.05  # between checks of time and memory
_RESCAN_SECONDS = 1.0  # between searches for the child's subprocesses
_MB = 1 << 20
_START_SECONDS = 120.0  # time allowed for a child to start, even on an overloaded machine


class Killed(Exception):
    """The child was killed or died before the call returned.

    Attributes:
        reason: "timeout", "memory", "crashed" or "interrupted".
        message: What happened, in a sentence.
        seconds: How long it ran.
        peak_mb: The highest memory use that was observed.
    """

    def __init__(self, reason: str, message: str, seconds: float, peak_mb: int) -> None:
        """Store the details."""
        super().__init__(reason, message, seconds, peak_mb)
        self.reason = reason
        self.message = message
        self.seconds = seconds
        self.peak_mb = peak_mb


class Supervisor:
    """Manages one child process. Only `kill` may be called from another thread.

    Attributes:
        heartbeat: The latest from the running call, if it has sent any. Its time limit replaces the call's.
    """

    def __init__(self, recycle: int = 200, preload: tuple[str, ...] = ()) -> None:
        """Configure the supervisor. The child starts with the first call.

        Args:
            recycle: Number of calls after which the child is replaced by a new one.
            preload: Modules that the child imports at startup, outside any call's time limit.
        """
        self.heartbeat: Heartbeat | None = None
        self._preload = preload
        self._recycle = recycle
        self._process: subprocess.Popen[bytes] | None = None
        self._replies: queue.SimpleQueue[Any] = queue.SimpleQueue()
        self._stderr: Any = None
        self._calls = 0
        self._gauge = _MemoryGauge(0)
        self._idle_mb = 0
        self._interrupted = False
        self._interruptible = True

    def call[T](self, function: Callable[..., T], *args: object, budget: FileLimits, interruptible: bool = True) -> T:
        """Call a module-level function in the child, and return its result. The function and arguments are pickled.

        `kill` has no effect on a call that is not `interruptible`.

        Raises:
            Killed: The call exceeded its budget, or the process died.
            Exception: Whatever the function raised.
        """
        self._interrupted = False
        self._interruptible = interruptible
        if self._process is None or self._process.poll() is not None or self._calls >= self._recycle:
            self._restart()
        process = self._process
        assert process is not None
        assert process.stdin is not None
        self._calls += 1
        started = time.monotonic()
        try:
            send(process.stdin, (function, args, budget.seconds))  # type: ignore[arg-type]
        except OSError:
            raise self._crashed(started, 0) from None
        try:
            succeeded, value = self._wait_for_reply(budget, started)
        finally:
            self.heartbeat = None
        if not succeeded:
            error, trace = value
            error.add_note(trace)
            raise error
        # A process does not return memory. Once it has used half of what a new one has free, it is replaced.
        if self._gauge.megabytes() > (self._idle_mb + budget.memory_mb) // 2:
            self._calls = self._recycle
        result: T = value
        return result

    def _wait_for_reply(self, budget: FileLimits, started: float) -> tuple[bool, Any]:
        """Wait for the result of a call. Kill the child if it exceeds the budget or the run is interrupted."""
        peak = 0
        while True:
            with contextlib.suppress(queue.Empty):
                reply: tuple[bool, Any] | Heartbeat | None = self._replies.get(timeout=_POLL_SECONDS)
                if reply is None:
                    raise self._crashed(started, peak)
                if not isinstance(reply, Heartbeat):
                    return reply
                self.heartbeat = reply
            used = self._gauge.megabytes()
            peak = max(peak, used)
            if self._interrupted and self._interruptible:
                raise self._abort("interrupted", "The run was interrupted.", started, peak)
            if used > budget.memory_mb:
                text = f"It used {used} MB of memory; the limit is {budget.memory_mb} MB."
                raise self._abort("memory", text, started, peak)
            seconds = self.heartbeat.seconds if self.heartbeat else budget.seconds
            if time.monotonic() - started > seconds:
                raise self._abort("timeout", f"It was not finished after {seconds:g} seconds.", started, peak)

    def kill(self) -> None:
        """Interrupt the running call, if there is one. This may be called from another thread."""
        self._interrupted = True

    def close(self) -> None:
        """Stop the child."""
        process, self._process = self._process, None
        if process is not None:
            _kill_group(process)
        if self._stderr is not None:
            self._stderr.close()
            self._stderr = None

    def _restart(self) -> None:
        self.close()
        self._stderr = None if is_debugging() else tempfile.TemporaryFile()  # noqa: SIM115 (closed with the process)
        self._process = subprocess.Popen(
            [sys.executable, "-P", "-m", "agendaparse.batch.child", *self._preload],  # -P: ignore the current folder
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=self._stderr,
            env={**os.environ, "PYTHONPATH": os.pathsep.join(path for path in sys.path if path)},
            start_new_session=True,  # its own process group, so that its subprocesses are killed with it
        )
        self._calls = 0
        self._replies = queue.SimpleQueue()
        threading.Thread(target=_forward_replies, args=(self._process.stdout, self._replies), daemon=True).start()
        started = time.monotonic()
        try:
            if self._replies.get(timeout=_START_SECONDS) != READY:
                raise self._crashed(started, 0)
        except queue.Empty:
            raise self._abort(
                "crashed", f"Its process did not start in {_START_SECONDS:g} seconds.", started, 0
            ) from None
        self._gauge = _MemoryGauge(self._process.pid)
        self._idle_mb = self._gauge.megabytes()

    def _abort(self, reason: str, message: str, started: float, peak: int) -> Killed:
        self.close()
        return Killed(reason, message, time.monotonic() - started, peak)

    def _crashed(self, started: float, peak: int) -> Killed:
        process = self._process
        code = None
        last = ""
        if process is not None:
            with contextlib.suppress(subprocess.TimeoutExpired):
                code = process.wait(5)
        if self._stderr is not None:
            self._stderr.seek(max(0, self._stderr.seek(0, os.SEEK_END) - 4000))
            lines = self._stderr.read().decode(errors="replace").strip().splitlines()
            last = next((line for line in lines if line.startswith("Fatal")), lines[-1] if lines else "")
        text = f"Its process died with {_exit_cause(code)}{': ' + last if last else ''}."
        return self._abort("crashed", text, started, peak)


class _MemoryGauge:
    """Measures the resident memory of a process and its descendants."""

    def __init__(self, pid: int) -> None:
        self._pid = pid
        self._all: list[psutil.Process] = []
        self._scanned_at = float("-inf")

    def megabytes(self) -> int:
        now = time.monotonic()
        total = 0
        with contextlib.suppress(psutil.Error):
            if now - self._scanned_at > _RESCAN_SECONDS:
                process = psutil.Process(self._pid)
                self._all = [process, *process.children(recursive=True)]
                self._scanned_at = now
        for process in self._all:
            with contextlib.suppress(psutil.Error):
                total += process.memory_info().rss
        return int(total // _MB)


_supervisors: dict[threading.Thread, Supervisor] = {}


def thread_supervisor(preload: tuple[str, ...] = ()) -> Supervisor:
    """Return the current thread's supervisor. It is created on first use."""
    thread = threading.current_thread()
    if thread not in _supervisors:
        _supervisors[thread] = Supervisor(preload=preload)
    return _supervisors[thread]


def latest_heartbeats() -> list[Heartbeat]:
    """Return those of the calls that this process supervises. On a cluster, other processes do that."""
    return [heartbeat for supervisor in list(_supervisors.values()) if (heartbeat := supervisor.heartbeat)]


def interrupt_supervisors(threads: Iterable[threading.Thread]) -> None:
    """Interrupt the children of some threads. Running calls raise `Killed` with the reason "interrupted"."""
    for thread in threads:
        if supervisor := _supervisors.get(thread):
            supervisor.kill()


def close_supervisors(threads: Iterable[threading.Thread]) -> None:
    """Stop the children of some threads, which must not be in a call."""
    for thread in threads:
        if supervisor := _supervisors.pop(thread, None):
            supervisor.close()


def _forward_replies(stream: Any, replies: queue.SimpleQueue[Any]) -> None:
    """Put the child's messages on a queue, followed by None when it exits."""
    try:
        while True:
            replies.put(pickle.load(stream))
    except Exception:
        replies.put(None)
    finally:
        stream.close()


def _kill_group(process: subprocess.Popen[bytes]) -> None:
    with contextlib.suppress(OSError, psutil.Error):
        if os.name == "posix":
            os.killpg(process.pid, signal.SIGKILL)
        else:
            _kill_tree(process)
    with contextlib.suppress(OSError):
        if process.stdin is not None:
            process.stdin.close()
    process.wait()


def _kill_tree(process: subprocess.Popen[bytes]) -> None:
    """Kill a process and its descendants, such as Tesseract. Windows cannot kill a process group."""
    try:
        descendants = psutil.Process(process.pid).children(recursive=True)
    finally:
        process.kill()
    for descendant in descendants:
        with contextlib.suppress(psutil.Error):
            descendant.kill()


def _exit_cause(code: int | None) -> str:
    if code is None:
        return "an unknown cause"
    if code < 0:
        with contextlib.suppress(ValueError):
            return f"signal {signal.Signals(-code).name}"
    return f"exit code {code}"
