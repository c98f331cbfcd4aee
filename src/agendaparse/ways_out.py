"""The ways out that results offer by methods of their own.

A way is found by its name when somebody goes it, so that results import no room to their right.
"""

from __future__ import annotations

from collections.abc import Callable
from importlib import import_module
from typing import Any, Final

_WAYS: Final = {
    "notebook": ("agendaparse.display.notebook", "to_html"),
    "archived": ("agendaparse.display.archived", "to_html"),
    "review": ("agendaparse.display.review.cited", "review_cited"),
    "frame": ("agendaparse.exporters.frames", "rag_frame"),
    "markdown": ("agendaparse.exporters.markdown", "to_markdown"),
    "chunks": ("agendaparse.text.chunks", "chunks_of"),
}


def way_out(name: str) -> Callable[..., Any]:
    """The function that takes a result out that way."""
    room, function = _WAYS[name]
    found: Callable[..., Any] = getattr(import_module(room), function)
    return found
