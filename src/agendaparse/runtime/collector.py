"""Pause the cycle collector, which would repeatedly scan the many small objects of a parse.

They have no cycles, so reference counting still frees them.
"""

import gc
import os
from collections.abc import Iterator
from contextlib import contextmanager

_is_paused = False  # by this module, as opposed to the caller


@contextmanager
def collector_paused() -> Iterator[None]:
    """Pause the collector until this block ends in any thread, so that overlapping parses cannot keep it off."""
    global _is_paused
    try:
        if gc.isenabled():
            try:
                gc.disable()
            finally:  # even if a signal handler raises here
                _is_paused = True
        yield
    finally:
        resume_collector()


def resume_collector() -> None:
    """End the pause, if there is one."""
    global _is_paused
    if _is_paused:
        _is_paused = False
        gc.enable()


if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=resume_collector)
