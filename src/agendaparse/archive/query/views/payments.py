"""The view `payments`."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

import pyarrow.compute as pc

from agendaparse.archive.definitions.schema import RECORD_ID
from agendaparse.archive.filters import is_in
from agendaparse.archive.query.rows import Readers, Row, grouped
from agendaparse.archive.query.views.gaps import Gaps
from agendaparse.grammar.tables.payees import PaymentCell, find_payees
from agendaparse.matching.titles import terms_of, words_only
from agendaparse.utils.grouping import group_pairs


def payments(tables: Readers) -> Iterator[Row]:
    """Yield each amount paid. One that the minutes repeat from the agenda or a report is cited from the minutes."""
    gaps = Gaps(tables, "payments-unclaimed", "payments-total-mismatch")
    # What a report on an application lists, the applicant pays.
    on_applications = {row["record"] for row in tables["applications"].where(record_table="reports").rows("record")}
    cells = [row for row in tables["table_cells"].where(is_payment=True).rows() if row["record"] not in on_applications]
    payees = _payees(tables, cells)
    cells = [cell | {"payee": payees[cell["id"]]} for cell in cells]
    cells.sort(key=lambda row: (row["record_table"] != "minutes", row["pack"]))
    for of_meeting in grouped(cells, lambda row: row["meeting_key"] or _paper(row)).values():
        kept: list[Row] = []
        for listed in grouped(of_meeting, _paper).values():
            added = list(_not_repeated(listed, kept))
            # If a list is repeated without some rows, these may have been corrected or refused.
            is_doubtful = len(added) < len(listed)
            kept += [row | {"complete": not is_doubtful and not gaps.in_paper_of(row)} for row in added]
        yield from kept


def _payees(tables: Readers, paid: Sequence[Row]) -> dict[str, str | None]:
    """The payee of each amount, by its id. They are found in the stored cells, so older archives have them too."""
    has_words = is_in("pack", {cell["pack"] for cell in paid}) & pc.field("number").is_null()
    by_row = group_pairs(
        ((_table(cell), cell["row"]), PaymentCell(cell["column"], cell["header"] or "", cell["text"]))
        for cell in tables["table_cells"].filter(has_words).rows("id", "row", "column", "header", "text")
    )
    found: dict[str, str | None] = {}
    for table, amounts in grouped(paid, _table).items():
        payees = find_payees([by_row[table, cell["row"]] for cell in amounts])
        found |= {cell["id"]: payee for cell, payee in zip(amounts, payees, strict=True)}
    return found


def _table(cell: Row) -> str:
    return str(cell["id"].rpartition("/rows/")[0])


def _paper(cell: Row) -> str:
    return re.sub(RECORD_ID, r"\1", cell["id"])


def _not_repeated(listed: Sequence[Row], earlier: Sequence[Row]) -> Iterator[Row]:
    """The rows that no earlier one matches in its amount and a word. Each earlier row matches only once."""
    by_amount = grouped(earlier, "pounds")
    for row in listed:
        words, others = words_only(terms_of(row["row_text"])), by_amount[row["pounds"]]
        if same := next((one for one in others if not words or words & terms_of(one["row_text"])), None):
            others.remove(same)
        else:
            yield row
