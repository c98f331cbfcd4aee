"""Find the indicators that a pack repeats, as in a summary and in detail, so that each is counted once."""

import datetime as dt
import math
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from itertools import chain, combinations
from typing import NamedTuple

from agendaparse.grammar.dates import parse_date
from agendaparse.grammar.tables.periods import find_period, last_day
from agendaparse.grammar.text import fold, words_in
from agendaparse.models import FrozenMap, RagRow, RagTable
from agendaparse.models.context.parents import origin_of
from agendaparse.models.values import end_date

MIN_TITLE_OVERLAP = 0.6  # share of the shorter title's words that two wordings of one indicator have in common
_STOP_WORDS = frozenset(
    "a an and are by for in number of percentage proportion that the to were which who with".split()
)
_IDENTIFYING_FIELDS = ("ref", "actual", "target")
_OWN_FIELDS = {"ref_raw", "group", "title", "status", "status_raw", "status_source", "history", "cells", "where"}
_FIELDS = tuple(name for name in RagRow.model_fields if name not in _OWN_FIELDS)
"""The fields that a row takes from its repeat if it lacks them."""

RowIndex = tuple[int, int]
"""The index of a table in the pack, and of a row in the table."""
Repeats = dict[RowIndex, list[RowIndex]]
"""For the fullest row of each repeated indicator, its other rows in printed order."""


class _ComparedRow(NamedTuple):
    position: RowIndex
    row: RagRow
    columns: tuple[str, ...]
    words: frozenset[str]
    table_statuses: dict[frozenset[str], str | None]


def find_repeats(tables: Sequence[RagTable]) -> Repeats:
    """Find the rows that report the same indicator in several tables of one agenda item."""
    groups = _groups(tables)
    # Two projects may each have the risk "Cost overrun", so most rows of one of the tables must be paired.
    paired_rows = Counter(row.position[0] for group in groups for row in group)
    mostly_paired = {number for number, count in paired_rows.items() if 2 * count > len(tables[number].rows)}
    repeats: Repeats = {}
    for group in groups:
        *others, fullest = sorted(group, key=lambda compared: (_filled_fields(compared.row), compared.position))
        for repeat in sorted(others, key=lambda compared: compared.position):
            is_summary = repeat.position[0] in mostly_paired
            is_exception_report = fullest.position[0] in mostly_paired and fullest.words == repeat.words  # the reds
            if is_summary or is_exception_report:
                repeats.setdefault(fullest.position, []).append(repeat.position)
    return repeats


def repeated_rows(repeats: Repeats) -> set[RowIndex]:
    """The rows to leave out of a count."""
    return {position for positions in repeats.values() for position in positions}


def _groups(tables: Sequence[RagTable]) -> list[list[_ComparedRow]]:
    """Group the rows, most similar first, so that every two rows of a group may be one indicator."""
    candidates = sorted(_candidates(tables), key=lambda candidate: -candidate[0])
    pairs = {frozenset((first.position, second.position)) for _, first, second in candidates}
    groups: dict[RowIndex, list[_ComparedRow]] = {}
    for _, first, second in candidates:
        joined = groups.get(first.position, [first]) + groups.get(second.position, [second])
        if len(joined) > 2 and all(row.columns[1:] == first.columns[1:] for row in joined):
            continue  # a form that each service fills in
        positions = [row.position for row in joined]
        if pairs.issuperset(map(frozenset, combinations(positions, 2))):
            groups |= dict.fromkeys(positions, joined)
    return [group for position, group in groups.items() if position == group[0].position]


def merged_row(row: RagRow, repeat: RagRow) -> RagRow:
    """Complete a row with what only its repeat prints, such as the direction of travel."""
    fields = {name: getattr(row, name) or getattr(repeat, name) for name in _FIELDS}
    return row.model_copy(update=fields | {"cells": FrozenMap({**repeat.cells, **row.cells})})


def distinct_rows(tables: Sequence[RagTable], repeats: Repeats) -> list[dict[int, RagRow]]:
    """The rows of each table by their index, with each repeat merged into its fuller row."""
    rows = [dict(enumerate(table.rows)) for table in tables]
    for (number, index), others in repeats.items():
        for repeat_number, repeat_index in others:
            rows[number][index] = merged_row(rows[number][index], rows[repeat_number].pop(repeat_index))
    return rows


def table_date(table: RagTable, reported: dt.date | None) -> dt.date | None:
    """The date that a table reports on: the end of its period, else the date of its report, else that in its title."""
    return period_date(table.period, reported) or reported or parse_date(table.title or "")


def period_date(period: str | None, reported: dt.date | None) -> dt.date | None:
    """The last day of a period; for a year that has not ended, the date of the report."""
    end = end_date(period) or last_day(period or "", reported=reported)
    is_year = (found := find_period(period or "")) is not None and found.whole_year
    return min(end, reported) if end and reported and is_year else end


def _candidates(tables: Sequence[RagTable]) -> Iterator[tuple[float, _ComparedRow, _ComparedRow]]:
    """The pairs of rows with one pack, item, period and status that may be one indicator, with their similarity."""
    groups: dict[object, list[_ComparedRow]] = defaultdict(list)
    for number, table in enumerate(tables):
        origin = origin_of(table)
        if not origin.is_in_pack:
            continue  # tables that the caller built may be from different reports
        date = table_date(table, origin.reported)
        statuses: dict[frozenset[str], str | None] = {}
        for index, row in enumerate(table.rows):
            words = frozenset(words_in(fold(row.title or ""))) - _STOP_WORDS
            if words:
                statuses[words] = row.status
                candidate = _ComparedRow((number, index), row, table.columns, words, statuses)
                groups[origin.sha256, origin.is_later_pack, table.agenda_item, date, row.status].append(candidate)
    for group in groups.values():
        if group[0].position[0] == group[-1].position[0]:  # all are in one table
            continue
        pairs = [pair for pair in _likely_pairs(group) if _may_be_same(*pair)]
        pairs.sort(key=lambda pair: (pair[0].position[0], pair[1].position[0], pair[0].position, pair[1].position))
        for first, second in pairs:
            yield len(first.words & second.words) / len(first.words | second.words), first, second


def _likely_pairs(rows: Sequence[_ComparedRow]) -> Iterator[tuple[_ComparedRow, _ComparedRow]]:
    """The pairs from different tables that are worth comparing, found with an inverted index.

    A match has the same value or none in each identifying field. It also has most words of the shorter title, and so
    one of that title's rarest. Each row is looked up by whichever of these conditions the fewest rows meet.
    """
    by_word: dict[str, list[int]] = defaultdict(list)
    by_value: dict[tuple[str, str], list[int]] = defaultdict(list)
    for index, compared in sorted(enumerate(rows), key=lambda entry: -len(entry[1].words)):
        values = [(name, fold(getattr(compared.row, name) or "")) for name in _IDENTIFYING_FIELDS]
        may_lack = len(compared.words) - math.ceil(MIN_TITLE_OVERLAP * len(compared.words))
        lookups = [sorted((by_word[word] for word in compared.words), key=len)[: may_lack + 1]]
        lookups += [[by_value[name, value], by_value[name, ""]] for name, value in values if value]
        narrowest = min(lookups, key=lambda lists: sum(map(len, lists)))
        for other in set(chain.from_iterable(narrowest)):
            if rows[other].position[0] != compared.position[0]:
                yield rows[min(index, other)], rows[max(index, other)]
        for word in compared.words:
            by_word[word].append(index)
        for key in values:
            by_value[key].append(index)


def _may_be_same(first: _ComparedRow, second: _ComparedRow) -> bool:
    if len(first.words & second.words) < MIN_TITLE_OVERLAP * min(len(first.words), len(second.words)):
        return False
    if any(_differ(first.row, second.row, name) for name in _IDENTIFYING_FIELDS):
        return False
    if first.row.status is None and first.row.ratings != second.row.ratings:  # rows of different dashboards
        return False
    if first.columns[1:] != second.columns[1:]:
        return True
    # Tables with the same columns are usually for different services, which share indicators such as sickness.
    if first.words != second.words or _differ(first.row, second.row, "lead"):
        return False
    if first.row.actual and second.row.actual:
        return True
    return bool(first.row.ref and second.row.ref) and _tables_agree(first, second)


def _tables_agree(first: _ComparedRow, second: _ComparedRow) -> bool:
    """Whether the tables of two rows give the same status to each title that they share."""
    return all(second.table_statuses.get(words, status) == status for words, status in first.table_statuses.items())


def _differ(first: RagRow, second: RagRow, field: str) -> bool:
    """Whether both rows print a field, with different values."""
    return len({fold(text) for row in (first, second) if (text := getattr(row, field))}) > 1


def _filled_fields(row: RagRow) -> int:
    return sum(getattr(row, name) not in (None, {}) for name in _FIELDS)
