"""Replace the cells of our tables with those that another library reads, if the caller asks for that."""

from collections.abc import Callable, Iterator, Sequence
from itertools import zip_longest

from agendaparse.document import Block, Box, Cell, DocumentLayout, Notice, PageLayout, Table
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.text import join_lines, normalise

Rows = list[list[str]]
TableReader = Callable[[Sequence[tuple[PageLayout, Table]]], Iterator[Rows]]
"""Yields the rows that another library reads in the area of each table."""

_NOT_COMPARED = regex.compile(
    r"""(?x)
      (?<=\p{L}) [-‐]                # "non- urgent": layout may drop a hyphen at the end of a line
    | [•◦▪■●·\p{Co}] | \(cid:\d+\)   # bullets, which layout leaves out, and camelot's form of an unknown one
    | \s
    """
)
_QUOTED_CHARS = 60


def reread(layout: DocumentLayout, reader: TableReader) -> None:
    """Have another library read the tables. Where it differs, use its cells, and note the first that differs.

    If both see the same grid, the cells keep their boxes and take its text.
    """
    tables = [
        (page, item)
        for page in layout.pages
        for item in page.items
        if isinstance(item, Table) and _is_replaceable(item, page)
    ]
    for (page, table), read in zip(tables, reader(tables), strict=True):
        rows = _without_furniture(read, table, page)
        if not rows:
            continue
        original = _texts(table)
        if not table.ruled:
            rows = _with_wrapped_lines_joined(rows, original)
        difference = _first_difference(rows, original)
        if difference is None:
            continue
        page.items[next(i for i, item in enumerate(page.items) if item is table)] = _table(rows, table, page.number)
        sentences = [difference]
        width = max(map(len, rows))
        if (len(rows), width) != (len(original), table.width):
            sizes = f"{len(rows)} rows and {width} columns where agendaparse has {len(original)} and {table.width}"
            sentences.append(f"It reads {sizes}.")
        sentences.append("Camelot's cells were used.")
        layout.notes.append(Notice("table-uncertain", " ".join(sentences), page.number, table.box))


def _is_replaceable(table: Table, page: PageLayout) -> bool:
    """Whether a table is worth reading again. The other library reads one page, and would lose fills and icons."""
    if table.box is None or table.pages != (page.number,):
        return False
    if not table.ruled and len(table.rows) == 1:  # without rules, it finds columns by comparing rows
        return False
    return not any(cell.drawings or cell.fill is not None for cell in table.cells)


def _texts(table: Table) -> Rows:
    rows = [[""] * table.width for _ in table.rows]
    for cell in table.cells:
        rows[cell.row][cell.column] = cell.text
    return [row for row in rows if any(row)]


def _without_furniture(rows: Rows, table: Table, page: PageLayout) -> Rows:
    """Remove the stamps that are printed over a table: "H1 Page 31". A cell that layout also has keeps its words."""
    own = {_comparable(cell.text) for cell in table.cells}
    for furniture in page.furniture:
        if table.box is None or not furniture.box.overlap(table.box):
            continue
        stamp = regex.compile(r"\s*".join(map(regex.escape, "".join(furniture.text.split()))))
        rows = [
            [text if _comparable(text) in own else normalise(stamp.sub(" ", text, count=1)) for text in row]
            for row in rows
        ]
    return [row for row in rows if any(row)]


def _with_wrapped_lines_joined(lines: Rows, original: Rows) -> Rows:
    """Without rules, camelot makes a row of each line. Join those that make up a row of ours, until one does not."""
    rows: Rows = []
    start = 0
    for own in original:
        end = start
        missing = sum(map(len, _comparable_cells(own)))
        while missing > 0 and end < len(lines):
            missing -= sum(map(len, _comparable_cells(lines[end])))
            end += 1
        joined = [join_lines(column) for column in zip_longest(*lines[start:end], fillvalue="")]
        if _comparable_cells(joined) != _comparable_cells(own) or (rows and _are_separate_rows(lines[start:end], own)):
            break
        rows.append(joined)
        start = end
    return rows + lines[start:]


def _are_separate_rows(lines: Rows, own: list[str]) -> bool:
    """Whether layout may have merged two rows. Below the header, it is rare for every cell of a row to wrap."""
    width = len(_comparable_cells(own))
    return width > 1 and sum(len(_comparable_cells(line)) == width for line in lines) > 1


def _first_difference(rows: Rows, original: Rows) -> str | None:
    """Describe the first cell that differs. Empty cells are skipped, because each library adds its own."""
    no_row: list[str] = []
    for number, (row, own_row) in enumerate(zip_longest(rows, original, fillvalue=no_row), 1):
        cells = zip_longest(_filled_cells(row), _filled_cells(own_row), fillvalue=(0, ""))
        for (column, text), (own_column, own) in cells:
            if _comparable(text) != _comparable(own):
                place = f"row {number}, column {own_column or column}"
                return f"In {place}, camelot reads {_quoted(text, own)} where agendaparse has {_quoted(own, text)}."
    return None


def _quoted(text: str, other: str) -> str:
    """Quote a text. Of a long one, quote the part around its first difference from another."""
    if len(text) <= _QUOTED_CHARS:
        return f"“{text}”" if text else "nothing"
    first = next((at for at, letter in enumerate(text) if letter != other[at : at + 1]), len(text))
    start = max(0, first - _QUOTED_CHARS // 2)
    end = start + _QUOTED_CHARS
    return f"“{'…' if start else ''}{text[start:end]}{'…' if end < len(text) else ''}”"


def _filled_cells(row: list[str]) -> list[tuple[int, str]]:
    """The cells that have text, each after the number of its column."""
    return [(column, text) for column, text in enumerate(row, 1) if _comparable(text)]


def _comparable_cells(row: list[str]) -> list[str]:
    return list(filter(None, map(_comparable, row)))


def _comparable(text: str) -> str:
    """A text without what the libraries only write differently: ligatures, spaces, hyphens and bullets."""
    return _NOT_COMPARED.sub("", normalise(text))


def _table(rows: Rows, original: Table, page: int) -> Table:
    """The other library's rows as a table. If its grid differs from ours, each row gets an equal share of the box."""
    box = original.box or Box(0, 0, 0, 0)
    step = box.height / len(rows)
    same = len(rows) == len(original.rows) and max(map(len, rows)) == original.width
    by_position = {(cell.row, cell.column): cell for cell in original.cells} if same else {}
    cells: list[Cell] = []
    for r, row in enumerate(rows):
        band = Box(box.x0, box.top + r * step, box.x1, box.top + (r + 1) * step)
        for c, text in enumerate(row):
            own = by_position.get((r, c))
            blocks = [Block("paragraph", text, pages=(page,))] if text else []
            cells.append(Cell(r, c, blocks, header=bool(own and own.header), page=page, box=own.box if own else band))
    table = Table(cells, original.method, original.ruled, (page,), box, steps=original.steps)
    return table.note(reread, "given the cells that another library read")
