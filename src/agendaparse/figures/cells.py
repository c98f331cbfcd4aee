"""The figures of a table."""

from collections.abc import Iterator, Sequence

from agendaparse.exporters.full_text.passages import evidence_of_rows
from agendaparse.figures.printed import PrintedFigure, page_at
from agendaparse.figures.prose import figures_in_text
from agendaparse.grammar.numbers.sum_years import names_other_time
from agendaparse.grammar.numbers.years import find_periods
from agendaparse.grammar.tables.cell_labels import SEPARATOR, RowLabel, label_rows
from agendaparse.grammar.tables.money_columns import read_money
from agendaparse.models import SectionBlock, Table
from agendaparse.models.figure import FigureUnit


def figures_in_table(
    block: SectionBlock, table: Table, unit: FigureUnit, caption: str | None, context: Sequence[str | None]
) -> Iterator[PrintedFigure]:
    """Yield the figures of a table's caption, notes, headers and cells.

    Args:
        block: The table's block.
        table: Its table, with the caption and notes from the blocks beside it.
        unit: Whether sums or percentages are wanted.
        caption: Its title, or the sentence that introduces it.
        context: The other text above it; see `read_money`.
    """
    assert block.table is not None
    for text in filter(None, (block.table.title, block.table.notes, *dict.fromkeys(table.columns))):
        yield from (printed for _, printed in figures_in_text(text, unit, block.where[:1]))
    money = read_money(table.columns, table.rows, (table.title, table.notes), context)
    labels = label_rows(table.columns, table.rows, caption)
    full_text = block.full_text
    offset = 0
    for index, (row, cells, names) in enumerate(zip(table.rows, money, labels, strict=True)):
        where = evidence_of_rows(block, index, index + 1)
        group = names.group or None
        for column, (text, cell) in enumerate(zip(row, cells, strict=True)):
            offset = max(offset, full_text.find(text, offset))
            if cell.amount is None:
                for start, printed in figures_in_text(text, unit, where):  # its sentences may run on to the next page
                    own_page = page_at(block, offset + start) or where
                    yield _among_words(printed, names, column)._replace(where=own_page, group=group)
            elif cell.is_money if unit == "£" else cell.amount.unit == "%":
                amount = cell.amount.pounds if unit == "£" else cell.amount.number
                yield PrintedFigure(amount, text, names.label(column), names.years[column], where, group=group)
            offset += len(text)


def _among_words(printed: PrintedFigure, names: RowLabel, column: int) -> PrintedFigure:
    """Add its row and column to a figure such as "£40 a day"."""
    outer = [part for part in (names.words, names.headers[column]) if part and printed.label not in part]
    has_own_time = find_periods(printed.label) or names_other_time(printed.label)
    is_in_name = printed.label in names.words
    return printed._replace(
        label=SEPARATOR.join((*outer, printed.label)),
        row=SEPARATOR.join(outer),
        year=printed.year if has_own_time or is_in_name else names.years[column],
    )
