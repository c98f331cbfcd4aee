"""Wait for something that another process does."""

import time
from collections.abc import Callable

MAX_POLLS = 6000  # only so that a broken test ends


def wait_for(done: Callable[[], bool]) -> None:
    """Poll a condition until it is true."""
    for _ in range(MAX_POLLS):
        if done():
            return
        time.sleep(0.01)
    raise AssertionError("the condition never became true")
