"""Sections of a Word file: page size, margins, headers and footers."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from agendaparse.readers.word.markup import R, W, attribute_of, child_value, is_on, parse_twips

if TYPE_CHECKING:
    from lxml.etree import _Element as Element


@dataclass(slots=True)
class PageSection:
    """One section. Lengths are in points.

    `headers` and `footers` map the pages they apply to ("default", "first" or "even") to the name of their part.
    """

    width: float = 595.3
    height: float = 841.9
    left: float = 72.0
    right: float = 523.3
    top: float = 72.0
    bottom: float = 769.9
    new_page: bool = True
    headers: dict[str, str] = field(default_factory=dict)
    footers: dict[str, str] = field(default_factory=dict)


def sections_of(body: Element, relations: Mapping[str, tuple[str, str]]) -> list[PageSection]:
    """Return the sections of a body in order; at least one."""
    sections: list[PageSection] = []
    for element in body.iter(f"{W}sectPr"):
        if element.getparent() is body or element.getparent().tag == f"{W}pPr":
            sections.append(_section(element, relations, sections[-1] if sections else PageSection()))
    return sections or [PageSection()]


def _section(element: Element, relations: Mapping[str, tuple[str, str]], previous: PageSection) -> PageSection:
    size = element.find(f"{W}pgSz")
    margins = element.find(f"{W}pgMar")
    width = _clamp(parse_twips(attribute_of(size, "w")), 100, 3000, previous.width)
    height = _clamp(parse_twips(attribute_of(size, "h")), 100, 3000, previous.height)
    left = _clamp(parse_twips(attribute_of(margins, "left")), 0, 0.45 * width, 72.0)
    right = _clamp(parse_twips(attribute_of(margins, "right")), 0, 0.45 * width, 72.0)
    top = _clamp(parse_twips(attribute_of(margins, "top")), 0, 0.45 * height, 72.0)
    bottom = _clamp(parse_twips(attribute_of(margins, "bottom")), 0, 0.45 * height, 72.0)
    section = PageSection(width, height, left, width - right, top, height - bottom)
    section.new_page = child_value(element, "type") not in ("continuous", "nextColumn")
    has_title_page = is_on(element.find(f"{W}titlePg"))
    for name, parts, inherited in (
        ("header", section.headers, previous.headers),
        ("footer", section.footers, previous.footers),
    ):
        parts.update(inherited)
        for reference in element.findall(f"{W}{name}Reference"):
            kind, target = relations.get(reference.get(R + "id") or "", ("", ""))
            if kind == name:
                parts[attribute_of(reference, "type") or "default"] = target
        if not has_title_page:
            parts.pop("first", None)
    return section


def _clamp(length: float | None, low: float, high: float, default: float) -> float:
    return default if length is None else min(max(abs(length), low), high)
