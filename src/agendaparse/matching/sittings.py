"""Tell apart the meetings that one committee holds on one day, by their times and their business."""

import datetime as dt
from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass
from functools import cached_property
from itertools import combinations

from agendaparse.grammar.text import welsh_words
from agendaparse.matching.titles import is_procedural, same_title
from agendaparse.models import Minutes

MIN_MINUTES_APART = 60  # a meeting may start late, and a draft may have the time on the agenda
_HALF_DAY = 12 * 60  # "am" for "pm" is a misprint


@dataclass(frozen=True, eq=False)
class Outline:
    """What an agenda or a set of minutes says about its meeting.

    Attributes:
        titles: The titles of its items.
        start: When the meeting starts.
        end: When it ended.
        is_minutes: Whether it is a set of minutes.
        is_partial: Whether it has only some of the business: it is a supplement, or all its items are exempt.
    """

    titles: tuple[str, ...]
    start: dt.time | None = None
    end: dt.time | None = None
    is_minutes: bool = False
    is_partial: bool = False

    @classmethod
    def of_minutes(cls, minutes: Minutes) -> Outline:
        """Describe a set of minutes."""
        titles = tuple(item.title for item in minutes.items if item.title)
        return cls(titles, minutes.commenced, minutes.concluded, True, all(item.exempt for item in minutes.items))

    @cached_property
    def business(self) -> list[str]:
        """The titles that are not procedure."""
        return [title for title in self.titles if not is_procedural(title)]

    @cached_property
    def is_welsh(self) -> bool:
        """Whether its titles are in Welsh."""
        return welsh_words(" ".join(self.titles)) > 0


def shared_business(a: Outline, b: Outline) -> float | None:
    """Return the share of the shorter list of business that the other has too; None if they cannot be compared."""
    fewer, more = sorted((a.business, b.business), key=lambda titles: (len(titles), titles))
    if fewer and fewer == more:
        return 1.0
    if not fewer or a.is_welsh != b.is_welsh:
        return None
    return sum(any(same_title(title, other) for other in more) for title in fewer) / len(fewer)


def are_two_meetings(a: Outline, b: Outline) -> bool:
    """Whether two documents of one committee and date are of different meetings."""
    apart = _minutes_apart(a, b)
    if a.is_partial or b.is_partial or apart == 0:
        return False
    if a.is_minutes != b.is_minutes:
        return apart is not None and apart >= MIN_MINUTES_APART and shared_business(a, b) == 0
    if apart is None and a.titles == b.titles:
        return False
    shared = shared_business(a, b)
    if apart is None:  # each opens a meeting of its own, and they have no business in common
        return shared == 0 and is_procedural(a.titles[0]) and is_procedural(b.titles[0])
    if shared is not None and shared < 0.5:
        return True
    if not a.is_minutes:
        return False  # an agenda is published again when the time changes
    if a.start and a.end and b.start and b.end:
        return a.start < a.end <= b.start or b.start < b.end <= a.start
    return apart >= MIN_MINUTES_APART


def _minutes_apart(a: Outline, b: Outline) -> int | None:
    if a.start is None or b.start is None:
        return None
    return abs((a.start.hour - b.start.hour) * 60 + a.start.minute - b.start.minute) % _HALF_DAY


def find_sittings(documents: Collection[Outline]) -> list[list[Outline]]:
    """Group the agendas and minutes of one committee and date by meeting, the earliest meeting first."""
    sittings: list[list[Outline]] = []
    if not any(are_two_meetings(a, b) for a, b in combinations(documents, 2)):
        return [list(documents)]
    for document in sorted(
        documents, key=lambda outline: (outline.is_partial, not outline.is_minutes, *_time_order([outline]))
    ):
        possible = [sitting for sitting in sittings if not any(are_two_meetings(document, other) for other in sitting)]
        if possible:
            max(possible, key=lambda sitting: _fit(document, sitting)).append(document)
        else:
            sittings.append([document])
    return sorted(sittings, key=_time_order)


def has_item_for(titles: Iterable[str | None], sitting: Sequence[Outline]) -> bool:
    """Whether the business of a meeting has one of the titles of a paper."""
    return any(same_title(title, item) for title in titles for outline in sitting for item in outline.business)


def start_of(sitting: Sequence[Outline]) -> dt.time | None:
    """Return the time of a meeting: that on its agenda, else that in its minutes."""
    timed = [(document.is_partial, document.is_minutes, document.start) for document in sitting if document.start]
    return min(timed)[2] if timed else None


def _time_order(sitting: Sequence[Outline]) -> tuple[dt.time, list[str]]:
    return start_of(sitting) or dt.time.max, sitting[0].business


def _fit(document: Outline, sitting: Sequence[Outline]) -> tuple[float, int]:
    distances = [apart for other in sitting if (apart := _minutes_apart(document, other)) is not None]
    return max(shared_business(document, other) or 0.0 for other in sitting), -min(distances, default=_HALF_DAY)
