"""Decide which tables of another library continue an earlier one without its header. All others stay apart."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from itertools import combinations, dropwhile, islice

from agendaparse.grammar.tables.columns import column_role, names_status
from agendaparse.grammar.tables.headers import is_usual_header
from agendaparse.grammar.tables.status import read_status
from agendaparse.readers.grids.cells import Grid, Row, is_rating, own_text, shape_of, texts_in
from agendaparse.readers.grids.doubtful_cells import DoubtfulCell, decide_cells
from agendaparse.readers.grids.headers import HeadedGrid, find_header
from agendaparse.readers.grids.merged_cells import empty_columns, without_columns

MAX_ALIGNMENTS = 100  # ways to drop the further empty columns of a page
MAX_INTERRUPTIONS = 3  # tables between two parts, such as those printed inside a cell
MAX_COMPARED_ROWS = 50  # of a table, to learn what its columns hold
MIN_PHRASE_WORDS = 3  # of a text that is seldom a header
MAX_RESULT_WORDS = 3  # of a text in place of a figure
MAX_MISFITS = 0.25  # share of the columns that hold another kind of text in a part without a known status

_RESULT_ROLES = ("target", "actual", "previous", "period", "tolerance", "due")  # "90%" on one page, "Yes" on the next


@dataclass
class GivenTable:
    """A table that the caller gave, with the later ones that continue it.

    Attributes:
        number: Its place among the caller's tables, from 1.
        name: The name of its sheet, or empty.
        first: Its first part.
        later: The rows of each later part, in the columns of the first.
        doubtful: The cells that may or may not have the value above them.
    """

    number: int
    name: str
    first: HeadedGrid
    later: list[list[Row]] = field(default_factory=list)
    doubtful: list[DoubtfulCell] = field(default_factory=list)

    @property
    def rows(self) -> list[Row]:
        """The rows of all parts, with the header."""
        return [row for part in (self.first.rows, *self.later) for row in part]


def join_grids(grids: Sequence[Grid]) -> list[GivenTable]:
    """The tables among some grids. A grid that only repeats a cell of the table before it is left out."""
    tables: list[GivenTable] = []
    recent: list[GivenTable] = []  # those that may continue, the latest first
    around = ""  # the text of the last grid that has several columns
    for number, grid in enumerate(grids, 1):
        texts = [text for row in grid.rows for text in texts_in(row)]
        if not texts or (len(grid.rows[0]) == 1 and all(text in around for text in texts)):
            continue
        if len(grid.rows[0]) > 1:
            around = " ".join(texts)
        table = None if grid.title else _add_part(recent, grid.rows)
        if table is None:
            rows = without_columns(grid.rows, empty_columns(grid.rows))
            table = GivenTable(number, grid.title, find_header(rows))
            tables.append(table)
        if table.later or not _is_fragment(table.first):
            recent = [table, *(other for other in recent if other is not table)][: MAX_INTERRUPTIONS + 1]
    for table in tables:
        table.doubtful = decide_cells(table.rows, table.first.header)
    return tables


def _is_fragment(grid: HeadedGrid) -> bool:
    """Whether a grid is only a box or a line, such as the footer of a page."""
    return len(grid.rows[0]) == 1 or (len(grid.rows) == 1 and grid.header is None)


def _add_part(recent: Sequence[GivenTable], rows: list[Row]) -> GivenTable | None:
    """Add some rows to the table that they continue, and return it; None if there is none."""
    for table in recent:
        if part := _as_continuation(table, rows, is_next=table is recent[0]):
            table.later.append(part)
            return table
    return None


def _as_continuation(table: GivenTable, rows: list[Row], *, is_next: bool) -> list[Row]:
    """Some rows in the columns of a table, if they continue it; else empty. After another table, they need a status."""
    first = table.first
    if len(rows[0]) < len(first.rows[0]):
        return []
    above_header = first.rows[: first.header or 0]
    repeated = [*map(texts_in, above_header), *([title] for title in first.titles)]
    rows = list(dropwhile(lambda row: texts_in(row) in repeated, rows))
    if not rows or _has_header(rows):
        return []
    columns = _Columns(table)
    if not columns.statuses:
        return []
    parts = _alignments(rows, len(first.rows[0]))
    fitting = [part for part in parts if columns.are_continued_by(part, needs_status=not is_next)]
    return min(fitting, key=columns.distance_to, default=[])


def _has_header(rows: list[Row]) -> bool:
    """Whether some rows start with a header. One usual word may be a value: "Dredge | Director | Quotes sought"."""
    found = find_header(rows)
    if found.header is None:
        return False
    texts = texts_in(found.rows[found.header])
    return 2 * sum(map(is_usual_header, texts)) >= len(texts)


def _alignments(rows: list[Row], width: int) -> Iterator[list[Row]]:
    """Each way to make some rows so wide by dropping empty columns."""
    for dropped in islice(combinations(empty_columns(rows), len(rows[0]) - width), MAX_ALIGNMENTS):
        yield without_columns(rows, dropped)


class _Columns:
    """What the columns of a table hold, to compare a later part with."""

    def __init__(self, table: GivenTable) -> None:
        rows = table.first.rows
        top = table.first.header or 0  # the first row may be a header that is unknown
        header = list(map(own_text, rows[top]))
        body = rows[top + 1 : top + MAX_COMPARED_ROWS] + (table.later[-1] if table.later else [])
        self._texts = _texts_by_column(body, len(header))
        self._results = {n for n, name in enumerate(header) if column_role(name) in _RESULT_ROLES}
        worded = [n for n, texts in enumerate(self._texts) if _are_statuses(texts)]
        headed = [n for n, name in enumerate(header) if names_status(name) and table.first.header is not None]
        is_headed = not set(headed).isdisjoint(worded)  # the others may be dates: "Ongoing"
        self.statuses = headed if is_headed else sorted({*headed, *worded})

    def are_continued_by(self, part: Sequence[Row], *, needs_status: bool) -> bool:
        """Whether some rows of the same width clearly go on with the table."""
        records = [row for row in part if not self._is_partial(row)]
        if not records:  # only the rest of a row that the page cut
            return len(part) == 1 and not part[0][0] and len(self._texts) > 2 and any(map(str.isalpha, _joined(part)))
        columns = _texts_by_column(records, len(self._texts))
        misfits = self._misfits(columns)
        if not misfits.isdisjoint(self.statuses) or not self._is_record(records[0]):
            return False
        if any(map(self._has_status, records)):
            if not needs_status and not any(_has_phrases(columns[n]) for n in misfits):
                misfits -= self._results
            return 2 * len(misfits) < len(columns)
        if needs_status or len(misfits) > MAX_MISFITS * len(columns):
            return False
        return any(map(_are_alike, self._texts, columns, strict=False))

    def distance_to(self, part: Sequence[Row]) -> int:
        """How many columns hold another kind of text in a part, or are empty in only one of the two."""
        columns = _texts_by_column(part, len(self._texts))
        unlike = sum(bool(own) != bool(other) for own, other in zip(self._texts, columns, strict=True))
        return unlike + len(self._misfits(columns)) - any(map(self._has_status, part))

    def _misfits(self, columns: Sequence[Sequence[str]]) -> set[int]:
        """The columns that have only words in the table and mostly figures in a part, or the reverse."""
        misfits = set()
        for n, (own, other) in enumerate(zip(self._texts, columns, strict=True)):
            if own and other:
                shares = _share_of_figures(own), _share_of_figures(other)
                if (shares[0] == 0 and shares[1] >= 0.5) or shares == (1, 0):
                    misfits.add(n)
        return misfits

    def _is_partial(self, row: Row) -> bool:
        """Whether a row is the heading of a group, or the rest of a row from the page before."""
        texts = texts_in(row)
        if len(texts) == 1:
            return True
        is_unrated = not any(row[n] for n in self.statuses)
        return is_unrated and not row[0] and any(len(text.split()) >= MIN_PHRASE_WORDS for text in texts)

    def _is_record(self, row: Row) -> bool:
        """Whether a first row is no header: it has a status, a phrase, or a value like those of its column."""
        if all(map(is_rating, texts_in(row))):  # a key, or the header of some totals
            return False
        if self._has_status(row):
            return True
        if any(is_usual_header(own_text(row[n])) for n in self.statuses):
            return False
        if any(len(text.split()) >= MIN_PHRASE_WORDS for text in texts_in(row)):
            return True
        return any(_are_alike(own, texts_in([cell])) for own, cell in zip(self._texts, row, strict=True))

    def _has_status(self, row: Row) -> bool:
        return any(is_rating(text) or read_status(text) for text in texts_in(row[n] for n in self.statuses))


def _has_phrases(texts: Sequence[str]) -> bool:
    """Whether most texts of a column are too long to be results, unlike "Yes" and "Not yet due"."""
    return 2 * sum(len(text.split()) > MAX_RESULT_WORDS for text in texts) > len(texts)


def _joined(rows: Sequence[Row]) -> str:
    return " ".join(text for row in rows for text in texts_in(row))


def _texts_by_column(rows: Sequence[Row], width: int) -> list[list[str]]:
    """The texts in each column, without the headings of groups."""
    records = [row for row in rows if len(texts_in(row)) > 1]
    return [texts_in(row[n] for row in records) for n in range(width)]


def _are_statuses(texts: Sequence[str]) -> bool:
    return len(texts) > 1 and 2 * sum(map(is_rating, texts)) > len(texts)


def _share_of_figures(texts: Sequence[str]) -> float:
    return sum(bool(shape_of(text)) for text in texts) / len(texts)


def _are_alike(texts: Sequence[str], others: Sequence[str]) -> bool:
    """Whether two columns share a text, or a form of reference, date or figure."""
    forms = {shape_of(text) or text for text in texts}
    return any((shape_of(text) or text) in forms for text in others)
