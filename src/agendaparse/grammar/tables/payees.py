"""Who was paid, according to the cells of a list of payments."""

from collections.abc import Container, Sequence
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import MONTH
from agendaparse.grammar.names.titles import COMMON_HONORIFIC, PAYEE_CLLR
from agendaparse.grammar.names.words import COMPANY_SUFFIX
from agendaparse.grammar.tables.payments import names_purpose
from agendaparse.grammar.text import fold

MIN_CERTAIN_NAMES = 2  # that show a column without a header to be that of the payees
MAX_NAME_CHARS = 80

_PAYEE_HEADERS = (  # best first
    regex.compile(
        r"""(?ix) (?: name\ of\  )?
        (?: \W{0,3} (?: payee | supplier | creditor | recipient | beneficiary | vendor | talai ) s? ){1,2}
            (?: \ name )? \W*
        | (?: paid | pay | payable | payments? | cheque | made\ payable ) \ to \W*
        | to\ whom (?: \ paid | \ payable )? \W*"""
    ),
    regex.compile(
        r"""(?: (?:company|contractor|firm|organisation) (?:\ name)?  # "Company name"
              | name | to | who | invoice\ from                       # "To:", "Invoice from"
            ) \W*""",
        regex.IX,
    ),
)
_DETAILS_HEADER = regex.compile(
    r"""(?: (?:payee|supplier) (?! \ ref | \ no | \ code )           # "Supplier name", not "Supplier code"
          | details? | description | item | particulars | payments?  # "Details of payment"
        ) \b""",
    regex.IX,
)
_DITTO = regex.compile(r"(?i)\W*(?:ditto|as above|n/a)?\W*")
_REFERENCE = regex.compile(  # before the words of a row, in their cell or in its own
    rf"""(?x) ^(?: (?: \(? \w{{1,4}} \) | \w (?:-\w)? $                         # "ii)", "C"
                    | \d\d? (?:\w\w)? \W (?i: {MONTH} ) (?: -\d+ )? | [\d./-]{{3,}}
                    | (?i: chq | cheque | no | bacs | d/?d | s/?o | online | direct\ debit | standing\ order ) \.?
                    | (?i: (?: payment\  | (?<= cheque\  ) ) to ) )             # "Online payment to"
                 (?: [\ :–-]+ | $ ) )+"""
)
_ROW_LETTER = regex.compile(r"\p{Lu}(?:-\p{Lu}| |$)")
_END_OF_NAME = regex.compile(r"[,:;(]| [-–—]|[-–—] | (?:for|re) ")
_WORD = r"\p{Lu} [\p{L}'’.&-]*+"
_CAPITALISED = regex.compile(rf"(?x) {_WORD} (?: \  (?: (?: and | of | & ) \  )? {_WORD} )*")
_SURNAME = r"\p{Lu} ['’]? \p{L} [\p{L}-]+"
_PERSON = regex.compile(
    rf"""(?x)
      (?: (?: {COMMON_HONORIFIC} | {PAYEE_CLLR} ) \.?\  )? (?: \p{{Lu}} (?: \.\ ? | \  ) ){{1,3}} {_SURNAME}  # "J. Ash"
    | (?: {COMMON_HONORIFIC} | {PAYEE_CLLR} ) \.? (?: \ {_SURNAME} ){{1,2}}                           # "Mrs Jo Ash"
    """
)
_ABBREVIATION_AND_WORD = regex.compile(rf"(?x) (?: \p{{Lu}} (?: \.\ ? | \  ) ){{2,3}} {_SURNAME}")  # "I.T. Support"
_COMPANY = regex.compile(rf"(?i)\b(?:{COMPANY_SUFFIX}|cyf|(?:&|and) (?:sons?|co))\.?$")
_COMPANY_FIRST = regex.compile(rf"(?:\S+ ){{1,6}}?(?i:{COMPANY_SUFFIX})\b")
_ORGANISATION = regex.compile(  # a kind of body or firm. Unlike "Fencing", none is also a thing that is paid for
    r"^(?:HMRC|Inland Revenue)$"
    r"| (?:Air Ambulance|Associations?|Club|Contract(?:ing|ors)|Council|Legion|PCC|Society|Trust)$"
)


class PaymentCell(NamedTuple):
    """A cell that is not a number, with the index and the header of its column."""

    column: int
    header: str
    text: str


def find_payees(rows: Sequence[Sequence[PaymentCell]]) -> list[str | None]:
    """Return the payee of each row of one list, or None where that is uncertain.

    A column with a header such as "Payee" has them. Without one, a row must start with a name.
    """
    for pattern in _PAYEE_HEADERS:
        if columns := {cell.column for row in rows for cell in row if pattern.fullmatch(cell.header)}:
            column = min(columns)
            return [_text_in(row, column) for row in rows]
    return _names_at_start(rows)


def payee_key(name: str) -> str:
    """Return a payee's name in the form for comparing, without "Ltd"."""
    return fold(_COMPANY.sub("", name))


def known_payee(row: Sequence[PaymentCell], known: Container[str]) -> str | None:
    """Return the words that a row starts with, if other rows show that they are a payee. `known` has `payee_key`s.

    They must fill their cell or end in "Ltd", because "Village Hall" may be paid, but not for "Village Hall roof".
    """
    text = next(iter(_details(row)), "")
    company = _COMPANY_FIRST.match(text)
    name = company[0] if company else text
    return name if name and payee_key(name) in known else None


def _names_at_start(rows: Sequence[Sequence[PaymentCell]]) -> list[str | None]:
    """The certain names that rows start with and, if these fill cells of their own, the rest of that column."""
    details = [_details(row) for row in rows]
    if any(_ROW_LETTER.fullmatch(row[0].text) for row in rows if row):  # an initial may be the letter of its row
        details = [[] if texts and _ROW_LETTER.match(texts[0]) else texts for texts in details]
    names = [_leading_name(texts) if texts else None for texts in details]
    first_cells = [texts[0] if len(texts) > 1 else None for texts in details]  # of rows with a cell for the purpose
    if len(set(filter(None, names)).intersection(first_cells)) < MIN_CERTAIN_NAMES:
        return names
    return [cell if cell and _may_be_name(cell) else name for cell, name in zip(first_cells, names, strict=True)]


def _text_in(row: Sequence[PaymentCell], column: int) -> str | None:
    return next((cell.text for cell in row if cell.column == column and not _DITTO.fullmatch(cell.text)), None)


def _details(row: Sequence[PaymentCell]) -> list[str]:
    """The texts that may name the payee, without labels, dates and the numbers of cheques."""
    texts = (cell.text for cell in row if not cell.header or _DETAILS_HEADER.match(cell.header))
    return [words for text in texts if (words := _REFERENCE.sub("", text)) and not words.startswith("(")]


def _may_be_name(text: str) -> bool:
    if text == "HMRC":  # it also counts as a purpose
        return True
    return len(text) <= MAX_NAME_CHARS and _CAPITALISED.fullmatch(text) is not None and not names_purpose(text)


def _leading_name(texts: Sequence[str]) -> str | None:
    """The words before the purpose, if only a name has their form. "Bus Shelter" and "Ash Fencing" look alike."""
    name = _END_OF_NAME.split(texts[0], maxsplit=1)[0].strip()
    if len(texts) > 1 and _CAPITALISED.fullmatch(name) and _COMPANY.search(name):
        return name  # the purpose has its own cell, so "Water" in "Elm Water Ltd" is not one
    if not _may_be_name(name):
        return None
    if _COMPANY.search(name) or _ORGANISATION.search(name):
        return name
    is_whole_row = len(texts) == 1 and name == texts[0]
    if is_whole_row and _ABBREVIATION_AND_WORD.fullmatch(name):  # the word may be the purpose
        return None
    return name if _PERSON.fullmatch(name) else None
