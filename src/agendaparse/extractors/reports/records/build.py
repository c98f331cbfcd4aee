"""Build the model of a report from its labelled structure."""

from collections.abc import Sequence
from difflib import SequenceMatcher

from agendaparse.document.texts import sources_of
from agendaparse.extractors.applications.records import build_applications
from agendaparse.extractors.common.context import Context
from agendaparse.extractors.common.printed_tables import read_printed
from agendaparse.extractors.reports.records.contacts import report_contacts
from agendaparse.extractors.reports.structure import (
    BodyPart,
    Caption,
    DataTable,
    RecommendationText,
    ReportStructure,
    TextLine,
    TitleBlock,
)
from agendaparse.extractors.reports.title_block.unlabelled import is_label_with_value
from agendaparse.grammar.field_types import is_plausible_title
from agendaparse.grammar.names.parse import PersonText, find_people, parse_people
from agendaparse.grammar.names.posts import split_name_and_post
from agendaparse.grammar.numbers.units import names_unit
from agendaparse.grammar.reports.headings import heading_kind, is_opening_heading, only_heads_section
from agendaparse.grammar.reports.labels import is_generic_title, starts_with_report_of
from agendaparse.grammar.reports.title_lines import without_presenter
from agendaparse.grammar.tables.captions import choose_title
from agendaparse.grammar.text import fold
from agendaparse.models import Clause, Person, Signatory
from agendaparse.models.report import (
    BackgroundPaper,
    Consideration,
    EqualityAnswer,
    Implication,
    Part,
    Recommendation,
    Report,
    ReportParagraph,
)
from agendaparse.models.table import Table
from agendaparse.split.paper import Paper

_SAME_TEXT = 0.9  # similarity from which two recommendations are one, printed twice


def build_report(
    structure: ReportStructure, paper: Paper, appendix_tables: Sequence[DataTable], ctx: Context
) -> Report:
    """Build a report; fields that it does not print are empty.

    Args:
        structure: The result of `label_report`.
        paper: The report's paper, which gives its agenda item and a title if none is printed.
        appendix_tables: The tables of its appendices, which are listed after its own.
        ctx: Cites the sources.
    """
    block = structure.title_block
    tables = (build_data_table(table, ctx) for table in (*structure.tables, *appendix_tables))
    report = Report(
        title=report_title(block, paper),
        reference=block.reference,
        council=block.council,
        committee=block.committee,
        date=block.date,
        agenda_item=None if paper.in_later_pack else paper.agenda_item or block.agenda_item,
        author=block.author,
        status=block.status,
        classification=block.classification,
        exempt=structure.exempt,
        header=block.header,
        key_decision=block.key_decision,
        wards=block.wards,
        also_considered_by=tuple(
            Consideration(body=body, date=date, where=ctx.where(sources, text=text))
            for body, date, text, sources in block.also_considered
        ),
        portfolio_holders=_portfolio_holders(block.portfolio_holders, ctx),
        contact_officers=report_contacts(structure, ctx),
        executive_summary=structure.summary,
        supports=structure.supports,
        purpose=structure.purpose,
        recommendations=_recommendations(structure.recommendations, ctx),
        applications=build_applications(structure.applications, ctx),
        reason_for_recommendation=structure.reason,
        decision=structure.decision,
        content=tuple(_part(part, ctx) for part in structure.parts),
        implications=tuple(
            Implication(kind=kind, text=text, where=ctx.where(sources))
            for kind, text, sources in structure.implications
        ),
        equality=tuple(
            EqualityAnswer(question=question, answer=answer, explanation=explanation, where=ctx.where(sources))
            for question, answer, explanation, sources in structure.equality
        ),
        appendices=tuple(structure.appendices),
        background_papers=tuple(
            BackgroundPaper(title=title, url=url, where=ctx.where(sources))
            for title, url, sources in structure.background_papers
        ),
        signatories=tuple(
            Signatory(name=name, role=role, where=ctx.where(sources_of(blocks)))
            for name, role, blocks in structure.signatures
        ),
        tables=tuple(table for table in tables if table is not None),
        where=ctx.where(paper.items),
    )
    empty = {field: text for field, text in block.rejected.items() if not getattr(report, field)}
    ctx.note_rejected(empty, paper.items[:1])
    return report


def report_title(block: TitleBlock, paper: Paper) -> str | None:
    """The printed title; failing that the bookmark, the site of an application, or the paper's first heading."""
    if block.title and not names_unit(block.title):  # "£000s" above a lone table
        is_field = any(line.text == block.title and is_label_with_value(line) for line in block.title_lines)
        return (_title_of_paper(block, paper) if is_field else None) or block.title
    if block.site and not paper.bookmarked:
        return block.site
    return _title_of_paper(block, paper)


def _title_of_paper(block: TitleBlock, paper: Paper) -> str | None:
    """The title of a report's section, unless that names only a form, a field or a part of the report."""
    title = without_presenter(paper.title or "") if paper.bookmarked else paper.title or ""
    names_form = is_generic_title(title) and not (paper.bookmarked and starts_with_report_of(title))
    is_taken = not paper.bookmarked and (_is_other_field(title, block) or _is_subheading(title, paper))
    is_heading = heading_kind(title) or is_opening_heading(title) or only_heads_section(title)
    return None if names_form or is_taken or is_heading or not is_plausible_title(title) else title


def _is_other_field(heading: str, block: TitleBlock) -> bool:
    """Whether a heading is a label of the title block, or gives its committee, author, wards or reference."""
    others = (block.committee, block.author, block.wards, *block.header)
    if fold(heading).rstrip(":") in map(fold, filter(None, others)):
        return True
    return heading.partition(": ")[2] == block.reference


def _is_subheading(heading: str, paper: Paper) -> bool:
    """Whether a heading is below a numbered paragraph, as the first heading of an excerpt is."""
    in_body = False
    for block in paper.blocks:
        if block.text == heading:
            return in_body
        if block.numeral and block.text.endswith("."):
            in_body = True
    return False


def _part(part: BodyPart, ctx: Context) -> Part:
    paragraphs = tuple(
        ReportParagraph(
            number=paragraph.number,
            text=" ".join(filter(None, paragraph.texts)),
            bullets=tuple(paragraph.bullets),
            where=ctx.where(paragraph.blocks),
        )
        for paragraph in part.paragraphs
    )
    return Part(
        number=part.number, heading=part.heading, level=part.level, paragraphs=paragraphs, where=ctx.where(part.sources)
    )


def _recommendations(printed: Sequence[RecommendationText], ctx: Context) -> tuple[Recommendation, ...]:
    """Build the recommendations. One that is printed twice becomes one model that cites both pages."""
    found: list[Recommendation] = []
    passages: list[int] = []
    for entry in printed:
        where = ctx.where(entry.sources)
        index = next((i for i, other in enumerate(found) if _is_repeat(other, passages[i], entry)), None)
        if index is None:
            passages.append(entry.passage)
            clauses = tuple(Clause(label=c.label, text=c.text, where=ctx.where(c.sources)) for c in entry.clauses)
            found.append(
                Recommendation(to=entry.to, lead_in=entry.lead_in, text=entry.text, clauses=clauses, where=where)
            )
            continue
        first = found[index]
        pages = {citation.page for citation in first.where}
        where = (*first.where, *(citation for citation in where if citation.page not in pages))
        found[index] = first.model_copy(update={"to": first.to or entry.to, "where": where})
    return tuple(found)


def _is_repeat(first: Recommendation, passage: int, again: RecommendationText) -> bool:
    """Whether a recommendation is printed again. Within one passage, a single word may tell two apart."""
    if first.to and again.to and fold(first.to).removeprefix("the ") not in fold(again.to):
        return False
    a, b = fold(first.text).split(), fold(again.text).split()
    if a == b or passage == again.passage:
        return a == b
    matcher = SequenceMatcher(None, a, b, autojunk=False)
    return matcher.quick_ratio() >= _SAME_TEXT and matcher.ratio() >= _SAME_TEXT


def _portfolio_holders(lines: Sequence[TextLine], ctx: Context) -> tuple[Person, ...]:
    """Build the members whose portfolios cover a report."""
    people: dict[str, Person] = {}
    for text, sources in ((line.text, line.sources) for line in lines):
        for found in _members_in(text):
            where = ctx.where(sources, text=found.raw)
            person = Person(
                name=found.name, office=found.office, post_nominals=found.post_nominals, raw=found.raw, where=where
            )
            people.setdefault(fold(person.name), person)
    return tuple(people.values())


def _members_in(text: str) -> list[PersonText]:
    """The people in a line. After a councillor, untitled words are a portfolio: "Cllr Ash, Parks and Clean Air"."""
    people = parse_people(text, listed=split_name_and_post(text)[0] is not None) or find_people(text)
    if people and people[0].office:
        return [person for person in people if person.office or person.honorific or person.position]
    return people


def build_data_table(data: DataTable, ctx: Context) -> Table | None:
    """Build a table with its title and notes; None if it has no text."""
    grid = data.table
    caption = data.caption or Caption(None)
    printed = read_printed(grid)
    if printed is None:
        return None
    beside = caption.title.full_text if caption.title else None
    title, unit = choose_title(printed.title, beside, is_explicit=caption.explicit)
    notes = " ".join(filter(None, (unit, *printed.notes, *(block.full_text for block in caption.notes))))
    around = list(caption.notes)
    if caption.title and beside in (title, unit):
        around.append(caption.title)
    where = sorted(ctx.where(data.table, sources_of(around)), key=lambda place: place.page or 0)
    return printed._replace(title=title, notes=(notes,)).to_record(tuple(where))
