"""The views of a report and of its recommendations."""

from bisect import bisect_right
from collections.abc import Iterator, Sequence
from itertools import accumulate, groupby

from agendaparse.display.business import recommendation_outline
from agendaparse.display.costs import cost
from agendaparse.display.printed_lines import contains_wording, printed_lines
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
from agendaparse.display.wording import (
    cited,
    contact_line,
    council_and_meeting_of,
    joined,
    short_date,
    source_line,
    titled,
)
from agendaparse.grammar.numbers.labels import BULLET
from agendaparse.models import Part, Recommendation, Report
from agendaparse.models.common import Record
from agendaparse.models.context.parents import origin_of
from agendaparse.models.overlap import reading_position
from agendaparse.models.prose import with_number, without_repeats
from agendaparse.utils.grouping import group_consecutive

MAX_SUMMARY_CHARS = 240  # of a report's own summary, in the summary of its pack
MAX_OPENING_CHARS = 500  # of the lines of a summary or a reason that are in sight
LINES_OF_RECOMMENDATION = 12
_KEY_DECISION = {True: "Key decision", False: "Not a key decision", None: None}


def report_view(report: Report) -> DisplayPart:
    """A report: its summary and recommendations, and then its headings, which unfold to their paragraphs."""
    place = cited(report.where)
    origin = origin_of(report)
    committee = report.committee or origin.committee
    kind = f"Report to {committee}" if committee else report.title and "Report"
    context = joined((report.council or origin.council, kind, short_date(report.date or origin.date), place))
    particulars = joined(_particulars(report))
    summary = report.executive_summary or report.purpose or ""
    proposals = _proposals(report)
    reason = report.reason_for_recommendation
    people = labelled(
        [
            ("Portfolio holders", [str(person) for person in report.portfolio_holders]),
            ("Contacts", [contact_line(contact) for contact in report.contact_officers]),
        ]
    )
    body: list[Content] = [
        Heading(context, report.title or "Report", [Line(particulars, "faint")]),
        _opening(report, summary),
        _purpose(report),
        *proposals,
        _opening(report, reason, cue="Reason") if reason else None,
        applications_table(report.applications, "recommended"),
        section("Contents", [*_contents(report), *coloured_tables(report.tables)]),
        section("Appendices", [Line(name) for name in report.appendices], f"{len(report.appendices):,}"),
        section("People", [people]),
        source_line(report),
    ]
    about = Line(joined((report.committee and f"To {report.committee}", particulars)), "faint")
    in_pack: list[Content] = [about, Line(shortened(summary, MAX_SUMMARY_CHARS)), *proposals, cost(report), people]
    return DisplayPart(titled("Report", report.title), body, in_pack, note=place, call="report.to_markdown()")


def _opening(report: Report, text: str, cue: str = "") -> Outline:
    """A text whose first paragraphs are in sight, so that a long one does not bury the recommendations."""
    lines = printed_lines(report, text)
    fitting = bisect_right(list(accumulate(len(line.text) for line in lines)), MAX_OPENING_CHARS)
    return Outline(lines, cue, shown=max(fitting, 1))


def _purpose(report: Report) -> DisplayPart | None:
    """The purpose of a report that has a summary too, unless the summary repeats it."""
    if not report.executive_summary or not report.purpose or contains_wording(report.executive_summary, report.purpose):
        return None
    return DisplayPart("Purpose", [Outline(printed_lines(report, report.purpose))]).folded()


def _proposals(report: Report) -> list[Outline]:
    """What a report recommends and, if it is the record of a decision, what was decided."""
    outlines = [recommendation_outline(entry, LINES_OF_RECOMMENDATION) for entry in report.recommendations]
    if report.decision:
        lines = printed_lines(report, report.decision)
        outlines.append(Outline(lines, "Decision", LINES_OF_RECOMMENDATION, "decided"))
    return outlines


def _particulars(report: Report) -> Iterator[str | None]:
    yield report.agenda_item and f"Item {report.agenda_item}"
    yield report.author
    yield report.status
    yield _KEY_DECISION[report.key_decision]
    yield report.wards and f"Wards: {report.wards}"


def _contents(report: Report) -> list[Content]:
    """A fold for each main heading, and for each implication that is not under one, in printed order."""
    placed: list[tuple[Record, Content]] = [
        (main, _part(main, [_part(part) for part in under])) for main, *under in _under_main_headings(report.content)
    ]
    for implication in without_repeats(report).implications:
        text = Outline(printed_lines(report, implication.text), style="paragraphs")
        placed.append((implication, DisplayPart(implication.kind, [text], note=cited(implication.where)).folded()))
    if all(record.where for record, _ in placed):
        placed.sort(key=lambda pair: reading_position(pair[0].where[0]))
    return [content for _, content in placed]


def _under_main_headings(parts: Sequence[Part]) -> list[list[Part]]:
    return group_consecutive(parts, lambda group, part: group[0].heading and part.level > group[0].level)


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


def recommendation_view(recommendation: Recommendation) -> DisplayPart:
    """A whole recommendation, under the title of its report."""
    title = _report_title(recommendation)
    heading = (
        Heading(joined((council_and_meeting_of(recommendation), cited(recommendation.where))), title) if title else None
    )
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
    return origin_of(recommendation).parent_title or ""
