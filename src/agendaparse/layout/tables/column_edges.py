"""Find the edges between columns, given only which texts are cells of one row.

There is an edge between any two cells of a row, so the columns are given by few edges that separate all neighbours.
This holds however the text is aligned, and needs no rules. The cheapest such edges are found by dynamic programming.
"""

from bisect import bisect
from collections import Counter
from collections.abc import Iterator, Sequence
from heapq import heappop, heappush
from itertools import pairwise
from math import inf
from typing import NamedTuple

from agendaparse.layout.tables.columns import Interval, merge_intervals

MIN_FIGURES = 2  # that make a column although no row has a cell in the next one too

# The cost of an edge
RULE_COST = 0.9  # where a rule is drawn
SPACE_COST = 1.0  # anywhere else
RAGGED_COST = 1.2  # more, between words and a figure; above the cost of an edge, so that two other edges are preferred
CROSSING_COST = 1.5  # more, for each text that crosses it
WIDTH_COST = 1e-6  # for each point of its space, so that the narrowest wins a tie


class CellText(NamedTuple):
    """The left and right edges of a cell's text, and whether it is a number or date, which is usually right-aligned."""

    left: float
    right: float
    is_number_or_date: bool


def find_column_edges(rows: Sequence[Sequence[CellText]], rules: Sequence[float]) -> list[float]:
    """The edges between the columns, from left to right.

    Args:
        rows: The texts of each row, from left to right.
        rules: The positions of the vertical rules beside them.
    """
    rows = [row for row in rows if len(row) > 1]  # a lone text may be a title, which runs across the columns
    texts = [text for row in rows for text in row]
    gaps = {(left.right, right.left) for row in rows for left, right in pairwise(row) if left.right < right.left}
    gaps.update(_ruled_gaps(texts, rules), _gaps_between_figures(texts))
    return _cheapest_edges(sorted(_possible_edges(texts, rules)), sorted(gaps, key=lambda gap: gap[1]))


def _ruled_gaps(texts: Sequence[CellText], rules: Sequence[float]) -> Iterator[Interval]:
    """The gaps that no text crosses and that have a rule in them."""
    for (_, low), (high, _) in pairwise(merge_intervals(text[:2] for text in texts)):
        if any(low < x < high for x in rules):
            yield low, high


def _gaps_between_figures(texts: Sequence[CellText]) -> Iterator[Interval]:
    """The gaps between stacks of figures. Accounts have items in one column and subtotals in the next."""
    figures = [text[:2] for text in texts if text.is_number_or_date]
    stacks = merge_intervals(figures)
    starts = [start for start, _ in stacks]
    sizes = Counter(bisect(starts, left) - 1 for left, _ in figures)
    for (_, low), (high, _) in pairwise(stack for n, stack in enumerate(stacks) if sizes[n] >= MIN_FIGURES):
        yield low, high


def _possible_edges(texts: Sequence[CellText], rules: Sequence[float]) -> Iterator[tuple[float, float]]:
    """The position and cost of an edge on each rule, and in each space between two ends of texts.

    Words start at the edge of their column and figures end at it. So the space after words and before a figure may be
    inside a column, as it is between a short header and the amounts below it.
    """
    lefts = sorted(text.left for text in texts)
    rights = sorted(text.right for text in texts)
    word_ends = {text.right for text in texts if not text.is_number_or_date}
    figure_starts = {text.left for text in texts if text.is_number_or_date}

    def crossing_cost(x: float) -> float:
        return CROSSING_COST * (bisect(lefts, x) - bisect(rights, x))

    for x in rules:
        yield x, RULE_COST + crossing_cost(x)
    for low, high in pairwise(sorted({*lefts, *rights})):
        x = (low + high) / 2
        cost = SPACE_COST + crossing_cost(x) + WIDTH_COST * (high - low)
        if low in word_ends and high in figure_starts:
            cost += RAGGED_COST
        yield x, cost


def _cheapest_edges(choices: Sequence[tuple[float, float]], gaps: Sequence[Interval]) -> list[float]:
    """The cheapest choices that put an edge in every gap. The gaps are in the order of their right ends."""
    before: dict[float, float] = {}  # the edge before each, in the cheapest edges that end with it
    totals = [(0.0, -inf)]  # a heap of the cost of those edges, and the last of them
    passed = 0
    limit = -inf  # the edge before this one must not be left of here, or a gap would have none
    for x, cost in (*choices, (inf, 0.0)):
        while passed < len(gaps) and gaps[passed][1] < x:
            limit = max(limit, gaps[passed][0])
            passed += 1
        while len(totals) > 1 and totals[0][1] < limit:
            heappop(totals)
        if x not in before:
            total, before[x] = totals[0]
            heappush(totals, (total + cost, x))
    edges = []
    x = inf
    while (x := before[x]) > -inf:
        edges.append(x)
    return edges[::-1]
