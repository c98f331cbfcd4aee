"""Checks that the payments in tables are all the payments that are printed."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from itertools import pairwise

from agendaparse.checks.completeness.findings import quoted
from agendaparse.checks.completeness.printed import Blocks
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.numbers.amounts import read_amount
from agendaparse.grammar.sentences import sentences
from agendaparse.grammar.tables.money_columns import MoneyCell, heading_subject, read_money
from agendaparse.grammar.tables.payments import (
    PENNY,
    has_finite_verb,
    has_money,
    introduces_list,
    is_about_finance,
    is_balance_label,
    is_receipt_label,
    is_sum_of_last,
    is_vat_on,
    looks_like_payment,
    may_mention_payments,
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
from agendaparse.models import Diagnostic, Minutes, SectionBlock, Table

MAX_HEADING_WORDS = 10
MAX_BLOCKS_TO_AMOUNT = 10  # from a heading; each cell of a header may be a block
MAX_WORDS_WITHOUT_AMOUNT = 30  # after which a heading about payments no longer applies

_PAYING = regex.compile(r"(?i)\b(?:pay|paid|payments?|cheques?|invoices?|bills?)\b")
_VAT = regex.compile(r"(?i)\b(?:v\.?a\.?t|taw)\b")
_BANK = regex.compile(r"(?i)\b(?:balances?|bank|account)\b")


def check_payments(minutes: Minutes, blocks: Blocks) -> Iterator[Diagnostic]:
    """Report totals that differ from their rows, and amounts that appear to be payments but are in no list."""
    tables = [(table, item.title) for item in minutes.items for table in item.tables]
    yield from check_totals(tables)
    titles = {item.title for item in minutes.items}
    if not any(block.table is not None or has_money(block.text) for block in blocks):
        return
    listed = list(_under_payment_headings(blocks, titles))
    seen = {id(block) for block, _ in listed}
    if listed := listed + [one for one in _like_payments(blocks, titles) if id(one[0]) not in seen]:
        yield from _check_unclaimed(listed, tables)


def check_totals(tables: Iterable[tuple[Table, str | None]]) -> Iterator[Diagnostic]:
    """Compare each total in a list of payments with the payments above it, which may start in an earlier table.

    Args:
        tables: The tables of a paper, each with the title of its item or report.
    """
    paid: list[float] = []
    for table, title in tables:
        if not any(has_money(cell) for row in table.rows for cell in row):
            continue
        money = list(read_money(table.columns, table.rows, (table.title, table.notes), (title,)))
        start, heading = len(paid), table.title or title
        yield from _check_vat(table, money, heading)
        for row, cells in zip(table.rows, money, strict=True):
            paid += [cell.amount.number for cell in cells if cell.payment and cell.amount]
            totals = [cell.amount.number for cell in cells if cell.total and cell.amount and cell.amount.unit]
            found = sum(paid[start:])
            is_own = len(paid) > start and not any(
                is_balance_label(one) or subject_of(one) == "receipts" for one in row
            )
            if totals and is_own and not any(abs(one - found) < PENNY or is_sum_of_last(one, paid) for one in totals):
                name = quoted(heading or "a table")
                message = (
                    f"The payments in {name} add up to £{found:,.2f}, but the printed total is £{max(totals):,.2f}."
                )
                counts = {"rows": len(paid) - start}
                yield Diagnostic(code="payments-total-mismatch", message=message, where=table.where, counts=counts)
            subject = heading_subject(row)
            heading = row[0] if subject == "payments" and len(paid) == start else heading
            if totals or subject not in (None, "payments"):
                start = len(paid)


def _check_vat(table: Table, money: Sequence[Sequence[MoneyCell]], heading: str | None) -> Iterator[Diagnostic]:
    """Report payments that are net amounts, because their VAT is printed beside them but the sum of the two is not."""
    vat = [
        after.amount.number
        for row in money
        for column, (cell, after) in enumerate(pairwise(row), 1)
        if cell.payment and cell.amount and after.amount and is_vat_on(after.amount.number, cell.amount.number)
        if not any(table.columns[column : column + 1]) or _VAT.search(table.columns[column])
    ]
    if vat:
        name = quoted(heading or "a table")
        message = f"The payments in {name} leave out £{sum(vat):,.2f} of VAT, because no gross amount is printed."
        yield Diagnostic(code="payments-unclaimed", message=message, where=table.where, counts={"lines": len(vat)})


def _under_payment_headings(blocks: Blocks, titles: set[str | None]) -> Iterator[tuple[SectionBlock, str]]:
    """Yield each sentence, line or row with an amount that follows a heading about payments."""
    priced = [block.table is not None or has_money(block.text) for block in blocks]
    remaining = 0  # words without an amount that the heading still covers
    title = None
    for index, block in enumerate(blocks):
        title = block.text if block.text in titles else title
        may_be_heading = block.table is not None or may_mention_payments(block.text)
        if remaining <= 0 and not (may_be_heading and any(priced[index : index + MAX_BLOCKS_TO_AMOUNT])):
            continue
        is_numbered = any(map(str.isalnum, block.label or ""))
        has_words = any(map(str.isalpha, block.text))  # a stray number from the margin starts no section
        if has_words and (block.text in titles or (is_numbered and not read_entries(block.text))):
            remaining = 0
        for text, is_row in _texts(block):
            subject = subject_under(text, title) if remaining > 0 or not is_row else None
            if subject and not is_row and (introduces_list(sentence_on_money(text)) or _is_heading(text)):
                remaining = MAX_WORDS_WITHOUT_AMOUNT if subject == "payments" else 0
            elif not has_money(text):
                remaining -= text.count(" ") + 1
            if remaining > 0 and has_money(text):
                labels = [label for entry in read_entries(text) for label in entry.before]
                remaining = 0 if any(map(is_balance_label, labels)) else MAX_WORDS_WITHOUT_AMOUNT
                if remaining and subject in (None, "payments") and (is_row or _is_about_paying(text)):
                    yield block, text


def _like_payments(blocks: Blocks, titles: set[str | None]) -> Iterator[tuple[SectionBlock, str]]:
    """Yield each row of a list that looks like a payment, unless its item or its heading is about other amounts."""
    start, under_finance = 0, False
    for index, block in enumerate(blocks):
        if block.text in titles:
            start, under_finance = index, is_about_finance(block.text)
        if block.table is None and not _is_listed_payment(blocks, index, under_finance=under_finance):
            continue
        texts = [text for text, _ in _texts(block)]
        priced = filter(has_money, texts)
        rows = [one for one in priced if looks_like_payment(one, under_finance=under_finance) and read_entries(one)]
        if not rows or rules_out_payments(blocks[start].text):
            continue
        above = [one.text for one in blocks[max(start, index - MAX_BLOCKS_TO_AMOUNT) : index]]
        above += [" ".join(block.table.columns)] if block.table is not None else []
        above += texts[: texts.index(rows[0])]
        heading = next((text for text in reversed(above) if subject_of(text) and not read_entries(text)), "")
        lead_in = next((text for text in reversed(above) if text and not has_money(text)), "")
        is_remark = has_finite_verb(lead_in) and not introduces_list(lead_in)
        if suggests_other_amounts(blocks[start].text) or (suggests_other_amounts(lead_in) and not is_remark):
            rows = list(filter(says_how_paid, rows))
        if not rules_out_payments(heading):
            yield from ((block, row) for row in rows)


def _is_listed_payment(blocks: Blocks, index: int, *, under_finance: bool) -> bool:
    """Whether a paragraph looks like a payment, and it or its neighbours have another."""
    text = blocks[index].text
    if not (has_money(text) and looks_like_payment(text, under_finance=under_finance)):
        return False
    return sum(len(read_entries(one.text)) for one in blocks[max(index - 1, 0) : index + 2]) > 1


def _texts(block: SectionBlock) -> list[tuple[str, bool]]:
    """The rows or the sentences of a block, each with whether it is a row with an amount."""
    if block.table is not None:
        rows = [block.table.title or "", *("\t".join(filter(None, row)) for row in block.table.rows)]
        return [(row, has_money(row) and not row.endswith(":")) for row in rows]
    if not has_money(block.text):
        return [(block.text, False)]
    heading, rest = split_heading(block.text, in_list=False)
    parts = [(rest, True)] if read_entries(rest) else [(one, False) for _, one in sentences(rest)]
    return [(heading, False), *parts]


def _is_heading(text: str) -> bool:
    return text.count(" ") < MAX_HEADING_WORDS and not has_money(text) and not has_finite_verb(text)


def _is_about_paying(sentence: str) -> bool:
    return _PAYING.search(sentence) is not None and _BANK.search(sentence) is None


def _check_unclaimed(
    listed: Sequence[tuple[SectionBlock, str]], tables: Sequence[tuple[Table, str | None]]
) -> Iterator[Diagnostic]:
    """Report the texts whose amounts are not payments, receipts, totals or the sum of a list."""
    paid: list[float] = []
    totals: set[float] = set()
    remarks = [cell for table, _ in tables for row in table.rows for cell in row if cell.endswith(")")]
    for table, title in tables:
        money = read_money(table.columns, table.rows, (table.title, table.notes), (title,))
        received = {column for column, header in enumerate(table.columns) if subject_of(header) == "receipts"}
        cells = [(at, cell, cell.amount.number) for row in money for at, cell in enumerate(row) if cell.amount]
        own = [number for _, cell, number in cells if cell.payment]
        paid += own
        others = (number for column, cell, number in cells if cell.total or column in received)
        totals.update(round(abs(one), 2) for one in (sum(own), sum(paid), *others))
    unused = Counter(map(abs, paid))
    missed = [
        (block, text)
        for block, text in listed
        # A bracket in a row's description may give a part of its payment.
        if not _is_claimed(text, unused, totals) and not any(cell.endswith(text) for cell in remarks)
    ]
    if missed:
        block, text = missed[0]
        more = f" and {len(missed) - 1} more" if len(missed) > 1 else ""
        message = f"Amounts that appear to be payments are in no list of payments: {quoted(text)}{more}."
        yield Diagnostic(code="payments-unclaimed", message=message, where=block.where, counts={"lines": len(missed)})


def _is_claimed(text: str, unused: Counter[float], totals: set[float]) -> bool:
    """Whether a text is accounted for. Each row uses up a payment, but a sentence may repeat one."""
    entries = read_entries(text)
    if not entries:
        return is_receipt_label(text) or any(abs(one) in unused or abs(one) in totals for one in money_in(text))
    is_claimed = True
    for entry in entries:
        amounts = [abs(one) for one in map(pounds_of, (entry.amounts[entry.paid], *entry.amounts))]
        if (found := next((one for one in amounts if unused[one]), None)) is not None:
            unused[found] -= 1
        elif read_amount(entry.amounts[entry.paid]) is None:  # a range or a misprint
            return False
        elif any(amounts) and totals.isdisjoint(amounts) and not is_receipt_label(" ".join(entry.before + entry.after)):
            is_claimed = False
    return is_claimed
