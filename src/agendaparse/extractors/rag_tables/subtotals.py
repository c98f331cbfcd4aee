"""Leave out the rows of a RAG table that only add up other rows."""

from collections.abc import Mapping, Sequence
from math import isclose

from agendaparse.extractors.common.printed_tables import BodyRow
from agendaparse.extractors.rag_tables.columns import RagColumn
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.amounts import read_amount
from agendaparse.grammar.tables.columns import ColumnRole

_TOTAL = regex.compile(r"(?i)(?:grand |overall |sub[- ]?)?totals?(?: savings)?\W*|cyfanswm")
_NAMED_TOTAL = regex.compile(r"(?i)^(?:grand |overall |sub[- ]?)?totals?\b|\b(?:sub-?)?totals?\W?$")
_TOTAL_OF_THINGS = regex.compile(r"Total (?!for |savings)\p{Ll}+ \p{Ll}")  # "Total homes built", unlike "Total Housing"


def without_totals(rows: Sequence[BodyRow], fields: Mapping[ColumnRole, int], status: RagColumn) -> list[BodyRow]:
    """The rows that are not totals. "Total visits" may be a measure, so a total with a name needs more evidence."""
    kept: list[BodyRow] = []
    section: list[BodyRow] = []  # the rows since the last that was called a total
    for row in rows:
        names = [row.text(column) for column in (fields.get("ref"), fields["title"])]
        name = next(filter(None, names), None) or row.text(0)
        if _NAMED_TOTAL.search(name):
            if not _is_total(row, name, status, section, kept):
                kept.append(row)
            section = []
        else:
            kept.append(row)
            section.append(row)
    return kept


def _is_total(row: BodyRow, name: str, status: RagColumn, section: Sequence[BodyRow], kept: Sequence[BodyRow]) -> bool:
    """Whether a row that is called a total has no other name, stands out, or is the sum of its section."""
    if _TOTAL.fullmatch(name):
        return True
    stands_out = bool(kept) and _is_bold(row) and not _is_bold(kept[-1])
    if status.status_in(row) not in (None, "grey"):
        may_be_measure = _TOTAL_OF_THINGS.match(name) is not None or len(section) < 2
        return (stands_out or not may_be_measure) and _is_sum(row, section)
    return stands_out or name.lower().endswith("total") or _is_sum(row, section)


def _is_bold(row: BodyRow) -> bool:
    return all(cell.bold for cell in row.own if cell.text)


def _is_sum(row: BodyRow, section: Sequence[BodyRow]) -> bool:
    """Whether most of a row's amounts are the sums of those in a section."""
    amounts = {column: amount for column in row.cells if (amount := _amount(row, column))}
    sums = sum(
        isclose(amount, sum(_amount(section_row, column) for section_row in section))
        for column, amount in amounts.items()
    )
    return 2 * sums > len(amounts)


def _amount(row: BodyRow, column: int) -> float:
    amount = read_amount(row.text(column))
    return amount.number if amount and amount.unit != "%" else 0.0
