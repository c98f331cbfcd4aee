"""Tables that are tagged or drawn: their cells on each page, and their parts joined across pages."""

from agendaparse.layout.tables.cells import FoundTable, without
from agendaparse.layout.tables.columns import is_numeric
from agendaparse.layout.tables.cut_rows import join_cut_rows
from agendaparse.layout.tables.grid import GridCache
from agendaparse.layout.tables.marks import with_marks
from agendaparse.layout.tables.ruled import find_ruled_tables
from agendaparse.layout.tables.stitch import stitch
from agendaparse.layout.tables.tagged import TaggedTables

__all__ = [
    "FoundTable",
    "GridCache",
    "TaggedTables",
    "find_ruled_tables",
    "is_numeric",
    "join_cut_rows",
    "stitch",
    "with_marks",
    "without",
]
