"""Runs and icons into the cells of a grid."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass

from agendaparse.document import Block, Box, Cell, Line, Run, Segment, Table
from agendaparse.layout.block_builder import make_block
from agendaparse.layout.blocks import blocks_of
from agendaparse.layout.lines import text_of
from agendaparse.layout.tables.columns import is_figure
from agendaparse.layout.tables.grid import Grid

ENDS = frozenset("0123456789)%")  # of a figure


@dataclass(slots=True)
class FoundTable:
    """A table and the runs whose words it holds (the caller takes them out of the text, by identity).

    `open` is a table whose columns are not, or not all, parted by lines.
    """

    table: Table
    runs: list[Run]
    open: bool = False

    @property
    def crowded(self) -> bool:
        """Whether several figures stand side by side in its cells: more columns than are drawn."""
        texts = [cell.text for cell in self.table.cells if cell.blocks]
        shared = sum(all(map(is_figure, text.split()[-2:])) for text in texts if " " in text and text[-1] in ENDS)
        return shared > 2 and shared > 0.5 * len(self.table.rows)


def without(runs: list[Run], tables: Sequence[FoundTable]) -> list[Run]:
    """The runs that stand in none of the tables."""
    inside = {id(run) for table in tables for run in table.runs}
    return [run for run in runs if id(run) not in inside] if inside else runs


def table_of(grid: Grid, runs: Iterable[Run], page: int) -> FoundTable:
    """The grid with text, fills and icons in its cells."""
    texts: list[list[Run]] = [[] for _ in grid.regions]
    taken: list[Run] = []
    for run, index in placed(grid, runs):
        texts[index].append(run)
        taken.append(run)
    cells = [
        Cell(
            region.row,
            region.column,
            cell_blocks(texts[i], page),
            region.rowspan,
            region.colspan,
            grid.fills[i],
            page=page,
            box=grid.box_of(region),
            drawings=grid.icons.get(i, ()),
        )
        for i, region in enumerate(grid.regions)
    ]
    return FoundTable(Table(cells, "ruled", True, (page,), grid.box), taken)


def placed(grid: Grid, runs: Iterable[Run]) -> Iterable[tuple[Run, int]]:
    """Runs whose centre lies in a cell of the grid, with that cell's index."""
    x0, top, x1, bottom = grid.box
    for run in runs:
        box = run.box
        y = (box.top + box.bottom) / 2
        if not top <= y <= bottom or box.x0 > x1 or box.x1 < x0:
            continue
        # A run too long for its cell belongs where it begins: spreadsheets let text flow over empty neighbours.
        x = (box.x0 + box.x1) / 2
        if not x0 <= x <= x1:
            continue
        index = grid.region_at(x, y)
        if index is None:
            continue
        if run.rotation in (90, 270) and not _turned_inside(run, grid.box_of(grid.regions[index])):
            continue
        yield run, index


def _turned_inside(run: Run, cell: Box) -> bool:
    """Whether turned text belongs to a cell: stamps are drawn by forms and pay no heed to the lines."""
    box = run.box
    return (
        not run.in_xobject
        and cell.x0 - 2 <= box.x0
        and box.x1 <= cell.x1 + 2
        and cell.top - 2 <= box.top
        and box.bottom <= cell.bottom + 2
    )


def cell_blocks(runs: list[Run], page: int, tag: str | None = None) -> list[Block]:
    """The text of one cell as paragraphs, list items and the like; `tag` is for a single run only."""
    if not runs:
        return []
    turned = [run for run in runs if run.rotation in (90, 270)]
    if turned:
        upright = [run for run in runs if run.rotation not in (90, 270)]
        return [_turned_block(turned, page), *(blocks_of(upright, page) if upright else [])]
    if len(runs) == 1:
        line = Line(page, [Segment(text_of(runs), runs[0].box, runs)])
        if line.text:
            return [figure_block(line, tag) if is_figure(line.text) else make_block([line], tag=tag)]
    blocks = blocks_of(runs, page)
    mend_broken_words(blocks)
    return blocks


def figure_block(line: Line, tag: str | None = None) -> Block:
    """A cell with one number in it, made without looking for labels: budgets hold thousands of these."""
    run = line.segments[0].runs[0]
    style = run.style
    return Block(
        "paragraph",
        line.text,
        lines=[line],
        style=style,
        bold=style.bold,
        italic=style.italic,
        underlined=run.underlined,
        indent=run.box.x0,
        pages=(line.page,),
        tag=tag,
    )


def _turned_block(runs: list[Run], page: int) -> Block:
    """Text of a cell turned by 90 or 270 degrees: one paragraph, its lines side by side on the page."""
    forward = runs[0].rotation == 270  # reads upwards: lines follow each other from left to right
    rows: dict[int, list[Run]] = {}
    for run in sorted(runs, key=lambda r: r.baseline if forward else -r.baseline):
        key = next((k for k in rows if abs(k - run.baseline) <= 0.3 * run.style.size), round(run.baseline))
        rows.setdefault(key, []).append(run)
    lines: list[Line] = []
    for row in rows.values():
        row.sort(key=lambda r: -r.box.bottom if forward else r.box.top)
        text = " ".join(r.text.strip() for r in row if not r.struck)
        lines.append(Line(page, [Segment(text, Box.around(r.box for r in row), row)]))
    return make_block(lines)


def mend_broken_words(blocks: Sequence[Block]) -> None:
    """Join "Revenu" and "e" where a cell's width, not its author, parted them.

    A word is broken only when it does not fit a line of its own: so the line holds nothing else, nothing of it could
    have gone on, and the next line begins in lower case. Producers end a line that was wrapped at a space with that
    space; where one is seen in the cell, its absence tells the rest. An e-mail address needs no such witness.
    """
    lines = [line for block in blocks for line in block.lines]
    if len(lines) < 2:
        return
    reach = max(line.segments[-1].box.x1 for line in lines)
    spaced = any(line.segments[-1].runs[-1].text.endswith(" ") for line in lines)
    for block in blocks:
        text = block.text
        for line, after in zip(block.lines, block.lines[1:], strict=False):
            if _broken(line, after, reach, spaced):
                head, tail = line.text, after.text.split(" ", 1)[0]
                text = text.replace(f"{head} {tail}", head + tail, 1)
        block.text = text


def _broken(line: Line, after: Line, reach: float, spaced: bool) -> bool:
    if len(line.segments) != 1:
        return False
    segment = line.segments[0]
    text, rest = segment.text, after.text
    if not rest[:1].islower() or " " in text or len(text) < 4 or segment.runs[-1].text.endswith(" "):
        return False
    if "@" not in text and not (spaced and text.isalpha()):
        return False
    return segment.box.x1 + segment.box.width / len(text) > reach
