"""Choose between competing readings: propose several, score each as a whole, and keep the best and its margin.

Outlines, agendas, attendance lists, title blocks and the kinds of papers are all decided this way:

    choice = choose([Reading(name, value, score(value)) for name, value in proposals], lead=0.5)
    choice.best.value  # the result
    choice.margin  # how clearly it won
"""

from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace
from operator import attrgetter

_by_score = attrgetter("score")


@dataclass(frozen=True, slots=True)
class Reading[T]:
    """One interpretation of part of a paper.

    Attributes:
        name: What proposed it, in a few words.
        value: What it found.
        score: Higher is better. Only the scores of one choice can be compared.
        objection: Why it cannot be right whatever its score, or None. A best reading that has one is not used.
    """

    name: str
    value: T
    score: float
    objection: str | None = None


@dataclass(frozen=True, slots=True)
class Choice[T]:
    """The outcome of comparing readings.

    Attributes:
        best: The reading that is used.
        runner_up: The highest-scoring reading with another result, or None.
        readings: Every reading, in the order proposed.
    """

    best: Reading[T]
    runner_up: Reading[T] | None
    readings: tuple[Reading[T], ...]

    @property
    def margin(self) -> float | None:
        """The lead of `best` over `runner_up`. It is negative if the default was kept against a higher score."""
        return None if self.runner_up is None else self.best.score - self.runner_up.score


def choose[T](
    readings: Iterable[Reading[T]],
    *,
    lead: float | Callable[[T], float] = 0.0,
    key: Callable[[T], object] = lambda value: value,
    objection: Callable[[Reading[T]], str | None] = lambda _: None,
) -> Choice[T]:
    """Choose the reading with the highest score. Of equal readings the earlier one wins.

    Args:
        readings: At least one reading. The first is the default.
        lead: By how much another reading must beat the default, or a function that gives this for its value.
        key: The result of a value. Readings with equal results agree, so one is not the runner-up of the other.
        objection: Why a reading cannot be right, or None. If the winner has one, the best reading without one wins.
    """
    readings = tuple(readings)
    default = readings[0]
    best = max(readings, key=_by_score)
    if best is not default and best.score - default.score < (lead(best.value) if callable(lead) else lead):
        best = default
    if objection(best) is not None:
        readings = tuple(replace(reading, objection=objection(reading)) for reading in readings)
        best = max(readings, key=lambda reading: (reading.objection is None, reading.score))
    rivals = (
        reading
        for reading in readings
        if reading is not best and not reading.objection and key(reading.value) != key(best.value)
    )
    return Choice(best, max(rivals, key=_by_score, default=None), readings)
