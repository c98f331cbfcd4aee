"""Shorten a view that is too large for a notebook: first what is folded, and only then what is in sight."""

import json
from bisect import bisect_left
from collections.abc import Callable, Iterator, Sequence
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

MAX_BYTES = 200_000  # of all that a notebook stores for a view


class _Limits(NamedTuple):
    """How much is kept of each text, table and list. None keeps all of it."""

    paragraphs: int | None = None
    rows: int | None = None
    parts: int | None = None
    entries: int | None = None
    lines: int | None = None  # of a decision or a motion
    chars: int | None = None  # of a line or a cell


class _Step(NamedTuple):
    """The limits for what is folded and for what is in sight, and whether entries still unfold to their texts."""

    folded: _Limits
    in_sight: _Limits = _Limits()
    has_full_texts: bool = True


def _steps() -> Iterator[_Step]:
    """Ever tighter limits: on folded detail, then on folded lists and on running text, and at last on everything."""
    for paragraphs, rows in ((80, MAX_ROWS), (30, MAX_ROWS), (10, MAX_ROWS), (4, 50), (2, 25)):
        yield _Step(_Limits(paragraphs=paragraphs, rows=rows))
    yield _Step(_Limits(paragraphs=1, rows=10, parts=10))
    least_detail = _Limits(paragraphs=1, rows=3, parts=3)
    yield _Step(least_detail)
    yield _Step(least_detail, has_full_texts=False)
    for entries, paragraphs in ((50, 200), (20, 80), (5, 20)):
        yield _Step(least_detail._replace(entries=entries), _Limits(paragraphs=paragraphs), has_full_texts=False)
    for count in (300, 200, 150, 100, 75, 50, 25, 10, 3, 1):
        lines = count * 4
        chars = count * 100
        yield _Step(
            least_detail._replace(entries=min(count, 5), lines=lines, chars=chars),
            _Limits(paragraphs=min(count, 20), rows=count, parts=count, entries=count, lines=lines, chars=chars),
            has_full_texts=False,
        )


def fitted[T](view: DisplayPart, render: Callable[[DisplayPart], tuple[T, int]]) -> T:
    """Render a view, shortened until it fits in `MAX_BYTES`. `render` gives a result and its size.

    Rendering is slow, so steps that are unlikely to save enough are skipped. The step that leaves out the entries'
    texts never is, so that they cannot push anything else out.
    """
    steps = [_Step(_Limits()), *_steps()]
    without_texts = next(index for index, step in enumerate(steps) if not step.has_full_texts)

    def estimate(step: _Step) -> int:
        return len(json.dumps(_part(view, step, ""), ensure_ascii=False))

    index = 0
    result, size = render(view)
    while size > MAX_BYTES and index < len(steps) - 1:
        target = estimate(steps[index]) * MAX_BYTES / size
        last = without_texts if index < without_texts else len(steps) - 1
        index = bisect_left(steps, True, index + 1, last, key=lambda step: estimate(step) <= target)
        result, size = render(_part(view, steps[index], ""))
    return result


def _part(part: DisplayPart, step: _Step, call: str) -> DisplayPart:
    if part.is_folded:
        step = step._replace(in_sight=step.folded)
    title = _text(part.title, step.in_sight)
    return part._replace(title=title, body=list(_body(part.body, step, call or part.call)), summary=None)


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
    if not step.has_full_texts and any(isinstance(content, Entry) and content.full_text for content in body):
        yield Line("The items' texts are not shown, for lack of space. To read one, display its item alone.", "faint")


def _content(content: Content, step: _Step, call: str) -> Iterator[Content]:
    limits = step.in_sight
    match content:
        case DisplayPart():
            yield _part(content, step, call)
        case Entry():
            title = _line(content.title_line, limits)
            text = _part(content.full_text, step, "") if content.full_text and step.has_full_texts else None
            yield content._replace(title=title, body=list(_body(content.body, step, call)), full_text=text)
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
    lines = outline.lines[:limit]
    if limits.chars is not None:
        lines = [line._replace(text=shortened(line.text, limits.chars)) for line in lines]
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
