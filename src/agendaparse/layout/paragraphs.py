"""The state of `layout.blocks` as it moves down a page: the open paragraphs, and the next segment to place."""

from collections.abc import Sequence
from dataclasses import dataclass

from agendaparse.document import Line, Segment
from agendaparse.layout.labels import split_label


@dataclass(slots=True)
class NextSegment:
    """A segment that either continues an open paragraph or starts a new one.

    Attributes:
        segment: The segment.
        label: The number or bullet to its left, if that is a segment of its own.
        next_left: The left edge of the next segment on its line; None if it is the last.
        baseline: Its baseline.
        size: Its font size.
        lines_below: The next few lines of the page, in which its sentence may end.
    """

    segment: Segment
    label: Segment | None
    next_left: float | None
    baseline: float
    size: float
    lines_below: Sequence[Line] = ()


@dataclass(slots=True)
class OpenParagraph:
    """A paragraph under construction.

    Attributes:
        segments: One segment for each of its lines.
        label: Its number or bullet, if that is a segment of its own.
        left: The left edge at which its next line is expected.
        baseline: The baseline of its last line.
        size: The font size of its first line.
        next_left: The left edge of whatever is to the right of its first line.
        row_label: The first paragraph of its row, if it is not that itself.
        neighbour: The nearest paragraph to the left of its first line.
        leading: The distance between its last two baselines.
    """

    segments: list[Segment]
    label: Segment | None
    left: float
    baseline: float
    size: float
    next_left: float | None
    row_label: OpenParagraph | None
    neighbour: OpenParagraph | None
    leading: float | None = None

    @property
    def top(self) -> float:
        """The baseline of its first line."""
        return self.segments[0].runs[0].baseline

    @property
    def bold(self) -> bool:
        """Whether it starts in bold."""
        return self.segments[0].runs[0].style.bold

    @property
    def has_inline_label(self) -> bool:
        """Whether its first segment starts with a number or bullet."""
        return split_label(self.segments[0].text)[0] is not None

    @property
    def is_numbered(self) -> bool:
        """Whether it has a number or bullet."""
        return self.label is not None or self.has_inline_label

    def add(self, line: NextSegment) -> None:
        """Append a line. The second line sets the left edge, because the first may be indented or hang."""
        x0 = line.segment.box.x0
        self.leading = line.baseline - self.baseline
        self.baseline = line.baseline
        if len(self.segments) == 1:
            self.left = x0 if self.label is None and self.has_inline_label else min(self.left, x0)
        self.segments.append(line.segment)
