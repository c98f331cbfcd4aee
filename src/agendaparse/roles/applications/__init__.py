"""Planning and licensing applications in a minute or in a report."""

from agendaparse.roles.applications.annex import annexed_schedules, refers_to_annex
from agendaparse.roles.applications.drafts import ApplicationText
from agendaparse.roles.applications.minutes import Body, body_of, label_applications
from agendaparse.roles.applications.reports import label_report_applications

__all__ = [
    "ApplicationText",
    "Body",
    "annexed_schedules",
    "body_of",
    "label_applications",
    "label_report_applications",
    "refers_to_annex",
]
