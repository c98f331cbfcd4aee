"""The context in which a stage cites a document and collects its diagnostics."""

from __future__ import annotations

from agendaparse.document import DocumentLayout
from agendaparse.extractors.common.context import Context
from agendaparse.extractors.common.line_citations import LineIndex


def context_of(layout: DocumentLayout) -> Context:
    """A context that cites the pages of a layout."""
    printed = {page.number: page.printed_number for page in layout.pages if page.printed_number is not None}
    source = layout.source
    line_index = LineIndex(layout) if source.has_source_lines or source.has_block_numbers else None
    return Context(printed, source.properties, paged=layout.paged, measured=source.measured, line_index=line_index)
