"""Plans printed as a table with a row for each item or for each meeting."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from itertools import pairwise
from typing import NamedTuple

from agendaparse.document import Block, Cell, Table
from agendaparse.extractors.printed_tables import heads_group, standing
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.names.parse import is_person_name
from agendaparse.grammar.tables.plan_columns import PlanRole, plan_role
from agendaparse.grammar.tables.plan_dates import is_planned_date, is_planned_time, is_unscheduled
from agendaparse.grammar.tables.status import has_words
from agendaparse.grammar.text import fold, join_lines
from agendaparse.layout.breaks import had_room
from agendaparse.layout.tables import join_cut_rows

_SEVERAL = regex.compile(r"\b(?:items|topics|reports|matters|issues|subjects|agenda$)|\(s\)", regex.IGNORECASE)
"""In the header of a column whose cells list several items."""
_MEETING_NUMBER = regex.compile(r"(?:meeting )?\d{1,2}(?:st|nd|rd|th)?\.?", regex.IGNORECASE)
_PLACEHOLDER = regex.compile(
    r"tb[acd]|to be (?:confirmed|agreed|determined|advised)|none|n/a|[-–—]+"
    r"|no (?:items?|business|reports?)(?: (?:currently |yet )?(?:scheduled|planned|identified))?",
    regex.IGNORECASE,
)
DATES_PER_NOTE = 2  # in a column of dates that also has notes such as "Site visit, week of 3 May"
HEADER_ROWS = 4  # at the top of a table, among which its header is
KNOWN_HEADERS = 0.5  # share of the headers that must have a role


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


class Header(NamedTuple):
    """The header of a register: its row (-1 if it has none), its width, and each column's role and name."""

    row: int
    width: int
    roles: dict[int, PlanRole]
    names: dict[int, str]

    def is_continued_by(self, table: Table) -> bool:
        """Whether a table without a header of its own has the same columns."""
        first = [cell for cell in table.rows[0] if cell.text] if table.rows else []
        emphasised = len(first) > 1 and all(cell.bold or cell.header for cell in first)
        return table.width == self.width > 2 and not emphasised


def find_header(table: Table) -> Header | None:
    """The header of a register, which names a title column and at least one other; None if there is none."""
    for number, row in enumerate(table.rows[:HEADER_ROWS]):
        cells = [cell for cell in row if cell.text]
        if len(cells) < 2:
            continue
        if sum(is_planned_date(cell.text) for cell in cells) > 1:
            return None  # a column for each meeting
        roles = _roles(cells, table.rows[number + 1 :])
        if len(roles) < KNOWN_HEADERS * len(cells) or "title" not in roles.values() or len({*roles.values()}) < 2:
            return None
        return Header(number, table.width, roles, {cell.column: cell.text for cell in cells})
    return None


def _roles(headers: Sequence[Cell], body: Sequence[Sequence[Cell]]) -> dict[int, PlanRole]:
    """The role of each column by its header. The cells decide which of several holds the dates or the titles."""
    named = [(cell.column, role) for cell in headers if (role := plan_role(cell.text)) is not None]
    if _is_dated_header(headers):
        named = [(headers[0].column, "title"), *(pair for pair in named if pair[0] != headers[0].column)]
    if not named:
        return {}
    texts = {cell.column: _texts(body, cell.column) for cell in headers}
    dated = [column for column, found in texts.items() if 2 * sum(map(is_planned_time, found)) > len(found)]
    if dated and not any(role == "date" and column in dated for column, role in named):
        named += [(column, "date") for column in dated if column not in dict(named)][:1]
    named.sort(key=lambda pair: pair[1] == "date" and pair[0] not in dated)  # "Meeting" may hold numbers
    named = [
        (c, "other" if role == "title" and texts[c] and not any(map(has_words, texts[c])) else role)
        for c, role in named
    ]
    roles: dict[int, PlanRole] = {}
    second_titles: list[tuple[int, PlanRole]] = [(column, "summary") for column, role in named if role == "title"]
    for column, role in [*named, *second_titles]:  # "Subject" beside "Decision to be taken"
        if column not in roles and (role == "other" or role not in roles.values()):
            roles[column] = role
    return roles


def _texts(rows: Sequence[Sequence[Cell]], column: int) -> list[str]:
    return [cell.text for row in rows[:12] if len(row) > 1 for cell in row if cell.column == column and cell.text]


def _is_dated_header(cells: Sequence[Cell]) -> bool:
    """Whether a row has a meeting's date above the titles and ordinary headers above the other columns."""
    others = cells[1:]
    if not others or not is_planned_date(cells[0].text) or not all(cell.bold or cell.header for cell in others):
        return False
    return all(plan_role(cell.text) not in (None, "title", "date") for cell in others)


def register_rows(table: Table, header: Header | None, group: str | None = None) -> list[PlanRow]:
    """The rows of a register, or of a list of dates with their items; empty if the table is neither.

    Args:
        table: The table.
        header: Its header, or that of the table that it continues.
        group: The date of the meeting whose items it continues.
    """
    table = join_cut_rows(table)
    header = header or _header_by_content(table)
    if header is None:
        return []
    above = [cell.text for row in table.rows[: header.row + 1] for cell in row if is_planned_date(cell.text)]
    group = above[-1] if above else group  # the first meeting's date may be above the header, or in it
    rows: list[PlanRow] = []
    for own, cells in zip(table.rows[header.row + 1 :], standing(table)[header.row + 1 :], strict=True):
        full = [cell for cell in own if cell.text]
        lone = full[0] if len(full) == 1 and len(own) == len(cells) else None
        role = header.roles.get(lone.column) if lone is not None and lone.colspan == 1 else None
        if lone is not None and role == "date" and is_planned_time(lone.text):
            rows.append(PlanRow({"date": lone}))
            group = lone.text
        elif (lone is not None and is_planned_time(lone.text)) or _is_dated_header(full):
            group = full[0].text
        elif lone is not None and heads_group(own) and not (role == "title" and _titles_are_bold(rows)):
            group = None if is_unscheduled(lone.text) else group  # "Pre-decision scrutiny" is within a meeting
        elif full and not _repeats_header(full, header):
            row = _row(cells, header, group)
            if row.text("date") and _dates_lead(header):  # printed once for the items below it
                group = row.date
            if _PLACEHOLDER.fullmatch(row.text("title").strip(" .()")):
                rows.extend([PlanRow({"date": row.cells["date"]})] if row.text("date") else ())
            elif row.text("title"):
                rows.extend(_split_items(row))
    return rows


def _row(cells: dict[int, Cell], header: Header, group: str | None) -> PlanRow:
    title = next(column for column, role in header.roles.items() if role == "title")
    return PlanRow(
        cells={role: cells[column] for column, role in header.roles.items() if column in cells and role != "other"},
        named={header.names.get(column) or f"column {column + 1}": cells[column].text for column in sorted(cells)},
        group=group,
        header=header.names.get(title, ""),
    )


def _dates_lead(header: Header) -> bool:
    """Whether the date column is left of the title."""
    return next(role for _, role in sorted(header.roles.items()) if role in ("date", "title")) == "date"


def _titles_are_bold(rows: Sequence[PlanRow]) -> bool:
    return bool(rows) and "title" in rows[-1].cells and rows[-1].cells["title"].bold


def _header_by_content(table: Table) -> Header | None:
    """The columns of a table whose header is missing, partly blank or unknown.

    The first column with words must be mostly dates, and the wordiest column after it holds the titles.
    """
    rows = [(number, row) for number, row in enumerate(table.rows) if sum(bool(cell.text) for cell in row)]
    start = next((n for n, (_, row) in enumerate(rows) if any(is_planned_date(cell.text) for cell in row)), None)
    if table.width < 2 or start is None or start > HEADER_ROWS:
        return None
    top, above = rows[start - 1] if start else (-1, [])
    names = {cell.column: cell.text for cell in above if cell.text and cell.colspan < table.width}
    body = [cell for _, row in rows[start:] for cell in row if cell.text]
    date = _date_column(body, len(table.rows))
    if date is None or plan_role(names.get(date, "")) not in ("date", None):
        return None
    lengths: Counter[int] = Counter()
    for cell in body:
        if cell.column > date and not is_planned_date(cell.text):
            lengths[cell.column] += len(cell.text)
    if not lengths:
        return None
    return Header(top, table.width, {date: "date", lengths.most_common(1)[0][0]: "title"}, names)


def _date_column(body: Sequence[Cell], rows: int) -> int | None:
    """The first column, or the second after one of meeting numbers, if it holds dates and few other notes."""
    column = 1 if all(_MEETING_NUMBER.fullmatch(cell.text) for cell in body if cell.column == 0) else 0
    texts = [cell.text for cell in body if cell.column == column]
    dated = sum(map(is_planned_date, texts))
    notes = len(texts) - dated - sum(is_unscheduled(text) and not is_planned_date(text) for text in texts)
    return column if dated > DATES_PER_NOTE * notes and (dated > 1 or rows <= 2) else None


def _split_items(row: PlanRow) -> list[PlanRow]:
    """One row for each item, if a meeting's row lists several or puts each beside its officer."""
    titles = cell_parts(row.cells["title"])
    officers = cell_parts(row.cells["lead_officer"], len(titles)) if "lead_officer" in row.cells else []
    paired = len(officers) == len(titles) and all(is_person_name(officer.text) for officer in officers)
    blocks = row.cells["title"].blocks
    listed = len(blocks) > 1 and all(block.kind == "list_item" for block in blocks)
    columns = [text for text in row.named.values() if not _MEETING_NUMBER.fullmatch(text)]
    per_meeting = ("date" in row.cells and (len(columns) == 2 or not row.header)) or _SEVERAL.search(row.header)
    if len(titles) < 2 or not (paired or listed or per_meeting):
        return [row]
    rows = []
    for number, title in enumerate(titles if paired else item_titles(titles)):
        cells: dict[PlanRole, Cell] = {**row.cells, "title": title}
        if paired:
            cells["lead_officer"] = officers[number]
        texts = {row.text(role): cell.text for role, cell in cells.items()}
        rows.append(replace(row, cells=cells, named={name: texts.get(text, text) for name, text in row.named.items()}))
    return rows


def item_titles(parts: Sequence[Cell]) -> Sequence[Cell]:
    """The titles among the paragraphs listed for a meeting; the rest are descriptions, sub-points or labels."""
    parts = [part for part in parts if not part.text.endswith(":")] or parts
    listed = [part for part in parts if part.blocks[0].kind == "list_item"]
    bold = [part for part in parts if part.bold]
    if parts and parts[0].bold and (not listed or parts[0].blocks[0].kind == "list_item" or len(bold) > 1):
        is_label = len(bold) == 1 and not any(part.text.endswith(".") for part in parts)
        return parts if is_label else bold
    if listed:
        outermost = min(part.blocks[0].level for part in listed)
        return [
            part for part in parts if part.blocks[0].level <= outermost and (part in listed or not _is_sentence(part))
        ]
    return parts


def _is_sentence(part: Cell) -> bool:
    return part.text.endswith(".") or part.bold


def cell_parts(cell: Cell, lines: int = 0) -> list[Cell]:
    """A cell for each paragraph, split at deliberate line breaks, or at every line if it has `lines` of them."""
    parts: list[Block] = []
    for block in (block for block in cell.blocks if has_words(block.text)):
        printed = block.lines
        broken = [cell.box is not None and had_room(*two, cell.box.x1) for two in pairwise(printed)]
        starts = [0, *(n for n, is_break in enumerate(broken, 1) if is_break or len(printed) == lines)]
        starts = [n for n in starts if n == 0 or not printed[n].text[:1].islower()]
        if len(starts) == 1:
            parts.append(replace(block, label=None))
        else:
            groups = (printed[start:end] for start, end in pairwise([*starts, len(printed)]))
            parts.extend(block.excerpt(join_lines(line.text for line in group), group) for group in groups)
    return [replace(cell, blocks=[part]) for part in parts]


def _repeats_header(cells: Sequence[Cell], header: Header) -> bool:
    return len(cells) > 1 and all(fold(cell.text) == fold(header.names.get(cell.column, "")) for cell in cells)
