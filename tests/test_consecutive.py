"""Grouping and joining consecutive things."""

from __future__ import annotations

from operator import add

import pytest

from agendaparse.consecutive import group_consecutive, join_consecutive


@pytest.mark.parametrize(("edges", "groups"), [([], []), ([5], [[5]]), ([1, 2, 3, 4, 9], [[1, 2, 3], [4], [9]])])
def test_a_thing_is_tested_against_its_whole_group(edges: list[int], groups: list[list[int]]) -> None:
    assert group_consecutive(iter(edges), lambda group, edge: edge - group[0] <= 2) == groups


@pytest.mark.parametrize(("lines", "joined"), [([], []), (["a"], ["a"]), (["(a", "b", "c)", "d"], ["(abc)", "d"])])
def test_a_thing_is_tested_against_what_was_joined(lines: list[str], joined: list[str]) -> None:
    assert join_consecutive(iter(lines), lambda above, _: "(" in above and ")" not in above, add) == joined
