"""Recognise the totals of a table by the amounts above them, so that each amount counts once."""

from collections import deque
from collections.abc import Mapping, Sequence
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.words import COMPANY_SUFFIX
from agendaparse.grammar.numbers.amounts import Amount, decimal_places
from agendaparse.grammar.tables.payments import MAX_LIST_ROWS, PENNY, is_sum_of_last

MAX_GROUPS = 8  # of rows, that a subtotal can cover
MIN_FIGURE_DIGITS = 3  # significant digits; rounder figures often add up by chance
MIN_ROW_DIGITS = 5  # in all the sums of a row whose words do not suggest a total

_STARTS_TOTAL = regex.compile(
    rf"""(?: grand\  | overall\  | sub[ -]? )? (?: totals? | cyfanswm ) \b  # "Grand total", "Total for May"
        (?! .* \b (?:{COMPANY_SUFFIX}) \b )                                  # not "Total Hedge Care Ltd"
    """,
    regex.IX,
)
_SUGGESTS_TOTAL = regex.compile(  # but "Net zero", "Cricket net" and "Pension deficit" are costs
    r"""(?ix) total | ^net\W*$ | \bnet\W+ (?!zero) \w
    | \b(?: gross | overall | cumulative | surplus | (?<! pensions?\ (?: fund\  )? ) deficit | gap | shortfall )\b"""
)


class PaymentTotals:
    """The totals of a list of payments, which are exact. With `may_be_wrong`, one without words need not be."""

    def __init__(self, *, may_be_wrong: bool) -> None:
        """Start above the first row."""
        self._may_be_wrong = may_be_wrong
        self._above: list[float] = []
        self._since_total: list[float] = []
        self._follows_amount = False

    def is_total(
        self, pounds: float, labels: Sequence[str], amounts: Sequence[Amount | None], *, is_last: bool
    ) -> bool:
        """Whether the next row is a total. "Total Gas Ltd" is a payee, unless the sum fits."""
        if labels:
            return "total" in " ".join(labels).casefold() and is_sum_of_last(pounds, self._above)
        if is_sum_of_last(pounds, self._above):
            return True
        is_bare = all(amount.unit for amount in amounts if amount)
        if not (is_bare and self._may_be_wrong and self._follows_amount and self._since_total):
            return False
        return pounds >= (max(self._since_total) if is_last else sum(self._since_total))

    def add(self, pounds: float | None, *, is_total: bool) -> None:
        """Record a row."""
        if is_total:
            self._since_total.clear()
        elif pounds is not None:
            self._above.append(pounds)
            self._since_total.append(pounds)
        self._follows_amount = pounds is not None


class _Figure(NamedTuple):
    """An amount in pounds, and the value of its last printed digit."""

    pounds: float
    step: float

    @property
    def digits(self) -> int:
        """The number of its significant digits."""
        return len(f"{abs(self.pounds):.2f}".replace(".", "").strip("0"))

    def is_sum_of(self, parts: Sequence[float]) -> bool:
        """Whether it is their sum, if each of them may have been rounded."""
        return abs(sum(parts) - self.pounds) <= self.step * (len(parts) + 1) / 2


_Row = Mapping[int, _Figure]


class BudgetTotals:
    """The totals of any other table of money. They are rounded, and may have any name: "Cost of services"."""

    def __init__(
        self, cells: Sequence[Sequence[str]], amounts: Sequence[Sequence[Amount | None]], *, lists_firms: bool
    ) -> None:
        """Start above the first row. With `lists_firms`, a name that starts with "Total" must also add up."""
        self._lists_firms = lists_firms
        self._cells = cells
        self._amounts = amounts
        self._figures = list(map(_figures, cells, amounts, strict=False))
        self._has_one_total = _last_sums_all(self._figures)
        self._rows: list[_Row] = []  # that count towards a total
        self._starts = deque([0], maxlen=MAX_GROUPS)  # of their groups, each of which follows a heading or a total
        self._totals: deque[_Row] = deque(maxlen=2)

    def read(self, index: int, *, is_total: bool) -> bool:
        """Record the next row, and return whether it is a total. `is_total` says that this is already known."""
        cells = self._cells[index]
        amounts = self._amounts[index]
        row = self._figures[index]
        is_last = index == len(self._cells) - 1
        if self._has_one_total and not (is_last or is_total):  # "Total Mobile licences" is then one of its parts
            if row:
                self._rows.append(row)
            return False
        if row:
            label = next((text for text, amount in zip(cells, amounts, strict=True) if text and amount is None), "")
            group = self._rows[self._starts[-1] :][-MAX_LIST_ROWS:]
            adds_up = self._adds_up(row, label)
            is_total = is_total or adds_up or self._is_called_total(row, label, group, is_last=is_last)
            if is_total:
                self._totals.append(row)
            if not is_total or not (adds_up or group):  # a later total includes a balance that is brought forward
                self._rows.append(row)
        is_heading = not any(amounts)
        if is_total or is_heading:
            self._start_group()
        return is_total

    def _is_called_total(self, row: _Row, label: str, group: Sequence[_Row], *, is_last: bool) -> bool:
        """Whether "Total ..." is a total although it does not add up. It may also be the name of a firm or a cost."""
        if self._lists_firms or not self._rows or not _STARTS_TOTAL.match(label):
            return False
        return is_last or _is_largest(row, group)

    def _start_group(self) -> None:
        """Start the rows that the next subtotal covers, unless the current group is still empty."""
        if self._starts[-1] < len(self._rows):
            self._starts.append(len(self._rows))

    def _adds_up(self, row: _Row, label: str) -> bool:
        """Whether a row is the sum of the last groups. The less its words suggest that, the more digits must agree."""
        is_suggested = not label or _SUGGESTS_TOTAL.search(label) is not None
        for start in {0, *self._starts}:
            if not 0 < len(self._rows) - start <= MAX_LIST_ROWS:
                continue
            above = self._rows[start:]
            if not all(figure.is_sum_of(_column(above, column)) for column, figure in row.items()):
                continue
            if _STARTS_TOTAL.match(label) or (is_suggested and len(above) > 1):
                return True
            if _agreeing_digits(row, above) >= MIN_ROW_DIGITS:
                return True
        return bool(label) and is_suggested and _is_difference(row, self._totals or self._rows[-2:])


def _figures(cells: Sequence[str], amounts: Sequence[Amount | None]) -> _Row:
    row = {}
    for column, amount in enumerate(amounts):
        if amount and amount.pounds:
            places = decimal_places(cells[column])
            row[column] = _Figure(amount.pounds, amount.pounds / amount.number / 10**places)
    return row


def _last_sums_all(rows: Sequence[_Row]) -> bool:
    """Whether the last row is the sum of all the others, so that none of them is a subtotal."""
    if len(rows) < 2 or not rows[-1]:
        return False
    for column, figure in rows[-1].items():
        parts = _column(rows[:-1], column)
        if not parts or min(parts) < 0 < max(parts) or not figure.is_sum_of(parts):  # subtotals may cancel out
            return False
    return all(row.keys() <= rows[-1].keys() for row in rows)


def _column(rows: Sequence[_Row], column: int) -> list[float]:
    return [row[column].pounds for row in rows if column in row]


def _agreeing_digits(row: _Row, above: Sequence[_Row]) -> int:
    """How many digits show that a row is a sum. A multiple shows nothing: three hours cost as much as one and two."""
    telling = set()
    for column, figure in row.items():
        parts = _column(above, column)
        if len(parts) > 1 and figure.digits >= MIN_FIGURE_DIGITS:
            multiple = round(figure.pounds / parts[0]) * parts[0]
            if abs(multiple - figure.pounds) > figure.step + PENNY:
                telling.add(figure)
    return sum(figure.digits for figure in telling)


def _is_difference(row: _Row, pair: Sequence[_Row]) -> bool:
    """Whether a row is one of two rows less the other, as a surplus is income less expenditure."""
    for column, figure in row.items():
        parts = _column(pair, column)
        if len(parts) != 2 or abs(abs(parts[0] - parts[1]) - abs(figure.pounds)) > figure.step + PENNY:
            return False
    return True


def _is_largest(row: _Row, group: Sequence[_Row]) -> bool:
    """Whether no row of a group exceeds a row, in one of its columns at least."""
    return any(all(abs(part) <= abs(row[column].pounds) for part in _column(group, column)) for column in row)
