"""Threads and programs that work for a parse, and end when it does."""

import os
import shutil
import subprocess
import tempfile
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from concurrent.futures import Future, ThreadPoolExecutor, wait
from contextlib import AbstractContextManager, contextmanager, suppress
from copy import copy
from pathlib import Path

from agendaparse.runtime.collector import resume_collector
from agendaparse.runtime.deadline import WAIT_SECONDS, checkpoint, current_deadline, working_until


class WorkerPool(AbstractContextManager["WorkerPool"]):
    """A thread pool with the deadline of the thread that creates it. Leaving its block stops unfinished work."""

    def __init__(self, threads: int, name: str) -> None:
        """Create a pool of at most `threads` threads, whose names start with `name`."""
        self._deadline = copy(current_deadline())
        self._executor = ThreadPoolExecutor(threads, thread_name_prefix=name)

    def submit[T](self, function: Callable[..., T], *arguments: object) -> Future[T]:
        """Schedule a call."""

        def work() -> T:
            with working_until(self._deadline):
                return function(*arguments)

        return self._executor.submit(work)

    def __exit__(self, *exception: object) -> None:
        """Stop the threads and wait for them."""
        self._deadline.expire()
        self._executor.shutdown(cancel_futures=True)


def result_of[T](future: Future[T]) -> T:
    """Wait for a result, within the time limit."""
    while not wait([future], WAIT_SECONDS).done:
        checkpoint()
    return future.result()


def run_program(
    command: Sequence[str], max_seconds: float, variables: Mapping[str, str]
) -> subprocess.CompletedProcess[bytes]:
    """Run a program with additional environment variables, and capture its output. Any exception kills it.

    Raises:
        OSError: The program does not start.
        subprocess.TimeoutExpired: It ran for more than `max_seconds`.
        ParseTimeoutError: The parse has reached its own time limit.
    """
    checkpoint()
    resume_collector()  # the caller's other threads should not go without it for this long
    end = time.monotonic() + max_seconds
    with subprocess.Popen(
        command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.PIPE, env=os.environ | variables
    ) as process:
        try:
            while time.monotonic() < end:
                with suppress(subprocess.TimeoutExpired):
                    output, errors = process.communicate(timeout=WAIT_SECONDS)
                    return subprocess.CompletedProcess(command, process.returncode, output, errors)
                checkpoint()
            raise subprocess.TimeoutExpired(command, max_seconds)
        finally:
            process.kill()


@contextmanager
def temporary_folder(prefix: str) -> Iterator[Path]:
    """A folder for a program's files. A `TemporaryDirectory` would be deleted as soon as a forked child exits."""
    folder = tempfile.mkdtemp(prefix=prefix)
    try:
        yield Path(folder)
    finally:
        shutil.rmtree(folder, ignore_errors=True)
