"""The entry point of the `agendaparse` script and of `python -m agendaparse`."""

import atexit
import gc
import os
import sys

ALLOCATIONS_PER_COLLECTION = 200_000  # more than the imports for one paper leave


def main() -> None:
    """Run the command. The cycle collector is set up first: scanning the imports is a third of a short paper's time."""
    gc.set_threshold(ALLOCATIONS_PER_COLLECTION)
    atexit.register(gc.freeze)  # the operating system frees the memory

    from agendaparse.cli import run

    run()


if __name__ == "__main__":
    if sys.path[0] == os.getcwd() and not sys.flags.safe_path:
        del sys.path[0]  # a `random.py` among the user's papers must not replace the standard module
    main()
