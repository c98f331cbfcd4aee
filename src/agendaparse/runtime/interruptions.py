"""Distinguish an exception that interrupts the parse from a failure of the code that was running.

A bug or a damaged page should cost only its own records, so some `except` clauses are broad. But a task queue stops a
job by raising an ordinary exception in the middle of that code, from a signal handler or from another thread.
"""

import sys
from collections.abc import Iterator
from contextlib import suppress
from itertools import dropwhile, pairwise
from traceback import walk_tb
from types import BuiltinFunctionType, FrameType, ModuleType, TracebackType

LIBRARIES = frozenset(
    """camelot cssselect2 cv2 ftfy lxml markdown_it numpy pandas pdfminer pdfplumber pikepdf PIL pydantic
    pydantic_core pypdfium2 regex snowballstemmer tinycss2 webencodings""".split()
)
"""The packages that a parse imports, which a test compares with the source. What they use is found in a traceback."""


def reraise_interruption(error: BaseException) -> None:
    """Raise a caught exception again if it is a timeout or the caller's. Call this first in a broad `except` clause.

    That includes a clause for `OSError`, of which `TimeoutError` is a subclass.
    """
    if isinstance(error, TimeoutError) or not _has_own_class(error) or is_from_signal_handler(error):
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


def _has_own_class(error: BaseException) -> bool:
    """Whether an exception's class is Python's, ours, a library's, or that of a package which a library was using."""
    package = _package_of(type(error).__module__)
    if package == "agendaparse" or package in LIBRARIES or package in sys.stdlib_module_names:
        return True
    in_library = dropwhile(lambda frame: _package_running(frame) not in LIBRARIES, _frames_of(error))
    return any(package == _package_running(frame) or package in _packages_imported(frame) for frame in in_library)


def _package_running(frame: FrameType) -> str:
    return _package_of(frame.f_globals.get("__name__"))


def _packages_imported(frame: FrameType) -> Iterator[str]:
    """The packages of the modules, classes and functions that a frame can name. Compiled code has no frame itself."""
    for value in (*frame.f_globals.values(), *frame.f_locals.values()):
        if issubclass(type(value), ModuleType):
            yield _package_of(value.__name__)
        elif issubclass(type(value), type | BuiltinFunctionType):
            yield _package_of(value.__module__)


def _package_of(module: object) -> str:
    return str(module).partition(".")[0]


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
