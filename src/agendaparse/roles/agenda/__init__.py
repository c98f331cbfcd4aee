"""The lines of an agenda and what each of them is."""

from agendaparse.roles.agenda.entries import DESCRIPTION, EXCLUSION, ITEM, PART, SUB_ITEM
from agendaparse.roles.agenda.lines import Agenda, read_agenda
from agendaparse.roles.agenda.listing import ListedItem

__all__ = ["DESCRIPTION", "EXCLUSION", "ITEM", "PART", "SUB_ITEM", "Agenda", "ListedItem", "read_agenda"]
