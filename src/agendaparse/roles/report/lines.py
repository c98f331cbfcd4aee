"""Arrange the lines of a title block that has no table into rows and cells."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import pairwise

from agendaparse.document import Block, Table
from agendaparse.grammar.names.posts import has_job, named
from agendaparse.grammar.reports.labels import is_release_status, label_field, read_label
from agendaparse.roles.report.labels import mark_labels
from agendaparse.roles.report.pieces import Flow, is_heading, is_numbered, known_heading, rows_of

_NEAR = 5.0  # points between edges that are one
_INDENT = 50.0  # points from the edge of the labels to that of their values, at least
_MOST = 60  # pieces of a title block
_LONG = 30  # words of a paragraph that begins the body

Cells = list[list[Block]]


def mark_label_rows(flow: Flow) -> None:
    """Mark labels and values in the lines at the head of a report, as a table of theirs would."""
    for above, item in pairwise(one for one in flow[:_MOST] if isinstance(one, Block)):
        if not item.text and item.label and label_field(above.text) == "agenda_item":
            item.text, item.label, item.kind = item.label, None, "paragraph"  # it counts no paragraph
    for lines in _runs(flow):
        head = [list(row) for row in rows_of(lines)]
        rows = _joined(head, _value_edge(head))
        for cells in rows:
            for column, cell in enumerate(cells):
                for piece in cell:
                    piece.position = piece.position._replace(column=column)
        mark_labels(rows)
        for piece in lines:
            if piece.field_label is not None or piece.value_of is not None:
                piece.position = piece.position._replace(grid="labels")


def _runs(flow: Flow) -> Iterator[list[Block]]:
    """The lines before the body, those between two tables together."""
    run: list[Block] = []
    for item in flow[:_MOST]:
        if isinstance(item, Table) or item.position.grid not in (None, "layout"):
            if run:
                yield run
            run = []
        elif (
            not item.position.row_index
            and not (run and item.position.row == run[-1].position.row)
            and not _is_inside(item, run)
            and _opens_body(item, beside=_beside(item, flow))
        ):
            break
        else:
            run.append(item)
    if run:
        yield run


def _is_inside(piece: Block, run: Sequence[Block]) -> bool:
    """Whether a piece stands in the column of values, as a list of appendices does."""
    return (
        any(one.position.row_index for one in run)
        and (piece.number_left or 0.0) > (run[0].number_left or 0.0) + _INDENT
    )


def _opens_body(piece: Block, *, beside: bool) -> bool:
    """Whether the body begins with a piece: a number, the heading of a part, a paragraph."""
    if is_numbered(piece) or piece.bullet or piece.word_count > _LONG:
        return True
    return known_heading(piece) is not None and not beside


def _beside(piece: Block, flow: Flow) -> bool:
    return any(
        isinstance(other, Block) and other.position.row == piece.position.row and other.position.row_index
        for other in flow[:_MOST]
    )


def _value_edge(rows: Sequence[Sequence[Block]]) -> float | None:
    """The left edge that the values of most rows share, in pieces of their own or behind a gap in one line."""
    found = [row[1].number_left if len(row) > 1 else _behind_gap(row[0]) for row in rows]
    edges = Counter(round(x0 / _NEAR) for x0 in found if x0 is not None)
    if not edges:
        return None
    place, count = edges.most_common(1)[0]
    count += edges[place - 1] + edges[place + 1]
    return place * _NEAR if 2 * count >= edges.total() else None


def _behind_gap(piece: Block) -> float | None:
    """Where the value begins that stands in one line with its label."""
    segments = piece.lines[0].segments if piece.lines else []
    return segments[1].box.x0 if len(segments) > 1 and read_label(piece.text) is not None else None


def _joined(rows: Sequence[list[Block]], edge: float | None) -> list[Cells]:
    """Rows as cells; a line that stands in the column of values alone, or ends the label above it, is no new row."""
    joined: list[Cells] = []
    for row in rows:
        in_values = edge is not None and (row[0].number_left or 0.0) > edge - 2 * _NEAR
        larger = bool(joined) and row[0].emphasis[0] > joined[-1][0][0].emphasis[0]
        in_values = in_values and not row[0].text.endswith(":")
        if joined and (row[0].after_line_break or (not row[0].lines and _names_another(joined[-1][0][0], row[0]))):
            joined[-1][-1].extend(row)
        elif len(row) == 1 and joined and len(joined[-1]) > 1 and _ends_label(joined[-1][0][-1], row[0]):
            joined[-1][0].extend(row)
        elif joined and len(row) == 1 and in_values and not larger and not is_release_status(row[0].text):
            joined[-1][-1].append(row[0])
        else:
            joined.append([[piece] for piece in row])
    return joined


def _ends_label(above: Block, piece: Block) -> bool:
    """Whether a line right below a label without a colon has the rest of it: "Corporate Plan" / "Priority Area:"."""
    if (
        above.text[-1:] in (":", "?")
        or piece.text[-1:] not in (":", "?")
        or not above.lines
        or piece.first_line_box is None
    ):
        return False
    last = above.lines[-1].box
    return (
        abs(piece.first_line_box.x0 - last.x0) < _NEAR and 0 <= piece.first_line_box.top - last.bottom < last.height / 2
    )


def _names_another(above: Block, piece: Block) -> bool:
    """Whether a line names one more person with a post, as the label above it does."""
    label = read_label(above.text)
    of_people = label is not None and label.field in ("author", "report_author", "contact")
    name, post = named(piece.text) if of_people and not is_heading(piece) else (None, None)
    return name is not None and post is not None and has_job(post)
