"""Where the cells of a tagged table are drawn: its rows and columns against those of the grid on each page."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from itertools import pairwise

from agendaparse.document import Box, Run, Tag
from agendaparse.layout.tables.columns import Interval
from agendaparse.layout.tables.grid import Grid

MAX_PADDING = 8.0  # points between a cell's border and a fill that is drawn behind its text only
PADDED_SPAN = 3  # drawn columns in a cell with such padding on both sides


@dataclass(slots=True)
class Draft:
    """A cell of the structure tree with the runs its leaves lead to, by page."""

    tag: Tag
    row: int
    column: int
    rowspan: int
    colspan: int
    header: bool
    runs: dict[int, list[Run]] = field(default_factory=dict)


class Places:
    """Matches cells of a tagged table with drawn ones, by the words in them, and bridges the empty ones."""

    def __init__(self, drafts: list[Draft], grids: Mapping[int, Sequence[Grid]]) -> None:
        """Choose a grid on each page and find each cell's place in it.

        Args:
            drafts: Cells of one tagged table.
            grids: Grids drawn on each page it has words on.
        """
        self.drawn: dict[int, Grid] = {}
        self._at: dict[tuple[int, int, int], int] = {}  # (page, row, column) -> cell of the grid
        self._rows: dict[tuple[int, int], int] = {}
        self._columns: dict[tuple[int, int], int] = {}
        self._page_of_row = _pages_of_rows(drafts)
        for page, drawn in grids.items():
            if drawn:
                self._match(page, [d for d in drafts if page in d.runs], drawn)
        self._bridge(drafts)

    @property
    def ruled(self) -> bool:
        """Whether lines or fills part the cells: several of them stand in cells of a grid, most in their own."""
        own = len({(page, index) for (page, _, _), index in self._at.items()})
        return own >= 2 and own > 0.6 * len(self._at)

    def of(self, draft: Draft) -> tuple[int, Grid | None, int]:
        """Page of a cell, and the grid and the index of the drawn cell it stands in, if there is one."""
        page = min(draft.runs, default=self._page_of_row[draft.row])
        drawn = self.drawn.get(page)
        if drawn is None:
            return page, None, -1
        index = self._at.get((page, draft.row, draft.column))
        if index is None:
            row = self._rows.get((page, draft.row))
            column = self._columns.get((page, draft.column))
            if row is None or column is None:
                return page, None, -1
            index = drawn.owner[row * drawn.columns + column]
        return page, drawn, index

    def first_row(self, page: int) -> int | None:
        """The first row of the page's grid that tagged cells stand in."""
        return min((at for (p, _), at in self._rows.items() if p == page), default=None)

    def straighten(self, drafts: list[Draft]) -> None:
        """Put cells back whose words are drawn in another column than the one they are tagged in.

        Word writes the cells of a row cut by a page end in the wrong order; what is drawn is what a reader sees. Only
        an exchange with an empty cell of the row is made.
        """
        free = {(d.row, d.column): d for d in drafts if not d.runs and d.colspan == 1}
        for draft in drafts:
            if draft.colspan != 1 or len(draft.runs) != 1:
                continue
            (page,) = draft.runs
            index = self._at.get((page, draft.row, draft.column))
            if index is None or self._columns.get((page, draft.column)) is None:
                continue
            region = self.drawn[page].regions[index]
            if region.colspan != 1 or region.column == self._columns[page, draft.column]:
                continue
            wanted = [c for (p, c), at in self._columns.items() if p == page and at == region.column]
            other = free.get((draft.row, wanted[0])) if len(wanted) == 1 else None
            if other is not None:
                del free[draft.row, other.column], self._at[page, draft.row, draft.column]
                other.column, draft.column = draft.column, other.column
                self._at[page, draft.row, draft.column] = index
                free[draft.row, other.column] = other

    def _match(self, page: int, drafts: list[Draft], candidates: Sequence[Grid]) -> None:
        """Choose the grid that holds most of the words, and see which drawn cell each tagged cell fills."""
        best: dict[int, int] = {}
        chosen: Grid | None = None
        boxes = (draft.runs[page][0].box for draft in drafts)
        middles = [((x0 + x1) / 2, (top + bottom) / 2) for x0, top, x1, bottom in boxes]
        for drawn in candidates:
            held: dict[int, int] = {}
            for i, (x, y) in enumerate(middles):
                index = drawn.region_at(x, y)
                if index is not None:
                    held[i] = index
            if len(held) > len(best):
                best, chosen = held, drawn
        if chosen is None or len(best) < 0.5 * len(drafts):
            return
        self.drawn[page] = chosen
        rows: defaultdict[int, Counter[int]] = defaultdict(Counter)
        columns: defaultdict[int, Counter[int]] = defaultdict(Counter)
        for i, index in best.items():
            draft, region = drafts[i], chosen.regions[index]
            self._at[page, draft.row, draft.column] = index
            if draft.rowspan == 1:
                rows[draft.row][region.row] += 1
            if draft.colspan == 1:
                columns[draft.column][region.column] += 1
        for row, votes in rows.items():
            self._rows[page, row] = votes.most_common(1)[0][0]
        for column, votes in columns.items():
            self._columns[page, column] = votes.most_common(1)[0][0]

    def _bridge(self, drafts: list[Draft]) -> None:
        """Give rows and columns without a word the drawn ones that lie between their neighbours'."""
        width = max(d.column + d.colspan for d in drafts)
        height = max(d.row for d in drafts) + 1
        for page, drawn in self.drawn.items():
            self._infer_columns(page, drawn, width)
            for row in range(height):
                if self._page_of_row.get(row) != page or (page, row) in self._rows:
                    continue
                before, after = self._rows.get((page, row - 1)), self._rows.get((page, row + 1))
                guess = before + 1 if before is not None else after - 1 if after is not None else -1
                if 0 <= guess < drawn.rows and guess != after:
                    self._rows[page, row] = guess

    def _infer_columns(self, page: int, grid: Grid, width: int) -> None:
        """Match the columns without text to the unused drawn columns between their neighbours."""
        if grid.columns == width:
            for column in range(width):
                self._columns.setdefault((page, column), column)
            return
        used = {grid.regions[index] for (number, _, _), index in self._at.items() if number == page}
        covered = {n for one in used if one.colspan <= PADDED_SPAN for n in range(one.column, one.column + one.colspan)}
        unused = [n for n in range(grid.columns) if n not in covered and grid.xs[n + 1] - grid.xs[n] > MAX_PADDING]
        matched = [(column, at) for (number, column), at in self._columns.items() if number == page]
        for (left, low), (right, high) in pairwise([(-1, -1), *sorted(matched), (width, grid.columns)]):
            between = [n for n in unused if low < n < high]
            if len(between) == right - left - 1:
                self._columns.update({(page, column): at for column, at in enumerate(between, left + 1)})


def _pages_of_rows(drafts: list[Draft]) -> dict[int, int]:
    """The page each row begins on; rows without words follow the row before them."""
    pages: dict[int, list[int]] = {}
    for draft in drafts:
        pages.setdefault(draft.row, []).extend(draft.runs)
    last = min(page for draft in drafts for page in draft.runs)
    found: dict[int, int] = {}
    for row in sorted(pages):
        found[row] = last = min(pages[row], default=last)
    return found


def put_under_columns(drafts: Sequence[Draft]) -> None:
    """Move the cells of rows that lack some to the columns they are printed in; a lone one runs across the table."""
    rows: dict[int, list[Draft]] = defaultdict(list)
    for draft in drafts:
        rows[draft.row].append(draft)
    width = max((draft.column + draft.colspan for draft in drafts), default=0)
    short = [row for row in rows.values() if row[-1].column + row[-1].colspan < width]
    if not short or any(draft.rowspan > 1 for draft in drafts):
        return
    columns = _column_extents(draft for row in rows.values() if len(row) == width for draft in row)
    for row in short:
        places = [_columns_under(draft, columns) for draft in row]
        if len(row) == 1 and len(places[0]) > 1:
            row[0].column, row[0].colspan = 0, width
        elif all(len(place) == 1 for place in places) and all(a < b for a, b in pairwise(places)):
            for draft, (column,) in zip(row, places, strict=True):
                draft.column = column


def clear_end_of_row_marks(drafts: Sequence[Draft]) -> None:
    """Move text out of the extra last cell with which Word tags the end of each row.

    Word puts the second half of a cell that a page break cut there. It goes to the empty cell where it is printed.
    """
    last = max(draft.column for draft in drafts)
    filled = [draft for draft in drafts if draft.runs and draft.colspan == 1]
    misplaced = [draft for draft in filled if draft.column == last]
    if len({page for draft in misplaced for page in draft.runs}) < len(misplaced):
        return  # more than one on a page: a real column
    columns = _column_extents(draft for draft in filled if draft.column < last)
    empty = {(draft.row, draft.column): draft for draft in drafts if not draft.runs and draft.colspan == 1}
    for draft in misplaced:
        under = _columns_under(draft, columns)
        if len(under) == 1 and (other := empty.get((draft.row, under[0]))) is not None:
            other.column, draft.column = draft.column, other.column


def _column_extents(drafts: Iterable[Draft]) -> dict[int, Interval]:
    """The horizontal extent of the text in each column."""
    columns: dict[int, Interval] = {}
    for draft in drafts:
        if draft.runs:
            x0, x1 = _extent(draft)
            low, high = columns.get(draft.column, (x0, x1))
            columns[draft.column] = min(x0, low), max(x1, high)
    return columns


def _extent(draft: Draft) -> Interval:
    around = Box.around(run.box for runs in draft.runs.values() for run in runs)
    return around.x0, around.x1


def _columns_under(draft: Draft, columns: dict[int, Interval]) -> list[int]:
    if not draft.runs:
        return []
    x0, x1 = _extent(draft)
    return [column for column, (low, high) in sorted(columns.items()) if min(x1, high) > max(x0, low)]
