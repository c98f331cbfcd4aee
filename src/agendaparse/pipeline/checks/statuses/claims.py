"""Which RAG row accounts for each printed line, judged only by what the rows cite and say."""

from collections import defaultdict, deque
from collections.abc import Hashable, Iterable, Iterator, Mapping, Sequence
from itertools import pairwise

from agendaparse.document import Block, Cell
from agendaparse.extractors.common.context import Context
from agendaparse.grammar.tables.colours import GRADES
from agendaparse.grammar.text import folded_words
from agendaparse.models import RagRow, Where
from agendaparse.pipeline.checks.statuses.marks import Form, PrintedLine
from agendaparse.runtime.deadline import checkpoint
from agendaparse.split import Paper

TITLE_WORDS = 12  # at the start of a title, by which it is recognised
MAX_LINES_BELOW_TITLE = 12  # to the first status of a card
MAX_WORDS_BEFORE_TITLE = 4  # a reference or a label: "Strategic risk 4:"


class RowIndex:
    """Finds a RAG row by the place that it cites, or by its title."""

    def __init__(self, rows: Iterable[RagRow], ctx: Context) -> None:
        """Index the rows."""
        self._ctx = ctx
        self._by_line: dict[int, RagRow] = {}
        self._by_page: dict[int | None, list[tuple[Sequence[float], RagRow]]] = defaultdict(list)
        self._by_title: dict[tuple[str, ...], RagRow] = {}
        for row in rows:
            for where in (*row.where, *(where for period in row.history for where in period.where)):
                if where.lines:
                    self._by_line |= dict.fromkeys(range(where.lines[0], where.lines[1] + 1), row)
                elif where.bbox:
                    self._by_page[where.page].append((where.bbox, row))
            if words := folded_words(row.title or row.ref or ""):
                self._by_title[tuple(words[:TITLE_WORDS])] = row

        for boxes in self._by_page.values():  # the box of a row with a merged cell covers its neighbours
            boxes.sort(key=lambda pair: pair[0][3] - pair[0][1])

    def may_cite(self, paper: Paper) -> bool:
        """Whether any row may be in a paper. That is only known where rows cite pages."""
        return not self._by_page or any(page.number in self._by_page for page in paper.pages)

    def owner(self, line: PrintedLine) -> RagRow | None:
        """The row that cites a line. Those of a Word file or a web page cite no place, so their titles decide."""
        if not (self._by_line or self._by_page):
            return self.named_in(line)
        parts = [*(mark.source for mark in line.marks[:1]), *(part for part in line.parts if part.text)]
        places = (where for part in parts for where in self._ctx.where(part))
        return next(filter(None, map(self._row_at, places)), None)

    def _row_at(self, where: Where) -> RagRow | None:
        if where.lines:
            return self._by_line.get(where.lines[0]) or self._by_line.get(where.lines[1])
        if where.bbox is None:
            return None
        x = (where.bbox[0] + where.bbox[2]) / 2
        y = (where.bbox[1] + where.bbox[3]) / 2
        boxes = self._by_page.get(where.page, ())
        return next((row for (x0, top, x1, bottom), row in boxes if top <= y <= bottom and x0 <= x <= x1), None)

    def named_in(self, line: PrintedLine) -> RagRow | None:
        """The row whose title starts a part of a line."""
        parts = line.parts if self._by_title else ()
        titles = (title for part in parts for title in _possible_titles(part))
        return next(filter(None, map(self._by_title.get, titles)), None)


def _possible_titles(part: Cell | Block) -> Iterator[tuple[str, ...]]:
    words = tuple(folded_words(part.text))
    for start in range(min(len(words), MAX_WORDS_BEFORE_TITLE + 1)):
        for end in range(min(len(words), start + TITLE_WORDS), start, -1):
            yield words[start:end]


def claims(lines: Sequence[PrintedLine], rows: RowIndex) -> dict[PrintedLine, RagRow]:
    """The row that each line with a status belongs to, if any.

    Besides its own lines, a row has the fields that follow them, such as "Target score: Green", until a field is
    repeated: that one belongs to the next record.
    """
    found: dict[PrintedLine, RagRow] = {}
    current: RagRow | None = None
    fields: set[Hashable] = set()  # of the current row
    plain: deque[PrintedLine] = deque(maxlen=MAX_LINES_BELOW_TITLE)  # since the last status
    for line in lines:
        if not line.marks:
            plain.append(line)
            continue
        checkpoint()
        row = rows.owner(line)
        nearest = row or next(filter(None, map(rows.owner, reversed(plain))), current)
        plain.clear()
        if nearest is not current:
            current = nearest
            fields = set()
        if current is None:
            continue
        field = _field_name(line, current)
        is_own_status = not fields and line.marks[0].status == current.status  # the first below its title
        if row or is_own_status or (field is not None and field not in fields):
            found[line] = current
        fields.add(field)
    return found


def headings_of_rows(lines: Sequence[PrintedLine], claimed: Mapping[PrintedLine, RagRow]) -> set[PrintedLine]:
    """The headings whose status is that of the table rows below them: "Amber Indicators"."""
    return {
        line
        for line, below in pairwise(line for line in lines if line.marks)
        if len(line.parts) == 1 < len(below.parts)
        and below in claimed
        and claimed[below].status == line.marks[0].status
    }


def _field_name(line: PrintedLine, row: RagRow) -> Hashable | None:
    """What the same field of every record has in common; None if the line is a record in its own right."""
    mark = line.marks[0]
    first = line.parts[0]
    name = first.text.partition(":")[0]
    labels = (*row.cells, *row.ratings, *(period.period for period in row.history))
    if any(f"{label} ".startswith(f"{name} ") for label in labels):
        return name
    if not line.is_field:
        return None
    return mark.label, name if name.lower().endswith(mark.label) else ""


def is_left_out(line: PrintedLine, row: RagRow) -> bool:
    """Whether a row has none of the grades in its line, as when two printed rows were taken for one."""
    marks = [mark for mark in line.marks if mark.form is Form.LABELLED and mark.status in GRADES]
    if not marks or line.is_field or row.status not in (None, *GRADES):  # a completed action may be green
        return False
    kept = {row.status, row.previous_status, *row.ratings.values(), *(period.status for period in row.history)}
    return not any(
        mark.status in kept or (row.status and row.status_raw and row.status_raw in mark.source.text)
        for mark in line.marks
    )
