"""Report text that has the marks of a part and is in no record of that part."""

from collections.abc import Callable, Iterable, Iterator, Sequence

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.decisions.paragraph_kinds import is_proceedings
from agendaparse.grammar.listed import IGNORED_COLUMNS
from agendaparse.grammar.names.parse import is_person_name
from agendaparse.grammar.names.titles import CHAIR
from agendaparse.grammar.numbers.pages import without_page_range
from agendaparse.grammar.part_marks import LIST_LINES, PAPER_LINES, MarkedPart, PartMark, find_marks, is_typed_row
from agendaparse.grammar.tables.colours import GRADES
from agendaparse.grammar.tables.typed_totals import are_totals
from agendaparse.grammar.text import contains_any
from agendaparse.models import AgendaItem, AgendaPack, Diagnostic, MinuteItem, Section, SectionBlock
from agendaparse.pipeline.checks.completeness.findings import quoted
from agendaparse.pipeline.checks.completeness.printed import key_of, lines_of, without_ignored

FRONT_LINES = 40  # at the start of a file, in which a front sheet that was not recognised has its lists
KEY_CHARS = 30  # of a record's text, by which it is recognised in a line

_OUTCOME = regex.compile(  # not verbose, because `_MINUTED` embeds it
    r"(?i)\b(?:resolved|carried"  # "The motion was carried"
    r"|^agreed|^decision:"  # "Agreed to repair the gate", "Decision: approved"
    r"|meeting (?:was )?(?:closed|ended|concluded))"  # "The meeting closed at 9 pm"
)
_MINUTED = regex.compile(rf"{_OUTCOME.pattern}|\b(?:minutes?|apologies|agreed)\b")
_CHAIR_AS_LEAD = regex.compile(rf"(?i)(?:\(|[-–|] |\t){CHAIR}\b")
_PROBLEMS: dict[MarkedPart, str] = {
    "membership": "A membership list seems to start at {}, but it gave no members.",
    "agenda": "An agenda seems to start at {}, but it gave no agenda items.",
    "minutes": "Minutes seem to start at {}, but they were not read as minutes.",
    "reports": "A report seems to start at {}, but it was not read as a report.",
    "rag_tables": "A RAG table seems to start at {}, but it gave no RAG rows.",
}


def check_parts(pack: AgendaPack) -> Iterator[Diagnostic]:
    """Report the first unclaimed mark of each part in each section."""
    for section in pack.sections:
        printed = [(line, block) for block in without_ignored(section.blocks) for line in _lines(block)]
        lines = [line for line, _ in printed]
        for part, find_lost in _LOST_MARKS.items():
            if mark := next(find_lost(pack, section, lines), None):
                message = _PROBLEMS[part].format(quoted(mark.text))
                _, block = printed[mark.line]
                yield Diagnostic(code="part-unclaimed", part=part, message=message, where=block.where[:1])


def _lines(block: SectionBlock) -> Iterable[str]:
    """The lines of a block. Totals and coloured tables have their own checks, and a profile may ignore ratings."""
    if block.table is None:
        return [block.full_text]
    grades = GRADES.intersection(colour for row in block.table.colours for colour in row)
    if len(grades) > 1 or any(header in IGNORED_COLUMNS for header in block.table.columns):
        return []
    return [] if are_totals([block.table.columns, *block.table.rows]) else lines_of([block])


def _is_claimed(mark: PartMark, values: Iterable[str | None]) -> bool:
    """Whether the entries of a mark have the start of one of some records' values."""
    keys = (key_of(value)[:KEY_CHARS] for value in values)
    return contains_any(key_of(" ".join(mark.entries)), filter(None, keys))


def _front_lines(pack: AgendaPack, section: Section, lines: Sequence[str], part: MarkedPart) -> Sequence[str]:
    """The lines that are or may be the front sheet. Lists after the start of minutes or a report belong to those."""
    if section.kind == "front_sheet":
        return lines
    first = pack.sections[0]
    follows_sheet = first.kind == "front_sheet" and section.kind == "minutes" and section is pack.sections[1]
    if section is not first and not follows_sheet:
        return []
    opening = lines[:FRONT_LINES]
    if not any(find_marks(part, opening)):  # nearly always, which spares the search for other parts
        return []
    starts = [mark.line for mark in (*find_marks("minutes", opening), *find_marks("reports", opening))]
    if starts:
        return opening[: min(starts)]
    return [] if section.kind in ("minutes", "appendix") else opening


def _lost_membership(pack: AgendaPack, section: Section, lines: Sequence[str]) -> Iterator[PartMark]:
    if pack.membership:
        return
    front = _front_lines(pack, section, lines, "membership")
    if section.kind != "minutes" or pack.agenda or any(find_marks("agenda", front)):  # otherwise they attended
        yield from (mark for mark in find_marks("membership", front) if not _is_led_by_chair(mark.text, pack.agenda))


def _is_led_by_chair(line: str, agenda: Iterable[AgendaItem]) -> bool:
    """Whether a line is an item of the agenda with "Chair" as its lead, unlike a numbered "Ann Ash (Chair)"."""
    lead = _CHAIR_AS_LEAD.search(line)
    if lead is None:
        return False
    above = key_of(line[: lead.start()])
    titles = (_CHAIR_AS_LEAD.split(item.title)[0] for item in agenda)
    return any(key_of(title) and key_of(title) in above and not is_person_name(title) for title in titles)


def _lost_agenda(pack: AgendaPack, section: Section, lines: Sequence[str]) -> Iterator[PartMark]:
    if not pack.agenda:
        yield from find_marks("agenda", _front_lines(pack, section, lines, "agenda"))


def _lost_minutes(pack: AgendaPack, section: Section, lines: Sequence[str]) -> Iterator[PartMark]:
    if section.kind == "minutes" and pack.minutes:
        return
    for mark in find_marks("minutes", lines):
        nearby = lines[max(mark.line - LIST_LINES, 0) : mark.line + PAPER_LINES]
        if section.kind == "front_sheet" and "present" not in mark.text.lower():  # an agenda may say who is expected
            if any(_OUTCOME.search(line) or is_proceedings(line) for line in nearby):
                yield mark
        elif section.kind != "report" or any(map(_MINUTED.search, nearby)):  # a report may say who was at a visit
            yield mark


def _lost_reports(pack: AgendaPack, section: Section, lines: Sequence[str]) -> Iterator[PartMark]:
    if section.kind == "appendix" and pack.reports:
        return
    marks = list(find_marks("reports", lines))
    if section.kind == "report":  # which may repeat its own recommendation
        yield from (mark for mark in marks[1:] if not _repeats(mark, marks[0]))
    elif marks and not _is_quoted(pack, section, lines[max(marks[-1].line - 1, 0) :]):
        yield marks[-1]


def _repeats(mark: PartMark, first: PartMark) -> bool:
    """Whether two marks have the same recommendation, beside its label or below it."""
    return mark.entries == first.entries or (mark.entries[0] == first.entries[0] and mark.entries[0].endswith("."))


def _is_quoted(pack: AgendaPack, section: Section, rest: Sequence[str]) -> bool:
    """Whether a report's marks belong to a minute or an agenda item. `rest` starts on the line above them.

    They do if a decision follows, or if they are not below the last item, whose number a report would not use.
    """
    if section.kind == "minutes":
        last_items = (item for minutes in pack.minutes for item in minutes.items[-1:])
        resumes = any(_has_heading(item, rest[1:]) for item in last_items if len(item.number or "") > 1)
        return resumes or any(map(_OUTCOME.search, rest[1:]))
    if section.kind == "front_sheet" and pack.agenda:
        *earlier, last = pack.agenda
        return all(item.number != last.number for item in earlier) and _has_heading(last, rest)
    return False


def _has_heading(item: AgendaItem | MinuteItem, lines: Sequence[str]) -> bool:
    heading = key_of(f"{item.number} {item.title}")
    return any(key_of(line).startswith(heading) for line in lines)


def _lost_rag_tables(pack: AgendaPack, section: Section, lines: Sequence[str]) -> Iterator[PartMark]:
    if section.kind == "work_plan" and pack.work_plans:
        return
    titles = {row.title for table in pack.rag_tables for row in table.rows}
    unread = [line if "\t" not in line or titles.isdisjoint(line.split("\t")) else "" for line in lines]
    if any(row.ratings for table in pack.rag_tables for row in table.rows):  # their lines need not have the title
        unread = ["" if "\t" in line else line for line in unread]
    for mark in find_marks("rag_tables", unread):
        if not (_is_claimed(mark, titles) or _rates_items(pack, mark)):
            yield mark
    if not titles:
        return
    for index in range(1, len(lines)):
        is_under_table = lines[index - 1] and not unread[index - 1]
        if is_under_table and is_typed_row(unread[index]):  # a row that did not fit the columns
            yield PartMark(index, lines[index], ())


def _rates_items(pack: AgendaPack, mark: PartMark) -> bool:
    """Whether the first and last rated lines are whole headings of the agenda: "2. Harbour works (Red)"."""
    headings = {key_of(f"{item.number} {item.title}") for item in pack.agenda}
    numbers = [item.number for item in pack.agenda]
    is_one_list = len(set(numbers)) == len(numbers)  # otherwise a table's rows may have been taken for more items
    return is_one_list and all(key_of(without_page_range(line)) in headings for line in (mark.text, mark.entries[-1]))


_LOST_MARKS: dict[MarkedPart, Callable[[AgendaPack, Section, Sequence[str]], Iterator[PartMark]]] = {
    "membership": _lost_membership,
    "agenda": _lost_agenda,
    "minutes": _lost_minutes,
    "reports": _lost_reports,
    "rag_tables": _lost_rag_tables,
}
