"""The longest increasing subsequence."""

from bisect import bisect_left
from collections.abc import Iterable


def longest_increasing[Value: (int, tuple[int, int])](values: Iterable[Value]) -> list[int]:
    """Return the indices of a longest strictly increasing subsequence, by patience sorting."""
    ends: list[Value] = []  # the lowest last value of a subsequence of each length
    ranks = []  # the place of each value in the longest subsequence that ends with it
    for value in values:
        rank = bisect_left(ends, value)
        ends[rank : rank + 1] = [value]
        ranks.append(rank)
    indices: list[int] = []
    for index in reversed(range(len(ranks))):
        if ranks[index] == len(ends) - 1 - len(indices):
            indices.append(index)
    return indices[::-1]
