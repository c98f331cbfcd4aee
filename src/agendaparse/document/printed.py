"""Text as it was printed: the segments of lines between wide gaps, grouped into rows.

Layout joins segments into paragraphs. Code that reads columns of names or votes needs the segments again. They are
computed on demand from the lines of a block.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass

from agendaparse.document.blocks import Block
from agendaparse.document.geometry import Box

SAME_ROW = 0.4  # in line heights: the largest vertical offset between segments of one row


@dataclass(frozen=True, slots=True)
class PrintedSegment:
    """The text of a line between two wide gaps, with its page and block."""

    text: str
    page: int
    box: Box
    block: Block


def printed_segments(block: Block) -> list[PrintedSegment]:
    """Return the segments of a block, line by line; none if its source has no geometry."""
    return [PrintedSegment(s.text, line.page, s.box, block) for line in block.lines for s in line.segments if s.text]


def group_into_rows(segments: Iterable[PrintedSegment]) -> list[list[PrintedSegment]]:
    """Group segments into rows, from the top of the first page down, each row from left to right."""
    rows: list[list[PrintedSegment]] = []
    for segment in sorted(segments, key=lambda one: (one.page, one.box.mid_y)):
        first = rows[-1][0] if rows else None
        if (
            first is not None
            and first.page == segment.page
            and segment.box.mid_y - first.box.mid_y <= SAME_ROW * min(first.box.height, segment.box.height)
        ):
            rows[-1].append(segment)
        else:
            rows.append([segment])
    for row in rows:
        row.sort(key=lambda one: one.box.x0)
    return rows
