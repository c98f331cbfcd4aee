"""`regex`, but that a pattern is compiled when it is first asked, and then kept beside Python's own compiled modules.

To compile all patterns takes longer than to read most documents, and no document needs half of them. So modules import
this as `regex`.
"""

from __future__ import annotations

import os
import pickle
import sys
from collections.abc import Iterable
from contextlib import suppress
from functools import cache, cached_property
from importlib.util import cache_from_source
from pathlib import Path
from typing import Any, cast

import regex
from regex import (
    DOTALL,
    IGNORECASE,
    MULTILINE,
    VERBOSE,
    VERSION0,
    I,
    Match,
    Pattern,
    S,
    escape,
    findall,
    finditer,
    fullmatch,
    match,
    search,
    split,
    sub,
)

__all__ = [
    "DOTALL", "IGNORECASE", "MULTILINE", "VERBOSE", "VERSION0", "I", "Match", "Pattern", "S",
    "any_of", "compile", "either", "escape", "findall", "finditer", "fullmatch", "match", "search", "split", "sub",
]  # fmt: skip


_made: dict[tuple[str, int], bytes] = {}
"""What was compiled here and is not yet kept, as `regex` pickles it: by pattern and flags."""


class LazyPattern:
    """Behaves as the compiled pattern does."""

    def __init__(self, pattern: str, flags: int) -> None:
        """Keep what is to be compiled."""
        self.pattern = pattern
        self._flags = flags

    @cached_property
    def _compiled(self) -> Any:
        key = self.pattern, self._flags
        if key in _kept():
            return pickle.loads(_kept()[key])
        made = regex.compile(*key)
        _made[key] = pickle.dumps(made)
        return made

    def __getattr__(self, name: str) -> Any:
        """What the compiled pattern has by this name; kept, so that the next time costs nothing."""
        found = getattr(self._compiled, name)
        setattr(self, name, found)
        return found


def either(*forms: str) -> Pattern[str]:
    """One pattern of several, case aside."""
    return compile("|".join(forms), IGNORECASE)


def any_of(words: Iterable[str]) -> str:
    """Write a pattern for any of some words, the longest first; a space in them is any white space."""
    ordered = sorted(words, key=len, reverse=True)
    return "|".join(regex.escape(word, literal_spaces=True).replace(" ", r"\s+") for word in ordered)


def compile(pattern: str, flags: int = 0) -> Pattern[str]:
    """The pattern, to be compiled when it is first asked."""
    return cast("Pattern[str]", LazyPattern(pattern, flags))


def keep() -> None:
    """Keep what has been compiled for the next process, where Python may keep compiled modules too."""
    if not _made or sys.dont_write_bytecode:
        return
    known = _read() | _made  # others may have kept theirs since
    _made.clear()
    place = _place()
    draft = place.with_name(f"{place.name}.{os.getpid()}")
    with suppress(OSError):
        place.parent.mkdir(parents=True, exist_ok=True)
        draft.write_bytes(pickle.dumps((regex.__version__, known)))
        draft.replace(place)


def _place() -> Path:
    return Path(cache_from_source(__file__)).with_suffix(".patterns")


def _read() -> dict[tuple[str, int], bytes]:
    try:
        version, known = pickle.loads(_place().read_bytes())
    except Exception:  # there is none yet, or it is damaged
        return {}
    return known if version == regex.__version__ else {}


_kept = cache(_read)
