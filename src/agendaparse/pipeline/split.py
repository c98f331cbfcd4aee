"""The split stage: find the agenda, cut the pages into papers, and give each paper its item and its kind."""

from collections.abc import Mapping, Sequence
from typing import NamedTuple

from agendaparse.document import DocumentLayout, Notice
from agendaparse.extractors.agenda.label import Agenda
from agendaparse.extractors.common.context import Context, context_of
from agendaparse.models import Diagnostic, PartName, SectionKind
from agendaparse.pipeline.agenda import AgendaIndex, index_agenda
from agendaparse.pipeline.classify.decide import decide_kinds
from agendaparse.pipeline.label import LabelledPack, LabelledReport, label_reports
from agendaparse.pipeline.label_front import PackFront, front_sources, label_front
from agendaparse.pipeline.later_packs import find_second_pack
from agendaparse.pipeline.parts import ALL_PARTS
from agendaparse.runtime.deadline import checkpoint
from agendaparse.split import Paper
from agendaparse.split.assignment import papers_to_match
from agendaparse.split.listed_starts import with_listed_starts
from agendaparse.split.paging import infer_printed_pages, without_own_numbers
from agendaparse.split.paper import first_pack
from agendaparse.split.papers import Cut, cut_papers, link_papers, paging_before
from agendaparse.split.repeated_forms import with_form_starts
from agendaparse.split.sources import initial_starts
from agendaparse.split.starts import Place, Start
from agendaparse.split.unpaged import break_pages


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
    cut = _cut_into_papers(pack, starts, ctx)
    matches = match_pack(first_pack(cut.papers), index.agenda, ctx)
    linked = link_papers(cut, index.listing, matches.items, paged=pack.layout.paged)
    labelled = decide_kinds(linked.papers, index, matches.reports, starts, pack.papers, ctx)

    notes = [_diagnostic(note, ctx) for note in linked.notes if "sections" in (pack.parts or ALL_PARTS)]
    has_same_front = starts is None and front_sources(labelled.papers) == front_sources(cut.papers)
    return pack._replace(
        agenda=labelled.agenda,
        papers=labelled.papers,
        diagnostics=(*notes, *ctx.diagnostics),
        labelled=labelled,
        front=matches.front if has_same_front else None,
    )


def _cut_into_papers(pack: SplitPack, starts: Mapping[Place, SectionKind] | None, ctx: Context) -> Cut:
    """Cut the pages into papers. If a second pack is bound behind the first, its page numbers must not count."""
    listing = pack.agenda_index.listing
    cut = cut_papers(pack.layout, pack.initial, listing, starts)
    second_pack = ctx.guarded(find_second_pack, cut.papers, listing, ctx)
    if not second_pack:
        return cut
    paging = paging_before(second_pack, pack.layout, listing)
    if not cut.fits(paging, listing):
        cut = cut_papers(pack.layout, pack.initial, listing, starts, paging)
    return cut.with_second_pack(second_pack, paging)


def match_pack(papers: Sequence[Paper], agenda: Agenda, ctx: Context) -> Matches:
    """Label the front sheet and the reports that have no item yet, and match the papers to the items."""
    unmatched = papers_to_match(papers) if agenda.listed else []
    if not unmatched:
        return Matches({})
    from agendaparse.pipeline.paper_items import match_papers  # slow to import, and not needed in a marked pack

    front = label_front(papers, agenda, ctx)
    reports = label_reports(unmatched, (), ctx.fresh())  # `read_papers` reports a failure
    return Matches(ctx.guarded(match_papers, papers, front, reports, ctx) or {}, front, reports)


def _diagnostic(note: Notice, ctx: Context) -> Diagnostic:
    where = () if note.page is None else ctx.cite_page(note.page, note.box)
    return Diagnostic(code=note.code, message=note.message, counts=note.counts or {}, where=where)
