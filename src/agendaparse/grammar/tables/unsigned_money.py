"""Tell money from other numbers in a table where no pound sign in the cell or its header does."""

from collections.abc import Sequence

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.amounts import decimal_places, read_amount
from agendaparse.grammar.numbers.years import find_periods
from agendaparse.grammar.tables.row_units import MEASURE, PENCE_PLACES

MIN_BANDS = 3  # of a schedule of council tax

MENTIONS_MONEY = regex.compile(
    r"""(?ix) \b(?: amount | budget | cost | spend(?:ing)? | expenditure | income | saving | fund(?:ing)? | grant
                 | fee | charge | price | value | capital | revenue | reserve | debt | borrowing | investment
                 | outturn | estimate | precept | loan | (?: over | under ) spend | balance | pressure )s?\b"""
)
_BAND = regex.compile(r"(?i)(?:(?:valuation )?bands? )+[a-i]")
_CHARGES = regex.compile(r"(?i)\b(?:council tax|fees?|charges?|rents?|prices?|tariffs?|fares?)\b")
_OF_ACCOUNTS = regex.compile(
    r"""(?ix) \b (?: financ\w+ | account | allowance | expense | item | pay\w* | quot(?:e|ation) | receipt | salar\w+
                   | tender | wage ) s? \b"""
)
_HOMES = regex.compile(r"(?i)\b(?:homes|dwellings|properties)\b")
_BUDGET = regex.compile(r"(?i)\b(?:income|budget|requirement|yield|revenue|arrears|collect\w+|fund|forecast)\b")
_OTHER_NUMBERS = regex.compile(
    rf"""(?ix) % | \b (?: {MEASURE} | (?: number | no\.? ) \ of | numbers | equivalents? | percent\w* | multiplier
                        | index | score | hours | indicator | pence | duration | times | caseload
                        | satisfaction ) s? \b"""
)
_CHANGE = regex.compile(r"(?i)\b(?:increase|rise|change|uplift|difference|variance)\b")  # it may be in per cent
_PLURAL_NOUN = regex.compile(r"\p{L}{3,}(?<!s)s")
_ANY_QUANTITY = regex.compile(r"(?i)(?:amount|value|estimate|outturn|loan)s?")  # perhaps of waste, or of books
_ABOUT_FIGURES = regex.compile(
    r"""(?ix) (?: analysi | assumption | change | detail | figure | forecast | level | movement | projection | proposal
                | target | give | list | provide | set | show | summarise ) s  # and the verbs of "Table 2 shows" """
)
_PREPOSITION = regex.compile(r"(?i)\b(?:of|in|for|with|on|by|to|from|at|as)\b")
_WORD = regex.compile(r"\p{L}+")
_MONEY_NOUN = regex.compile(
    r"""(?ix) (?: actual | addition | adjustment | bid | commitment | contribution | disposal | efficiencie | other
                | payment | receipt | reduction | salarie | sale | total | transfer | variance | virement ) s?"""
)
_SMALL_COUNT = regex.compile(r"\d{1,3}")


def is_schedule_of_charges(texts: Sequence[str], headers: Sequence[str], rows: Sequence[Sequence[str]]) -> bool:
    """Return whether a table's numbers with two decimals are pounds and pence. `texts` are those above it.

    It lists bands of council tax or charges, or it prints a pound sign once: on its first figure, or in a cell.
    """
    text = "\n".join(texts)
    if _OTHER_NUMBERS.search(text):
        return False
    cells = [cell for row in rows for cell in row]
    first = next(filter(read_amount, cells), "")
    if "£" in cells or ("£" in first and has_pence(first)):
        return True
    names = [*headers, *(row[0] for row in rows if row)]
    if sum(_BAND.fullmatch(name) is not None for name in names) >= MIN_BANDS:
        homes = _HOMES.search(text)
        return homes is None or _CHARGES.search(text, 0, homes.start()) is not None
    return _CHARGES.search(text) is not None and not _BUDGET.search("\n".join((text, *names)))


def is_column_of_charges(header: str, numbers: Sequence[str]) -> bool:
    """Return whether a column of such a schedule has charges."""
    names_other_numbers = _CHANGE.search(header) or _OTHER_NUMBERS.fullmatch(header)
    return 2 * sum(map(has_pence, numbers)) > len(numbers) and not names_other_numbers


def mentions_money(text: str) -> bool:
    """Return whether a text has a pound sign, or any word that suggests money."""
    return "£" in text or any(pattern.search(text) for pattern in (MENTIONS_MONEY, _CHARGES, _OF_ACCOUNTS))


def has_pence(text: str) -> bool:
    """Return whether an amount is printed as pounds and pence are."""
    return decimal_places(text) == PENCE_PLACES and text[-1].isdecimal()


def is_money_of_unknown_scale(caption: str, header: str, numbers: Sequence[str]) -> bool:
    """Return whether a column is money by its words: "Budget 2026/27", or "2026/27" under "Capital grants"."""
    if _OTHER_NUMBERS.search(f"{caption}\n{header}") or not any("," in text or "." in text for text in numbers):
        return False
    if find_periods(header, is_header=True) and _has_money_as_subject(header):
        return True
    return _is_about_money(header) and _has_money_as_subject(caption)


def _has_money_as_subject(text: str) -> bool:
    """Whether a title names money, "Summary of capital grants", and not things: "Grant applications", "Homes in debt".

    Its subject is the last word for either, in the first phrase that has one.
    """
    for phrase in _PREPOSITION.split(text):
        for word in reversed(_WORD.findall(phrase)):
            if _ANY_QUANTITY.fullmatch(word) or _ABOUT_FIGURES.fullmatch(word) or _MONEY_NOUN.fullmatch(word):
                continue
            if MENTIONS_MONEY.fullmatch(word):
                return True
            if _PLURAL_NOUN.fullmatch(word):
                return False
    return False


def may_count_things(headers: Sequence[str], column: int, numbers: Sequence[str]) -> bool:
    """Return whether a column has small whole numbers under a noun such as "Sites", after all the columns of money."""
    if not _PLURAL_NOUN.fullmatch(headers[column]) or not all(map(_SMALL_COUNT.fullmatch, numbers)):
        return False
    named = [at for at, header in enumerate(headers) if at and _is_about_money(header)]
    return bool(named) and named[-1] < column


def _is_about_money(header: str) -> bool:
    return bool(MENTIONS_MONEY.search(header) or _MONEY_NOUN.fullmatch(header) or find_periods(header))


def lacks_signs_of_others(row: Sequence[str], signed: Sequence[int], usual_places: Sequence[int]) -> bool:
    """Return whether a row has counts, in the columns where it alone has no pound sign. One sign may be forgotten."""
    bare = [column for column in signed if column < len(row) and read_amount(row[column]) and "£" not in row[column]]
    if not bare or any("£" in text or has_pence(text) for text in row if read_amount(text)):
        return False
    if not any(row[column].strip("0") for column in bare):
        return False
    return len(bare) > 1 or usual_places[bare[0]] == PENCE_PLACES
