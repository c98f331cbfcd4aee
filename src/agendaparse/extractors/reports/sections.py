"""The labels and sections that a report is split into."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Literal

from agendaparse.document import Block, Table
from agendaparse.extractors.reports.flow_blocks import is_numbered, number_stem
from agendaparse.grammar.reports.headings import PartKind
from agendaparse.grammar.reports.label_words import Field

SectionKind = PartKind | Literal["body", "supports"]

TITLE_BLOCK_SECTIONS = frozenset(("summary", "purpose", "recommendations", "reason", "supports", "contacts"))
"""Sections that may be inside a title block, so that labels may follow them."""

_MAX_LEVEL = 6
_NO_LEVEL = 9  # ranks below every heading level
_MAX_TOPIC_DISTANCE = 3  # sections from one heading that names a topic to the next
_UNDER_IMPLICATIONS = ("implication", "topic", "body")


@dataclass
class LabelledValue:
    """A label with the texts and blocks of its value; `at_end` is true for one after the title block."""

    label: str
    kind: Field
    label_block: Block
    at_end: bool = False
    texts: list[str] = field(default_factory=list)
    blocks: list[Block] = field(default_factory=list)

    @property
    def value(self) -> str:
        """The whole text of the value, with semicolons between the entries of a list."""
        if len(self.blocks) > 1 and all(block.bullet for block in self.blocks):
            return "; ".join(text.rstrip(",;") for text in self.texts)
        return " ".join(self.texts)

    @property
    def printed_lines(self) -> list[str]:
        """The value line by line. The first line may start with the label."""
        lines: list[str] = []
        for block, text in zip(self.blocks, self.texts, strict=True):
            lines += [line.text for line in block.lines] if len(block.lines) > 1 else [text]
        return lines

    def add(self, block: Block, text: str) -> None:
        """Add a part of the value."""
        if text:
            self.texts.append(text)
            self.blocks.append(block)


@dataclass
class ReportSection:
    """A heading and the items under it.

    Attributes:
        title: The heading without its number.
        to: The body that a heading such as "Recommendations to Council" names.
        run_in: Whether the heading starts a paragraph.
        grouped: Whether it is under a heading such as "Implications".
        labelled: Whether its content was read as labelled values.
    """

    kind: SectionKind
    heading: Block | None = None
    number: str | None = None
    title: str | None = None
    to: str | None = None
    run_in: bool = False
    level: int = 1
    items: list[Block | Table] = field(default_factory=list)
    grouped: bool = False
    labelled: bool = False

    @property
    def blocks(self) -> list[Block]:
        """Its items without the tables."""
        return [item for item in self.items if isinstance(item, Block)]

    @property
    def numbered(self) -> bool:
        """Whether its heading or one of its paragraphs is numbered."""
        return self.number is not None or any(map(is_numbered, self.blocks))


@dataclass
class Segmentation:
    """The parts of a report, in printed order.

    Attributes:
        labels: The labels of its title block and of its end, with their values.
        unlabelled: The other lines of its title block.
        sections: Its headings with the items under each.
        release: The line that says who may read it, or None.
        footnotes: Its footnotes.
    """

    labels: list[LabelledValue] = field(default_factory=list)
    unlabelled: list[Block] = field(default_factory=list)
    sections: list[ReportSection] = field(default_factory=list)
    release: Block | None = None
    footnotes: list[Block] = field(default_factory=list)

    @property
    def head_labels(self) -> list[LabelledValue]:
        """The labels of the title block, without those at the end of the report."""
        return [entry for entry in self.labels if not entry.at_end]


def set_levels(sections: Sequence[ReportSection]) -> None:
    """Set the level of each section, and mark those that are under a heading such as "Implications"."""
    _set_levels_by_style([section for section in sections if section.heading is not None])
    _demote_topics(sections)
    group: ReportSection | None = None
    for section in sections:
        if section.kind == "implications":
            group = section
        elif group is not None and section.kind in _UNDER_IMPLICATIONS:
            section.grouped = section.level > group.level or (section.run_in and section.kind != "body")
            group = group if section.grouped or section.kind == "implication" else None
        else:
            group = None


def _set_levels_by_style(sections: Sequence[ReportSection]) -> None:
    """Take a level from the heading's number, or else from the rank of its style."""
    standalone = [section for section in sections if not section.run_in]
    styles = sorted({_style_rank(section) for section in standalone}, reverse=True)
    for section in sections:
        if section.number is not None and section.number[0].isdecimal():
            section.level = len(number_stem(section.number).split("."))
        elif not section.run_in:
            section.level = min(styles.index(_style_rank(section)) + 1, _MAX_LEVEL)
    main_styles = [_style_rank(section) for section in sections if section.number is not None and section.level == 1]
    for section in standalone:  # unnumbered headings in the style of the numbered main headings are main headings too
        if main_styles and section.number is None:
            section.level = 1 if _style_rank(section) >= min(main_styles) else 2


def _demote_topics(sections: Sequence[ReportSection]) -> None:
    """Move under an empty "Implications" heading the sections in its style, for as long as topics recur."""
    for index, group in enumerate(sections):
        if group.kind != "implications" or group.items:
            continue
        last = index
        for later, section in enumerate(sections[index + 1 :], index + 1):
            if section.kind not in _UNDER_IMPLICATIONS or later - last > _MAX_TOPIC_DISTANCE:
                break
            if section.kind != "body" and section.level == group.level:
                last = later
        for section in sections[index + 1 : last + 1]:
            if section.level == group.level:
                section.level += 1


def _style_rank(section: ReportSection) -> tuple[float, ...]:
    block = section.heading
    assert block is not None
    if not block.lines:  # converters assign heading levels unreliably, so capitals count first
        return (
            block.capitals,
            -(block.level if block.kind == "heading" and block.level else _NO_LEVEL),
            *block.emphasis,
        )
    return (-(block.level if (block.tag or "").startswith("H") else _NO_LEVEL), *block.emphasis)
