"""Make `os.fork` wait until the other threads that parse are at a safe point.

A forked child has only the thread that forked. A lock that another thread held is never released there, and whatever it
was changing stays half changed. That includes PDFium's state and Python's own lock on a module that is being imported.
"""

from __future__ import annotations

import os
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager

MAX_FORK_DELAY_SECONDS = 5.0  # a busy thread may itself be waiting for the fork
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
    end = time.monotonic() + MAX_FORK_DELAY_SECONDS
    while _busy_threads - _forking_threads and time.monotonic() < end:
        time.sleep(POLL_SECONDS)


def _after_fork_in_parent() -> None:
    _forking_threads.discard(threading.get_ident())


def _after_fork_in_child() -> None:
    _forking_threads.clear()
    _busy_threads.clear()


if hasattr(os, "register_at_fork"):
    os.register_at_fork(before=_before_fork, after_in_parent=_after_fork_in_parent, after_in_child=_after_fork_in_child)
