"""Tell callers about a mistake that does not stop their call."""

from __future__ import annotations

import inspect
import warnings

from agendaparse.errors import AgendaParseWarning


def warn_caller(message: str) -> None:
    """Issue an `AgendaParseWarning` at the line that called the library. A command prints it on standard error."""
    frame = inspect.currentframe()
    level = 1
    while frame is not None and frame.f_globals.get("__name__", "").startswith("agendaparse."):
        frame = frame.f_back
        level += 1
    warnings.warn(AgendaParseWarning(message), stacklevel=level)


def is_users_call() -> bool:
    """Whether the function that asks was called from outside the library, directly or through `checks_types`."""
    frame = inspect.currentframe()
    asking = frame.f_back if frame else None
    frame = asking.f_back if asking else None
    while frame is not None and frame.f_globals.get("__name__") == "agendaparse.runtime.arguments":
        frame = frame.f_back
    return frame is None or not frame.f_globals.get("__name__", "").startswith("agendaparse.")
