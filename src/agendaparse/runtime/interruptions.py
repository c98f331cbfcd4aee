"""Distinguish an exception that interrupts the parse from a failure of the code that was running.

A bug or a damaged page should cost only its own records, so some `except` clauses are broad. But a task queue stops a
job by raising an ordinary exception in the middle of that code, from a signal handler or from another thread.
"""

from __future__ import annotations

import sys
from contextlib import suppress
from itertools import pairwise
from traceback import walk_tb
from types import FrameType, TracebackType

# The packages whose exception classes a parse can raise by itself.
_OWN_PACKAGES = sys.stdlib_module_names | {
    "agendaparse", "camelot", "cryptography", "cv2", "lxml", "markdown_it", "numpy", "pandas", "pdfminer", "pdfplumber",
    "pikepdf", "PIL", "playa", "pydantic", "pydantic_core", "pypdfium2", "regex",
}  # fmt: skip


def reraise_interruption(error: BaseException) -> None:
    """Raise a caught exception again if it is a timeout or the caller's. Call this first in a broad `except` clause.

    That includes a clause for `OSError`, of which `TimeoutError` is a subclass.
    """
    is_foreign = type(error).__module__.partition(".")[0] not in _OWN_PACKAGES
    if is_foreign or isinstance(error, TimeoutError) or is_from_signal_handler(error):
        raise error
    if (wrapped := _wrapped_by(error)) is not None:
        reraise_interruption(wrapped)


class suppress_failures(suppress):
    """Like `contextlib.suppress`, but let an interruption through."""

    def __exit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> bool:
        """Return whether the exception is suppressed."""
        if error is not None:
            reraise_interruption(error)
        return super().__exit__(kind, error, trace)


def is_from_signal_handler(error: BaseException) -> bool:
    """Whether a signal handler raised an exception. Python passes a handler the frame that it interrupts."""
    return any(_has_argument(inner, outer) for outer, inner in pairwise(_frames_of(error)))


def _has_argument(frame: FrameType, argument: object) -> bool:
    for value in list(frame.f_locals.values()):
        candidates = value if isinstance(value, tuple) else (value,)  # `*args` is a tuple
        if any(candidate is argument for candidate in candidates):
            return True
    return False


def _wrapped_by(error: BaseException) -> BaseException | None:
    """The exception that a library replaced by `error`, but not one that the caller was handling before the parse."""
    context = error.__context__
    if context is None or context.__traceback__ is None:
        return None
    return context if context.__traceback__.tb_frame in _frames_of(error) else None


def _frames_of(error: BaseException) -> list[FrameType]:
    return [frame for frame, _ in walk_tb(error.__traceback__)]
