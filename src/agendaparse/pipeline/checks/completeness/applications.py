"""Check that a report on applications gives each of them, with its site."""

from collections.abc import Iterator, Sequence
from itertools import pairwise, takewhile

from agendaparse.grammar.applications.labels import OTHER_BUSINESS, REGULATORY_BODY, Field, decides_permission, field_of
from agendaparse.grammar.applications.references import find_references
from agendaparse.grammar.applications.subjects import is_address, starts_proposal
from agendaparse.models import AgendaPack, Diagnostic, Report
from agendaparse.pipeline.checks.completeness.findings import lost_fields, missing_fields
from agendaparse.pipeline.checks.completeness.printed import lines_of

FORM_LINES = 4  # from an application's number, in which its site and proposal are looked for
MAX_NUMBER_CHARS = 45  # of a line with only a number and its label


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


def check_forms(pack: AgendaPack) -> Iterator[Diagnostic]:
    """Report an application that opens an unrecognised paper, or whose report was joined to the one before."""
    known = {application.reference for report in pack.reports for application in report.applications}
    for paper in pack.sections:
        if paper.kind == "other":
            # Layout may take the number for the label of the next line.
            lines = [text for block in paper.blocks[:FORM_LINES] for text in filter(None, (block.label, block.text))]
        elif paper.kind == "report" and known:
            lines = _between_recommendations(list(lines_of(paper.blocks)))
        else:
            continue
        lost = (number for number in _described_numbers(lines) if number not in known)
        yield from lost_fields("paper", {"an application": next(lost, None)}, paper.where)


def _between_recommendations(lines: list[str]) -> list[str]:
    """The lines that may start a second report. The earlier cases in a site's history get no recommendation."""
    advice = [at for at, line in enumerate(lines) if line.lower().startswith("recommendation")]
    between = (lines[start:end] for start, end in pairwise(advice))
    return [line for part in between for line in takewhile(lambda text: not text.lower().endswith("history"), part)]


def _described_numbers(lines: Sequence[str]) -> Iterator[str]:
    """The numbers on a short line of their own, above an address and a description of works."""
    for at, line in enumerate(lines):
        if len(line) > MAX_NUMBER_CHARS:
            continue
        for number in find_references(line)[:1]:
            below = [text.rpartition(": ")[2] for text in lines[at + 1 : at + FORM_LINES]]
            if any(map(is_address, below)) and any(map(starts_proposal, below)):
                yield number.text
