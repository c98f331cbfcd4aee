"""Sections: the paper that a part of a file is set on, and what runs over and under its pages."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from agendaparse.readers.word.markup import R, W, is_on, points, said, value

if TYPE_CHECKING:
    from lxml.etree import _Element as Element


@dataclass(slots=True)
class Section:
    """One section.

    `heads` and `feet` are the parts that hold them, by the pages they are for: "default", "first" or "even".
    """

    width: float = 595.3
    height: float = 841.9
    left: float = 72.0
    right: float = 523.3
    top: float = 72.0
    bottom: float = 769.9
    new_page: bool = True
    heads: dict[str, str] = field(default_factory=dict)
    feet: dict[str, str] = field(default_factory=dict)


def sections_of(body: Element, relations: Mapping[str, tuple[str, str]]) -> list[Section]:
    """The sections of a body in order; at least one."""
    found: list[Section] = []
    for element in body.iter(f"{W}sectPr"):
        if element.getparent() is body or element.getparent().tag == f"{W}pPr":
            found.append(_section(element, relations, found[-1] if found else Section()))
    return found or [Section()]


def _section(element: Element, relations: Mapping[str, tuple[str, str]], before: Section) -> Section:
    size, margins = element.find(f"{W}pgSz"), element.find(f"{W}pgMar")
    width = _within(points(value(size, "w")), 100, 3000, before.width)
    height = _within(points(value(size, "h")), 100, 3000, before.height)
    left = _within(points(value(margins, "left")), 0, 0.45 * width, 72.0)
    right = _within(points(value(margins, "right")), 0, 0.45 * width, 72.0)
    top = _within(points(value(margins, "top")), 0, 0.45 * height, 72.0)
    bottom = _within(points(value(margins, "bottom")), 0, 0.45 * height, 72.0)
    made = Section(width, height, left, width - right, top, height - bottom)
    made.new_page = said(element, "type") not in ("continuous", "nextColumn")
    titled = is_on(element.find(f"{W}titlePg"))
    for name, parts, former in (("header", made.heads, before.heads), ("footer", made.feet, before.feet)):
        parts.update(former)
        for reference in element.findall(f"{W}{name}Reference"):
            kind, target = relations.get(reference.get(R + "id") or "", ("", ""))
            if kind == name:
                parts[value(reference, "type") or "default"] = target
        if not titled:
            parts.pop("first", None)
    return made


def _within(length: float | None, least: float, most: float, otherwise: float) -> float:
    return otherwise if length is None else min(max(abs(length), least), most)
