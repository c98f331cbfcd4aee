"""The numbers of cheques in a list of payments."""

from agendaparse.grammar import lazy_regex as regex

CHEQUE_HEADER = r"(?i)\bch(?:e?q|eque|\.? ?no\b)"
"""The header of a column of cheque numbers. Arrow must be able to compile it too."""

_NUMBER = r"(?<![\w£.,/-])(\d{3,6})(?![\w/]|[.,-]\d)"  # not part of an amount, a date or a reference
_SERIAL_NUMBER = regex.compile(_NUMBER)
_LABELLED = regex.compile(rf"(?i)\b(?:cheque|chq|ch)\.?\s?(?:no\b\.?|number)?[\s:#]{{0,3}}{_NUMBER}")
_MANDATE = regex.compile(r"\b(?:D[./]?D|S[./]?O|STO|(?i:direct\sdebit|standing\sorder))\b")


def is_paid_by_mandate(text: str) -> bool:
    """Whether a row of payments says that it is a direct debit or a standing order."""
    return _MANDATE.search(text) is not None


def serial_numbers(text: str) -> frozenset[int]:
    """Return the numbers in a text that have the form of a cheque's."""
    return frozenset(map(int, _SERIAL_NUMBER.findall(text)))


def labelled_cheques(text: str) -> frozenset[int]:
    """Return the numbers that a text calls those of cheques: "Chq 200431", "(Ch. No. 431)"."""
    return frozenset(map(int, _LABELLED.findall(text)))
