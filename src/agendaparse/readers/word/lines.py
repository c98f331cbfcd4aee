"""Typeset paragraphs: break text into lines between two margins and give each run a position.

A Word file stores formatting, not positions. Layout needs positions for tab columns, indents and centring, so the text
is typeset here with the character widths of common fonts.
"""

import re
from bisect import bisect_right
from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field

from agendaparse.document import Box, Run, Shape, Tag
from agendaparse.document.content import ASCENT, DESCENT
from agendaparse.grammar.text_widths import length_of
from agendaparse.readers.invisible import WHITE
from agendaparse.readers.word.runs import LINE, PAGE, TAB, FormattedText
from agendaparse.readers.word.styles import Formatting, RunFormat

LEADING = 1.17  # height of a single-spaced line, in font sizes
BASELINE = 0.93  # font sizes from the top of such a line to its baseline
MIN_LINE_SPACING = 0.7  # in single-spaced lines
MAX_LINE_SPACING = 3.0
MIN_LINE_WIDTH = 20  # points that are left for text, however large the indents are
MAX_SPACE_WIDTH = 1.5  # in font sizes: typed spaces wider than this separate two runs
DEFAULT_TAB_WIDTH = 36.0  # points between the default tab stops

_WORD = re.compile(r"\s+|[^\s]+")


@dataclass(slots=True)
class PageStrip:
    """A horizontal band of the page: a line of text, or a table row with all its cells.

    Coordinates are relative to its top edge. `tags` has the structure element of each run.

    Attributes:
        space: The space above it, which is dropped at the top of a page.
        ends_page: Whether a manual page break follows it.
        covers: The bars of redaction that are anchored in it.
        floats: Whether it belongs to a text box or frame, which Word prints elsewhere.
        starts_anew: Whether its distance from the strips above is unknown, because of a picture or a new page.
    """

    height: float = 0.0
    runs: list[Run] = field(default_factory=list)
    tags: list[Tag] = field(default_factory=list)
    shapes: list[Shape] = field(default_factory=list)
    space: float = 0.0
    ends_page: bool = False
    covers: list[Box] = field(default_factory=list)
    floats: bool = False
    starts_anew: bool = False

    def add(self, other: PageStrip, y: float) -> None:
        """Add the content of another strip, moved down by an offset."""
        other.move_down(y)
        self.runs += other.runs
        self.tags += other.tags
        self.shapes += other.shapes
        self.covers += [moved_down(cover, y) for cover in other.covers]
        self.starts_anew |= other.starts_anew

    def remove(self, tags: Container[int]) -> Iterator[str]:
        """Take out the covers, and the runs of the elements with these `id`s. Return the text of those runs."""
        self.covers = []
        pairs = list(zip(self.runs, self.tags, strict=True))
        self.runs = [run for run, tag in pairs if id(tag) not in tags]
        self.tags = [tag for tag in self.tags if id(tag) not in tags]
        return (run.text for run, tag in pairs if id(tag) in tags)

    def move_down(self, offset: float) -> None:
        """Move its content down."""
        for run in self.runs:
            run.box = moved_down(run.box, offset)
            run.baseline += offset
        for shape in self.shapes:
            shape.box = moved_down(shape.box, offset)
            shape.points = tuple((x, y + offset) for x, y in shape.points)


def moved_down(box: Box, offset: float) -> Box:
    """A box, lower by an offset."""
    return Box(box.x0, box.top + offset, box.x1, box.bottom + offset)


@dataclass(slots=True)
class _OpenLine(PageStrip):
    """A line that is being filled. `x` is where the next word starts."""

    x: float = 0.0
    run_format: RunFormat | None = None
    # an unresolved right or centre tab: the first run after it, its position and its kind
    pending_tab: tuple[int, float, str] | None = None
    size: float = 0.0
    extends_run: bool = False  # whether the next word may extend the last run
    blank: bool = True


def set_paragraph(
    spans: Iterable[tuple[Tag, FormattedText]], formatting: Formatting, left: float, right: float
) -> Iterator[PageStrip]:
    """Typeset a paragraph.

    Args:
        spans: Its text, each span with its structure element.
        formatting: Its indents, tab stops and spacing.
        left: Left margin, in points from the edge of the page.
        right: Right margin.

    Yields:
        Its lines. There is at least one, because an empty paragraph has a height too.
    """
    indent = left + formatting.get("left", 0.0)
    edge = max(right - formatting.get("right", 0.0), indent + MIN_LINE_WIDTH)
    line = _OpenLine(x=max(indent + formatting.get("first", 0.0), 0.0))
    stops = _stops(formatting, left, indent)
    spacing = _line_spacing(formatting)
    for word in _unbreakable_units(spans):
        tag, first = word[0]
        text = first.text
        line.size = max(line.size, first.run_format.style.size)
        if text in (LINE, PAGE):
            yield _finish_line(line, formatting, indent, edge, spacing, ends_page=text == PAGE)
            line = _OpenLine(x=indent)
        elif text == TAB:
            _resolve_tab(line)
            _tab(line, stops, left, edge)
        elif text.isspace():
            _space(line, tag, first)
        else:
            length = sum(_length(span) for _, span in word)
            if line.x + length > edge + 0.5 and not line.blank and line.pending_tab is None:
                yield _finish_line(line, formatting, indent, edge, spacing)
                line = _OpenLine(x=indent)
            for tag, span in word:
                _append(line, tag, span, edge)
    yield _finish_line(line, formatting, indent, edge, spacing)


def top_of(formatting: Formatting, space: float) -> float:
    """Where Word's top of a paragraph is, from the start of the `space` above it.

    It is above the paragraph's own space, but below the extra spacing of a line, which we put above and Word below.
    """
    extra = (_line_spacing(formatting) - 1) * LEADING * formatting["size"]
    top: float = space - min(space, formatting.get("before", 0.0)) + extra
    return top


def _line_spacing(formatting: Formatting) -> float:
    spacing: float = min(max(formatting.get("line", 1.0), MIN_LINE_SPACING), MAX_LINE_SPACING)
    return spacing


def _unbreakable_units(spans: Iterable[tuple[Tag, FormattedText]]) -> Iterator[Sequence[tuple[Tag, FormattedText]]]:
    """Split spans into unbreakable units: the spans of one word, or whitespace (including tabs and breaks)."""
    word: list[tuple[Tag, FormattedText]] = []
    for tag, span in spans:
        for match in _WORD.finditer(span.text):
            part = tag, span._replace(text=match.group())
            if not match.group().isspace():
                word.append(part)
                continue
            if word:
                yield word
                word = []
            yield [part]
    if word:
        yield word


def _length(span: FormattedText) -> float:
    if span.icon is not None:
        return span.icon.width
    return length_of(span.text, span.run_format.style.font, span.run_format.style.bold) * span.run_format.style.size


def _space(line: _OpenLine, tag: Tag, span: FormattedText) -> None:
    """Add a space. The last run continues across it unless it is as wide as a column gap."""
    width = _length(span)
    line.x += width
    if line.extends_run and line.tags[-1] is tag and width <= MAX_SPACE_WIDTH * span.run_format.style.size:
        line.runs[-1].text += " " if len(span.text) == 1 else "  "  # two may separate the cells of a typed table
    else:
        line.extends_run = False


def _append(line: _OpenLine, tag: Tag, span: FormattedText, edge: float) -> None:
    """Append a word, part of a word or an icon to the line."""
    if span.icon is not None:
        width, height, colour, alt, outline = span.icon
        box = Box(line.x, -height, line.x + width, 0.0)
        points = tuple((box.x0 + x * width, box.top + y * height) for x, y in outline or ((0, 0), (1, 1)))
        line.shapes.append(Shape("drawing", box, colour, points=points, alt=alt))
        line.x = line.x + width
        line.extends_run = False
        line.blank = False
        return
    end = line.x + _length(span)
    last = line.runs[-1] if line.runs else None
    visible_end = min(end, max(edge, line.x + 1.0))  # in print, a word too long for its column is broken
    same = last is not None and line.extends_run and line.tags[-1] is tag and line.run_format == span.run_format
    if last is not None and same and last.struck == span.struck and last.link == span.link:
        last.text += span.text
        last.box = last.box._replace(x1=visible_end)
    else:
        style = span.run_format.style
        box = Box(line.x, -ASCENT * style.size, visible_end, DESCENT * style.size)
        line.runs.append(
            Run(
                span.text,
                box,
                0.0,
                style,
                struck=span.struck,
                underlined=span.run_format.underlined,
                superscript=span.run_format.superscript,
                link=span.link,
            )
        )
        line.tags.append(tag)
        line.run_format = span.run_format
        line.extends_run = True
    line.x = end
    line.blank = False


def _stops(formatting: Formatting, left: float, indent: float) -> list[tuple[float, str]]:
    """Return the tab stops from left to right. A hanging indent adds one."""
    declared: Mapping[float, str] = formatting.get("tabs", {})
    stops = {left + position: kind for position, kind in declared.items() if kind != "bar"}
    if formatting.get("first", 0.0) < 0:
        stops.setdefault(indent, "left")
    return sorted(stops.items())


def _tab(line: _OpenLine, stops: Sequence[tuple[float, str]], left: float, edge: float) -> None:
    """Advance to the next tab stop."""
    line.extends_run = False
    index = bisect_right(stops, line.x + 0.5, key=lambda stop: stop[0])
    if index < len(stops):
        stop, kind = stops[index]
    else:
        stop = left + DEFAULT_TAB_WIDTH * (int((line.x + 0.5 - left) // DEFAULT_TAB_WIDTH) + 1)
        kind = "left"
    if kind in ("right", "end", "center", "decimal"):
        line.pending_tab = len(line.runs), min(stop, max(edge, line.x)), kind
    else:
        if line.runs and stop - line.x < line.size / 2:  # the gap alone would pass for a space
            line.runs[-1].text += "  "
        line.x = stop


def _resolve_tab(line: _OpenLine) -> None:
    """Align the runs after a right or centre tab with its stop."""
    if line.pending_tab is None:
        return
    first, stop, kind = line.pending_tab
    line.pending_tab = None
    if first >= len(line.runs):
        line.x = max(line.x, stop)
        return
    start, end = line.runs[first].box.x0, line.runs[-1].box.x1
    offset = stop - (start + end) / 2 if kind == "center" else stop - end
    if offset > 0:
        _move(line.runs[first:], offset)
        line.x += offset


def _move(runs: Iterable[Run], offset: float) -> None:
    for run in runs:
        run.box = run.box._replace(x0=run.box.x0 + offset, x1=run.box.x1 + offset)


def _finish_line(
    line: _OpenLine, formatting: Formatting, indent: float, edge: float, spacing: float, *, ends_page: bool = False
) -> PageStrip:
    """Apply the paragraph's shading, alignment and line spacing to a line."""
    _resolve_tab(line)
    if formatting.get("fill") not in (None, WHITE):
        for run in line.runs:
            run.style = run.style._replace(fill=run.style.fill or formatting["fill"])
    if line.runs:
        free = edge - line.runs[-1].box.x1
        alignment = formatting.get("alignment")
        if free > 0 and alignment in ("center", "right", "end"):
            _move(line.runs, free if alignment != "center" else (free + indent - line.runs[0].box.x0) / 2)
    size = line.size or formatting.get("size", 10.0)
    line.height = max([LEADING * size * spacing, *(shape.box.height for shape in line.shapes)])
    line.ends_page = ends_page
    line.move_down(line.height - (LEADING - BASELINE) * size)
    return line
