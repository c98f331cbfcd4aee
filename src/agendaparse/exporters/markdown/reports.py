"""Markdown of a report, from its typed fields."""

from collections.abc import Iterable, Iterator, Sequence

from agendaparse.exporters.markdown import syntax as md
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.labels import BULLET
from agendaparse.grammar.text import letters_of
from agendaparse.models import Contact, Part, Recommendation, Report
from agendaparse.models.prose import with_number, without_repeats

_EMAIL = regex.compile(r"[\w.+'-]+@[\w-]+(?:\.[\w-]+)+")


def report_blocks(report: Report) -> Iterator[str]:
    """The title, title block, recommendations, body and back matter of a report.

    Numbered implications and reasons are also in the report's body. They are printed once, in the body.
    """
    report = without_repeats(report)
    yield md.heading(report.title or "Untitled report", 1)
    yield _title_block(report)
    if report.executive_summary:
        yield from ("## Executive summary", md.paragraph(report.executive_summary))
    yield from _recommendations(report.recommendations)
    if report.reason_for_recommendation:
        yield from ("## Reason for recommendation", md.paragraph(report.reason_for_recommendation))
    for part in report.content:
        yield from _part(part)
    if report.implications:
        yield "## Implications"
        for entry in report.implications:
            yield from (md.heading(entry.kind, 3), md.paragraph(entry.text))
    yield from _back_matter(report)


def _title_block(report: Report) -> str:
    """Every printed label with its value, then the fields that were found without a label."""
    printed = {letters_of(value) for value in report.header.values()}
    unlabelled = (
        ("Council", report.council),
        ("Meeting", ", ".join(str(value) for value in (report.committee, report.date) if value)),
        ("Agenda item", report.agenda_item),
        ("Reference", report.reference),
        ("Report of", report.author),
        ("Status", report.status),
        ("Classification", report.classification),
        ("Supports", report.supports),
        ("Portfolio holder", ", ".join(f"{p.office or ''} {p.name}".strip() for p in report.portfolio_holders)),
    )
    others = [(label, value) for label, value in unlabelled if value and letters_of(value) not in printed]
    return md.fields([*report.header.items(), *others])


def _recommendations(recommendations: Sequence[Recommendation]) -> Iterator[str]:
    if recommendations:
        yield "## Recommendations" if len(recommendations) > 1 else "## Recommendation"
    for entry in recommendations:
        if entry.to and entry.to not in (entry.lead_in or ""):
            yield f"To {md.inline(entry.to)}:"
        clauses = [
            clause.text if clause.label == BULLET else f"({clause.label}) {clause.text}" for clause in entry.clauses
        ]
        only_clauses = clauses and letters_of("".join(clauses)) == letters_of(entry.text)
        if not only_clauses:
            yield md.paragraph(entry.full_text)
            continue
        if entry.lead_in:
            yield md.paragraph(entry.lead_in)
        yield md.bullets(clauses)


def _part(part: Part) -> Iterator[str]:
    if part.heading or part.number:
        yield md.heading(with_number(part.number, part.heading), part.level + 1)
    for paragraph in part.paragraphs:
        yield md.labelled(paragraph.number, paragraph.text)
        yield md.bullets(paragraph.bullets)


def _back_matter(report: Report) -> Iterator[str]:
    if report.equality:
        rows = [(entry.question, entry.answer or "", entry.explanation or "") for entry in report.equality]
        yield from ("## Equality assessment", md.grid(("Question", "Answer", "Explanation"), rows))
    for table in report.tables:
        yield from md.table(table)
    yield from _listed("Appendices", map(md.paragraph, report.appendices))
    yield from _listed("Background papers", (md.link(paper.title, paper.url) for paper in report.background_papers))
    yield from _listed("Contact officers", map(_contact, report.contact_officers))
    for signatory in report.signatories:
        name = f"**{md.inline(signatory.name)}**" if signatory.name else ""
        yield "  \n".join(filter(None, (name, md.paragraph(signatory.role or ""))))


def _listed(heading: str, escaped: Iterable[str]) -> Iterator[str]:
    if lines := [f"- {entry}" for entry in escaped if entry]:
        yield from (f"## {heading}", "\n".join(lines))


def _contact(contact: Contact) -> str:
    texts = [md.paragraph(text) for text in (contact.name, contact.role, contact.telephone) if text]
    if contact.email:
        texts.append(f"<{contact.email}>" if _EMAIL.fullmatch(contact.email) else md.paragraph(contact.email))
    return ", ".join(texts)
