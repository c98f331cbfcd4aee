"""Split a column whose cells hold several fields: "Actual (Target)", "Title, Owner", or a result above a comment."""

from collections.abc import Sequence
from dataclasses import replace

from agendaparse.document import Block, Cell, TableHeader
from agendaparse.extractors.common.printed_tables import BodyRow
from agendaparse.extractors.rag_tables.columns import PROSE_WORDS, is_value
from agendaparse.extractors.rag_tables.rows import COMMENTARY
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.tables.columns import column_role
from agendaparse.grammar.tables.period_pieces import DAY, DAY_AND_MONTH, MONTH, PART_OF_YEAR, TWO_YEARS
from agendaparse.grammar.values import has_digits

_HEADER_BREAK = regex.compile(r"(?i:\((?:ytd|year to date|cumulative)\))|[|,&()]|(?<!\d)/| (?:and|vs?\.?) ")
_CELL_BREAKS = (regex.compile(r"\|"), regex.compile(r"[|()]| (?:/|[-–]|vs?\.?) "), regex.compile(r"/|, "))
"""What separates the fields in a paragraph, clearest first."""
_DEADLINE = regex.compile(  # a month needs a day or a year, because June may be the officer
    rf"""\b(?:(?:by|from|before|until|in|early|mid|late|due|end|of|the)\ ){{0,4}} (?:{MONTH}\ to\ )?
    (?: (?:{DAY_AND_MONTH}|spring|summer|autumn|winter)[\ -](?:20)?\d\d | {DAY}\ {MONTH}
      | \d\d?[/.]\d\d?[/.](?:20)?\d\d | {PART_OF_YEAR}(?:\ {TWO_YEARS})? | {TWO_YEARS}
      | on-?going | immediate(?:ly)? | tbc )\b""",
    regex.IX,
)
_FIELDS = frozenset({"title", "lead", "due", "target", "actual"})


def header_parts(header: str) -> list[str]:
    """The parts of a header that names several fields; empty for any other."""
    parts = [part.strip() for part in _HEADER_BREAK.split(header) if part.strip()]
    return parts if len(parts) > 1 and len(_FIELDS.intersection(map(column_role, parts))) > 1 else []


def split_compound_columns(header: TableHeader, rows: list[BodyRow]) -> tuple[TableHeader, list[BodyRow]]:
    """The header and rows with a column for each field of a compound column."""
    for column, name in reversed(list(enumerate(header.columns))):
        names = header_parts(name)
        if not names and column_role(name) not in ("actual", "period"):
            continue
        if names and column_role(names[0]) == "ref":  # it is split from the title later
            names = names[1:]
        cells = [row.cells.get(column) or Cell(0, column) for row in rows]
        parts = [_fields(cell, names) if names else _result_and_comment(cell) for cell in cells]
        is_divided = any(cell_parts[1:] for cell_parts in parts)
        if 2 * sum(map(bool, parts)) < sum(bool(cell.text) for cell in cells) or not is_divided:
            continue
        names = names or [name, COMMENTARY]
        header = header._replace(columns=(*header.columns[:column], *names, *header.columns[column + 1 :], ""))
        rows = [
            _with_parts(row, column, names, cell_parts, len(header.columns) - 1)
            for row, cell_parts in zip(rows, parts, strict=True)
        ]
    return header, rows


def _with_parts(row: BodyRow, column: int, names: Sequence[str], parts: Sequence[list[Block]], last: int) -> BodyRow:
    """A row with one cell divided. Its colour stays with the result. One that fits no field moves to `last`."""
    added = len(names) - 1
    cells = {(n + added if n > column else n): cell for n, cell in row.cells.items()}
    if not parts and column_role(names[0]) in ("lead", "due") and not _suits(row.text(column), names[0]):
        cells[last] = cells.pop(column, Cell(0, column))
    coloured = next((n for n, name in enumerate(names) if column_role(name) == "actual"), 0)
    for n, blocks in enumerate(parts):
        part = replace(row.cells[column], blocks=blocks)
        cells[column + n] = part if n == coloured else replace(part, fill=None, drawings=())
    return replace(row, cells=cells)


def _fields(cell: Cell, names: Sequence[str]) -> list[list[Block]]:
    """The blocks of each named field; empty unless the cell divides into parts that suit them."""
    lines = [block.excerpt(line.text, [line]) for block in cell.blocks for line in block.lines]
    for blocks in (*(_divided(cell, pattern) for pattern in _CELL_BREAKS), lines):
        extra = len(blocks) - len(names)  # only a title may have several
        if extra == 0 or (extra > 0 and column_role(names[0]) == "title" and blocks is not lines):
            parts = [blocks[: extra + 1], *([block] for block in blocks[extra + 1 :])]
            if all(_suits(part[0].text, name) for part, name in zip(parts, names, strict=True)):
                return parts
    roles = [column_role(name) for name in names]
    if roles in (["lead", "due"], ["due", "lead"]) and (texts := _lead_and_date(cell.text)):
        whole = replace(cell.blocks[0], lines=[line for block in cell.blocks for line in block.lines])
        return [[whole.excerpt(text)] for text in (texts if roles[0] == "lead" else reversed(texts))]
    return []


def _lead_and_date(text: str) -> tuple[str, str] | None:
    """The lead and the deadline where no break parts them, in either order: "Head of Parks by March 2031"."""
    date = _DEADLINE.search(text)
    if date is None:
        return None
    if date.start() == 0:
        lead = text[date.end() :]
        due = date.group()
    else:
        lead = text[: date.start()]
        due = text[date.start() :]
    if lead.endswith("("):
        due = due.removesuffix(")")
    lead = lead.strip(" ,;:/(–-")
    return (lead, due) if lead[:1].isupper() and not has_digits(lead) else None


def _suits(text: str, name: str) -> bool:
    role = column_role(name)
    if role == "lead":
        return text[:1].isupper() and not has_digits(text) and text.count(" ") < PROSE_WORDS
    if role == "due":
        return not text[:1].islower() and text.count(" ") < PROSE_WORDS and (has_digits(text) or " " not in text)
    return role not in ("target", "actual") or is_value(text.rpartition(": ")[2])


def _result_and_comment(cell: Cell) -> list[list[Block]]:
    """A cell's figure and any sentences after it; empty unless it starts with a figure."""
    blocks = _divided(cell, _CELL_BREAKS[0])
    if not blocks or not is_value(blocks[0].full_text):
        return []
    return [blocks[:1], blocks[1:]] if any(block.word_count >= PROSE_WORDS for block in blocks[1:]) else [cell.blocks]


def _divided(cell: Cell, pattern: regex.Pattern[str]) -> list[Block]:
    blocks: list[Block] = []
    for block in cell.blocks:
        texts = pattern.split(block.full_text)
        blocks += [block.excerpt(text.strip()) for text in texts if text.strip()] if texts[1:] else [block]
    return blocks
