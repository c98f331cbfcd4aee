"""Cut a document into papers, so that every block is in exactly one, and give each a kind and a title."""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import takewhile
from typing import NamedTuple

from agendaparse.document import DocumentLayout, Item, Notice, PageLayout
from agendaparse.document.layout import InterleavedPapers
from agendaparse.document.texts import OPENING_BLOCKS, blocks_in, opening_texts
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance.labels import starts_present_list
from agendaparse.grammar.meetings.agenda_words import is_agenda_heading
from agendaparse.grammar.paper_marks import names_minute_extract
from agendaparse.grammar.reports.headings import heading_kind
from agendaparse.models.section import FRONT_KINDS, SectionKind
from agendaparse.split.assignment import Listing, assign_by_ranges, assign_items
from agendaparse.split.bound_minutes import resume_minutes
from agendaparse.split.candidates import TITLE_LINES
from agendaparse.split.contents import Contents
from agendaparse.split.page_runs import cut_pages, filler_pages, is_blank_verso
from agendaparse.split.pages.agenda_pages import last_agenda_page
from agendaparse.split.pages.first_pages import (
    has_prose,
    has_report_title_block,
    has_report_wording,
    is_appendix,
    is_briefing,
    is_distribution_list,
    is_report_title,
    is_short_report,
    is_slide_deck,
    is_standing_notice,
    names_report,
)
from agendaparse.split.pages.kinds import likely_kinds, page_kind
from agendaparse.split.pages.minutes_pages import is_minutes_title
from agendaparse.split.pages.titles import main_heading
from agendaparse.split.paging import Paging, read_paging
from agendaparse.split.paper import Paper, first_pack
from agendaparse.split.ranges import usable_ranges
from agendaparse.split.reconcile import reconcile
from agendaparse.split.sources import find_starts, second_paper
from agendaparse.split.starts import Place, Start, range_starts

_MINUTES_HEADING = regex.compile(
    r"""
      (?: (?:draft|unconfirmed|unapproved|approved|printed|public) \s+ )*
      minutes (?: \s+ \(draft\) )?  # "Unconfirmed Minutes", "Minutes (draft)"
    | cofnodion (?:\s+drafft)?      # Welsh: "Cofnodion drafft"
    """,
    regex.IX,
)
# Why `_as_front_sheet` or `_kind_in_context` overrules the classifier with each kind.
_REASONS_IN_CONTEXT: dict[SectionKind, str] = {
    "front_sheet": "it has the list of agenda items",
    "report": "it has a report's title block, or the agenda lists it",
    "appendix": "it is headed as an appendix",
    "other": "it is a standing notice",
}


class Cut(NamedTuple):
    """The papers in order before they are matched to items, and the pack's page numbers."""

    papers: list[Paper]
    paging: Paging
    is_excerpt: bool

    def fits(self, paging: Paging, agenda: Listing) -> bool:
        """Whether other page numbers would put the agenda's page ranges on the same pages."""
        ends = (page for pages in agenda.ranges.values() for page in pages)
        return all(paging.pdf_page(page) == self.paging.pdf_page(page) for page in ends)

    def with_second_pack(self, start: Place, paging: Paging) -> Cut:
        """A copy whose papers from `start` on are of another meeting. `paging` is that of the papers before."""
        papers = [
            replace(paper, in_later_pack=True, agenda_item=None) if paper.place >= start else paper
            for paper in self.papers
        ]
        return Cut(papers, paging, self.is_excerpt)


class Split(NamedTuple):
    """The papers in order, and diagnostics, such as a page range that disagrees with the stamps."""

    papers: list[Paper]
    notes: list[Notice]


def front_paper(
    layout: DocumentLayout, unmarked: Sequence[Start], before: int | None = None, *, list_end: int | None = None
) -> Paper | None:
    """The front sheet, or None. It is cut out first, because its agenda helps to split the rest.

    Args:
        layout: The document after layout.
        unmarked: The result of `initial_starts`.
        before: A PDF page that is known to be after it.
        list_end: The result of `last_list_page`, if the caller has it.
    """
    if layout.interleaved:
        return next(_interleaved_papers(layout.interleaved))
    if list_end is None:
        list_end = last_list_page(layout, unmarked)
    end = min(filter(None, (second_paper(layout, unmarked, list_end), (before, 0) if before else None)), default=None)
    runs = cut_pages(layout.pages, filter(None, [end]))
    pages = [page for place, run in runs.items() if end is None or place < end for page in run]
    is_stated = not layout.paged and _kind_of_web_part(pages) == "front_sheet"
    kinds: dict[SectionKind, float] = (
        {"front_sheet": 1.0} if is_stated else likely_kinds(pages_to_classify(pages, layout.paged), first=True)
    )
    kinds = _as_front_sheet(kinds) if list_end else kinds
    if kinds.keys().isdisjoint(FRONT_KINDS):
        return None
    return Paper(next(iter(kinds)), None, None, [], kind_probabilities=kinds).on_pages(pages)


def first_listed_page(layout: DocumentLayout, ranges: Mapping[str, tuple[int, int]]) -> int | None:
    """The PDF page on which the agenda's first page range starts; None if the file has no such page."""
    paging = read_paging(layout.pages, ranges)
    pages = (paging.pdf_page(first) for first, _ in ranges.values())
    return min((page for page in pages if page is not None and page > 1), default=None)


def cut_papers(
    layout: DocumentLayout,
    unmarked: Sequence[Start],
    agenda: Listing,
    given: Mapping[Place, SectionKind] | None = None,
    paging: Paging | None = None,
) -> Cut:
    """Cut a document into its papers, each with the item that its stamp, bookmark or page range gives it.

    Args:
        layout: The document after layout.
        unmarked: The result of `initial_starts`.
        agenda: What its agenda lists.
        given: The start and the kind of each paper, if a second reader has decided them.
        paging: The pack's page numbers, if they are not those of the whole document.
    """
    paging = paging or _paging_of(layout.pages, layout, agenda)
    if layout.interleaved:
        return Cut(list(_interleaved_papers(layout.interleaved)), paging, layout.source.is_excerpt)
    ranges = usable_ranges(layout, unmarked, agenda, paging)
    starts = find_starts(layout, unmarked, list(range_starts(ranges, paging)), agenda.titles, agenda.last_page)
    starts = [start for start in starts if start.page == 1 or start.place > (agenda.list_end, 0)]
    if given is not None:
        starts = [
            *(start for start in starts if start.place in given),
            *(Start(page, "model", index=at) for page, at in given),
        ]
    papers = list(_papers(layout, starts, agenda.list_end))
    for paper in papers:
        if kind := (given or {}).get(paper.place):
            paper.set_kind(kind, "the caller gave that kind")
    assign_by_ranges(papers, paging, ranges)
    _find_listed_titles(papers, agenda)
    return Cut(papers, paging, layout.source.is_excerpt)


def _find_listed_titles(papers: Sequence[Paper], agenda: Listing) -> None:
    """Give each paper the title on the agenda that it repeats. A paper with an item can repeat only that one's."""
    contents = Contents(agenda.entries)
    for paper in papers[1:]:
        if paper.bookmarked:  # its bookmark has the title
            continue
        mention = contents.named_at_top(paper.items)
        if mention and paper.agenda_item in (None, mention.entry.number):
            paper.listed_title = mention.entry.title
            if any(names_minute_extract(item.text) for item in paper.items[:TITLE_LINES]):
                paper.agenda_item = mention.entry.number  # the matcher would choose the item "Minutes"


def paging_before(second_pack: Place, layout: DocumentLayout, agenda: Listing) -> Paging:
    """The page numbers of the first pack in a file. The numbers and stamps of the next are not of its agenda."""
    return _paging_of([page for page in layout.pages if (page.number, 0) < second_pack], layout, agenda)


def _paging_of(pages: Sequence[PageLayout], layout: DocumentLayout, agenda: Listing) -> Paging:
    return read_paging(pages, agenda.ranges) if layout.paged else Paging(None, len(layout.pages))


def link_papers(cut: Cut, agenda: Listing, matches: Mapping[Place, str], *, paged: bool) -> Split:
    """Tie the papers to their items and the appendices to their reports. `matches` has the items found by title."""
    papers = [replace(paper) for paper in cut.papers]  # the next steps change them
    assign_items(first_pack(papers), cut.paging, agenda, matches)
    papers = resume_minutes(papers, paged=paged)
    _link_appendices(papers, paged=paged)
    return Split(papers, list(reconcile(first_pack(papers), cut.paging, agenda, is_excerpt=cut.is_excerpt)))


def _papers(layout: DocumentLayout, starts: Sequence[Start], list_end: int) -> Iterator[Paper]:
    """The papers between the starts, with their kinds and the items that the publisher marked."""
    fillers = filler_pages(layout.pages, starts)
    by_place: dict[Place, list[Start]] = defaultdict(list, {(number, 0): [] for number in fillers})
    for start in starts:
        by_place[start.place].append(start)
    first = True
    has_items = any(start.item for start in starts)
    for (number, index), run in cut_pages(layout.pages, by_place).items():
        own = by_place[number, index]
        heads_items = first and has_items and any(is_agenda_heading(start.title or "") for start in own)
        if number in fillers or is_blank_verso(run[0]):
            yield Paper("blank", None, None, run)
            continue
        has_agenda = (number, index) <= (list_end, 0)
        paper = _paper(run, own, first=first, paged=layout.paged, has_agenda=has_agenda, heads_items=heads_items)
        yield replace(paper.on_pages(run), index=index, starts=own)
        first = first and not any(page.items for page in run)


def _interleaved_papers(parts: InterleavedPapers) -> Iterator[Paper]:
    """The front sheet and any minutes of a printed meeting page."""
    title = main_heading(parts.agenda, "front_sheet", ranked=False)
    yield Paper("front_sheet", title, None, [], kind_probabilities={"front_sheet": 1.0}).on_pages(parts.agenda)
    if parts.minutes:
        title = main_heading(parts.minutes, "minutes", ranked=False)
        index = next(len(page.items) for page in parts.agenda if page.number == parts.minutes[0].number)
        yield Paper("minutes", title, None, [], kind_probabilities={"minutes": 1.0}, index=index).on_pages(
            parts.minutes
        )


def last_list_page(layout: DocumentLayout, unmarked: Sequence[Start]) -> int:
    """The last PDF page that is known to list agenda items before the agenda is labelled, or 0."""
    ends = [start.place for start in unmarked if start.index or start.source == "notice"][:1]
    runs = cut_pages(layout.pages, ends) if layout.paged else {}
    above = takewhile(lambda place: place not in ends, runs)  # as far as a paper in mid-page, or another front sheet
    return last_agenda_page([page for place in above for page in runs[place]]) or 0


def _as_front_sheet(kinds: dict[SectionKind, float]) -> dict[SectionKind, float]:
    """The kinds of pages that end with a list of items. Only minutes and supplements can have such a list too."""
    if "minutes" in kinds:
        return kinds
    if "supplement_letter" not in kinds:
        return {"front_sheet": 1.0}
    return {kind if kind == "supplement_letter" else "front_sheet": share for kind, share in kinds.items()}


def _paper(
    pages: list[PageLayout], starts: Sequence[Start], *, first: bool, paged: bool, has_agenda: bool, heads_items: bool
) -> Paper:
    """Classify and name a run of pages."""
    bookmark = _bookmark_title(starts)
    sample = pages_to_classify(pages, paged and not any(start.index for start in starts))
    if not first and is_distribution_list(pages[0], bookmark):
        title = bookmark or main_heading(sample, "other")
        return Paper("other", title, None, pages, bookmarked=bookmark is not None, kind_reason="it lists recipients")
    stated, stated_reason = _stated_kind(pages, starts, bookmark, paged=paged)
    kinds: dict[SectionKind, float] = {stated: 1.0} if stated else likely_kinds(sample, first=first, title=bookmark)
    likeliest = next(iter(kinds))
    if has_agenda or (heads_items and "front_sheet" not in kinds):
        kinds = _as_front_sheet(kinds)
    kind = _kind_in_context(next(iter(kinds)), sample, starts, first=first)
    is_certain_report = kind == "report" and ("work_plan" in kinds or kind != next(iter(kinds)))
    paper = Paper(
        kind,
        bookmark or main_heading(sample, kind, ranked=paged),
        None if first and kind in FRONT_KINDS else _marked_item(pages, starts),
        pages,
        bookmarked=bookmark is not None,
        kind_probabilities={kind: 1.0} if is_certain_report else kinds,
        kind_reason=stated_reason if kind == stated else _reason_in_context(kind, likeliest),
    )
    if kind == "report" and not paged and {start.source for start in starts} == {"attachment"}:
        paper.set_kind("appendix", "it is attached to a report, and has no title block")
    return paper


def _reason_in_context(kind: SectionKind, likeliest: SectionKind) -> str | None:
    return None if kind == likeliest else _REASONS_IN_CONTEXT.get(kind)


def _bookmark_title(starts: Sequence[Start]) -> str | None:
    return next((start.title for start in starts if start.source == "outline"), None)


def _stated_kind(
    pages: Sequence[PageLayout], starts: Sequence[Start], bookmark: str | None, *, paged: bool
) -> tuple[SectionKind | None, str]:
    """The kind that a paper's marks, bookmark or markup state, and which of them does. It needs no classifier."""
    for start in starts:
        if start.kind:
            return start.kind, _reason_at(start)
    if paged:
        return _kind_in_bookmark(pages, bookmark), "its bookmark names minutes, and it lists those present"
    return _kind_of_web_part(pages), "its markup or its first heading marks it as such"


def _reason_at(start: Start) -> str:
    if start.source == "form":
        return "it has the form of the other reports on applications"
    if _is_listed_report([start]):
        return "its heading repeats a title of the agenda"
    return "its first lines mark it as such"


def _is_listed_report(starts: Sequence[Start]) -> bool:
    return any(start.kind == "report" and start.is_listed for start in starts)


def _kind_in_bookmark(pages: Sequence[PageLayout], bookmark: str | None) -> SectionKind | None:
    """Minutes, if the bookmark says so and the first page lists those present. It may also name a report about them."""
    if bookmark is None or not is_minutes_title(bookmark) or has_report_title_block(pages[0]):
        return None
    return "minutes" if any(map(starts_present_list, opening_texts(pages[0]))) else None


def _kind_of_web_part(pages: Sequence[PageLayout]) -> SectionKind | None:
    """The kind that the markup or the heading of a part of a web page states, or None.

    The reader of a meeting's page tags its items, and the start of its minutes after its agenda.
    """
    blocks = [block for page in pages for block in blocks_in(page.items)]
    if blocks and blocks[0].tag != "Document" and any(block.heads_meeting_row for block in blocks):
        return "front_sheet"
    if blocks and _MINUTES_HEADING.fullmatch(blocks[0].text.strip(" :")):
        return "minutes"
    return "other" if all(block.kind == "heading" and block.label is None for block in blocks) else None


def pages_to_classify(pages: list[PageLayout], paged: bool) -> list[PageLayout]:
    """The pages as the classifier expects them. Text without pages of its own is cut into pages of the usual length."""
    if paged or not pages:
        return pages
    groups: list[list[Item]] = [[]]
    blocks = 0
    for item in (item for page in pages for item in page.items):
        if blocks >= OPENING_BLOCKS:
            groups.append([])
            blocks = 0
        groups[-1].append(item)
        blocks += sum(1 for _ in blocks_in([item]))
    furniture = [text for page in pages for text in page.furniture]
    return [replace(pages[0], items=items, furniture=furniture, blank=not items) for items in groups]


def _marked_item(pages: Sequence[PageLayout], starts: Sequence[Start]) -> str | None:
    """The agenda item of a paper: its stamp, else the agenda's page range or its bookmark."""
    stamped = next((page.stamped_item for page in pages if page.stamped_item), None)
    items = {start.source: start.item for start in starts if start.item}
    return stamped or items.get("agenda") or items.get("outline")


def _kind_in_context(
    kind: SectionKind, pages: Sequence[PageLayout], starts: Sequence[Start], *, first: bool
) -> SectionKind:
    """Adjust the classifier's kind for what the paper calls itself and for its position in the pack."""
    title = _bookmark_title(starts)
    follows_first_paper = any(start.child for start in starts)
    if _is_listed_report(starts) and not follows_first_paper:
        return "report"  # an agenda may call its papers "Appendix A" and "Appendix B"
    if kind == "report" and not first and is_standing_notice(pages, title):
        return "other"
    if kind == "work_plan" and _is_cover_report(pages):
        kind = "report"
    if kind == "other" and not follows_first_paper and _starts_as_report(pages[0]):
        kind = "report"  # its long body and enclosures outweighed its title block
    if first and kind in (*FRONT_KINDS, "report"):
        return kind  # an appendix in the form of a report is a report when it is published alone
    if (follows_first_paper or kind in ("report", "other")) and is_appendix(pages, title):
        return "appendix"
    return kind


def _starts_as_report(page: PageLayout) -> bool:
    """Whether a page has a report's title block, and reads like a report or says whose it is or whom it is for."""
    if is_short_report(page):
        return True
    return has_report_title_block(page) and (names_report(page) or page_kind(page) == "report")


def _is_cover_report(pages: Sequence[PageLayout]) -> bool:
    """Whether a paper about a work programme is its cover report, with a title block and a recommendation."""
    first = next((page for page in pages if page.items), None)
    if first is None or not has_report_title_block(first):
        return False
    blocks = (block for page in pages[:2] for block in blocks_in(page.items))
    return has_report_wording(pages) or any(heading_kind(block.text) == "recommendations" for block in blocks)


def _link_appendices(papers: Sequence[Paper], *, paged: bool) -> None:
    """Find the report of each item and the appendices that belong to it.

    An item's first paper of kind `other` may be its report. Later papers of that kind are appendices.
    """
    reports: dict[str | None, Paper | None] = {}
    for paper in (paper for paper in papers if paper.kind != "blank"):
        if paper.in_later_pack and paper.kind in FRONT_KINDS:
            reports.clear()
        item = paper.agenda_item
        if item is not None and item not in reports and _is_report_of_item(paper, paged):
            paper.set_kind("report", "it is the first paper of its item, and reads like a report")
        report = reports.setdefault(item, None)
        if paper.kind == "report":
            reports[item] = paper
        elif report is not None and (paper.kind == "appendix" or (paper.kind == "other" and item is not None)):
            paper.kind = "appendix"
            paper.kind_reason = paper.kind_reason or "it follows the report of its item"
            paper.parent = report


def _is_report_of_item(paper: Paper, paged: bool) -> bool:
    """Whether the first paper of an item is its report, although it may be of kind `other`.

    Running text is, if it calls itself a report or would be one when published alone.
    """
    if not paper.may_be_other:
        return False
    if has_report_wording(paper.pages) or is_briefing(paper.pages):
        return True
    if is_slide_deck(paper.pages) or is_standing_notice(paper.pages, paper.title):
        return False
    texts = opening_texts(paper.pages[0])
    if any(map(is_report_title, texts[:2])) and any(text.endswith(".") for text in texts):
        return True
    if not has_prose(paper.pages[0]):
        return False
    return next(iter(likely_kinds(pages_to_classify(paper.pages, paged), first=True))) == "report"
