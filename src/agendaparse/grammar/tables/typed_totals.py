"""Find the totals by status that were typed with bars: "Status | Number" above "Green | 3" and "Red | 1"."""

from collections.abc import Iterator, Sequence
from itertools import takewhile

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.tables.columns import column_role
from agendaparse.grammar.tables.status import rag_grade
from agendaparse.grammar.tables.typed_rows import RULE, TypedTable
from agendaparse.grammar.values import has_digits
from agendaparse.utils.grouping import group_consecutive

_COUNT = regex.compile(r"\d[\d.%() ]*|[-–—]?")  # "3", "3 (75%)", or a dash for none


def find_typed_totals(lines: Sequence[str]) -> Iterator[TypedTable]:
    """The tables of totals among some lines. The header of another table may directly follow one."""
    barred = (index for index, line in enumerate(lines) if "|" in line and not RULE.fullmatch(line))
    cells = {index: [cell.strip() for cell in lines[index].strip(" |").split("|")] for index in barred}

    def continues(group: Sequence[int], index: int) -> bool:
        is_next = all(line.strip() and RULE.fullmatch(line) for line in lines[group[-1] + 1 : index])
        return is_next and len(cells[index]) == len(cells[group[0]])

    for group in group_consecutive(cells, continues):
        rows = [group[0], *takewhile(lambda at: rag_grade(cells[at][0]) or has_digits(lines[at]), group[1:])]
        if are_totals([cells[index] for index in rows]):
            yield TypedTable(range(rows[0], rows[-1] + 1), [{at: cells[at]} for at in rows], has_header=True)


def heads_key(header: Sequence[str]) -> bool:
    """Whether a header is that of a key, whose numbers are scores or limits and not counts: "Rating | Score"."""
    return any(column_role(name) in ("status", "tolerance") and not rag_grade(name) for name in header[1:])


def are_totals(rows: Sequence[Sequence[str]]) -> bool:
    """Whether a table has grades down its first column or across its first row, and otherwise only counts."""
    header, *body = rows
    counts = [cell for row in body for cell in row[1:]]
    if not any(counts) or not all(map(_COUNT.fullmatch, counts)):
        return False
    if heads_key(header):
        return False
    return any(len({*map(rag_grade, labels)} - {None}) > 1 for labels in (header, [row[0] for row in rows if row]))
