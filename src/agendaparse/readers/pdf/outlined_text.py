"""Find letters that are drawn as shapes on a page that also has real text.

A printer driver may outline only one font or one pasted table. It draws the letters in reading order, so a line of
text is a row of small filled shapes, each just after the one before.
"""

from collections.abc import Iterator, Sequence
from itertools import pairwise

from agendaparse.document import Box, Notice, Page, Shape
from agendaparse.utils.grouping import group_consecutive

MIN_HEIGHT_PT = 4.0  # of a line
MAX_HEIGHT_PT = 20.0
MAX_GAP_PT = 12.0  # between two shapes; a letter such as "l" is a rectangle, and leaves a gap among the drawings
MIN_WIDTHS = 4  # different widths of the shapes in a line; icons and the points of a chart are all alike
MAX_LETTER_HEIGHT_PT = 10.0  # in body text
MAX_STEP_VARIATION = 0.3  # between the labels of an axis, as a share of the longest step
MIN_PATH_LENGTH = 8.0  # in heights, of a line that is drawn as one dark path
MIN_TOTAL_LENGTH = 15.0  # in heights, of all lines: about 30 letters, which is more than most logos have
MIN_ALIGNED_LENGTH = 3.0  # in heights, of one word or line that is aligned with real text
MAX_INDENT_PT = 2.0  # of such a line
MARGIN_SHARE = 0.12  # of the page height, at the top and the bottom, where letterheads are
MAX_INK_LEVEL = 0x50  # of red, green and blue in black or dark grey text


def outlined_text_notices(pages: Sequence[Page]) -> Iterator[Notice]:
    """Warn of each page that is partly outlined. One without any real text is reported as a scan is."""
    for page in pages:
        if (box := find_outlined_text(page)) is not None and not page.is_textless:
            message = f"Some text on PDF page {page.number} is drawn as shapes and was not read. Try --ocr."
            yield Notice("picture-not-read", message, page.number, box)


def find_outlined_text(page: Page) -> Box | None:
    """The box around the lines that are drawn as shapes and have no text behind them; None if there are too few."""
    drawings = [shape for shape in page.shapes if shape.kind == "drawing" and shape.fill is not None]
    if not drawings or page.confidence is not None:
        return None
    rows = group_consecutive([shape for shape in drawings if shape.box.height <= MAX_HEIGHT_PT], _follows)
    lines = {box: len(row) for row in rows if (box := _as_line(row)) is not None and _is_unread(box, page)}
    length = sum(line.width / line.height for line in lines)
    is_text = length >= MIN_TOTAL_LENGTH or any(_continues_text(line, paths, page) for line, paths in lines.items())
    return Box.around(lines) if is_text else None


def _continues_text(line: Box, paths: int, page: Page) -> bool:
    """Whether a word or line is aligned with real text above it or beside it, as a decision in another font is."""
    if line.width < MIN_ALIGNED_LENGTH * line.height:
        return False
    if paths > 1 and any(_is_beside(line, run.box) for run in page.runs):  # one path may be an arrow
        return True
    return any(_is_under(line, run.box) for run in page.runs)


def _is_under(line: Box, text: Box) -> bool:
    return text.bottom < line.top and abs(text.x0 - line.x0) <= MAX_INDENT_PT


def _is_beside(line: Box, text: Box) -> bool:
    gap = max(line.x0 - text.x1, text.x0 - line.x1)
    return text.top < line.mid_y < text.bottom and abs(gap) <= MAX_GAP_PT


def _is_dark(shape: Shape) -> bool:
    return shape.fill is not None and max(shape.fill.to_bytes(3)) <= MAX_INK_LEVEL


def _follows(row: Sequence[Shape], shape: Shape) -> bool:
    last = row[-1]
    is_next = last.box.x0 <= shape.box.x0 <= last.box.x1 + MAX_GAP_PT
    return is_next and shape.fill == last.fill and shape.box.overlap_y(row[0].box) > 0


def _as_line(row: Sequence[Shape]) -> Box | None:
    """The box around a row of shapes, if they look like words."""
    box = Box.around(shape.box for shape in row)
    if not MIN_HEIGHT_PT <= box.height <= MAX_HEIGHT_PT:
        return None
    has_letters = len({round(shape.box.width, 1) for shape in row}) >= MIN_WIDTHS and not _are_axis_labels(row)
    is_one_path = len(row) == 1 and _is_dark(row[0]) and box.width >= MIN_PATH_LENGTH * box.height
    return box if has_letters or is_one_path else None


def _are_axis_labels(row: Sequence[Shape]) -> bool:
    """Whether shapes are taller than letters and evenly spaced, as the slanted labels under a chart are."""
    steps = [after.box.mid_x - before.box.mid_x for before, after in pairwise(row)]
    is_even = max(steps) - min(steps) <= MAX_STEP_VARIATION * max(steps)
    return is_even and all(shape.box.height > MAX_LETTER_HEIGHT_PT for shape in row)


def _is_unread(line: Box, page: Page) -> bool:
    """Whether a line is in the body of a page, and no run repeats it, as one does under a text effect."""
    is_in_body = MARGIN_SHARE * page.height < line.mid_y < (1 - MARGIN_SHARE) * page.height
    return is_in_body and not any(run.box.contains(line.mid_x, line.mid_y, MIN_HEIGHT_PT) for run in page.runs)
