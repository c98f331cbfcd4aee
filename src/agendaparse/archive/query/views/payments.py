"""The view `payments`."""

import datetime as dt
import re
from collections.abc import Iterator, Sequence

import pyarrow.compute as pc

from agendaparse.archive.filters import is_in
from agendaparse.archive.query.rows import Readers, Row, grouped
from agendaparse.archive.query.views.gaps import Gaps
from agendaparse.archive.query.views.repeated_payments import MAX_DELAY, without_repeats
from agendaparse.grammar.tables.amounts_paid import PrintedPayment, amounts_paid
from agendaparse.grammar.tables.cheques import CHEQUE_HEADER
from agendaparse.grammar.tables.money_columns import names_payees
from agendaparse.grammar.tables.payees import PaymentCell, find_payees, known_payee, payee_key
from agendaparse.grammar.tables.payments import has_money, money_in, orders_payment
from agendaparse.matching.titles import terms_of, words_only
from agendaparse.tabular.definitions.schema import RECORD_ID
from agendaparse.utils.grouping import group_pairs


def payments(tables: Readers) -> Iterator[Row]:
    """Yield each amount paid. One that is in the minutes and in another list is cited from the minutes."""
    gaps = Gaps(tables, "payments-unclaimed", "payments-total-mismatch")
    # What a report on an application lists, the applicant pays.
    on_applications = {row["record"] for row in tables["applications"].where(record_table="reports").rows("record")}
    cells = [row for row in tables["table_cells"].where(is_payment=True).rows() if row["record"] not in on_applications]
    cells = _with_cheques(tables, list(_with_payees(tables, list(_as_paid(tables, cells)))))
    doubtful = _papers_with_unlisted_payments(tables, cells) | {_paper(row) for row in cells if row["pounds"] is None}
    cells.sort(key=lambda row: (row["record_table"] != "minutes", row["pack"]))
    found: list[Row] = []
    for of_meeting in grouped(cells, lambda row: row["meeting_key"] or _paper(row)).values():
        kept: list[Row] = []
        for paper, listed in grouped(of_meeting, _paper).items():
            added = list(_not_repeated(listed, kept))
            # If a list is repeated without some rows, these may have been corrected or refused.
            is_doubtful = len(added) < len(listed) or paper in doubtful
            kept += [row | {"complete": not is_doubtful and not gaps.in_paper_of(row)} for row in added]
        found += kept
    papers = sorted(grouped(found, _paper).values(), key=lambda rows: _citation_order(rows[0]))
    counted = {row["id"]: row for row in without_repeats(papers)}
    yield from (counted[row["id"]] for row in found if row["id"] in counted)


def _citation_order(payment: Row) -> tuple[bool, dt.date]:
    """A payment that is listed twice is cited from minutes, and from the first meeting that has it."""
    return payment["record_table"] != "minutes", payment["meeting_date"] or dt.date.max


def _as_paid(tables: Readers, printed: Sequence[Row]) -> Iterator[Row]:
    """Give each amount its VAT and its sign, which the other cells of its list show."""
    of_packs = tables["table_cells"].filter(is_in("pack", {cell["pack"] for cell in printed}))
    by_table = grouped(of_packs.rows("id", "row", "column", "header", "text"), _table)
    for table, amounts in grouped(printed, _table).items():
        headers = {cell["column"]: cell["header"] or "" for cell in by_table[table]}
        texts = {(cell["row"], cell["column"]): cell["text"] for cell in by_table[table]}
        columns = range(max(headers) + 1)
        listed = [
            PrintedPayment([texts.get((cell["row"], at), "") for at in columns], cell["column"], cell["pounds"])
            for cell in amounts
        ]
        paid = amounts_paid([headers.get(at, "") for at in columns], listed)
        yield from (cell | {"pounds": pounds} for cell, pounds in zip(amounts, paid, strict=True))


def _with_cheques(tables: Readers, paid: Sequence[Row]) -> list[Row]:
    """Add the cell of each row that is in a column of cheque numbers."""
    is_cheque = is_in("pack", {cell["pack"] for cell in paid}) & pc.match_substring_regex(
        pc.field("header"), CHEQUE_HEADER
    )
    cells = tables["table_cells"].filter(is_cheque & ~pc.field("is_payment")).rows("id", "row", "text")
    cheques = {(_table(cell), cell["row"]): cell["text"] for cell in cells}
    return [amount | {"cheque": cheques.get((_table(amount), amount["row"]))} for amount in paid]


def _papers_with_unlisted_payments(tables: Readers, paid: Sequence[Row]) -> set[str]:
    """The minutes that resolve to pay a sum which neither they nor the next meetings list."""
    by_amount = grouped(paid, lambda cell: (cell["council"], cell["pounds"]))
    has_sum = is_in("pack", {cell["pack"] for cell in paid}) & pc.match_substring(pc.field("text"), "£")
    papers = set()
    for decision in tables["resolutions"].filter(has_sum).rows("id", "council", "meeting_date", "text"):
        for clause in filter(orders_payment, decision["text"].splitlines()):
            same_sums = (cell for pounds in money_in(clause) for cell in by_amount[decision["council"], pounds])
            if not any(_follows(cell, decision) for cell in same_sums):
                papers.add(_paper(decision))
    return papers


def _follows(payment: Row, decision: Row) -> bool:
    dates = decision["meeting_date"], payment["meeting_date"]
    if None in dates:
        return _paper(payment) == _paper(decision)
    decided, listed = dates
    return bool(decided <= listed <= decided + MAX_DELAY)


def _with_payees(tables: Readers, paid: Sequence[Row]) -> Iterator[Row]:
    """Add the payee of each amount. They are found in the stored cells, so older archives have them too."""
    has_words = is_in("pack", {cell["pack"] for cell in paid}) & pc.field("number").is_null()
    words = tables["table_cells"].filter(has_words).rows("id", "row", "column", "header", "text", "row_text")
    by_row = grouped(words, lambda cell: (_table(cell), cell["row"]))
    read: list[tuple[Row, list[PaymentCell], str | None]] = []
    for table, amounts in grouped(paid, _table).items():
        first_lines = []
        for amount in amounts:
            line = by_row[table, amount["row"]]
            above = by_row[table, amount["row"] - 1]
            if _is_second_line(line, above):
                amount["row_text"] = f"{above[0]['row_text']} {amount['row_text']}"
                line = above
            first_lines.append([PaymentCell(cell["column"], cell["header"] or "", cell["text"]) for cell in line])
        read += zip(amounts, first_lines, find_payees(first_lines), strict=True)
    known = group_pairs((amount["council"], payee_key(payee)) for amount, _, payee in read if payee)
    by_council = {council: set(keys) for council, keys in known.items() if council}
    for amount, cells, payee in read:
        yield amount | {"payee": payee or known_payee(cells, by_council.get(amount["council"], ()))}


def _is_second_line(line: Sequence[Row], above: Sequence[Row]) -> bool:
    """Whether the words of a row only continue the purpose in the row above, which has a payee but no amount."""
    if len(above) < 2 or [cell["column"] for cell in line] != [above[-1]["column"]]:
        return False
    return not has_money(above[0]["row_text"]) and not names_payees([cell["text"] for cell in above])


def _table(cell: Row) -> str:
    return str(cell["id"].rpartition("/rows/")[0])


def _paper(cell: Row) -> str:
    return re.sub(RECORD_ID, r"\1", cell["id"])


def _not_repeated(listed: Sequence[Row], earlier: Sequence[Row]) -> Iterator[Row]:
    """The rows that no earlier one matches in its amount and a word. Each earlier row matches only once."""
    by_amount = grouped(earlier, "pounds")
    for row in listed:
        words = words_only(terms_of(row["row_text"]))
        others = by_amount[row["pounds"]]
        if same := next((payment for payment in others if not words or words & terms_of(payment["row_text"])), None):
            others.remove(same)
        else:
            yield row
