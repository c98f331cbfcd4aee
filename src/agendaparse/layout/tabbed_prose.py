"""Recognise a tab inside a paragraph, which would otherwise be taken for the gap between two columns.

    RESOLVED:      to write to the county council about the state of
    the footpath beside the school.

The text after the tab runs to the margin and wraps to the left edge. The text of a column would wrap under itself.
"""

from __future__ import annotations

from collections.abc import Sequence

from agendaparse.document import Line, Segment
from agendaparse.grammar.sentences import ends_clause
from agendaparse.layout.breaks import next_word_fitted
from agendaparse.layout.labels import is_label, is_reference_number
from agendaparse.layout.margins import Margins, baseline_of, size_of
from agendaparse.layout.plain_text import is_on_grid
from agendaparse.layout.tolerances import ALIGNED_PT, MAX_JUSTIFIED_SPACE_EM, MAX_TYPED_GAP_EM

MIN_WORDS = 5  # in a segment of prose


def join_tabbed_prose(lines: Sequence[Line], margins: Margins) -> list[Line]:
    """The lines, with the two segments of each tabbed line of prose made one."""
    joined = list(lines)
    for index, line in enumerate(lines):
        if len(line.segments) != 2:
            continue
        below = lines[index + 1] if index + 1 < len(lines) else None
        wraps = below is not None and (_is_justified(line, below, margins) or _wraps_to_left_edge(line, below, margins))
        if wraps or (index > 0 and _ends_paragraph(line, lines[index - 1], below, margins)):
            joined[index] = Line(line.page, [Segment(line.text, line.box, list(line.runs))])
    return joined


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
    is_next_line = baseline_of(below) - baseline_of(after) <= margins.max_leading * size_of(below)
    is_unfinished = after.text.count(" ") + 1 >= MIN_WORDS and not ends_clause(after.text)
    # A short line in lower case may be the rest of a label ("Portfolio / holder"), unless the label is mid-sentence.
    is_prose = below.box.x1 > after.box.x0 or before.text[:1].islower()
    return is_next_line and is_unfinished and is_prose and not next_word_fitted(after, below, margins.right)
