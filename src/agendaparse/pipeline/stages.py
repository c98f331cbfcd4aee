"""The stages after layout, on one screen: split and match, label and extract, check.

Each step returns a value and leaves its input unchanged. `pipeline/model.py` puts a merge before the last.
"""

from __future__ import annotations

import logging
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

from agendaparse.document import DocumentLayout, Notice
from agendaparse.extractors.agenda import Agenda
from agendaparse.extractors.common.context import Context
from agendaparse.extractors.common.line_citations import LineIndex
from agendaparse.extractors.meeting import FrontSheet
from agendaparse.models import AgendaPack, Diagnostic, PartName, SectionKind
from agendaparse.models.section import FRONT_KINDS
from agendaparse.pipeline.agenda import AgendaIndex, index_agenda
from agendaparse.pipeline.check import check_readings, checked
from agendaparse.pipeline.extract import extract_pack, with_meeting_status
from agendaparse.pipeline.front import PackFront, front_sources, label_front
from agendaparse.pipeline.kinds import resolve_kinds
from agendaparse.pipeline.label import LabelledPack, LabelledReport, label_pack, label_reports
from agendaparse.pipeline.later_packs import find_second_pack
from agendaparse.pipeline.parts import ALL_PARTS
from agendaparse.pipeline.profile import with_profile_kind, with_profile_names
from agendaparse.pipeline.typed_labels import with_typed_labels
from agendaparse.runtime.deadline import checkpoint
from agendaparse.split import (
    Paper,
    Place,
    Start,
    break_pages,
    cut_papers,
    first_pack,
    infer_printed_pages,
    initial_starts,
    link_papers,
    paging_before,
    papers_to_match,
    revise_papers,
    with_form_starts,
    with_listed_starts,
    without_own_numbers,
)

logger = logging.getLogger(__name__)


class SplitPack(NamedTuple):
    """A document that is cut into papers.

    Attributes:
        layout: Its pages.
        initial: The starts that are known before the agenda's page ranges are used.
        agenda_index: The agenda that was found before the split.
        agenda: The same, unless its pages are no longer a front sheet.
        papers: Its papers.
        parts: The parts that are wanted; None for all.
        notes: The diagnostics up to the split.
        diagnostics: Those of the split.
        labelled: The papers that were labelled to decide their items and kinds.
        front: The front sheet, if it was labelled for that too.
    """

    layout: DocumentLayout
    initial: Sequence[Start]
    agenda_index: AgendaIndex
    agenda: Agenda
    papers: Sequence[Paper]
    parts: tuple[PartName, ...] | None
    notes: Sequence[Diagnostic]
    diagnostics: Sequence[Diagnostic] = ()
    labelled: LabelledPack | None = None
    front: PackFront | None = None


class Matches(NamedTuple):
    """The item of each paper that was matched by its title, and what was labelled to find it."""

    items: Mapping[Place, str]
    front: PackFront | None = None
    reports: Sequence[LabelledReport] = ()


class Stages(NamedTuple):
    """The result of a parse, with the pages and the structure that it was read from."""

    layout: DocumentLayout
    labelled: LabelledPack
    pack: AgendaPack


def run_stages(layout: DocumentLayout, parts: tuple[PartName, ...] | None = None) -> Stages:
    """Run the stages after layout."""
    return check_pack(read_papers(split_pack(layout, parts)))


def split_pack(layout: DocumentLayout, parts: tuple[PartName, ...] | None = None) -> SplitPack:
    """Find the agenda, and with its help the start and the kind of each paper."""
    checkpoint()
    layout = infer_printed_pages(layout)
    layout, initial = break_pages(layout, initial_starts(layout))
    layout = without_own_numbers(layout, [start.page for start in initial if start.kind == "report"])
    ctx = context_of(layout)
    index = index_agenda(layout, initial, ctx)
    listed = with_listed_starts(layout, initial, index.listing)
    listed = with_form_starts(layout, listed, index.listing)
    if listed != initial:  # the front sheet may now end sooner, and a text has new pages
        layout, initial = break_pages(layout, listed)
        ctx = context_of(layout)
        index = index_agenda(layout, initial, ctx)
    of_file = Context() if layout.source.reprint else ctx  # these notes cite the PDF's pages, not the inferred ones
    notes = [_diagnostic(note, of_file) for note in (*layout.source.notes, *layout.notes)]
    whole = SplitPack(layout, initial, index, index.agenda, (), parts, (*notes, *ctx.diagnostics))
    return split_at(whole, None)


def split_at(pack: SplitPack, starts: Mapping[Place, SectionKind] | None) -> SplitPack:
    """Cut a document at the given places, into papers of the given kinds. With None, the rules decide both."""
    checkpoint()
    index = pack.agenda_index
    ctx = context_of(pack.layout)
    listing = index.listing
    cut = cut_papers(pack.layout, pack.initial, listing, starts)
    if second_pack := ctx.guarded(find_second_pack, cut.papers, listing, ctx):
        paging = paging_before(second_pack, pack.layout, listing)
        if not cut.fits(paging, listing):
            cut = cut_papers(pack.layout, pack.initial, listing, starts, paging)
        cut = cut.with_second_pack(second_pack, paging)
    matches = match_pack(first_pack(cut.papers), index.agenda, ctx)
    linked = link_papers(cut, listing, matches.items, paged=pack.layout.paged)
    papers, minutes = resolve_kinds(
        linked.papers, ctx, has_agenda=bool(index.agenda.listed), front=index.front, reports=matches.reports
    )
    reports = matches.reports
    if any(paper.kind == "report" for paper in papers[:-1]):
        from agendaparse.pipeline.attached_reports import attach_documents  # slow to import

        papers, reports = attach_documents(papers, reports, listing, ctx)
    if starts is not None:
        papers = _with_decisions(papers, starts, pack.papers)
    papers = list(with_profile_kind(papers, ctx))
    for paper in papers:
        logger.debug("PDF pages %d to %d: %s", paper.first_page, paper.last_page, paper.kind)
    has_agenda = any(paper.kind in FRONT_KINDS for paper in papers)
    agenda = index.agenda if has_agenda else Agenda()
    notes = [_diagnostic(note, ctx) for note in linked.notes if "sections" in (pack.parts or ALL_PARTS)]
    labelled = LabelledPack(papers, agenda, FrontSheet(), minutes, reports)
    has_same_front = starts is None and front_sources(papers) == front_sources(cut.papers)
    front = matches.front if has_same_front else None
    diagnostics = (*notes, *ctx.diagnostics)
    return pack._replace(agenda=agenda, papers=papers, diagnostics=diagnostics, labelled=labelled, front=front)


def match_pack(papers: Sequence[Paper], agenda: Agenda, ctx: Context) -> Matches:
    """Label the front sheet and the reports that have no item yet, and match the papers to the items."""
    unmatched = papers_to_match(papers) if agenda.listed else []
    if not unmatched:
        return Matches({})
    from agendaparse.pipeline.paper_items import match_papers  # slow to import, and not needed in a marked pack

    front = label_front(papers, agenda, ctx)
    reports = label_reports(unmatched, (), ctx.fresh())  # `read_papers` reports a failure
    return Matches(ctx.guarded(match_papers, papers, front, reports, ctx) or {}, front, reports)


def read_papers(pack: SplitPack, earlier: LabelledPack | None = None) -> Stages:
    """Label each paper and extract its records. A paper that is unchanged since `earlier` is not labelled again."""
    parts = pack.parts or ALL_PARTS
    ctx = context_of(pack.layout)
    front = pack.front or label_front(pack.papers, pack.agenda, ctx)
    labelled = label_pack(pack.papers, front, parts, ctx, [known for known in (pack.labelled, earlier) if known])
    records = extract_pack(pack.layout.source, labelled, parts, ctx).model_copy(update={"parts": pack.parts})
    uncertain = ctx.guarded(check_readings, records, labelled, ctx) or ()
    diagnostics = (*pack.notes, *pack.diagnostics, *ctx.diagnostics, *uncertain)
    return Stages(pack.layout, labelled, records.model_copy(update={"diagnostics": diagnostics}))


def check_pack(stages: Stages) -> Stages:
    """Apply the profile's names, mark what was called off, and run the checks, which give the pack its quality."""
    ctx = context_of(stages.layout)
    pack = with_profile_names(stages.pack, ctx)
    pack = ctx.guarded(with_meeting_status, pack, stages.labelled, ctx.fresh()) or pack
    if pack.minutes:
        from agendaparse.matching.deferrals import with_deferrals  # an agenda loads no rules for minutes

        pack = ctx.guarded(with_deferrals, pack) or pack
    source = stages.layout.source
    pack = checked(pack, stages.labelled, ctx, is_excerpt=source.is_excerpt)
    return stages._replace(pack=with_typed_labels(pack, source.typed_labels))


def context_of(layout: DocumentLayout) -> Context:
    """A context that cites the pages of a layout."""
    printed = {page.number: page.printed_number for page in layout.pages if page.printed_number is not None}
    source = layout.source
    line_index = LineIndex(layout) if source.has_source_lines or source.has_block_numbers else None
    return Context(printed, source.properties, paged=layout.paged, measured=source.measured, line_index=line_index)


def _with_decisions(
    papers: Sequence[Paper], kinds: Mapping[Place, SectionKind], earlier: Sequence[Paper]
) -> list[Paper]:
    """Give each paper the kind that was decided for it. One with the same pages as before keeps its blocks."""
    items = {_extent(paper): paper.items for paper in earlier}

    def decided(paper: Paper) -> Paper:
        paper = replace(paper, items=items.get(_extent(paper), paper.items))
        kind = kinds.get(paper.place, paper.kind)
        return paper if kind == paper.kind else replace(paper, kind=kind, kind_probabilities={kind: 1.0}, parent=None)

    return revise_papers(papers, decided)


def _extent(paper: Paper) -> tuple[Place, int, int]:
    return paper.place, paper.last_page, len(paper.pages[-1].items)


def _diagnostic(note: Notice, ctx: Context) -> Diagnostic:
    where = () if note.page is None else ctx.cite_page(note.page, note.box)
    return Diagnostic(code=note.code, message=note.message, counts=note.counts or {}, where=where)
