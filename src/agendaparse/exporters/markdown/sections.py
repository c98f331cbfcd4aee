"""Markdown of the full text of sections, from `Section.blocks`."""

import re
from collections.abc import Iterator, Sequence
from itertools import groupby
from typing import NamedTuple

from agendaparse.document.blocks import is_bullet
from agendaparse.exporters.full_text.passages import passages_of
from agendaparse.exporters.markdown import syntax as md
from agendaparse.grammar.text import letters_of
from agendaparse.models import AgendaPack, Section, SectionBlock

_ORDINAL = re.compile(r"([1-9][0-9]{0,8})([.)])")  # a label that Markdown has a list syntax for: "1.", "2)"
_PARAGRAPH_NUMBER = re.compile(r"[0-9]+(?:\.[0-9]+)*\.?")  # "4", "4.2.1"


class _OpenItem(NamedTuple):
    """A list item under which later items may be nested."""

    level: int
    marker: str
    indent: int  # of its text, in spaces


def section_blocks(section: Section, depth: int = 1) -> Iterator[str]:
    """The text of a section under a heading that names its agenda item.

    The heading is the section's first block if that is a heading. Otherwise it is the kind of the section, because its
    title is usually printed further down and would then appear twice.
    """
    if not section.blocks:
        return
    first = section.blocks[0]
    starts_with_title = first.kind == "heading" and first.label is None
    title = first.text if starts_with_title else section.kind.replace("_", " ").capitalize()
    yield md.heading(f"Item {section.agenda_item}: {title}" if section.agenda_item else title, depth)
    if starts_with_title:
        yield md.note(first.correction_note)
    yield from _body(section.blocks[starts_with_title:], depth)


def with_minute_headings(pack: AgendaPack) -> Iterator[Section]:
    """Yield the sections of a pack with the title of each minute as a top-level heading, whatever its style."""
    titles = {
        id(block)
        for passage in passages_of(pack)
        if passage.section.kind == "minutes" and passage.item_title
        for block in passage.blocks[:2]  # the heading of a group of items may come first
        if _is_title(block, passage.item_number, passage.item_title)
    }
    for section in pack.sections:
        if not any(id(block) in titles for block in section.blocks):
            yield section
            continue
        blocks = (_as_heading(block, 1) if id(block) in titles else _demoted(block) for block in section.blocks)
        yield section.model_copy(update={"blocks": tuple(blocks)})


def _is_title(block: SectionBlock, number: str | None, title: str) -> bool:
    wanted = (letters_of(title), letters_of(f"{number or ''}{title}"))
    return block.table is None and (letters_of(block.text) in wanted or letters_of(block.full_text) in wanted)


def _as_heading(block: SectionBlock, level: int) -> SectionBlock:
    return block.model_copy(update={"kind": "heading", "level": level})


def _demoted(block: SectionBlock) -> SectionBlock:
    return _as_heading(block, (block.level or 1) + 1) if block.kind == "heading" else block


def _body(blocks: Sequence[SectionBlock], depth: int) -> Iterator[str]:
    open_levels: list[int] = []  # of the headings above, so that no depth is skipped
    for is_list, run in groupby(blocks, key=_is_list_item):
        if is_list:
            yield _list(list(run))
            continue
        for block in run:
            if block.table is not None:
                yield from md.table(block.table)
            elif block.kind == "heading":
                level = block.level or 1
                open_levels = [*(above for above in open_levels if above < level), level]
                yield md.heading(block.full_text, depth + len(open_levels))
            else:
                yield md.labelled(block.label, block.text)
            yield md.note(block.correction_note)


def _is_list_item(block: SectionBlock) -> bool:
    """Whether a block becomes an item of a Markdown list. "4.2" stays a paragraph with its number in bold."""
    label = block.label or ""
    return block.kind == "list_item" and bool(_ORDINAL.fullmatch(label) or not _PARAGRAPH_NUMBER.fullmatch(label))


def _list(blocks: Sequence[SectionBlock]) -> str:
    """Consecutive list items, nested by their level."""
    text = ""
    stack: list[_OpenItem] = []
    for block in blocks:
        level = block.level or 1
        sibling = next((item for item in stack if item.level >= level), None)
        stack = [item for item in stack if item.level < level]
        indent = stack[-1].indent if stack else 0
        marker, content = _marker(block, sibling)
        same_list = sibling is not None and sibling.marker[-1] == marker[-1]
        note = md.note(block.correction_note)
        text += ("\n" if same_list else "\n\n") + f"{' ' * indent}{marker} {content} {note}".rstrip()
        stack.append(_OpenItem(level, marker, indent + len(marker) + 1))
    return text.lstrip("\n")


def _marker(block: SectionBlock, sibling: _OpenItem | None) -> tuple[str, str]:
    """The list marker of an item, and the text after it.

    Renderers number a list themselves, so a number that does not follow the one before it is written as text.
    """
    if block.label is None or is_bullet(block.label):
        return "-", md.paragraph(block.text)
    if ordinal := _ORDINAL.fullmatch(block.label):
        previous = _ORDINAL.fullmatch(sibling.marker) if sibling else None
        if previous is None or previous[2] != ordinal[2] or int(previous[1]) + 1 == int(ordinal[1]):
            return block.label, md.paragraph(block.text)
    return "-", md.paragraph(block.full_text)
