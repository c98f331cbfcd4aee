"""Planning and licensing applications in a minute or in a report."""

from agendaparse.roles.applications.annex import annexed_schedules, refers_to_annex
from agendaparse.roles.applications.drafts import ApplicationText
from agendaparse.roles.applications.minutes import BodyPowers, label_applications, powers_of
from agendaparse.roles.applications.reports import label_report_applications

__all__ = [
    "ApplicationText",
    "BodyPowers",
    "annexed_schedules",
    "label_applications",
    "label_report_applications",
    "powers_of",
    "refers_to_annex",
]
