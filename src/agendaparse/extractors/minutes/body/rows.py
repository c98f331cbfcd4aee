"""Keep the rows of a table apart in the text of a decision, so that no amount runs into the next payee.

In these comments " / " marks the end of a row.
"""

from collections.abc import Sequence
from dataclasses import replace
from itertools import pairwise, zip_longest

from agendaparse.document import Block, Table
from agendaparse.document.rows import filled_cells
from agendaparse.extractors.common.wrapped_lines import line_texts
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.line_breaks import Break, judge_break
from agendaparse.grammar.numbers.labels import parse_label
from agendaparse.grammar.sentences import ends_clause, ends_in_abbreviation, has_finite_verb
from agendaparse.grammar.tables.payments import has_money, read_entries

_LONE_INITIAL = regex.compile(r"(?<!\S)\p{Lu}\.$")  # "Mrs J.", but not "N.I."


def with_rows_separated(blocks: Sequence[Block]) -> list[Block]:
    """Return the blocks with a semicolon after each row but the last, in tables and in typed lists of amounts."""
    separated = []
    for block, below in zip_longest(blocks, blocks[1:]):
        text = _text_of_lines(block) if block.table is None else _text_of_table(block.table)
        if below is not None and _ends_row(block, below):
            text = with_semicolon(text)
        separated.append(block if text == block.text else replace(block, text=text))
    return separated


def _text_of_table(table: Table) -> str:
    rows: list[str] = []
    for cells in filter(None, map(filled_cells, table.rows)):
        text = " ".join(cell.text for cell in cells)
        if rows and not _starts_clause(text):
            is_wrapped_cell = len(cells) == 1 and judge_break(rows[-1], text) >= Break.LOWER_CASE
            if not is_wrapped_cell:
                rows[-1] = with_semicolon(rows[-1])
        rows.append(text)
    return " ".join(rows)


def _starts_clause(row: str) -> bool:
    """Whether a row has a label such as "ii)", which separates it already.

    A bare number may be that of a cheque, and "B." the initial of a payee.
    """
    label = parse_label(row)
    is_initial = row[:1].isupper() and row[1:2] == "." and has_money(row)
    return label is not None and bool(label.style) and not is_initial


def _text_of_lines(block: Block) -> str:
    """The text of a paragraph whose lines may be rows, because they were typed with no space between them."""
    text = block.text
    if has_money(text):
        lines = line_texts(block)
        for above, below in pairwise(lines):
            if _are_typed_rows(above, below):
                text = text.replace(f"{above} {below}", f"{above}; {below}", 1)
    return text


def _ends_row(block: Block, below: Block) -> bool:
    """Whether a row ends with a block, and the next one has no label or bullet to show it."""
    if below.bullet or below.label is not None:
        return False
    if block.table is not None:
        return not _starts_clause(below.text)
    return _are_typed_rows(block.text, below.text)


def _are_typed_rows(above: str, below: str) -> bool:
    """Whether two lines are like "Rope £42.00 / Paint £18.50", and not parts of a sentence."""
    if not (has_money(above) and has_money(below)) or judge_break(above, below) is not Break.UNKNOWN:
        return False
    return all(read_entries(line) and not has_finite_verb(line) for line in (above, below))


def with_semicolon(row: str) -> str:
    """Return a row with a semicolon at its end, unless it has punctuation of its own. The stop of "Ltd." is none.

    That of a lone initial needs no semicolon: it ends a sentence ("Appendix A."), or a surname follows ("Mrs J.").
    """
    if _LONE_INITIAL.search(row):
        return row
    is_punctuated = row.endswith(",") or (ends_clause(row) and not ends_in_abbreviation(row))
    return row if is_punctuated else f"{row};"
