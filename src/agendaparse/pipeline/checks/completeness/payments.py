"""Checks that the payments in tables are all the payments that are printed.

Every amount under a heading about payments must be accounted for: as a payment, a part or a total of payments, or by
words that make it something else, such as a receipt, a balance or a sum that was refused.
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from itertools import chain, islice
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import WEEKDAYS
from agendaparse.grammar.numbers.amounts import read_amount
from agendaparse.grammar.sentences import has_finite_verb, sentences
from agendaparse.grammar.tables.amounts_paid import PrintedPayment, amounts_paid
from agendaparse.grammar.tables.money_columns import (
    MoneyCell,
    are_payment_headers,
    heading_subject,
    is_budget_with_expenditure,
    may_list_payments,
    read_money,
    split_before_header,
    split_header,
)
from agendaparse.grammar.tables.payments import (
    PENNY,
    MoneyEntry,
    Subject,
    after_other_sum,
    continues_other_sum,
    has_money,
    introduces_list,
    is_about_finance,
    is_balance_label,
    is_receipt_label,
    is_sum_of_last,
    is_unpaid_label,
    looks_like_payment,
    may_introduce_payments,
    money_in,
    pounds_of,
    read_entries,
    rules_out_payments,
    says_how_paid,
    sentence_on_money,
    split_heading,
    subject_of,
    subject_under,
    suggests_other_amounts,
)
from agendaparse.models import Diagnostic, MinuteItem, Minutes, Section, SectionBlock, Table
from agendaparse.models.minute_links import in_item
from agendaparse.pipeline.checks.completeness.findings import quoted
from agendaparse.pipeline.checks.completeness.printed import Blocks
from agendaparse.pipeline.checks.minute_finder import MinuteFinder
from agendaparse.utils.grouping import group_consecutive, join_consecutive

MAX_HEADING_WORDS = 10
MAX_BLOCKS_TO_AMOUNT = 10  # from a heading; each cell of a header may be a block
MAX_WORDS_WITHOUT_AMOUNT = 30  # after which a heading about payments no longer applies

_PAYING = regex.compile(r"(?i)\b(?:pay|paid|payments?|cheques?|invoices?|bills?)\b")
# "agreed to pay", "payment of £40 to", "was paid", but not "will be paid", "could also be paid" or "was paid in".
_ORDERS_PAYMENT = regex.compile(
    r"""(?ix) \b(?: (?: agreed | resolved ) \ to\ pay | payment\ of\ £\S+\ to
                 | (?<! will\  | (?: might | could ) \ (?: \w+\  )? ) (?: be | was | were ) \ paid (?! \ in ) )\b"""
)
_SETTLES = regex.compile(  # a sentence that approves, requests or records a payment, unlike a remark on money
    r"""(?ix) \b(?: resolv | agree | approv | authori[sz] | ratif | propos | sign(?:ed|ing)?\b | invoice | cheque
                 | (?: be | was | were | been ) \ (?: \w+\  )? (?: paid | made | settled )\b | (?: for | to )\ pay
                 | (?: council | pc | clerk | treasurer | chair\w* | s?he | we ) \ (?: \w+\  ){0,2} paid\b
                 | (?: bill | payment ) \ (?: of | for | from | to )\b | paid \ (?: to | by | on | £ )
                 | ^paid | paid \W* $ )"""
)
_REMARK = regex.compile(  # words that make an amount a guess, an aim or the state of a fund
    r"""(?ix) \b(?: would | could | might | (?-i:may) | likely | expect\w* | hop(?:e[sd]?|ing) | aims? | needs?
                  | target | short(?:fall)? | appeal | funds? | funding | (?:fund)?rais(?:e[sd]?|ing) | collected
                  | worth | available | remain(?:s|ed|ing)? | sav(?:e[sd]?|ings?) | lost | won | stolen
                  | ris(?:e[sn]?|ing) | rose | fallen | fell | increased? | (?:gone|going|went)\ up )\b
    | \b(?: about | around | some | nearly | almost | over | under | than | up\ to | at\ least | now | still
          | (?:stands?|stood|put)\ at | reached | holds? | has | have | made | took | brought\ in ) \ £"""
)
_SPENDING = regex.compile(  # words that may record a payment, although they do not say "pay"
    r"""(?ix) \b(?: bought | buy | purchas | ordered | spen[dt] | reimburs | refund | repa[iy]d?\b | claim | owe[ds]\b
                  | due\b(?!\ to\ (?:the|an?)\b) | outstanding | debit | transfer | renew | charged | sent | settled
                  | donat | contribut | award | granted | gave | give | gift | grant\ of
                  | (?:will|would|to)\ (?:receive|get|have\ £|go\ to) | salar | wage | expenses | subscription
                  | cost\ of\ £ | (?<! (?:ould|ill|ay|ight|to)\  ) cost\ £ )
    | \bfor\ £ | \d\.\d\d\b  # a remark rounds its amount"""
)
# "Hirers are asked to pay", "paid to the Parish Council", but not "the Clerk was asked to pay" or
# "pay the council tax".
_OTHERS_PAY = regex.compile(
    r"""(?ix) (?<! \b(?: clerk | council | treasurer | rfo ) \ (?: \w+\  ){0,3} )
              \b(?: asked | required | expected | they\ have\ agreed ) \ to\ pay\b
    | \b(?: paid | pay ) \ (?: to\  )? the\ (?: parish\  | town\  | community\  )? council\b (?! ['’] | \ tax )"""
)
_NO_PAYMENT = regex.compile(  # an amount that the words beside it make a result, a limit, a change or a price
    r"""(?ix) \b(?: (?: loss | profit | surplus | deficit | saving | discrepancy | increase | limit | price ) \ of
                  | (?: payments | invoices | cheques ) \ (?: up\ to | over | above | under | below )
                  | (?: value | insure ) d? \ (?: \w+\  ){0,4} at
                  | by (?: \ (?: almost | nearly | about | over ) )?
                  | generated | (?<! \bbe\  ) raised | been\ given | approximately ) \ £\ ?[\d,.]++
    | £\ ?[\d,.]++ \ (?: per | annually )\b"""
)
_TIMES = regex.compile(  # "Friday 7 June 10.00 12.30"
    rf"(?i)\b(?:{regex.any_of(WEEKDAYS)}),? \d[^£\t.]{{0,40}}?(?:\W{{1,3}}[012]?\d\.[0-5][05]\b)+"
)
_ITEM_NUMBER = regex.compile(r"\d[\d/]*\.?")
# Money that is not a payment: "bank balance", "receipt of a grant", "spent last year", "£12 per hour". But not
# "bank charges", "receipt of an invoice" or "last year's audit".
_OTHER_MONEY = regex.compile(
    r"""(?ix) \b(?: balances? | (?: bank | account | a/c )\b (?! \ (?: charge | fee | transfer ) ) | reserves | precept
                  | budget | quot(?:e|ation) | estimate | reclaim | refused | declined | deferred | withheld
                  | receipt\ of\ (?! .{0,30} (?: invoice | bill ) ) | banked | credited
                  | (?: last | previous )\ (?: financial\  )? year\b (?! ['’] ) | to\ date | so\ far
                  | promised | pledged | council\ tax\ support
                  | (?: per | an? )\ (?: hour | annum | year | month ) | (?-i: p\.?a )\b )"""
)
_LISTED_AMOUNT = regex.compile(r"^£|\d\.\d\d\W*$|£ ?[\d,.]{1,15}(?:\W*$|\t| [-–(])|\t[\d,]{1,9}\.\d\d\t")
_PART = regex.compile(r"(?i)\([^()]{0,200}\)|\b(?:includ\w+|incl?|of which)\b[^;\t]{0,30}")


class _Candidate(NamedTuple):
    """A text with amounts to account for. One that is not in a list may repeat a payment."""

    block: SectionBlock
    text: str
    is_listed: bool = True


def check_payments(minutes: Minutes, blocks: Blocks) -> Iterator[Diagnostic]:
    """Report totals that differ from their rows, and amounts that appear to be payments but are in no list."""
    tables = [(table, item.title) for item in minutes.items for table in item.tables]
    return _check_paper(tables, blocks, {item.title for item in minutes.items}, minutes.items)


def check_payment_tables(paper: Section) -> Iterator[Diagnostic]:
    """Check a paper other than minutes in the same way, if it has a table of payments."""
    tables = []
    for above, block in zip((None, *paper.blocks), paper.blocks, strict=False):
        if block.table is not None and _has_amounts(block.table):
            lead_in = above.text.rpartition(". ")[2] if above else ""
            tables.append((block.table, lead_in if subject_of(lead_in) else paper.title))
    if any(_has_payments(table, title) for table, title in tables):
        yield from _check_paper(tables, paper.blocks, {block.text for block in paper.blocks if block.kind == "heading"})


def _has_amounts(table: Table) -> bool:
    return any(has_money(cell) for row in table.rows for cell in row if "£" in cell or "." in cell)


def _has_payments(table: Table, title: str | None) -> bool:
    if not may_list_payments(table.columns, table.rows, (table.title, table.notes), (title,)):
        return False
    return any(cell.payment for row in _money(table, title) for cell in row)


def _check_paper(
    tables: Sequence[tuple[Table, str | None]],
    blocks: Blocks,
    titles: set[str | None],
    items: Sequence[MinuteItem] = (),
) -> Iterator[Diagnostic]:
    yield from _check_totals(tables, MinuteFinder(items, blocks))
    if not any(block.table is not None or has_money(block.text) for block in blocks):
        return
    blocks = join_consecutive(blocks, lambda above, block: continues_other_sum([above.text], block.text), _join)
    listed = list(_under_payment_headings(blocks, titles))
    seen = {id(candidate.block) for candidate in listed}
    listed += [_Candidate(block, row) for block, row in _like_payments(blocks, titles) if id(block) not in seen]
    if listed:
        yield from _check_unclaimed(listed, tables, MinuteFinder(items, blocks))


def _join(above: SectionBlock, below: SectionBlock) -> SectionBlock:
    return above.model_copy(update={"text": f"{above.text} {below.text}"})


def _check_totals(tables: Iterable[tuple[Table, str | None]], finder: MinuteFinder) -> Iterator[Diagnostic]:
    """Compare each total in a list of payments with the payments above it, which may start in an earlier table.

    Args:
        tables: The tables of a paper, each with the title of its item or report.
        finder: Finds the minute of a table.
    """
    paid: list[float] = []
    for table, title in tables:
        if not _has_amounts(table):
            continue
        money = list(_money(table, title))
        heading = table.title or title
        if found := list(_check_table_totals(table, money, heading, paid)):
            yield from in_item(finder.index_of_table(table), found)


def _check_table_totals(
    table: Table, money: Sequence[Sequence[MoneyCell]], heading: str | None, paid: list[float]
) -> Iterator[Diagnostic]:
    """Check the totals of one table, and add its payments to `paid`, which has those of the tables before it."""
    first = start = len(paid)
    with_vat = _with_vat(table, money)
    for row, cells in zip(table.rows, money, strict=True):
        paid += [cell.amount.number for cell in cells if cell.payment and cell.amount]
        totals = [cell.amount.number for cell in cells if cell.total and cell.amount and cell.amount.unit]
        if totals and _is_wrong_total(row, totals, paid, start, with_vat[start - first : len(paid) - first]):
            name = quoted(heading or "a table")
            found = sum(paid[start:])
            message = f"The payments in {name} add up to £{found:,.2f}, but the printed total is £{max(totals):,.2f}."
            counts = {"rows": len(paid) - start}
            yield Diagnostic(code="payments-total-mismatch", message=message, where=table.where, counts=counts)
        subject = heading_subject(row)
        if subject == "payments" and len(paid) == start:
            heading = row[0]
        if totals or subject not in (None, "payments"):
            start = len(paid)


def _is_wrong_total(
    row: Sequence[str], totals: Sequence[float], paid: Sequence[float], start: int, with_vat: Sequence[float | None]
) -> bool:
    """Whether a row totals the payments from `start`, but has neither their sum nor that of any last payments."""
    if len(paid) == start or any(is_balance_label(cell) or subject_of(cell) == "receipts" for cell in row):
        return False
    sums = sum(paid[start:]), sum(filter(None, with_vat))
    return not any(abs(total - found) < PENNY or is_sum_of_last(total, paid) for total in totals for found in sums)


def _money(table: Table, title: str | None) -> Iterator[list[MoneyCell]]:
    return read_money(table.columns, table.rows, (table.title, table.notes), (title,))


def _with_vat(table: Table, money: Sequence[Sequence[MoneyCell]]) -> list[float | None]:
    """The amount paid in each row of payments, as the table `payments` has it."""
    printed = [
        PrintedPayment(row, column, cell.amount.number)
        for row, cells in zip(table.rows, money, strict=True)
        for column, cell in enumerate(cells)
        if cell.payment and cell.amount
    ]
    return amounts_paid(table.columns, printed)


def _under_payment_headings(blocks: Blocks, titles: set[str | None]) -> Iterator[_Candidate]:
    """Yield each sentence, line or row whose amounts must be accounted for."""
    openings = tuple(filter(None, titles))
    for item in group_consecutive(blocks, lambda _, block: block.text not in titles):
        if relevant := _up_to_last_amount(item):
            scope = _Scope(item[0].text)
            for block in relevant:
                if block is not item[0] and _starts_item(block, openings):
                    scope.start_item(max(filter(block.text.startswith, openings), key=len))
                scope.start_block(block)
                if not scope.is_payments and _is_budget(block.table):
                    continue
                for text, is_row in _texts(block):
                    if scope.covers(text, is_row=is_row):
                        yield _Candidate(block, text, is_row and (scope.is_payments or block.table is not None))


def _is_budget(table: Table | None) -> bool:
    return table is not None and is_budget_with_expenditure(table.columns, table.rows, table.title)


def _up_to_last_amount(blocks: Blocks) -> Blocks:
    """The blocks up to the last that is a table or has an amount."""
    for index in reversed(range(len(blocks))):
        if blocks[index].table is not None or has_money(blocks[index].text):
            return blocks[: index + 1]
    return []


def _starts_item(block: SectionBlock, titles: tuple[str, ...]) -> bool:
    """Whether a paragraph has the number and title of an item: "7. Paths – …". A part, "7.1" or "a)", does not."""
    return block.text.startswith(titles) and _ITEM_NUMBER.fullmatch(block.label or "") is not None


class _Scope:
    """Follows the headings within one item, to tell which of its amounts may be payments."""

    def __init__(self, title: str) -> None:
        self._title = title
        self._subject: Subject | None = None  # according to the nearest heading
        self._has_rows = False  # whether amounts have followed that heading
        self._is_in_cells = False  # whether the last amount stood alone, so that a short text is the next cell
        self._distance = 0  # in words without an amount, from that heading or from its last amount
        self._is_finance = is_about_finance(title) or subject_of(title) == "payments"
        self._has_payments = False  # whether any heading so far was about payments

    @property
    def is_payments(self) -> bool:
        """Whether the nearest heading is about payments."""
        return self._subject == "payments"

    def start_item(self, title: str) -> None:
        """A title that runs into its text ends any list. The item may still be a part of the finance before it."""
        self._title = title
        self._has_payments = False
        self._set_subject(None)

    def start_block(self, block: SectionBlock) -> None:
        """A numbered paragraph ends a list, and a header of payees starts one."""
        is_numbered = any(map(str.isalnum, block.label or "")) and any(map(str.isalpha, block.text))
        if is_numbered and not has_money(block.text):
            self._leave_heading()
        if block.table is not None and self._subject is None and are_payment_headers(block.table.columns):
            self._set_subject("payments")

    def covers(self, text: str, *, is_row: bool) -> bool:
        """Read the next text, and return whether it has amounts that may be payments."""
        was_payments = self.is_payments
        if not is_row:
            self._read_words(text)
        if not has_money(text):
            return False
        self._distance = 0
        self._has_rows = True
        self._is_in_cells = read_amount(text) is not None
        if any(is_balance_label(label) for entry in read_entries(text)[:1] for label in entry.before):
            self._set_subject("balances")
        if self.is_payments and (was_payments or introduces_list(text)):  # a remark on payments is not its own heading
            return True
        if self._subject is None and self._has_payments and is_row and _LISTED_AMOUNT.search(text):
            return True  # a further list, under a heading that does not say what it is
        is_listed = is_row and self._subject is not None
        if is_listed or not (self._is_finance or self._has_payments) or not _PAYING.search(text):
            return False
        return _SETTLES.search(text) is not None or (is_row and _LISTED_AMOUNT.search(text) is not None)

    def _read_words(self, text: str) -> None:
        """Read a text that is no row. It may start a list, end one, or only lengthen the distance from its heading."""
        is_heading = _is_heading(text)
        if is_heading and not self._is_finance:
            self._is_finance = is_about_finance(text)  # perhaps of an item that was not found
        leads_in = is_heading or introduces_list(text)
        subject = subject_under(text, self._title) if leads_in or may_introduce_payments(text) else None
        if split_header(text)[0]:  # "Payee Details Amount"
            self._set_subject(subject or self._subject or "payments")
        elif subject and (is_heading or not self._is_remark_on_payments(text)):
            self._set_subject(subject)
        elif leads_in and not self._awaits_payments and suggests_other_amounts(text):  # "Charges for next year:"
            self._set_subject("other")
        elif is_heading and self._ends_other_list(text):
            self._set_subject(None)
        elif not has_money(text):
            self._pass_words(text)

    @property
    def _awaits_payments(self) -> bool:
        """Whether a heading about payments has no amount yet. A line such as "Annual fees" then only groups them."""
        return self.is_payments and not self._has_rows

    def _is_remark_on_payments(self, text: str) -> bool:
        """Whether a sentence looks back at a list, and starts no other: "The cheques were signed"."""
        return self._has_payments and not introduces_list(sentence_on_money(text))

    def _ends_other_list(self, heading: str) -> bool:
        """Whether a heading with no subject ends a list such as receipts. One word may only be the rest of a row."""
        return self._has_rows and not self.is_payments and not self._is_in_cells and " " in heading

    def _pass_words(self, text: str) -> None:
        """A heading lapses after many words without an amount, unless the whole item is about payments."""
        self._distance += text.count(" ") + 1
        if self._distance < MAX_WORDS_WITHOUT_AMOUNT:
            return
        if not (self.is_payments and subject_of(self._title) == "payments"):
            self._leave_heading()

    def _leave_heading(self) -> None:
        """In an item that is not about finance, what follows is other business."""
        self._set_subject(None)
        self._has_payments &= self._is_finance

    def _set_subject(self, subject: Subject | None) -> None:
        self._subject = subject
        self._has_rows = False
        self._distance = 0
        self._has_payments |= subject == "payments"


def _like_payments(blocks: Blocks, titles: set[str | None]) -> Iterator[tuple[SectionBlock, str]]:
    """Yield each row of a list that looks like a payment, unless its item or its heading is about other amounts."""
    start = 0
    under_finance = False
    for index, block in enumerate(blocks):
        if block.text in titles:
            start = index
            under_finance = is_about_finance(block.text)
        if block.table is None and not _is_listed_payment(blocks, index, under_finance=under_finance):
            continue
        texts = [text for text, _ in _texts(block)]
        priced = filter(has_money, texts)
        rows = [text for text in priced if looks_like_payment(text, under_finance=under_finance) and read_entries(text)]
        if not rows:
            continue
        above = [earlier.text for earlier in blocks[max(start, index - MAX_BLOCKS_TO_AMOUNT) : index]]
        if block.table is not None:
            above.append(" ".join(block.table.columns))
        above += texts[: texts.index(rows[0])]
        yield from ((block, row) for row in _not_ruled_out(rows, blocks[start].text, above))


def _not_ruled_out(rows: Sequence[str], title: str, above: Sequence[str]) -> Sequence[str]:
    """The rows that may be payments despite the words above: none under "Budget", and only cheques under "Charges"."""
    heading = next((text for text in reversed(above) if subject_of(text) and not read_entries(text)), "")
    if rules_out_payments(title) or rules_out_payments(heading):
        return []
    lead_in = next((text for text in reversed(above) if text and not has_money(text)), "")
    is_remark = has_finite_verb(lead_in) and not introduces_list(lead_in)
    if suggests_other_amounts(title) or (suggests_other_amounts(lead_in) and not is_remark):
        return list(filter(says_how_paid, rows))
    return rows


def _is_listed_payment(blocks: Blocks, index: int, *, under_finance: bool) -> bool:
    """Whether a paragraph looks like a payment, and it or its neighbours have another."""
    text = blocks[index].text
    if not (has_money(text) and looks_like_payment(text, under_finance=under_finance)):
        return False
    return sum(len(read_entries(nearby.text)) for nearby in blocks[max(index - 1, 0) : index + 2]) > 1


def _texts(block: SectionBlock) -> list[tuple[str, bool]]:
    """The rows or the sentences of a block, each with whether it is a row with an amount."""
    if block.table is not None:
        rows = [block.table.title or "", *("\t".join(filter(None, row)) for row in block.table.rows)]
        return [(row, has_money(row) and not row.endswith(":")) for row in rows]
    if not has_money(block.text):
        return [(block.text, False)]
    texts: list[tuple[str, bool]] = []
    for line in split_before_header(block.text):
        heading, rest = split_heading(line, in_list=False)
        header, rest = split_header(rest)
        texts += [(label, False) for label in (heading, header) if label]
        if read_entries(rest):
            texts.append((rest, True))
        else:
            texts += [(sentence, False) for _, sentence in sentences(rest)]
        if payments := after_other_sum(line):
            texts.append((payments, False))
    return texts


def _is_heading(text: str) -> bool:
    is_brief = text.count(" ") < MAX_HEADING_WORDS or text.endswith((" -", " –"))
    return is_brief and not has_money(text) and not has_finite_verb(text)


def _check_unclaimed(
    listed: Sequence[_Candidate], tables: Sequence[tuple[Table, str | None]], finder: MinuteFinder
) -> Iterator[Diagnostic]:
    """Report the texts whose amounts are not payments, receipts, totals or the sum of a list."""
    ledger = _Ledger(tables)
    missed = [(candidate.block, part) for candidate in listed for part in islice(ledger.unexplained(candidate), 1)]
    if missed:
        block, text = missed[0]
        more = f" and {len(missed) - 1} more" if len(missed) > 1 else ""
        message = f"Amounts that appear to be payments are in no list of payments: {quoted(text)}{more}."
        yield Diagnostic(
            code="payments-unclaimed",
            message=message,
            item_index=finder.index_of(text, block),
            where=block.where,
            counts={"lines": len(missed)},
        )


class _Ledger:
    """The amounts that the tables of a paper account for."""

    def __init__(self, tables: Sequence[tuple[Table, str | None]]) -> None:
        paid: list[float] = []
        self._others = {0.0}  # totals and receipts
        self._parts: set[float] = set()  # in the row of a payment, such as its VAT
        for table, title in tables:
            money = _money(table, title)
            received = {column for column, header in enumerate(table.columns) if subject_of(header) == "receipts"}
            start = len(paid)
            for row, cells in zip(table.rows, money, strict=True):
                amounts = [(at, cell, cell.amount.number) for at, cell in enumerate(cells) if cell.amount]
                self._others.update(abs(number) for at, cell, number in amounts if cell.total or at in received)
                for payment in (number for _, cell, number in amounts if cell.payment):
                    paid.append(payment)
                    self._parts.update(abs(number) for *_, number in amounts)
                    self._parts.update(
                        abs(amount) for amount in money_in("\t".join(row)) if abs(amount) <= abs(payment)
                    )
            self._others.update(round(abs(sum(some)), 2) for some in (paid[start:], paid))
        self._unused = Counter(map(abs, paid))

    def unexplained(self, candidate: _Candidate) -> Iterator[str]:
        """Yield the rows and sentences of a text that nothing accounts for."""
        if not has_money(_TIMES.sub("", candidate.text)) or _is_remark(candidate):
            return
        entries = read_entries(candidate.text) if candidate.is_listed else ()
        yield from [" ".join(chain(*entry)) for entry in entries if not self._claim(entry)]
        known = {
            abs(amount)
            for entry in entries
            for amount in money_in("\t".join(chain(*entry)))
            if abs(amount) <= abs(entry.pounds)
        }
        for _, sentence in sentences(candidate.text):
            amounts = set(map(abs, money_in(_NO_PAYMENT.sub("", _PART.sub("", sentence)))))
            if amounts - known - self._others - self._parts and not _is_other_money(sentence):
                yield sentence

    def _claim(self, entry: MoneyEntry) -> bool:
        """Use up the payment of a row, or find that it needs none."""
        amounts = [abs(amount) for amount in map(pounds_of, (entry.amounts[entry.paid], *entry.amounts))]
        if (found := next((amount for amount in amounts if self._unused[amount]), None)) is not None:
            self._unused[found] -= 1
            return True
        if read_amount(entry.amounts[entry.paid]) is None:  # a range or a misprint
            return False
        is_part = amounts[0] in self._parts and amounts[0] not in self._unused
        return is_part or amounts[0] in self._others or _is_other_money("\t".join(entry.before + entry.after))


def _is_remark(candidate: _Candidate) -> bool:
    """Whether a sentence near a list only mentions money: "The club is still £900 short of its target".

    A payment can have any wording, so the sentence must show that it is not one. The rest of its paragraph counts
    too, because the next sentence may be "This was agreed".
    """
    if candidate.is_listed or not (_REMARK.search(candidate.text) and has_finite_verb(candidate.text)):
        return False
    text = candidate.text + candidate.block.text.partition(candidate.text)[2]
    return not (_PAYING.search(text) or _SETTLES.search(text) or _SPENDING.search(candidate.text))


def _is_other_money(text: str) -> bool:
    """Whether some words say that their amounts are not payments."""
    if is_receipt_label(text) or is_unpaid_label(text) or is_balance_label(text) or _OTHERS_PAY.search(text):
        return True
    is_other = _OTHER_MONEY.search(text) or subject_of(text) not in (None, "payments")
    return bool(is_other) and not _ORDERS_PAYMENT.search(text)
