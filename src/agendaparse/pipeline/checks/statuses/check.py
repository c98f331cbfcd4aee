"""Compare the statuses of each paper with the RAG rows, and report those that are in none."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from itertools import groupby
from typing import TYPE_CHECKING

from agendaparse.document import Block, Table
from agendaparse.extractors.common.context import Context
from agendaparse.extractors.common.printed_tables import has_traffic_lights
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.tables.colours import GRADES
from agendaparse.grammar.tables.columns import names_rag
from agendaparse.grammar.tables.status import RAG_NAME
from agendaparse.grammar.text import folded_words
from agendaparse.models import AgendaPack, RagRow
from agendaparse.pipeline.checks.statuses.claims import RowIndex, claims, headings_of_rows, is_left_out
from agendaparse.pipeline.checks.statuses.in_lists import check_rated_lists
from agendaparse.pipeline.checks.statuses.in_margins import icon_beside, icons_by_page
from agendaparse.pipeline.checks.statuses.in_tables import lines_of_table
from agendaparse.pipeline.checks.statuses.in_text import group_status, status_at_end, statuses_in_text
from agendaparse.pipeline.checks.statuses.lost import coloured_cards, evident_ratings, is_key, like_rows
from agendaparse.pipeline.checks.statuses.marks import BLANK, Form, PrintedLine, StatusMark
from agendaparse.split import Paper

if TYPE_CHECKING:
    from agendaparse.extractors.rag_tables.objections import Objection

_STATUS_AFTER_TITLE = regex.compile(
    rf"""(?x) (?: [–—:-]\  | [(\[] ) (?i:{RAG_NAME}) \W*$   # Pier works - Amber
    | \p{{Ll}}\ (?:{RAG_NAME.upper()}) $                    # Pier works AMBER
    """
)


def check_statuses(pack: AgendaPack, papers: Sequence[Paper], ctx: Context) -> None:
    """Report the printed statuses that are in no RAG row, and explain each coloured table that rates nothing.

    Args:
        pack: The pack as extracted.
        papers: The papers that it was extracted from.
        ctx: Collects the diagnostics.
    """
    rows = RowIndex((row for table in pack.rag_tables for row in table.rows), ctx)
    for paper in papers:
        check_rated_lists(paper, pack, ctx)
        lines = list(_lines(paper))
        if any(line.marks for line in lines):
            _check_paper(paper, lines, rows, pack, ctx)


def _check_paper(paper: Paper, lines: Sequence[PrintedLine], rows: RowIndex, pack: AgendaPack, ctx: Context) -> None:
    from agendaparse.pipeline.checks.statuses.messages import report_lost, report_unrated  # most papers need neither

    claimed = claims(lines, rows) if rows.may_cite(paper) else {}
    reasons = _reasons(lines, claimed)
    headings = headings_of_rows(lines, claimed)
    unclaimed = [line for line in _unclaimed(lines, claimed, reasons, rows) if line not in headings]
    lost = {
        *like_rows(unclaimed, claimed),
        *evident_ratings(_unexpected(unclaimed, paper, pack)),
        *(line for line, row in claimed.items() if is_left_out(line, row)),
    }
    if not claimed:
        in_tables = _in_tables_but_no_key(lines, reasons)
        lost.update(line for line in coloured_cards(_unexpected(in_tables, paper, pack)) if not rows.named_in(line))
    read = {line.table for line in claimed}
    explained = _matrices_and_charts([line for line in lines if line in lost and line.table not in read])
    reasons |= explained
    lost = {line for line in lost if line.table not in explained}
    report_lost([line for line in lines if line in lost], read, pack, ctx)
    reported = {line.table for line in lost}
    for table, reason in reasons.items():
        if table not in reported:
            report_unrated(table, lines, reason, ctx)


def _matrices_and_charts(lost: Sequence[PrintedLine]) -> dict[Table, Objection]:
    """The tables of some lines that need only a note. One with a label such as "RAG" keeps its warning."""
    labelled = {line.table for line in lost if any(names_rag(mark.label) for mark in line.marks)}
    tables = dict.fromkeys(line.table for line in lost if line.table and line.table not in labelled)
    if not tables:
        return {}
    from agendaparse.extractors.rag_tables.unrated import matrices_and_charts  # slow to import

    return matrices_and_charts(tables)


def _in_tables_but_no_key(lines: Sequence[PrintedLine], reasons: Mapping[Table, Objection]) -> list[PrintedLine]:
    keys = {table for table, reason in reasons.items() if reason.is_about_ratings}
    return [line for line in lines if line.marks and line.table and line.table not in keys]


def _lines(paper: Paper) -> Iterator[PrintedLine]:
    """The paragraphs and table rows of a paper, with their statuses."""
    heading: Block | None = None  # since the last table
    icons = icons_by_page(paper.pages)
    for item in paper.items:
        if isinstance(item, Table):
            yield from lines_of_table(item, group_status(heading) if heading else None)
            heading = None
        else:
            marks = statuses_in_text(item) or status_at_end(item) or icon_beside(item, icons)
            yield PrintedLine((item,), marks, is_field=bool(marks and marks[0].label))
            if item.emphasised or item.text.endswith(":") or item.text.startswith("Table"):
                heading = item


def _reasons(lines: Sequence[PrintedLine], claimed: Mapping[PrintedLine, RagRow]) -> dict[Table, Objection]:
    """Why each table of traffic lights that has no part in a row was rejected."""
    used = {line.table for line in claimed}
    unused = dict.fromkeys(line.table for line in lines if line.marks and line.table and line.table not in used)
    tables = [table for table in unused if has_traffic_lights(table) and table.text]
    if not tables:
        return {}
    from agendaparse.extractors.rag_tables.unrated import with_reasons  # slow to import

    return dict(with_reasons(tables))


def _unclaimed(
    lines: Sequence[PrintedLine],
    claimed: Mapping[PrintedLine, RagRow],
    reasons: Mapping[Table, Objection],
    rows: RowIndex,
) -> Iterator[PrintedLine]:
    """The lines that have a status and belong to no row, except in keys, summaries and tables that have a reason."""
    for (table, _), neighbours in groupby(lines, lambda line: (line.table, bool(line.table or line.marks))):
        rated = [line for line in neighbours if line.marks]
        left = [line for line in rated if line not in claimed]
        reason = reasons.get(table) if table else None
        if len(left) < len(rated):  # a fill may run on from the page before, without any text
            yield from (line for line in left if line.text and line.marks[0].status != BLANK)
        elif left:
            yield from (line for line in _unexplained(left, reason) if not rows.named_in(line))


def _unexplained(lines: Sequence[PrintedLine], reason: Objection | None) -> Sequence[PrintedLine]:
    """The neighbouring statuses that are no key, or that outweigh the reason why their table was rejected."""
    if reason is None:
        return [] if is_key(lines) else lines
    if len(lines) == 1:  # no matrix has only one line
        return [] if is_key(lines) and reason.is_about_ratings else lines
    labelled = [line for line in lines if line.marks[0].label]
    if reason.is_certain:  # a label such as "RAG" says more than a guess at what the colours are for
        return [] if reason.is_about_ratings else labelled
    return labelled if all(line.is_field for line in lines) else []  # all cards share one warning


def _unexpected(lines: Sequence[PrintedLine], paper: Paper, pack: AgendaPack) -> list[PrintedLine]:
    """The lines without those that give no row by design: a log of actions, a work plan, or a discussion of ratings."""
    if paper.kind == "work_plan":
        return []
    if paper.kind in ("minutes", "front_sheet"):
        return _without_names([line for line in lines if _is_stated_grade(line.marks[0])], pack)
    if any(table.agenda_item == paper.agenda_item for table in pack.rag_tables):
        lines = [line for line in lines if line.marks[0].form is not Form.SENTENCE]
    return _outside_work_plans(lines, pack)


def _without_names(lines: Sequence[PrintedLine], pack: AgendaPack) -> list[PrintedLine]:
    """The lines without those whose colours are in a name or a title: "Cllr Green", "Green Spaces Strategy"."""
    if not lines:
        return []
    attendees = (entry.person for minutes in pack.minutes for entry in minutes.attendance)
    people = (*(member.person for member in pack.membership), *attendees)
    names = {person.name for person in people}
    minuted = (item.title for minutes in pack.minutes for item in minutes.items if item.title)
    names.update(title for title in (*(item.title for item in pack.agenda), *minuted) if " " in title)

    def is_name(mark: StatusMark) -> bool:
        text = mark.source.text
        if mark.form is not Form.TERM or _STATUS_AFTER_TITLE.search(text):
            return False
        return any(name in text and mark.status in folded_words(name) for name in names)

    return [line for line in lines if not all(map(is_name, line.marks))]


def _outside_work_plans(lines: Sequence[PrintedLine], pack: AgendaPack) -> list[PrintedLine]:
    planned = {title for plan in pack.work_plans for entry in plan.entries for title in entry.items}
    planned |= {entry.title for plan in pack.work_plans for entry in plan.register if entry.title}
    plans = {line.table for line in lines if line.table and any(part.text in planned for part in line.parts)}
    return [line for line in lines if line.table not in plans]


def _is_stated_grade(mark: StatusMark) -> bool:
    return mark.form in (Form.LABELLED, Form.TERM) and (mark.status in GRADES or names_rag(mark.label))
