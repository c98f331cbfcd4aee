"""Work out the number or bullet that each item of an HTML list is printed with."""

from __future__ import annotations

from dataclasses import dataclass
from itertools import takewhile
from typing import TYPE_CHECKING

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.text import normalise
from agendaparse.grammar.values import parse_int
from agendaparse.readers.css import style_of, words_of
from agendaparse.readers.numerals import BULLET, format_number

if TYPE_CHECKING:
    from lxml.html import HtmlElement

_LIBREOFFICE = regex.compile(r"(?:Libre|Open)Office", regex.IGNORECASE)
_STYLE_TYPES = {
    "lower-alpha": "a", "lower-latin": "a", "upper-alpha": "A", "upper-latin": "A", "lower-roman": "i",
    "upper-roman": "I", "none": "", "disc": "", "circle": "", "square": "",
}  # fmt: skip
_TYPE_FORMATS = {"a": "lowerLetter", "A": "upperLetter", "i": "lowerRoman", "I": "upperRoman"}


@dataclass(slots=True)
class _OpenList:
    """An open list: its `type` ("1", "a", "I"; empty for bullets) and its next number."""

    kind: str
    number: int


class Lists:
    """The lists that are open, the innermost last."""

    def __init__(self, generator: str = "") -> None:
        """Start outside all lists. If the `generator` is LibreOffice, the markup has only the last part of "2.1"."""
        self._open: list[_OpenList] = []
        self._next_numbers: dict[int, int] = {}  # by depth, for the lists that have ended
        self._drops_parents = _LIBREOFFICE.match(generator) is not None

    @property
    def depth(self) -> int:
        """How many lists are open."""
        return len(self._open)

    def enter(self, element: HtmlElement) -> None:
        """Open a list. One that starts with a nested list continues the numbering of the list before it."""
        start = parse_int(element.get("start"))
        first = 1 if start is None else start
        if "start" not in element.attrib and len(element) and element[0].tag in ("ol", "ul"):
            first = self._next_numbers.get(self.depth, first)
        self._open.append(_OpenList(_list_type(element), first))

    def leave(self) -> None:
        """Close the innermost list."""
        left = self._open.pop()
        self._next_numbers[self.depth] = left.number

    def next_label(self, element: HtmlElement) -> str:
        """The label of an item."""
        if not self._open or not self._open[-1].kind:
            return BULLET
        current = self._open[-1]
        value = parse_int(element.get("value"))
        number = current.number if value is None else value
        current.number = number + 1
        if self._drops_parents:
            parts = [
                str(outer.number - 1) for outer in takewhile(lambda outer: outer.kind == "1", reversed(self._open))
            ]
            if len(parts) > 1:
                return ".".join(reversed(parts))
        return f"{format_number(number, _TYPE_FORMATS.get(current.kind, 'decimal'))}."


def _list_type(element: HtmlElement) -> str:
    """How a list is numbered, by its style or else its `type` attribute."""
    if element.tag != "ol":
        return ""
    style = style_of(element)
    words = words_of(style.get("list-style-type") or style.get("list-style", ""))
    return _STYLE_TYPES.get(words[0] if words else "", element.get("type") or "1")


def printed_label(element: HtmlElement) -> str | None:
    """The label that an element floats to the left of a list item's text; None for any other element."""
    if style_of(element).get("float", "").lower() != "left":
        return None
    label = normalise(element.text_content())
    return label if any(map(str.isalnum, label)) else BULLET
