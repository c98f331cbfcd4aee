"""Find the totals by status that were typed with bars: "Status | Number" above "Green | 3" and "Red | 1"."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.tables.columns import column_role
from agendaparse.grammar.tables.status import rag_grade
from agendaparse.grammar.tables.typed_rows import TypedTable
from agendaparse.utils.grouping import group_consecutive

_COUNT = regex.compile(r"\d[\d.%() ]*|[-–—]?")  # "3", "3 (75%)", or a dash for none


def find_typed_totals(lines: Sequence[str]) -> Iterator[TypedTable]:
    """The tables of totals among some lines."""
    barred = (index for index, line in enumerate(lines) if "|" in line)
    cells = {index: [cell.strip() for cell in lines[index].strip(" |").split("|")] for index in barred}

    def continues(group: Sequence[int], index: int) -> bool:
        return index == group[-1] + 1 and len(cells[index]) == len(cells[group[0]])

    for group in group_consecutive(cells, continues):
        if are_totals([cells[index] for index in group]):
            yield TypedTable(range(group[0], group[-1] + 1), [{at: cells[at]} for at in group], has_header=True)


def are_totals(rows: Sequence[Sequence[str]]) -> bool:
    """Whether a table has grades down its first column or across its first row, and otherwise only counts."""
    header, *body = rows
    counts = [cell for row in body for cell in row[1:]]
    if not any(counts) or not all(map(_COUNT.fullmatch, counts)):
        return False
    if any(column_role(name) in ("status", "tolerance") and not rag_grade(name) for name in header[1:]):
        return False  # a key: "Rating | Score"
    return any(len({*map(rag_grade, labels)} - {None}) > 1 for labels in (header, [row[0] for row in rows if row]))
