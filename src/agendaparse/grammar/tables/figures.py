"""Which cells of a printed table are numbers, and on what scale. Data frames and workbooks share these rules."""

from collections.abc import Iterable, Sequence
from itertools import compress, zip_longest
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.amounts import Amount, has_own_scale
from agendaparse.grammar.numbers.units import Unit
from agendaparse.grammar.tables.money_columns import counts_or_measures, is_identifier_header, read_money

_LEADING_ZERO = regex.compile(r"0\d")
_QUANTITY_HEADER = regex.compile(
    r"""\b (?: qty | quantity | count | hours | days | average | total  # "Days lost"
             | change\ in | (?:number|no\.?) \ of                       # "Change in year", "No. of visits"
           ) \b""",
    regex.IX,
)
_OUTLINE_NUMBER = regex.compile(r"\(?([0-9]{1,9})(?:\.([0-9]{1,9}))?[.)]?")  # "2", "2.10", "(3)"
_NO_AMOUNT = regex.compile(r"(?i)[ £]*+(?:[-–— ]*|n/?a|n\.a\.|tb[acd])")  # "£ -", "n/a", "tbc"


class FigureColumn(NamedTuple):
    """The cells of a column, and the amount in each. Words and references have none.

    `has_scales_in_rows` is true if the scale of its money comes from the cells ("£1.2m") or differs between rows.
    """

    texts: list[str]
    amounts: list[Amount | None]
    has_scales_in_rows: bool

    @property
    def is_numeric(self) -> bool:
        """Whether it has amounts, and otherwise only empty cells, dashes and words for a missing value."""
        others = (text for text, amount in zip(self.texts, self.amounts, strict=True) if amount is None)
        return any(self.amounts) and all(map(_NO_AMOUNT.fullmatch, others))

    @property
    def unit(self) -> Unit | None:
        """The unit that all its amounts have, or None."""
        units = {amount.unit for amount in self.amounts if amount}
        return units.pop() if len(units) == 1 else None


def read_figures(
    headers: Sequence[str],
    rows: Sequence[Sequence[str]],
    captions: Sequence[str | None] = (),
    context: Sequence[str | None] = (),
) -> list[FigureColumn]:
    """Read each column of a table. The arguments are those of `read_money`."""
    money = ([cell.amount for cell in cells] for cells in read_money(headers, rows, captions, context))
    by_column = zip(zip_longest(*rows, fillvalue=""), zip_longest(*money), strict=True)
    columns = []
    for index, (texts, amounts) in enumerate(by_column):
        header = headers[index] if index < len(headers) else ""
        may_hold_references = _may_hold_references(header, compress(texts, amounts), is_first=index == 0)
        figures = [
            None if amount is None or _is_reference(text, amount, is_likely=may_hold_references) else amount
            for text, amount in zip(texts, amounts, strict=True)
        ]
        columns.append(_on_one_scale(list(texts), _without_unclear_scales(texts, figures)))
    return columns


def _in_pounds(amount: Amount) -> Amount:
    """Multiply out the scale of a sum of money. Any other amount is unchanged."""
    return amount if amount.pounds is None else Amount(amount.pounds, "£")


def _may_hold_references(header: str, numbers: Iterable[str], *, is_first: bool) -> bool:
    """True for "Ref", "Minute" and a first column that numbers its rows, but not for "Hours" or "FTE"."""
    if is_identifier_header(header):
        return not _QUANTITY_HEADER.search(header)
    return is_first and not counts_or_measures(header) and _is_numbering(numbers)


def _is_numbering(numbers: Iterable[str]) -> bool:
    """Whether numbers rise as those of paragraphs do, or have both forms such as "1.10" and "1.9" in any order."""
    parts = []
    for text in numbers:
        match = _OUTLINE_NUMBER.fullmatch(text)
        if match is None:
            return False
        parts.append((match[1], match[2] or ""))
    fractions = [fraction for _, fraction in parts if fraction]
    if len(set(map(len, fractions))) > 1 and any(fraction.endswith("0") for fraction in fractions):
        return True
    positions = [(int(whole), int(fraction or 0)) for whole, fraction in parts]
    return positions == sorted(positions)


def _is_reference(text: str, amount: Amount, *, is_likely: bool) -> bool:
    """Whether a cell would lose something as a number: cheque "000123", paragraph "2.10", clause "(3)"."""
    if amount.unit is not None:
        return False
    if _LEADING_ZERO.match(text):
        return True
    return is_likely and ("." in text or "(" in text)


def _on_one_scale(texts: list[str], amounts: list[Amount | None]) -> FigureColumn:
    """Convert a column that has both "£500k" and "£1.2m" to pounds."""
    money = {index: amount for index, amount in enumerate(amounts) if amount and amount.pounds is not None}
    if len({amount.unit for amount in money.values()}) > 1:
        return FigureColumn(texts, [_in_pounds(amount) if amount else None for amount in amounts], True)
    return FigureColumn(texts, amounts, any(has_own_scale(texts[index]) for index in money))


def _without_unclear_scales(texts: Sequence[str], amounts: list[Amount | None]) -> list[Amount | None]:
    """Leave "1.2m" as text beside "500k" or "900" if it is not money, since its "m" need not mean millions."""
    suffixes = {
        index: "".join(filter(str.isalpha, text)).casefold() if has_own_scale(text) else ""
        for index, (text, amount) in enumerate(zip(texts, amounts, strict=True))
        if amount and amount.unit is None
    }
    if len(set(suffixes.values())) > 1:
        return [None if suffixes.get(index) else amount for index, amount in enumerate(amounts)]
    return amounts
