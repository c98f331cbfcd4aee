"""Grouping and joining things."""

from operator import add

import pytest

from agendaparse.utils.grouping import commonest, group_by, group_consecutive, join_consecutive


@pytest.mark.parametrize(("edges", "groups"), [([], []), ([5], [[5]]), ([1, 2, 3, 4, 9], [[1, 2, 3], [4], [9]])])
def test_a_thing_is_tested_against_its_whole_group(edges: list[int], groups: list[list[int]]) -> None:
    assert group_consecutive(iter(edges), lambda group, edge: edge - group[0] <= 2) == groups


@pytest.mark.parametrize(("lines", "joined"), [([], []), (["a"], ["a"]), (["(a", "b", "c)", "d"], ["(abc)", "d"])])
def test_a_thing_is_tested_against_what_was_joined(lines: list[str], joined: list[str]) -> None:
    assert join_consecutive(iter(lines), lambda above, _: "(" in above and ")" not in above, add) == joined


def test_groups_and_their_members_keep_their_order() -> None:
    assert list(group_by(iter(["pine", "oak", "lime"]), len).items()) == [(4, ["pine", "lime"]), (3, ["oak"])]


@pytest.mark.parametrize(("weighted", "size"), [([], 0), ([(9, 3), (8, 2), (8, 2)], 8), ([(9, 2), (8, 2)], 9)])
def test_the_commonest_value_has_the_greatest_total_weight(weighted: list[tuple[int, int]], size: int) -> None:
    assert commonest(iter(weighted), default=0) == size
