"""Ground a report's recommendations. One pointer covers all their clauses, and whatever is printed among them."""

from collections.abc import Iterator, Sequence
from functools import partial
from itertools import groupby

from agendaparse import models
from agendaparse.document.side_references import holds_clauses, reference_cells
from agendaparse.grammar.reports.cross_references import is_cross_reference
from agendaparse.grammar.reports.recommendations import split_lead_in
from agendaparse.grammar.sentences import ends_clause
from agendaparse.grammar.tables.captions import is_numbered_caption
from agendaparse.model_reader.ground.clauses import clauses_in
from agendaparse.model_reader.ground.values import Grounder
from agendaparse.model_reader.requests import Question
from agendaparse.model_reader.text import Fragment, NumberedEntry, Span


def ground_recommendations(pointers: Sequence[str], ground: Grounder) -> Iterator[models.Recommendation]:
    """Yield the recommendation at each pointer that is found."""
    for pointer in pointers:
        span, _ = ground.value(pointer, partial(_own_words, question=ground.question))
        if span is None:
            continue
        block = span.fragments[0].entry.block if len(span.fragments) == 1 else None
        text = span.text.removeprefix(f"{block.label} ") if block and block.label else span.text  # a paragraph's number
        rest = split_lead_in(text)[1] or text
        lead_in = text.removesuffix(rest).strip() or None
        clauses = tuple(clauses_in(span, ground))
        yield models.Recommendation(lead_in=lead_in, text=rest, clauses=clauses, where=ground.where(span))


def _own_words(span: Span, question: Question) -> Span | None:
    """A span without tables of data and references. None if the model cannot have seen where its clauses end."""
    numbers = (fragment.entry.number for fragment in span.fragments)
    if any(number in question.left_out for number in numbers) or _ends_at_cut(span, question):
        return None
    fragments = tuple(_clause_fragments(span))
    return Span(fragments) if fragments else None


def _ends_at_cut(span: Span, question: Question) -> bool:
    return span.end.entry in question.cuts and span.end.entry + 1 in question.left_out


def _clause_fragments(span: Span) -> Iterator[Fragment]:
    """The running text of a span. A table that it starts in is the box around the recommendations."""
    box = span.fragments[0].entry.table
    for table, fragments in groupby(span.fragments, key=lambda fragment: fragment.entry.table):
        if table is None:
            yield from (fragment for fragment in fragments if not _is_aside(fragment.entry))
        elif table is box or holds_clauses(table):
            references = {id(block) for cell in reference_cells(table) for block in cell.blocks}
            yield from (fragment for fragment in fragments if id(fragment.entry.block) not in references)


def _is_aside(entry: NumberedEntry) -> bool:
    """Whether a block is a reference beside a clause, or the caption of a table."""
    if entry.same_row or entry.beside is not None:
        return is_cross_reference(entry.text)
    return is_numbered_caption(entry.text) and not ends_clause(entry.text)
