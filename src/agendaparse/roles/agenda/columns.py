"""Find the columns of an agenda: number, title, pages, contact and others."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import pairwise
from statistics import median_low

from agendaparse.document import Block, Box, Cell, Line, Run, Segment, Table
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import starts_with_date
from agendaparse.grammar.meetings.agenda_words import is_column_heading
from agendaparse.grammar.numbers.minute_numbers import is_minute_number
from agendaparse.grammar.numbers.pages import find_page_range, parse_pages_cell
from agendaparse.grammar.reports.contacts import find_telephones
from agendaparse.layout.block_builder import make_block
from agendaparse.layout.lines import text_of
from agendaparse.roles.series import integers_in

MAX_FIELD_WORDS = 8  # of a time, a reference or a name
ASIDE = 20.0  # points by which a range in the margin is left of most lines

_PAGES_PART = regex.compile(
    r"[(\[]?\s*(?:pages?|pp?\.?|tudalen(?:nau)?)?\s*(?:\d{1,4}\s*)?(?:[-–—]|to|,|and)?\s*(?:\d{1,4})?\s*[)\]]?",
    regex.IGNORECASE,
)
_PAGES_ALONE = regex.compile(r"\d{1,4}\s*[-–—]\s*\d{1,4}")
_TIME_CELL = regex.compile(r"(?:\d{1,2}(?:[.:]\d\d)?\s*(?:[ap]\.?m\.?)?(?:\s*[-–]\s*)?){1,2}", regex.IGNORECASE)
_BARE_PAGES = regex.compile(r"\d{1,4}(?:\s*[-–—]\s*\d{1,4})?")
_NUMBER_CELL = regex.compile(
    r"""(?x)
    (?: \* | (?-i: E\d? \s ) )? \s* (?: item \s* )? \(?          # "* 3.", "E1 5." (exempt), "Item 4"
    (?: \d{1,4} (?: \s? \.\d{1,2} ){0,2} \s?                     # "4", "4.1", "4 .1", "4.1.2"
        (?: [a-z] | \( (?: [a-z]{1,3} | [ivx]+ | \d{1,2} ) \) )?   # "4a", "4(ii)", "4(1)"
      | [A-Z]{1,2} \d{1,2}                                       # "A1"
      | (?<! \p{L} ) [a-z]                                       # "b"
    ) \)? [.:)]? \s* \*?
    """,
    regex.IGNORECASE,
)


def is_item_number(text: str) -> bool:
    """Whether a cell holds nothing but the number of an item."""
    if len(text) > 13:
        return False
    return _NUMBER_CELL.fullmatch(text) is not None or (is_minute_number(text) and not starts_with_date(text))


def roles_of_columns(table: Table) -> tuple[dict[int, str], set[int]]:
    """The role of each headed column of a table, and its header rows.

    Returns:
        Role by column, for those a heading names; indices of the heading rows.
    """
    roles: dict[int, str] = {}
    head: set[int] = set()
    for index, row in enumerate(table.rows):
        said = {cell.column: is_column_heading(cell.text) for cell in row if cell.text}
        known = set(said.values())
        told = known - {None, "other"}  # "Item | Title | Report Reference"
        margin_only = index == 0 and known == {"other"} and 0 not in said  # "Wards" over the last column
        if not margin_only and not {"pages", "contact", "number", "either"} & known:
            continue
        if None in known and (len(told) < 2 or index):
            continue
        head.add(index)
        if len(said) == table.width and not {"title", "either"} & known:  # "No", "Action", "Owner"
            said |= {column: "title" for column, role in [*said.items()][:2] if role == "other"}
        for column, role in said.items():
            roles.setdefault(column, _by_cells(table, column, index, role) if role in (None, "either") else role)
    return roles, head


def _by_cells(table: Table, column: int, index: int, role: str | None) -> str:
    """The role of a column with an ambiguous header, such as "Item" or "Details", judged by its cells."""
    below = [c.text for row in table.rows[index + 1 :] for c in row if c.column == column and c.text and c.colspan == 1]
    if role is None:
        return "title" if any(len(text.split()) > MAX_FIELD_WORDS for text in below) else "other"
    return "number" if below and 2 * sum(map(is_item_number, below)) >= len(below) else "title"


def role_of_cell(cell: Cell, place: int, cells: Sequence[Cell], roles: dict[int, str]) -> str:
    """The role of one cell of an agenda row, by its column's header and by its own text.

    Args:
        cell: The cell.
        place: Its place among the cells of the row that hold text.
        cells: Those cells.
        roles: Roles of the headed columns.
    """
    role, text = roles.get(cell.column), cell.text
    if place and is_column_heading(text) == "pages":  # repeated beside the heading of each part
        return "other"
    if role == "other" and _marks_pages(text):  # the pages share the margin with the wards
        return "pages"
    if role == "title" and place and not is_item_number(cells[place - 1].text) and _is_pages_cell(text):
        return "pages"  # the number shares a cell with the title, so the row's columns are not those of the header
    if role is not None:
        return "title" if role == "number" and not is_item_number(text) else role
    timed = len(cells) > 2 and _is_time(cells[0].text) and is_item_number(cells[1].text)
    if timed and place == 0:
        return "other"
    if place == timed:
        return "number" if len(cells) > place + 1 and is_item_number(text) else "title"
    return "pages" if _is_pages_cell(text) else "title"


def _is_pages_cell(text: str) -> bool:
    """Whether a cell holds only pages, or words in their place such as "To follow". A title may end with pages."""
    found = parse_pages_cell(text)
    return found is not None and len(found.raw) >= len(text.strip()) - 4


def _is_time(text: str) -> bool:
    """Whether a cell is the time at which an item is expected to start."""
    return not text.isdecimal() and _TIME_CELL.fullmatch(text) is not None


@dataclass(frozen=True, slots=True)
class LooseColumns:
    """The left edges of the columns of an agenda that is not a table; None if there is no such column.

    `other` is a column that the model has no field for ("Lead", "Ward"). A range left of `margin` is an item's pages.
    """

    pages: float | None = None
    contact: float | None = None
    other: float | None = None
    margin: float = 0.0

    def split(self, block: Block) -> Iterator[tuple[str, Block]]:
        """Split a block into its text in each column, the title first."""
        if not block.lines:
            yield "title", block
            return
        shares: dict[str, list[Line]] = {"title": [], "other": [], "pages": [], "contact": []}
        for line in block.lines:
            by_role: dict[str, list[Segment]] = {}
            for segment in self._cut(line.segments):
                by_role.setdefault(self._role(segment), []).append(segment)
            for role, segments in by_role.items():
                shares[role].append(line if len(by_role) == 1 else Line(line.page, segments))
        if len(shares["title"]) == len(block.lines) and not any(shares[role] for role in shares if role != "title"):
            yield "title", block
            return
        for role, lines in shares.items():
            if lines:
                yield role, make_block(lines) if role == "title" else _plain(lines)

    def _cut(self, segments: Sequence[Segment]) -> Iterator[Segment]:
        """Split segments at column edges where the gap was too narrow for layout to split them."""
        for segment in segments:
            rest = segment
            for edge in sorted(edge for edge in (self.pages, self.contact, self.other) if edge is not None):
                later = [run for run in rest.runs if run.box.x0 > edge - 4]
                before = [run for run in rest.runs if run.box.x0 <= edge - 4]
                if not before or not later:
                    continue
                piece = _segment(later)
                if edge == self.pages and not _is_pages_part(piece.text) and self.contact is None:
                    continue
                yield _segment(before)
                rest = piece
            yield rest

    def _role(self, segment: Segment) -> str:
        """The column of a segment. Text in the pages column that is no page number belongs to the title."""
        if segment.box.x0 < self.margin and _PAGES_ALONE.fullmatch(segment.text):
            return "pages"
        if self.other is not None and segment.box.x0 > self.other - ASIDE and _marks_pages(segment.text):
            return "pages"
        edges = {"pages": self.pages, "contact": self.contact, "other": self.other}
        if not _is_pages_part(segment.text) and is_column_heading(segment.text) != "pages":
            del edges["pages"]
        begun = {edge: name for name, edge in edges.items() if edge is not None and edge <= segment.box.x0 + 4}
        return begun[max(begun)] if begun else "title"


def _segment(runs: Sequence[Run]) -> Segment:
    return Segment(text_of(runs), Box.around(run.box for run in runs), list(runs))


def _plain(lines: list[Line]) -> Block:
    """A block whose leading digits are text and not a label."""
    block = make_block(lines)
    if block.label:
        block.text, block.label = f"{block.label} {block.text}".strip(), None
    return block


def _is_pages_part(text: str) -> bool:
    return parse_pages_cell(text) is not None or (len(text) < 24 and _PAGES_PART.fullmatch(text) is not None)


def loose_columns(blocks: Sequence[Block], before: LooseColumns | None = None) -> LooseColumns:
    """Find the pages and contact columns that are set with tabs on one page.

    Args:
        blocks: The page's blocks outside tables.
        before: The columns of the page before, which apply if this page shows none.
    """
    segments = [segment for block in blocks for line in block.lines for segment in line.segments]
    if not segments:
        return before or LooseColumns()
    left, right = min(s.box.x0 for s in segments), max(s.box.x1 for s in segments)
    middle = left + 0.4 * (right - left)
    beyond = [s for s in segments if s.box.x0 > middle]
    pages = [s.box.x0 for s in beyond if _marks_pages(s.text)]
    bottom = max(s.box.top for s in segments)  # the last line heads nothing: "... ON RECYCLED" / "PAPER"
    heads = [s for s in beyond if is_column_heading(s.text) in ("pages", "contact", "other") and s.box.top < bottom]
    rows = [s for s in heads if any(o is not s and abs(o.box.mid_y - s.box.mid_y) < 4 for o in heads)]
    over = [s for s in heads if is_column_heading(s.text) == "pages"]
    pages += [
        s.box.x0
        for s in beyond
        if s in over or (_BARE_PAGES.fullmatch(s.text) and any(s.box.overlap_x(o.box) > 0 for o in over))
    ]
    contact = [s.box.x0 for s in rows if is_column_heading(s.text) == "contact"]
    wards = [s for s in heads if s.text.lower().startswith("ward") and not s.text.endswith(":")]
    other = [s.box.x0 for s in (*rows, *wards) if is_column_heading(s.text) == "other"]
    pages = pages or _aligned_page_numbers(beyond, segments)
    if pages and not contact:
        contact = [
            s.box.x0 for s in beyond if s.box.x0 > min(pages) + 20 and (find_telephones(s.text) or "@" in s.text)
        ]
    known = before or LooseColumns()
    return LooseColumns(
        min(pages, default=known.pages),
        min(contact, default=known.contact),
        min(other, default=known.other),
        median_low(line.segments[0].box.x0 for block in blocks for line in block.lines) - ASIDE,
    )


def _aligned_page_numbers(beyond: Sequence[Segment], segments: Sequence[Segment]) -> list[float]:
    """The left edges of bare page numbers that are aligned, end the lines of titles, and count up."""
    found = [s for s in beyond if _BARE_PAGES.fullmatch(s.text)]
    if len(found) < 2:
        return []
    left, edge = min(s.box.x0 for s in found), max(s.box.x1 for s in found)
    found = [s for s in found if edge - s.box.x1 < 4 or s.box.x0 - left < 4]
    found = [s for s in found if any(_left_of(o, s) for o in segments) and not any(_left_of(s, o) for o in segments)]
    pages = [integers_in(s.text) for s in found]
    ranges = sum(len(figures) > 1 for figures in pages)
    counted = all(a[0] < b[0] for a, b in pairwise(pages)) and (ranges > 1 or len(found) > 2)
    return [s.box.x0 for s in found] if len(found) > 1 and counted else []


def _left_of(other: Segment, segment: Segment) -> bool:
    return other is not segment and other.box.x1 < segment.box.x0 and abs(other.box.mid_y - segment.box.mid_y) < 4


def _marks_pages(text: str) -> bool:
    found = find_page_range(text)
    return found is not None and found.first is not None and len(found.raw) >= len(text) - 2
