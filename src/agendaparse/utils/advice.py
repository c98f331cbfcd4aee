"""Tell callers about a mistake that does not stop their call."""

import inspect
import warnings

from agendaparse.errors import AgendaParseWarning

_OWN_MODULES = ("agendaparse.", "contextlib")  # which runs our context managers, also as decorators


def warn_caller(message: str) -> None:
    """Issue an `AgendaParseWarning` at the line that called the library. A command prints it on standard error."""
    frame = inspect.currentframe()
    level = 1
    while frame is not None and frame.f_globals.get("__name__", "").startswith(_OWN_MODULES):
        frame = frame.f_back
        level += 1
    warnings.warn(AgendaParseWarning(message), stacklevel=level)
