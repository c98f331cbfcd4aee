"""Empty the caches that hold text from papers.

The rules memoise their answers about a line, because several stages ask the same question. By convention, a cache with
a size limit (`lru_cache`) depends on the input, and one without (`cache`) holds only the library's own data.
"""

import sys
from collections.abc import Callable
from functools import lru_cache

PARAGRAPH_CACHE_SIZE = 16_384
"""For a costly rule that several passes apply to every paragraph. If a paper has more, each pass misses every time."""

_CACHE_TYPE = type(lru_cache(len))
_PARSING = "document extractors grammar layout matching models pipeline readers split"
_DISPLAYING = "display inspection tabular archive.linking archive.identities archive.query archive.writing"
_MODULES = tuple(f"agendaparse.{name}" for name in f"{_PARSING} {_DISPLAYING}".split())

_inner_caches: list[Callable[[], None]] = []


def register_cache(clear: Callable[[], None]) -> None:
    """Add a cache that is not a global of its module, and so would not be found."""
    _inner_caches.append(clear)


def clear_caches() -> None:
    """Forget the lines and names that earlier parses, displays and frames left in the library's caches.

    The caches have a fixed number of entries and make later parses a little faster. Call this after a confidential
    paper. It is safe while another thread parses.
    """
    for clear in _inner_caches:
        clear()
    for name, module in sys.modules.copy().items():
        if name.startswith(_MODULES):
            for value in vars(module).copy().values():
                if type(value) is _CACHE_TYPE and value.cache_info().maxsize is not None:
                    value.cache_clear()
