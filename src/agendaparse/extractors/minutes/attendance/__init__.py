"""Who attended a meeting, who sent apologies and who chaired it."""

from agendaparse.extractors.minutes.attendance.label import label_attendance
from agendaparse.extractors.minutes.attendance.roster import Attendee, Roster

__all__ = ["Attendee", "Roster", "label_attendance"]
