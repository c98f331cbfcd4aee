"""The XML namespaces of Word files, and helpers for reading attributes."""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from lxml.etree import _Element as Element

W = "{http://schemas.openxmlformats.org/wordprocessingml/2006/main}"
R = "{http://schemas.openxmlformats.org/officeDocument/2006/relationships}"
DRAWING = "{http://schemas.openxmlformats.org/drawingml/2006/main}"
VML = "{urn:schemas-microsoft-com:vml}"
MC = "{http://schemas.openxmlformats.org/markup-compatibility/2006}"

_UNDERSTOOD = ("/wordprocessingShape", "/wordprocessingGroup", "/wordprocessingCanvas", "/2010/wordml", ":vml")
"""The endings of the optional namespaces whose content is read."""
ON = ("1", "true", "on")
_OFF = frozenset({"0", "false", "off", "none"})


def attribute_of(element: Element | None, name: str = "val") -> str | None:
    """Return an attribute of an element, or None if either is missing."""
    found: str | None = None if element is None else element.get(W + name)
    return found


def child_value(element: Element | None, name: str, attribute: str = "val") -> str | None:
    """Return an attribute of a child element, or None if either is missing."""
    return None if element is None else attribute_of(element.find(W + name), attribute)


def is_on(element: Element | None) -> bool:
    """Whether a toggle property is present and not switched off."""
    return element is not None and (attribute_of(element) or "1") not in _OFF


def parse_twips(text: str | None) -> float | None:
    """Convert twentieths of a point to points; None if the text is not a number."""
    twips = parse_number(text)
    return None if twips is None else twips / 20


def parse_number(text: str | None, limit: int = 100_000) -> int | None:
    """Parse a whole number and clamp it to ±`limit`; None if the text is not a number."""
    try:
        return None if text is None else max(-limit, min(limit, int(float(text))))
    except ValueError, OverflowError:
        return None


def children_of(element: Element) -> Iterator[Element]:
    """Yield the children of an element, looking through content controls, custom XML and alternate content."""
    for child in element:
        if child.tag == W + "sdt":
            content = child.find(W + "sdtContent")
            if content is not None:
                yield from children_of(content)
        elif child.tag in (W + "customXml", W + "smartTag"):
            yield from children_of(child)
        elif child.tag == MC + "AlternateContent":
            chosen = next(filter(_is_understood, child.iterfind(MC + "Choice")), child.find(MC + "Fallback"))
            if chosen is not None:
                yield from children_of(chosen)
        elif isinstance(child.tag, str):
            yield child


def _is_understood(choice: Element) -> bool:
    return all(choice.nsmap.get(prefix, "").endswith(_UNDERSTOOD) for prefix in choice.get("Requires", "").split())
