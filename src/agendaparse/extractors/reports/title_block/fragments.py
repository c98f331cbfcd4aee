"""The printed lines of a title block, cut at wide gaps, without the paragraphs and tables that layout made of them."""

from collections.abc import Sequence
from dataclasses import dataclass

from agendaparse.document import Block, Box, Line, Run
from agendaparse.document.blocks import Segment
from agendaparse.document.rows import group_into_rows, is_next_row, printed_blocks
from agendaparse.extractors.reports.flow_blocks import Flow
from agendaparse.grammar.reports.labels import label_field, read_label
from agendaparse.grammar.reports.title_lines import line_kind
from agendaparse.grammar.text import join_lines, normalise
from agendaparse.layout.lines import cut_segment, text_of
from agendaparse.utils.grouping import group_consecutive

ALIGNMENT_PT = 4.0
_LINE_GAP = 0.42  # between the lines of one paragraph, at most, in type sizes
_MAX_GAP_IN_BLOCK = 1.5  # the same for lines that layout put in one block
_MAX_LABEL_RUNS = 3
_CELL_GAP = 0.45  # between a label and its value in adjacent cells, at least, in type sizes


@dataclass(eq=False)
class Fragment:
    """Text without a wide gap in it, on one line or wrapped over several.

    Attributes:
        lines: Its part of each printed line.
        blocks: The blocks of the layout that the lines came from.
    """

    lines: list[Line]
    blocks: list[Block]

    def __post_init__(self) -> None:
        """Measure the fragment."""
        runs = [run for line in self.lines for run in line.runs if any(map(str.isalnum, run.text))]
        self.text = join_lines([line.text for line in self.lines])
        self.box = Box.around([line.box for line in self.lines])
        self.size = max((run.style.size for run in runs), default=self.lines[0].box.height)
        self.starts_bold = bool(runs) and runs[0].style.bold
        self.ends_bold = bool(runs) and runs[-1].style.bold
        self.bold = self.starts_bold and all(run.style.bold for run in runs)

    def __add__(self, below: Fragment) -> Fragment:
        """Join the fragment that continues this one on the next line."""
        added = [block for block in below.blocks if block is not self.blocks[-1]]
        return Fragment([*self.lines, *below.lines], [*self.blocks, *added])

    @property
    def lead(self) -> str:
        """The bold words at the start, if the rest is plain."""
        if self.bold or not self.starts_bold:
            return ""
        runs = list(self.lines[0].runs)
        end = next((i for i, run in enumerate(runs) if run.text.strip() and not run.style.bold), len(runs))
        return normalise("".join(run.text for run in runs[:end]))

    def is_left_of(self, other: Fragment) -> bool:
        """Whether another fragment starts to the right of this one, at the height of one of its lines."""
        first = other.lines[0].box
        return other.box.x0 >= self.box.x1 - ALIGNMENT_PT and self.box.top <= first.mid_y <= self.box.bottom

    def wraps_to(self, below: Fragment) -> bool:
        """Whether another fragment is on the next line of this one's column, at single spacing and in the same size."""
        last, first = self.lines[-1], below.lines[0]
        gap = _MAX_GAP_IN_BLOCK if below.blocks[0] is self.blocks[-1] else _LINE_GAP
        is_next = is_next_row(last, first, 1 + gap * self.size / max(last.box.height, 1.0))
        return is_next and last.box.overlap_x(first.box) > 0 and abs(self.size - below.size) <= 1

    def to_block(self) -> Block:
        """The fragment as a block of the flow."""
        source = self.blocks[0]
        block = source.excerpt(self.text, self.lines)
        block.sources = tuple(self.blocks)
        block.role = None
        block.bold = self.bold
        block.lead = self.lead
        block.capitals = self.text.isupper()
        block.bold_spans = source.bold_spans
        if self.bold or source.kind == "heading":
            block.kind = "heading"
        return block


def fragments_of(head: Flow) -> list[Fragment]:
    """Cut the items of a title block into one-line fragments, in reading order; none unless all are on one page."""
    blocks = [block for block in printed_blocks(head) if block.text or block.label]
    if not all(block.lines for block in blocks) or len({line.page for block in blocks for line in block.lines}) != 1:
        return []
    found = [Fragment([part], [block]) for block in blocks for line in block.lines for part in _cut(line)]
    return in_reading_order([fragment for fragment in found if fragment.text])


def in_reading_order(fragments: Sequence[Fragment]) -> list[Fragment]:
    """Sort fragments by their first lines: top to bottom, and left to right where they are level."""
    rows = group_into_rows(fragments, lambda fragment: fragment.lines[0])
    return [fragment for row in rows for fragment in row]


def _cut(line: Line) -> list[Line]:
    """Cut a line at the gaps beside labels, dates and item numbers. Other gaps come from tabs and justified text."""
    segments = (part for unsplit in line.segments if unsplit.text for part in cut_segment(unsplit, _starts_value))
    return [Line(line.page, group) for group in group_consecutive(segments, _is_in_fragment)]


def _is_in_fragment(before: Sequence[Segment], segment: Segment) -> bool:
    return not (_is_label_without_value(" ".join(earlier.text for earlier in before)) or _starts_field(segment.text))


def _is_label_without_value(text: str) -> bool:
    return text.endswith((":", "?")) or label_field(text) is not None


def _starts_field(text: str) -> bool:
    label = read_label(text)
    return (label is not None and label.marked) or line_kind(text) in ("date", "item")


def _starts_value(before: Sequence[Run], run: Run) -> bool:
    """Whether only the padding of two borderless cells separates a run from its label."""
    words = [earlier for earlier in before if earlier.text.strip()]
    if not 0 < len(words) <= _MAX_LABEL_RUNS or not run.text.strip():
        return False
    return run.box.x0 - words[-1].box.x1 > _CELL_GAP * run.style.size and label_field(text_of(before)) is not None
