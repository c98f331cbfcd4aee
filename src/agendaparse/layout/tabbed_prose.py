"""Recognise a tab inside a paragraph, which would otherwise be taken for the gap between two columns.

    RESOLVED:      to write to the county council about the state of
    the footpath beside the school.

The text after the tab runs to the margin and wraps to the left edge. The text of a column would wrap under itself.
In a point with a bullet or number, it wraps to the hanging indent.
"""

from collections.abc import Sequence

from agendaparse.document import Line, Segment
from agendaparse.document.blocks import is_bullet
from agendaparse.grammar.sentences import ends_clause
from agendaparse.layout.labels import is_label, is_reference_number, split_label
from agendaparse.layout.margins import Margins, baseline_of, next_word_fitted, size_of
from agendaparse.layout.plain_text import is_on_grid
from agendaparse.layout.tolerances import ALIGNED_PT, MAX_JUSTIFIED_SPACE_EM, MAX_TYPED_GAP_EM

MIN_WORDS = 5  # in a segment of prose
MAX_HANGING_INDENT_EM = 4.0


def join_tabbed_prose(lines: Sequence[Line], margins: Margins) -> list[Line]:
    """The lines, with the two segments of each tabbed line of prose made one."""
    joined = list(lines)
    for index, line in enumerate(lines):
        if len(line.segments) not in (2, 3):
            continue
        above = lines[index - 1] if index > 0 else None
        below = lines[index + 1] if index + 1 < len(lines) else None
        if _is_tabbed_prose(line, above, below, margins):
            prose = Line(line.page, line.segments[-2:])
            joined[index] = Line(line.page, [*line.segments[:-2], Segment(prose.text, prose.box, list(prose.runs))])
    return joined


def _is_tabbed_prose(line: Line, above: Line | None, below: Line | None, margins: Margins) -> bool:
    if below is not None and _wraps_to_hanging_indent(line, below, margins):
        return True
    if len(line.segments) != 2:
        return False
    if below is not None and (_is_justified(line, below, margins) or _wraps_to_left_edge(line, below, margins)):
        return True
    return above is not None and _ends_paragraph(line, above, below, margins)


def _is_justified(line: Line, next_line: Line, margins: Margins) -> bool:
    """Whether the gap in a full line is a space that justification widened: in a list of names, or in prose."""
    before, after = line.segments
    if after.box.x1 <= margins.right - ALIGNED_PT or is_on_grid(before):
        return False
    if before.text.endswith(",") and after.text.endswith(","):
        return True
    below = next_line.segments[0].box
    is_crossed = below.x0 < before.box.mid_x and below.x1 > after.box.x0
    is_narrow = after.box.x0 - before.box.x1 <= MAX_JUSTIFIED_SPACE_EM * size_of(before)
    return is_crossed and is_narrow and before.text.count(" ") >= MIN_WORDS


def _ends_paragraph(line: Line, previous: Line, next_line: Line | None, margins: Margins) -> bool:
    """Whether a line with a short gap is the last of the paragraph above it: "Proposed: AB    Seconded: CD"."""
    before, after = line.segments
    above = previous.segments[-1]
    size = size_of(before)
    if ": " not in before.text or ": " not in after.text or after.box.x0 - before.box.x1 > MAX_TYPED_GAP_EM * size:
        return False
    columns = next_line.segments[1:] if next_line else []
    is_column = any(abs(segment.box.x0 - after.box.x0) <= ALIGNED_PT for segment in columns)
    is_under = above.box.x0 <= before.box.x0 + ALIGNED_PT and above.box.x1 > after.box.x1
    return is_under and not is_column and baseline_of(before) - baseline_of(above) <= margins.max_leading * size


def _wraps_to_left_edge(line: Line, next_line: Line, margins: Margins) -> bool:
    before, after = line.segments
    below = next_line.segments[0]
    if len(next_line.segments) > 1 or not below.text[:1].islower() or abs(below.box.x0 - before.box.x0) > ALIGNED_PT:
        return False
    if is_on_grid(before) or is_label(before.text) or is_reference_number(before.text):
        return False
    # A short line in lower case may be the rest of a label ("Portfolio / holder"), unless the label is mid-sentence.
    is_prose = below.box.x1 > after.box.x0 or before.text[:1].islower()
    return is_prose and not ends_clause(after.text) and _wraps(after, below, margins)


def _wraps_to_hanging_indent(line: Line, next_line: Line, margins: Margins) -> bool:
    """Whether a line is a label, a title, a gap and a sentence that continues under the title."""
    *label, title, after = line.segments
    below = next_line.segments[0]
    if len(next_line.segments) > 1 or not _wraps(after, below, margins) or split_label(below.text)[0]:
        return False
    indent = below.box.x0 - title.box.x0
    if label:
        is_hanging = is_label(label[0].text) and not is_label(title.text) and abs(indent) <= ALIGNED_PT
    else:  # the label is in the segment of the title
        is_hanging = all(split_label(title.text)) and ALIGNED_PT < indent <= MAX_HANGING_INDENT_EM * size_of(title)
    return is_hanging and below.box.x0 < title.box.x1 and _continues_text(line, below)


def _continues_text(line: Line, below: Segment) -> bool:
    """Whether a line under a title continues the text after the gap. In a table, it is the rest of the title."""
    title, after = line.segments[-2:]
    is_typed_gap = after.box.x0 - title.box.x1 <= MAX_TYPED_GAP_EM * size_of(title)
    is_unfinished = not ends_clause(after.text)
    if below.box.x1 > after.box.x0:  # it crosses the gap
        return is_typed_gap or is_unfinished
    if not is_unfinished or not below.text.endswith("."):
        return False
    return is_bullet(line.text.partition(" ")[0]) or (is_typed_gap and below.text[:1].islower())


def _wraps(after: Segment, below: Segment, margins: Margins) -> bool:
    """Whether the text after a gap is prose that reaches the margin, directly above another line."""
    is_next_line = baseline_of(below) - baseline_of(after) <= margins.max_leading * size_of(below)
    is_prose = after.text.count(" ") + 1 >= MIN_WORDS
    return is_next_line and is_prose and not next_word_fitted(after, below, margins.right)
