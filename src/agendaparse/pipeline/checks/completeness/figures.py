"""Checks that each figure of a table has its own cell and a header."""

from collections.abc import Iterator, Sequence

from agendaparse.grammar import lazy_regex as regex
from agendaparse.models import AgendaPack, Diagnostic, SectionBlock, Table, Where
from agendaparse.pipeline.checks.completeness.findings import quoted

MIN_HEADLESS_ROWS = 10
MIN_FIGURES = 2  # in a row that needs a header; a list of items with one sum each does not

_AMOUNT = r"[-–+(]?£?-?(?:\d{1,3}(?:,\d{3})+(?:\.\d+)?|\d+\.\d+)\)?"
_ONE_AMOUNT = regex.compile(_AMOUNT)
_SEVERAL_AMOUNTS = regex.compile(rf"{_AMOUNT}(?: {_AMOUNT})++")
_REFERENCES = regex.compile(r"\d\d?\.\d\d?(?: \d\d?\.\d\d?)*+")  # or times: "4.1 4.2", "10.00 12.30"


def check_figures(pack: AgendaPack) -> Iterator[Diagnostic]:
    """Report each table in which figures share a cell, or many have no header."""
    for block in (block for section in pack.sections for block in section.blocks):
        if block.table is None:
            continue
        table = block.table
        name = quoted(table.title) if table.title else "a table"
        if crowded := dict(_crowded_cells(table)):
            message = f"Several figures share a cell in {name}, as in {quoted(next(iter(crowded.values())))}."
            yield Diagnostic(code="table-figures-misplaced", message=message, where=_places(block, list(crowded)))
        elif not table.columns and (count := sum(map(_needs_header, table.rows))) >= MIN_HEADLESS_ROWS:
            message = f"No header was found for {count} rows of figures in {name}."
            yield Diagnostic(code="table-figures-misplaced", message=message, where=block.where[:1])


def _crowded_cells(table: Table) -> Iterator[tuple[int, str]]:
    """Each cell that is only several amounts, with the index of its row."""
    for index, row in enumerate(table.rows):
        for text in row:
            if " " in text and _SEVERAL_AMOUNTS.fullmatch(text) and not _may_be_one_value(text, row):
                yield index, text


def _may_be_one_value(text: str, row: Sequence[str]) -> bool:
    """Whether a cell is a figure with another in brackets to compare it with, or small numbers in a row of words."""
    first, *others = text.split()
    if len(others) == 1 and others[0].startswith("(") and not first.startswith("("):
        return True
    return _REFERENCES.fullmatch(text) is not None and not any(map(_ONE_AMOUNT.fullmatch, row[1:]))


def _needs_header(row: Sequence[str]) -> bool:
    return sum(_ONE_AMOUNT.fullmatch(text) is not None for text in row) >= MIN_FIGURES


def _places(block: SectionBlock, rows: Sequence[int]) -> tuple[Where, ...]:
    """The places of a table on the pages of some of its rows."""
    if not block.row_pages:
        return block.where
    pages = {block.row_pages[row] for row in rows}
    return tuple(place for place in block.where if place.page in pages)
