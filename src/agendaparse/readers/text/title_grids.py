"""Find the title block of a report that is typed in two columns, with a tab or a bar between them."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import groupby

from agendaparse.grammar.reports.labels import label_field

MIN_KNOWN_LABELS = 3


def find_title_grids(lines: Sequence[str]) -> Iterator[tuple[range, list[list[str]]]]:
    """The indices and the rows of each run of lines such as "Subject | Salt bins"."""
    start = 0
    for has_two_cells, group in groupby(map(_cells, lines), key=lambda cells: len(cells) == 2):
        rows = list(group)
        if has_two_cells and _is_title_grid([label for label, _ in rows]):
            yield range(start, start + len(rows)), _with_wrapped_values_joined(rows)
        start += len(rows)


def _cells(line: str) -> list[str]:
    return line.split("\t" if "\t" in line else " | ")


def _is_title_grid(labels: Sequence[str]) -> bool:
    """Whether a column has the labels of a report, and lacks the colons that would separate them from the values."""
    if len(labels) < MIN_KNOWN_LABELS or all(label.endswith(":") for label in labels if label):
        return False
    fields = set(map(label_field, labels)) - {None, "other"}
    return len(fields) >= MIN_KNOWN_LABELS and not fields.isdisjoint(("title", "author", "report_author"))


def _with_wrapped_values_joined(rows: Sequence[list[str]]) -> list[list[str]]:
    joined: list[list[str]] = []
    for label, value in rows:
        if joined and not label.strip():
            joined[-1][1] += f" {value}"
        else:
            joined.append([label, value])
    return joined
