"""Tables that list the appendices or the background papers of a report."""

from collections.abc import Sequence
from typing import Literal

from agendaparse.document import Block, Cell, Table
from agendaparse.document.rows import filled_rows
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.reports.appendices import read_appendix
from agendaparse.grammar.reports.headings import heading_kind
from agendaparse.grammar.reports.paper_lists import starts_entry

_TITLE_COLUMNS = regex.compile(r"(?:name|title|description|documents?|papers?|details)\b.{0,30}", regex.IGNORECASE)
_OTHER_COLUMNS = regex.compile(
    r"(?:date|contact|tel|file|ref|location|held|where|link|web|url)\b.{0,30}", regex.IGNORECASE
)
_URL = regex.compile(r"(?:https?://|www\.)\S.*", regex.DOTALL)
_MAX_LIST_COLUMNS = 3  # of a list of appendices; a wider table with codes holds data

ListKind = Literal["appendices", "background_papers"]


def list_kind(table: Table) -> ListKind | None:
    """The list that a table holds, judged by its header or its first column; None for any other table."""
    rows = filled_rows(table.rows)
    if len(rows) < 2 or max(map(len, rows)) < 2:
        return None
    header = rows[1] if len(rows[0]) == 1 else rows[0]
    if len(header) > 1 and any(heading_kind(cell.text) == "background_papers" for cell in header):
        return "background_papers"
    if heading_kind(rows[0][0].text) == "background_papers" and names_columns([cell.text for cell in header]):
        return "background_papers"  # a banner above "Title | Date | Location"
    firsts = [row[0].text for row in rows if len(row) > 1]
    named = sum(read_appendix(text) is not None for text in firsts)
    return "appendices" if named >= max(1, len(firsts) - 1) and len(header) <= _MAX_LIST_COLUMNS else None


def has_appendix_column(table: Table) -> bool:
    """Whether a table starts with a header such as "Appendix | Title"."""
    return any(heading_kind(row[0].text) == "appendices" for row in filled_rows(table.rows[:1]))


def lists_appendices(table: Table) -> bool:
    """Whether a table under a heading that names appendices is their list: most rows start with a name or a code."""
    rows = filled_rows(table.rows)
    has_codes = 2 * sum(starts_entry(row[0].text) for row in rows) >= len(rows)
    return has_appendix_column(table) or (has_codes and max(map(len, rows), default=0) <= _MAX_LIST_COLUMNS)


def entries_in(table: Table, listed: str) -> list[tuple[Block, str | None]]:
    """The entries of a list, each with its web address if it has one. Where a paper is held is left out."""
    rows = filled_rows(table.rows)
    if listed == "appendices":
        return [(entry, None) for entry in _appendix_entries(rows)]
    return _paper_entries(rows)


def _appendix_entries(rows: Sequence[Sequence[Cell]]) -> list[Block]:
    """One entry for each row, with its cells joined: "Appendix A | Site plan"."""
    has_pairs = any(len(row) > 1 for row in rows)
    named = [row for row in rows if starts_entry(row[0].text) or not (_is_header(row) or _heads_group(row, has_pairs))]
    return [row[0].blocks[0].excerpt(" ".join(cell.text for cell in row)) for row in named]


def _heads_group(row: Sequence[Cell], has_pairs: bool) -> bool:
    """Whether a row is a subheading among pairs of a code and a title. A title whose code is blank is not."""
    return has_pairs and len(row) == 1 and row[0].column == 0


def _title_column(header: Sequence[Cell]) -> int:
    """The column headed "Background papers", else one such as "Title", else the first."""
    for index, cell in enumerate(header):
        if heading_kind(cell.text) == "background_papers":
            return index
    return next((index for index, cell in enumerate(header) if _TITLE_COLUMNS.fullmatch(cell.text)), 0)


def _paper_entries(rows: Sequence[Sequence[Cell]]) -> list[tuple[Block, str | None]]:
    """One entry for each paragraph in the column of titles."""
    rows = [row for row in rows if len(row) > 1 or not _is_header(row)]
    column = 0
    if rows and _is_header(rows[0]):
        column = _title_column(rows[0])
        rows = rows[1:]
    found: list[tuple[Block, str | None]] = []
    for row in rows:
        entries = [block for block in row[min(column, len(row) - 1)].blocks if block.text]
        address = _address(row) if len(entries) == 1 else None
        found.extend((block, address or _link([block])) for block in entries)
    return found


def is_styled_as_header(row: Sequence[Cell]) -> bool:
    """Whether all cells of a row are tagged as headers or are bold."""
    return all(cell.header or cell.bold for cell in row)


def _is_header(row: Sequence[Cell]) -> bool:
    """Whether a row is styled as a header or names the list or its columns."""
    if is_styled_as_header(row) or heading_kind(row[0].text) is not None:
        return True
    return names_columns([cell.text for cell in row])


def names_columns(texts: Sequence[str]) -> bool:
    """Whether texts are the column headers of a list of papers: "Document", "Location"."""
    return len(texts) > 1 and all(_TITLE_COLUMNS.fullmatch(text) or _OTHER_COLUMNS.fullmatch(text) for text in texts)


def _link(blocks: Sequence[Block]) -> str | None:
    links = {link for block in blocks for link in block.links if not link.startswith("mailto:")}
    return links.pop() if len(links) == 1 else None


def _address(row: Sequence[Cell]) -> str | None:
    """The one web address in a row: a link, or a printed one without the line breaks of a narrow column."""
    blocks = [block for cell in row for block in cell.blocks]
    printed = next((match for block in blocks if (match := _URL.fullmatch(block.text)) is not None), None)
    return _link(blocks) or ("".join(printed.group().split()) if printed is not None else None)
