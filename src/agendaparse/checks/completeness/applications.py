"""Check that a report on applications gives each of them, with its site."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from agendaparse.checks.completeness.findings import lost_fields, missing_fields
from agendaparse.grammar.applications.labels import OTHER_BUSINESS, REGULATORY_BODY, Field, decides_permission, field_of
from agendaparse.grammar.applications.references import find_references
from agendaparse.grammar.applications.subjects import is_address
from agendaparse.models import Diagnostic, Report


def check_applications(report: Report, lines: Sequence[str]) -> Iterator[Diagnostic]:
    """Report a planning report that gives no application, fewer than it prints, or one without a site."""
    if not report.applications:
        if not OTHER_BUSINESS.match(report.title or ""):
            yield from lost_fields("report", {"the application": next(_evidence(report), None)}, report.where)
        return
    for application in report.applications:
        yield from missing_fields("application", {"site": application.site}, application.where)
    sites = list(filter(is_address, _values("site", lines)))
    found = len(report.applications)
    if min(len(sites), len(_values("proposal", lines))) > found:  # a history has many proposals for one site
        yield from lost_fields("report", {"another application": sites[found]}, report.where)


def _evidence(report: Report) -> Iterator[str]:
    """The texts which show that a report is on an application."""
    yield from (advice.text for advice in report.recommendations if decides_permission(advice.text))
    for label, value in report.header.items():
        if field_of(label) in ("applicant", "site") and REGULATORY_BODY.search(report.committee or ""):
            yield f"{label}: {value}"
    for text in filter(None, (report.title, report.reference)):
        yield from (number.text for number in find_references(text) if number.is_planning)


def _values(field: Field, lines: Sequence[str]) -> list[str]:
    """The different values beside the labels of a field, in printed order."""
    pairs = (line.replace("\t", ":").partition(":") for line in lines)
    values = (value.strip(": ") for label, _, value in pairs if field_of(label) == field)
    return list(dict.fromkeys(filter(None, values)))
