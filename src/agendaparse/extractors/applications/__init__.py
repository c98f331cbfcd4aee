"""Planning and licensing applications.

A labelled minute item or report goes in, and `Application` models come out of `records`. Start at `minutes`, for
which `entries` cuts a list and `drafts` reads each entry, or at `reports`, for which `opening` reads the details.
`agendas` reads an agenda item with the rules for minutes.
"""

from agendaparse.extractors.applications.annex import annexed_schedules, refers_to_annex
from agendaparse.extractors.applications.drafts import ApplicationText
from agendaparse.extractors.applications.minutes import BodyPowers, label_applications, powers_of
from agendaparse.extractors.applications.reports import label_report_applications

__all__ = [
    "ApplicationText",
    "BodyPowers",
    "annexed_schedules",
    "label_applications",
    "label_report_applications",
    "powers_of",
    "refers_to_annex",
]
