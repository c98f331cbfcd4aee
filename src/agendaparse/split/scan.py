"""What the rules of the first pass can see: the document, a candidate, and the paper that is open there."""

import datetime as dt
from bisect import bisect_left
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from functools import cached_property

from agendaparse.document import DocumentLayout, PageLayout
from agendaparse.grammar.meetings.closing_words import end_time
from agendaparse.grammar.meetings.paper_words import has_cue
from agendaparse.grammar.paper_lines import (
    MAIN_LABELS,
    Feature,
    Features,
    Labelled,
    dates_in,
)
from agendaparse.split.candidates import MAX_LINES, PAGE_LINES, Candidate, Lines, read_candidate, title_blocks
from agendaparse.split.pages.agenda_pages import last_agenda_page
from agendaparse.split.pages.continuity import page_number_continues
from agendaparse.split.pages.kinds import likely_kinds, page_kind
from agendaparse.split.pages.last_pages import ends_paper
from agendaparse.split.pages.minutes_pages import are_minutes, last_minutes_page
from agendaparse.split.signals import THRESHOLD, Signal, score
from agendaparse.split.title_signals import title_signals


class Scan:
    """A document with its candidates. What is known of the whole of it is computed once, when a rule needs it."""

    def __init__(self, layout: DocumentLayout, *, runs_on: bool) -> None:
        """Take a document. `runs_on` says whether its papers follow each other without page breaks."""
        self.pages = layout.pages
        self.paged = layout.paged
        self.runs_on = runs_on
        self.lines = Lines(layout.pages, has_breaks=not runs_on)
        self.candidates = _best_readings(title_blocks(self.lines, quick=self.paged and not runs_on))

    def page_of(self, at: int) -> PageLayout:
        """The page that a line starts on."""
        return self.lines.places[at][0]

    def is_page_top(self, at: int) -> bool:
        """Whether a line is the first of a printed page, or follows a manual page break."""
        return self.lines.starts_page(at) or (self.paged and self.lines.places[at][1] == 0)

    def top(self, first: int) -> PageLayout:
        """The first page of a paper that would start at a line, as far as the next title block."""
        page = self.page_of(first)
        is_page = self.is_page_top(first) and (self.paged or first > 0)
        end = first + (len(page.items) if is_page else PAGE_LINES)
        later = (self.candidates[at] for at in range(first + 1, end) if at in self.candidates)
        strong = (candidate.first for candidate in later if score(title_signals(candidate.features)) > THRESHOLD)
        cut = next((at for at in strong if (first and self.runs_on) or self.lines.has_text(first, at)), end)
        if not is_page:
            return self.lines.as_page(first, cut)
        return page if cut == end else replace(page, items=page.items[: cut - first])

    @cached_property
    def starts_with_agenda(self) -> bool:
        """Whether the document is a pack with a front sheet."""
        return "front_sheet" in likely_kinds([self.top(0)], first=True) or last_agenda_page(self.pages) is not None

    @cached_property
    def minutes_end(self) -> int:
        """The last page that is known to belong to the minutes that the document starts with, or 0."""
        return last_minutes_page(self.pages)

    @cached_property
    def closes(self) -> list[int]:
        """The lines that say when a meeting closed."""
        return [at for at, item in enumerate(self.lines.items) if has_cue(item.text, "closed") and end_time(item.text)]

    @cached_property
    def attendances(self) -> list[int]:
        """The first lines of the title blocks that list those present."""
        return sorted(at for at, found in self.candidates.items() if Signal.ATTENDANCE in title_signals(found.features))


@dataclass
class Opening:
    """The start of a paper, or of a possible one, at the line `first`."""

    scan: Scan
    first: int

    @cached_property
    def top(self) -> PageLayout:
        """Its first page."""
        return self.scan.top(self.first)

    @cached_property
    def title_block(self) -> Candidate:
        """Its title block. None is looked for on a page that continues the page numbers."""
        scan = self.scan
        if self.first and self.first in scan.candidates:
            return scan.candidates[self.first]
        is_numbered_on = self.first and page_number_continues(scan.page_of(self.first - 1), self.top)
        return read_candidate(scan.lines, self.first, 0 if is_numbered_on else MAX_LINES)

    @property
    def features(self) -> Features:
        """The features of its title block."""
        return self.title_block.features

    @property
    def starts_page(self) -> bool:
        """Whether it follows a page break that counts."""
        return self.scan.lines.starts_page(self.first)

    @cached_property
    def is_minutes(self) -> bool:
        """Whether its first page reads like minutes."""
        return page_kind(self.top) == "minutes" or are_minutes([self.top])


@dataclass
class Boundary(Opening):
    """A possible start, with the paper that it would end and the latest application that heads a page of that paper."""

    open_paper: Opening
    open_case: str | None

    @cached_property
    def before(self) -> PageLayout:
        """The last lines of the open paper, as a page."""
        return self.scan.lines.as_page(max(self.open_paper.first, self.first - PAGE_LINES), self.first)

    @property
    def follows_manual_break(self) -> bool:
        """Whether it follows a page break in a source without printed pages."""
        return self.starts_page and not self.scan.paged

    @property
    def is_second_meeting(self) -> bool:
        """Whether it has the title, date and attendance of minutes, and the open minutes have listed their own.

        Without a later date it must be titled as minutes, and be outside the open minutes' items. An item may quote
        an earlier meeting, and a confidential part may repeat the heading.
        """
        if not {Feature.DATE, Feature.ATTENDANCE} <= self.features or not self.open_paper.is_minutes:
            return False
        top = range(self.open_paper.first, min(self.first, self.open_paper.first + PAGE_LINES))
        if not any(Feature.ATTENDANCE in self.scan.lines.features(at) for at in top):
            return False
        own_date = max(dates_in(self.open_paper.features), default=dt.date.max)
        if any(date > own_date for date in dates_in(self.features)):
            return not self.features.isdisjoint({Feature.MINUTES, Feature.BODY, Feature.NUMBERING_RESTARTS})
        is_in_items = Feature.NUMBERING_CONTINUES in self.features or self._is_introduced
        return Feature.MINUTES in self.features and not is_in_items

    @property
    def _is_introduced(self) -> bool:
        """Whether it is directly under a heading such as "5. Reports", or a line such as "The notes were read:"."""
        above = self.scan.lines.items[self.first - 1].text
        if ends_paper(self.before) or above.endswith("."):
            return False
        return above.endswith(":") or Feature.NUMBER in self.scan.lines.features(self.first - 1)

    @property
    def is_inside_minutes(self) -> bool:
        """Whether the open paper is minutes that close further on, before any other minutes start."""
        if Feature.ATTENDANCE in self.features or not self.open_paper.is_minutes:
            return False
        close = first_from(self.scan.closes, self.open_paper.title_block.end, 0)
        return self.first < close <= first_from(self.scan.attendances, self.first, close)


def first_from(indexes: Sequence[int], first: int, default: int) -> int:
    """The first of some sorted indexes that is not below `first`."""
    at = bisect_left(indexes, first)
    return indexes[at] if at < len(indexes) else default


def _best_readings(candidates: Iterable[Candidate]) -> dict[int, Candidate]:
    """Of candidates that overlap, keep the best, by its first line."""
    best: dict[int, Candidate] = {}
    taken: set[int] = set()
    for candidate in sorted(candidates, key=_rank, reverse=True):
        if taken.isdisjoint(range(candidate.first, candidate.end)):
            best[candidate.first] = candidate
            taken.update(range(candidate.first, candidate.end))
    return best


def _rank(candidate: Candidate) -> tuple[float, int, int]:
    """Prefer the most evidence, then the most labels, then the fewest lines."""
    of_any_line = {Signal.DISPLAY_TITLE, Signal.KIND_OF_PAPER_NAMED}
    signals = set(title_signals(candidate.features)) - of_any_line
    labels = 0 if Signal.ATTENDANCE in signals else len(candidate.features & MAIN_LABELS - {Labelled.DATE})
    return score(signals), labels, candidate.first
