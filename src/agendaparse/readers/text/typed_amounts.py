"""Keep the rows of a list of amounts together in plain text.

Layout finds a table by its aligned numbers. Without one it reads the cells as separate paragraphs, and a text without
pages then has no positions to show which of them shared a line.
"""

from collections import Counter
from collections.abc import Sequence

from agendaparse.grammar import lazy_regex as regex
from agendaparse.utils.grouping import group_consecutive

TAB = 8
COLUMN_GAP_CHARS = 3  # the words of a justified line may be two spaces apart
MAX_COLUMN_CHARS = 120  # so that one huge cell does not widen every row
MAX_ROW_STEP_LINES = 4  # from one amount of a list to the next
MIN_ALIGNED_ROWS = 3  # for layout to find a table
MIN_HEADER_CELLS = 3  # for layout to find a table by its header

# A tab or wide space between cells: "Mowing\t£40".
_GAP = regex.compile(rf"(?<=\S)(?: *+\t\s*+| {{{COLUMN_GAP_CHARS},}}+)(?=\S)")
# An amount that fills a later cell: "Mowing\t£40", "Refund\t12.50 CR", but not "Mowing\t£40 a month" or "Cheque\t101".
_AMOUNT_CELL = regex.compile(
    r"""(?x) (?<= \t | \ {3} ) [-(]? (?: £\ ?[\d,]{1,12} (?:\.\d\d)? | [\d,]{1,12}\.\d\d ) \)? (?: \ ?CR )?
        (?= \t | \ {3} | \ *+$ )"""
)


def with_rows_of_amounts(text: str) -> str:
    """The text with tab-separated amounts set in columns, and each row of any other ragged list as one paragraph."""
    lines = text.split("\n")
    priced = [at for at, line in enumerate(lines) if _is_row(line)]
    for rows in group_consecutive(priced, lambda rows, at: at - rows[-1] <= MAX_ROW_STEP_LINES):
        if len(rows) < 2:
            continue
        top = max(rows[0] - MAX_ROW_STEP_LINES, 0)
        tabs = lines[rows[0]].count("\t")
        if tabs and all(lines[at].count("\t") == tabs for at in rows):
            tabbed = [at for at in range(max(rows[0] - 1, 0), rows[-1] + 1) if lines[at].count("\t") == tabs]
            for at, line in zip(tabbed, _in_columns([lines[at] for at in tabbed]), strict=True):
                lines[at] = line
        has_header = any(len(_GAP.split(line)) >= MIN_HEADER_CELLS for line in lines[top : rows[0]])
        if not has_header and not _line_up([lines[at] for at in rows]):
            for at in rows:
                lines[at] = f"\n{_GAP.sub(' ', lines[at])}\n"
    return "\n".join(lines)


def _is_row(line: str) -> bool:
    return ("\t" in line or "   " in line) and _AMOUNT_CELL.search(line.lstrip()) is not None


def _in_columns(lines: Sequence[str]) -> list[str]:
    """Set lines that have equally many tabs in columns, each as wide as its longest cell."""
    rows = [line.split("\t") for line in lines]
    widths = [min(max(map(len, cells)), MAX_COLUMN_CHARS) for cells in zip(*rows, strict=True)]
    return [(" " * COLUMN_GAP_CHARS).join(map(str.ljust, row, widths, strict=False)) for row in rows]


def _line_up(lines: Sequence[str]) -> bool:
    """Whether enough of the lines have an amount in one column."""
    amounts = (amount for line in lines for amount in _AMOUNT_CELL.finditer(line.expandtabs(TAB)))
    columns = Counter(column for amount in amounts for column in range(*amount.span()))
    return max(columns.values(), default=0) >= MIN_ALIGNED_ROWS
