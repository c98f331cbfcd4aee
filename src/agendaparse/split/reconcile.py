"""The agenda held against the pages at hand: where the ranges it announces are not those of an item's papers."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence

from agendaparse.document import Notice
from agendaparse.models.common import number_key
from agendaparse.split.paging import Paging
from agendaparse.split.paper import Paper


def reconcile(papers: Sequence[Paper], paging: Paging, ranges: Mapping[str, tuple[int, int]]) -> Iterator[Notice]:
    """Say where the announced ranges and the pages at hand disagree, seen from both sides.

    A front sheet published alone announces pages that are elsewhere: ranges that begin beyond the last page are
    passed over when no announced page is at hand.
    """
    if paging.shift is None or not ranges:
        return
    filed: dict[str, list[Paper]] = defaultdict(list)
    for paper in papers:
        if paper.agenda_item:
            filed[number_key(paper.agenda_item)].append(paper)
    announced = {number_key(item): (item, pages) for item, pages in ranges.items()}
    any_at_hand = any(paging.physical(first) for first, _ in ranges.values())
    starts_only = all(first == last for first, last in ranges.values())
    for key, (item, (low, high)) in announced.items():
        first, last = paging.physical(low), paging.physical(high)
        held = [page.number for paper in filed.get(key, ()) for page in paper.pages]
        if first is None or last is None:
            at, but = 1, f"the document ends before page {high}" if any_at_hand else ""
        elif not held:
            at, but = first, "no page there belongs to it"
        else:
            agree = held[0] == first and (starts_only or last - 1 <= held[-1] <= last)
            at, but = held[0], f"its papers stand on pages {held[0] - paging.shift} to {held[-1] - paging.shift}"
            but = "" if agree else but
        if but:
            yield Notice(
                "page-range-mismatch", f"the agenda files pages {low} to {high} under item {item}, but {but}", at
            )
    for key, its in filed.items():
        told = next((one for one in its if one.bookmarked or any(page.stamped_item for page in one.pages)), None)
        if told is not None and key not in announced:
            message = f"item {told.agenda_item} has papers here, but the agenda announces no pages for it"
            yield Notice("page-range-mismatch", message, told.first_page)
