"""Checks of RAG tables and work plans against the tables that are printed."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import pairwise

from agendaparse.checks.completeness.findings import about, implausible, missing_fields, quoted
from agendaparse.checks.completeness.values import MIN_ODD_TITLES
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.listed import IGNORED_COLUMNS
from agendaparse.grammar.tables.colours import GRADES
from agendaparse.grammar.tables.status import read_status
from agendaparse.models import AgendaPack, Diagnostic, RagRow, RagTable, Section, SectionBlock, Table, WorkPlan

MAX_SHARE_WITHOUT_STATUS = 0.15  # of the rows of a RAG table
MIN_STATUS_CELLS = 3
MIN_RATED_ROW_CELLS = 4  # a row of a key or of totals has fewer
MAX_STATUS_CHARS = 20
MAX_MEASUREMENT_WORDS = 8
MIN_LOOSE_STATUSES = 4  # a key has three
MAX_ROW_CHARS = 300

_STATUS_WORDS = frozenset(
    "red,amber,green,r,a,g,on track,off track,on target,off target,at risk,complete,completed,behind schedule,"
    "on schedule,delayed,not started,achieved,not achieved,overdue,coch,oren,gwyrdd".split(",")
)
_STATUS_HEADER = regex.compile(r"\b(?:b?ragb?|r/a/g|traffic\ light)\b", regex.IGNORECASE)
_TARGET_HEADER = regex.compile(r"\btarget\b(?!\ (?:date|completion|end|finish))", regex.IGNORECASE)
_ACTUAL_HEADER = regex.compile(r"\b(?:actual|result|out-?turn|value)\b", regex.IGNORECASE)
_TREND_HEADER = regex.compile(r"\b(?:trend|direction|dot)\b", regex.IGNORECASE)
_COLOUR = regex.compile(r"\b(?:red|amber|green)\b", regex.IGNORECASE)
_LOOSE_STATUS = regex.compile(r"(?<![a-z] \(?)\b(?:Red|Amber|Green|RED|AMBER|GREEN)\b(?! (?:[A-Z][a-z]+ )?[a-z])")
_LABELLED_STATUS = regex.compile(
    r": (?<=(?i:status|rag|rating): )(?i:red|amber|green(?! ?belt)|o(?:n|ff) t(?:rack|arget))\b|^RAG(?: \w{6})?:$"
)
_LEADING_NUMBER = regex.compile(r"\(?(?:\d{1,2}|\p{L})[.)]\ ")
_PLAN_TITLE = regex.compile(r"\b(?:work\ ?(?:programme|plan)|forward\ plan)\b", regex.IGNORECASE)
_NOT_A_PLANNED_TITLE = regex.compile(r"(?:To )?\p{Ll}+\b|\W*\d\d?[.:]\d\d")  # a purpose, the rest of a line or a time
_MEETING_HEADER = regex.compile(r"\b(?:meeting|date)\b", regex.IGNORECASE)


def check_tables(pack: AgendaPack) -> Iterator[Diagnostic]:
    """Report incomplete RAG tables and work plans, and printed tables that should have given one."""
    for table in pack.rag_tables:
        yield from about("rag_tables", _check_rag_table(table))
    for plan in pack.work_plans:
        yield from about("work_plans", _check_plan(plan))
    if pack.parts is None:
        yield from _check_unclaimed_tables(pack)


def _check_rag_table(table: RagTable) -> Iterator[Diagnostic]:
    rows = table.rows
    header = "\n".join(name for name in table.columns if not _is_status_header(name, rows))
    without_status = sum(row.status is None and not row.status_raw for row in rows)
    if without_status > MAX_SHARE_WITHOUT_STATUS * len(rows):
        yield Diagnostic(
            code="status-missing",
            message=f"{without_status} of {len(rows)} rows of {table.title or 'a RAG table'!r} have no status.",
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
    yield from _check_rag_cells(rows)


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


def _check_unclaimed_tables(pack: AgendaPack) -> Iterator[Diagnostic]:
    records: list[RagRow | WorkPlan] = [*(row for table in pack.rag_tables for row in table.rows), *pack.work_plans]
    claimed_pages = {citation.page for record in records for citation in record.where}
    for section in pack.sections:
        tables = [block.table for block in section.blocks if block.table is not None]
        yield from _check_status_tables(tables, claimed_pages)
        yield from _check_last_parts(section, pack.rag_tables)
        loose = [] if pack.rag_tables else _loose_statuses(section)
        labelled = _labelled_statuses(section, claimed_pages)
        if len(loose) >= MIN_LOOSE_STATUSES or len(labelled) >= MIN_STATUS_CELLS:
            blocks = max(loose, labelled, key=len)
            count = len(blocks)
            message = f"The text has {count} RAG statuses that are in no RAG table, from {quoted(blocks[0].full_text)}."
            if pack.source.media_type in ("text/plain", "text/markdown"):
                message += " If it was taken from a PDF, pass the PDF itself, which keeps the cells of its tables."
            yield Diagnostic(
                code="table-unclaimed", message=message, where=blocks[0].where[:1], counts={"statuses": count}
            )
        if not pack.work_plans and _looks_like_plan(section, tables):
            message = f"No work plan was found in {quoted(section.title or 'the work plan')}."
            yield Diagnostic(code="table-unclaimed", part="work_plans", message=message, where=section.where[:1])


def _check_status_tables(tables: Sequence[Table], claimed_pages: set[int | None]) -> Iterator[Diagnostic]:
    """Report tables with statuses on pages that gave no RAG row or work plan."""
    for table in tables:
        pages = {citation.page for citation in table.where} or {None}
        if not claimed_pages.issuperset(pages) and _has_statuses(table) and not has_traffic_lights(table):
            header = quoted(" | ".join(table.columns or table.rows[0]))
            message = f"A table with statuses gave no RAG rows: {header}."
            yield Diagnostic(code="table-unclaimed", message=message, where=table.where)


def _check_last_parts(section: Section, rag_tables: Sequence[RagTable]) -> Iterator[Diagnostic]:
    """Report the rated rows directly under a RAG table that were not joined to it, because their columns differ."""
    for above, block in pairwise(section.blocks if rag_tables else ()):
        if above.table is None or block.table is None or any(block.table.columns):
            continue
        rated = list(filter(_is_rated_row, block.table.rows))
        if rated and _is_cited(above.table, rag_tables) and not _is_cited(block.table, rag_tables):
            message = f"Rows with a status under a RAG table were not read, from {quoted(' | '.join(rated[0]))}."
            yield Diagnostic(
                code="table-unclaimed", message=message, where=block.where, counts={"statuses": len(rated)}
            )


def _is_rated_row(row: Sequence[str]) -> bool:
    texts = list(filter(None, row))
    return len(texts) >= MIN_RATED_ROW_CELLS and sum(bool(_COLOUR.fullmatch(text)) for text in texts) == 1


def _is_cited(table: Table, rag_tables: Sequence[RagTable]) -> bool:
    """Whether a RAG table's box is level with the middle of a printed table, on any of its pages."""
    middles = {where.page: (where.bbox[1] + where.bbox[3]) / 2 for where in table.where if where.bbox}
    citations = (where for rag_table in rag_tables for where in rag_table.where if where.page in middles)
    return any(where.bbox and where.bbox[1] <= middles[where.page] <= where.bbox[3] for where in citations)


def _loose_statuses(section: Section) -> list[SectionBlock]:
    """The block of each colour outside tables and sentences, as left by a table that was not detected.

    Red and green are also names, so they count only if amber occurs too.
    """
    short = [block for block in section.blocks if len(block.text) <= MAX_ROW_CHARS]
    if not any("Amber" in block.text or "AMBER" in block.text for block in short):
        return []
    return [block for block in short for _ in _LOOSE_STATUS.findall(block.text)]


def _labelled_statuses(section: Section, claimed_pages: set[int | None]) -> list[SectionBlock]:
    """The paragraphs and small tables with a labelled rating, on pages that gave no row."""
    labelled = (block for block in section.blocks if block.table or ":" in block.text)
    rated = (b for b in labelled if (_is_card(b.table) if b.table else _LABELLED_STATUS.search(b.text)))
    return [block for block in rated if claimed_pages.isdisjoint({where.page for where in block.where} or {None})]


def _is_card(table: Table) -> bool:
    lights = sum(colour in GRADES for row in table.colours for colour in row)
    return lights == 1 and any(
        text.lower() in ("status", "rag") for row in (table.columns, *table.rows) for text in row
    )


def _looks_like_plan(section: Section, tables: Sequence[Table]) -> bool:
    has_dates = any(_MEETING_HEADER.search(" ".join(table.columns)) for table in tables)
    return section.kind == "work_plan" or (has_dates and _PLAN_TITLE.search(section.title or "") is not None)


def has_traffic_lights(table: Table) -> bool:
    """Whether a table has several of red, amber and green. The extractor reports those, because it knows the reason."""
    return len(GRADES.intersection(colour for row in table.colours for colour in row)) > 1


def _has_statuses(table: Table) -> bool:
    """Whether a column is headed "RAG" or holds mostly status words. A key, which lists each once, does not count."""
    if len(table.rows) < MIN_STATUS_CELLS or any(header in IGNORED_COLUMNS for header in table.columns):
        return False
    return any(map(_STATUS_HEADER.search, table.columns)) or any(map(_is_status_column, zip(*table.rows, strict=False)))


def _is_status_column(cells: Sequence[str]) -> bool:
    statuses = [word for cell in cells if len(cell) <= MAX_STATUS_CHARS and (word := cell.lower()) in _STATUS_WORDS]
    return len(statuses) >= max(MIN_STATUS_CELLS, len(cells) / 2) and 1 < len(set(statuses)) < len(statuses)
