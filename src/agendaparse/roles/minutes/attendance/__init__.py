"""Who attended a meeting, who sent apologies and who chaired it."""

from agendaparse.roles.minutes.attendance.label import label_attendance
from agendaparse.roles.minutes.attendance.roster import Attendee, Roster

__all__ = ["Attendee", "Roster", "label_attendance"]
