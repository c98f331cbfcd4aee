"""Find earlier reports that are attached to a report. They are appendices, and recommend nothing to this meeting."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import TYPE_CHECKING

from agendaparse.document import PageLayout
from agendaparse.extractors.common.context import Context
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.reports.appendices import APPENDIX
from agendaparse.grammar.text import fold
from agendaparse.split import Paper
from agendaparse.split.pages.page_cache import cached_on_page

if TYPE_CHECKING:
    from agendaparse.extractors.reports.structure import TitleBlock

_ATTACHED = regex.compile(rf"\b(?:{APPENDIX}|attached|appended|enclosed)\b", regex.IGNORECASE)
_EARLIER_REPORT = regex.compile(r"\b(?:earlier|previous|original) (?:\w+ )?report\b")


def attach_earlier_reports(papers: Sequence[Paper], ctx: Context) -> list[Paper]:
    """Make each such report, and its own appendices, an appendix of the report before it under the same item."""
    found: list[Paper] = []
    cover: Paper | None = None
    attached: set[int] = set()
    for paper in papers:
        if cover and cover.in_later_pack != paper.in_later_pack:
            cover = None
        if paper.kind == "report":
            if cover and cover.agenda_item == paper.agenda_item and ctx.fresh().guarded(_attaches, cover, paper):
                attached.add(id(paper))
            else:
                cover = paper
        is_appendix = id(paper) in attached or id(paper.parent) in attached
        found.append(replace(paper, kind="appendix", parent=cover) if is_appendix else paper)
    return found


def _attaches(cover: Paper, paper: Paper) -> bool:
    """Whether a report is older than its cover, which names it as an attachment: by its date, title or committee."""
    mentions = [fold(item.text) for item in cover.items if _ATTACHED.search(item.text)]
    if not mentions:
        return False
    old = _title_block(paper.pages[0])
    if old.date is None:
        return False
    new = _title_block(cover.pages[0])
    if new.date is None or old.date >= new.date:
        return False
    other_body = fold(old.committee) if old.committee and old.committee != new.committee else None
    return any(
        any(found.date == old.date for found in find_dates(text))
        or (old.title and fold(old.title) in text)
        or (other_body and other_body in text and "report" in text)
        or _EARLIER_REPORT.search(text)
        for text in mentions
    )


@cached_on_page
def _title_block(page: PageLayout) -> TitleBlock:
    """The title block on a report's first page. A report is compared with the one before it and with those after."""
    from agendaparse.extractors.reports import label_report  # slow to import

    return label_report(page.items, [furniture.text for furniture in page.furniture]).title_block
