"""The layout stage, for council papers."""

from __future__ import annotations

from agendaparse.document import Document, DocumentLayout
from agendaparse.layout import lay_out
from agendaparse.roles.conversions import MEETING_WORDING


def lay_out_pack(document: Document) -> DocumentLayout:
    """Lay out a document, with the wording of meetings as evidence where it has no positions."""
    return lay_out(document, MEETING_WORDING)
