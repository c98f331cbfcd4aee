"""The views of a report and of its recommendations."""

from bisect import bisect_right
from collections.abc import Iterator, Sequence
from itertools import accumulate, groupby

from agendaparse.display.business import recommendation_outline
from agendaparse.display.costs import cost
from agendaparse.display.printed_lines import contains_wording, printed_lines
from agendaparse.display.record_tables import applications_table
from agendaparse.display.table_places import Passage, TablePlaces
from agendaparse.display.view import (
    MAX_ROWS,
    Content,
    DisplayPart,
    DisplayTable,
    Entry,
    Heading,
    Line,
    Outline,
    OutlineLine,
    for_programmers,
    is_empty,
    labelled,
    not_shown,
    only_on_page,
    section,
    shortened,
)
from agendaparse.display.wording import (
    cited,
    cited_range,
    contact_line,
    council_and_meeting_of,
    joined,
    short_date,
    source_line,
    titled,
)
from agendaparse.grammar.numbers.labels import BULLET
from agendaparse.grammar.text import letters_of
from agendaparse.models import BackgroundPaper, EqualityAnswer, Implication, Part, Recommendation, Report, Where
from agendaparse.models.common import Record
from agendaparse.models.context.parents import origin_of
from agendaparse.models.overlap import Position, reading_position
from agendaparse.models.prose import with_number, without_repeats
from agendaparse.utils.grouping import group_consecutive

MAX_SUMMARY_CHARS = 240  # of a report's own summary, in the summary of its pack
MAX_OPENING_CHARS = 500  # of the lines of a summary or a reason that are in sight
MIN_REPEATED_LETTERS = 40  # a shorter text, such as "None.", may be in the body by chance
LINES_OF_RECOMMENDATION = 12
_KEY_DECISION = {True: "Key decision", False: "Not a key decision", None: None}


def report_view(report: Report) -> DisplayPart:
    """A report: its summary and recommendations, and then its headings, which unfold to their paragraphs and tables."""
    place = cited(report.where)
    origin = origin_of(report)
    committee = report.committee or origin.committee
    kind = f"Report to {committee}" if committee else report.title and "Report"
    context = joined((report.council or origin.council, kind, short_date(report.date or origin.date), place))
    particulars = joined(_particulars(report))
    texts = _Texts(report)
    people = labelled(
        [
            ("Portfolio holders", [str(person) for person in report.portfolio_holders]),
            ("Contacts", [contact_line(contact) for contact in report.contact_officers]),
        ]
    )
    body: list[Content] = [
        Heading(context, report.title or "Report", [Line(particulars, "faint")]),
        *texts.opening(),
        applications_table(report.applications, "recommended"),
        section("Contents", texts.contents()),
        only_on_page(_equality_form(report.equality)),
        _other_tables(texts.places.others()),
        section("Appendices", [Line(name) for name in report.appendices], f"{len(report.appendices):,}"),
        only_on_page(section("Background papers", list(map(_background_paper, report.background_papers)))),
        section("People", [people]),
        source_line(report),
    ]
    in_pack: list[Content] = [
        Line(joined((report.committee and f"To {report.committee}", particulars)), "faint"),
        Line(shortened(report.executive_summary or report.purpose, MAX_SUMMARY_CHARS)),
        *(recommendation_outline(entry, LINES_OF_RECOMMENDATION) for entry in report.recommendations),
        _decision(report),
        cost(report),
        people,
    ]
    return DisplayPart(titled("Report", report.title), body, in_pack, note=place, call="report.to_markdown()")


def _particulars(report: Report) -> Iterator[str | None]:
    yield report.agenda_item and f"Item {report.agenda_item}"
    yield report.author
    yield report.status
    yield _KEY_DECISION[report.key_decision]
    yield report.wards and f"Wards: {report.wards}"


def _other_tables(tables: Sequence[Content]) -> DisplayPart | None:
    """The tables without a place in the text. They may all be such as only a saved page has."""
    part = DisplayPart("Other tables", tables, is_section=True)
    if not all(map(is_empty, tables)):
        return part
    return only_on_page(part) if tables else None


def _equality_form(answers: Sequence[EqualityAnswer]) -> DisplayPart | None:
    rows = [(entry.question, entry.answer, entry.explanation) for entry in answers]
    table = DisplayTable(("question", "answer", "explanation"), rows)
    return section("Equality form", [table], cited(place for entry in answers for place in entry.where))


def _background_paper(paper: BackgroundPaper) -> Line:
    return Line(paper.title, link=paper.url)


def _opening(report: Report, text: str | None, cue: str = "") -> Outline:
    """A text whose first paragraphs are in sight, so that a long one does not bury the recommendations."""
    lines = printed_lines(report, text or "")
    fitting = bisect_right(list(accumulate(len(line.text) for line in lines)), MAX_OPENING_CHARS)
    return Outline(lines, cue if lines else "", shown=max(fitting, 1))


def _decision(report: Report) -> Outline:
    """What was decided, if a report is the record of a decision."""
    lines = printed_lines(report, report.decision or "")
    return Outline(lines, "Decision" if lines else "", LINES_OF_RECOMMENDATION, "decided")


class _Texts:
    """The texts of a report with its tables. A field that the body repeats is on a saved page once, in the body."""

    def __init__(self, report: Report) -> None:
        self.places = TablePlaces(report)
        self._report = report
        self._parts = list(self._find_parts())
        lines = (line.text for _, passage in self._parts for line in passage.outline.lines)
        self._body = letters_of("".join(lines))
        unrepeated = without_repeats(report)
        self._implications = [
            (implication, self.places.passage(outline, implication.kind, implication.where))
            for implication in unrepeated.implications
            if not self._is_in_body(outline := Outline(printed_lines(report, implication.text), style="paragraphs"))
        ]
        has_summary = bool(report.executive_summary)
        purpose = None if contains_wording(report.executive_summary, report.purpose) else report.purpose
        self._summary = self._field(_opening(report, report.executive_summary), unrepeated.executive_summary)
        self._purpose = self._field(
            Outline(printed_lines(report, purpose or "")) if has_summary else _opening(report, purpose),
            None if letters_of(purpose or "") in self._body else purpose,
        )
        self._recommendations = list(map(self._recommendation, report.recommendations))
        self._decision = self._field(_decision(report), unrepeated.decision)
        reason = _opening(report, report.reason_for_recommendation, "Reason")
        self._reason = self._field(reason, unrepeated.reason_for_recommendation)

    def opening(self) -> Iterator[Content]:
        """Its summary and purpose, what it recommends or records, and why."""
        yield from self._content(self._summary)
        purpose = self._content(self._purpose)
        if self._report.executive_summary and not all(map(is_empty, purpose)):
            fold = _fold("Purpose", purpose)
            yield fold if isinstance(self._purpose, Passage) else for_programmers(fold)
        else:
            yield from purpose
        for field in (*self._recommendations, self._decision, self._reason):
            yield from self._content(field)

    def contents(self) -> list[Content]:
        """A fold for each main heading, and for each implication that is not under one, in printed order."""
        placed: list[tuple[Record, Content]] = []
        for (main, passage), *under in group_consecutive(self._parts, _is_subheading):
            placed.append((main, self._part(main, passage, [self._part(*own) for own in under])))
        placed += [(implication, self._implication(implication, own)) for implication, own in self._implications]
        if all(record.where for record, _ in placed):
            placed.sort(key=lambda pair: reading_position(pair[0].where[0]))
        return [content for _, content in placed]

    def _find_parts(self) -> Iterator[tuple[Part, Passage]]:
        latest: Position | None = None
        for part in self._report.content:
            lines = list(_lines_of(part))
            outline = Outline([line for line, _ in lines], style="paragraphs")
            evidence = [where for _, where in lines]
            passage = self.places.passage(outline, part.heading, part.where, line_evidence=evidence, after=latest)
            latest = max(filter(None, (latest, passage.start, *passage.positions)), default=None)
            yield part, passage

    def _is_in_body(self, outline: Outline) -> bool:
        """Whether the body has all of a long text, under any heading."""
        letters = [letters_of(line.text) for line in outline.lines]
        return sum(map(len, letters)) >= MIN_REPEATED_LETTERS and all(own in self._body for own in letters)

    def _field(self, outline: Outline, unrepeated: str | None) -> Passage | Outline:
        """The passage of a field. One that the body repeats is only an outline, because its tables are there."""
        return self.places.passage(outline) if unrepeated and not self._is_in_body(outline) else outline

    def _recommendation(self, recommendation: Recommendation) -> Passage:
        outline = recommendation_outline(recommendation, LINES_OF_RECOMMENDATION)
        outline = outline._replace(cue=joined((outline.cue, cited_range(recommendation.where))))
        return self.places.passage(outline, where=recommendation.where)

    def _content(self, field: Passage | Outline) -> list[Content]:
        if isinstance(field, Passage):
            return self.places.content(field)
        return [] if is_empty(field) else [for_programmers(DisplayPart("", [field]))]

    def _part(self, part: Part, passage: Passage, under: Sequence[Content] = ()) -> Content:
        title = with_number(part.number, part.heading) or "Opening paragraphs"
        body = [*self.places.content(passage), *under]
        if len(body) == 1 and is_empty(body[0]):
            return Entry(Line(title), note=cited(part.where), style="leaf")
        return _fold(title, body, cited(part.where))

    def _implication(self, implication: Implication, passage: Passage) -> DisplayPart:
        return _fold(implication.kind, self.places.content(passage), cited(implication.where))


def _fold(title: str, body: Sequence[Content], note: str = "") -> DisplayPart:
    return DisplayPart(title, body, is_folded=True, is_open_on_page=True, note=note)


def _is_subheading(group: Sequence[tuple[Part, Passage]], following: tuple[Part, Passage]) -> bool:
    main = group[0][0]
    return bool(main.heading) and following[0].level > main.level


def _lines_of(part: Part) -> Iterator[tuple[OutlineLine, Sequence[Where]]]:
    """The lines of a part, each with its evidence. That of a paragraph belongs to its first line."""
    for paragraph in part.paragraphs:
        lines = [OutlineLine(paragraph.text, paragraph.number or "")] if paragraph.text else []
        lines += [OutlineLine(text, BULLET, depth=1 if paragraph.number else 0) for text in paragraph.bullets]
        for index, line in enumerate(lines):
            yield line, () if index else paragraph.where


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
