"""The labels and sections that a report is split into."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Literal

from agendaparse.document import Block, Table
from agendaparse.grammar.reports.headings import PartKind
from agendaparse.grammar.reports.label_words import Field
from agendaparse.roles.report.pieces import is_numbered, stem

SectionKind = PartKind | Literal["body", "supports"]

FRONT: frozenset[str] = frozenset(("summary", "purpose", "recommendations", "reason", "supports", "contacts"))
"""Sections that may stand inside a title block: labels may follow them."""


_APART = 3  # headings between two that name topics, at most


@dataclass
class Entry:
    """A label of the title block and the pieces that are its value."""

    label: str
    kind: Field
    at: Block
    back: bool = False
    texts: list[str] = field(default_factory=list)
    pieces: list[Block] = field(default_factory=list)

    @property
    def value(self) -> str:
        """Its whole text."""
        return " ".join(text for text in self.texts if text)

    def add(self, piece: Block, text: str) -> None:
        """Take in a piece of the value."""
        if text:
            self.texts.append(text)
            self.pieces.append(piece)


@dataclass
class Section:
    """A heading and what stands under it."""

    kind: SectionKind
    heading: Block | None = None
    number: str | None = None
    words: str | None = None
    to: str | None = None
    run_in: bool = False
    level: int = 1
    items: list[Block | Table] = field(default_factory=list)
    grouped: bool = False
    labelled: bool = False

    @property
    def pieces(self) -> list[Block]:
        """Its text without the tables."""
        return [item for item in self.items if isinstance(item, Block)]

    @property
    def numbered(self) -> bool:
        """Whether it or a paragraph of it bears a number of the report's own count."""
        return self.number is not None or any(is_numbered(p) and not p.bullet for p in self.pieces)


@dataclass
class Segments:
    """What a report is made of, in printed order.

    Attributes:
        labels: Those of its title block, and the ones at its end, with their values.
        loose: The lines of its title block that have no label.
        sections: Its headings with what stands under each.
        release: The line that says who may read it, or None.
        footnotes: Its footnotes.
    """

    labels: list[Entry] = field(default_factory=list)
    loose: list[Block] = field(default_factory=list)
    sections: list[Section] = field(default_factory=list)
    release: Block | None = None
    footnotes: list[Block] = field(default_factory=list)

    @property
    def head_labels(self) -> list[Entry]:
        """The labels of the title block, without those at the end of the report."""
        return [entry for entry in self.labels if not entry.back]


def set_levels(sections: Sequence[Section]) -> None:
    """Give each section its level, and say which stand under a heading that gathers implications."""
    headed = [section for section in sections if section.heading is not None]
    alone = [section for section in headed if not section.run_in]
    looks = sorted({_rank(section) for section in alone}, reverse=True)
    for section in headed:
        if section.number is not None and section.number[0].isdecimal():
            section.level = len(stem(section.number).split("."))
        elif not section.run_in:
            section.level = min(looks.index(_rank(section)) + 1, 6)
    numbered = [_rank(section) for section in headed if section.number is not None and section.level == 1]
    for section in alone:  # unnumbered headings that look like the numbered main ones are main ones too
        if numbered and section.number is None:
            section.level = 1 if _rank(section) >= min(numbered) else 2
    _group_siblings(sections)
    group: Section | None = None
    for section in sections:
        if section.kind == "implications":
            group = section
        elif group is not None and section.kind in ("implication", "topic", "body"):
            section.grouped = section.level > group.level or (section.run_in and section.kind != "body")
            group = group if section.grouped or section.kind == "implication" else None
        else:
            group = None


def _group_siblings(sections: Sequence[Section]) -> None:
    """Put under an empty heading of implications what is set as it is itself, as far as topics come again and again."""
    for index, group in enumerate(sections):
        if group.kind != "implications" or group.items:
            continue
        last = index
        for place, section in enumerate(sections[index + 1 :], index + 1):
            if section.kind not in ("implication", "topic", "body") or place - last > _APART:
                break
            if section.kind != "body" and section.level == group.level:
                last = place
        for section in sections[index + 1 : last + 1]:
            section.level += section.level == group.level


def _rank(section: Section) -> tuple[float, ...]:
    assert section.heading is not None
    block = section.heading
    if not block.lines:  # levels are a matter of luck in a conversion: capitals go before them
        return (block.capitals, -(block.level or 9) if block.kind == "heading" else -9, *block.emphasis)
    return (-block.level if (block.tag or "").startswith("H") else -9, *block.emphasis)
