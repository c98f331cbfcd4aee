"""Remove the comments and tracked changes that a word processor prints in balloons in the right margin."""

from agendaparse.document import Box, Notice, Page
from agendaparse.grammar import lazy_regex as regex
from agendaparse.layout.lines import lines_of
from agendaparse.layout.tolerances import BALLOON_PADDING_PT, COMMENT_MARGIN_SHARE

_LABELS = ("Comment", "Deleted:", "Formatted", "Moved", "Field Code")
_COMMENT = regex.compile(r"Comment(?:ed)? \[[^\]]{0,40}\d\]")  # "Commented [AB1]:"
_CHANGE = regex.compile(r"Deleted:|Formatted(?::| Table)|Moved (?:up|down) \[\d+\]|Field Code Changed")


def remove_comments(page: Page) -> list[Notice]:
    """Take the margin with the balloons off a page, and return a note that quotes them."""
    edge = _margin_edge(page)
    if edge is None:
        return []
    own = [run for run in page.runs if not (run.in_xobject or run.askew or run.rotation)]  # not stamps or watermarks
    if any(run.box.x0 < edge < run.box.x1 - BALLOON_PADDING_PT for run in own):
        return []  # the text of the page reaches under them, so they are in no margin
    margin = [run for run in own if run.box.x0 >= edge]
    taken = set(map(id, margin))
    page.runs = [run for run in page.runs if id(run) not in taken]
    page.shapes = [shape for shape in page.shapes if shape.box.x1 < edge]  # also the lines that lead to the balloons
    text = " ".join(line.text for line in lines_of(margin, page.number))
    message = f"The comments in the margin of PDF page {page.number} were left out of the text: “{text}”"
    return [Notice("margin-comments-removed", message, page.number, Box.around(run.box for run in margin))]


def _margin_edge(page: Page) -> float | None:
    """The left edge of the margin with the balloons; None if the page has none.

    The margin starts at the shaded band that holds a balloon's label. Without a band, only the label of a comment
    counts, because "Deleted:" may also start a cell of a table.
    """
    leftmost = COMMENT_MARGIN_SHARE * page.width
    labels = [run for run in page.runs if run.box.x0 > leftmost and run.text.startswith(_LABELS)]
    comments = [run.box for run in labels if _COMMENT.match(run.text)]
    balloons = comments or [run.box for run in labels if _CHANGE.match(run.text)]
    if not balloons:
        return None
    edges = [shape.box.x0 for shape in page.shapes if shape.kind == "area" and _is_band(shape.box, balloons[0], page)]
    edges += [box.x0 - BALLOON_PADDING_PT for box in comments]
    return min(edges, default=None)


def _is_band(area: Box, label: Box, page: Page) -> bool:
    is_tall = 2 * area.height > page.height and area.x0 > COMMENT_MARGIN_SHARE * page.width
    return is_tall and area.contains(label.mid_x, label.mid_y, 0.0)
