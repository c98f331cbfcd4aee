"""The items of an agenda, their descriptions and the headings of its parts.

The blocks and tables of a front sheet go in, and `AgendaItem` models come out of `records`. Start at `label`.
"""

from agendaparse.extractors.agenda.label import Agenda, read_agenda
from agendaparse.extractors.agenda.listing import ListedItem

__all__ = ["Agenda", "ListedItem", "read_agenda"]
