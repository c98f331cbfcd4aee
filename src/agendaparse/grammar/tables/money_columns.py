"""Money in tables: which columns hold it, which rows are totals, and which cells are payments."""

from collections.abc import Iterator, Sequence
from functools import cached_property
from itertools import pairwise, takewhile, zip_longest
from statistics import mode
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.amounts import Amount, decimal_places, has_own_scale, read_amount
from agendaparse.grammar.numbers.units import SCALE, Unit, names_unit, scales_in, unit_of, without_scale
from agendaparse.grammar.sentences import has_finite_verb
from agendaparse.grammar.tables.payments import (
    Subject,
    has_money,
    introduces_list,
    is_balance_label,
    is_expenditure_heading,
    is_receipt_label,
    is_total_label,
    is_unpaid_label,
    may_head_payees,
    may_mention_payments,
    says_how_paid,
    subject_of,
    subject_under,
)
from agendaparse.grammar.tables.row_units import (
    MAX_LABEL_CHARS,
    MEASURE,
    OwnUnit,
    labels_of,
    stated_unit,
    unit_among_scaled,
)
from agendaparse.grammar.tables.totals import BudgetTotals, PaymentTotals
from agendaparse.grammar.tables.unsigned_money import (
    MENTIONS_MONEY,
    has_pence,
    is_column_of_charges,
    is_money_of_unknown_scale,
    is_schedule_of_charges,
    lacks_signs_of_others,
    may_count_things,
    mentions_money,
)
from agendaparse.grammar.text import contains_any
from agendaparse.grammar.values import parse_int

MAX_HEADING_WORDS = 6  # of a heading between the rows of a table
MAX_HEADER_CHARS = 150  # of a line of column headers, with any title before it
MAX_BALANCE_CELLS = 3  # with words: a date, a bank and an account
MIN_COUNT_COLUMNS = 2  # other columns of whole numbers that make a "Total" column a count
MIN_TOPIC_COLUMNS = 5  # and that make a lone "Income" one more topic of some statistics
MAX_CHEQUE_STEP = 4  # between the numbers in a list, as some cheques are spoilt or listed elsewhere
MAX_COUNCIL_POUNDS = 10**11  # a larger figure under "£m" or "£000" was probably typed in pounds

_IDENTIFIER_HEADER = regex.compile(
    r"""(?ix)
      \b(?: no | nos | num | number | ref | reference | code | id | rhif )\b    # "Cheque No.", "Number of homes"
    | \b(?: (?<! to\  ) date | qty | quantity | count | hours | days | votes )\b | \#
    | ^(?: cheque | chq | siec | invoice | inv | voucher | minute | item | para(?:graph)? | year | power )s? \.?$"""
)
_MONEY_HEADER = regex.compile(
    r"""(?ix)
    ^(?: (?: total | net | nett | gross | invoice | cheque | payment | grant | sub ) [\s-]* )?
     (?: amount | amt | net | nett | gross | vat | cost | price | fee | sum | paid | payable | spend | expenditure
       | income | payment | receipt | debit | credit | balance | gbp | swm | taw
       | (?: paid | money ) \s (?: in | out )
       | (?<= invoice\s | cheque\s | net\s | gross\s ) (?: value | total ) )s?  # "Invoice value"
     (?: \W+ (?: paid | due | payable | awarded | requested | gbp | net | gross | amount
               | (?: inc | ex | of )\w* \W* vat ) )* \W*$                       # "Amount (inc. VAT)"
    """
)
_TOTAL_HEADER = regex.compile(
    r"""(?: sub [\s-]? )? (?: totals? | cyfanswm )                          # "Sub-total"
        (?: \W+ (?: paid | due | payable | (?:inc|ex) \w* \W* vat ) )? \W*  # "Total due", "Total (incl. VAT)"
    """,
    regex.IX,
)
_COUNTS = regex.compile(r"(?i)\b(?:numbers?|no\.?)\s+of\b|\b(?:count|votes|headcount|fte)\b")
# "Headcount", "Pupil numbers"; and "New homes" as the whole header, but not "New homes bonus".
_MEASURE_HEADER = regex.compile(
    rf"""(?ix) \b(?: {MEASURE} | height | length | width | depth | distance | population
                  | equivalents | visit(?:or)?s | rate\b | (?<=\w\ ) numbers | in\ post | wte )s?(?!\w)
    | ^(?: (?: total | new )\  )? (?: posts | jobs | homes | dwellings | units | places | pupils | years | notes? )$"""
)
_STAFF_HEADER = regex.compile(r"(?i)(?:total )?(?:staff|employees|officers|people|workforce)")
_KIND_OF_COST = regex.compile(
    r"""  \b (?:premises|transport|supplies|running|other|non|overheads|income) \b  # "Running costs", "Non-pay"
        | ^total$""",
    regex.IX,
)
_IN_MILLIONS = regex.compile(r"(?i)\(m\)$")
_PRICE_HEADER = regex.compile(r"(?i)\b(?:hourly|day|daily|weekly|hire) rate\b|\brate per\b")
_WHOLE_TABLE = regex.compile(r"(?i)\(?all (?:figures|amounts|values)\b")
_NAMES_YEAR = regex.compile(r"(?i)\d\d|\w year\b")  # accounts may put last year's figures before the names
_ROW_NUMBER = regex.compile(r"[1-9]\d?(?:\.\d\d?)?")
# A unit other than pounds: "Cost (€)", "Rate (p)", "p/kWh", "in pence". An amount is no unit: "$5", "50 pence".
_OTHER_CURRENCY = regex.compile(r"[$€](?! ?[1-9])|\(p\)|\bp/\w{3}|(?<!\d )\b[Pp]ence\b")
_PAYEE_HEADER = regex.compile(
    r"""\b (?: payees? | paid\s+to (?!\s+date) | payable\s+to | creditors?  # "Paid to", not "Paid to date"
             | cheques? | chq | invoices? | vouchers?                       # "Chq no."
           ) \b""",
    regex.IX,
)
_FIRM_HEADER = regex.compile(r"(?i)(?:firm|company|supplier|contractor|tenderer|bidder)s?\b")
_COMPARING_HEADER = regex.compile(
    r"""(?ix) \b(?: average | median | quartile | highest | lowest | increase | decrease | difference | change
                 | proposed | forecast | weekly | per \s (?: week | hour | head ) )\b"""
)
# "Budget", "Actual", "Last year", but not "Budget code" or "Actual cost", which lists of payments have too.
_BUDGET_HEADER = regex.compile(
    r"""(?ix) \b(?: budget (?!\ (?: code | line | head | ref | remaining | balance )) | budgeted | estimated? | planned
                 | revised | out-?turn | projected | variance | actual (?!\ cost) | to\ date | ytd | q1
                 | (?: last | previous | this | next ) \ year )s?\b"""
)
_ACTUAL_HEADER = regex.compile(r"(?i)actuals?(?: (?:amount|paid|spend))?[ £()]*")
_TRANSACTION_HEADER = regex.compile(rf"(?i)(?:date|amount(?! spent)|paid|payment|vat|to$)\b|{_FIRM_HEADER.pattern}")
# "2024/25", "24-25", but not a part of the date "12/05/2024".
_FINANCIAL_YEAR = regex.compile(r"(?<![\d/-])(?:20)?\d\d[/–-](?:20)?\d\d(?![\d/-])")
_STATISTIC = regex.compile(r"(?i)\b(?:average|median|compar(?:e[sd]?|ison))\b")  # in the words above a table
_YEAR = regex.compile(r"\b20\d\d\b")
_NOT_PAID_HEADER = regex.compile(
    r"""\b (?: vat | taw                                     # the tax, in English and Welsh
             | balance | receipts? | income | credits? | in  # "Bank balance", "Money in"
             | budget | variance | running | cumulative      # "Running total"
           ) \b""",
    regex.IX,
)
_PAID_HEADERS = (  # the column that has the amount paid, best first
    regex.compile(r"(?i)\b(?:gross|total|cyfanswm|inc\w*\W*vat)\b"),
    regex.compile(
        r"""\b (?: amount | amt | payments? | paid | payable | debits? | out  # "Amount due", "Money out"
                 | expenditure | value | cost | sum | swm                     # "Invoice value"
               ) \b""",
        regex.IX,
    ),
    regex.compile(r"(?i)\bnett?\b"),
)
_CASH_BOOK_HEADERS = (  # without dates, income and expenditure may be a budget or a year's accounts
    regex.compile(r"(?i)date"),
    regex.compile(r"(?i)(?:(?:paid\s|money\s|payments?\s)?in|credits?|income|receipts?)[\s£()]*"),
    regex.compile(
        r"""(?: (?: paid\s | money\s | payments?\s )? out  # "Paid out"
              | debits? | expenditure | outgoings?         # "Debit (£)"
            ) [\s£()]*""",
        regex.IX,
    ),
)
_STARTS_HEADING = regex.compile(r"(?:\(?[a-z]\)|To) \p{L}")  # "b) Receipts", "To note income"
_TYPED_HEADER = regex.compile(  # the end of a header whose cells only spaces separate
    r"""(?x) (?=\p{Lu}) \b(?: (?= (?i: payee | cheque | chq )\b ) \p{Lu} [^\d£]{2,60}? | (?&money) ) \  (?&money)
        (?: \  (?&money) ){0,3}+ (?: \ \(?£\)?(?!\ ?\d) )?
        (?P<purpose> \ (?i: remarks | details | description | purpose | comments | notes ) )? (?= \  | $ )
        (?(DEFINE) (?<money> (?=\p{Lu}) (?i: amount | nett? | vat | gross | total )\b ) )"""
)
_WITH_VAT = regex.compile(r"(?i)\b(?:inc|ex|of)\w*\W*vat\b")
_PENCE = regex.compile(r"\d\.\d\d(?!\d)")


class MoneyCell(NamedTuple):
    """What a cell of a table is, as far as money goes.

    Attributes:
        amount: Its number and unit; None for a text.
        total: Whether its row is a total or a balance.
        payment: Whether it is the amount paid in a row of a list of payments. A row has at most one such cell.
        unscaled: Whether it is a sum of money whose scale is unclear.
    """

    amount: Amount | None
    total: bool = False
    payment: bool = False
    unscaled: bool = False

    @property
    def is_money(self) -> bool:
        """Whether it is a sum of money, even if its scale is unclear."""
        return self.unscaled or (self.amount is not None and self.amount.unit in SCALE)


def column_units(
    headers: Sequence[str], rows: Sequence[Sequence[str]], captions: Sequence[str | None] = ()
) -> list[Unit | None]:
    """Return the unit of the plain numbers in each column.

    Args:
        headers: The header of each column; empty if the table has none.
        rows: The cells.
        captions: The table's title and notes.
    """
    return _MoneyColumns(headers, rows, captions).units


def unclear_scale(headers: Sequence[str], rows: Sequence[Sequence[str]], captions: Sequence[str | None]) -> str | None:
    """Return the text that leaves the scale of a column of money unclear, if there is one: "Cost £00s"."""
    if not any(scales_in(text) for text in (*headers, *captions) if text):
        return None
    return next(iter(_MoneyColumns(headers, rows, captions).unclear.values()), None)


def read_money(
    headers: Sequence[str],
    rows: Sequence[Sequence[str]],
    captions: Sequence[str | None] = (),
    context: Sequence[str | None] = (),
) -> Iterator[list[MoneyCell]]:
    """Classify the cells of a table, row by row.

    Args:
        headers: The header of each column; empty if the table has none.
        rows: The cells.
        captions: The table's title and notes.
        context: Other text that may call it a list of payments, nearest first: the line above it, its item's title.
    """
    grid = _MoneyColumns(headers, rows, captions, context)
    paid_column = grid.paid_column()
    summed_column = paid_column if paid_column is not None else grid.last_money_column()
    subject = grid.subject
    totals = PaymentTotals(may_be_wrong=paid_column is not None and grid.has_labels)
    all_amounts = list(grid.amounts())
    budget_totals = BudgetTotals(rows, all_amounts, lists_firms=_lists_firms(headers)) if paid_column is None else None
    for index, (row, amounts) in enumerate(zip(rows, all_amounts, strict=True)):
        is_last = index == len(rows) - 1
        labels = [text for text, amount in zip(row, amounts, strict=True) if text and amount is None]
        subject = heading_subject(row, *grid.headings) or subject
        summed = amounts[summed_column] if summed_column is not None and summed_column < len(row) else None
        pounds = summed.pounds if summed else None
        total = _is_labelled_total(labels, row[:summed_column]) or (
            pounds is not None and totals.is_total(pounds, labels, amounts, is_last=is_last)
        )
        if budget_totals is not None:
            total = budget_totals.read(index, is_total=total)
        totals.add(pounds, is_total=total)
        paid = subject == "payments" and not total and pounds is not None and not _is_labelled_unpaid(labels)
        yield [
            MoneyCell(amount, total, paid and column == paid_column, (index, column) in grid.unscaled)
            for column, amount in enumerate(amounts)
        ]


def _lists_firms(headers: Sequence[str]) -> bool:
    """Whether the first column names firms, so that a last row "Total Play" may be one of them."""
    return bool(headers) and _FIRM_HEADER.match(headers[0]) is not None


def _is_labelled_unpaid(labels: Sequence[str]) -> bool:
    """Whether a row in a list of payments says that it is none: "Hall income", "On hold"."""
    return is_receipt_label(" ".join(labels)) or any(map(is_unpaid_label, labels))


def _is_labelled_total(labels: Sequence[str], before_amount: Sequence[str]) -> bool:
    labels = [text for text in labels if len(text) <= MAX_LABEL_CHARS]
    leading = [text for text in before_amount if text in labels]  # "Hall hire | 45.00 | total" is a payment
    return any(map(is_total_label, leading or labels)) or is_balance_row(labels)


def is_row_of_units(cells: Sequence[str]) -> bool:
    """Whether the cells after a row's label only name units: "£000", "£000", "%", "No."."""
    others = [text for text in cells[1:] if text and text != "%" and not names_unit(text)]
    if len(others) == len(list(filter(None, cells[1:]))):
        return False
    return all(" " not in text and counts_or_measures(text) for text in others)


def is_identifier_header(header: str) -> bool:
    """Whether a header is that of references or counts: "Cheque", "No."."""
    return _IDENTIFIER_HEADER.search(header) is not None


def counts_or_measures(header: str) -> bool:
    """Whether a header is that of references, counts or measurements: "Cheque", "FTE", "Height"."""
    if is_identifier_header(header):
        return True
    return _MEASURE_HEADER.search(header) is not None and not MENTIONS_MONEY.search(header)


def is_balance_row(cells: Sequence[str]) -> bool:
    """Whether a row is a balance. In one with many details, "Current account" is only where the money came from."""
    words = [cell for cell in cells if any(map(str.isalpha, cell))]
    return len(words) <= MAX_BALANCE_CELLS and any(map(is_balance_label, words))


def heading_subject(row: Sequence[str], *above: str | None) -> Subject | None:
    """The subject of the rows below, if a row is a heading such as "Receipts"; `above` are the table's own headings."""
    if not row or not row[0]:
        return None
    text, *others = filter(None, row)
    if _STARTS_HEADING.match(text) and not any(map(read_amount, others)):  # columns may cut a heading
        text = " ".join((text, *others))
    elif not all(names_money(cell) and not has_money(cell) and not subject_of(cell) for cell in others):  # "£", "Net"
        return None
    is_heading = len(text.split()) <= MAX_HEADING_WORDS or introduces_list(text)
    return subject_under(text, *above) if is_heading and not is_total_label(text) else None


def names_payees(headers: Sequence[str]) -> bool:
    """Whether a table has a column for the payee, the cheque or the invoice."""
    return any(map(_PAYEE_HEADER.search, headers))


def names_money(cell: str) -> bool:
    """Whether a cell is a usual header of a column of money."""
    return bool(_MONEY_HEADER.match(cell) or _TOTAL_HEADER.fullmatch(cell) or unit_of(cell))


def _names_case(header: str) -> bool:
    return any(map(str.isalnum, header)) and not has_money(header)


def split_header(line: str) -> tuple[str, str]:
    """Split a line after a header that has no tabs: "Payee Details Net VAT Total". It is empty if there is none."""
    may_have_header = "\t" not in line and contains_any(line.lower(), ("amount", "net", "vat", "gross", "total"))
    match = _TYPED_HEADER.search(line, 0, MAX_HEADER_CHARS) if may_have_header else None
    if match is None or match[0].count(" ") < 2:
        return "", line
    header = line[: match.end()]
    rest = line[match.end() :].strip()
    is_header = (
        not has_money(header) and not has_finite_verb(header) and (not rest or (rest[0].isalnum() and has_money(rest)))
    )
    return (header, rest) if is_header and read_amount(rest) is None else ("", line)


def split_before_header(line: str) -> list[str]:
    """Split a line where a list with such a header runs on from a sentence."""
    match = _TYPED_HEADER.search(line) if "\t" not in line and has_money(line) else None
    if match is None or split_header(line)[0]:
        return [line]
    starts = (line.rfind(". ", 0, match.start()) + 2, match.start())
    start = next((at for at in starts if at > 1 and split_header(line[at:])[0]), None)
    return [line[:start].rstrip(), line[start:]] if start else [line]


def ends_with_purpose(header: str) -> bool:
    """Whether such a header has a column of words after its amounts."""
    match = _TYPED_HEADER.search(header)
    return bool(match and match["purpose"])


def are_payment_headers(cells: Sequence[str]) -> bool:
    """Whether the cells of a line are the headers of a list of payments: one for the payee, another for the amount."""
    amounts = [cell for cell in cells if names_money(cell)]
    return bool(amounts) and names_payees([cell for cell in cells if cell not in amounts])


def _headings_that_count(
    headers: Sequence[str], rows: Sequence[Sequence[str]], headings: Sequence[str | None]
) -> Sequence[str | None]:
    """The headings that may make "Payments" a part of a budget. None can if the table has payees or cheques."""
    if names_payees(headers) or any(map(_FIRM_HEADER.match, headers)):
        return ()
    return () if rows and says_how_paid("\t".join(rows[0])) else headings


def _subject(
    headers: Sequence[str], rows: Sequence[Sequence[str]], captions: Sequence[str | None], context: Sequence[str | None]
) -> Subject | None:
    """What a table lists, according to its headers and the nearest text that says so."""
    is_cash_book = all(any(map(pattern.fullmatch, headers)) for pattern in _CASH_BOOK_HEADERS)
    if is_cash_book or _has_column_of_payments(headers, rows):
        return "payments"
    if _compares_amounts(headers, (*captions, *context[:1])):
        return "other"
    above = _headings_that_count(headers, rows, context)
    if own := next(filter(None, (subject_under(caption, *above) for caption in captions)), None):
        return own
    around = next(filter(subject_of, context), None)
    return "payments" if names_payees(headers) and may_head_payees(around) else subject_of(around)


def _has_column_of_payments(headers: Sequence[str], rows: Sequence[Sequence[str]]) -> bool:
    """Whether a column headed "Payment" has amounts, or is beside them. Otherwise it may say how customers pay."""
    for column, header in enumerate(headers):
        if header.casefold().rstrip("s £()") == "payment":
            if any(read_amount(row[column]) for row in rows if column < len(row)):
                return True
            has_amounts = any(has_money(text) for row in rows for text in row)
            return has_amounts or any(names_money(other) for other in headers if other != header)
    return False


def _compares_amounts(headers: Sequence[str], above: Sequence[str | None] = ()) -> bool:
    """Whether a table sets years, forecasts or averages side by side, and has no payees."""
    years = {found[0] for header in headers if (found := _YEAR.search(header))}
    is_statistic = any(_STATISTIC.search(text) for text in above if text)
    return (len(years) > 1 or is_statistic or any(map(_COMPARING_HEADER.search, headers))) and not names_payees(headers)


def may_list_payments(
    headers: Sequence[str], rows: Sequence[Sequence[str]], captions: Sequence[str | None], context: Sequence[str | None]
) -> bool:
    """A quick test, which each table passes in which `read_money` finds a payment."""
    if _subject(headers, rows, captions, context) == "payments":
        return True
    return _has_payments_heading(rows, *_headings_that_count(headers, rows, (*captions, *context)))


def is_budget_with_expenditure(headers: Sequence[str], rows: Sequence[Sequence[str]], title: str | None) -> bool:
    """Whether a table is a budget in which only a row such as "Expenditure" suggests payments."""
    if subject_of(title) == "payments" or not _has_payments_heading(rows):
        return False
    return _MoneyColumns(headers, rows, (title,)).is_budget()


def _has_payments_heading(rows: Sequence[Sequence[str]], *above: str | None) -> bool:
    return any(may_mention_payments(" ".join(row)) and heading_subject(row, *above) == "payments" for row in rows)


def _are_in_sequence(numbers: Sequence[str]) -> bool:
    """Whether most numbers are just above the one before, as those of cheques are: 412, 413, 415."""
    values = [amount.number for amount in map(read_amount, numbers) if amount]
    steps = [after - before for before, after in pairwise(values)]
    return 2 * sum(0 < step <= MAX_CHEQUE_STEP for step in steps) > len(steps)


class _MoneyColumns:
    """The columns of a table, and the unit of each.

    The nearest statement of a unit wins: the cell, its row's label, a row of units, the header, the corner cell, and
    then the caption. `unclear` has, by column, the text that leaves its scale unclear.
    """

    def __init__(
        self,
        headers: Sequence[str],
        rows: Sequence[Sequence[str]],
        captions: Sequence[str | None],
        context: Sequence[str | None] = (),
    ) -> None:
        width = max([len(headers), *map(len, rows)])
        self._headers = [*headers, *[""] * (width - len(headers))]
        self._numbers = [
            [row[column] for row in rows if column < len(row) and read_amount(row[column])] for column in range(width)
        ]
        self._rows = rows
        self._captions = captions
        self._context = context
        above = captions if any(captions) else context[:1]
        self._texts_above = list(filter(None, (*above, *headers[:1])))
        corner = headers[:1] if headers and not self._numbers[0] else ()
        nearest_first = sorted(filter(None, captions), key=lambda text: not names_unit(text))
        self._table_texts = [*corner, *filter(_WHOLE_TABLE.match, headers), *nearest_first]
        self.unclear: dict[int, str] = {}
        self.unscaled: set[tuple[int, int]] = set()
        self.has_labels = any(text and not read_amount(text) for row in rows[:1] for text in row)
        self.subject = _subject(headers, rows, captions, context)
        self.headings = _headings_that_count(headers, rows, (*captions, *context))
        is_headed_payments = self.subject == "payments" or _has_payments_heading(rows, *self.headings)
        self._payments = is_headed_payments and not self.is_budget()
        self._of_unknown_scale: set[int] = set()
        self.units = [self._unit(column) for column in range(width)]
        if not self._payments:
            self._read_unsigned_columns()
        if self._payments and self.last_money_column() is None and not any(map(self._is_foreign, range(width))):
            whole_pounds = self._column_of_whole_pounds()
            if whole_pounds is not None:
                self.units[whole_pounds] = "£"

    def _read_unsigned_columns(self) -> None:
        """Decide the columns that have no unit in their own header, from the table as a whole."""
        for column, (header, numbers) in enumerate(zip(self._headers, self._numbers, strict=True)):
            if not numbers or unit_of(header) or column in self.unclear:
                continue
            if self.units[column] in SCALE:
                if self.units[column] != "£" and may_count_things(self._headers, column, numbers):
                    self.units[column] = None
                    self._of_unknown_scale.add(column)
            elif not (self._statement(column) or self._is_identifier(column) or self._is_foreign(column)):
                self.units[column] = self._unsigned_unit(column)
                if not self.units[column] and is_money_of_unknown_scale("\n".join(self._texts_above), header, numbers):
                    self._of_unknown_scale.add(column)

    def _unsigned_unit(self, column: int) -> Unit | None:
        """The unit of a column for which no text states one."""
        header, numbers = self._headers[column], self._numbers[column]
        if _IN_MILLIONS.search(header) and any(map(MENTIONS_MONEY.search, (header, *self._texts_above))):
            return "£m"
        if _FINANCIAL_YEAR.fullmatch(header):  # the unit may be printed over some of the years only
            units = {unit_of(other) for other in self._headers if _FINANCIAL_YEAR.search(other)} - {None}
            if len(units) == 1 and units <= SCALE.keys():
                return units.pop()
        if any(map(scales_in, self._headers)) or any(map(has_own_scale, numbers)):
            return None
        follows_sign = any("£" in row[max(column - 1, 0) : column] for row in self._rows)
        if follows_sign or "£" in numbers[0]:
            return "£"
        is_signed_once = any("£" in text and has_pence(text) for text in numbers)
        return "£" if is_column_of_charges(header, numbers) and (is_signed_once or self._is_schedule) else None

    @cached_property
    def _is_schedule(self) -> bool:
        return is_schedule_of_charges(self._texts_above, self._headers, self._rows)

    @cached_property
    def _signed_columns(self) -> list[int]:
        """The columns that only their cells mark as money, where all but one of several have a pound sign."""
        counts = ((at, sum("£" in text for text in numbers), len(numbers)) for at, numbers in enumerate(self._numbers))
        return [at for at, signed, total in counts if signed == total - 1 > 1 and not names_money(self._headers[at])]

    def is_budget(self) -> bool:
        """Whether the columns are those of a budget or of accounts, which outranks a heading such as "Expenditure".

        Their figures are plans, are compared or are in thousands, and no column describes a single transaction.
        """
        headers = self._headers
        if not any(headers):  # a plain header above a heading is among the rows
            top = takewhile(lambda row: not any(map(read_amount, row)), self._rows)
            headers = [" ".join(texts).strip() for texts in zip_longest(*top, fillvalue="")]
        if names_payees(headers):
            return False
        if any(_TRANSACTION_HEADER.match(header) and not self._heads_budget(header) for header in headers):
            return False
        headers = [header for header, numbers in zip(headers, self._numbers, strict=False) if numbers]
        if self.subject == "payments" and not any(map(is_expenditure_heading, self._captions)):
            headers = [header for header in headers if not _ACTUAL_HEADER.fullmatch(header)]  # alone, it is no plan
        return _compares_amounts(headers) or any(map(self._heads_budget, headers))

    def _heads_budget(self, header: str) -> bool:
        """Whether a header is that of a budget column: "Estimate", "£'000", or "2024/25" unless over payments."""
        if self.subject != "payments" and _FINANCIAL_YEAR.search(header):
            return True
        return bool(_BUDGET_HEADER.search(header) or scales_in(header))

    def amounts(self) -> Iterator[list[Amount | None]]:
        """Yield the amounts of each row, and note in `unscaled` the sums whose scale is unclear."""
        units = self.units
        for index, row in enumerate(self._rows):
            if not self._payments and is_row_of_units(row):
                units = [unit_of(text) if text else unit for text, unit in zip_longest(row, units)]
                yield [None] * len(row)
                continue
            own_units = {} if self._payments else self._own_units(row, units)
            amounts = []
            for column, text in enumerate(row):
                own = own_units.get(column)
                amount = read_amount(text, own.unit if own else units[column])
                is_unclear = column in self.unclear and amount is not None
                if amount and is_unclear and amount.unit == "£":
                    amount = Amount(amount.number)
                is_money = own.is_money if own else is_unclear or column in self._of_unknown_scale
                if amount and amount.unit is None and is_money:
                    self.unscaled.add((index, column))
                amounts.append(amount)
            yield amounts

    def _own_units(self, row: Sequence[str], units: Sequence[Unit | None]) -> dict[int, OwnUnit]:
        """By column, the units of the figures of a row that are not in that of their column."""
        labels = labels_of(row)
        if stated := stated_unit(labels, row):
            return {at: stated for at, unit in enumerate(units) if unit != "%" and not self._is_identifier(at)}
        label = " ".join(filter(None, labels))
        signed = self._signed_columns
        if signed and label and not is_total_label(label) and lacks_signs_of_others(row, signed, self._usual_places):
            return dict.fromkeys(signed, OwnUnit(None))
        scaled = (at for at, text in enumerate(row) if units[at] in SCALE and units[at] != "£" and read_amount(text))
        found = {at: unit_among_scaled(row[at], label, units[at], self._usual_places[at]) for at in scaled}
        return {at: own for at, own in found.items() if own}

    @cached_property
    def _usual_places(self) -> list[int]:
        """The number of decimals that most figures of each column have. A nought is often typed without them."""
        figures = ([text for text in numbers if text.strip("0") and "%" not in text] for numbers in self._numbers)
        return [mode(map(decimal_places, texts)) if texts else 0 for texts in figures]

    def _column_of_whole_pounds(self) -> int | None:
        """The plain numbers that are the amounts of a list of payments, unless its rows have amounts in their text."""
        if 2 * sum(any(map(has_money, row)) for row in self._rows) > len(self._rows):
            return None
        for column, numbers in reversed(list(enumerate(self._numbers))):
            if numbers and not self._is_identifier(column) and not _are_in_sequence(numbers):
                has_later_amount = any(has_money(text) for row in self._rows for text in row[column + 1 :])
                return None if has_later_amount or self._statement(column) else column
        return None

    def last_money_column(self) -> int | None:
        return next(reversed(self._money_columns()), None)

    def paid_column(self) -> int | None:
        """In a list of payments, the column with the amount paid: the gross amount if it also has net and VAT."""
        headers = self._headers
        columns = [
            column
            for column in self._money_columns()
            if not _NOT_PAID_HEADER.search(_WITH_VAT.sub("", headers[column]))
        ]
        if not self._payments or not columns:
            return None
        named = (column for pattern in _PAID_HEADERS for column in reversed(columns) if pattern.search(headers[column]))
        # Columns that each have a header of their own, such as a year or a place, compare amounts.
        compares = (
            len(columns) > 1 and not names_payees(headers) and all(_names_case(headers[column]) for column in columns)
        )
        return next(named, None if compares else max(reversed(columns), key=self._size))

    def _size(self, column: int) -> tuple[int, float]:
        """How many numbers a column has, and how large they are."""
        amounts = filter(None, map(read_amount, self._numbers[column]))
        return len(self._numbers[column]), sum(abs(amount.number) for amount in amounts)

    def _money_columns(self) -> list[int]:
        return [column for column, unit in enumerate(self.units) if unit in SCALE and self._numbers[column]]

    def _unit(self, column: int) -> Unit | None:
        header = self._headers[column]
        statement = self._statement(column)
        stated = unit_of(statement)
        if statement != header or not stated:
            if _PRICE_HEADER.search(header) and (stated == "£" or self._payments):
                return "£"
            if self._is_identifier(column) or _OTHER_CURRENCY.search(statement) or self._is_foreign(column):
                return None
            if self._is_money(column):
                stated = stated if stated in SCALE else "£"
            elif self._payments:  # whole numbers under no header are cheque or invoice numbers
                return None
        if stated in SCALE or (stated is None and "£" in statement):
            return self._scale(column, statement)
        return stated

    def _statement(self, column: int) -> str:
        """The nearest text that gives a column a unit or a scale; empty if none does."""
        texts = (self._headers[column], *self._table_texts)
        return next((text for text in texts if unit_of(text) or scales_in(text) or _OTHER_CURRENCY.search(text)), "")

    def _scale(self, column: int, statement: str) -> Unit | None:
        """The unit of a column of money; None if a text names an unknown scale, or several."""
        # A scale without a pound sign, "(in thousands)", also multiplies a column that is headed "£".
        texts = [statement, *(text for text in self._table_texts if not unit_of(text))]
        if not self._headers[column]:  # its own may have run into another header: "(£000) (£m)"
            texts = [*(header for header in self._headers if len(scales_in(header)) > 1), *texts]
        sign = next(filter(scales_in, texts), "")
        scales = set(scales_in(sign))
        if not statement and not self._has_pound_signs(column) and not self._has_scaled_figures(column):
            beside = [header for header in self._headers if "£" in header and scales_in(header)]
            if beside:  # a total has the scale of what it adds up, but a price beside thousands may have either
                sign = beside[0]
                scales = set(map(unit_of, beside)) if _TOTAL_HEADER.fullmatch(self._headers[column]) else {None}
        if len(scales) > 1 or None in scales or any(self._is_too_large(column, scale) for scale in scales):
            if self._numbers[column]:
                self.unclear[column] = sign
            return None
        return scales.pop() if scales else "£"

    def _is_too_large(self, column: int, scale: Unit | None) -> bool:
        """Whether a scale would make half the figures larger than any council has: "£1,200,000" under "£m"."""
        if scale == "£bn":  # national figures
            return False
        numbers = self._numbers[column]
        plausible = 0
        for text in numbers:
            amount = read_amount(text, scale)
            if not amount or abs(amount.pounds or 0) < MAX_COUNCIL_POUNDS:
                plausible += 1
            if 2 * plausible > len(numbers):
                return False
        return bool(numbers)

    def _is_foreign(self, column: int) -> bool:
        """Whether a column is in another currency, whose sign may be on its first figure only."""
        if self.subject == "payments":  # one invoice may be in dollars
            return False
        first = next((row[column] for row in self._rows if column < len(row) and row[column]), "")
        return first.startswith(("$", "€"))

    def _is_money(self, column: int) -> bool:
        """Whether the header or the cells of a column show that it is money, although the header has no pound sign."""
        header = without_scale(self._headers[column])
        if _MONEY_HEADER.match(header):
            return not self._is_topic(column)
        if _TOTAL_HEADER.fullmatch(header) and not self._counts_things(column):
            return True
        if self._payments:
            return self._looks_like_money(column)
        if self._has_pound_signs(column):
            return True
        has_scaled_figures = self._has_scaled_figures(column)
        if has_scaled_figures and any("£" in text for text in self._numbers[column]):  # "£2m", and "1.2m" below it
            return True
        is_scaled = has_scaled_figures or scales_in(self._statement(column))
        return bool(is_scaled) and any(map(MENTIONS_MONEY.search, (header, *self._table_texts)))

    def _has_scaled_figures(self, column: int) -> bool:
        return bool(self._numbers[column]) and all(map(has_own_scale, self._numbers[column]))

    def _is_identifier(self, column: int) -> bool:
        """Whether a column holds cheque numbers, counts or the like. Pound signs outrank a misplaced header."""
        if column == 0 and self._has_row_numbers:
            return True
        header = self._headers[column]
        return (counts_or_measures(header) or self._counts_staff(header)) and not self._has_pound_signs(column)

    def _counts_staff(self, header: str) -> bool:
        """Whether a column counts people. "Staff" does beside "Budget", but beside "Premises" it is what they cost."""
        return _STAFF_HEADER.fullmatch(header) is not None and not any(map(_KIND_OF_COST.search, self._headers))

    @cached_property
    def _has_row_numbers(self) -> bool:
        """Whether the first column numbers the rows, "2.9" and "2.10" before their names, or names them: "Bedrooms"."""
        first, *others = self._numbers
        if len(first) < 2 or not any(others) or self._payments or names_money(self._headers[0]):
            return False
        if others[0] and not (self._headers[0] and all(map(str.isdecimal, first))):
            return False
        if _NAMES_YEAR.search(self._headers[0]) or not all(map(_ROW_NUMBER.fullmatch, first)):
            return False
        numbers = [[parse_int(part) or 0 for part in text.split(".")] for text in first]
        return all(before < after for before, after in pairwise(numbers))

    def _has_pound_signs(self, column: int) -> bool:
        return 2 * sum("£" in text for text in self._numbers[column]) > len(self._numbers[column])

    def _looks_like_money(self, column: int) -> bool:
        return any("£" in text or _PENCE.search(text) for text in self._numbers[column])

    def _counts_things(self, total_column: int) -> bool:
        """Whether a column headed "Total" adds up counts, such as homes by ward and size."""
        if self._payments or self._looks_like_money(total_column) or any(map(_MONEY_HEADER.match, self._headers)):
            return False
        if any(_COUNTS.search(text) for text in (*self._captions, *self._headers) if text):
            return True
        return self._is_beside_counts(total_column, MIN_COUNT_COLUMNS) or not self._mentions_money(total_column)

    def _is_topic(self, column: int) -> bool:
        """Whether a header such as "Income" is the only sign of money among many columns of whole numbers."""
        if self._payments or self._looks_like_money(column) or not self._is_beside_counts(column, MIN_TOPIC_COLUMNS):
            return False
        return not self._mentions_money(column)

    def _is_beside_counts(self, own: int, least: int) -> bool:
        others = [column for column, numbers in enumerate(self._numbers) if numbers and column != own]
        counts = [column for column in others if not self._is_identifier(column) and not unit_of(self._headers[column])]
        return len(counts) >= least and not any(map(self._looks_like_money, counts))

    def _mentions_money(self, column: int) -> bool:
        """Whether any text in or above the table does, other than the header of a column."""
        headers = self._headers[:column] + self._headers[column + 1 :]
        cells = (text for row in self._rows for text in row)
        texts = filter(None, (*self._captions, *self._context, *headers, *cells))
        return any(map(mentions_money, texts)) or any(map(names_money, headers))
