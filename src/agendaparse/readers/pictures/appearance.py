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
"""What a picture shows. A "doubtful table" has no rules and few cells, so it could also be a logo or a list."""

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
MAX_LOGO_LINES = 3
MIN_RULES = 3  # above the header, below it and below the last row
MIN_GRID = (3, 12)  # the columns and cells of a table without rules that is beside a drawing
MIN_WORD_ASPECT = 3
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
            return _sideways_content(picture, turned, turned_marks)
    content = _level_content(picture, marks)
    if content in _TABLES and _text_height(marks.segments) >= MIN_LARGE_TEXT_PX:
        content = None  # the stems of large letters are taken for rules, and leave gaps that seem to be columns
    if content == "table":
        return "table beside a drawing" if _includes_chart(picture) else "table"
    if _is_table_in_large_type(picture):
        return "table"
    if any(_is_grid(picture, marks.within(part), part) for part in chain.from_iterable(_divisions(picture))):
        return "table" if content == "text" else "table beside a drawing"
    return content


def _sideways_content(picture: Image, turned: Image, turned_marks: Marks) -> Content | None:
    if _is_grid(turned, turned_marks, _whole(turned)):
        return "sideways table"
    has_columns = _level_content(turned, turned_marks) in _TABLES
    return "doubtful table" if has_columns and not has_axis(_rows_in(picture)) else None  # a chart's upright labels


def _includes_chart(picture: Image) -> bool:
    """Whether the largest connected part has a chart's axis, in itself or with the labels on one side of it."""
    parts: set[Box] = set()
    for before, longest, after in _divisions(picture):
        parts |= {longest, Box.around((before, longest)), Box.around((longest, after))}
    return any(has_axis(_rows_in(picture.crop(part))) for part in parts if part.width and part.height)


def _rows_in(picture: Image) -> Sequence[Row]:
    return rows_of(find_marks(picture).segments)


def _is_table_in_large_type(picture: Image) -> bool:
    halved = picture.reduce(2)
    marks = find_marks(halved)
    return _text_height(marks.segments) >= MIN_LARGE_TEXT_PX / 2 and _level_content(halved, marks) == "table"


def _word_share(segments: Sequence[Box]) -> float:
    """The share of the text that is in words. Sideways text falls apart into letters."""
    return length_of(filter(_is_word, segments)) / max(length_of(segments), 1)


def _is_word(segment: Box) -> bool:
    return segment.width >= MIN_WORD_ASPECT * max(segment.height, USUAL_TEXT_PX)


def _is_grid(picture: Image, marks: Marks, part: Box) -> bool:
    """Whether marks are a table with rules, or with more columns and cells than a key or the labels of an axis."""
    columns, cells = MIN_GRID
    rows = rows_of(marks.segments)
    in_columns = [row for row in _rows_in_columns(rows) if any(map(_is_word, row))]
    lengths = [len(row) for row in in_columns if len(row) >= columns]
    is_large = len(lengths) >= MIN_TEXT_LINES and sum(lengths) >= cells
    is_ruled = len(in_columns) > len(rows) / 2 and _is_ruled(picture, marks.segments, part)
    return (is_large or is_ruled) and _level_content(picture, marks) == "table"


def _is_ruled(picture: Image, segments: Iterable[Box], part: Box) -> bool:
    """Whether a part of a picture has enough rules that are as wide as its text."""
    extent = Box.around(segments)
    return count_rules(picture, part._replace(x0=extent.x0, x1=extent.x1)) >= MIN_RULES


def _whole(picture: Image) -> Box:
    return Box(0, 0, *picture.size)


def _divisions(picture: Image) -> Iterator[list[Box]]:
    """In each direction, the longest stretch that no blank divides, between the parts on either side of it."""
    paper = background_level(picture)
    across, down = picture.point([255 * (abs(level - paper) >= MIN_CONTRAST) for level in range(256)]).getprojection()
    for inked, edges in ((across, ("x0", "x1")), (down, ("top", "bottom"))):
        longest = max(stretches(inked, RULE_GAP_PX), key=lambda ends: ends[1] - ends[0], default=(0, 0))
        spans = pairwise((0, *longest, len(inked)))
        yield [_whole(picture)._replace(**dict(zip(edges, ends, strict=True))) for ends in spans]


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
    if in_columns := _table_rows(rows, extent):
        is_unlike_logo = len(in_columns) > MAX_LOGO_LINES or extent.width >= MIN_TABLE_ASPECT * text_height
        if is_unlike_logo and sum(map(len, in_columns)) >= MIN_CELLS:
            return "table"
        if any(map(_is_word, segments)):  # the strokes of a signature are no words
            return "table" if _is_ruled(picture, segments, _whole(picture)) else "doubtful table"
    is_text = len(rows) >= MIN_TEXT_LINES and length >= MIN_TEXT_ASPECT * text_height
    return "text" if is_text and _height(rows) >= MIN_TEXT_HEIGHT_SHARE * extent.height else None


def _table_rows(rows: Sequence[Row], extent: Box) -> list[Row]:
    """The rows that are in columns, if they have most of the text."""
    in_columns = list(_rows_in_columns(rows))
    cells = list(chain.from_iterable(in_columns))
    is_most = _area(cells) >= MIN_TABLE_SHARE * _area(chain.from_iterable(rows))
    is_high = _height(in_columns) >= MIN_TABLE_HEIGHT_SHARE * extent.height
    return in_columns if is_most and is_high else []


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
