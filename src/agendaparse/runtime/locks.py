"""A lock for something that the whole process shares."""

import os
import threading
from collections.abc import Iterator
from contextlib import contextmanager

from agendaparse.runtime.deadline import WAIT_SECONDS, checkpoint
from agendaparse.runtime.forks import delaying_forks


class ProcessLock:
    """A re-entrant lock that is free in a forked child. Waiting for it counts towards the time limit."""

    def __init__(self) -> None:
        """Create the lock, which lives as long as the process."""
        self._reset()
        if hasattr(os, "register_at_fork"):
            os.register_at_fork(after_in_child=self._reset)

    def _reset(self) -> None:
        self._lock = threading.RLock()

    def is_held_here(self) -> bool:
        """Whether this thread holds the lock."""
        return bool(self._lock._is_owned())  # type: ignore[attr-defined]  # `locked` does not say by which thread

    @contextmanager
    def held(self) -> Iterator[None]:
        """Hold the lock for a block."""
        lock = self._lock
        with delaying_forks():
            try:  # a signal handler may raise just after `acquire` has succeeded
                while not lock.acquire(timeout=WAIT_SECONDS):
                    checkpoint()
                yield
            finally:
                try:  # noqa: SIM105  # a signal handler could also raise inside `suppress`, before the release
                    lock.release()
                except RuntimeError:  # the wait was interrupted
                    pass
