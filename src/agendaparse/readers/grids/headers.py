"""Find the header of a table that another library has read, and the titles and labels above it."""

from collections.abc import Sequence
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.tables.columns import ADDED_HEADERS, column_role, names_status
from agendaparse.grammar.tables.headers import is_usual_header
from agendaparse.grammar.tables.status import STATUS_SYMBOLS, is_status
from agendaparse.readers.grids.cells import Cover, Row, is_rating, own_text, texts_in

_IDENTIFIER = regex.compile(r"[^\W_]+(?:_[^\W_]+)+")  # "rag_status"
_WORD_JOINT = regex.compile(r"(?<=\p{Ll}{2})(?=\p{Lu})|(?<=\p{Lu}{2})(?=\p{Lu}\p{Ll}{2})")  # not "DoT" or "KPIs"
MAX_ROWS_ABOVE = 20
MAX_HEADER_WORDS = 3  # of a header that is not a usual one


class HeadedGrid(NamedTuple):
    """A table without the lines above it.

    Attributes:
        rows: Its header and body.
        header: The index of the row that names its columns; None if it has none that is known.
        titles: The lines of title above it.
        labels: The other lines above it, such as "Lead officer: Ann Ash".
        renamed: Each header whose words were separated, with the name that it had.
    """

    rows: list[Row]
    header: int | None = None
    titles: Sequence[str] = ()
    labels: Sequence[str] = ()
    renamed: Sequence[tuple[str, str]] = ()


def spaced(name: str) -> str:
    """A name from a program as a header would print it: "rag_status", "RAGStatus". A profile's stays as it is."""
    if ADDED_HEADERS.get(name) is not None:
        return name
    if _IDENTIFIER.fullmatch(name):
        return name.replace("_", " ")
    return _WORD_JOINT.sub(" ", name) if name.isalnum() else name


def find_header(rows: list[Row]) -> HeadedGrid:
    """Find the header, and take the titles and labels above it out of the table.

    This only marks the row for layout, as tags do in other formats, because a frame has no styles to show it.
    """
    top = _header_index(rows)
    if top is None or _is_form(rows[top:]):
        return HeadedGrid(rows)
    left = next(column for column, cell in enumerate(rows[top]) if cell)
    count = 0
    while count < top and any(rows[count][: left + 1]) and not _is_banner(rows[count]):
        count += 1  # a text above a later column is part of its header
    lines = [texts_in(row) for row in rows[:count]]
    titles = [texts[0] for texts in lines if len(texts) == 1 and not _is_field(texts[0])]
    labels = [_label_line(texts) for texts in lines if len(texts) > 1 or _is_field(texts[0])]
    header: Row = [cell if isinstance(cell, Cover) else spaced(cell) for cell in rows[top]]
    renamed = [(spaced(name), name) for name in texts_in(rows[top]) if spaced(name) != name]
    return HeadedGrid([*rows[count:top], header, *rows[top + 1 :]], top - count, titles, labels, renamed)


def _header_index(rows: Sequence[Row]) -> int | None:
    """The index of the first row with several texts, or of one below labels, if it names the columns."""
    first = next((index for index, row in enumerate(rows) if len(texts_in(row)) > 1), None)
    if first is None:
        return None
    for index in range(first, min(len(rows) - 1, first + MAX_ROWS_ABOVE)):
        if _is_full_header(rows[index], rows[first]):
            return index
        if not _is_labelled(rows[index]):
            break
    return first if _names_columns(rows[first]) or _heads_symbols(rows[first:]) else None


def _heads_symbols(rows: Sequence[Row]) -> bool:
    """Whether a full row of words is above a row that is rated by a symbol."""
    if len(rows) < 2 or not all(rows[0]) or any(map(is_rating, texts_in(rows[0]))):
        return False
    return any(text in STATUS_SYMBOLS for text in texts_in(rows[1]))


def _is_form(rows: Sequence[Row]) -> bool:
    """Whether a table is about one thing, whose only status is beside its label: "Current RAG | Green"."""
    rated = [row for row in rows[1:] if any(is_status(text) for text in texts_in(row))]
    if len(rated) != 1:
        return False
    label, *values = texts_in(rated[0])
    return is_usual_header(label) and names_status(label) and sum(map(is_status, values)) == 1


def _is_labelled(row: Row) -> bool:
    """Whether a row is a title, or has labels with their values: "Service | Harbour", "By: | Ash | On: | 4 May"."""
    first, *others = texts_in(row)
    if not others:
        return True
    if first.endswith(":"):
        return not others[0].endswith(":")
    own = [cell for cell in row if isinstance(cell, str)]
    if own[own.index(first) + 1] != others[0]:  # the upper level of a header: "Details | | Quarter 2 | "
        return False
    return len(others) == 1 or (is_usual_header(first) and column_role(others[0]) is None)


def _is_full_header(row: Row, label: Row) -> bool:
    """Whether a row is the whole header of a RAG table, and not the lower level of a `label` row."""
    texts = [spaced(text) for text in texts_in(row)]
    if not _names_columns(row) or sum(map(is_usual_header, texts)) < 2 or not any(map(names_status, texts)):
        return False
    return bool(row[next(column for column, cell in enumerate(label) if cell)])


def _names_columns(row: Row) -> bool:
    """Whether a row has a usual header and no status. "Completed" is both."""
    texts = [spaced(text) for text in texts_in(row)]
    if any(is_status(text) and not is_usual_header(text) for text in texts):
        return False
    return any(_is_header(text) and not is_status(text) for text in texts)


def _is_header(text: str) -> bool:
    """Whether a text is a usual header, or a few words that name a status: "Harbour status"."""
    return is_usual_header(text) or (len(text.split()) <= MAX_HEADER_WORDS and column_role(text) == "status")


def _is_banner(row: Row) -> bool:
    """Whether a row is drawn across its table and names a group of its rows: "Aim 2 | Safer streets"."""
    return row[-1] is Cover.LEFT and len(texts_in(row)) == 2 and own_text(row[0])[-1:].isdecimal()


def _is_field(text: str) -> bool:
    """Whether a line is a usual label and its value, and so no title: "Lead officer: Ann Ash"."""
    label, colon, _ = text.partition(": ")
    return bool(colon) and column_role(label) in ("lead", "due", "status")


def _label_line(texts: Sequence[str]) -> str:
    if len(texts) == 2:
        return f"{texts[0].removesuffix(':')}: {texts[1]}"
    return " ".join(texts)
