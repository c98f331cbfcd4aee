"""Split the text of one tag where the page shows several paragraphs, as when an author typed line breaks."""

from collections.abc import Sequence
from itertools import groupby, pairwise

from agendaparse.document import Block, Line
from agendaparse.document.blocks import is_bullet
from agendaparse.grammar.numbers.labels import is_next_label
from agendaparse.grammar.sentences import ends_clause
from agendaparse.grammar.tables.cell_numbers import is_numeric
from agendaparse.layout.block_builder import make_block
from agendaparse.layout.blocks import blocks_from_lines
from agendaparse.layout.labels import split_label
from agendaparse.layout.margins import next_word_fitted, size_of
from agendaparse.layout.tolerances import ALIGNED_PT, SHORT_LINE_PT, TITLE_SIZE_STEP_PT
from agendaparse.utils.grouping import group_consecutive

_FIRST_NUMERALS = ("1", "a", "A", "i")


def split_paragraph(block: Block) -> list[Block]:
    """Split what was tagged as one paragraph: a title over smaller or plain text, or a list typed with line breaks."""
    lines = block.lines
    if len(lines) < 2 or block.struck:
        return [block]
    if not _has_several_paragraphs(lines):
        parts = _split_at_empty_lines(block) if block.tag == "TD" else [block]
        return [clause for part in parts for clause in split_clauses(part)]
    parts = []
    for page, members in groupby(lines, key=lambda line: line.page):
        parts.extend(blocks_from_lines(list(members), page))
    return [
        make_block(
            part.lines, kind=block.kind if i == 0 else "paragraph", level=block.level if i == 0 else 0, tag=block.tag
        )
        for i, part in enumerate(parts)
    ]


def split_clauses(block: Block) -> list[Block]:
    """Split a paragraph or list item before the next clause of its series, and around a subheading."""
    if len(block.lines) < 2 or block.struck:
        return [block]
    starts = sorted({*_clause_starts(block), *_subheading_bounds(block)})
    if not starts:
        return [block]
    first, *others = (block.lines[start:end] for start, end in pairwise([0, *starts, len(block.lines)]))
    parts = [make_block(first, label=block.label, kind=block.kind, level=block.level, tag=block.tag)]
    for lines in others:
        part = make_block(lines, tag=block.tag)
        if part.label is not None and block.kind == "list_item":
            part.level = block.level
        parts.append(part)
    return parts


def _clause_starts(block: Block) -> list[int]:
    """The indices of the lines that start with the next label, or with the first one under a colon."""
    labels = [block.label]
    starts: list[int] = []
    for index, (above, line) in enumerate(pairwise(block.lines), 1):
        label, rest = split_label(line.text)
        if label is None or not rest:
            continue
        is_same_bullet = label == block.label and is_bullet(label)
        is_first = above.text.endswith(":") and label.strip("().").rpartition(".")[2] in _FIRST_NUMERALS
        is_next = any(is_next_label(earlier, label) for earlier in (labels[0], labels[-1]))
        if (is_same_bullet or is_first or is_next) and _is_typed_break(above, line, block):
            labels.append(label)
            starts.append(index)
    return starts


def _is_typed_break(above: Line, line: Line, block: Block) -> bool:
    """Whether a line was not wrapped, as "see paragraph / 2.2 below" was. A wrapped line is indented from the label."""
    if block.label is not None and abs(line.box.x0 - block.left) <= ALIGNED_PT:
        return True
    return ends_clause(above.text) or _has_empty_line_above(line, above)


def _subheading_bounds(block: Block) -> list[int]:
    """The indices of each emphasised line that follows an empty one in plain text, and of the line after it."""
    if block.bold or block.underlined:
        return []
    bounds: list[int] = []
    for index, (above, line) in enumerate(pairwise(block.lines), 1):
        if line.text.endswith(":"):  # a label such as "Actions:" belongs with the lines under it
            continue
        if _follows_empty_line(line, above) and _is_emphasised(line) and not _is_emphasised(above):
            plain = (at for at in range(index, len(block.lines)) if not _is_emphasised(block.lines[at]))
            bounds += [index, next(plain, index)]
    return bounds


def _is_emphasised(line: Line) -> bool:
    return all((run.style.bold or run.underlined) and not run.link for run in line.runs if run.text.strip())


def _has_several_paragraphs(lines: Sequence[Line]) -> bool:
    """Whether the type changes between lines, several lines are numbered, or a later line is a numbered title."""
    if [line for line in lines if len(line.segments) > 2]:  # columns
        return False
    styles = {run.style for line in lines for segment in line.segments for run in segment.runs}
    if len(styles) > 1 and (_weight_changes(lines) or _size_changes(lines)):
        return True
    numbered = [line for line in lines[1:] if _is_numbered(line)]
    if not numbered:
        return False
    return len(numbered) > 1 or _is_numbered(lines[0]) or True in _weights(numbered[0])


def _split_at_empty_lines(block: Block) -> list[Block]:
    """Split the text of a cell where two line breaks stand for a new paragraph. Columns and figures stay together."""
    if any(len(line.segments) > 1 or is_numeric(line.text) for line in block.lines):
        return [block]
    groups = group_consecutive(block.lines, lambda above, line: not _follows_empty_line(line, above[-1]))
    return [make_block(lines, tag=block.tag) for lines in groups] if len(groups) > 1 else [block]


def _follows_empty_line(line: Line, above: Line) -> bool:
    """Whether there is room for a line of text above one that does not continue a sentence."""
    return _has_empty_line_above(line, above) and not line.text[:1].islower()


def _has_empty_line_above(line: Line, above: Line) -> bool:
    return line.box.top - above.box.bottom > size_of(line.segments[0])


def _weights(line: Line) -> set[bool]:
    return {run.style.bold for run in line.runs if run.text.strip()}


def _weight_changes(lines: Sequence[Line]) -> bool:
    """Whether whole lines in bold and in plain type meet at a manual line break."""
    weights = list(map(_weights, lines))
    change = next((index for index, weight in enumerate(weights) if weight != weights[0]), 0)
    if not change or max(map(len, weights)) > 1:
        return False
    above, below = lines[change - 1], lines[change]
    return above.box.width <= SHORT_LINE_PT or next_word_fitted(above, below, max(line.box.x1 for line in lines))


def _size_changes(lines: Sequence[Line]) -> bool:
    sizes = [size_of(line.segments[-1]) for line in lines]
    return max(sizes) - min(sizes) > TITLE_SIZE_STEP_PT


def _is_numbered(line: Line) -> bool:
    return (split_label(line.text)[0] or " ")[-1] in ".)"
