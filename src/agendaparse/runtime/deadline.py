"""The time limit of a parse. It is cooperative, so it works in any thread: long loops and waits call `checkpoint`."""

import math
import time
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass

from agendaparse.errors import ParseTimeoutError, UsageError
from agendaparse.runtime.forks import allow_fork, delaying_forks

WAIT_SECONDS = 0.05  # between the checkpoints of a thread that waits for a lock, a program or another thread


@dataclass(slots=True)
class Deadline:
    """A time limit in `seconds`, and its `end` on the monotonic clock."""

    seconds: float = math.inf
    end: float = math.inf

    @classmethod
    def after(cls, seconds: float | None) -> Deadline:
        """Start a time limit now. None means no limit.

        Raises:
            UsageError: The number is negative or NaN.
        """
        if seconds is None:
            return cls()
        if seconds < 0 or math.isnan(seconds):
            raise UsageError(f"The timeout cannot be {seconds}.", remedy="Give seconds, or None for no limit.")
        return cls(float(seconds), time.monotonic() + float(seconds))

    def expire(self) -> None:
        """Stop the threads that work under this deadline, each at its next checkpoint."""
        self.end = -math.inf


_CURRENT: ContextVar[Deadline | None] = ContextVar("deadline", default=None)


def current_deadline() -> Deadline:
    """The deadline of this thread."""
    return _CURRENT.get() or Deadline()


@contextmanager
def working_until(deadline: Deadline) -> Iterator[None]:
    """Run a block whose checkpoints enforce a deadline. Other threads can fork only at those checkpoints."""
    previous = _CURRENT.get()
    try:
        _CURRENT.set(deadline)
        with delaying_forks():
            checkpoint()
            yield
    finally:
        _CURRENT.set(previous)


def checkpoint() -> None:
    """Mark a point at which the work can safely stop, or pause for a fork.

    Raises:
        ParseTimeoutError: The deadline has passed.
    """
    allow_fork()
    deadline = _CURRENT.get()
    if deadline is not None and time.monotonic() >= deadline.end:
        raise ParseTimeoutError.after(deadline.seconds)
