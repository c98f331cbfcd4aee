"""Cuts a laid-out document into papers, so that every page is in exactly one."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from itertools import islice, pairwise

from agendaparse.document import DocumentLayout, Item, Notice, PageLayout
from agendaparse.document.texts import OPENING_BLOCKS, blocks_in
from agendaparse.grammar.reports.headings import heading_kind
from agendaparse.layout.tables import stitch
from agendaparse.models.section import SectionKind
from agendaparse.roles.papers.agenda_pages import last_agenda_page
from agendaparse.roles.papers.first_pages import (
    appendix_names,
    asks_as_report,
    has_report_title_block,
    heads_further_minutes,
    is_appendix,
    is_briefing,
    is_distribution_list,
    looks_like_minutes,
    starts_with_appendix_heading,
)
from agendaparse.roles.papers.kinds import likely_kinds
from agendaparse.roles.papers.openings import is_title_block_only
from agendaparse.roles.papers.titles import main_heading
from agendaparse.split.assignment import file_papers
from agendaparse.split.paging import Paging, read_paging
from agendaparse.split.paper import Paper
from agendaparse.split.reconcile import reconcile
from agendaparse.split.starts import Start, outline_starts, range_starts, stamp_starts
from agendaparse.split.title_starts import title_starts


@dataclass(slots=True)
class Split:
    """What the split found.

    Attributes:
        papers: In physical order.
        paging: Printed pages against physical ones.
        notes: Diagnostics, such as a range that disagrees with the stamps.
    """

    papers: list[Paper]
    paging: Paging
    notes: list[Notice] = field(default_factory=list)


def _front_pages(laid: DocumentLayout, listed_to: int) -> list[PageLayout]:
    """The pages before any item's papers begin: where an agenda is if there is one.

    `listed_to` is the last page that is known to list items, or 0.
    """
    if not laid.paged:
        ends = [start.page for start in _starts(laid, Paging(None, 0), {}, {}, 0) if start.page > 1]
        ends.extend(page.number for page in laid.pages if _has_notice(page) and page.number > 1)
        return [page for page in laid.pages if page.number < min(ends, default=page.number + 1)]
    cover = next((page.number for page in laid.pages if page.items), 1)  # a pack may open with a blank page
    cover = max(cover, listed_to)
    outlined = list(outline_starts(laid))
    ends = [start.page for start in (*outlined, *stamp_starts(laid.pages)) if start.page > cover and start.item]
    if not ends:  # an outline of the files that were bound, without the numbers of items
        ends = [start.page for start in outlined if start.page > cover][:1]
    if _is_complete(outlined, laid.pages):
        ends.extend(start.page for start in _unmarked_minutes(laid.pages, outlined))
    else:
        if not ends:
            ends = [page.number for page in laid.pages if page.stamped_item or _has_notice(page)]
            ends = [end for end in ends if end > listed_to]
        end = min(ends, default=len(laid.pages) + 1)
        within = [page for page in laid.pages if page.number < end]
        ends.extend(islice((start.page for start in title_starts(within) if start.page > cover), 1))
    return [page for page in laid.pages if page.number < min(ends, default=page.number + 1)]


def front_paper(laid: DocumentLayout, before: int | None = None) -> Paper | None:
    """The agenda's own paper, cut before the rest because the rest is cut by what it announces; None without one.

    Args:
        laid: The document after layout.
        before: A page known to be beyond it.
    """
    listed_to = _listed_to(laid)
    pages = [page for page in _front_pages(laid, listed_to) if before is None or page.number < before]
    likely = likely_kinds(_to_judge(pages, laid.paged), first=True)
    likely = _as_front_sheet(likely) if listed_to else likely
    if not {"front_sheet", "supplement_letter"} & set(likely):
        return None
    items = stitch([item for page in pages for item in page.items])
    return Paper(next(iter(likely)), None, None, pages, items, kind_probabilities=likely)


def _listed_to(laid: DocumentLayout) -> int:
    return (last_agenda_page(laid.pages) if laid.paged else None) or 0


def _as_front_sheet(likely: dict[SectionKind, float]) -> dict[SectionKind, float]:
    """The kinds of pages that lead up to a list of items. Only minutes can have such a list too."""
    return likely if {"minutes", "supplement_letter"} & set(likely) else {"front_sheet": 1.0}


def first_announced(laid: DocumentLayout, ranges: Mapping[str, tuple[int, int]]) -> int | None:
    """The page on which the first of the papers stands that the agenda announces; None where it cannot be told."""
    paging = read_paging(laid.pages)
    places = (paging.physical(first) for first, _ in ranges.values())
    return min((page for page in places if page is not None and page > 1), default=None)


def split(
    laid: DocumentLayout,
    ranges: Mapping[str, tuple[int, int]],
    titles: Mapping[str, str] | None = None,
    agenda_end: int = 0,
) -> Split:
    """Cut a document into its papers.

    Every start that the publishing system marks (bookmarks, stamps, the agenda's page ranges) is used. The pages
    themselves are asked too, unless the bookmarks name every paper.

    Args:
        laid: The document after layout.
        ranges: Printed page range of each agenda item, as the agenda announces it.
        titles: Title of each agenda item: papers of a source without pages are filed by them.
        agenda_end: The last page on which an agenda item stands.
    """
    pages = laid.pages
    paging = read_paging(pages) if laid.paged else Paging(None, len(pages))
    starts = _starts(laid, paging, ranges, titles or {}, agenda_end)
    listed_to = _listed_to(laid)
    starts = [start for start in starts if start.page == 1 or start.page > listed_to]
    runs = _cut(pages, starts)
    cover = next((i for i, run in enumerate(runs) if any(page.items for page in run)), 0)
    papers = [
        _paper(run, starts, first=i <= cover, paged=laid.paged, front=run[0].number <= listed_to)
        for i, run in enumerate(runs)
    ]
    file_papers(papers, paging, ranges, titles or {})
    _link_appendices(papers)
    for paper in papers:
        paper.items = stitch([item for page in paper.pages for item in page.items])
    return Split(papers, paging, list(reconcile(papers, paging, ranges)))


def _starts(
    laid: DocumentLayout,
    paging: Paging,
    ranges: Mapping[str, tuple[int, int]],
    titles: Mapping[str, str],
    agenda_end: int,
) -> list[Start]:
    """The starts from every source that applies to this document."""
    if not laid.paged:
        stamped = stamp_starts(laid.pages, headed=True)
        stamped = (start for start in stamped if not is_title_block_only(laid.pages[: start.page - 1]))
        return [*title_starts(laid.pages, titles), *stamped]
    outlined = list(outline_starts(laid, titles))
    starts = [*outlined, *stamp_starts(laid.pages), *range_starts(ranges, paging)]
    if _is_complete(outlined, laid.pages):
        return [*starts, *_unmarked_minutes(laid.pages, outlined), *_unmarked_appendices(laid.pages, outlined)]
    front = min((start.page for start in starts if start.page > 1), default=0)
    headed = title_starts(laid.pages, titles)  # the agenda's own pages name the items too
    return [
        *starts,
        *(s for s in headed if not s.item or (s.page >= front and not (s.headed and s.page <= agenda_end))),
    ]


def _unmarked_minutes(pages: Sequence[PageLayout], outlined: Sequence[Start]) -> list[Start]:
    """Minutes without a bookmark of their own: they share a file with the front sheet or with other minutes."""
    found: list[Start] = []
    first_item = min(start.page for start in outlined if start.item)
    for run in _cut(pages, outlined):
        later = {page.number for page in run[1:] if heads_further_minutes(page) or looks_like_minutes(page)}
        if later and (run[0].number < first_item or looks_like_minutes(run[0])):
            found.extend(start for start in title_starts(run) if start.page in later)
    return found


def _unmarked_appendices(pages: Sequence[PageLayout], outlined: Sequence[Start]) -> Iterator[Start]:
    """Appendices without a bookmark of their own: they share a file with their report.

    The appendices of an item's later papers are part of those papers.
    """
    first_papers = {start.page for start in outlined if start.item and not start.child}
    for run in _cut(pages, outlined):
        first = run[0]
        if first.number not in first_papers or looks_like_minutes(first) or is_appendix([first], None):
            continue
        seen: set[str] = set()
        for before, page in pairwise(run):
            if starts_with_appendix_heading(page, before) and not appendix_names(page) <= seen:
                seen |= appendix_names(page)
                yield Start(page.number, "title", child=True)


def _is_complete(outlined: Sequence[Start], pages: Sequence[PageLayout]) -> bool:
    """Whether the bookmarks are a publishing system's, which names every paper."""
    return any(start.item for start in outlined) and any(page.stamped_item for page in pages)


def _cut(pages: Sequence[PageLayout], starts: Sequence[Start]) -> list[list[PageLayout]]:
    """Runs of pages between starts; a page left blank by the publishing system is a run of its own."""
    begins = {start.page for start in starts}
    runs: list[list[PageLayout]] = []
    for page in pages:
        if not runs or page.number in begins or _has_notice(page) or _has_notice(runs[-1][-1]):
            runs.append([page])
        else:
            runs[-1].append(page)
    return runs


def _has_notice(page: PageLayout) -> bool:
    return page.blank and any(furniture.kind == "blank_notice" for furniture in page.furniture)


def _paper(pages: list[PageLayout], starts: Sequence[Start], *, first: bool, paged: bool, front: bool) -> Paper:
    here = [start for start in starts if start.page == pages[0].number]
    outlined = next((start for start in here if start.source == "outline"), None)
    title = outlined.title if outlined else None
    # What a lone report's own title block says is the report's to tell.
    item = _item_of(pages, [start for start in here if not (first and start.source == "title")])
    if _has_notice(pages[0]):
        return Paper("blank", None, None, pages)
    judged = _to_judge(pages, paged)
    if not first and is_distribution_list(pages[0], title):
        return Paper("other", title or main_heading(judged, "other"), None, pages, bookmarked=title is not None)
    likely = (None if paged else _kind_of_web_part(pages)) or likely_kinds(judged, first=first, title=title)
    likely = _as_front_sheet(likely) if front else likely
    kind = _kind(next(iter(likely)), judged, title, first=first, child=any(start.child for start in here))
    if first and kind in ("front_sheet", "supplement_letter"):
        item = None
    return Paper(
        kind,
        title or main_heading(judged, kind, ranked=paged),
        item,
        pages,
        bookmarked=title is not None,
        kind_probabilities={kind: 1.0} if kind == "report" and "work_plan" in likely else likely,
    )


def _kind_of_web_part(pages: Sequence[PageLayout]) -> dict[SectionKind, float] | None:
    """The kind of a part of a web page: "Minutes" heads minutes, a title and nothing under it is no paper."""
    blocks = [block for page in pages for block in blocks_in(page.items)]
    if blocks and blocks[0].text.strip(" :").lower() in ("minutes", "cofnodion"):
        return {"minutes": 1.0}
    bare = all(block.kind == "heading" and block.label is None for block in blocks)
    return {"other": 1.0} if bare else None


def _to_judge(pages: list[PageLayout], paged: bool) -> list[PageLayout]:
    """The pages that tell what a paper is: where they are only makeshift, others as long as real ones are."""
    if paged:
        return pages
    sheets: list[list[Item]] = [[]]
    blocks = 0
    for item in (item for page in pages for item in page.items):
        if blocks >= OPENING_BLOCKS:
            sheets.append([])
            blocks = 0
        sheets[-1].append(item)
        blocks += sum(1 for _ in blocks_in([item]))
    furniture = [piece for page in pages for piece in page.furniture]
    return [replace(pages[0], items=items, furniture=furniture, blank=not items) for items in sheets]


def _item_of(pages: Sequence[PageLayout], here: Sequence[Start]) -> str | None:
    """The agenda item of a run: the stamp on it, else what the agenda or the outline says of its first page."""
    stamped = next((page.stamped_item for page in pages if page.stamped_item), None)
    said = {start.source: start.item for start in here if start.item}
    return stamped or said.get("agenda") or said.get("outline") or said.get("title")


def _kind(
    kind: SectionKind, pages: Sequence[PageLayout], title: str | None, *, first: bool, child: bool
) -> SectionKind:
    """The kind of a paper, with regard to what it calls itself and where it is filed."""
    if kind == "work_plan" and _is_cover_report(pages):
        kind = "report"
    if first and kind in ("front_sheet", "supplement_letter", "report"):
        return kind  # an appendix that stands alone is read as the report it is
    if (child or kind in ("report", "other")) and is_appendix(pages, title):
        return "appendix"
    return kind


def _is_cover_report(pages: Sequence[PageLayout]) -> bool:
    """Whether a paper about a work programme is its cover report, with a title block and a recommendation."""
    first = next((page for page in pages if page.items), None)
    if first is None or not has_report_title_block(first):
        return False
    blocks = (block for page in pages[:2] for block in blocks_in(page.items))
    return asks_as_report(pages) or any(heading_kind(block.text) == "recommendations" for block in blocks)


def _link_appendices(papers: Sequence[Paper]) -> None:
    """Find the report of each item and the appendices it owns.

    An item's first paper of kind `other` may be its report. Later papers of that kind are appendices.
    """
    reports: dict[str | None, Paper | None] = {}
    for paper in papers:
        item = paper.agenda_item
        if paper.kind == "blank":
            continue
        is_first = item is not None and item not in reports
        if paper.kind == "other" and is_first and (asks_as_report(paper.pages) or is_briefing(paper.pages)):
            paper.kind = "report"
        report = reports.setdefault(item, None)
        if paper.kind == "report":
            reports[item] = paper
        elif report is not None and (paper.kind == "appendix" or (paper.kind == "other" and item is not None)):
            paper.kind, paper.parent = "appendix", report
