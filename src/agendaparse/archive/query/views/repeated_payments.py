"""Find the payments that are listed again outside their own meeting, as in the list for a year."""

import datetime as dt
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property

from agendaparse.archive.query.rows import Row
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.words import COMMON_HONORIFICS, COMPANY_SUFFIXES, MEMBER_TITLES
from agendaparse.grammar.tables.cheques import is_paid_by_mandate, labelled_cheques, serial_numbers
from agendaparse.matching.titles import Terms, terms_of, words_only
from agendaparse.models.values import end_date
from agendaparse.utils.grouping import group_pairs

MAX_DELAY = dt.timedelta(days=70)  # from a decision to pay until the list of payments that has it
MAX_CHEQUE_AGE = dt.timedelta(days=550)  # from a cheque to the accounts of its year; a later book may reuse its number
MIN_SUMMARY_SPAN = dt.timedelta(days=150)  # of a list that sums up several meetings, although it is a paper of one

_Period = tuple[dt.date, dt.date]
_GENERAL_WORDS = terms_of(
    "co uk son council service payment paid invoice vat cheque chq ch bacs dd so online direct debit standing order "
    + " ".join((*COMPANY_SUFFIXES, *COMMON_HONORIFICS, *MEMBER_TITLES))
)
_DAY = regex.compile(r"\d\w{0,3}[ ./-]\w{1,9}[ ./-]\d{2,4}")  # "7.5.30", "7th May 2030", "2030-05-07"


@dataclass(eq=False)
class _Payment:
    """A row of `payments`, with what identifies it. `cheque` in the row is its cell under a header such as "Cheque"."""

    row: Row

    @cached_property
    def cheques(self) -> frozenset[int]:
        """Its cheque numbers. A standing order has none, although its reference may be in their column."""
        if is_paid_by_mandate(self.row["row_text"]):
            return frozenset()
        return serial_numbers(self.row["cheque"] or "") | labelled_cheques(self.row["row_text"])

    @cached_property
    def numbers(self) -> frozenset[int]:
        return serial_numbers(self.row["row_text"])

    @cached_property
    def words(self) -> Terms:
        """The words of its payee or, if that is not set apart, of its row."""
        return words_only(terms_of(self.row["payee"] or self.row["row_text"])) - _GENERAL_WORDS

    @cached_property
    def printed_date(self) -> dt.date | None:
        """The first cell that is a day. A date among other words may be that of what was paid for."""
        cells = self.row["row_text"].split(" | ")
        return next(filter(None, (end_date(cell) for cell in cells if _DAY.fullmatch(cell))), None)

    @property
    def date(self) -> dt.date | None:
        return self.printed_date or self.row["meeting_date"]

    def has_cheque_of(self, other: _Payment) -> bool:
        """Whether both have one number, which at least one calls a cheque. An account's number recurs each month."""
        if self.date and other.date and abs(self.date - other.date) > MAX_CHEQUE_AGE:
            return False
        if self.words & other.words:
            return bool(self.cheques & other.numbers or other.cheques & self.numbers)
        has_payees = self.row["payee"] and other.row["payee"]  # else one list may give only the purpose
        return not has_payees and bool(self.cheques & other.cheques)

    def may_repeat(self, other: _Payment) -> bool:
        """Whether it may be an earlier payment of the same amount, although nothing shows that it is."""
        if not (self.words & other.words or self.cheques & other.cheques):
            return False
        if self.cheques and other.cheques and self.cheques.isdisjoint(other.cheques):
            return False
        if self.row["record_table"] == "minutes":
            return self.printed_date is not None and self.printed_date == other.printed_date
        return self.date is None or other.date is None or abs(self.date - other.date) <= MAX_DELAY


class _EarlierPayments:
    """The payments so far, by amount and council."""

    def __init__(self) -> None:
        self._by_amount: dict[float, dict[str | None, list[_Payment]]] = {}

    def add(self, payment: _Payment) -> None:
        self._by_amount.setdefault(payment.row["pounds"], {}).setdefault(payment.row["council"], []).append(payment)

    def of_same_council(self, payment: _Payment) -> Sequence[_Payment]:
        """Those with the amount and council of a payment."""
        return self._by_amount.get(payment.row["pounds"], {}).get(payment.row["council"], ())

    def of_possible_councils(self, payment: _Payment) -> Iterator[_Payment]:
        """Those with the amount of a payment, unless they are known to be another council's."""
        by_council = self._by_amount.get(payment.row["pounds"], {})
        own = payment.row["council"]
        for council in (own, None) if own else by_council:
            yield from by_council.get(council, ())


def without_repeats(papers: Sequence[Sequence[Row]]) -> Iterator[Row]:
    """Yield the payments of each paper, except those that an earlier paper has. Each is repeated once in a paper.

    A payment that may be a repeat is kept, and is not `complete`.
    """
    earlier = _EarlierPayments()
    for rows in papers:
        listed = [_Payment(row) for row in rows]
        period = _period_summed_up(listed)
        repeats = _repeats(listed, earlier, period)
        kept = [payment for payment in listed if payment not in repeats]
        is_monthly_report = rows[0]["record_table"] != "minutes" and rows[0]["meeting_date"] and not period
        for new in kept:
            others = () if is_monthly_report else earlier.of_possible_councils(new)
            is_doubtful = any(new.may_repeat(old) for old in others if old not in repeats)
            yield new.row | {"complete": False} if is_doubtful else new.row
        for new in kept:
            earlier.add(new)


def _repeats(listed: Sequence[_Payment], earlier: _EarlierPayments, period: _Period | None) -> set[_Payment]:
    """The payments of a paper that have the amount and payee of an earlier one, and its cheque number or its date.

    The result also has the earlier payments that they repeat.
    """
    repeats: set[_Payment] = set()
    for equal in group_pairs((payment.row["pounds"], payment) for payment in listed).values():
        pairs = [(new, old) for new in equal for old in earlier.of_same_council(new)]
        by_cheque = [(new, old) for new, old in pairs if new.has_cheque_of(old)]
        by_period = _nearest_in(period, pairs) if period else ()
        for new, old in [*by_cheque, *by_period]:
            if new not in repeats and old not in repeats:
                repeats.update((new, old))
    return repeats


def _period_summed_up(listed: Sequence[_Payment]) -> _Period | None:
    """The first and last date of a list that should have every payment between them; None for a meeting's own list."""
    paper = listed[0].row
    if paper["record_table"] == "minutes":
        return None
    dates = [payment.printed_date for payment in listed if payment.printed_date]
    if not dates or (paper["meeting_date"] and max(dates) - min(dates) < MIN_SUMMARY_SPAN):
        return None
    return min(dates), max(dates)


def _nearest_in(period: _Period, pairs: Sequence[tuple[_Payment, _Payment]]) -> list[tuple[_Payment, _Payment]]:
    """The pairs whose earlier payment is in a period, nearest in date first. Two cheques are two payments."""
    first, last = period
    gaps = {
        (new, old): abs(new.printed_date - old.date)
        for new, old in pairs
        if new.printed_date and old.date and first <= old.date <= last
        if new.words & old.words and not (new.cheques and old.cheques)
    }
    return sorted((pair for pair, gap in gaps.items() if gap <= MAX_DELAY), key=gaps.__getitem__)
