"""What was paid in each row of a list of payments: the printed amount with its VAT, and negative only for a credit."""

from collections.abc import Sequence
from math import copysign
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.tables.payments import ADDED_VAT, PENNY, is_vat_on, pounds_of
from agendaparse.grammar.values import has_digits

_VAT_HEADER = regex.compile(r"(?i)(?:vat|taw)\b(?!\W*(?:no|num|reg|rate|code|inc|%))")
_NET_HEADER = regex.compile(r"(?i)\bnett?\b(?!\s(?:pay|sal|wage))")
_WITHOUT_VAT_HEADER = regex.compile(r"(?i)\b(?:ex\w*|before|nett?\sof)\W*vat\b")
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
    vats = [_vat_of(headers, row) for row in payments]
    rows = list(zip(payments, vats, strict=True))
    is_net = any(is_vat_on(vat, row.pounds) for row, vat in rows)
    is_gross = any(is_vat_on(vat, row.pounds - vat) for row, vat in rows)
    paid = [_with_vat(headers, row, vat, in_net_list=is_net and not is_gross) for row, vat in rows]
    outgoings = sum(row.pounds < 0 and not _CREDIT.search(" ".join(row.cells)) for row in payments)
    if 2 * outgoings <= len(payments):
        return paid
    return [abs(pounds) if pounds is not None and pounds <= 0 else None for pounds in paid]  # signed as at a bank


def _vat_of(headers: Sequence[str], row: PrintedPayment) -> float:
    """The VAT of a row, with the sign of its amount. It is under a header for VAT, or unheaded after the amount."""
    column = _vat_column(headers)
    vat = 0.0 if column is None else pounds_of(_text_at(row.cells, column))
    if not vat and not _text_at(headers, row.column + 1):
        beside = _VAT_BESIDE.match(_text_at(row.cells, row.column + 1))
        vat = pounds_of(beside[1]) if beside else 0.0
    return copysign(vat, row.pounds)


def _with_vat(headers: Sequence[str], row: PrintedPayment, vat: float, *, in_net_list: bool) -> float | None:
    """The amount as printed, unless something shows that it lacks its VAT. `in_net_list` says that other rows do."""
    cells, column, pounds = row
    words = " ".join([*cells[:column], "|", *cells[column + 1 :]])
    if (added := ADDED_VAT.search(words)) and not has_digits(words[: added.start()][-1:]):  # added to no other amount
        return _plus_vat(pounds, pounds_of(added["vat"] or ""))
    header = _text_at(headers, column)
    has_vat_column = _vat_column(headers) is not None
    if _WITHOUT_VAT_HEADER.search(header) and not has_vat_column:
        return None
    if _WITHOUT_VAT_HEADER.search(header) or (_NET_HEADER.search(header) and has_vat_column):
        return round(pounds + vat, 2)
    if not vat or _GROSS_HEADER.search(header) or any(abs(pounds_of(net) + vat - pounds) < PENNY for net in cells):
        return pounds
    is_net = is_vat_on(vat, pounds) or (in_net_list and has_vat_column)
    return round(pounds + vat, 2) if is_net else pounds


def _plus_vat(pounds: float, vat: float) -> float | None:
    """What was paid in a row that says "plus VAT". Its amount may have the VAT already: "Gate + £10 VAT | £60"."""
    if not 0 < vat < pounds:
        return None
    return pounds if is_vat_on(vat, pounds - vat) else round(pounds + vat, 2)


def _vat_column(headers: Sequence[str]) -> int | None:
    return next((at for at, header in enumerate(headers) if _VAT_HEADER.match(header)), None)


def _text_at(texts: Sequence[str], column: int) -> str:
    """The text in a column, which a short row may not reach."""
    return texts[column] if column < len(texts) else ""
