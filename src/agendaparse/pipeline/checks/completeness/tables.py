"""Checks of the fields of RAG tables and work plans. `checks.statuses` looks for lost RAG rows."""

from collections import Counter
from collections.abc import Iterator, Sequence

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.tables.columns import column_role, is_known_header
from agendaparse.grammar.tables.status import RAG_NAME, has_words, read_status
from agendaparse.models import AgendaPack, Diagnostic, RagRow, RagTable, Section, WorkPlan
from agendaparse.pipeline.checks.completeness.findings import about, implausible, missing_fields, quoted
from agendaparse.pipeline.checks.completeness.values import MIN_ODD_TITLES
from agendaparse.utils.plurals import plural

MAX_SHARE_WITHOUT_STATUS = 0.15  # of the rows of a RAG table
MAX_MEASUREMENT_WORDS = 8
MIN_LABELS_AS_TITLES = 2
MIN_CARDS = 3
MAX_CARD_FIELDS = 8

_TARGET_HEADER = regex.compile(r"\btarget\b(?!\ (?:date|completion|end|finish))", regex.IGNORECASE)
_ACTUAL_HEADER = regex.compile(r"\b(?:actual|result|out-?turn|value)\b", regex.IGNORECASE)
_TREND_HEADER = regex.compile(r"\b(?:trend|direction|dot)\b", regex.IGNORECASE)
_MEASURE_HEADER = regex.compile(r"(?:performance )?(?:measure|indicator|kpi)s?", regex.IGNORECASE)
_COLOUR = regex.compile(rf"\b(?:{RAG_NAME})\b", regex.IGNORECASE)
_LEADING_NUMBER = regex.compile(r"\(?(?:\d{1,2}|\p{L})[.)]\ ")
_PLAN_TITLE = regex.compile(r"\b(?:work\ ?(?:programme|plan)|forward\ plan)\b", regex.IGNORECASE)
_NOT_A_PLANNED_TITLE = regex.compile(r"(?:To )?\p{Ll}+\b|\W*\d\d?[.:]\d\d")  # a purpose, the rest of a line or a time
_MEETING_HEADER = regex.compile(r"\b(?:meeting|date)\b", regex.IGNORECASE)


def check_tables(pack: AgendaPack) -> Iterator[Diagnostic]:
    """Report incomplete RAG tables and work plans, and papers that should have given a work plan."""
    for table in pack.rag_tables:
        yield from about("rag_tables", _check_rag_table(table))
    yield from about("rag_tables", _check_repeated_titles(pack.rag_tables))
    for plan in pack.work_plans:
        yield from about("work_plans", _check_plan(plan))
    if pack.parts is None and not pack.work_plans:
        yield from _check_lost_plans(pack.sections)


def _check_rag_table(table: RagTable) -> Iterator[Diagnostic]:
    rows = table.rows
    header = "\n".join(name for name in table.columns if not _is_status_header(name, rows))
    without_status = sum(row.status is None and not _printed_status(row) for row in rows)
    if table.aspects:
        yield _no_overall_status(table)
    elif without_status > MAX_SHARE_WITHOUT_STATUS * len(rows):
        name = repr(table.title) if table.title else "a RAG table"
        yield Diagnostic(
            code="status-missing",
            message=f"{without_status} of {len(rows)} rows of {name} have no status.",
            where=table.where,
            counts={"unrated": without_status, "rows": len(rows)},
        )
    values = {
        "row titles": all(row.title for row in rows),
        "targets": any(row.target or row.due for row in rows) or not _TARGET_HEADER.search(header),
        "actual values": any(row.actual for row in rows) or not _ACTUAL_HEADER.search(header),
        "directions of travel": any(row.direction for row in rows) or not _TREND_HEADER.search(header),
    }
    yield from missing_fields("RAG table", values, table.where)
    if not table.aspects:
        yield from _check_unknown_statuses(rows)
    yield from _check_rag_titles(rows)
    yield from _check_rag_cells(rows)


def _no_overall_status(table: RagTable) -> Diagnostic:
    """The one warning for a dashboard, which also counts the cells that gave no rating."""
    rows = len(table.rows)
    aspects = table.aspects
    name = repr(table.title) if table.title else "A RAG table"
    message = (
        f"{name} has no overall status, so counts by status leave out its {rows} {plural('row', rows)}. "
        f"Use `ratings`, which has {', '.join(aspects)}."
    )
    if unrated := sum(len(aspects) - len(row.ratings) for row in table.rows):
        message += f" No rating was read in {unrated} of {rows * len(aspects)} cells."
    return Diagnostic(code="rag-no-overall-status", message=message, where=table.where, counts={"rows": rows})


def _check_unknown_statuses(rows: Sequence[RagRow]) -> Iterator[Diagnostic]:
    """Report the statuses that are not understood. "In progress" is, although it gives no grade."""
    unknown = [row for row in rows if row.status is None and (text := _printed_status(row)) and not _is_known(text)]
    if unknown:
        yield Diagnostic(
            code="status-missing",
            message=f"{len(unknown)} of {len(rows)} rows have a status that is not understood, such as "
            f"{quoted(_printed_status(unknown[0]))}. Add it to a profile's `[statuses]`.",
            where=unknown[0].where,
            counts={"unrated": len(unknown), "rows": len(rows)},
        )


def _printed_status(row: RagRow) -> str:
    """The words of a row's status. Those that are too long for `status_raw` are only in its cell."""
    if row.status_raw:
        return row.status_raw
    cells = [text for header, text in row.cells.items() if column_role(header) == "status"]
    return cells[0] if len(cells) == 1 and has_words(cells[0]) else ""


def _is_known(status: str) -> bool:
    """Whether a text starts with a usual status that gives no grade: "Ongoing until May", but not "Green or Red"."""
    words = status.split()
    openings = (read_status(" ".join(words[: count + 1])) for count in range(len(words)))
    return any(opening and opening.status is None for opening in openings)


def _check_rag_titles(rows: Sequence[RagRow]) -> Iterator[Diagnostic]:
    """Report titles that are statuses or their labels, as when a key or the fields of a card were taken for rows."""
    odd = [row for row in rows if row.title and _is_status_or_label(row.title)]
    if len(odd) >= min(MIN_LABELS_AS_TITLES, len(rows)) > 0:
        yield implausible("row title", odd[0].title or "", "names a rating, and not what is rated", odd[0].where)


def _check_repeated_titles(tables: Sequence[RagTable]) -> Iterator[Diagnostic]:
    """Report rows that only repeat a few titles, such as "Before" and "After". They are the fields of cards.

    A table of measures is exempt, because each service may report the same ones.
    """
    others = (table for table in tables if not _lists_measures(table))
    bare = [row for table in others for row in table.rows if row.title and not (row.ref or row.target or row.due)]
    counts = Counter(row.title for row in bare)
    repeated = [row for row in bare if counts[row.title] >= MIN_CARDS]
    if 2 * len(repeated) > len(bare) and len({row.title for row in repeated}) <= MAX_CARD_FIELDS:
        first = repeated[0]
        why = f"occurs {counts[first.title]} times, so it may be the label of a field"
        yield implausible("row title", first.title or "", why, first.where)


def _lists_measures(table: RagTable) -> bool:
    """Whether a table has a column of measures, and names each once in its group."""
    distinct = {(row.group, row.title) for row in table.rows}
    return len(distinct) == len(table.rows) and any(map(_MEASURE_HEADER.fullmatch, table.columns))


def _is_status_or_label(title: str) -> bool:
    word = read_status(title, leading=False)
    return word.strength != "letter" if word else is_known_header(title) and column_role(title) == "status"


def _is_status_header(name: str, rows: Sequence[RagRow]) -> bool:
    """Whether a column has only ratings, such as "Met" under "Target", and so has no value that could be missed."""
    return all(read_status(row.cells.get(name, ""), leading=False) for row in rows)


def _check_rag_cells(rows: Sequence[RagRow]) -> Iterator[Diagnostic]:
    """Report the first row in which a value has the text of another cell."""
    for row in rows:
        if row.title and _LEADING_NUMBER.match(row.title):
            yield implausible("row title", row.title, "starts with a number that may be its reference", row.where)
            return
        if value := next((text for text in (row.target, row.actual) if text and not _is_measurement(text)), None):
            yield implausible("value", value, "contains the text of another cell", row.where)
            return


def _is_measurement(text: str) -> bool:
    return len(text.split()) <= MAX_MEASUREMENT_WORDS and not _COLOUR.search(text)


def _check_plan(plan: WorkPlan) -> Iterator[Diagnostic]:
    values = {
        "dates of meetings": all(entry.date or entry.date_raw for entry in plan.entries),
        "dates of decisions": not plan.register or any(entry.date or entry.date_raw for entry in plan.register),
        "items": bool(plan.register) or any(entry.items for entry in plan.entries),
    }
    yield from missing_fields("work plan", values, plan.where)
    planned = [(title, entry.where) for entry in plan.entries for title in entry.items]
    odd = [(title, where) for title, where in planned if _NOT_A_PLANNED_TITLE.match(title)]
    if MIN_ODD_TITLES <= len(odd) < len(planned):  # some plans word all their items as sentences
        yield implausible("planned item", odd[0][0], f"is one of {len(odd)} that do not look like titles", odd[0][1])


def _check_lost_plans(sections: Sequence[Section]) -> Iterator[Diagnostic]:
    for section in filter(_looks_like_plan, sections):
        message = f"No work plan was found in {quoted(section.title or 'the work plan')}."
        yield Diagnostic(code="table-unclaimed", part="work_plans", message=message, where=section.where[:1])


def _looks_like_plan(section: Section) -> bool:
    tables = (block.table for block in section.blocks if block.table is not None)
    has_dates = any(_MEETING_HEADER.search(" ".join(table.columns)) for table in tables)
    return section.kind == "work_plan" or (has_dates and _PLAN_TITLE.search(section.title or "") is not None)
