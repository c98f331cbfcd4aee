"""Lists of HTML: the label that each of their items is printed with."""

from __future__ import annotations

from dataclasses import dataclass
from itertools import takewhile
from typing import TYPE_CHECKING

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.text import normalise
from agendaparse.grammar.values import parse_int
from agendaparse.readers.numerals import BULLET, written

if TYPE_CHECKING:
    from lxml.html import HtmlElement

_SHORTENS = regex.compile(r"(?:Libre|Open)Office", regex.IGNORECASE)
_FLOATS = regex.compile(r"float\s*+:\s*+left", regex.IGNORECASE)
_COUNTS = {"a": "lowerLetter", "A": "upperLetter", "i": "lowerRoman", "I": "upperRoman"}


@dataclass(slots=True)
class _List:
    """An open list: how it counts ("1", "a", "I"; empty for bullets), and the number that comes next."""

    kind: str
    number: int


class Lists:
    """The lists that are open, the innermost last."""

    def __init__(self, writer: str = "") -> None:
        """Begin outside of all lists; LibreOffice, if that is the writer, keeps only the last figure of "2.1"."""
        self._open: list[_List] = []
        self._left_at: dict[int, int] = {}  # depth of a list that has ended, and the number that would have come next
        self._shortened = _SHORTENS.match(writer) is not None

    @property
    def depth(self) -> int:
        """How many lists are open."""
        return len(self._open)

    def enter(self, element: HtmlElement) -> None:
        """Open a list; one that begins with what stands under an item carries on the list before it."""
        start = parse_int(element.get("start"))
        first = 1 if start is None else start
        if "start" not in element.attrib and len(element) and element[0].tag in ("ol", "ul"):
            first = self._left_at.get(self.depth, first)
        self._open.append(_List(element.get("type") or "1" if element.tag == "ol" else "", first))

    def leave(self) -> None:
        """Close the innermost list."""
        left = self._open.pop()
        self._left_at[self.depth] = left.number

    def next_label(self, element: HtmlElement) -> str:
        """The label of an item."""
        if not self._open or not self._open[-1].kind:
            return BULLET
        current = self._open[-1]
        value = parse_int(element.get("value"))
        number = current.number if value is None else value
        current.number = number + 1
        if self._shortened:
            figures = [str(over.number - 1) for over in takewhile(lambda over: over.kind == "1", reversed(self._open))]
            if len(figures) > 1:
                return ".".join(reversed(figures))
        return f"{written(number, _COUNTS.get(current.kind, 'decimal'))}."


def printed_label(element: HtmlElement) -> str | None:
    """The label that floats beside the words of an item as words of its own; None for any other element."""
    if _FLOATS.search(element.get("style") or "") is None:
        return None
    label = normalise(element.text_content())
    return label if any(map(str.isalnum, label)) else BULLET
