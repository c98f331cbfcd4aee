"""Find the scales of charts among runs of text: numbers in equal steps at equal distances."""

import re
from collections.abc import Iterator, Sequence
from itertools import pairwise
from math import isclose

from agendaparse.document.content import Run
from agendaparse.document.geometry import Box
from agendaparse.grammar.values import parse_float
from agendaparse.utils.grouping import group_by, group_consecutive

MIN_TICKS = 4  # of a scale
ALIGNED_PT = 3.0  # by which the edges of its ticks, or the distances between them, may differ

_TICK = re.compile(r"(?P<minus>[-−(]?)£?(?P<number>\d[\d,]{0,14}(?:\.\d{1,4})?) ?(?:%|k|m|bn)?\)?")
_NIL = ("-", "–", "£-")  # as accounts print zero, beside "(20)" for a negative number

Tick = tuple[Run, float]  # a number that may be on a scale, and its value


def ticks_of(runs: Sequence[Run]) -> list[Tick]:
    """The runs that are only a number, from the top down."""
    ticks = [(run, value) for run in runs if not run.rotation and (value := _tick_value(run.text)) is not None]
    return sorted(ticks, key=lambda tick: tick[0].baseline)


def sideways_scales(numbers: Sequence[Tick]) -> Iterator[list[Tick]]:
    """The lines of numbers that include zero, and rise in equal steps at equal distances."""
    for line in group_by(numbers, lambda tick: round(tick[0].baseline)).values():
        line.sort(key=lambda tick: tick[0].box.x0)
        for ticks in group_consecutive(line, lambda before, tick: tick[1] > before[-1][1]):
            if len(ticks) < MIN_TICKS or all(value != 0 for _, value in ticks):
                continue
            steps = [(right.box.mid_x - left.box.mid_x, high - low) for (left, low), (right, high) in pairwise(ticks)]
            if all(_is_same_step(step, steps[0]) for step in steps):
                yield ticks


def upright_scales(numbers: Sequence[Tick]) -> Iterator[Box]:
    """The columns of numbers that fall in equal steps at equal distances. Numbered rows and years rise instead."""
    columns = (
        *group_by(numbers, lambda tick: round(tick[0].box.x1 / ALIGNED_PT)).values(),
        *group_by(numbers, lambda tick: round(tick[0].box.x0 / ALIGNED_PT)).values(),
    )
    for column in columns:
        # Charts that are one above another have their scales in one column.
        for ticks in group_consecutive(column, lambda above, tick: tick[1] < above[-1][1]):
            if len(ticks) < MIN_TICKS:
                continue
            steps = [(lower.baseline - upper.baseline, high - low) for (upper, high), (lower, low) in pairwise(ticks)]
            if all(_is_same_step(step, steps[0]) for step in steps):
                yield Box.around(run.box for run, _ in ticks)


def _is_same_step(step: tuple[float, float], first: tuple[float, float]) -> bool:
    """Whether two steps of a scale, each a distance and a change in value, are equal."""
    distance, change = step
    return isclose(change, first[1]) and abs(distance - first[0]) <= ALIGNED_PT


def _tick_value(text: str) -> float | None:
    if text.strip() in _NIL:
        return 0.0
    match = _TICK.fullmatch(text.strip())
    if match is None:
        return None
    return parse_float(("-" if match["minus"] else "") + match["number"].replace(",", ""))
