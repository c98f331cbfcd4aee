"""Assign each paper that has no stamp to an agenda item."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from itertools import pairwise

from agendaparse.grammar.text import fold, folded_words
from agendaparse.split.pages.first_pages import is_distribution_list
from agendaparse.split.pages.last_pages import is_placeholder
from agendaparse.split.paging import Paging
from agendaparse.split.paper import Paper
from agendaparse.split.starts import Place

_WITHOUT_SUBJECT = ("appendix", "front_sheet", "supplement_letter")


@dataclass(frozen=True, slots=True)
class Listing:
    """What the agenda tells the split, by the full number of each item.

    Attributes:
        ranges: The first and last printed page of its papers.
        titles: Its title.
        promised: The items that are said to have a paper in the pack.
        last_page: The last PDF page on which an item is printed.
        list_end: The last PDF page that was known to list items before the agenda was labelled, or 0.
        unnumbered: The titles of the items that have no number.
    """

    ranges: Mapping[str, tuple[int, int]] = field(default_factory=dict)
    titles: Mapping[str, str] = field(default_factory=dict)
    promised: Sequence[str] = ()
    last_page: int = 0
    list_end: int = 0
    unnumbered: Sequence[str] = ()

    @property
    def entries(self) -> list[tuple[str | None, str]]:
        """The number and the title of every item, those without a number first."""
        return [*((None, title) for title in self.unnumbered), *self.titles.items()]


def papers_to_match(papers: Sequence[Paper]) -> list[Paper]:
    """The papers after the first that have a subject of their own, and no item yet."""
    printed = [paper for paper in papers if paper.kind != "blank"]
    return [paper for paper in printed[1:] if paper.kind not in _WITHOUT_SUBJECT and _lacks_item(paper)]


def assign_by_ranges(papers: Sequence[Paper], paging: Paging, ranges: Mapping[str, tuple[int, int]]) -> None:
    """Give each paper without a marked item that of its page range."""
    printed = [paper for paper in papers if paper.kind != "blank"]
    for paper in filter(_lacks_item, printed[1:] if ranges else ()):
        paper.agenda_item = _item_by_range(paper, paging, ranges)


def assign_items(papers: Sequence[Paper], paging: Paging, agenda: Listing, matches: Mapping[Place, str]) -> None:
    """Give each paper that is still without an item that of its match, its heading or else its position."""
    printed = [paper for paper in papers if paper.kind != "blank"]
    later = [(before, paper) for before, paper in pairwise(printed) if _lacks_item(paper)]
    for _, paper in later:
        paper.agenda_item = matches.get(paper.place) or paper.named_item
    _take_items_of_appendices(printed)
    _fill_gaps(printed, agenda)
    is_stamped = any(page.stamped_item for paper in papers for page in paper.pages) and paging.shift is not None
    for before, paper in later:
        if paper.agenda_item is None and _shares_item(paper, before, is_stamped):
            paper.agenda_item = before.agenda_item
    if [paper.kind for paper in printed[:2]] in (["report", "other"], ["report", "appendix"]):
        printed[0].agenda_item = printed[0].agenda_item or printed[1].agenda_item  # only the enclosure is stamped


def _take_items_of_appendices(papers: Sequence[Paper]) -> None:
    """Give a report without an agenda item the item of the appendix that follows it.

    A report before an appendix stamped "Agenda Item 7" has probably lost its own stamp, so it gets item 7. It does not
    if an earlier paper already has item 7, because the appendix may belong to that paper.
    """
    taken: set[str | None] = set()
    for paper, following in pairwise(papers):
        if (paper.kind, following.kind) == ("report", "appendix") and following.agenda_item not in taken:
            paper.agenda_item = paper.agenda_item or following.agenda_item
        taken.add(paper.agenda_item)


def _lacks_item(paper: Paper) -> bool:
    if paper.in_later_pack:
        return False
    return paper.agenda_item is None and not is_distribution_list(paper.pages[0], paper.title)


def _fill_gaps(papers: Sequence[Paper], agenda: Listing) -> None:
    """Assign a report if it is the only one between two items, and only one item between those promises a paper."""
    order = {number: index for index, number in enumerate(agenda.titles)}
    taken = {paper.agenda_item for paper in papers}
    free = [number for number in agenda.promised if number in order and number not in taken]
    known = [(at, order[paper.agenda_item]) for at, paper in enumerate(papers) if paper.agenda_item in order]
    for (first, low), (end, high) in pairwise([*known, (len(papers), len(order))]):
        items = [number for number in free if low < order[number] < high]
        if len(items) == 1:
            _fill_gap(papers[first + 1 : end], items[0], agenda.titles[items[0]])


def _fill_gap(papers: Sequence[Paper], item: str, title: str) -> None:
    """Assign the only report among some papers. Without half of the title's words, it may be another, late report."""
    main = [paper for paper in papers if paper.kind in ("report", "minutes")]
    if len(main) != 1 or main[0].kind != "report":
        return
    printed = set(folded_words(" ".join(block.text for paper in papers for block in paper.items)))
    wanted = {word for word in folded_words(title.partition("(")[0]) if len(word) > len("and")}
    if 2 * len(wanted & printed) >= len(wanted):
        main[0].agenda_item = main[0].agenda_item or item


def _shares_item(paper: Paper, previous: Paper, is_stamped: bool) -> bool:
    """Whether a paper without an agenda item belongs to the item of the previous paper.

    "Appendix B" does, and so does a letter after a report. A second report may be on the next item, so it shares the
    item only if it has a bookmark, or if the pack stamps its items and would have stamped a new one.
    """
    if paper.bookmarked and fold(paper.title or "") in ("blank", "blank page") and not paper.pages[0].items:
        return False  # a filler that was bound in like a paper
    is_enclosure = (
        paper.kind == "other" and previous.kind in ("report", "appendix") and not is_placeholder(paper.pages[0])
    )
    return (is_stamped and paper.kind != "front_sheet") or paper.bookmarked or is_enclosure or paper.kind == "appendix"


def _item_by_range(paper: Paper, paging: Paging, ranges: Mapping[str, tuple[int, int]]) -> str | None:
    for item, (low, high) in sorted(ranges.items(), key=lambda entry: -entry[1][0]):  # of two that overlap, the later
        first, last = paging.pdf_page(low), paging.pdf_page(high)
        if first is not None and first <= paper.first_page <= (last or first):
            return item
    return None
