"""Shorten a view that is too large for a notebook: first what is folded, and only then what is in sight."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from agendaparse.display.view import (
    MAX_ROWS,
    Cell,
    Content,
    DisplayPart,
    DisplayTable,
    Entry,
    Heading,
    Line,
    Outline,
    Tally,
    not_shown,
    shortened,
    text_of,
)

MAX_BYTES = 200_000  # of the HTML of a view


class _Limits(NamedTuple):
    """How much is kept of each text, table and list. None keeps all of it."""

    paragraphs: int | None = None
    rows: int | None = None
    parts: int | None = None
    entries: int | None = None
    lines: int | None = None  # of a decision or a motion
    chars: int | None = None  # of a line or a cell


class _Step(NamedTuple):
    """The limits for what is folded, and for what is in sight."""

    folded: _Limits
    in_sight: _Limits = _Limits()


def _steps() -> Iterator[_Step]:
    """Ever tighter limits: on folded detail, then on folded lists and on running text, and at last on everything."""
    for paragraphs, rows in ((30, MAX_ROWS), (10, MAX_ROWS), (4, 50), (2, 25)):
        yield _Step(_Limits(paragraphs=paragraphs, rows=rows))
    yield _Step(_Limits(paragraphs=1, rows=10, parts=10))
    least_detail = _Limits(paragraphs=1, rows=3, parts=3)
    yield _Step(least_detail)
    for entries, paragraphs in ((50, 200), (20, 80), (5, 20)):
        yield _Step(least_detail._replace(entries=entries), _Limits(paragraphs=paragraphs))
    for count in (100, 75, 50, 25, 10, 3, 1):
        lines = count * 4
        chars = count * 100
        yield _Step(
            least_detail._replace(entries=min(count, 5), lines=lines, chars=chars),
            _Limits(paragraphs=count, rows=count, parts=count, entries=count, lines=lines, chars=chars),
        )


def shorter_views(view: DisplayPart) -> Iterator[DisplayPart]:
    """Yield a view, and then ever shorter forms of it. Each says what it leaves out."""
    yield view
    for step in _steps():
        yield _part(view, step, "")


def _part(part: DisplayPart, step: _Step, call: str) -> DisplayPart:
    if part.is_folded:
        step = step._replace(in_sight=step.folded)
    title = _text(part.title, step.in_sight)
    return part._replace(title=title, body=list(_body(part.body, step, call or part.call)))


def _body(body: Sequence[Content], step: _Step, call: str) -> Iterator[Content]:
    """The first entries and parts of a body. The line that counts the others takes the place of the first of them."""
    limits = step.in_sight
    notes: dict[int, Content] = {}
    for kind, limit, noun in ((Entry, limits.entries, "item"), (DisplayPart, limits.parts, "part")):
        indexes = [index for index, content in enumerate(body) if isinstance(content, kind)]
        if limit is not None and (left_out := indexes[limit:]):
            notes |= dict.fromkeys(left_out) | {left_out[0]: not_shown(len(left_out), noun, call)}
    for index, content in enumerate(body):
        if index in notes:
            yield notes[index]
        else:
            yield from _content(content, step, call)


def _content(content: Content, step: _Step, call: str) -> Iterator[Content]:
    limits = step.in_sight
    match content:
        case DisplayPart():
            yield _part(content, step, call)
        case Entry():
            title = _line(content.title_line, limits)
            yield content._replace(title=title, body=list(_body(content.body, step, call)))
        case Outline():
            yield from _outline(content, limits, call)
        case DisplayTable():
            yield from _table(content, limits, call)
        case Heading():
            yield content._replace(title=_text(content.title, limits))
        case Line():
            yield _line(content, limits)
        case Tally():
            yield content


def _outline(outline: Outline, limits: _Limits, call: str) -> Iterator[Content]:
    limit, noun = (limits.paragraphs, "paragraph") if outline.style == "paragraphs" else (limits.lines, "line")
    lines = [line._replace(text=_text(line.text, limits)) for line in outline.lines[:limit]]
    yield outline._replace(lines=lines)
    yield not_shown(len(outline.lines) - len(lines), noun, call)


def _table(table: DisplayTable, limits: _Limits, call: str) -> Iterator[Content]:
    limit = None if table.style == "labelled" else limits.rows
    rows = [[_cell(cell, limits) for cell in row] for row in table.rows[:limit][:MAX_ROWS]]
    yield table._replace(rows=rows, total=0)
    yield not_shown((table.total or len(table.rows)) - len(rows), "row", call)


def _cell(cell: Cell, limits: _Limits) -> Cell:
    if limits.chars is None or len(text_of(cell)) <= limits.chars:
        return cell
    return shortened(text_of(cell), limits.chars)


def _line(line: Line, limits: _Limits) -> Line:
    text = _text(line.text, limits)
    return line if text == line.text else line._replace(text=text, pieces=())


def _text(text: str, limits: _Limits) -> str:
    return text if limits.chars is None else shortened(text, limits.chars)
