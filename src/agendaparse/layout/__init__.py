"""From what is drawn on pages to text in reading order: furniture out, lines, blocks, headings and tables in.

This room knows how documents are set, not what a meeting is.
"""

from agendaparse.layout.stages import lay_out
from agendaparse.layout.tables.second import TableReader, reread

__all__ = ["TableReader", "lay_out", "reread"]
