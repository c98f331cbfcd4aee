"""Make text of the lines that are styled or tagged as headings but head nothing.

This follows the segmenter, because such a line still ends a recommendation or a list.
"""

from collections.abc import Sequence

from agendaparse.document import Block, Role, RoleName
from agendaparse.extractors.reports.flow_blocks import number_stem
from agendaparse.extractors.reports.sections import ReportSection
from agendaparse.extractors.reports.signatures import starts_signature
from agendaparse.grammar.reports.appendices import read_appendix
from agendaparse.grammar.reports.headings import CLOSING_SECTIONS, is_sentence
from agendaparse.grammar.tables.captions import is_numbered_caption
from agendaparse.layout.labels import is_figure
from agendaparse.utils.grouping import commonest

_MIN_PROSE_WORDS = 10
_SMALLER_PT = 3  # by which the labels of a chart are smaller than the text, at least
_MAX_INDENT_PT = 75  # of a heading, from the text
_FOOTNOTE_MARKS = ("*", "†")
_TICK_BOXES = ("☐", "☑", "☒", "[]", "[X]", "[x]")
_COMPLETE_SECTIONS = ("recommendations", "supports", "contents", *CLOSING_SECTIONS)  # no later text is added to them


def without_false_headings(sections: Sequence[ReportSection]) -> list[ReportSection]:
    """Join each section with a false heading to the one before. End matter stays apart, without a heading."""
    prose = [block for section in sections for block in section.blocks if block.word_count >= _MIN_PROSE_WORDS]
    size = commonest(((block.size, block.word_count) for block in prose), default=0)
    margin = commonest(((round(block.indent), block.word_count) for block in prose), default=0)
    last = max((index for index, section in enumerate(sections) if _has_body_text(section)), default=len(sections))
    kept: list[ReportSection] = []
    for index, section in enumerate(sections):
        line = section.heading
        if line is None or section.kind != "body" or section.run_in or section.labelled:
            kept.append(section)
        elif not section.number and (index > last or _is_end_matter(line, section)):
            kept.append(_as_text(line, section, "is a signature, a closing line or the label of an appendix"))
            kept[-1].is_end_matter = True
        elif _is_text(line, section) or (not section.number and _labels_figure(line, section, size, margin)):
            text = _as_text(line, section, "is a sentence, or a caption or label of a figure")
            if kept and kept[-1].kind not in _COMPLETE_SECTIONS:
                kept[-1].items.extend(text.items)
            else:
                kept.append(text)
        else:
            kept.append(section)
    return kept


def _has_body_text(section: ReportSection) -> bool:
    return bool(section.items) and section.kind not in CLOSING_SECTIONS


def _is_end_matter(line: Block, section: ReportSection) -> bool:
    """Whether a line is "Appendix A" without a title, or a name above a post and no prose."""
    if (appendix := read_appendix(line.text)) is not None:
        return not appendix.title
    has_prose = any(block.word_count >= _MIN_PROSE_WORDS for block in section.blocks)
    return not has_prose and starts_signature(line, next(iter(section.items), None))


def _is_text(line: Block, section: ReportSection) -> bool:
    """Whether a line is a sentence, a caption, a footnote, a choice in a form, or a row of an unread table."""
    if section.number:  # only a paragraph that introduces a list: "3.5 The principles are these:"
        return "." in number_stem(section.number) and line.text.endswith(":") and is_sentence(line.text)
    if any(beside.position.follows_in_row and is_figure(beside.full_text) for beside in section.blocks[:1]):
        return True
    is_marked = line.text.startswith(_FOOTNOTE_MARKS) or line.text.replace(" ", "").endswith(_TICK_BOXES)
    return is_marked or is_sentence(line.text) or is_numbered_caption(line.text)


def _labels_figure(line: Block, section: ReportSection, size: int, margin: int) -> bool:
    """Whether a line is part of a chart or an unread table: it is tiny, or is far from the margin above no text."""
    if not line.lines or not size:
        return False
    if line.size <= size - _SMALLER_PT:
        return True
    if line.centred or line.indent <= margin + _MAX_INDENT_PT:
        return False
    return all(
        isinstance(below, Block) and not below.label and below.word_count < _MIN_PROSE_WORDS
        for below in section.items[:1]
    )


def _as_text(line: Block, section: ReportSection, reason: str) -> ReportSection:
    line.role = Role(RoleName.SECTION_TEXT, reason, RoleName.HEADING, detail="body")
    return ReportSection("body", items=[line, *section.items])
