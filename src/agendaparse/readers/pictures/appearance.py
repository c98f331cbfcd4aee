"""Judge what a picture shows, without reading its words.

Photographs, maps, charts and logos are far more common than tables, and OCR takes seconds. So a small grey copy is cut
at its blank rows and columns (a recursive X-Y cut). Text falls apart into low, dense segments, and a drawing does not.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from itertools import chain, pairwise
from statistics import median
from typing import TYPE_CHECKING, Literal

from agendaparse.document import Box
from agendaparse.utils.grouping import group_consecutive, join_consecutive

if TYPE_CHECKING:
    from PIL.Image import Image

Content = Literal["table", "sideways table", "table beside a drawing", "text"]

SCALE = 2.0  # pixels in a point, which the lengths in pixels assume
MAX_PIXELS = 2_000_000
MIN_WIDTH_PT = 100.0  # of two columns
MIN_HEIGHT_PT = 24.0  # of two rows

MAX_FLAT_STEP = 2  # of 255, between neighbouring pixels of one colour
MIN_FLAT_SHARE = 0.6  # of the pixels; a photograph has less
MIN_CONTRAST = 32  # of 255, between neighbouring pixels at the edge of a stroke
RULE_RADIUS_PX = 14  # a vertical stroke of twice this length is no part of a letter
MIN_RULE_LEVEL = 215  # of 255: how much of that length it fills, as other rules cross it
COLUMN_GAP_PX = 11  # wider than a space
RULE_GAP_PX = 4  # what is left where a rule was
TEXT_HEIGHT_PX = (6, 32)
MIN_TEXT_WIDTH_PX = 5
MIN_TEXT_DENSITY = 0.13  # the share of a segment's pixels that are edges; a curve has less
MAX_DRAWN_SHARE = 0.5  # the area of drawings, relative to that of the text

MAX_SPACE = 0.8  # between two words of a cell, in heights
MIN_ROW_TEXT_PX = 50  # the length of the text in a usual row; the labels of an axis are shorter
MIN_TABLE_HEIGHT_SHARE = 0.22  # that is in rows with columns; a chart has those only under its plot
MIN_CELLS = 6
MIN_RULED_CELLS = 4
MIN_RULES = 3  # above the header, below it and below the last row
MIN_RULE_SHARE = 0.9  # of the width of the text
MIN_GRID = (3, 12)  # the columns and cells of a table that is sideways or beside a drawing
MIN_WORD_ASPECT = 3
USUAL_TEXT_PX = 12
MIN_WORD_SHARE = 0.3  # of level text
MIN_LARGE_TEXT_PX = 24
MIN_TABLE_ASPECT = 12.5  # its width, in heights of its text; the letters of a logo are larger
MIN_TABLE_SHARE = 0.4  # of the text that is in columns; the rest may be a title, headings and notes
MIN_TEXT_HEIGHT_SHARE = 0.35
MIN_TEXT_LINES = 3
MIN_TEXT_ASPECT = 6  # the length of a usual line of text, in heights; the lines of a logo are shorter
MAX_SCALE_SHARE = 0.2
MIN_BARS = 3
MIN_BAR_PX = 12
MAX_SCALE_TEXT_PX = 60
MIN_COLUMN_GAP = 0.5  # between two columns of a chart, relative to their width
MIN_COLUMN_HEIGHT_SHARE = 0.3  # of the rows; the others are its title, axis and key
MIN_FILL_CONTRAST = 16  # of 255
MIN_BAR_FLAT_SHARE = 0.7  # of its pixels; blurred words have less


def may_be_table(width: float, height: float) -> bool:
    """Whether a picture of this size in points has room for a table, level or sideways."""
    return max(width, height) >= MIN_WIDTH_PT and min(width, height) >= MIN_HEIGHT_PT


def content_of(picture: Image) -> Content | None:
    """What a grey picture at `SCALE` shows: a table, other text, or neither."""
    marks = _marks(picture)
    if marks is None:
        return None
    if (level_share := _word_share(marks[0])) < MIN_WORD_SHARE:
        turned = picture.rotate(90, expand=True)
        segments, drawings = _marks(turned) or ([], [])
        if _word_share(segments) > max(level_share, MIN_WORD_SHARE):
            return "sideways table" if _is_grid(turned, segments, drawings) else None
    content = _level_content(picture, *marks)
    if content == "table" and _text_height(marks[0]) >= MIN_LARGE_TEXT_PX:
        content = None  # the stems of large letters are taken for rules, and leave gaps that seem to be columns
    if content == "table" or _is_table_in_large_type(picture):
        return "table"
    if any(_is_grid(picture, *(_within(part, boxes) for boxes in marks)) for part in _parts(picture)):
        return "table" if content else "table beside a drawing"
    return content


def _is_table_in_large_type(picture: Image) -> bool:
    halved = picture.reduce(2)
    segments, drawings = _marks(halved) or ([], [])
    return _text_height(segments) >= MIN_LARGE_TEXT_PX / 2 and _level_content(halved, segments, drawings) == "table"


def _word_share(segments: Sequence[Box]) -> float:
    """The share of the text that is in words. Sideways text falls apart into letters."""
    return _length(filter(_is_word, segments)) / max(_length(segments), 1)


def _is_word(segment: Box) -> bool:
    return segment.width >= MIN_WORD_ASPECT * max(segment.height, USUAL_TEXT_PX)


def _is_grid(picture: Image, segments: Sequence[Box], drawings: Sequence[Box]) -> bool:
    """Whether marks are a table with more columns and cells than a key, or the labels of an axis."""
    columns, cells = MIN_GRID
    rows = _rows_in_columns(_rows(segments))
    lengths = [len(row) for row in rows if len(row) >= columns and any(map(_is_word, row))]
    is_large = len(lengths) >= MIN_TEXT_LINES and sum(lengths) >= cells
    return is_large and _level_content(picture, segments, drawings) == "table"


def _parts(picture: Image) -> Iterator[Box]:
    """In each direction, the longest stretch that no blank divides, and what is on either side of it."""
    paper = background_level(picture)
    across, down = picture.point([255 * (abs(level - paper) >= MIN_CONTRAST) for level in range(256)]).getprojection()
    for inked, edges in ((across, ("x0", "x1")), (down, ("top", "bottom"))):
        longest = max(_stretches(inked, RULE_GAP_PX), key=lambda ends: ends[1] - ends[0], default=(0, 0))
        for ends in pairwise((0, *longest, len(inked))):
            yield Box(0, 0, *picture.size)._replace(**dict(zip(edges, ends, strict=True)))


def _within(part: Box, boxes: Iterable[Box]) -> list[Box]:
    return [box for box in boxes if part.contains(box.mid_x, box.mid_y)]


def _marks(picture: Image) -> tuple[list[Box], list[Box]] | None:
    """The segments of text and the drawings in a picture; None for a photograph."""
    strokes = _strokes(picture)
    if strokes is None:
        return None
    segments: list[Box] = []
    drawings: list[Box] = []
    for box in _cut(strokes):
        if _is_text(box, strokes):
            segments.append(box)
        elif min(box.width, box.height) >= TEXT_HEIGHT_PX[0]:
            drawings.append(box)
    return segments, drawings


def _level_content(picture: Image, segments: Sequence[Box], drawings: Sequence[Box]) -> Content | None:
    if not segments or _area(drawings) > MAX_DRAWN_SHARE * _area(segments):
        return None
    rows = _rows(segments)
    length = median(map(_length, rows))
    if length < MIN_ROW_TEXT_PX or _has_axis(rows) or _has_bars(picture, rows) or _has_columns(picture, rows):
        return None
    extent = Box.around(segments)
    text_height = _text_height(segments)
    if _is_table(picture, rows, extent, text_height):
        return "table"
    is_text = len(rows) >= MIN_TEXT_LINES and length >= MIN_TEXT_ASPECT * text_height
    return "text" if is_text and _height(rows) >= MIN_TEXT_HEIGHT_SHARE * extent.height else None


def _is_table(picture: Image, rows: Sequence[Sequence[Box]], extent: Box, text_height: float) -> bool:
    """Whether most text is in columns. So is that of a logo or two signatures, so a small table needs rules."""
    in_columns = list(_rows_in_columns(rows))
    cells = list(chain.from_iterable(in_columns))
    is_most = _area(cells) >= MIN_TABLE_SHARE * _area(chain.from_iterable(rows))
    if not is_most or _height(in_columns) < MIN_TABLE_HEIGHT_SHARE * extent.height:
        return False
    if len(cells) >= MIN_CELLS and extent.width >= MIN_TABLE_ASPECT * text_height:
        return True
    return len(cells) >= MIN_RULED_CELLS and _count_rules(picture, extent) >= MIN_RULES


def _count_rules(picture: Image, extent: Box) -> int:
    """The horizontal lines, and edges of fills, that are as wide as some text."""
    from PIL import ImageChops  # slow to import

    part = picture.crop((int(extent.x0), 0, int(extent.x1), picture.height))
    steps = _above(ImageChops.difference(part, ImageChops.offset(part, 0, 1)), MIN_CONTRAST // 2)
    shares = steps.reduce((part.width, 1)).tobytes()
    return len(_stretches([share >= MIN_RULE_SHARE * 255 for share in shares], RULE_GAP_PX))


def _text_height(segments: Sequence[Box]) -> float:
    return _area(segments) / max(_length(segments), 1)


def _length(boxes: Iterable[Box]) -> float:
    return sum(box.width for box in boxes)


def _height(rows: Iterable[Sequence[Box]]) -> float:
    return sum(Box.around(row).height for row in rows)


def _area(boxes: Iterable[Box]) -> float:
    return sum(box.width * box.height for box in boxes)


def _strokes(picture: Image) -> Image | None:
    """The sides of all strokes but rules as 255, whatever their colour. None if little of the picture is flat."""
    from PIL import ImageChops, ImageFilter  # slow to import

    steps = ImageChops.difference(picture, ImageChops.offset(picture, 1, 0))  # horizontal rules leave none
    if sum(steps.histogram()[: MAX_FLAT_STEP + 1]) < MIN_FLAT_SHARE * picture.width * picture.height:
        return None
    faint = _above(steps, MIN_CONTRAST // 2)
    rules = _above(faint.filter(ImageFilter.BoxBlur((0, RULE_RADIUS_PX))), MIN_RULE_LEVEL)
    whole_rules = _above(rules.filter(ImageFilter.BoxBlur((1, RULE_RADIUS_PX))), 1)
    return ImageChops.subtract(_above(steps, MIN_CONTRAST), whole_rules)


def _above(picture: Image, level: int) -> Image:
    return picture.point([0] * level + [255] * (256 - level))


def _cut(strokes: Image) -> Iterator[Box]:
    """Yield the parts of a picture that no blank row and no gap between columns divides."""
    pending = [Box(0, 0, *strokes.size)]
    while pending:
        box = pending.pop()
        across, down = strokes.crop(box).getprojection()
        parts = [box._replace(top=box.top + start, bottom=box.top + end) for start, end in _stretches(down, 1)]
        if parts == [box]:
            # The lines of headers that are centred in height leave no blank row, and their columns may be close.
            columns = _stretches(across, COLUMN_GAP_PX if box.height <= TEXT_HEIGHT_PX[1] else RULE_GAP_PX)
            parts = [box._replace(x0=box.x0 + start, x1=box.x0 + end) for start, end in columns]
        if parts == [box]:
            yield box
        else:
            pending += parts


def _stretches(inked: Sequence[int], gap: int) -> list[tuple[int, int]]:
    """The start and end of each stretch of ink, where a blank of `gap` pixels separates two."""
    positions = (at for at, is_inked in enumerate(inked) if is_inked)
    groups = group_consecutive(positions, lambda group, at: at - group[-1] <= gap)
    return [(group[0], group[-1] + 1) for group in groups]


def _is_text(box: Box, strokes: Image) -> bool:
    lowest, highest = TEXT_HEIGHT_PX
    if not lowest <= box.height <= highest or box.width < MIN_TEXT_WIDTH_PX:
        return False
    edges: int = strokes.crop(box).histogram()[255]
    return edges >= MIN_TEXT_DENSITY * box.width * box.height


def _rows(segments: Iterable[Box]) -> list[list[Box]]:
    """Group segments into rows of cells. A wrapped label is one cell if a figure is centred beside it."""
    from_top = sorted(segments, key=lambda box: box.top)
    bands = group_consecutive(from_top, lambda band, box: any(box.top < other.bottom for other in band))
    return [join_consecutive(sorted(band), _is_in_cell, lambda *boxes: Box.around(boxes)) for band in bands]


def _is_in_cell(cell: Box, box: Box) -> bool:
    is_wrapped = cell.height > TEXT_HEIGHT_PX[1]  # its lines leave no space that runs through them all
    return box.x0 - cell.x1 < (RULE_GAP_PX if is_wrapped else MAX_SPACE * min(cell.height, box.height))


def _rows_in_columns(rows: Sequence[Sequence[Box]]) -> Iterator[Sequence[Box]]:
    """The rows that have a gap in line with a gap of the nearest rows with several cells."""
    rows = [row for row in rows if len(row) > 1]
    gaps = [[left._replace(x0=left.x1, x1=right.x0) for left, right in pairwise(row)] for row in rows]
    for index, row in enumerate(rows):
        near = [gap for other in (*gaps[max(index - 1, 0) : index], *gaps[index + 1 : index + 2]) for gap in other]
        if any(gap.overlap_x(other) >= RULE_GAP_PX for gap in gaps[index] for other in near):
            yield row


def _has_axis(rows: Sequence[Sequence[Box]]) -> bool:
    """Whether the upper rows have far less text than a lower row of cells, as the scale has above a chart's labels."""
    upper, lower = rows[: len(rows) // 2], rows[len(rows) // 2 :]
    longest = max((_length(row) for row in lower if len(row) > 1), default=0.0)
    return bool(upper) and median(map(_length, upper)) < MAX_SCALE_SHARE * longest


def _has_bars(picture: Image, rows: Sequence[Sequence[Box]]) -> bool:
    """Whether most rows are beside fills that start at one axis and differ in length, as in a horizontal bar chart."""
    background = background_level(picture)
    middles = (int(Box.around(row).mid_y) for row in rows)
    fills = (fill for y in middles for fill in _fills(picture, y, background))
    bars = {(start // RULE_GAP_PX, end // RULE_GAP_PX) for start, end in fills}  # in steps that hide their blur
    lengths = Counter(start for start, _ in bars)
    return max(lengths.values(), default=0) >= max(MIN_BARS, len(rows) / 2)


def _has_columns(picture: Image, rows: Sequence[Sequence[Box]]) -> bool:
    """Whether fills run down past many rows with wide, empty paper between them, as in a column chart with labels.

    Shaded columns of a table may do that too, but its rows have names, where a chart has the numbers of its scale.
    """
    background = background_level(picture)
    crossed = [pair for pair in pairwise(rows) if _count_columns(picture, *pair, background) >= MIN_BARS]
    has_names = any(upper[0].width > MAX_SCALE_TEXT_PX for upper, _ in crossed)
    return len(crossed) >= MIN_COLUMN_HEIGHT_SHARE * len(rows) and not has_names


def _count_columns(picture: Image, upper: Sequence[Box], lower: Sequence[Box], background: int) -> int:
    """The fills between two rows that have a wide gap on their right, in which neither row has text."""
    y = int(Box.around(upper).bottom + Box.around(lower).top) // 2
    return sum(
        following - end >= MIN_COLUMN_GAP * (end - start)
        and not any(end < cell.mid_x < following for cell in (*upper, *lower))
        for (start, end), (following, _) in pairwise(_fills(picture, y, background))
    )


def background_level(picture: Image) -> int:
    """The commonest grey."""
    histogram = picture.histogram()
    return histogram.index(max(histogram))


def _fills(picture: Image, y: int, background: int) -> Iterator[tuple[int, int]]:
    """The start and end of each filled stretch in a row of pixels."""
    levels = picture.crop((0, y, picture.width, y + 1)).tobytes()
    is_filled = [abs(level - background) >= MIN_FILL_CONTRAST for level in levels]
    for start, end in _stretches(is_filled, RULE_GAP_PX):  # the gaps are white letters and rules
        flat = sum(abs(left - right) <= MAX_FLAT_STEP for left, right in pairwise(levels[start:end]))
        if flat >= max(MIN_BAR_PX, MIN_BAR_FLAT_SHARE * (end - start)):
            yield start, end
