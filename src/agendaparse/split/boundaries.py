"""Go through the candidates in order, and start a paper at each one whose score is high enough."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cached_property

from agendaparse.document import DocumentLayout, PageLayout
from agendaparse.document.texts import blocks_in, opening_texts
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.meetings.closing_words import end_time
from agendaparse.grammar.meetings.paper_words import has_cue
from agendaparse.grammar.paper_lines import MAIN_LABELS, dates_in
from agendaparse.grammar.reports.appendices import heads_appendix
from agendaparse.grammar.tables.plan_columns import names_plan
from agendaparse.split.candidates import MAX_LINES, PAGE_LINES, Candidate, Lines, read_candidate, title_blocks
from agendaparse.split.pages.agenda_pages import last_agenda_page
from agendaparse.split.pages.cases import case_of
from agendaparse.split.pages.continuity import own_number, page_number_continues, repeats_head, running_text
from agendaparse.split.pages.first_pages import (
    appendix_names,
    ends_report,
    has_report_title_block,
    is_appendix,
    is_distribution_list,
    looks_like_minutes,
    names_report,
)
from agendaparse.split.pages.kinds import likely_kinds, page_kind
from agendaparse.split.pages.last_pages import closes_minutes, ends_paper, is_signature
from agendaparse.split.pages.minutes_pages import are_minutes, last_minutes_page
from agendaparse.split.score import THRESHOLD, TITLE_ONLY, is_first_page, page_signals, score, title_signals
from agendaparse.split.starts import Start

COVER_WORDS = 60  # a first page with no more words than this is a cover
MIN_TITLE_SCORE = 2.5  # of the lines of a candidate, below which its context is not examined
_OWN_TOP = frozenset({"author:", "first section", "form", "enclosure", "kind of paper", "reference:", "chair"})
_NAMES_ISSUER = frozenset({"committee:", "author:", "body", "form", "enclosure", "appendix"})
_OWN_SIGNALS = frozenset({"attendance", "report labels", "author named"})  # that no running head gives


def scored_starts(layout: DocumentLayout) -> list[Start]:
    """The starts that the text itself shows, without the publisher's marks or the agenda.

    If the papers run on, a page break may fall even inside a title block. The scan is then repeated, to allow for that.
    """
    if not any(page.items for page in layout.pages):
        return []
    starts = list(_Scan(layout, runs_on=not layout.source.paged).starts())
    return list(_Scan(layout, runs_on=True).starts()) if layout.paged and papers_run_on(starts) else starts


def papers_run_on(starts: Sequence[Start]) -> bool:
    """Whether a third of the papers start in mid-page, as when a text is printed."""
    return 3 * sum(start.index > 0 for start in starts) >= len(starts) > 0


def _best_readings(candidates: Iterable[Candidate]) -> dict[int, Candidate]:
    """Of candidates that overlap, keep the one with the most evidence and then the fewest lines, by its first line."""

    def rank(one: Candidate) -> tuple[float, int, int]:
        signals = set(title_signals(one.features)) - {"display title", "kind of paper named"}  # any line may add these
        return score(signals), 0 if "attendance" in signals else len(one.features & MAIN_LABELS - {"date:"}), one.first

    best: dict[int, Candidate] = {}
    taken: set[int] = set()
    for one in sorted(candidates, key=rank, reverse=True):
        if taken.isdisjoint(range(one.first, one.end)):
            best[one.first] = one
            taken.update(range(one.first, one.end))
    return best


@dataclass
class _OpenPaper:
    """The paper that the lines read so far end in: its title block, its first page and its latest application."""

    candidate: Candidate
    top: PageLayout
    case: str | None = None

    @cached_property
    def is_minutes(self) -> bool:
        return page_kind(self.top) == "minutes" or are_minutes([self.top])


class _Scan:
    """One pass over the candidates of a document."""

    def __init__(self, layout: DocumentLayout, *, runs_on: bool) -> None:
        self._pages, self._paged, self._runs_on = layout.pages, layout.paged, runs_on
        self._lines = lines = Lines(layout.pages, has_breaks=not runs_on)
        self._candidates = _best_readings(title_blocks(lines, quick=self._paged and not runs_on))

    @cached_property
    def _paper(self) -> _OpenPaper:
        """The open paper, until `starts` replaces it. Most lone papers have no candidate to compare with it."""
        return _OpenPaper(read_candidate(self._lines, 0), top := self._top(0), case_of(top))

    def starts(self) -> Iterator[Start]:
        lines = self._lines
        for at in (at for at in range(1, len(lines.items)) if at in self._candidates or self._is_page_top(at)):
            top = self._top(at)
            is_needed = not page_number_continues(lines.places[at - 1][0], top)  # else only the page's own tests count
            candidate = self._candidates.get(at) or read_candidate(lines, at, MAX_LINES * is_needed)
            signals = self._at_page_break(candidate, top) if self._is_page_top(at) else []
            if score(signals) < THRESHOLD and at in self._candidates and "head repeated" not in signals:
                signals = self._in_text(candidate, top)  # what would start a paper in mid-page does so here too
            if score(signals) >= THRESHOLD and not self._belongs_to_open_paper(candidate, top):
                self._paper = _OpenPaper(candidate, top, case_of(top))
                yield Start(top.number, "title", index=lines.places[at][1], signals=tuple(signals))
            elif lines.starts_page(at) and (case := case_of(top)):
                self._paper.case = case

    def _is_page_top(self, at: int) -> bool:
        return self._lines.starts_page(at) or (self._paged and self._lines.places[at][1] == 0)

    def _top(self, first: int) -> PageLayout:
        """The first page of a paper that would start at a line, as far as the next title block."""
        page = self._lines.places[first][0]
        is_page = self._is_page_top(first) and (self._paged or first > 0)
        end = first + (len(page.items) if is_page else PAGE_LINES)
        later = (self._candidates[at] for at in range(first + 1, end) if at in self._candidates)
        strong = (one.first for one in later if score(title_signals(one.features)) > THRESHOLD)
        cut = next((at for at in strong if (first and self._runs_on) or self._lines.has_text(first, at)), end)
        if not is_page:
            return self._lines.as_page(first, cut)
        return page if cut == end else replace(page, items=page.items[: cut - first])

    def _in_text(self, candidate: Candidate, top: PageLayout) -> list[str]:
        """The signals of a candidate without those of a printed page's top."""
        signals, opened, lines = title_signals(candidate.features), self._paper.candidate.first, self._lines
        before = lines.as_page(max(opened, candidate.first - PAGE_LINES), candidate.first)
        may_be_report = opened or "first section" in candidate.features  # an agenda lists applications too
        if "reference:" in candidate.features and may_be_report and self._is_new_case(top, before):
            signals.append("new application")
        if score(signals) < MIN_TITLE_SCORE or (self._paged and TITLE_ONLY.issuperset(signals)):
            return []
        is_in_pack, is_manual = self._starts_with_agenda, lines.starts_page(candidate.first) and not self._paged
        is_numbered_on = (own_number(lines.places[candidate.first][0]) or 0) > 1 and not self._has_pack_numbers
        is_dated_line = "date" in lines.features(candidate.first) and _OWN_SIGNALS.isdisjoint(signals)
        is_lone_minutes = not is_in_pack and self._paper.is_minutes and (self._paged or "attendance" not in signals)
        may_quote = not is_in_pack or self._is_quoted(candidate)  # minutes are headed "Report of the Cabinet" too
        found, above = candidate.features, before.items[-1].text
        is_under_item = "number" in lines.features(candidate.first - 1) and not (is_manual or above.endswith("."))
        tests = {
            "only a heading": set(signals) - TITLE_ONLY <= ({"author named"} if may_quote else set()),
            "manual page break" if is_manual else "no page break": True,
            "printed page": self._paged,
            "after an agenda": is_in_pack,
            "papers run on": self._paged and self._runs_on,
            "papers start on new pages": not is_manual and opened and lines.starts_page(opened),
            "page number continues": self._paged and is_numbered_on and "attendance" not in signals,
            "under a heading of end matter": "end matter" in lines.features(candidate.first - 1) and not is_manual,
            "undated, under a numbered heading": is_under_item and found.isdisjoint({"date", "enclosure", "minutes"}),
            "names no body or author": "report labels" in signals and found.isdisjoint(_NAMES_ISSUER),
            "running head continues": is_dated_line and top.items[0].text in (one.text for one in before.items[1:]),
            "previous paper has ended": ends_paper(before),
            "minutes have not closed": self._is_quoted(candidate) or (is_lone_minutes and not closes_minutes(before)),
        }
        return [*signals, *(signal for signal, holds in tests.items() if holds)]

    def _at_page_break(self, candidate: Candidate, page: PageLayout) -> list[str]:
        """The signals of a candidate at the top of a page."""
        last = self._lines.places[candidate.first - 1][0]  # the last page on which a block starts
        index = bisect_left(self._pages, page.number, key=lambda one: one.number)
        before = self._pages[index - 1]
        if self._runs_on and candidate.end > candidate.first + len(page.items):
            return []  # its title block starts further down
        if case_of(page) is not None:
            return ["new application"] if self._is_new_case(page, last) or own_number(page) == 1 else []
        if is_distribution_list(page):
            return ["distribution list"]
        if "emphasis" in candidate.features and self._lacks_furniture(index):
            return ["page numbers and running head end"]
        is_reached = before is last or any(before.number in item.pages for item in last.items)
        is_padded = not (is_reached or page_number_continues(before, page))
        before = last if is_padded else before
        if page_number_continues(before, page):
            if not (looks_like_minutes(page) or (names_report(page) and has_report_title_block(page))):
                return []
            if is_padded or self._has_pack_numbers:
                is_start = not (ends_report(page) or repeats_head(before, page)) and is_first_page(page, before)
                return ["first page of its kind"] * is_start
        signals = page_signals(title_signals(candidate.features), page, before)
        signals = [one for one in signals if self._paged or not one.startswith("paper s")]  # Word has no sheets
        return [] if score(signals) >= THRESHOLD and self._follows_cover(candidate, page) else signals

    @cached_property
    def _starts_with_agenda(self) -> bool:
        return "front_sheet" in likely_kinds([self._top(0)], first=True) or last_agenda_page(self._pages) is not None

    @cached_property
    def _minutes_end(self) -> int:
        """The last page that is known to belong to the minutes that the document starts with, or 0."""
        return last_minutes_page(self._pages)

    @property
    def _has_pack_numbers(self) -> bool:
        """Whether the page numbers of the open paper are those of the agenda, or continue them."""
        top = self._lines.places[self._paper.candidate.first][0]
        return (top.number == 1 or (own_number(top) or 0) > 1) and self._starts_with_agenda

    def _is_new_case(self, top: PageLayout, before: PageLayout) -> bool:
        """Minutes record many applications, and a report may repeat the facts of its own after its title page."""
        paper, case = self._paper, case_of(top)
        if case is None or (paper.case is None and any(case in text for text in opening_texts(paper.top))):
            return False
        return case != paper.case and not (paper.is_minutes and not closes_minutes(before))

    def _lacks_furniture(self, index: int) -> bool:
        """Whether a page lacks the page number and running text of the paper before, which never resume."""
        page, before = self._pages[index], self._pages[index - 1]
        if (own_number(before) or 0) < 2 or not running_text(before) or own_number(page) or running_text(page):
            return False
        return next(filter(None, map(own_number, self._pages[index + 1 :])), 1) == 1 and not is_signature(page)

    def _belongs_to_open_paper(self, candidate: Candidate, top: PageLayout) -> bool:
        """Whether a candidate follows a cover, continues a title block, appendix or plan, or is quoted in minutes."""
        opened, lines, found = self._paper.candidate, self._lines, candidate.features
        is_agenda = "agenda" in found or ("summons" in found and "attendance" not in found)
        if is_agenda and not (opened.first or found & {"minutes", "supplement"} or self._paper.is_minutes):
            return True
        if lines.starts_page(candidate.first) and lines.starts_page(opened.first) and self._paged:
            return top.number <= self._minutes_end
        if candidate.first < opened.end or not lines.has_text(opened.first, candidate.first):
            return True
        if "attendance" in found:
            return self._has_cover(candidate) or self._cites_meeting(candidate)
        if "enclosure" in found and (names := appendix_names(top)):
            return names <= appendix_names(self._paper.top) or self._is_quoted(candidate)
        tests = self._is_quoted, self._has_cover, self._cites_meeting, self._repeats_title
        is_inner = not self._starts_with_agenda and any(test(candidate) for test in tests)
        return is_inner or (not lines.starts_page(candidate.first) and self._is_entry(candidate))

    def _has_cover(self, candidate: Candidate) -> bool:
        """Whether the first paper has only a candidate's date, and no attendance, agenda or text of a report."""
        cover = {one for at in range(min(candidate.first, PAGE_LINES)) for one in self._lines.features(at)}
        if self._paper.candidate.first or cover & {"attendance", "agenda", "summons"}:
            return False
        is_bare = candidate.first < MAX_LINES // 2 and cover.isdisjoint({"number", "first section", *MAIN_LABELS})
        return (is_bare or "attendance" in candidate.features) and bool(dates_in(cover & candidate.features))

    def _cites_meeting(self, candidate: Candidate) -> bool:
        """Whether the open paper goes on past a meeting that is not the next one: it is earlier, or lacks a title."""
        own, found, at = self._paper.candidate.features, candidate.features, candidate.first
        is_earlier = any(date < min(dates_in(own), default="") for date in dates_in(found))
        if "attendance" not in found:
            return is_earlier and found.isdisjoint(_OWN_TOP) and not self._lines.starts_page(at)
        goes_on = "numbering continues" in found and not closes_minutes(self._lines.as_page(max(0, at - MAX_LINES), at))
        may_cite = self._paper.is_minutes or not self._starts_with_agenda
        return goes_on and may_cite and (is_earlier or "minutes" in own - found)

    def _repeats_title(self, candidate: Candidate) -> bool:
        """Whether a report prints its title block again, as it may after a summary."""
        lines, (first, end, _) = self._lines, self._paper.candidate
        own = {one.text for one in lines.items[first:end]}
        new = (lines.features(at) for at in range(candidate.first, candidate.end) if lines.items[at].text not in own)
        return "title:" in candidate.features and all(one - {"emphasis"} == {"first section"} for one in new)

    def _is_entry(self, candidate: Candidate) -> bool:
        """Whether a candidate is an entry of a plan, or is under the last item of a list, like one further up."""
        opened, found, lines = self._paper.candidate.first, candidate.features, self._lines
        is_lone_plan = not (opened or self._starts_with_agenda) and any(names_plan(one.text) for one in lines.items[:2])
        own_top = {"enclosure", "form", "numbering restarts" if is_lone_plan else "first section"}
        if found.isdisjoint(own_top) and (is_lone_plan or page_kind(self._paper.top) == "work_plan"):
            return True
        above = map(self._candidates.get, range(max(opened + 1, candidate.first - PAGE_LINES), candidate.first))
        listed = (one.features for one in above if one and "numbering continues" in one.features)
        shape = found - dates_in(found) - {"numbering restarts"}  # that may be the numbering of the next paper
        return bool(lines.number(candidate.first - 1)) and any(shape <= one for one in listed)

    def _is_quoted(self, candidate: Candidate) -> bool:
        """Whether the open paper is minutes that close after a candidate, before any other minutes start."""
        if "attendance" in candidate.features or not self._paper.is_minutes:
            return False
        close = next((at for at in self._closes if at >= self._paper.candidate.end), 0)
        between = filter(None, map(self._candidates.get, range(candidate.first, close)))
        return close > candidate.first and not any("attendance" in title_signals(one.features) for one in between)

    @cached_property
    def _closes(self) -> list[int]:
        return [at for at, item in enumerate(self._lines.items) if has_cue(item.text, "closed") and end_time(item.text)]

    def _follows_cover(self, candidate: Candidate, page: PageLayout) -> bool:
        """Whether a page that looks like a start only repeats its paper's heading, or follows its cover."""
        if has_report_title_block(page) or looks_like_minutes(page) or "attendance" in candidate.features:
            return False
        first, top = self._paper.top, opening_texts(page)[:1]
        if top == opening_texts(first)[:1] and any(map(find_dates, top)):
            return True  # a running head that layout left in the text
        names, own_names = appendix_names(page), appendix_names(first)
        if names and own_names:
            return names <= own_names and is_appendix([first], None)
        if any(map(heads_appendix, opening_texts(page)[:3])) or "kind of paper" in candidate.features:
            return False
        is_next = candidate.first == self._paper.candidate.first + len(first.items)
        is_short = is_next and sum(block.word_count for block in blocks_in(first.items)) <= COVER_WORDS
        return is_short and (first.number == 1 or is_appendix([first], None))
