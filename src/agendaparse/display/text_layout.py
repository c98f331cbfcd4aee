"""Lay a view out as indented lines and tables, which `plain` writes for `print` and `summary` for a terminal."""

from collections.abc import Iterable, Iterator, Sequence
from itertools import dropwhile, pairwise
from typing import NamedTuple

from agendaparse.display.view import (
    Content,
    DisplayPart,
    DisplayTable,
    Entry,
    Heading,
    Line,
    Outline,
    Tally,
    is_empty,
    margin_width,
)
from agendaparse.display.wording import joined

_INDENT = "  "
_CLAUSE_INDENT = "    "


class Row(NamedTuple):
    """A line or a table, after its indent and label. Any further lines of it are indented as far."""

    margin: str
    content: Line | DisplayTable


_BLANK = Row("", Line(""))


def lay_out(view: DisplayPart) -> Iterator[Row]:
    """The rows of a view, with no blank line at either end and never two together."""
    is_after_blank = False
    for row in dropwhile(lambda row: row is _BLANK, _part(view)):
        if row is not _BLANK:
            if is_after_blank:
                yield _BLANK
            yield row
        is_after_blank = row is _BLANK


def _part(part: DisplayPart) -> Iterator[Row]:
    if part.is_screen_only:
        return
    printed = part.printed
    has_heading = bool(printed) and isinstance(printed[0], Heading)
    if part.title and not has_heading:
        title = f"{part.title} ({part.note})" if part.is_section and part.note else joined((part.title, part.note))
        if printed:
            yield _BLANK
        line = Line(title, "strong" if printed else "faint")
        yield Row("", line._replace(style="flagged") if part.is_flagged else line)
    yield from _body(printed)


def _body(body: Sequence[Content]) -> Iterator[Row]:
    gutter = margin_width(body)
    shown = [content for content in body if not is_empty(content)]
    for previous, content in pairwise([None, *shown]):
        match content:
            case DisplayPart():
                yield from _part(content)
            case Line() | DisplayTable():
                yield Row("", content)
            case Heading():
                yield from _heading(content)
            case Outline():
                yield from _outline(content)
            case Tally():
                yield Row("", Line(content.text, "strong"))
                yield from _indented(_body([content.voters]), _INDENT)
            case Entry():
                if isinstance(previous, DisplayPart) and previous.printed:
                    yield _BLANK
                yield from _entry(content, gutter)


def _heading(heading: Heading) -> Iterator[Row]:
    facts = [Line(fact) if isinstance(fact, str) else fact for fact in heading.facts]
    yield _BLANK
    yield from _body([Line(heading.context, "faint"), Line(heading.title, "strong"), *facts])
    yield _BLANK


def _outline(outline: Outline) -> Iterator[Row]:
    lines = outline.lines
    if outline.starts_after_cue:
        yield Row("", Line(f"{outline.label} {lines[0].text}"))
        lines = lines[1:]
    elif outline.cue:
        yield Row("", Line(outline.label))
    for line in lines:
        indent = (_INDENT if outline.cue else "") + _CLAUSE_INDENT * line.depth
        label = f"{line.label} " if line.label else ""
        yield Row(indent + label, Line(line.text))


def _entry(entry: Entry, gutter: int) -> Iterator[Row]:
    line = entry.title_line
    note = entry.note.text if isinstance(entry.note, Tally) else entry.note
    length = entry.full_text.title if entry.full_text and not entry.full_text.is_screen_only else None
    title = line._replace(text=joined((line.text, entry.detail, length, note)))
    body = list(_body(entry.body))
    if gutter:
        rows = _indented([*_body([title]), *body] or [Row("", title)], entry.margin.ljust(gutter) + _INDENT)
    else:
        rows = iter([*_body([title]), *_indented(body, _INDENT)])
    yield from _indented(rows, _INDENT if entry.style == "nested" else "")


def _indented(rows: Iterable[Row], margin: str) -> Iterator[Row]:
    """Put a margin before the first row, and indent the others as far. There are no blank lines among them."""
    for row in rows:
        if row is not _BLANK:
            yield row._replace(margin=margin + row.margin)
            margin = " " * len(margin)
