"""What was paid in each row of a list of payments: the printed amount with its VAT, and negative only for a credit."""

from __future__ import annotations

from collections.abc import Sequence
from math import copysign
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.tables.payments import ADDED_VAT, PENNY, is_vat_on, pounds_of
from agendaparse.grammar.values import has_digits

_VAT_HEADER = regex.compile(r"(?i)(?:vat|taw)\b(?!\W*(?:no|num|reg|rate|code|inc|%))")
_NET_HEADER = regex.compile(r"(?i)\bnett?\b(?!\s(?:pay|sal|wage))|\b(?:ex\w*|before)\W*vat\b")
_GROSS_HEADER = regex.compile(r"(?i)\b(?:gross|total|paid|cyfanswm|inc\w*\W*vat)\b")
_VAT_BESIDE = regex.compile(r"(?i)^(?:\(?vat:? ?)?(-?£?[\d,]+\.\d\d|£\d+)\W*$")  # "10.00", "(VAT £10)"
_CREDIT = regex.compile(r"(?i)\b(?:refund|credit(?!\scard)|rebate|returned|cancel|revers|cr\b)")


class PrintedPayment(NamedTuple):
    """The cells of a row, and the column and value of the amount that is printed as paid."""

    cells: Sequence[str]
    column: int
    pounds: float


def amounts_paid(headers: Sequence[str], payments: Sequence[PrintedPayment]) -> list[float | None]:
    """Return the pounds that were paid in each row of one list; None where it does not show them."""
    column = next((at for at, header in enumerate(headers) if _VAT_HEADER.match(header)), None)
    vats = [None if column is None else pounds_of("".join(row.cells[column : column + 1])) for row in payments]
    is_gross = any(vat and is_vat_on(vat, row.pounds - vat) for row, vat in zip(payments, vats, strict=True))
    paid = [_with_vat(headers, row, vat, is_gross=is_gross) for row, vat in zip(payments, vats, strict=True)]
    outgoings = sum(row.pounds < 0 and not _CREDIT.search(" ".join(row.cells)) for row in payments)
    if 2 * outgoings <= len(payments):
        return paid
    return [abs(pounds) if pounds is not None and pounds <= 0 else None for pounds in paid]  # signed as at a bank


def _with_vat(headers: Sequence[str], row: PrintedPayment, headed: float | None, *, is_gross: bool) -> float | None:
    """`headed` is the amount under a header for VAT. `is_gross` says that some row's amount includes its VAT."""
    cells, column, pounds = row
    header, next_header = [*headers[column:], "", ""][:2]
    words = " ".join([*cells[:column], "|", *cells[column + 1 :]])
    if (added := ADDED_VAT.search(words)) and not has_digits(words[: added.start()][-1:]):  # added to no other amount
        vat = pounds_of(added["vat"] or "")
        return round(pounds + vat, 2) if 0 < vat < pounds and not is_vat_on(vat, pounds - vat) else None
    beside = [] if next_header else _VAT_BESIDE.findall("".join(cells[column + 1 : column + 2]))
    vat = copysign(headed or pounds_of("".join(beside)), pounds)
    if _NET_HEADER.search(header):
        return None if headed is None else round(pounds + vat, 2)
    if not vat or _GROSS_HEADER.search(header) or any(abs(pounds_of(net) + vat - pounds) < PENNY for net in cells):
        return pounds
    if is_vat_on(vat, pounds):
        return round(pounds + vat, 2)
    return pounds if is_gross or not headed else None
