"""Group things by a key, or group or join consecutive things such as the lines of a paragraph.

The test for consecutive things, unlike the key of `itertools.groupby`, sees what has been collected so far.
"""

from collections import defaultdict
from collections.abc import Callable, Iterable


def group_by[T, K](things: Iterable[T], key: Callable[[T], K]) -> defaultdict[K, list[T]]:
    """Group things by a function, keeping their order."""
    groups = defaultdict(list)
    for thing in things:
        groups[key(thing)].append(thing)
    return groups


def group_pairs[K, T](pairs: Iterable[tuple[K, T]]) -> defaultdict[K, list[T]]:
    """Group the values of `(key, value)` pairs, keeping their order."""
    groups = defaultdict(list)
    for key, value in pairs:
        groups[key].append(value)
    return groups


def commonest[T](weighted: Iterable[tuple[T, int]], default: T) -> T:
    """The value with the greatest total weight in `(value, weight)` pairs. The earliest wins a tie."""
    weights = group_pairs(weighted)
    return max(weights, key=lambda value: sum(weights[value]), default=default)


def group_consecutive[T](things: Iterable[T], belongs: Callable[[list[T], T], object]) -> list[list[T]]:
    """Add each thing to the latest group if `belongs(group, thing)` is true, and otherwise start a group with it."""
    groups: list[list[T]] = []
    for thing in things:
        if groups and belongs(groups[-1], thing):
            groups[-1].append(thing)
        else:
            groups.append([thing])
    return groups


def join_consecutive[T](things: Iterable[T], continues: Callable[[T, T], object], join: Callable[[T, T], T]) -> list[T]:
    """Replace a thing and the next by `join(above, below)` wherever `continues(above, below)` is true.

    The joined thing is then `above` for the one that follows.
    """
    joined: list[T] = []
    for thing in things:
        if joined and continues(joined[-1], thing):
            joined[-1] = join(joined[-1], thing)
        else:
            joined.append(thing)
    return joined
