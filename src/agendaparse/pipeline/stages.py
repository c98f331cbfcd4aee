"""The stages after layout, on one screen: split, label, extract, check."""

from __future__ import annotations

from typing import NamedTuple

from agendaparse.document import DocumentLayout, Notice
from agendaparse.extractors.context import Context
from agendaparse.models import AgendaPack, Diagnostic, PartName
from agendaparse.pipeline.agenda import index_agenda
from agendaparse.pipeline.check import checked
from agendaparse.pipeline.extract import extract_pack
from agendaparse.pipeline.guide import RULES_ALONE, Guide
from agendaparse.pipeline.kinds import resolve_kinds
from agendaparse.pipeline.label import LabelledPack, label_pack
from agendaparse.pipeline.parts import ALL_PARTS
from agendaparse.pipeline.profile import with_profile_kind, with_profile_names
from agendaparse.split import assign_minutes, break_pages_at_papers, infer_printed_pages, split


class Stages(NamedTuple):
    """The result of a parse, with the pages and the structure that it was read from."""

    layout: DocumentLayout
    labelled: LabelledPack
    pack: AgendaPack


def run_stages(layout: DocumentLayout, parts: tuple[PartName, ...] | None = None, guide: Guide = RULES_ALONE) -> Stages:
    """Run the stages after layout. Each returns a value and leaves its input unchanged."""
    layout = infer_printed_pages(break_pages_at_papers(layout))
    document, ctx = layout.source, context_of(layout)

    index = index_agenda(layout, ctx)
    cut = split(layout, index.ranges, index.titles, index.last_page, guide.papers)
    papers = resolve_kinds(cut.papers, ctx, has_agenda=bool(index.agenda.listed), front=index.front)
    papers = assign_minutes(with_profile_kind(guide.with_kinds(papers), ctx), index.titles, index.texts)
    labelled = label_pack(papers, guide.agenda_of(papers, index.agenda), parts or ALL_PARTS, ctx)
    pack = extract_pack(document, labelled, parts or ALL_PARTS, ctx).model_copy(update={"parts": parts})
    pack = with_profile_names(guide.revise(pack), ctx)

    notes = (*document.notes, *layout.notes, *(cut.notes if "sections" in (parts or ALL_PARTS) else ()))
    return Stages(layout, labelled, checked(pack, labelled, [_diagnostic(note, ctx) for note in notes], ctx))


def context_of(layout: DocumentLayout) -> Context:
    """A context that cites the pages of a layout."""
    printed = {page.number: page.printed_number for page in layout.pages if page.printed_number is not None}
    return Context(printed, layout.source.properties, paged=layout.paged, measured=layout.source.measured)


def _diagnostic(note: Notice, ctx: Context) -> Diagnostic:
    where = () if note.page is None else (ctx.cite_box(note.page, note.box),)
    return Diagnostic(code=note.code, message=note.message, where=where)
