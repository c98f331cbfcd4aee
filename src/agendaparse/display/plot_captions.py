"""The words around a plot of RAG tables: what it counts, its title and its source."""

from collections.abc import Sequence

from agendaparse.display.wording import cited, joined, short_date
from agendaparse.grammar.text import lower_case_words
from agendaparse.models import AgendaPack, RagTable
from agendaparse.models.context.parents import origin_of
from agendaparse.models.navigation import file_of, meeting_date

MAX_NAMED_FILES = 3

_SUBJECTS = {
    "risk": "risks", "action": "actions", "indicator": "indicators", "kpi": "indicators", "measure": "measures",
    "project": "projects", "milestone": "milestones", "recommendation": "recommendations", "objective": "objectives",
}  # fmt: skip


def subject_of(tables: Sequence[RagTable]) -> str:
    """What the rows of some tables are, such as "risks"; "items" if that is not printed or not the same in all."""
    subjects = {_subject(table) for table in tables if table.rows}
    return subjects.pop() if len(subjects) == 1 else "items"


def _subject(table: RagTable) -> str:
    """The last noun in the header above the titles of the rows, as in "Risk action", or else in the table's title."""
    first = table.rows[0]
    header = next((name for name, text in first.cells.items() if text == first.title), "")
    for text in (header, table.title or ""):
        words = [word.removesuffix("s") for word in lower_case_words(text)]
        if nouns := [word for word in words if word in _SUBJECTS]:
            return _SUBJECTS[nouns[-1]]
    return "indicators" if any(row.actual and row.target for row in table.rows) else "items"


def bars_title(tables: Sequence[RagTable], by: str | None) -> str:
    """The title of a bar chart. A single bar has its table's title beside it, but groups do not."""
    title = f"Status of {subject_of(tables)}"
    if by is not None:
        title += f" by {by.replace('_', ' ')}"
        if len(tables) == 1 and tables[0].title:
            title += f": {tables[0].title}"
    periods = {table.period for table in tables}
    return joined((title, periods.pop() if len(periods) == 1 else None))


def source_of(tables: Sequence[RagTable]) -> str:
    """The files of some tables, with the date if they share one, and the page of a single table."""
    names = list(filter(None, dict.fromkeys(file_of(table) or origin_of(table).file for table in tables)))
    files = ", ".join(names) if len(names) <= MAX_NAMED_FILES else f"{len(names):,} files"
    dates = {origin_of(table).reported for table in tables}
    date = dates.pop() if len(dates) == 1 else None
    source = joined((files, cited(tables[0].where) if len(tables) == 1 else None, short_date(date)))
    return f"Source: {source}" if source else ""


def paper_label(pack: AgendaPack) -> str:
    """The date and committee of a pack. Its file stands for a missing committee, and its only table for the date."""
    date = meeting_date(pack)
    committee = pack.meeting.committee if pack.meeting else None
    body = committee or pack.source.name
    if date:
        return joined((short_date(date), body))
    tables = pack.rag_tables
    return joined((body, tables[0].title if len(tables) == 1 else f"{len(tables):,} tables"))
