"""The view `payments`."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

from agendaparse.archive.definitions.schema import RECORD_ID
from agendaparse.archive.query.rows import Readers, Row, grouped
from agendaparse.archive.query.views.gaps import Gaps
from agendaparse.matching.titles import terms_of, words_only


def payments(tables: Readers) -> Iterator[Row]:
    """Yield each amount paid. One that the minutes repeat from the agenda or a report is cited from the minutes."""
    gaps = Gaps(tables, "payments-unclaimed", "payments-total-mismatch")
    # What a report on an application lists, the applicant pays.
    on_applications = {row["record"] for row in tables["applications"].where(record_table="reports").rows("record")}
    cells = [row for row in tables["table_cells"].where(is_payment=True).rows() if row["record"] not in on_applications]
    cells.sort(key=lambda row: (row["record_table"] != "minutes", row["pack"]))
    for of_meeting in grouped(cells, lambda row: row["meeting_key"] or _paper(row)).values():
        kept: list[Row] = []
        for listed in grouped(of_meeting, _paper).values():
            added = list(_not_repeated(listed, kept))
            # If a list is repeated without some rows, these may have been corrected or refused.
            is_doubtful = len(added) < len(listed)
            kept += [row | {"complete": not is_doubtful and not gaps.in_paper_of(row)} for row in added]
        yield from kept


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
