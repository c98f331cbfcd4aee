"""Render a view as the text that `print` shows. Lines are not wrapped, so that they can be searched and copied."""

from collections.abc import Iterator, Sequence
from itertools import zip_longest

from agendaparse.display.console import escape_controls
from agendaparse.display.text_layout import lay_out
from agendaparse.display.view import DisplayPart, DisplayTable, text_of

MAX_TABLE_CHARS = 110  # in a line; the rows of a wider table are printed one below another
MAX_LAST_COLUMN_CHARS = 60  # that count towards it, because the last column can run on
_GAP = "  "


def to_text(view: DisplayPart) -> str:
    """Render a view as text that is safe for a terminal."""
    text = "\n".join(line.rstrip() for line in _lines(view)).strip("\n")
    return escape_controls(text).replace("\u00a0", " ")


def _lines(view: DisplayPart) -> Iterator[str]:
    for margin, content in lay_out(view):
        lines = _table(content.trimmed()) if isinstance(content, DisplayTable) else [text_of(content)]
        for index, line in enumerate(line for text in lines for line in text.split("\n")):
            yield (" " * len(margin) if index else margin) + line


def _table(table: DisplayTable) -> Iterator[str]:
    rows = [list(map(text_of, row)) for row in table.rows]
    if not any(rows):
        return
    names = table.heading or [""] * len(rows[0])
    columns = zip(names, *rows, strict=True)
    widths = [max(len(line) for text in column for line in text.split("\n")) for column in columns]
    fits = sum(width + len(_GAP) for width in widths[:-1]) + min(widths[-1], MAX_LAST_COLUMN_CHARS) <= MAX_TABLE_CHARS
    is_prose = table.is_prose
    if fits and any(names):
        yield from _aligned(names, widths)
    for index, row in enumerate(rows):
        if group := table.group_starting_at(index):
            yield f"[{group}]"
        yield from _aligned(row, widths) if fits else _stacked(row, names, is_prose)
    if table.note:
        yield table.note.text


def _aligned(row: Sequence[str], widths: Sequence[int]) -> Iterator[str]:
    for line in zip_longest(*(text.split("\n") for text in row), fillvalue=""):
        yield _GAP.join(map(str.ljust, line, widths, strict=False))


def _stacked(row: Sequence[str], names: Sequence[str], is_prose: Sequence[bool]) -> Iterator[str]:
    """A row as an entry of a list: its short cells on one line, and each of the others below."""
    short: list[str] = []
    prose: list[str] = []
    for text, name, has_own_line in zip(row, names, is_prose, strict=True):
        if text:
            labelled = f"{name}: {text}" if name else text
            if has_own_line:
                prose.append(labelled)
            else:
                short.append(labelled)
    for index, text in enumerate(filter(None, (" · ".join(short), *prose))):
        yield ("  " if index else "- ") + text.replace("\n", "\n    ")
