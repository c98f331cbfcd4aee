"""The meeting that a front sheet announces: its council, committee, date, venue and contacts.

The papers of a front sheet go in, and a `Meeting` comes out of `records`. Start at `label`, which also has the agenda
and the membership labelled.
"""

from agendaparse.extractors.meeting.label import FrontSheet, label_front_sheet, with_supplements

__all__ = ["FrontSheet", "label_front_sheet", "with_supplements"]
