"""Add the text of sections to the table `paragraphs`, so that search finds what no typed record holds."""

import math
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import groupby

from agendaparse import models
from agendaparse.exporters.full_text.passages import Passage, passages_of
from agendaparse.grammar.numbers.units import SCALE, unit_of
from agendaparse.grammar.tables.money_columns import column_units, unclear_scale
from agendaparse.grammar.text import WORD, words_in
from agendaparse.models.common import line_span
from agendaparse.models.navigation import SectionIndex
from agendaparse.tabular.collect import Row, RowNode, table_text
from agendaparse.tabular.definitions.text_tables import TITLE_SEPARATOR
from agendaparse.utils.grouping import group_pairs

MIN_QUOTE_CHARS = 25  # a shorter text may recur by chance, so it is indexed wherever it is printed
_ROW_KINDS = ("rag", "work_plan", "agenda_item")  # kinds of text that are read from the rows of tables
_KIND_BY_TABLE = {"agenda_items": "agenda_item", "meetings": "minute", "minutes": "minute", "reports": "report"}
_KIND_BY_SECTION = {"minutes": "minute", "supplement_letter": "front_sheet", "blank": "other"}


class _Indexed:
    """Texts that are already in `paragraphs`."""

    def __init__(self, rows: Iterable[Row]) -> None:
        texts = {text for row in rows for text in (row["title"], row["text"]) if text}
        self._words = "\n".join(map(_spaced_words, texts))
        self._quotes = sorted((text for text in texts if len(text) >= MIN_QUOTE_CHARS), key=lambda t: (-len(t), t))

    def rest_of(self, text: str) -> str:
        """The text with "…" for each part that is already indexed; empty if all of it is."""
        if not WORD.search(text) or _spaced_words(text) in self._words:
            return ""
        for quote in self._quotes:
            text = text.replace(quote, "…")
        return text if WORD.search(text) else ""


def add_full_text(paper: RowNode, pack: models.AgendaPack) -> None:
    """Add every block that is not yet in `paragraphs`. The rows of all typed records must have been added."""
    by_page = group_pairs((row["page"], row) for row in paper.rows["paragraphs"] if row["kind"] != "section")
    scopes: dict[range, tuple[_Indexed, _Indexed]] = {}
    for number, passage in enumerate(passages_of(pack)):
        pages = passage.section.pages
        if pages not in scopes:
            rows = [row for page in (None, *pages) for row in by_page[page]]
            scopes[pages] = _Indexed(rows), _Indexed(row for row in rows if row["kind"] in _ROW_KINDS)
        _add_passage(_owner(paper, passage), passage, f"passages/{number}", *scopes[pages])
    if "table_cells" in paper.rows:
        _add_other_tables(paper, pack)


def _owner(paper: RowNode, passage: Passage) -> RowNode:
    """The row that the text belongs to: its agenda item, minutes, minute or report, else its section."""
    return paper.text_owners[f"{paper.id}/{passage.record or f'sections/{passage.section_index}'}"]


def _add_passage(owner: RowNode, passage: Passage, path: str, indexed: _Indexed, indexed_rows: _Indexed) -> None:
    kind = _KIND_BY_TABLE.get(owner.table) or _KIND_BY_SECTION.get(passage.section.kind, passage.section.kind)
    for number, (block, headings) in enumerate(passage.with_headings()):
        under = headings[-1:] if block.kind != "heading" and not passage.starts_item else ()
        title = TITLE_SEPARATOR.join(dict.fromkeys(filter(None, (owner.title, *under)))) or None
        if block.table is not None:
            for part, (text, where, row_lines) in enumerate(_table_pages(block, indexed_rows)):
                owner.add_text(
                    "table", text, f"{path}/{number}/{part}", where=where, title=title, row_lines=row_lines,
                    from_picture=block.table.from_picture,
                )  # fmt: skip
        elif text := indexed.rest_of(block.text):
            if kind == "minute" and text != block.text and _spaced_words(text) == _spaced_words(owner.title or ""):
                continue  # a title that runs into its text, which is indexed under it
            label = block.label if block.label and WORD.search(block.label) else None
            owner.add_text(kind, text, f"{path}/{number}", where=block.where, title=title, number=label)


def _table_pages(
    block: models.SectionBlock, indexed: _Indexed
) -> Iterator[tuple[str, Sequence[models.Where], list[Row] | None]]:
    """The text of a table page by page, so that a hit cites the page or the lines that its words are on."""
    table = block.table
    assert table is not None
    rows = [[indexed.rest_of(c) if len(c) >= MIN_QUOTE_CHARS else c for c in row] for row in table.rows]
    head: list[Sequence[str]] = [[table.title or ""], [table.notes or ""], table.columns]
    first = 0
    for count in [len(list(same)) for _, same in groupby(block.row_pages)] or [len(rows)]:
        end = first + count
        if text := table_text([*head, *rows[first:end]]):
            where = _pages_of(block, first, end)
            yield text, where, _row_lines(table_text(head), rows[first:end], block.row_lines[first:end], where)
        first = end
        head = []


def _row_lines(
    head: str, rows: Sequence[Sequence[str]], lines: Sequence[tuple[int, int]], evidence: Sequence[models.Where]
) -> list[Row] | None:
    """The column `row_lines` for the text of some rows, which follows that of the table's head."""
    whole = line_span(evidence)
    if whole is None or len(lines) != len(rows) or not rows:
        return None
    above_rows = whole[0], max(whole[0], lines[0][0] - 1)
    found = []
    offset = 0
    for text, (first, last) in zip([head, *(table_text([row]) for row in rows)], [above_rows, *lines], strict=True):
        if text:
            found.append({"offset": offset, "first_line": first, "last_line": last})
            offset += len(text) + 1
    return found


def _pages_of(block: models.SectionBlock, first: int, end: int) -> Sequence[models.Where]:
    """The pages of some rows. The header may be on a page before the first, and the last may run on to the next row."""
    pages = (0, *block.row_pages[1:], math.inf)
    last = pages[end] if block.row_pages else math.inf
    return [place for place in block.where if pages[first] <= (place.page or 0) <= last] or block.where


def _add_other_tables(paper: RowNode, pack: models.AgendaPack) -> None:
    """Add the cells of tables of money or colours that are in no report or minutes, such as payments on an agenda."""
    in_rag_rows = {"", *(text for table in pack.rag_tables for row in table.rows for text in row.cells.values())}
    sections = SectionIndex(pack)
    in_reports = {id(section) for report in pack.reports for section in sections.appendices_of(report)}
    for index, section in enumerate(pack.sections):
        if section.kind in ("minutes", "report") or id(section) in in_reports:
            continue
        blocks = [(number, block) for number, block in enumerate(section.blocks) if block.table is not None]
        for (number, block), table in zip(blocks, section.tables, strict=True):
            if _has_money(table) or (table.colours and not any(map(in_rag_rows.issuperset, filter(any, table.rows)))):
                owner = replace(paper.text_owners[f"{paper.id}/sections/{index}"], where=block.where)
                owner.add_cells(table, f"blocks/{number}/table")


def _has_money(table: models.Table) -> bool:
    parts = (table.columns, table.rows, (table.title, table.notes))
    if any(unit in SCALE for unit in column_units(*parts)) or unclear_scale(*parts):
        return True
    return any(unit_of(text) in SCALE for row in table.rows for text in row if "£" in text)


def _spaced_words(text: str) -> str:
    return f" {' '.join(words_in(text.casefold()))} "
