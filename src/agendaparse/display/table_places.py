"""Put the tables of a report among its texts. A report stores the two in separate lists.

Each table follows the last line that is printed above it. A position comes from a record's evidence or, where there is
none, from the report's `ReportLayout`.
"""

from bisect import bisect_right
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from agendaparse.display.printed_tables import printed_rag_table, printed_table
from agendaparse.display.view import Content, Line, Outline, OutlineLine, only_on_page
from agendaparse.display.wording import cited
from agendaparse.models import RagTable, Report, Where
from agendaparse.models.context.paper_text import ReportLayout, opening_checksum
from agendaparse.models.context.parents import layout_of
from agendaparse.models.navigation import is_within
from agendaparse.models.overlap import Position, start_of

_START: Position = (0, -1)


class Passage(NamedTuple):
    """A text of a report, with the position of its heading and of each line. One that is not known is None."""

    outline: Outline
    start: Position | None
    positions: Sequence[Position | None]


class _PlacedTable(NamedTuple):
    position: Position | None
    content: Content


class TablePlaces:
    """The tables of one report. First make a `passage` of each of its texts, and then ask for their `content`."""

    def __init__(self, report: Report) -> None:
        """Take a report."""
        self._report = report
        self._layout = layout_of(report) or ReportLayout()
        self._known: list[Position] = []
        self._below: dict[Position | None, list[Content]] | None = None

    def passage(
        self,
        outline: Outline,
        heading: str | None = None,
        where: Sequence[Where] = (),
        *,
        line_evidence: Sequence[Sequence[Where]] = (),
        after: Position | None = None,
    ) -> Passage:
        """Find a text that is printed `after` a position. `line_evidence` has that of each line, which may be empty."""
        start = start_of(where) or self._find([heading or ""], after)
        latest = start or after
        positions = []
        for line, evidence in zip(outline.lines, line_evidence or [()] * len(outline.lines), strict=True):
            positions.append(start_of(evidence) or self._find([line.text], latest))
            latest = positions[-1] or latest
        self._known += filter(None, (start, *positions))
        return Passage(outline, start, positions)

    def content(self, passage: Passage) -> list[Content]:
        """A text, cut where it has tables. They stay below the lines whose position is not known."""
        content: list[Content] = []
        outline = passage.outline
        lines: list[OutlineLine] = []
        waiting = self._take(passage.start) if passage.start else []
        for line, position in zip(outline.lines, passage.positions, strict=True):
            if position:
                if waiting:
                    content += [outline._replace(lines=lines), *waiting]
                    outline, lines = outline._replace(cue=""), []
                waiting = self._take(position)
            lines.append(line)
        return [*content, outline._replace(lines=lines), *waiting]

    def others(self) -> list[Content]:
        """The tables that follow none of the texts, such as those of its appendices."""
        return self._take(None)

    def _take(self, position: Position | None) -> list[Content]:
        if self._below is None:
            known = sorted(self._known)
            self._below = defaultdict(list)
            for table in sorted(self._tables(), key=lambda table: table.position or _START):
                count = bisect_right(known, table.position) if table.position else 0
                self._below[known[count - 1] if count else None].append(table.content)
        return self._below.pop(position, [])

    def _tables(self) -> Iterator[_PlacedTable]:
        latest = None
        for table in self._report.tables:
            position = None
            if is_within(table, self._report):
                position = start_of(table.where) or self._find(next(iter(table.rows), table.columns), latest)
            latest = position or latest
            yield _PlacedTable(position, printed_table(table))
        for rated in self._layout.rag_tables:
            first_row = rated.rows[0].cells.values() if rated.rows else ()
            position = start_of(rated.rows[0].where if rated.rows else ()) or self._find(first_row, None)
            yield _PlacedTable(position, only_on_page(printed_rag_table(rated)))
        for picture in self._layout.unread_pictures:
            note = Line(f"A picture on {cited([picture])} may show a table or text. It was not read.", "flagged")
            yield _PlacedTable(start_of([picture]), only_on_page(note))

    def _find(self, texts: Iterable[str], after: Position | None) -> Position | None:
        """The position of the next block or row that starts with some texts."""
        positions = self._layout.positions.get(opening_checksum(list(texts)), ())
        index = bisect_right(positions, after or _START)
        return positions[index] if index < len(positions) else None


def is_in_report(table: RagTable, report: Report) -> bool:
    """Whether a RAG table is printed in a report itself, and not in its appendix."""
    return table in (layout_of(report) or ReportLayout()).rag_tables
