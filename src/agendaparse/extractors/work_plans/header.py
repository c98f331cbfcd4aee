"""The columns of a plan that has a row for each item or for each meeting, from their headers and their content."""

from collections.abc import Sequence
from dataclasses import replace
from itertools import islice
from typing import NamedTuple

from agendaparse.document import Cell, Table
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.meetings.bodies import is_committee
from agendaparse.grammar.names.parse import is_person_name
from agendaparse.grammar.tables.plan_columns import PlanRole, is_decision_taker_header, plan_role
from agendaparse.grammar.tables.plan_dates import is_planned_date, is_planned_time, is_unscheduled
from agendaparse.grammar.tables.status import has_words
from agendaparse.layout.labels import is_reference_number

HEADER_ROWS = 4  # at the top of a table, among which its header is
SAMPLE_ROWS = 12  # below the header, whose content shows what a column holds
KNOWN_HEADERS = 0.5  # share of the headers that must have a role
DATES_PER_NOTE = 2  # in a column of dates that also has notes such as "Site visit, week of 3 May"

MEETING_NUMBER = regex.compile(r"(?:meeting )?\d{1,2}(?:st|nd|rd|th)?\.?", regex.IGNORECASE)
_REVISED = regex.compile(r"\b(?:revised|new|current|amended|rescheduled)\b", regex.IGNORECASE)
_KIND_OF_BUSINESS = regex.compile(
    r"""\b(?: items | reports | topics | reviews | briefings | updates | decisions     # Information items
            | pre-?\ ?(?:decision|cabinet) | monitoring | policy\ development          # Pre-decision scrutiny
            | for\ (?:decision|information|noting|discussion)                          # For information
    )\b""",
    regex.IGNORECASE | regex.VERBOSE,
)


class PlanHeader(NamedTuple):
    """The header of a plan.

    Attributes:
        row: Its row in the table; -1 if the table has none.
        width: The number of columns.
        roles: The role of each column that has one.
        names: The header of each column.
        more_titles: Further columns of titles, where each kind of business has its own.
        revised_date: A column whose date, where it has one, replaces that of the date column.
    """

    row: int
    width: int
    roles: dict[int, PlanRole]
    names: dict[int, str]
    more_titles: tuple[int, ...] = ()
    revised_date: int | None = None

    def column(self, role: PlanRole) -> int | None:
        """The column that has a role, or None."""
        return next((column for column, other in self.roles.items() if other == role), None)

    @property
    def dates_lead(self) -> bool:
        """Whether the date column is left of the title."""
        date = self.column("date")
        title = self.column("title")
        return date is not None and title is not None and date < title

    def is_continued_by(self, table: Table) -> bool:
        """Whether a table without a header of its own has the same columns."""
        first = [cell for cell in table.rows[0] if cell.text] if table.rows else []
        emphasised = len(first) > 1 and all(cell.bold or cell.header for cell in first)
        if emphasised and table.method == "source":  # Markdown makes any first row a header
            emphasised = len(first) == table.width and not any(is_planned_time(cell.text) for cell in first)
        return table.width == self.width > 2 and not emphasised


def find_header(table: Table) -> PlanHeader | None:
    """The header of a register, which names a title column and at least one other; None if there is none.

    A plan needs more than layout's header because it has no figures, so only the roles of its columns show the row.
    """
    for number, row in enumerate(table.rows[:HEADER_ROWS]):
        cells = [cell for cell in row if cell.text]
        if len(cells) < 2:
            continue
        if sum(is_planned_date(cell.text) for cell in cells) > 1:
            return None  # a column for each meeting
        body = table.rows[number + 1 :]
        names = {cell.column: cell.text for cell in cells}
        cells = [_over_wordiest_column(cell, body) for cell in cells]
        names |= {cell.column: cell.text for cell in cells}
        roles = _roles(cells, body)
        if len(roles) < KNOWN_HEADERS * len(cells) or "title" not in roles.values() or len({*roles.values()}) < 2:
            return None
        return _with_extra_columns(PlanHeader(number, table.width, roles, names))
    return None


def _over_wordiest_column(header: Cell, body: Sequence[Sequence[Cell]]) -> Cell:
    """A header that spans several columns, such as an item's number and title, names the one with most words."""
    if header.colspan == 1:
        return header
    columns = range(header.column, header.column + header.colspan)
    return replace(header, column=max(columns, key=lambda column: sum(map(has_words, _texts(body, column)))))


def names_decision_taker(table: Table) -> bool:
    """Whether the first row with several texts has a header for who takes each decision."""
    rows = ([cell.text for cell in row if cell.text] for row in table.rows[:HEADER_ROWS])
    return any(map(is_decision_taker_header, next((texts for texts in rows if len(texts) > 1), ())))


def is_action_plan(table: Table) -> bool:
    """Whether the titles of a table are headed as actions, and its dates are not those of meetings."""
    header = find_header(table)
    names = {role: header.names[column].lower() for column, role in header.roles.items()} if header else {}
    return "action" in names.get("title", "") and "meeting" not in names.get("date", "")


def is_dated_header(cells: Sequence[Cell]) -> bool:
    """Whether a row has a meeting's date above the titles and ordinary headers above the other columns."""
    others = cells[1:]
    if not others or not is_planned_date(cells[0].text) or not all(cell.bold or cell.header for cell in others):
        return False
    return all(plan_role(cell.text) not in (None, "title", "date") for cell in others)


def _roles(headers: Sequence[Cell], body: Sequence[Sequence[Cell]]) -> dict[int, PlanRole]:
    """The role of each column by its header. The cells decide which of several holds the titles or the dates.

    If several bodies have a column of dates each, the plan is that of the body whose column is fullest.
    """
    named = {cell.column: role for cell in headers if (role := plan_role(cell.text)) is not None}
    if is_dated_header(headers):
        named[headers[0].column] = "title"
    if not named:
        return {}
    texts = {cell.column: _texts(body, cell.column) for cell in headers}
    counts = {column: sum(map(is_planned_time, found)) for column, found in texts.items()}
    dated = sorted((column for column in texts if 2 * counts[column] > len(texts[column])), key=lambda n: -counts[n])
    named |= _roles_by_content(named, texts, dated)
    date = next((column for column in dated if named.get(column) == "date"), None)
    ranked = sorted(named.items(), key=lambda pair: (pair[1] == "date" and pair[0] != date, pair[0]))
    second_titles: list[tuple[int, PlanRole]] = [(column, "summary") for column, role in ranked if role == "title"]
    roles: dict[int, PlanRole] = {}
    for column, role in [*ranked, *second_titles]:  # "Subject" beside "Decision to be taken"
        if column not in roles and (role == "other" or role not in roles.values()):
            roles[column] = role
    return roles


def _roles_by_content(
    named: dict[int, PlanRole], texts: dict[int, list[str]], dated: Sequence[int]
) -> dict[int, PlanRole]:
    """The roles that the cells correct or supply: a column of item numbers, and an unrecognised date or title."""
    roles: dict[int, PlanRole] = {}
    for column, role in named.items():
        if role == "title" and texts[column] and not any(map(has_words, texts[column])):
            roles[column] = "other"  # "Item" above 1, 2, 3
    if not dated:
        return roles
    if (date := _unnamed_date_column(named, dated)) is not None:
        roles[date] = "date"
    if "title" not in (named | roles).values() and (title := _unnamed_title_column(named, texts, dated)) is not None:
        roles[title] = "title"
    return roles


def _unnamed_date_column(named: dict[int, PlanRole], dated: Sequence[int]) -> int | None:
    """The first column of dates, if no header calls one of them the date. Its header may name the body that meets."""
    if any(named.get(column) == "date" for column in dated):
        return None
    return next((column for column in dated if named.get(column) in (None, "decision_taker")), None)


def _unnamed_title_column(named: dict[int, PlanRole], texts: dict[int, list[str]], dated: Sequence[int]) -> int | None:
    """The first column of words that has no other use. Titles are in one of the first two, and do not repeat."""
    for column, cells in texts.items():
        if column in dated:
            continue
        role = named.get(column)
        if role == "summary" or (role in (None, "other") and _can_be_titles(cells)):
            return column if column < 2 and len(set(cells)) == len(cells) else None
    return None


def _can_be_titles(texts: Sequence[str]) -> bool:
    """Whether most of a column's texts are words, and not references, people or committees."""
    worded = (text for text in texts if has_words(text) and not is_reference_number(text.replace(" ", "")))
    return 2 * sum(not is_person_name(text) and not is_committee(text) for text in worded) > len(texts)


def _texts(rows: Sequence[Sequence[Cell]], column: int) -> list[str]:
    cells = (cell for row in rows[:SAMPLE_ROWS] if len(row) > 1 for cell in row)
    return [cell.text for cell in cells if cell.column == column and cell.text]


def _with_extra_columns(header: PlanHeader) -> PlanHeader:
    """Add the columns for further kinds of business, and that for a revised date."""
    dates = [column for column, name in header.names.items() if plan_role(name) == "date" and _REVISED.search(name)]
    business = [
        column
        for column, name in header.names.items()
        if _KIND_OF_BUSINESS.search(name) and (plan_role(name) in ("title", None) or name.endswith("crutiny"))
    ]
    if header.dates_lead and len(business) > 1 and header.column("title") in business:
        roles = {column: role for column, role in header.roles.items() if column not in business}
        header = header._replace(roles=roles | {business[0]: "title"}, more_titles=tuple(business[1:]))
    return header._replace(revised_date=dates[-1] if dates else None)


def header_by_content(table: Table) -> PlanHeader | None:
    """The columns of a table whose header is missing, partly blank or unknown.

    The first column with words must be mostly dates, and the wordiest column after it holds the titles.
    """
    top = _row_above_first_date(table) if table.width > 1 else None
    if top is None:
        return None
    above = table.rows[top] if top >= 0 else []
    names = {cell.column: cell.text for cell in above if cell.text and cell.colspan < table.width}
    columns: dict[int, list[str]] = {column: [] for column in range(table.width)}
    for cell in (cell for row in table.rows[top + 1 :] for cell in row if cell.text):
        columns[cell.column].append(cell.text)
    date = 1 if all(map(MEETING_NUMBER.fullmatch, columns[0])) else 0
    if not _holds_dates(columns[date], len(table.rows)) or plan_role(names.get(date, "")) not in ("date", None):
        return None
    title = _title_column({column: texts for column, texts in columns.items() if column > date})
    if title is None:
        return None
    return _with_extra_columns(PlanHeader(top, table.width, {date: "date", title: "title"}, names))


def _row_above_first_date(table: Table) -> int | None:
    """The last row with text above the first date; -1 if there is none, and None if no date is near the top."""
    above = -1
    filled = ((number, row) for number, row in enumerate(table.rows) if any(cell.text for cell in row))
    for number, row in islice(filled, HEADER_ROWS):
        if any(is_planned_date(cell.text) for cell in row):
            return above
        above = number
    return None


def _holds_dates(texts: Sequence[str], rows: int) -> bool:
    """Whether a column holds dates and few other notes. One date is enough only in a table of one or two rows."""
    dated = sum(map(is_planned_date, texts))
    notes = sum(not (is_planned_date(text) or is_unscheduled(text)) for text in texts)
    return dated > DATES_PER_NOTE * notes and (dated > 1 or rows <= 2)


def _title_column(columns: dict[int, list[str]]) -> int | None:
    """The wordiest column, preferring one that does not name people or committees."""
    lengths = {n: sum(len(text) for text in texts if not is_planned_date(text)) for n, texts in columns.items()}
    filled = (column for column, length in lengths.items() if length)
    return max(filled, key=lambda column: (_can_be_titles(columns[column]), lengths[column]), default=None)
