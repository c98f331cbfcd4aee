"""The structure of a front sheet: the meeting it announces, the membership and the agenda."""

from agendaparse.roles.front.label import FrontSheet, label_agenda, label_front_sheet

__all__ = ["FrontSheet", "label_agenda", "label_front_sheet"]
