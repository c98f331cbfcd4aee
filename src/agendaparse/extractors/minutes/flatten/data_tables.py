"""Tell a table of data from one that lays out the minutes. Both may have a number at the start of each row."""

from collections.abc import Sequence
from itertools import pairwise

from agendaparse.document import Block, Cell, Item, Table
from agendaparse.extractors.common.printed_tables import is_rated
from agendaparse.extractors.minutes.blocks import cues_in
from agendaparse.extractors.minutes.payments import is_table_of_amounts
from agendaparse.grammar.applications.references import find_references
from agendaparse.grammar.decisions.cues import has_capitalised_resolved, starts_resolution
from agendaparse.grammar.meetings.minutes_words import has_standing_words
from agendaparse.grammar.numbers.heading_numbers import parse_lone_number, parse_number, step_between
from agendaparse.grammar.numbers.labels import Label
from agendaparse.grammar.sentences import is_finished

MAX_STEP = 3  # from one minute's number to the next, since a clerk may skip a few
MAX_TITLE_CHARS = 80
MIN_STANDING_ITEMS = 3  # rows of standing business that make a table of minutes


def find_data_tables(tables: Sequence[Table], items: Sequence[Item]) -> set[int]:
    """The identities of the tables whose rows have an amount of money, a RAG status or a planning reference.

    Minutes may have such a column too. They are known by a row for apologies or declarations of interest, or by
    a title and a resolution in most rows, if the paper has no numbered title outside its tables. The rows are
    counted together, because a line such as "The public left" may divide a table.

    Args:
        tables: Tables that may be parts of one.
        items: The blocks and tables of the paper.
    """
    data = [table for table in tables if _has_values(table) and not _has_opening_business(table)]
    rows = [row for table in data for row in table.rows]
    if 2 * sum(map(_is_minute, rows)) > len(rows) and not _title_numbers(items):
        return set()
    return set(map(id, data))


def _has_values(table: Table) -> bool:
    return is_table_of_amounts(table) or is_rated(table) or _lists_applications(table)


def _is_minute(row: Sequence[Cell]) -> bool:
    has_title = any(cell.blocks[0].emphasised for cell in row[:2] if cell.blocks)
    return has_title and any(resolution_in(block) for cell in row for block in cell.blocks)


def resolution_in(block: Block) -> str | None:
    """The text of a block from "RESOLVED", if the words of a decision follow. The word alone may be a status."""
    cues = cues_in(block) if has_capitalised_resolved(block.text) else ()
    if cues and starts_resolution(block.text[cues[0].end :]):
        return block.text[cues[0].start :]
    return None


def _has_opening_business(table: Table) -> bool:
    titles = (text.lower() for texts in _row_starts(table) for text in texts)
    return any(title.startswith(("apologies", "declarations of interest")) for title in titles)


def _lists_applications(table: Table) -> bool:
    """Whether most rows have a cell that is only a reference such as "31/0412/FUL", after their own number."""
    listed = sum(any(_is_application_number(cell.text) for cell in row[1:]) for row in table.rows)
    return listed > 1 and 2 * listed > len(table.rows)


def _is_application_number(text: str) -> bool:
    return " " not in text and any(found.is_planning for found in find_references(text))


def may_number_minutes(numbers: Sequence[Label]) -> bool:
    """Whether some numbers are plain, or at least half follow the last of their shape, unlike dates or case references.

    Plain numbers need not count up, since a meeting may take its items in any order.
    """
    if all(number.kind == "number" for number in numbers):
        return True
    last: dict[str, Label] = {}
    following = 0
    for number in numbers:
        if number.shape in last and _follows(last[number.shape], number):
            following += 1
        last[number.shape] = number
    return 2 * following >= len(numbers) - 1


def _follows(before: Label, after: Label) -> bool:
    step = step_between(before, after)
    return step is not None and 0 < step <= MAX_STEP


def is_within_minute(table: Table, items: Sequence[Item]) -> bool:
    """Whether a table is under one of a series of numbered titles, and its own numbers do not continue that series.

    The titles above a table of the usual business are an agenda, and not minutes.
    """
    index = next(index for index, item in enumerate(items) if item is table)
    above = _title_numbers(items[:index])[-2:]
    if not above or count_standing_rows(table) >= MIN_STANDING_ITEMS:
        return False
    around = [*above, *_title_numbers(items[index:])[:1]]
    if not any(step_between(before, after) == 1 for before, after in pairwise(around)):
        return False
    numbers = (parse_lone_number(row[0].text) or parse_number(row[0].text) for row in table.rows if row)
    first = next(filter(None, numbers), None)
    return first is None or not _follows(above[-1], first)


def _title_numbers(items: Sequence[Item]) -> list[Label]:
    """The numbers of the titles outside tables. Plain numbered lines with no text between them are only a list."""
    numbers = [_title_number(item) for item in items]
    return [
        number
        for item, before, number, after in zip(items, [None, *numbers], numbers, [*numbers[1:], None], strict=False)
        if number and ((isinstance(item, Block) and item.emphasised) or not (before or after))
    ]


def _title_number(item: Item) -> Label | None:
    return parse_number(item.full_text) if isinstance(item, Block) and not is_finished(item.text) else None


def count_standing_rows(table: Table) -> int:
    """How many rows start with the words of an item that most meetings have, perhaps after its number."""
    return sum(any(map(has_standing_words, texts)) for texts in _row_starts(table))


def _row_starts(table: Table) -> list[list[str]]:
    """For each row, the first words of the cells that may hold the title of a minute."""
    return [[cell.blocks[0].text[:MAX_TITLE_CHARS] for cell in row[:2] if cell.blocks] for row in table.rows]
