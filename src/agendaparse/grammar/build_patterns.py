"""Precompile every pattern of the package: `python -m agendaparse.grammar.build_patterns`.

The build runs this. After patterns are edited in a checkout, running it again only makes start-up faster.
"""

import gc
import importlib
import pkgutil
from contextlib import suppress
from pathlib import Path

from agendaparse.grammar import lazy_regex, precompiled


def build_patterns(path: Path = precompiled.PATH) -> None:
    """Import every module, and store the program of each pattern that they define."""
    for module in pkgutil.walk_packages([str(Path(__file__).parents[1])], "agendaparse."):
        if not module.name.endswith("__main__"):
            with suppress(Exception):  # a module that needs an extra compiles its patterns on first use
                importlib.import_module(module.name)
    precompiled.write(
        {candidate.key for candidate in gc.get_objects() if type(candidate) is lazy_regex.LazyPattern}, path
    )


if __name__ == "__main__":
    build_patterns()
