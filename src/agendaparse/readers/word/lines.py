"""Sets paragraphs: pieces of text broken into lines between two margins, each run at its place.

A Word file says how text is to be set and not where it stands. Layout reads places (columns of tabs, indents, what
is centred), so the text is set here as a printer would set it, with the widths of common faces.
"""

from __future__ import annotations

import re
from bisect import bisect_right
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field

from agendaparse.document import Box, Run, Shape, Tag
from agendaparse.grammar.text_widths import length_of
from agendaparse.readers.word.runs import LINE, PAGE, TAB, Piece
from agendaparse.readers.word.styles import Look, Said

ASCENT, DESCENT = 0.76, 0.22  # of the type size, as in what is read from PDFs
LEADING = 1.17  # height of a line of single spacing, in type sizes
GAP = 1.5  # type sizes; white that is typed wider than this parts what stands on either side
STEP = 36.0  # points between the tab stops that a paragraph has by itself

_WORD = re.compile(r"\s+|[^\s]+")


@dataclass(slots=True)
class Strip:
    """What stands side by side across the page: a line of text, or a row of a table with all its cells.

    Places count from its upper edge. `tags` has an element of the structure tree for each run.

    Attributes:
        space: White over it that may fall away at the head of a page.
        ends_page: Whether its author ended the page behind it.
    """

    height: float = 0.0
    runs: list[Run] = field(default_factory=list)
    tags: list[Tag] = field(default_factory=list)
    shapes: list[Shape] = field(default_factory=list)
    space: float = 0.0
    ends_page: bool = False

    def take(self, other: Strip, down: float) -> None:
        """Take in another strip, moved down."""
        other.lower(down)
        self.runs += other.runs
        self.tags += other.tags
        self.shapes += other.shapes

    def lower(self, by: float) -> None:
        """Move what stands on it down."""
        for run in self.runs:
            run.box, run.baseline = _lowered(run.box, by), run.baseline + by
        for shape in self.shapes:
            shape.box = _lowered(shape.box, by)
            shape.points = tuple((x, y + by) for x, y in shape.points)


def _lowered(box: Box, by: float) -> Box:
    return Box(box.x0, box.top + by, box.x1, box.bottom + by)


@dataclass(slots=True)
class _Line(Strip):
    """A line in the making; `at` is how far its words have come."""

    at: float = 0.0
    look: Look | None = None
    pending: tuple[int, float, str] | None = None  # first run behind a tab that is no left one, its stop and kind
    size: float = 0.0
    open: bool = False  # whether the next word goes on in the last run
    blank: bool = True


def set_paragraph(pieces: Iterable[tuple[Tag, Piece]], setting: Said, left: float, right: float) -> Iterator[Strip]:
    """Set a paragraph.

    Args:
        pieces: Its words, each with the element of the structure tree that they are of.
        setting: How it stands: indents, stops, spacing.
        left: Left margin, in points from the edge of the page.
        right: Right margin.

    Yields:
        Its lines; at least one, for an empty paragraph has height too.
    """
    indent = left + setting.get("left", 0.0)
    edge = max(right - setting.get("right", 0.0), indent + 20)
    line = _Line(at=max(indent + setting.get("first", 0.0), 0.0))
    stops = _stops(setting, left, indent)
    spacing = min(max(setting.get("line", 1.0), 0.7), 3.0)
    for word in _words(pieces):
        tag, first = word[0]
        text = first.text
        line.size = max(line.size, first.look.style.size)
        if text in (LINE, PAGE):
            yield _finished(line, setting, indent, edge, spacing, ends_page=text == PAGE)
            line = _Line(at=indent)
        elif text == TAB:
            _settle(line)
            _tab(line, stops, left, edge)
        elif text.isspace():
            _space(line, tag, first)
        else:
            length = sum(_length(piece) for _, piece in word)
            if line.at + length > edge + 0.5 and not line.blank and line.pending is None:
                yield _finished(line, setting, indent, edge, spacing)
                line = _Line(at=indent)
            for tag, piece in word:
                _put(line, tag, piece, edge)
    yield _finished(line, setting, indent, edge, spacing)


def _words(pieces: Iterable[tuple[Tag, Piece]]) -> Iterator[Sequence[tuple[Tag, Piece]]]:
    """What no line may end within: a word with all its pieces, or a stretch of white, which tabs and breaks are too."""
    word: list[tuple[Tag, Piece]] = []
    for tag, piece in pieces:
        for match in _WORD.finditer(piece.text):
            part = tag, piece._replace(text=match.group())
            if not match.group().isspace():
                word.append(part)
                continue
            if word:
                yield word
                word = []
            yield [part]
    if word:
        yield word


def _length(piece: Piece) -> float:
    if piece.sign is not None:
        return piece.sign.width
    return length_of(piece.text, piece.look.style.font, piece.look.style.bold) * piece.look.style.size


def _space(line: _Line, tag: Tag, piece: Piece) -> None:
    """White between words; the run goes on over it unless it is as wide as a column's."""
    width = _length(piece)
    line.at += width
    if line.open and line.tags[-1] is tag and width <= GAP * piece.look.style.size:
        line.runs[-1].text += " "
    else:
        line.open = False


def _put(line: _Line, tag: Tag, piece: Piece, edge: float) -> None:
    """A word, a piece of one or a sign, behind what stands on the line."""
    if piece.sign is not None:
        width, height, colour, alt = piece.sign
        box = Box(line.at, -height, line.at + width, 0.0)
        line.shapes.append(Shape("drawing", box, colour, points=((box.x0, -height), (box.x1, 0.0)), alt=alt))
        line.at, line.open, line.blank = line.at + width, False, False
        return
    end = line.at + _length(piece)
    last = line.runs[-1] if line.runs else None
    seen = min(end, max(edge, line.at + 1.0))  # a word too long for its column is broken in print
    same = last is not None and line.open and line.tags[-1] is tag and line.look == piece.look
    if last is not None and same and last.struck == piece.struck and last.link == piece.link:
        last.text += piece.text
        last.box = last.box._replace(x1=seen)
    else:
        style = piece.look.style
        box = Box(line.at, -ASCENT * style.size, seen, DESCENT * style.size)
        line.runs.append(
            Run(
                piece.text,
                box,
                0.0,
                style,
                struck=piece.struck,
                underlined=piece.look.underlined,
                superscript=piece.look.raised,
                link=piece.link,
            )
        )
        line.tags.append(tag)
        line.look, line.open = piece.look, True
    line.at, line.blank = end, False


def _stops(setting: Said, left: float, indent: float) -> list[tuple[float, str]]:
    """Tab stops on the page, left to right; a hanging paragraph has one where its lines hang."""
    named: Mapping[float, str] = setting.get("tabs", {})
    stops = {left + place: kind for place, kind in named.items() if kind != "bar"}
    if setting.get("first", 0.0) < 0:
        stops.setdefault(indent, "left")
    return sorted(stops.items())


def _tab(line: _Line, stops: Sequence[tuple[float, str]], left: float, edge: float) -> None:
    """Go on to the next stop."""
    line.open = False
    place = bisect_right(stops, line.at + 0.5, key=lambda stop: stop[0])
    if place < len(stops):
        stop, kind = stops[place]
    else:
        stop, kind = left + STEP * (int((line.at + 0.5 - left) // STEP) + 1), "left"
    if kind in ("right", "end", "center", "decimal"):
        line.pending = len(line.runs), min(stop, max(edge, line.at)), kind
    else:
        line.at = stop


def _settle(line: _Line) -> None:
    """Move what stands behind a right or centred tab back to its stop."""
    if line.pending is None:
        return
    first, stop, kind = line.pending
    line.pending = None
    if first >= len(line.runs):
        line.at = max(line.at, stop)
        return
    start, end = line.runs[first].box.x0, line.runs[-1].box.x1
    by = stop - (start + end) / 2 if kind == "center" else stop - end
    if by > 0:
        _move(line.runs[first:], by)
        line.at += by


def _move(runs: Iterable[Run], by: float) -> None:
    for run in runs:
        run.box = run.box._replace(x0=run.box.x0 + by, x1=run.box.x1 + by)


def _finished(
    line: _Line, setting: Said, indent: float, edge: float, spacing: float, *, ends_page: bool = False
) -> Strip:
    """The line at its height, set where its paragraph is aligned."""
    _settle(line)
    if line.runs:
        free = edge - line.runs[-1].box.x1
        way = setting.get("set")
        if free > 0 and way in ("center", "right", "end"):
            _move(line.runs, free if way != "center" else (free + indent - line.runs[0].box.x0) / 2)
    size = line.size or setting.get("size", 10.0)
    line.height = max([LEADING * size * spacing, *(shape.box.height for shape in line.shapes)])
    line.ends_page = ends_page
    line.lower(line.height - (LEADING - 0.93) * size)
    return line
