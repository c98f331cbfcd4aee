"""A `cached_property` for work that is long enough to reach a checkpoint.

In Python 3.11, all instances share the lock of a `functools.cached_property`. Threads would wait for each other's
papers, and a child that is forked at the checkpoint would wait for ever. Python 3.12 removed the lock.
"""

import functools
from collections.abc import Callable
from contextlib import nullcontext
from typing import Any, TypeVar

T = TypeVar("T")


def cached_property(method: Callable[[Any], T]) -> functools.cached_property[T]:
    """Like `functools.cached_property`, without a lock."""
    descriptor = functools.cached_property(method)
    vars(descriptor)["lock"] = nullcontext()
    return descriptor
