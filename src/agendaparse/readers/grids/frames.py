"""The header and body of a frame, without the names that pandas, polars or PyMuPDF made up."""

from collections import Counter
from collections.abc import Iterable, Sequence
from itertools import pairwise
from typing import Any

from agendaparse.grammar import lazy_regex as regex
from agendaparse.readers.grids.cells import Cover, Row, text_of

_UNNAMED = regex.compile(r"Unnamed: \d+(?:_level_\d+)?|__UNNAMED__\d+|_duplicated_\d+|Col\d+")  # for an empty header
_POSITION = regex.compile(r"(?:column_)?\d{1,3}")  # for a column of a frame without a header; a year is longer
_POLARS_REPEAT = regex.compile(r"_duplicated_\d+$")
_NUMBER = regex.compile(r"(?!20\d\d$)[-£]?[\d,.]+|.* v?\d+(?<!20\d\d|(?i:quarter|qtr) \d)")  # "90", "Aim 1"


def is_frame(source: object) -> bool:
    """Whether something is a frame of either library."""
    if _is_lazy(source):
        return True
    return hasattr(source, "itertuples") or (hasattr(source, "iter_rows") and hasattr(source, "schema"))


def _is_lazy(source: object) -> bool:
    return hasattr(source, "collect_schema") and hasattr(source, "collect")


def is_from_pymupdf(source: Any) -> bool:
    """Whether something is a pandas frame in which PyMuPDF has named an empty cell of the first row."""
    return hasattr(source, "itertuples") and any(name == f"Col{n}" for n, name in enumerate(source.columns) if n)


def extracted_rows(frame: Any) -> list[list[object]]:
    """The rows from which PyMuPDF made a frame. Like pdfplumber's, they have None for a covered cell."""
    first, *others = _header_row(frame.columns) or [""] * len(frame.columns)
    rows: list[list[object]] = [[first, *(name or None for name in others)]]
    for row in frame.itertuples(index=False, name=None):
        rows.append([cell if isinstance(cell, str) else text_of(cell) or None for cell in row])
    return rows


def rows_of_frame(frame: Any) -> list[Sequence[object]]:
    """The header and body of a frame. Its index is a column too, unless it only numbers the rows."""
    if _is_lazy(frame):
        frame = frame.collect()
    if not hasattr(frame, "itertuples"):
        return [_header_row(frame.columns), *frame.iter_rows()]
    if any(frame.index.names) or frame.index.inferred_type not in ("integer", "empty"):
        frame = frame.reset_index(names=[name or "" for name in frame.index.names], allow_duplicates=True)
    levels = [_header_row(frame.columns.get_level_values(level)) for level in range(frame.columns.nlevels)]
    lower_levels = [_without_repeats(upper, lower) for upper, lower in pairwise(levels)]
    return [levels[0], *lower_levels, *frame.itertuples(index=False, name=None)]


def _without_repeats(upper: Sequence[str], lower: Sequence[str]) -> Row:
    """A lower level of a header. `read_html` repeats a cell that spans both: "Ref" above "Ref"."""
    if len(upper) != len(lower):
        return list(lower)
    return [Cover.ABOVE if name and name == above else name for above, name in zip(upper, lower, strict=True)]


def _header_row(labels: Iterable[object]) -> list[str]:
    """The names of a frame's columns as they were printed; empty if they only number the columns."""
    names = ["" if _UNNAMED.fullmatch(name) else _POLARS_REPEAT.sub("", name) for name in map(text_of, labels)]
    names = _without_positions(names)
    if all(_POSITION.fullmatch(name) for name in names if name):
        return []
    printed: list[str] = []
    seen: Counter[str] = Counter()
    repeats: dict[str, str] = {}  # the names that a further column with an earlier header would have
    for name in names:
        is_next_in_series = (
            name.endswith("0") and bool(printed) and printed[-1].endswith("9")
        )  # "P10" is no second "P1"
        first = name if is_next_in_series else repeats.pop(name, name)
        printed.append(first)
        seen[first] += 1
        if first and not _NUMBER.fullmatch(first):
            repeats |= dict.fromkeys(_names_of_repeat(first, seen[first]), first)
    return printed


def _names_of_repeat(name: str, earlier: int) -> tuple[str, ...]:
    """What a repeated header is called. A second "RAG" is "RAG.1" in pandas, and "RAG_1" or "RAG0" in polars."""
    return f"{name}.{earlier}", f"{name}_{earlier}", f"{name}{earlier - 1}"


def _without_positions(names: list[str]) -> list[str]:
    """If two names are alike, PyMuPDF puts its position before every name: "0-Measure", "1-RAG", "2-RAG"."""
    if not all(name.startswith(f"{position}-") for position, name in enumerate(names) if name):
        return names
    return [name.partition("-")[2] for name in names]
