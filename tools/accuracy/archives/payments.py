"""The cells with `is_payment`, against the printed lists of payments. Payments in sentences are not counted."""

import re
from collections import Counter

from tools.accuracy.archives.text import window

AMOUNT = re.compile(r"(?<![\d./,])(\d{1,3}(?:,\d{3})+|\d+)\.(\d\d)(?![\d/%]|\.\d| ?[ap]\.?m\b)")
PAYING = re.compile(
    r"\b(?:payments?|cheques|payee|expenditure|invoices|bills|accounts? (?:for|to be) (?:pa|approv))", re.I
)
NOT_PAYING = re.compile(
    r"\b(?:receipts?|income|received|balances?|budget|precept|reserves?|payments? in|uncleared|unpresented"
    r"|reconcil\w+)\b",
    re.I,
)
BALANCE = re.compile(
    r"\b(?:balances?|[bc]/f(?:wd)?|(?:brought|carried) forward"
    r"|(?:current|deposit|community|premium|reserve|savings) a(?:ccount|/c))\b",
    re.I,
)
TOTAL = re.compile(r"\b(?:sub.?)?totals?\b", re.I)
TOTAL_LINE = re.compile(rf"^\W*(?:\w+ )?(?:{TOTAL.pattern}(?: payments)?\W*\d|{BALANCE.pattern})", re.I)
SENTENCE = re.compile(r"\b(?:was|were|is|are|has|have|had|been|will|would|agreed|that|which|it|proposed)\b", re.I)
LETTER = re.compile("[A-Za-z]")
MAX_HEADING_WORDS = 24
MAX_GAP_LINES = 4  # between two rows of a list


def amounts(line):
    """The amounts of a line in pence. A number before its words is a paragraph's: "7.10 Hall hire"."""
    matches = [match for match in AMOUNT.finditer(line) if line[: match.start()].strip() or not LETTER.search(line)]
    return [int(match[1].replace(",", "") + match[2]) for match in matches]


def is_heading(line):
    is_about_paying = PAYING.search(line) and not NOT_PAYING.search(line)
    return is_about_paying and not amounts(line) and len(line.split()) <= MAX_HEADING_WORDS


def is_total(line, rows):
    """Whether a line is labelled as a total, or has no words and is the sum of the rows above."""
    if not amounts(line):
        return False
    if LETTER.search(line):
        return bool(TOTAL.search(line))
    return len(rows) > 1 and max(amounts(line)) == sum(max(amounts(row)) for row in rows)


def read_list(lines, heading, item_starts):
    """Return the rows under a heading, their total line or None, and the position of the line that ends the list."""
    rows = []
    previous = heading
    for position, line in enumerate(lines[heading + 1 :], heading + 1):
        if is_total(line, rows):
            return rows, line, position
        if position in item_starts or BALANCE.search(line) or (not rows and is_heading(line)):
            return rows, None, position
        if amounts(line) and not SENTENCE.search(line):
            rows.append(line)
            previous = position
        elif position - previous > MAX_GAP_LINES or NOT_PAYING.search(line):
            return rows, None, position
    return rows, None, len(lines)


def printed_lists(paper):
    """Yield each list of payments as its rows and its total line or None."""
    item_starts = {line.position for line in paper.series}
    end = 0
    for position, line in enumerate(paper.lines):
        if position >= end and is_heading(line):
            rows, total, end = read_list(paper.lines, position, item_starts)
            if len(rows) > 1:
                yield rows, total


def payment_in(row, unused):
    """The first number of a row that is an unused payment and at least the row's last amount, or None."""
    numbers = [round(float(number) * 100) for number in re.findall(r"\d+(?:\.\d+)?", row.replace(",", ""))]
    return next((pence for pence in numbers if unused[pence] > 0 and pence >= amounts(row)[-1]), None)


def adds_up(rows, total):
    return total in (sum(max(amounts(row)) for row in rows), sum(amounts(row)[-1] for row in rows))


def is_sum_of_run(total, values):
    """Whether consecutive values add up to a total that is not itself among them."""
    runs = (values[start:end] for start in range(len(values)) for end in range(start + 2, len(values) + 1))
    return total not in values and total in map(sum, runs)


def payments_and_totals(paper):
    """Each printed row is a payment. If the printed rows add up to their total, so do the payments."""
    returned = [cell.pence for cell in paper.payments]
    in_tables = {cell.pence for cell in paper.cells}
    unused = Counter(returned)
    for rows, total_line in printed_lists(paper):
        for row in rows:
            if any(amounts(row)) and re.search("[A-Za-z]{2}", row):
                payment = payment_in(row, unused)
                unused[payment] -= 1
                fault = "in no table" if in_tables.isdisjoint(amounts(row)) else "not is_payment"
                yield "payments", payment is not None, f"{fault}: {row}"
        if total_line and adds_up(rows, total := max(amounts(total_line))):
            shown = f"{len(rows)} rows from {rows[0].strip()[:60]} to {total_line}"
            yield "totals", is_sum_of_run(total, returned), shown


def is_under_receipts(lines, position):
    """Whether the nearest heading above a line is about money that came in."""
    for line in reversed(window(lines, position - 8, position)):
        if not amounts(line) and re.search(r"(?i)\b(?:receipts|income|payments? (?:in|received))\W*$", line):
            return not re.search(r"(?i)expenditure|payments (and|&)", line)
        if PAYING.search(line):
            break
    return False


def is_near_paying(lines, position):
    near = " ".join(window(lines, position - 60, position + 30))
    return PAYING.search(near) or re.search(r"(?i)\b(?:pay|paid)\b", near)


def context_fault(amount, lines):
    """Why none of the lines that print an amount is a payment, or None."""
    positions = [position for position, line in enumerate(lines) if amount in line.replace(",", "")]
    if all(TOTAL_LINE.search(lines[position]) for position in positions):
        return "a total or balance"
    if not any(is_near_paying(lines, position) for position in positions):
        return "far from any word of paying"
    return "a receipt" if all(is_under_receipts(lines, position) for position in positions) else None


def paid(paper):
    """Each payment is printed near a word about paying, and is no total, balance, receipt or second in its row."""
    printed = paper.flat.replace(",", "")
    seen_rows = set()
    seen_amounts = Counter()
    for cell in paper.payments:
        amount = f"{cell.pence / 100:.2f}".rstrip("0").rstrip(".")
        seen_amounts[amount] += 1
        if printed.count(amount) < seen_amounts[amount]:
            fault = "not printed so often"
        elif cell.row_id in seen_rows:
            fault = "second in its row"
        else:
            fault = context_fault(amount, paper.lines)
        seen_rows.add(cell.row_id)
        yield "paid", not fault, f"{fault}: {amount} in {cell.row_text[:110]}"
