"""The one walk over the trees of a PDF, such as its tags, fields, page labels and rules for layers.

Nothing makes them real trees: a node may be listed twice, or inside itself. PDFium and pdfminer follow every listing,
so thirty nodes that each list the next twice are a billion to them. So does pikepdf's `NumberTree`, which
therefore cannot measure a tree.
"""

from collections.abc import Callable, Hashable, Iterable
from math import inf

from pikepdf import Array, Dictionary, Object, Stream

MAX_DEPTH = 200

_CONTAINERS = (Dictionary, Array, Stream)


class TreeWalk[Node]:
    """Visits each node once, depth first, however many trees or parents list it."""

    def __init__(self, visit: Callable[[Node], Iterable[Node]], identify: Callable[[Node], Hashable | None]) -> None:
        """`visit` gives the children of a node. `identify` gives None for a node that cannot be listed twice."""
        self._visit = visit
        self._identify = identify
        self._sizes: dict[Hashable, float] = {}

    def walk(self, node: Node, depth: int = 0) -> float:
        """Return the number of nodes in a tree, with repeats. It is infinite if the tree has a loop or is too deep."""
        identity = self._identify(node)
        if identity in self._sizes:
            return self._sizes[identity]
        if depth > MAX_DEPTH:
            return inf
        if identity is not None:
            self._sizes[identity] = inf  # for a descendant that lists it
        size = 1.0
        for child in self._visit(node):
            size += self.walk(child, depth + 1)
        if identity is not None:
            self._sizes[identity] = size
        return size


class ObjectWalk(TreeWalk[Object]):
    """Follows the items of arrays, and some entries of dictionaries and streams."""

    def __init__(self, *keys: str) -> None:
        """Take the keys of those entries."""
        super().__init__(self._children, lambda node: node.objgen if node.is_indirect else None)
        self._keys = frozenset(keys)

    def size(self, value: object) -> float:
        """The number of arrays, dictionaries and streams in any value, with repeats."""
        return self.walk(value) if isinstance(value, _CONTAINERS) else 0

    def _children(self, node: Object) -> list[Object]:
        held = node if isinstance(node, Array) else [node[key] for key in sorted(self._keys.intersection(node.keys()))]
        return [child for child in held if isinstance(child, _CONTAINERS)]
