"""Group or join consecutive things, such as the lines of a paragraph or the cells of a row.

The caller supplies the test. Unlike the key of `itertools.groupby`, it sees what has been collected so far.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import TypeVar

T = TypeVar("T")


def group_consecutive(things: Iterable[T], belongs: Callable[[list[T], T], object]) -> list[list[T]]:
    """Add each thing to the latest group if `belongs(group, thing)` is true, and otherwise start a group with it."""
    groups: list[list[T]] = []
    for thing in things:
        if groups and belongs(groups[-1], thing):
            groups[-1].append(thing)
        else:
            groups.append([thing])
    return groups


def join_consecutive(things: Iterable[T], continues: Callable[[T, T], object], join: Callable[[T, T], T]) -> list[T]:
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
