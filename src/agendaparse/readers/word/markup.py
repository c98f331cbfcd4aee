"""Names of the markup of Word files, and the small questions that every part of it is asked."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from lxml.etree import _Element as Element

W = "{http://schemas.openxmlformats.org/wordprocessingml/2006/main}"
R = "{http://schemas.openxmlformats.org/officeDocument/2006/relationships}"
MC = "{http://schemas.openxmlformats.org/markup-compatibility/2006}"

_OFF = frozenset({"0", "false", "off", "none"})


def value(element: Element | None, name: str = "val") -> str | None:
    """What an attribute of an element says; None without either."""
    found: str | None = None if element is None else element.get(W + name)
    return found


def said(element: Element | None, name: str, attribute: str = "val") -> str | None:
    """What a property inside an element says; None where it is not there."""
    return None if element is None else value(element.find(W + name), attribute)


def is_on(element: Element | None) -> bool:
    """Whether a switch is there and not said to be off."""
    return element is not None and (value(element) or "1") not in _OFF


def points(text: str | None) -> float | None:
    """A length in twentieths of a point, as points; None where the text is none."""
    figure = number(text)
    return None if figure is None else figure / 20


def number(text: str | None, most: int = 100_000) -> int | None:
    """A whole number, within what a page can need; None where the text is none."""
    try:
        return None if text is None else max(-most, min(most, int(float(text))))
    except (ValueError, OverflowError):
        return None


def unwrapped(element: Element) -> Iterator[Element]:
    """The children of an element, those of content controls, custom markup and alternatives in their place."""
    for child in element:
        if child.tag == W + "sdt":
            content = child.find(W + "sdtContent")
            if content is not None:
                yield from unwrapped(content)
        elif child.tag in (W + "customXml", W + "smartTag"):
            yield from unwrapped(child)
        elif child.tag == MC + "AlternateContent":
            chosen = child.find(MC + "Choice")
            if chosen is None:
                chosen = child.find(MC + "Fallback")
            if chosen is not None:
                yield from unwrapped(chosen)
        elif isinstance(child.tag, str):
            yield child
