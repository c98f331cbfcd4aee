"""The walk over the trees of a PDF."""

from math import inf

import pytest

from agendaparse.readers.pdf.trees import MAX_DEPTH, TreeWalk


@pytest.mark.parametrize(
    ("children", "size", "order"),
    [
        ({"a": "bc", "b": "d"}, 4, "abdc"),
        ({"a": "bb", "b": "cc"}, 7, "abc"),
        ({"a": "bc", "b": "a"}, inf, "abc"),
    ],
)
def test_each_node_is_visited_once_and_counted_with_its_repeats(children, size, order):
    visited = []

    def visit(node):
        visited.append(node)
        return children.get(node, "")

    assert TreeWalk(visit, lambda node: node).walk("a") == size
    assert "".join(visited) == order


@pytest.mark.parametrize(("depth", "size"), [(MAX_DEPTH, MAX_DEPTH + 1), (5000, inf)])
def test_the_depth_is_limited(depth, size):
    assert TreeWalk(lambda left: [left - 1] if left else [], lambda _: None).walk(depth) == size
