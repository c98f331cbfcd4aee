"""The views of a report and of its recommendations."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import groupby

from agendaparse.display.business import recommendation_outline
from agendaparse.display.printed_lines import PrintedBlock, blocks_at, split_lines
from agendaparse.display.record_tables import applications_table, coloured_tables
from agendaparse.display.view import (
    MAX_ROWS,
    Content,
    DisplayPart,
    Entry,
    Heading,
    Line,
    Outline,
    OutlineLine,
    labelled,
    not_shown,
    section,
    shortened,
)
from agendaparse.display.wording import cited, contact_line, joined, meeting_of, short_date, source_line, titled
from agendaparse.grammar.numbers.labels import BULLET
from agendaparse.models import Part, Recommendation, Report
from agendaparse.models.parents import Origin, origin_of
from agendaparse.models.prose import with_number, without_repeats

MAX_SUMMARY_CHARS = 240  # of a report's own summary, in the summary of its pack
LINES_OF_SUMMARY = 3  # in sight, before the rest are folded
LINES_OF_RECOMMENDATION = 12
_KEY_DECISION = {True: "Key decision", False: "Not a key decision", None: None}


def report_view(report: Report) -> DisplayPart:
    """A report: its summary and recommendations, and then its headings, which unfold to their paragraphs."""
    blocks = blocks_at(report, report.where)
    summary = report.executive_summary or report.purpose
    proposals: list[Content] = [
        recommendation_outline(entry, LINES_OF_RECOMMENDATION) for entry in report.recommendations
    ]
    if report.decision:
        proposals.append(
            Outline(split_lines(report.decision, blocks=blocks), "Decision", LINES_OF_RECOMMENDATION, "decided")
        )
    reason = report.reason_for_recommendation
    about = Line(joined(_particulars(report)), "faint")
    people = labelled(
        [
            ("Portfolio holders", [str(person) for person in report.portfolio_holders]),
            ("Contacts", [contact_line(contact) for contact in report.contact_officers]),
        ]
    )
    addressee = f"Report to {report.committee}" if report.committee else report.title and "Report"
    body: list[Content] = [
        Heading(joined((addressee, short_date(report.date), cited(report.where))), report.title or "Report", [about]),
        Outline(split_lines(summary or "", blocks=blocks), shown=LINES_OF_SUMMARY),
        *proposals,
        Outline(split_lines(reason, blocks=blocks), "Reason", LINES_OF_SUMMARY) if reason else None,
        applications_table(report.applications, "recommended"),
        section(
            "Contents", [*_contents(report.content), *_implications(report, blocks), *coloured_tables(report.tables)]
        ),
        section("Appendices", [Line(name) for name in report.appendices], f"{len(report.appendices):,}"),
        people,
        source_line(report),
    ]
    in_pack = [Line(joined((report.committee and f"To {report.committee}", about.text)), "faint")]
    printed = [*in_pack, Line(shortened(summary, MAX_SUMMARY_CHARS)), *proposals, people]
    return DisplayPart(
        titled("Report", report.title), body, printed, note=cited(report.where), call="report.to_markdown()"
    )


def _particulars(report: Report) -> Iterator[str | None]:
    yield report.agenda_item and f"Item {report.agenda_item}"
    yield report.author
    yield report.status
    yield _KEY_DECISION[report.key_decision]
    yield report.wards and f"Wards: {report.wards}"


def _contents(parts: Sequence[Part]) -> Iterator[Content]:
    """A fold for each main heading, with its paragraphs and a fold for each heading under it."""
    groups: list[list[Part]] = []
    for part in parts:
        if groups and groups[-1][0].heading and part.level > groups[-1][0].level:
            groups[-1].append(part)
        else:
            groups.append([part])
    for main, *under in groups:
        yield _part(main, [_part(part) for part in under])


def _part(part: Part, under: Sequence[Content] = ()) -> Content:
    title = with_number(part.number, part.heading) or "Opening paragraphs"
    lines = []
    for paragraph in part.paragraphs:
        if paragraph.text:
            lines.append(OutlineLine(paragraph.text, paragraph.number or ""))
        lines += [OutlineLine(text, BULLET, depth=1 if paragraph.number else 0) for text in paragraph.bullets]
    if not lines and not under:
        return Entry(Line(title), note=cited(part.where), style="leaf")
    return DisplayPart(title, [Outline(lines, style="paragraphs"), *under], note=cited(part.where)).folded()


def _implications(report: Report, blocks: Sequence[PrintedBlock]) -> Iterator[Content]:
    """A fold for each implication that is not in the body."""
    for implication in without_repeats(report).implications:
        text = Outline(split_lines(implication.text, blocks=blocks), style="paragraphs")
        yield DisplayPart(implication.kind, [text], note=cited(implication.where)).folded()


def recommendation_view(recommendation: Recommendation) -> DisplayPart:
    """A whole recommendation, under the title of its report."""
    title = _report_title(recommendation)
    heading = Heading(joined((meeting_of(recommendation), cited(recommendation.where))), title) if title else None
    return DisplayPart("", [heading, recommendation_outline(recommendation), source_line(recommendation)])


def recommendations_view(recommendations: Sequence[Recommendation]) -> DisplayPart:
    """Recommendations under the titles of their reports."""
    entries = []
    for title, group in groupby(recommendations[:MAX_ROWS], _report_title):
        own = list(group)
        outlines = [recommendation_outline(recommendation, LINES_OF_RECOMMENDATION) for recommendation in own]
        entries.append(Entry(title, outlines, note=cited(own[0].where), style="ruled"))
    return DisplayPart("", [*entries, not_shown(len(recommendations) - MAX_ROWS, "recommendation")])


def _report_title(recommendation: Recommendation) -> str:
    return (origin_of(recommendation) or Origin()).parent_title or ""
