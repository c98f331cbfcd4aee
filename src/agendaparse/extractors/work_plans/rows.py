"""Plans printed as a table with a row for each item or for each meeting."""

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from itertools import pairwise

from agendaparse.document import Block, Cell, Table
from agendaparse.document.rows import texts_by_column
from agendaparse.extractors.common.printed_tables import cells_by_column
from agendaparse.extractors.work_plans.header import MEETING_NUMBER, PlanHeader, header_by_content, is_dated_header
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.line_breaks import continues_title, ends_mid_phrase
from agendaparse.grammar.names.parse import is_person_name
from agendaparse.grammar.tables.plan_columns import PlanRole
from agendaparse.grammar.tables.plan_dates import (
    is_only_date,
    is_planned_date,
    is_planned_time,
    is_time_or_venue,
    is_unscheduled,
)
from agendaparse.grammar.tables.repeated_headers import repeats_header
from agendaparse.grammar.tables.status import has_words
from agendaparse.grammar.text import join_lines
from agendaparse.layout.margins import next_word_fitted
from agendaparse.layout.tables.cut_rows import join_cells
from agendaparse.layout.tables.header_rows import is_heading_row

_SEVERAL = regex.compile(
    r"\b(?:items|topics|reports|matters|issues|subjects|business$|agenda$)|\(s\)", regex.IGNORECASE
)
"""In the header of a column whose cells list several items."""
_DITTO = frozenset({'"', "“", "”", "〃", "ditto", "as above"})
_ITEM_SEPARATOR = regex.compile(r"; | [•●▪\uf0b7] ")
_PLACEHOLDER = regex.compile(
    r"""tb[acd] | to\ be\ (?:confirmed|agreed|determined|advised)         # "TBC", "To be agreed"
      | n/a | [-–—]+
      | (?:meeting\ )? cancelled | no\ meeting                            # "Meeting cancelled"
      | (?: no\ (?:items?|business|reports?) | none | nothing )           # "No items"
        (?: \ (?:currently\ |yet\ )? (?:scheduled|planned|identified) )?  # "Nothing currently planned"
        (?: \ (?:as\ )? yet | \ at\ present )?                            # "None as yet"
    """,
    regex.IX,
)


@dataclass
class PlanRow:
    """One planned item, or a meeting with nothing planned, which has no title.

    Attributes:
        cells: The cell of each role.
        named: The text of every cell, by its column's header.
        group: The date that it is listed under.
        header: The header of its title.
    """

    cells: dict[PlanRole, Cell] = field(default_factory=dict)
    named: dict[str, str] = field(default_factory=dict)
    group: str | None = None
    header: str = ""

    def text(self, role: PlanRole) -> str:
        """The text of a role's cell."""
        cell = self.cells.get(role)
        return cell.text if cell is not None else ""

    @property
    def date(self) -> str:
        """The date as printed in its cell, or in the heading that it is listed under."""
        return self.text("date") or self.group or ""


def register_rows(table: Table, header: PlanHeader | None, group: str | None = None) -> list[PlanRow]:
    """The rows of a register, or of a list of dates with their items; empty if the table is neither.

    Args:
        table: The table.
        header: Its header, or that of the table that it continues.
        group: The date of the meeting whose items it continues.
    """
    header = header or header_by_content(table)
    if header is None:
        return []
    above = [cell.text for row in table.rows[: header.row + 1] for cell in row if is_planned_date(cell.text)]
    reader = _RegisterReader(header, above[-1] if above else group)  # the first date may be in or above the header
    for own, cells in zip(table.rows[header.row + 1 :], cells_by_column(table)[header.row + 1 :], strict=True):
        reader.read(own, cells)
    return reader.rows


@dataclass
class _RegisterReader:
    """Reads the body of a table row by row, keeping track of the date that the rows are listed under."""

    header: PlanHeader
    group: str | None
    rows: list[PlanRow] = field(default_factory=list)

    def read(self, own: Sequence[Cell], cells: dict[int, Cell]) -> None:
        """Read one row, given the cells that start in it and the cell in each column."""
        filled = [cell for cell in own if cell.text]
        if len(filled) == 1 and len(own) == len(cells) and self._read_heading(filled[0], own):
            return
        if is_dated_header(filled):
            self.group = filled[0].text
        elif filled and not (len(filled) > 1 and repeats_header(texts_by_column(filled), self.header.names)):
            self._read_items(cells)

    def _read_heading(self, cell: Cell, row: Sequence[Cell]) -> bool:
        """Read a row's only text as a date, a heading or a summary, and return whether it is one."""
        role = self.header.roles.get(cell.column) if cell.colspan == 1 else None
        if is_planned_time(cell.text):
            if role == "date":
                self.rows.append(PlanRow({"date": cell}))
            self.group = cell.text
            return True
        if self._is_summary(cell):
            self.rows[-1].cells["summary"] = cell
            return True
        if not is_heading_row(row) or (role == "title" and _titles_are_bold(self.rows)):
            return False
        if is_unscheduled(cell.text):  # any other heading, such as "Pre-decision scrutiny", is within a meeting
            self.group = None
        return True

    def _is_summary(self, cell: Cell) -> bool:
        """Whether a cell is a plain sentence across the table, under an item that has no summary."""
        above = self.rows[-1].cells if self.rows else {}
        is_sentence = not cell.bold and cell.text.endswith(".") and 2 * cell.colspan > self.header.width
        return is_sentence and "title" in above and "summary" not in above

    def _read_items(self, cells: dict[int, Cell]) -> None:
        row = _row(cells, self.header, self.group)
        if self.rows and _is_remainder(row, self.rows[-1]):
            above = self.rows[-1]
            joined = {role: join_cells(above.cells[role], cell) for role, cell in row.cells.items() if cell.text}
            self.rows[-1] = _with_cells(above, joined)
            return
        if row.text("date") and self.header.dates_lead:  # printed once for the items below it
            self.group = row.date
        others = (cells[column] for column in self.header.more_titles if column in cells)
        rows = [row, *(replace(row, cells={**row.cells, "title": cell}) for cell in others)]
        planned = [
            candidate for candidate in rows if candidate.text("title") and not is_placeholder(candidate.text("title"))
        ]
        dated = (copy for planned_row in planned for copy in _for_each_date(planned_row, self.header))
        self.rows += [item for dated_row in dated for item in _split_items(dated_row, listed=len(rows) > 1)]
        if not planned and row.text("title") and row.text("date"):
            self.rows.append(PlanRow({"date": row.cells["date"]}))


def is_placeholder(text: str) -> bool:
    """Whether a text only says that a meeting has no items: "TBC", "Nothing planned yet"."""
    return _PLACEHOLDER.fullmatch(text.strip(".()")) is not None


def _is_remainder(row: PlanRow, above: PlanRow) -> bool:
    """Whether a row is only the next line of the one above, as converters write: no date, and a lower-case title."""
    if row.text("date") or not row.text("title")[:1].islower() or row.cells["title"].blocks[0].label:
        return False
    return all(above.text(role) for role in row.cells if row.text(role))


def _row(cells: dict[int, Cell], header: PlanHeader, group: str | None) -> PlanRow:
    row = PlanRow(
        cells={role: cells[column] for column, role in header.roles.items() if column in cells and role != "other"},
        named={header.names.get(column) or f"column {column + 1}": cells[column].text for column in sorted(cells)},
        group=group,
        header=next(header.names.get(column, "") for column, role in header.roles.items() if role == "title"),
    )
    if row.text("date").lower() in _DITTO or (group and header.dates_lead and is_time_or_venue(row.text("date"))):
        del row.cells["date"]
    revised = cells.get(header.revised_date) if header.revised_date is not None else None
    if revised is not None and is_planned_time(revised.text):
        row.cells["date"] = revised
    return row


def _for_each_date(row: PlanRow, header: PlanHeader) -> list[PlanRow]:
    """A row for each meeting, if a column of "Meeting dates" lists several for one item."""
    column = header.column("date")
    if column is None or "date" not in row.cells or not header.names.get(column, "").lower().endswith(("dates", "(s)")):
        return [row]
    dates = cell_parts(row.cells["date"])
    if len(dates) < 2 or not all(is_only_date(date.text) for date in dates):
        return [row]
    return [_with_cells(row, {"date": date}) for date in dates]


def _titles_are_bold(rows: Sequence[PlanRow]) -> bool:
    return bool(rows) and "title" in rows[-1].cells and rows[-1].cells["title"].bold


def _split_items(row: PlanRow, *, listed: bool) -> list[PlanRow]:
    """One row for each item, if a meeting's row lists several or puts each beside its officer.

    Args:
        row: The row.
        listed: Whether its column is known to list items.
    """
    titles = cell_parts(row.cells["title"])
    officers = cell_parts(row.cells["lead_officer"], len(titles)) if "lead_officer" in row.cells else []
    if len(titles) > 1 and len(officers) == len(titles) and all(is_person_name(officer.text) for officer in officers):
        return [_with_cells(row, {"title": a, "lead_officer": b}) for a, b in zip(titles, officers, strict=True)]
    if not titles or not (listed or _lists_items(row)):
        return [row]
    titles = cell_parts(_without_sub_points(row.cells["title"]))
    items = split_list(titles[0]) if len(titles) == 1 else item_titles(titles)
    return [_with_cells(row, {"title": title}) for title in items]


def _without_sub_points(cell: Cell) -> Cell:
    """Drop the lettered points under one item of several: "Damp, covering: (a) surveys (b) repairs", then "Rents"."""
    lettered = [block.numeral is not None and block.numeral.isalpha() for block in cell.blocks]
    items = [block for block, is_point in zip(cell.blocks, lettered, strict=True) if not is_point]
    if not any(lettered) or lettered[0] or sum(not block.text.endswith(":") for block in items) < 2:
        return cell
    introduce = {id(block) for block, is_point in zip(cell.blocks, lettered[1:], strict=False) if is_point}
    blocks = [replace(block, text=block.text.rstrip(":")) if id(block) in introduce else block for block in items]
    return replace(cell, blocks=blocks)


def _lists_items(row: PlanRow) -> bool:
    """Whether the paragraphs of a title cell are several items, as opposed to a title and its description."""
    blocks = row.cells["title"].blocks
    if _SEVERAL.search(row.header) or (len(blocks) > 1 and all(block.kind == "list_item" for block in blocks)):
        return True
    columns = [text for text in row.named.values() if not MEETING_NUMBER.fullmatch(text)]
    return "date" in row.cells and (len(columns) == 2 or not row.header)


def _with_cells(row: PlanRow, cells: dict[PlanRole, Cell]) -> PlanRow:
    texts = {row.text(role): cell.text for role, cell in cells.items()}
    return replace(
        row, cells=row.cells | cells, named={name: texts.get(text, text) for name, text in row.named.items()}
    )


def listed_titles(cell: Cell) -> Sequence[Cell]:
    """The titles in the cell of one meeting, whether paragraphs or semicolons separate them."""
    parts = cell_parts(cell)
    titles = item_titles(parts)
    return split_list(titles[0]) if titles and len(parts) == 1 else titles


def split_list(part: Cell) -> list[Cell]:
    """A cell for each item of "Damp; Rents; Voids" or "Damp • Rents". Each item must start with a capital."""
    texts = [text.strip() for text in _ITEM_SEPARATOR.split(part.text.rstrip(";."))]
    if len(texts) < 2 or not all(text[:1].isupper() or text[:1].isdecimal() for text in texts):
        return [part]
    return [replace(part, blocks=[part.blocks[0].excerpt(text)]) for text in texts]


def item_titles(parts: Sequence[Cell]) -> Sequence[Cell]:
    """The titles among the paragraphs listed for a meeting; the rest are descriptions, sub-points or labels."""
    if len(parts) == 1 and is_placeholder(parts[0].text):
        return []
    parts = [part for part in parts if not part.text.endswith(":")] or parts
    listed = [part for part in parts if part.blocks[0].kind == "list_item"]
    bold = [part for part in parts if part.bold]
    if parts and parts[0].bold and (not listed or listed[0] is parts[0] or len(bold) > 1):
        is_label = len(bold) == 1 and not any(part.text.endswith(".") for part in parts)
        return parts if is_label else bold
    return _outermost_items(parts, listed) if listed else parts


def _outermost_items(parts: Sequence[Cell], listed: Sequence[Cell]) -> list[Cell]:
    """The outermost list items, and any other paragraph that is not a description or a label."""
    level = min(part.blocks[0].level for part in listed)
    return [
        part
        for part in parts
        if part.blocks[0].level <= level and (part in listed or not _is_bold_or_has_full_stop(part))
    ]


def _is_bold_or_has_full_stop(part: Cell) -> bool:
    return part.text.endswith(".") or part.bold


def cell_parts(cell: Cell, lines: int = 0) -> list[Cell]:
    """A cell for each paragraph, split at deliberate line breaks, or at every line if it has `lines` of them."""
    parts: list[Block] = []
    for block in cell.blocks:
        if not has_words(block.text):
            continue
        if parts and _continues_phrase(parts[-1], block):
            last = parts.pop()
            parts.append(replace(last, text=f"{last.text} {block.text}", lines=[*last.lines, *block.lines]))
        elif breaks := _line_breaks(block, cell, at_every_line=len(block.lines) == lines):
            groups = (block.lines[start:end] for start, end in pairwise([0, *breaks, len(block.lines)]))
            parts.extend(block.excerpt(join_lines(line.text for line in group), group) for group in groups)
        else:
            parts.append(replace(block, label=None))
    return [replace(cell, blocks=[part]) for part in parts]


def _continues_phrase(above: Block, block: Block) -> bool:
    """Whether two paragraphs are one title: "Review of the" and "harbour dues", or "Dues" and "(Stage 1)"."""
    if block.label is not None:
        return False
    return block.text.startswith("(") or (block.text[0].islower() and ends_mid_phrase(above.text))


def _line_breaks(block: Block, cell: Cell, *, at_every_line: bool) -> list[int]:
    """The lines of a paragraph that start another entry. Its words may show that a line does not."""
    breaks = []
    for index, (above, line) in enumerate(pairwise(block.lines), 1):
        is_deliberate = cell.box is not None and next_word_fitted(above, line, cell.box.x1)
        if (at_every_line or is_deliberate) and not continues_title(above.text, line.text):
            breaks.append(index)
    return breaks
