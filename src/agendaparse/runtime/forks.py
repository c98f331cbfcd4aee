"""Make `os.fork` wait until the other threads that parse are at a safe point.

A forked child has only the thread that forked. A lock that another thread held is never released there, and whatever it
was changing stays half changed. That includes PDFium's state and Python's own lock on a module that is being imported.
"""

# Fork hooks run in reverse order, and ours must wait before the hooks of these two modules take their locks.
import concurrent.futures.thread  # noqa: F401
import logging  # noqa: F401
import os
import sys
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager

MAX_FORK_DELAY_SECONDS = 5.0  # a busy thread may itself be waiting for the fork
MAX_IMPORT_SECONDS = 60.0  # the first imports are slow on a busy machine, and the child could not finish them
POLL_SECONDS = 0.002

_busy_threads: set[int] = set()
_forking_threads: set[int] = set()


@contextmanager
def delaying_forks() -> Iterator[None]:
    """Make a fork in another thread wait for the end of this block, or for a call of `allow_fork` in it."""
    thread = threading.get_ident()
    if thread in _busy_threads:
        yield
        return
    try:
        _busy_threads.add(thread)
        allow_fork()
        yield
    finally:
        _busy_threads.discard(thread)


@contextmanager
def allowing_forks() -> Iterator[None]:
    """Suspend `delaying_forks`, for example while the caller's code runs."""
    thread = threading.get_ident()
    was_busy = thread in _busy_threads
    try:
        _busy_threads.discard(thread)
        yield
    finally:
        if was_busy:
            _busy_threads.add(thread)


def allow_fork() -> None:
    """If another thread is waiting to fork, pause until it has done so."""
    while _forking_threads:
        with allowing_forks():
            while _forking_threads:
                time.sleep(POLL_SECONDS)


def _before_fork() -> None:
    _forking_threads.add(threading.get_ident())
    start = time.monotonic()
    while others := _busy_threads - _forking_threads:
        limit = MAX_IMPORT_SECONDS if any(map(_is_importing, others)) else MAX_FORK_DELAY_SECONDS
        if time.monotonic() - start >= limit:
            return
        time.sleep(POLL_SECONDS)


def _is_importing(thread: int) -> bool:
    frame = sys._current_frames().get(thread)
    while frame is not None and not frame.f_code.co_filename.startswith("<frozen importlib"):
        frame = frame.f_back
    return frame is not None


def _after_fork_in_parent() -> None:
    _forking_threads.discard(threading.get_ident())


def _after_fork_in_child() -> None:
    _forking_threads.clear()
    _busy_threads.clear()


if hasattr(os, "register_at_fork"):
    os.register_at_fork(before=_before_fork, after_in_parent=_after_fork_in_parent, after_in_child=_after_fork_in_child)
