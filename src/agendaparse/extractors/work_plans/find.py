"""Find the work programmes and forward plans in a paper.

In a paper that is a plan, every table may be part of it. In any other paper a table is a plan if its heading names one,
if it has dated items in a report about the work programme, or if its columns are those of a register of decisions.
"""

from collections.abc import Sequence
from dataclasses import dataclass, field
from itertools import islice

from agendaparse.document import Block, Cell, Item, Table
from agendaparse.document.texts import blocks_in
from agendaparse.extractors.work_plans.forms import form_rows, labelled_rows
from agendaparse.extractors.work_plans.header import PlanHeader, find_header, names_decision_taker
from agendaparse.extractors.work_plans.layouts import (
    dated_lines,
    rows_under_columns,
    rows_under_headings,
    ticked_rows,
)
from agendaparse.extractors.work_plans.rows import PlanRow, register_rows
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.meetings.bodies import is_committee, is_council_name
from agendaparse.grammar.meetings.nouns import COMMITTEE_OR_CABINET
from agendaparse.grammar.names.parse import is_person_name
from agendaparse.grammar.names.titles import CLLR
from agendaparse.grammar.tables.plan_columns import is_administrative, is_plan_title, strip_as_at
from agendaparse.grammar.tables.plan_dates import is_planned_date, is_planned_time, is_unscheduled
from agendaparse.grammar.tables.typed_plans import heads_meetings
from agendaparse.grammar.text import fold
from agendaparse.split import Paper

MAX_TITLE_WORDS = 16
ITEMS_PER_MEETING = 2  # on average, in a plan that is not called one
MAX_NAME_WORDS = 8  # of a plan's name that is not styled as a heading
YEAR_BLOCKS = 3  # at the start of a paper, among which a committee and its year may be the only title
TITLE_BLOCKS = 20  # at the start of a report, among which its title is printed

_COMMITTEE_BUSINESS = regex.compile(
    rf"\b(?:{COMMITTEE_OR_CABINET}|scrutiny|meeting|member|agenda|item|topic|subject|report|decision|forward)s?\b",
    regex.I,
)
_PROJECT = regex.compile(
    r"\b(?:(?:contractor|builder|project|repair|stage|phase|milestone)s?|works|construction|refurbishment)\b", regex.I
)
_TAKEN = regex.compile(r"\bdelegated\b|(?<!\bbe )\b(?:taken|made)\b|\brecord of\b", regex.IGNORECASE)
"""In the heading of a register of past decisions."""
_BY_COUNCIL = regex.compile(r"^(?P<council>.{4,60}?)\s*[-–—:]\s*(?P<title>.+)$")
_COMMITTEE_YEAR = regex.compile(r"(?P<committee>.{4,100}?)[ ,:(–-]{1,4}20\d\d ?[/–-] ?(?:20)?\d\d\)?")
_COUNCILLOR = regex.compile(rf"{CLLR}\b\.?\s*(?P<name>.+)", regex.IGNORECASE)


@dataclass
class FoundPlan:
    """A plan's heading, its rows, and the tables or blocks that they come from."""

    heading: Block | None
    rows: list[PlanRow] = field(default_factory=list)
    sources: list[Item] = field(default_factory=list)


def find_plans(paper: Paper) -> list[FoundPlan]:
    """The plans in a paper, in order."""
    finder = _PlanFinder(paper)
    for item in paper.items:
        if isinstance(item, Block):
            finder.read_block(item)
        else:
            finder.read_table(item)
    return finder.plan_of_labelled_lines() or finder.plans or finder.plan_without_tables()


class _PlanFinder:
    """Reads a paper in order, keeping track of the headings above each table."""

    def __init__(self, paper: Paper) -> None:
        self.plans: list[FoundPlan] = []
        self._paper = paper
        titled = bool(paper.title and is_plan_title(paper.title))
        self._is_plan = paper.kind == "work_plan" or (titled and paper.kind != "report")
        opening = list(islice(paper.blocks, TITLE_BLOCKS))
        self._about_plan = titled or any(block.kind != "heading" and _is_title_text(block) for block in opening)
        self._year_heading = next((block for block in opening[:YEAR_BLOCKS] if _names_committee_year(block)), None)
        is_report = paper.kind == "report"  # whose first lines name the plan that it presents
        self._opening_names = [block for block in opening[:YEAR_BLOCKS] if not is_report and _is_title_text(block)]
        self._title: Block | None = None  # the last heading that names a plan
        self._heading: Block | None = None  # the nearest heading
        self._introduction = ""  # the last text before a table
        self._heading_of_last_table: Block | None = None
        self._header: PlanHeader | None = None  # of the last register, for a continuation without one

    def read_block(self, block: Block) -> None:
        """Note a heading, or the text below one."""
        self._introduction = block.text
        if _is_plan_heading(block) or any(block is name for name in self._opening_names):
            if self._title is None or fold(tidy_title(self._title.text)) != fold(tidy_title(block.text)):
                self._title = block
            self._heading = self._title
        elif block.kind == "heading" or ((block.emphasised or block.word_count <= 6) and self._starts_group(block)):
            self._heading = block

    def _starts_group(self, block: Block) -> bool:
        in_plan = self._is_plan or self._title is not None
        return in_plan and (is_planned_date(block.text) or (block.emphasised and is_administrative([block.text])))

    def read_table(self, table: Table) -> None:
        """Add the rows of a table to the current plan, or start a new plan with them."""
        if not table.ruled and (inside := next(filter(_is_title_text, blocks_in([table])), None)) is not None:
            self._title = self._heading = inside
        rows = self._planned_rows(table)
        if not rows:
            return
        if not self.plans or (self._title is not None and self.plans[-1].heading is not self._title):
            self.plans.append(FoundPlan(self._title or self._year_heading))
        self.plans[-1].rows.extend(rows)
        self.plans[-1].sources.append(table)
        self._heading_of_last_table = self._heading

    def _planned_rows(self, table: Table) -> list[PlanRow]:
        """The planned items in a table. The less its surroundings say that it is a plan, the more its rows must."""
        heading = self._heading.text if self._heading is not None and self._heading is not self._title else ""
        in_plan = self._is_plan or self._is_under_plan_title(heading)
        expected = in_plan or self._is_decision_register(table, heading)
        is_announced = expected or self._about_plan
        if not (is_announced or self._year_heading) or self._is_timetable(table):
            return []
        if is_administrative([heading, *(cell.text for cell in _labels(table))]):
            return []
        rows = self._rows(table, forms=in_plan, heading=self._heading if heading else None)
        if is_planned_time(heading):  # a table for each meeting, under its date
            for row in rows:
                row.group = row.group or heading
        if not (is_announced or _lists_business(rows)):  # a year alone may also head a calendar of meetings
            return []
        return rows if _are_planned_items(rows, expected=expected, is_form=len(table.rows) > 2) else []

    def _is_timetable(self, table: Table) -> bool:
        """Whether typed rows in a report on something else date the stages of its project.

        Their heading may be "Work Programme" too, so the words around them must be of a project, and not of meetings.
        """
        paper = self._paper
        if paper.kind != "report" or table.width != 2 or self._title is None or self.plans:
            return False
        if is_plan_title(paper.title or "") or table.method in ("ruled", "tagged"):
            return False
        if heads_meetings([cell.text for cell in table.rows[0]]):
            return False
        if not _PROJECT.search(f"{paper.title or ''} {self._title.text} {self._introduction}"):
            return False
        return not _COMMITTEE_BUSINESS.search(f"{self._title.text} {self._introduction} {table.text}")

    def _is_under_plan_title(self, heading: str) -> bool:
        """Whether a plan's title applies. "June 2031" and "To be scheduled" divide a plan; other headings end it."""
        return self._title is not None and (not heading or is_planned_time(heading) or is_unscheduled(heading))

    def _rows(self, table: Table, *, forms: bool, heading: Block | None) -> list[PlanRow]:
        if rows := ticked_rows(table):
            return rows
        if table.rows and heads_meetings([cell.text for cell in table.rows[0]]):
            return rows_under_columns(table)
        header = find_header(table)
        last = self._header
        same_heading = self.plans and self._heading is self._heading_of_last_table
        date = self.plans[-1].rows[-1].date if same_heading else None  # of the meeting whose items may continue
        if header is None and last is not None and last.is_continued_by(table):
            return register_rows(table, last._replace(row=-1), date)
        is_repeat = header is not None and header == last and header.dates_lead
        if rows := register_rows(table, header, date if is_repeat else None):
            self._header = header
            return rows
        return rows_under_columns(table) or (form_rows(table, heading) if forms else [])

    def _is_decision_register(self, table: Table, heading: str) -> bool:
        """Whether the columns are those of a register of forthcoming decisions, whatever heading is above them."""
        header = find_header(table) if table.width > 3 and names_decision_taker(table) else None
        roles = set(header.roles.values()) if header else set()
        if not ({"title", "date", "decision_taker"} <= roles and roles & {"key", "exempt", "lead_officer", "kind"}):
            return False
        return not _TAKEN.search(" ".join([self._paper.title or "", heading, *(cell.text for cell in table.rows[0])]))

    def plan_of_labelled_lines(self) -> list[FoundPlan]:
        """A plan whose decisions have lines such as "Decision due: 3 May 2031", unless its tables date more items."""
        if not (self._is_plan or self._title is not None):
            return []
        rows = labelled_rows(self._paper.items)
        dated = sum(bool(row.date and row.text("title")) for plan in self.plans for row in plan.rows)
        return self._plan_of(rows) if len(rows) >= dated else []

    def plan_without_tables(self) -> list[FoundPlan]:
        """A plan printed as lists under the dates of meetings, or as lines with a date and a title."""
        items = self._paper.items
        if self._is_plan:
            rows = dated_lines(items) or rows_under_headings(items)
        elif self._about_plan or self._title is not None:
            rows = rows_under_headings(items, in_report=True)
        else:
            return []
        return self._plan_of(rows)

    def _plan_of(self, rows: list[PlanRow]) -> list[FoundPlan]:
        blocks: list[Item] = [block for row in rows for cell in row.cells.values() for block in cell.blocks]
        return [FoundPlan(self._title, rows, blocks)] if rows else []


def _are_planned_items(rows: Sequence[PlanRow], *, expected: bool, is_form: bool) -> bool:
    """Whether rows are planned business, as opposed to people, a list of papers or a report's title block."""
    titles = [title for row in rows if (title := row.text("title"))]
    if not rows or 2 * sum(map(_is_councillor, titles)) > len(titles):
        return False
    if len(rows) == 1 and is_form and any(map(_is_plan_name, (*titles, *rows[0].named.values()))):
        return False  # the title block of the report that presents the plan
    dates = {row.date for row in rows if is_planned_time(row.date)}
    if not expected:
        return len(dates) > 1
    return bool(dates) or any(row.date or len(row.cells) > 1 for row in rows)


def _labels(table: Table) -> list[Cell]:
    """The cells that may be a table's headers or a form's labels."""
    first_column = (row[0] for row in table.rows[1:12] if row and len(row) <= 2)
    return [*(cell for row in table.rows[:1] for cell in row), *first_column]


def _names_committee_year(block: Block) -> bool:
    """Whether a heading is only a committee and a municipal year, as on a work programme without that name."""
    match = _COMMITTEE_YEAR.fullmatch(block.text) if block.emphasised and block.word_count <= MAX_TITLE_WORDS else None
    return match is not None and is_committee(match["committee"])


def _lists_business(rows: Sequence[PlanRow]) -> bool:
    """Whether meetings have several different items each, unlike a calendar, which gives each a time and a venue."""
    return len({row.text("title") for row in rows}) >= ITEMS_PER_MEETING * len({row.date for row in rows})


def _is_councillor(title: str) -> bool:
    match = _COUNCILLOR.fullmatch(title.split("(")[0].strip())
    return match is not None and is_person_name(match["name"])


def _is_title_text(block: Block) -> bool:
    return _is_plan_name(block.text)


def _is_plan_name(text: str) -> bool:
    return text.count(" ") < MAX_NAME_WORDS and not text.endswith(".") and is_plan_title(text)


def _is_plan_heading(block: Block) -> bool:
    return (
        (block.kind == "heading" or (block.word_count <= MAX_TITLE_WORDS and block.emphasised))
        and not block.text.rstrip().endswith((".", ";", ","))
        and is_plan_title(block.text)
    )


def tidy_title(title: str) -> str:
    """A title without its as-at note, and without the council's name before a dash."""
    title = strip_as_at(title)
    match = _BY_COUNCIL.match(title)
    return match["title"] if match and is_council_name(match["council"]) else title
