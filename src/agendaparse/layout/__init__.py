"""Turn what is drawn on pages into furniture, blocks and tables in reading order. Start at `stages.lay_out`.

This package knows how documents are typeset, and nothing about meetings. Its tolerances are in `tolerances`.
"""

from agendaparse.layout.stages import lay_out
from agendaparse.layout.tables.second_reader import TableReader, reread

__all__ = ["TableReader", "lay_out", "reread"]
