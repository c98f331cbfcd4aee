"""How wide a table is on paper, and the narrower tables that are printed in place of one that is too wide."""

import math
from collections.abc import Sequence
from itertools import accumulate

from agendaparse.display.view import DisplayTable, text_of
from agendaparse.utils.grouping import group_pairs

MAX_PAPER_CHARS = 100  # across a page in type of 7 points; see `--chars` in the page's style sheet
MAX_REPEATED_CHARS = 40  # of the columns that name the rows in each part
PROSE_CHARS = 16  # the least width of a column of prose
HEADER_SCALE = 0.8  # of the type of a table's header on paper
GAP_CHARS = 2  # between two columns


def least_widths(table: DisplayTable) -> list[int]:
    """The characters across each column if its cells are wrapped as far as they may be, with the gap after it."""
    widths = []
    for index, (column, is_prose) in enumerate(zip(zip(*table.rows, strict=True), table.is_prose, strict=True)):
        texts = list(map(text_of, column))
        if is_prose:
            width = PROSE_CHARS
        elif table.style == "printed" and index not in table.figures:
            width = _longest_word(texts)
        else:
            width = max(map(len, texts))
        widths.append(max(width, round(HEADER_SCALE * _longest_word(table.heading[index : index + 1]))) + GAP_CHARS)
    return widths


def _longest_word(texts: Sequence[str]) -> int:
    return max((len(word) for text in texts for word in text.split()), default=0)


def fitted_to_paper(table: DisplayTable) -> list[DisplayTable]:
    """A table, and if it is too wide for paper, its parts. Each part repeats the columns that name the rows."""
    widths = least_widths(table)
    if sum(widths) <= MAX_PAPER_CHARS or table.style == "labelled":
        return [table]
    repeated = _naming_columns(table, widths)
    others = {index: width for index, width in enumerate(widths) if index not in repeated}
    groups = _even_groups(others, MAX_PAPER_CHARS - sum(widths[index] for index in repeated))
    if len(groups) < 2:
        return [table]
    parts = [table.with_columns(sorted([*repeated, *group]))._replace(only_on="paper") for group in groups]
    return [table._replace(only_on="screen"), *parts]


def _naming_columns(table: DisplayTable, widths: Sequence[int]) -> set[int]:
    """The first column, and the one with the most different words, unless they would leave too little room."""
    columns = (set(map(text_of, column)) for column in zip(*table.rows, strict=True))
    variety = [sum(any(map(str.isalpha, text)) for text in texts) for texts in columns]
    naming = {0, variety.index(max(variety))}
    return naming if sum(widths[index] for index in naming) <= MAX_REPEATED_CHARS else {0}


def _even_groups(widths: dict[int, int], room: int) -> list[list[int]]:
    """Divide some columns, in order, into the fewest groups of about equal width that fit."""
    total = sum(widths.values())
    middles = {
        index: end - width / 2 for (index, width), end in zip(widths.items(), accumulate(widths.values()), strict=True)
    }
    for count in range(1, len(widths)):
        groups = group_pairs((math.floor(count * middle / total), index) for index, middle in middles.items()).values()
        if all(len(group) == 1 or sum(widths[index] for index in group) <= room for group in groups):
            return list(groups)
    return [[index] for index in widths]
