"""Find earlier reports that are attached to a report. They are appendices, and recommend nothing to this meeting."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING

from agendaparse.extractors.common.context import Context
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.reports.appendices import APPENDIX
from agendaparse.grammar.text import fold
from agendaparse.pipeline.label import LabelledReport, label_reports
from agendaparse.split import Paper

if TYPE_CHECKING:
    from agendaparse.extractors.reports.structure import TitleBlock

_ATTACHED = regex.compile(rf"\b(?:{APPENDIX}|attached|appended|enclosed)\b", regex.IGNORECASE)
_EARLIER_REPORT = regex.compile(r"\b(?:earlier|previous|original) (?:\w+ )?report\b")


def attach_earlier_reports(
    papers: Sequence[Paper], reports: Sequence[LabelledReport], ctx: Context
) -> tuple[list[Paper], list[LabelledReport]]:
    """Make each such report, and its own appendices, an appendix of the report before it under the same item.

    `reports` are labelled already. They are returned with those that had to be labelled for this.
    """
    labelled = list(reports)

    def title_block(paper: Paper) -> TitleBlock | None:
        own = [report for report in labelled if report.paper.items is paper.items]
        if not own:
            own = label_reports([paper], (), ctx.fresh())  # a failure is reported when the pack is labelled
            labelled.extend(own)
        return own[0].structure.title_block if own else None

    found: list[Paper] = []
    cover: Paper | None = None
    attached: set[int] = set()
    for paper in papers:
        if cover and cover.in_later_pack != paper.in_later_pack:
            cover = None
        if paper.kind == "report":
            is_same_item = cover is not None and cover.agenda_item == paper.agenda_item
            if cover and is_same_item and ctx.fresh().guarded(_attaches, cover, paper, title_block):
                attached.add(id(paper))
            else:
                cover = paper
        is_appendix = id(paper) in attached or id(paper.parent) in attached
        found.append(replace(paper, kind="appendix", parent=cover) if is_appendix else paper)
    return found, labelled


def _attaches(cover: Paper, paper: Paper, title_block: Callable[[Paper], TitleBlock | None]) -> bool:
    """Whether a report is older than its cover, which names it as an attachment: by its date, title or committee."""
    mentions = [fold(item.text) for item in cover.items if _ATTACHED.search(item.text)]
    if not mentions:
        return False
    old = title_block(paper)
    if old is None or old.date is None:
        return False
    new = title_block(cover)
    if new is None or new.date is None or old.date >= new.date:
        return False
    other_body = fold(old.committee) if old.committee and old.committee != new.committee else None
    return any(
        any(found.date == old.date for found in find_dates(text))
        or (old.title and fold(old.title) in text)
        or (other_body and other_body in text and "report" in text)
        or _EARLIER_REPORT.search(text)
        for text in mentions
    )
