"""Tables that list the appendices or the background papers of a report."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Literal

from agendaparse.document import Block, Cell, Table
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.reports.appendices import read_appendix
from agendaparse.grammar.reports.headings import heading_kind

_TITLES = regex.compile(r"(?:name|title|description|documents?|papers?|details)\b.{0,30}", regex.IGNORECASE)
_BESIDE = regex.compile(r"(?:date|contact|tel|file|ref|location|held|where|link|web|url)\b.{0,30}", regex.IGNORECASE)
_URL = regex.compile(r"(?:https?://|www\.)\S.*", regex.DOTALL)

Listed = Literal["appendices", "background_papers"]


def list_kind(table: Table) -> Listed | None:
    """What a table lists, by the words over its columns or by how its rows begin."""
    rows = full_rows(table)
    if len(rows) < 2 or max(map(len, rows)) < 2:
        return None
    heads = rows[1] if len(rows[0]) == 1 else rows[0]
    if len(heads) > 1 and any(heading_kind(cell.text) == "background_papers" for cell in heads):
        return "background_papers"
    firsts = [row[0].text for row in rows if len(row) > 1]
    named = sum(read_appendix(text) is not None for text in firsts)
    return "appendices" if named >= max(1, len(firsts) - 1) and len(heads) <= 3 else None


def entries_in(table: Table, listed: str) -> list[tuple[Block, str | None]]:
    """What a table lists, each with its address where one is given; where papers are held is left out."""
    rows = full_rows(table)
    if listed == "appendices":
        paired = any(len(row) > 1 for row in rows)
        named = [row for row in rows if not _is_head(row) and not (paired and len(row) == 1)]
        return [(row[0].blocks[0].excerpt(" ".join(cell.text for cell in row)), None) for row in named]
    rows = [row for row in rows if len(row) > 1 or not _is_head(row)]
    place = 0
    if rows and _is_head(rows[0]):
        names = [cell.text for cell in rows.pop(0)]
        said = [i for i, name in enumerate(names) if heading_kind(name) == "background_papers"]
        place = (said or [i for i, name in enumerate(names) if _TITLES.fullmatch(name)] or [0])[0]
    found: list[tuple[Block, str | None]] = []
    for row in rows:
        entries = [block for block in row[min(place, len(row) - 1)].blocks if block.text]
        address = _address(row) if len(entries) == 1 else None
        found.extend((block, address or _link([block])) for block in entries)
    return found


def full_rows(table: Table) -> list[list[Cell]]:
    """The cells of a table that say something, by row."""
    rows = [[cell for cell in row if cell.text] for row in table.rows]
    return [row for row in rows if row]


def is_styled_as_header(row: Sequence[Cell]) -> bool:
    """Whether all cells of a row are marked or set as the heads of columns are."""
    return all(cell.header or cell.bold for cell in row)


def _is_head(row: Sequence[Cell]) -> bool:
    """Whether a row is set as the head of the list, or says what it lists."""
    if is_styled_as_header(row) or heading_kind(row[0].text) is not None:
        return True
    return names_columns([cell.text for cell in row])


def names_columns(texts: Sequence[str]) -> bool:
    """Whether what stands side by side names the columns of a list of papers: "Document", "Location"."""
    return len(texts) > 1 and all(_TITLES.fullmatch(text) or _BESIDE.fullmatch(text) for text in texts)


def _link(blocks: Sequence[Block]) -> str | None:
    links = {link for block in blocks for link in block.links if not link.startswith("mailto:")}
    return links.pop() if len(links) == 1 else None


def _address(row: Sequence[Cell]) -> str | None:
    """The one address in a row: a link, or one that is printed, whole again where a narrow column broke it."""
    blocks = [block for cell in row for block in cell.blocks]
    printed = next((match for block in blocks if (match := _URL.fullmatch(block.text)) is not None), None)
    return _link(blocks) or ("".join(printed.group().split()) if printed is not None else None)
