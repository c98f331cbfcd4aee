"""Planning and licensing applications in a minute or in a report."""

from agendaparse.roles.applications.drafts import ApplicationText
from agendaparse.roles.applications.minutes import Body, body_of, label_applications
from agendaparse.roles.applications.reports import label_report_applications

__all__ = ["ApplicationText", "Body", "body_of", "label_applications", "label_report_applications"]
