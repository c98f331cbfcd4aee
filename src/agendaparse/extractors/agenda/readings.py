"""Competing outlines of an agenda: propose several, score each as a whole and keep the best.

A front sheet holds other lists than its items, such as guidance on interests and the clauses of a motion. The rules
propose the strongest series of numbers. The other lists and the front sheet's own styles challenge it.
"""

from bisect import bisect_right
from collections.abc import Callable, Collection, Iterable, Iterator, Sequence
from itertools import pairwise
from math import floor, sqrt
from typing import NamedTuple

from agendaparse.document import Block
from agendaparse.extractors.agenda.classify import EntryClassifier
from agendaparse.extractors.agenda.entries import has_page_range
from agendaparse.extractors.agenda.numbers import item_series, number_candidates, other_series
from agendaparse.extractors.agenda.unnumbered import unnumbered_titles
from agendaparse.extractors.common.outlines.candidates import HeadingCandidate, describe_heading
from agendaparse.extractors.common.outlines.examples import BY_EXAMPLE, example_bonus, propose_by_example
from agendaparse.extractors.common.outlines.objections import MIN_PLAUSIBLE_SCORE, objection_to
from agendaparse.extractors.common.outlines.proposals import Proposal, propose_by_style
from agendaparse.extractors.common.outlines.scoring import score_outline
from agendaparse.extractors.common.outlines.series import cover_numbers, with_gaps_filled
from agendaparse.grammar.decisions.paragraph_kinds import is_operative
from agendaparse.grammar.meetings.agenda_words import is_agenda_heading, is_standing_title
from agendaparse.grammar.meetings.venues import is_place
from agendaparse.grammar.names.members import is_certain_member
from agendaparse.utils.grouping import group_consecutive
from agendaparse.utils.readings import Choice, Reading, choose

RULES = "rules"  # the source of the default reading
PAGE_RANGES = 2.0  # the weight of an item that has a page range
MIN_LEAD = 1.5  # by which an outline must beat the rules
MIN_LEAD_OF_SUPERSET = 0.25  # the same for one that keeps every item of the rules
MIN_TYPICAL_ITEMS = 2  # standing titles or page ranges that an unnumbered outline needs
MIN_TYPICAL_AFTER_COVER = 3  # the same, to show that the numbers above them are not items
HEADING_DISTANCE = 3  # entries from the heading of a part to its first item
MAX_PARAGRAPHS_TO_RANGE = 12  # from a title to its page range


class AgendaReading(NamedTuple):
    """One possible list of items, and what proposed it."""

    source: str
    series: Sequence[HeadingCandidate]

    @property
    def indices(self) -> frozenset[int]:
        """The positions of its titles."""
        return frozenset(title.index for title in self.series)


def choose_items(
    entries: Sequence[Block],
    heading: int | None,
    breaks: Collection[int],
    names_part: Callable[[Block], bool],
    *,
    supplement: bool,
) -> Choice[Sequence[HeadingCandidate]]:
    """Choose the entries that are the titles of items.

    Args:
        entries: The entries of the agenda pages.
        heading: The position of the agenda's heading, or None.
        breaks: The positions of headings after which the numbers may restart.
        names_part: Whether an entry is the heading of a part.
        supplement: Whether any number may be skipped.
    """
    start = 0 if heading is None else heading + 1
    candidates = number_candidates(entries, heading or 0, breaks)
    candidates = candidates if supplement else _without_cover(entries, start, candidates)
    series = item_series(entries, heading or 0, candidates, supplement=supplement)
    series = _without_other_lists(entries, series, names_part)

    def is_inner_list(series: Sequence[HeadingCandidate]) -> bool:
        return not supplement and _is_inner_list(entries, series, heading)

    if not _is_enough(entries, series, heading, supplement=supplement):
        series = _unnumbered(unnumbered_titles(entries, start, names_part))
    elif is_inner_list(series):
        series = _unnumbered(unnumbered_titles(entries, start, names_part)) or series
    rules = AgendaReading(RULES, series)
    rivals = {reading.indices: reading for reading in _challengers(entries, start, rules, candidates, names_part)}
    by_example = propose_by_example(entries, lambda candidate: candidate.index < start)
    readings = [rules, *(rival for rival in rivals.values() if _is_rival(entries, rival, rules))]
    readings += [
        reading
        for reading in _example_readings(by_example, candidates)
        if not series or _is_rival(entries, reading, rules)
    ]
    paged = [position for position, entry in enumerate(entries) if has_page_range(entry)]

    def lead_needed(rival: Sequence[HeadingCandidate]) -> float:
        return MIN_LEAD_OF_SUPERSET if series and rules.indices < {title.index for title in rival} else MIN_LEAD

    def objection(reading: Reading[Sequence[HeadingCandidate]]) -> str | None:
        return "it is a list under one of the items" if is_inner_list(reading.value) else objection_to(reading)

    scored = (_scored(entries, reading, paged, by_example) for reading in readings)
    return choose(scored, lead=lead_needed, objection=objection)


def _is_inner_list(entries: Sequence[Block], series: Sequence[HeadingCandidate], heading: int | None) -> bool:
    """Whether a plain series has no typical item, and the standing titles above it are not items of the same list."""
    if (
        not series
        or all(title.emphasis for title in series)
        or _typical_of_items(entries, (title.index for title in series))
    ):
        return False
    above = range(0 if heading is None else heading + 1, series[0].index)
    standing = [index for index in above if is_standing_title(entries[index].text)]
    if len(standing) < MIN_TYPICAL_ITEMS:
        return False
    return not any(map(EntryClassifier(entries, series, heading).is_leading_item, standing))


def _without_cover(entries: Sequence[Block], start: int, candidates: list[HeadingCandidate]) -> list[HeadingCandidate]:
    """Drop the numbers above the first typical item that it does not continue, unless they are an agenda too.

    That of another meeting is directly under the heading, or is worded as business: "To elect a chair".
    """
    typical = _typical_of_items(entries, range(start, len(entries)))
    cover = cover_numbers(candidates, typical[0]) if len(typical) >= MIN_TYPICAL_AFTER_COVER else []
    under_heading = (start, start + 1) if start else ()
    is_agenda = any(is_operative(candidate.title) or candidate.index in under_heading for candidate in cover[:2])
    return candidates if is_agenda else candidates[len(cover) :]


def _without_other_lists(
    entries: Sequence[Block], series: Sequence[HeadingCandidate], names_part: Callable[[Block], bool]
) -> list[HeadingCandidate]:
    """Where numbers restart, drop a run that is the members, an address, or guidance beside an agenda with papers."""
    runs = group_consecutive(series, lambda run, title: title.ordinal >= floor(run[-1].ordinal))
    has_papers = any(has_page_range(entries[title.index]) for title in series)

    def is_business(run: Sequence[HeadingCandidate]) -> bool:
        titles = [entries[candidate.index] for candidate in run]
        if 2 * sum(is_certain_member(title.text) for title in titles) > len(titles):
            return False
        if run is runs[0] and len(run) == 1 and run[0].ordinal > 1 and is_place(titles[0].full_text):
            return False
        above = entries[max(0, run[0].index - HEADING_DISTANCE) : run[0].index]
        in_part = any(names_part(entry) or (entry.label is not None and entry.bold) for entry in above)
        span = entries[run[0].index : run[-1].index + HEADING_DISTANCE]
        return (
            not has_papers
            or in_part
            or any(map(has_page_range, span))
            or any(is_standing_title(t.text) for t in titles)
        )

    return [title for run in runs if len(runs) == 1 or is_business(run) for title in run]


def _is_enough(
    entries: Sequence[Block], series: Sequence[HeadingCandidate], heading: int | None, *, supplement: bool
) -> bool:
    """A single number is an item only under the agenda's heading, with pages, or emphasised in a supplement."""
    if len(series) != 1:
        return bool(series)
    only = series[0]
    if entries[only.index].heads_meeting_row:
        return True
    under_heading = heading is not None and heading < only.index and not only.shape.startswith("(")
    return (
        under_heading or has_page_range(entries[only.index]) or (supplement and (bool(only.emphasis) or only.set_off))
    )


def _unnumbered(indices: Sequence[int]) -> list[HeadingCandidate]:
    return [HeadingCandidate(position, None) for position in indices]


def _challengers(
    entries: Sequence[Block],
    start: int,
    rules: AgendaReading,
    candidates: Sequence[HeadingCandidate],
    names_part: Callable[[Block], bool],
) -> Iterator[AgendaReading]:
    for series in other_series(candidates, rules.series):
        yield AgendaReading("another series of numbers", series)
    by_index = {candidate.index: candidate for candidate in candidates}
    for proposal in propose_by_style(entries):
        indices = [heading.index for heading in proposal.headings if heading.index >= start]
        if proposal.headings[0].number is not None:
            series = [by_index[position] for position in indices if position in by_index]
            if not _joins_two_lists(series, candidates):
                yield AgendaReading(proposal.source, with_gaps_filled(series, candidates))
            continue
        indices = [
            position
            for position in indices
            if not names_part(entries[position]) and not is_agenda_heading(entries[position].text)
        ]
        typical = _typical_of_items(entries, indices)
        if len(typical) >= MIN_TYPICAL_ITEMS and 2 * len(typical) >= indices.index(typical[-1]) - indices.index(
            typical[0]
        ):
            yield AgendaReading(
                proposal.source,
                _unnumbered([position for position in indices if typical[0] <= position <= typical[-1]]),
            )


def _example_readings(proposals: Sequence[Proposal], candidates: Sequence[HeadingCandidate]) -> Iterator[AgendaReading]:
    """The lists of items that resemble a profile's examples."""
    by_index = {candidate.index: candidate for candidate in candidates}
    for proposal in proposals:
        indices = [heading.index for heading in proposal.headings]
        if proposal.headings[0].number is None:
            yield AgendaReading(BY_EXAMPLE, _unnumbered(indices))
        elif all(position in by_index for position in indices):
            yield AgendaReading(BY_EXAMPLE, [by_index[position] for position in indices])


def _joins_two_lists(series: Sequence[HeadingCandidate], candidates: Sequence[HeadingCandidate]) -> bool:
    """Whether a series passes over a number of its own style, as from "4" of one list to "5" of the next."""
    styles = {(title.column, title.emphasis) for title in series}
    within = (candidate for candidate in candidates if series and series[0].index < candidate.index < series[-1].index)
    return any(candidate not in series and (candidate.column, candidate.emphasis) in styles for candidate in within)


def _is_rival(entries: Sequence[Block], reading: AgendaReading, rules: AgendaReading) -> bool:
    """Whether a reading can replace that of the rules.

    Part of their series, such as its bold titles, only confirms it. A list with fewer standing titles and page ranges,
    such as the letters received, is no agenda however long it is.
    """
    restarts = any(before.ordinal > after.ordinal for before, after in pairwise(reading.series))
    if len(reading.series) < 2 or restarts or reading.indices <= rules.indices:
        return False
    return len(_typical_of_items(entries, reading.indices)) >= len(_typical_of_items(entries, rules.indices))


def _typical_of_items(entries: Sequence[Block], indices: Iterable[int]) -> list[int]:
    """The positions that have a standing title or a page range."""
    return [
        position
        for position in indices
        if is_standing_title(entries[position].text) or has_page_range(entries[position])
    ]


def _scored(
    entries: Sequence[Block], reading: AgendaReading, paged: Sequence[int], by_example: Sequence[Proposal]
) -> Reading[Sequence[HeadingCandidate]]:
    """Score a reading by its numbers, titles and style, and by the page ranges that it accounts for."""
    headings = tuple(describe_heading(entries, title.index, numbered=bool(title.value)) for title in reading.series)
    top_level = [head for head, title in zip(headings, reading.series, strict=True) if title.ordinal.is_integer()]
    score = score_outline(entries, top_level or headings, is_usual_title=is_standing_title)
    if reading.source == RULES and headings and not reading.series[0].number:  # a list needs no text under its titles
        score = max(score, MIN_PLAUSIBLE_SCORE)
    indices = sorted(reading.indices)
    own = (
        position
        for position in paged
        if position in reading.indices or not (entries[position].numeral or "").isdecimal()
    )
    owners = {(position, indices[index - 1]) for position in own if (index := bisect_right(indices, position))}
    with_pages = {owner for position, owner in owners if position - owner <= MAX_PARAGRAPHS_TO_RANGE}
    score += PAGE_RANGES * len(with_pages) / sqrt(len(paged) or 1)
    return Reading(reading.source, reading.series, score + example_bonus(headings, by_example))
