"""The view of a timeline: the items that are about its subject, and then those that only mention it."""

import heapq
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from itertools import groupby
from typing import Final

from agendaparse.archive.displays.minute_warnings import warning_messages
from agendaparse.archive.displays.motions import MotionSummary, motion_summaries
from agendaparse.archive.displays.sources import Sources
from agendaparse.archive.filters import is_in
from agendaparse.archive.query.rows import Row, grouped
from agendaparse.archive.query.tables import Tables, load_pack
from agendaparse.archive.query.timeline import EventSource, Timeline, TimelineEvent
from agendaparse.display.business import MOTION_KINDS, NO_WORDING, decision_outline, recommendation_outline
from agendaparse.display.printed_lines import contains_wording, printed_lines, split_lines
from agendaparse.display.view import (
    MAX_ROWS,
    Content,
    DisplayPart,
    Entry,
    Heading,
    Line,
    Outline,
    fold,
    for_programmers,
    not_shown,
    section,
    shortened,
)
from agendaparse.display.wording import (
    FROM_PICTURE,
    body_name,
    citation_line,
    counted,
    date_range,
    decision_label,
    joined,
    review_line,
    short_date,
    without_pipes,
)
from agendaparse.errors import SourceError
from agendaparse.grammar.numbers.labels import BULLET
from agendaparse.matching.titles import terms_of
from agendaparse.models import AgendaPack, Recommendation, Resolution, Where
from agendaparse.models.citation import Citation
from agendaparse.models.overlap import reading_position
from agendaparse.utils.grouping import group_consecutive

SHOWN_LINES: Final = 4  # of a decision, or of a recommendation that is still open
MAX_PASSAGE_CHARS: Final = 1000  # of a mention or an interest
MAX_TITLE_CHARS: Final = 80  # of an item that the heading names
OPENING_CHARS: Final = 30  # of a decision, which show that a passage repeats it
MAX_OPENED_PACKS: Final = 10  # the tables have the clauses of a decision, but only its pack has its subheadings

_CALL: Final = "timeline.to_frame()"
_MATTERS_KEY: Final = Line("Items with the same matter number are one piece of business, at several meetings.", "faint")
_NO_MINUTES: Final = Line("No minutes of this meeting were found in the archive.", "faint")
_NO_TITLE: Final = "Title not read"

_Item = Sequence[TimelineEvent]
"""The events of one item at one meeting."""


def timeline_view(timeline: Timeline, *, is_whole: bool = False) -> DisplayPart:
    """The view of a timeline. With `is_whole`, which is for a terminal, text leaves nothing out."""
    items = _items(timeline.events)
    about = [item for item in items if item[0].is_about]
    others = [item for item in items if not item[0].is_about]
    limit = len(items) if is_whole else MAX_ROWS
    entries = _Entries([*others[-limit:], *about[-limit:]], timeline, is_whole=is_whole)
    mentions = entries.latest(others, limit)
    if about:
        passing = entries.fold(f"Mentioned in passing ({counted(len(others), 'other item')})", mentions)
    else:
        passing = section("Mentioned in passing", mentions, counted(len(others), "item"))
    matters = list(_matters(timeline, is_whole=is_whole))
    numbers = _matter_numbers(timeline, is_whole=is_whole)
    in_sight = items if is_whole else (about or others)[-limit:]
    left_out = f"Matches left out because no item was found for them: {timeline.left_out:,}."
    left_out_line = Line(f"{left_out} A search lists them.", "faint", for_readers=left_out)
    body = [
        _heading(timeline, about, has_numbers=any(item[0].matter_id in numbers for item in in_sight)),
        *entries.latest(about, limit),
        passing,
        for_programmers(entries.fold("Follow one matter", matters)),
        left_out_line if timeline.left_out and not is_whole else None,
    ]
    return DisplayPart(joined((timeline.title, timeline.council)), body, call=_CALL)


def events_view(events: Sequence[TimelineEvent]) -> DisplayPart:
    """The view of some events, in the order given."""
    items = _items(events)
    entries = _Entries(items[:MAX_ROWS], Timeline(None, None, None, ()), is_whole=True)
    body = [*entries.entries(items[:MAX_ROWS]), not_shown(len(items) - MAX_ROWS, "item")]
    return DisplayPart("", body)


def _items(events: Iterable[TimelineEvent]) -> list[_Item]:
    return [_in_printed_order(list(own)) for _, own in groupby(events, key=lambda event: event.item_id)]


def _in_printed_order(item: list[TimelineEvent]) -> _Item:
    """Put the votes of an item among its decisions if it has several, so that none stands above the wrong one."""
    votes = [event for event in item if event.kind == "vote"]
    decisions = [event for event in item if event.kind == "decision"]
    if len(decisions) < 2 or len({event.citation.pack for event in (*votes, *decisions)}) > 1:
        return item
    business = heapq.merge(votes, decisions, key=_position)
    return [next(business) if event.kind in ("vote", "decision") else event for event in item]


def _position(event: TimelineEvent) -> tuple[int, float]:
    cited = event.citation
    return reading_position(Where(page=cited.page, bbox=cited.bbox, lines=cited.lines))


def _heading(timeline: Timeline, about: Sequence[_Item], *, has_numbers: bool) -> Heading:
    decisions = sum(event.kind == "decision" for item in about for event in item)
    summary = joined((counted(len(about), "item"), counted(decisions, "decision") or "no decision was read"))
    if not about:
        summary = "No title or decision on this was found, but some items mention it."
    facts = (Line(summary, "faint"), _latest_decision(about, timeline.title), _MATTERS_KEY if has_numbers else "")
    return Heading(joined(("Timeline", _council_of(timeline))), timeline.title or _NO_TITLE, facts)


def _council_of(timeline: Timeline) -> str | None:
    """The council of a timeline, or the only one that its papers name."""
    named = {event.council for event in timeline.events if event.council}
    return named.pop() if len(named) == 1 else timeline.council


def _latest_decision(about: Sequence[_Item], subject: str | None) -> str:
    """Who took the latest decision that was read, when, and under which title if that is not the subject."""
    decided = [item for item in about if any(event.kind == "decision" for event in item)]
    if not decided:
        return ""
    date = decided[-1][0].date
    that_day = [item for item in decided if item[0].date == date]  # the order of their meetings may be unknown
    decisions = (event for item in that_day for event in item if event.kind == "decision")
    kinds = {event.outcome for event in decisions}
    kind, *others = kinds - {"noted"} or kinds
    verb = kind if kind in ("noted", "recommended", "deferred") and not others else "taken"
    bodies = dict.fromkeys(filter(None, (body_name(item[0].committee, item[0].council) for item in that_day)))
    by = f" by {' and '.join(bodies)}" if bodies else ""
    on = f" on {short_date(date)}" if date else " on a date that was not read"
    titles = [item[0].text if item[0].kind == "item" else None for item in that_day]
    if any(terms_of(subject) <= terms_of(title) for title in titles):
        return f"Latest decision found: {verb}{by}{on}"
    title = f"“{shortened(titles[-1], MAX_TITLE_CHARS)}”" if titles[-1] else "an item whose title was not read"
    return f"Latest decision found: {verb}{by}{on}, under {title}"


def _matter_numbers(timeline: Timeline, *, is_whole: bool) -> dict[str, int]:
    """The numbers that tell its matters apart. None are needed if the items in sight are all of one."""
    about = [event for event in timeline.events if event.is_about or is_whole] or timeline.events
    return timeline.matter_numbers if len({event.matter_id for event in about}) > 1 else {}


def _matters(timeline: Timeline, *, is_whole: bool) -> Iterator[Entry]:
    """Each piece of business that has several of the items, with the call or the id that follows it alone."""
    by_matter = grouped((event for event in timeline.events if event.kind == "item"), lambda event: event.matter_id)
    for matter, number in _matter_numbers(timeline, is_whole=is_whole).items():
        items = by_matter[matter]
        detail = joined((counted(len(items), "item"), date_range(items[0].date, items[-1].date)))
        call = Line(matter if is_whole else f'archive.timeline("{matter}")', "code")
        yield Entry(Line(items[0].text or _NO_TITLE), [call], f"matter {number}", detail)


class _Entries:
    """Builds the entries of some items. An event that was copied or unpickled is shown from its fields alone."""

    def __init__(self, items: Sequence[_Item], timeline: Timeline, *, is_whole: bool) -> None:
        """Read the motions of the items, and a few packs. Those of the last items are opened first."""
        self._council = _council_of(timeline)
        self._matter_numbers = _matter_numbers(timeline, is_whole=is_whole)
        self._is_whole = is_whole
        self._has_one_body = len({(item[0].council, item[0].committee) for item in items if item[0].is_about}) <= 1
        self._motions: dict[str, MotionSummary] = {}
        self._packs: dict[str, AgendaPack] = {}
        self._unminuted: set[str] = set()
        self._messages: dict[str, dict[str, str]] = {}
        self._paper_titles: dict[Citation, str] = {}
        sourced = [(event, source) for item in items for event in item if (source := event._source())]
        for _, (*same,) in groupby(sourced, key=lambda pair: id(pair[1].tables)):
            tables = same[0][1].tables
            voted = {
                _motion_id(source.row).rpartition("/motions/")[0] for event, source in same if event.kind == "vote"
            }
            rows = [source.row for event, source in same if event.kind == "item"]
            passages = [event.citation for event, _ in same if event.kind == "mention"]
            flagged = (row["minute"] for row in rows if row.get("warning_codes") and row["minute"])
            with suppress(SourceError):  # the archive has been rewritten or damaged; the events have all the words
                self._motions |= motion_summaries(tables, voted, with_names=True)
                self._unminuted |= _unminuted_meetings(tables, rows)
                self._messages |= warning_messages(tables, flagged)
                self._paper_titles |= _paper_titles(tables, passages)
                self._open_packs(tables, [event for event, _ in reversed(same)])

    def _open_packs(self, tables: Tables, events: Sequence[TimelineEvent]) -> None:
        """Open the packs of the decisions that have lists, and then those of such recommendations."""
        listing = [event for kind in ("decision", "recommendation") for event in events if event.kind == kind]
        packs = dict.fromkeys(event.citation.pack for event in listing if _has_list(event))
        for pack in list(packs)[: MAX_OPENED_PACKS - len(self._packs)]:
            self._packs[pack] = load_pack(tables, pack)

    def fold(self, title: str, body: Sequence[Content]) -> DisplayPart | None:
        """A fold, of which text prints only the title unless the view is whole."""
        part = fold(title, body)
        return part._replace(summary=None) if part and self._is_whole else part

    def latest(self, items: Sequence[_Item], limit: int) -> list[Content]:
        """The entries of the latest items, oldest first."""
        return [not_shown(len(items) - limit, "earlier item", _CALL), *self.entries(items[-limit:])]

    def entries(self, items: Sequence[_Item]) -> list[Entry]:
        """The entries of one list."""
        sources = Sources()
        return [self._entry(item, sources) for item in items]

    def _entry(self, item: _Item, sources: Sources) -> Entry:
        """An item under its date and body: its reports, interests, votes and decisions."""
        first = item[0]
        is_decided = any(event.kind == "decision" for event in item)
        if self._is_whole:
            steps = self._all_steps(item, sources)
        else:
            steps = self._main_steps(item, sources, is_decided=is_decided)
        body = [
            self._why_no_minute(first, is_decided=is_decided),
            review_line(_row(first).get("warning_codes"), self._messages.get(_row(first).get("minute", ""), {})),
            *steps,
        ]
        council = None
        if first.council != self._council:
            council = first.council or "council not read"
        number = self._matter_numbers.get(first.matter_id or "")
        subject = (first.text or _NO_TITLE) if first.kind == "item" else None
        names = [body_name(first.committee, first.council), subject]
        if self._has_one_body:  # the titles then tell the items apart
            names.reverse()
        title, *others = [name for name in names if name] or [_NO_TITLE]
        return Entry(
            title,
            body,
            margin=short_date(first.date) or "Date not read",
            detail=joined((*others, council)),
            note=f"matter {number}" if number else None,
            style="decided" if is_decided else "stop",
        )

    def _why_no_minute(self, first: TimelineEvent, *, is_decided: bool) -> Line | None:
        """That the meeting of an item was not held, or that its minutes are not here."""
        if first.kind != "item":
            return None
        if first.outcome:
            return Line(f"The meeting was {first.outcome}.", "flagged")
        return _NO_MINUTES if _row(first).get("meeting_key") in self._unminuted and not is_decided else None

    def _all_steps(self, item: _Item, sources: Sources) -> Iterator[Content]:
        """Every step, each with its citation where that changes."""
        steps = [event for event in item if event.kind != "item"]
        for cited, (*events,) in groupby(steps or item, key=lambda event: event.citation):
            yield from (self._step(event, item) for event in events if event.kind != "item")
            yield self._paper_line(events[0]) if events[0].kind == "mention" else sources.cite([cited])

    def _main_steps(self, item: _Item, sources: Sources, *, is_decided: bool) -> Iterator[Content]:
        """The reports in a fold, and the other steps. A source follows each passage, and the business of each file."""
        reports = self._reports(item, is_decided=is_decided)
        folded = {"item", "report", "recommendation"} if reports and is_decided else {"item", "report"}
        steps = [event for event in item if event.kind not in folded]
        yield reports
        if not steps:
            yield sources.cite([item[0].citation])
        for run in group_consecutive(steps, _shares_source):
            yield from (self._step(event, item) for event in run)
            if run[0].kind == "mention":
                yield self._paper_line(run[0])
            else:
                business = [event for event in run if event.kind != "interest"]  # which is declared earlier
                yield sources.cite([event.citation for event in business or run[:1]])

    def _paper_line(self, passage: TimelineEvent) -> Line:
        """The source of a passage, which is never folded. The words may be an opposition's or an objector's."""
        line = citation_line(passage.citation)
        title = self._paper_titles.get(passage.citation)
        paper = "" if contains_wording(line.text, title) else shortened(title, MAX_TITLE_CHARS)
        return line._replace(text=joined((paper, line.text, _row(passage).get("from_picture") and FROM_PICTURE)))

    def _reports(self, item: _Item, *, is_decided: bool) -> DisplayPart | None:
        """The reports and, if a decision follows, their recommendations."""
        body: list[Content] = []
        has_recommendations = False
        for event in item:
            if event.kind == "report":
                body += [Line(event.text or _NO_TITLE), citation_line(event.citation)]
            elif event.kind == "recommendation" and is_decided:
                body.append(self._recommendation(event, shown=None))
                has_recommendations = True
        count = counted(sum(event.kind == "report" for event in item), "report")
        if not count:
            return None
        return fold(f"{count} and what was recommended" if has_recommendations else count, body)

    def _step(self, event: TimelineEvent, item: _Item) -> Content:
        text = shortened(event.text, MAX_PASSAGE_CHARS)
        match event.kind:
            case "decision":
                return self._decision(event)
            case "recommendation":
                return self._recommendation(event, SHOWN_LINES)
            case "vote":
                return self._vote(event, item)
            case "report":
                return Entry("Report", detail=text)
            case "interest":
                return Entry("Interest", [Line(text)], detail=event.outcome or "")
        return Line(without_pipes(_before_decisions(text, item)))

    def _decision(self, event: TimelineEvent) -> Outline:
        record = self._record(event)
        if isinstance(record, Resolution):
            return decision_outline(record, SHOWN_LINES)
        row = _row(event)
        kind = row.get("kind") or event.outcome
        if kind in ("resolved", "recommended", "noted"):
            cue = decision_label(kind, "cue" if row.get("basis") == "cue" else "narrative")
        else:
            cue = "Decided"
        addressed = f"{cue} to {row['addressed_to']}" if row.get("addressed_to") else cue
        return Outline(printed_lines(record, event.text or "", _clauses(event)), addressed, SHOWN_LINES, "decided")

    def _recommendation(self, event: TimelineEvent, shown: int | None) -> Outline:
        if isinstance(record := self._record(event), Recommendation):
            return recommendation_outline(record, shown)
        return Outline(split_lines(event.text or "", _clauses(event)), "Recommendation", shown, "proposed")

    def _record(self, event: TimelineEvent) -> object:
        """The record of an event if its pack is open, by the path in its id: "HASH/reports/0/recommendations/1"."""
        record: object = self._packs.get(event.citation.pack)
        for step in _row(event).get("id", "").split("/")[1:]:
            record = record[int(step)] if isinstance(record, tuple) else getattr(record, step, None)
        return record

    def _vote(self, event: TimelineEvent, item: _Item) -> Content:
        """A result, with the wording of its motion unless that was carried and a decision below repeats it."""
        motion = self._motions.get(_motion_id(_row(event)))
        if motion is None:
            return Entry("Vote", [Line(shortened(event.text))], detail=event.outcome or "")
        decisions = (other.text for other in item if other.kind == "decision")
        is_carried = motion.tally is not None and motion.tally.outcome == "carried"
        is_repeated = (
            is_carried and motion.wording and any(contains_wording(text, motion.wording) for text in decisions)
        )
        is_only_vote = sum(other.kind == "vote" for other in item) == 1
        if is_repeated and is_only_vote and motion.kind != MOTION_KINDS["amendment"]:
            return motion.tally
        wording = [] if is_repeated else [Line(motion.gist), motion.in_full]
        return Entry(motion.kind, wording, detail="" if motion.wording else NO_WORDING, note=motion.tally)


def _shares_source(run: Sequence[TimelineEvent], event: TimelineEvent) -> bool:
    return "mention" not in (run[0].kind, event.kind) and run[0].citation.pack == event.citation.pack


def _paper_titles(tables: Tables, citations: Sequence[Citation]) -> dict[Citation, str]:
    """The title of the paper at each citation, in a file that has several. Two papers may share a page."""
    if not citations:
        return {}
    wanted = tables["all_sections"].filter(is_in("pack", {cited.pack for cited in citations}))
    by_pack = grouped(wanted.rows("pack", "title", "first_page", "last_page", "exempt"), "pack")
    titles = {}
    for cited in citations:
        papers = by_pack[cited.pack]
        on_page = [
            row for row in papers if cited.page and (row["first_page"] or 0) <= cited.page <= (row["last_page"] or 0)
        ]
        if len(papers) > 1 and len(on_page) == 1 and not on_page[0]["exempt"] and not cited.page_file:
            titles[cited] = on_page[0]["title"] or ""
    return titles


def _unminuted_meetings(tables: Tables, rows: Iterable[Row]) -> set[str]:
    """The keys of those meetings of some rows that the archive knows only from an agenda or a report."""
    keys = {key for row in rows if (key := row.get("meeting_key"))}
    meetings = tables["meetings"].filter(is_in("meeting_key", keys)).rows("meeting_key", "source")
    return {row["meeting_key"] for row in meetings if row["source"] != "minutes"}


def _before_decisions(passage: str, item: _Item) -> str:
    """A passage up to where it starts to repeat a decision of its item, which is shown in its own lines."""
    openings = (event.text[:OPENING_CHARS] for event in item if event.kind == "decision" and event.text)
    starts = [passage.find(opening) for opening in openings if len(opening) == OPENING_CHARS and opening in passage]
    if not starts:
        return passage
    before = passage[: min(starts)].rstrip("… ")
    return before and f"{before} …"


def _row(event: TimelineEvent) -> Row:
    source: EventSource | None = event._source()
    return source.row if source else {}


def _motion_id(row: Row) -> str:
    """The id of the motion of a row of `votes` or `motions`."""
    return str(row.get("id", "")).removesuffix("/vote")


def _clauses(event: TimelineEvent) -> list[tuple[str, str]]:
    return [(clause["label"], clause["text"]) for clause in _row(event).get("clauses") or ()]


def _has_list(event: TimelineEvent) -> bool:
    return bool(_clauses(event)) or any(mark in (event.text or "") for mark in (BULLET, ": "))
