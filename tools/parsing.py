"""Parse a document that was built or changed in memory."""

from agendaparse.api import parse_layout
from agendaparse.document import Document
from agendaparse.models import AgendaPack
from agendaparse.pipeline.layout import lay_out_pack


def parse_document(document: Document) -> AgendaPack:
    """Lay out and parse a document that has been read."""
    return parse_layout(lay_out_pack(document))
