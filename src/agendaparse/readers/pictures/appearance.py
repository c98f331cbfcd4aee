"""Judge what a picture shows, without reading its words.

Photographs, maps, charts and logos are far more common than tables, and OCR takes seconds. So the judgement rests on
where the marks of a small grey copy are.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from itertools import chain, pairwise
from statistics import median
from typing import TYPE_CHECKING, Literal

from agendaparse.document import Box
from agendaparse.readers.pictures.charts import has_axis, is_chart
from agendaparse.readers.pictures.marks import (
    MIN_CONTRAST,
    RULE_GAP_PX,
    Marks,
    Row,
    background_level,
    count_rules,
    find_marks,
    length_of,
    rows_of,
    stretches,
)

if TYPE_CHECKING:
    from PIL.Image import Image

Content = Literal["table", "doubtful table", "sideways table", "table beside a drawing", "text"]
"""What a picture shows. A "doubtful table" is so small or narrow that it could also be a logo or a key."""

SCALE = 2.0  # pixels in a point, which the lengths in pixels assume
MAX_PIXELS = 2_000_000
MIN_WIDTH_PT = 60.0  # of two columns
MIN_HEIGHT_PT = 24.0  # of two rows

MAX_DRAWN_SHARE = 0.5  # the area of drawings, relative to that of the text
MIN_ROW_TEXT_PX = 50  # the length of the text in a usual row; the labels of an axis are shorter
MIN_TABLE_HEIGHT_SHARE = 0.22  # that is in rows with columns; a chart has those only under its plot
MIN_TABLE_SHARE = 0.4  # of the text that is in columns; the rest may be a title, headings and notes
MIN_CELLS = 6
MIN_TABLE_ASPECT = 12.5  # its width, in heights of its text; the letters of a logo are larger
MIN_RULES = 3  # above the header, below it and below the last row
MIN_GRID = (3, 12)  # the columns and cells of a table that is sideways or beside a drawing
MIN_WORD_ASPECT = 3
MIN_FIGURE_ASPECT = 2.5  # as of "1,125"; the strokes of a signature have less
USUAL_TEXT_PX = 12
MIN_WORD_SHARE = 0.3  # of level text
MIN_LARGE_TEXT_PX = 24
MIN_TEXT_HEIGHT_SHARE = 0.35
MIN_TEXT_LINES = 3
MIN_TEXT_ASPECT = 6  # the length of a usual line of text, in heights; the lines of a logo are shorter

_TABLES = ("table", "doubtful table")


def may_be_table(width: float, height: float) -> bool:
    """Whether a picture of this size in points has room for a table, level or sideways."""
    return max(width, height) >= MIN_WIDTH_PT and min(width, height) >= MIN_HEIGHT_PT


def content_of(picture: Image) -> Content | None:
    """What a grey picture at `SCALE` shows: a table, other text, or neither."""
    marks = find_marks(picture)
    if not any(marks):
        return None
    if (level_share := _word_share(marks.segments)) < MIN_WORD_SHARE:
        turned = picture.rotate(90, expand=True)
        turned_marks = find_marks(turned)
        if _word_share(turned_marks.segments) > max(level_share, MIN_WORD_SHARE):
            return _sideways_content(marks, turned, turned_marks)
    content = _level_content(picture, marks)
    if content in _TABLES and _text_height(marks.segments) >= MIN_LARGE_TEXT_PX:
        content = None  # the stems of large letters are taken for rules, and leave gaps that seem to be columns
    if content == "table" or _is_table_in_large_type(picture):
        return "table"
    parts = [(marks.within(part), part) for part in _parts(picture)]
    if any(_is_grid(picture, own) for own, _ in parts):
        return "table" if content else "table beside a drawing"
    if content is None and any(_is_ruled_table(picture, own, part) for own, part in parts):
        return "doubtful table"
    return content


def _sideways_content(marks: Marks, turned: Image, turned_marks: Marks) -> Content | None:
    if _is_grid(turned, turned_marks):
        return "sideways table"
    is_chart_with_upright_labels = has_axis(rows_of(marks.segments))
    has_columns = _level_content(turned, turned_marks) in _TABLES
    return "doubtful table" if has_columns and not is_chart_with_upright_labels else None


def _is_table_in_large_type(picture: Image) -> bool:
    halved = picture.reduce(2)
    marks = find_marks(halved)
    return _text_height(marks.segments) >= MIN_LARGE_TEXT_PX / 2 and _level_content(halved, marks) == "table"


def _word_share(segments: Sequence[Box]) -> float:
    """The share of the text that is in words. Sideways text falls apart into letters."""
    return length_of(filter(_is_word, segments)) / max(length_of(segments), 1)


def _is_word(segment: Box) -> bool:
    return _aspect(segment) >= MIN_WORD_ASPECT


def _aspect(segment: Box) -> float:
    return segment.width / max(segment.height, USUAL_TEXT_PX)


def _is_grid(picture: Image, marks: Marks) -> bool:
    """Whether marks are a table with more columns and cells than a key, or the labels of an axis."""
    columns, cells = MIN_GRID
    rows = _rows_in_columns(rows_of(marks.segments))
    lengths = [len(row) for row in rows if len(row) >= columns and any(map(_is_word, row))]
    is_large = len(lengths) >= MIN_TEXT_LINES and sum(lengths) >= cells
    return is_large and _level_content(picture, marks) == "table"


def _is_ruled_table(picture: Image, marks: Marks, part: Box) -> bool:
    """Whether a part has rules, and columns in most of its rows. The markers of a chart make columns in only a few."""
    rows = rows_of(marks.segments)
    has_columns = len(list(_rows_in_columns(rows))) > len(rows) / 2
    return has_columns and _is_ruled(picture, marks.segments, part) and _level_content(picture, marks) == "table"


def _is_ruled(picture: Image, segments: Iterable[Box], part: Box) -> bool:
    """Whether a part of a picture has enough rules that are as wide as its text."""
    extent = Box.around(segments)
    return count_rules(picture, part._replace(x0=extent.x0, x1=extent.x1)) >= MIN_RULES


def _whole(picture: Image) -> Box:
    return Box(0, 0, *picture.size)


def _parts(picture: Image) -> Iterator[Box]:
    """In each direction, the longest stretch that no blank divides, and what is on either side of it."""
    paper = background_level(picture)
    across, down = picture.point([255 * (abs(level - paper) >= MIN_CONTRAST) for level in range(256)]).getprojection()
    for inked, edges in ((across, ("x0", "x1")), (down, ("top", "bottom"))):
        longest = max(stretches(inked, RULE_GAP_PX), key=lambda ends: ends[1] - ends[0], default=(0, 0))
        for ends in pairwise((0, *longest, len(inked))):
            yield _whole(picture)._replace(**dict(zip(edges, ends, strict=True)))


def _level_content(picture: Image, marks: Marks) -> Content | None:
    segments, drawings = marks
    if not segments or _area(drawings) > MAX_DRAWN_SHARE * _area(segments):
        return None
    rows = rows_of(segments)
    length = median(map(length_of, rows))
    if length < MIN_ROW_TEXT_PX or is_chart(picture, rows):
        return None
    extent = Box.around(segments)
    text_height = _text_height(segments)
    cells = _table_cells(rows, extent)
    is_wide = extent.width >= MIN_TABLE_ASPECT * text_height
    if len(cells) >= MIN_CELLS and is_wide:
        return "table"
    has_columns = bool(cells) and max(map(_aspect, segments)) >= MIN_FIGURE_ASPECT
    if has_columns and _is_ruled(picture, segments, _whole(picture)):
        return "table"
    has_lines = len(rows) >= MIN_TEXT_LINES and length >= MIN_TEXT_ASPECT * text_height
    is_text = has_lines and _height(rows) >= MIN_TEXT_HEIGHT_SHARE * extent.height
    if has_columns and not (is_text and is_wide):  # numbered paragraphs have two columns too
        return "doubtful table"
    return "text" if is_text else None


def _table_cells(rows: Sequence[Row], extent: Box) -> list[Box]:
    """The cells of the rows that are in columns, if they have most of the text."""
    in_columns = list(_rows_in_columns(rows))
    cells = list(chain.from_iterable(in_columns))
    is_most = _area(cells) >= MIN_TABLE_SHARE * _area(chain.from_iterable(rows))
    is_high = _height(in_columns) >= MIN_TABLE_HEIGHT_SHARE * extent.height
    return cells if is_most and is_high else []


def _rows_in_columns(rows: Sequence[Row]) -> Iterator[Row]:
    """The rows that have a gap in line with a gap of the nearest rows with several cells."""
    rows = [row for row in rows if len(row) > 1]
    gaps = [[left._replace(x0=left.x1, x1=right.x0) for left, right in pairwise(row)] for row in rows]
    for index, row in enumerate(rows):
        near = [gap for other in (*gaps[max(index - 1, 0) : index], *gaps[index + 1 : index + 2]) for gap in other]
        if any(gap.overlap_x(other) >= RULE_GAP_PX for gap in gaps[index] for other in near):
            yield row


def _text_height(segments: Sequence[Box]) -> float:
    return _area(segments) / max(length_of(segments), 1)


def _height(rows: Iterable[Row]) -> float:
    return sum(Box.around(row).height for row in rows)


def _area(boxes: Iterable[Box]) -> float:
    return sum(box.width * box.height for box in boxes)
