"""The functions behind methods such as `to_markdown`.

Exporters import the models, so the models cannot import the exporters. They look the function up here when the method
is called, which also keeps `import agendaparse.models` quick.
"""

from collections.abc import Callable
from importlib import import_module
from typing import Any, Final

_FUNCTIONS: Final = {
    "view": ("agendaparse.display.results", "view_of"),
    "list_view": ("agendaparse.display.results", "list_view"),
    "plain": ("agendaparse.display.plain", "to_text"),
    "list_frame": ("agendaparse.tabular.list_frames", "list_frame"),
    "context_of_pack": ("agendaparse.tabular.meeting_context", "context_of_pack"),
    "plot": ("agendaparse.display.plots", "plot_rag_bars"),
    "bundle": ("agendaparse.display.bundle", "mime_bundle"),
    "page": ("agendaparse.display.page", "to_page"),
    "page_view": ("agendaparse.display.page", "page_view"),
    "cut_text": ("agendaparse.display.bundle", "cut_text"),
    "pack_frame": ("agendaparse.tabular.pack_frames", "pack_frame"),
    "linked_frame": ("agendaparse.archive.pack_methods", "linked_frame"),
    "markdown": ("agendaparse.exporters.markdown", "to_markdown"),
    "papers_for": ("agendaparse.matching.meeting_papers", "papers_for"),
    "with_current_flags": ("agendaparse.matching.upgrade", "with_current_flags"),
    "upgrade": ("agendaparse.matching.upgrade", "upgrade"),
    "with_corrected_text": ("agendaparse.corrections.stored", "with_corrected_text"),
    "interests": ("agendaparse.matching.interests", "link_declarations"),
    "renew_origins": ("agendaparse.models.context.origins", "renew_origins"),
    "wording_source": ("agendaparse.matching.substantive", "wording_source"),
    "chunks": ("agendaparse.exporters.full_text.chunks", "chunks_of"),
    "minute_notes": ("agendaparse.exporters.full_text.passages", "notes_by_minute"),
    "figures": ("agendaparse.archive.pack_methods", "figures"),
    "search": ("agendaparse.archive.pack_methods", "search"),
    "export": ("agendaparse.archive.pack_methods", "export"),
}


def deferred(name: str) -> Callable[..., Any]:
    """Import and return the function that is registered under a name."""
    module, function = _FUNCTIONS[name]
    found: Callable[..., Any] = getattr(import_module(module), function)
    return found
