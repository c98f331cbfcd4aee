"""The structure of an agenda: its items, their descriptions and the headings of its parts."""

from agendaparse.roles.agenda.label import Agenda, read_agenda
from agendaparse.roles.agenda.listing import ListedItem

__all__ = ["Agenda", "ListedItem", "read_agenda"]
