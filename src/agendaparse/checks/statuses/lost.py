"""Decide which statuses outside the RAG rows are lost ratings, and not keys, names or decoration."""

from __future__ import annotations

from collections.abc import Hashable, Iterator, Mapping, Sequence

from agendaparse.checks.statuses.marks import BLANK, UNKNOWN, Form, PrintedLine, StatusMark
from agendaparse.document import Cell
from agendaparse.grammar.tables.colours import GRADES, is_pale, is_signal
from agendaparse.grammar.tables.columns import names_rag
from agendaparse.models import RagRow
from agendaparse.utils.grouping import group_by

MIN_UNLABELLED = 3  # statuses of one form, where no row shows that the form is a rating
MAX_BADGE_CHARS = 20
_OF_PROGRESS = GRADES | {"complete", "not_started", "in progress", UNKNOWN, BLANK}


def like_rows(lines: Sequence[PrintedLine], claimed: Mapping[PrintedLine, RagRow]) -> list[PrintedLine]:
    """The lines that print a status in the same way as a row that was read. One of these is enough for a warning."""
    rating = {
        style
        for line, row in claimed.items()
        for mark in line.marks
        if mark.form is Form.LABELLED or (mark.status == row.status and mark.form is line.marks[0].form)
        for style in _styles(mark, line)
    }
    return [
        line
        for line in lines
        if any(not rating.isdisjoint(_styles(mark, line)) for mark in line.marks if mark.status != BLANK)
    ]


def _styles(mark: StatusMark, line: PrintedLine) -> Iterator[Hashable]:
    """What a status has in common with those of other records: its label, its column, or its kind of paragraph."""
    source = mark.source
    if isinstance(source, Cell):
        is_band = mark.form is Form.COLOUR and all(isinstance(c, Cell) and c.fill == source.fill for c in line.parts)
        yield line.table and line.table.width, source.column, source.colspan, is_band, is_band and source.bold
    else:
        yield mark.form, source.emphasised
    if mark.label:
        yield mark.label


def evident_ratings(lines: Sequence[PrintedLine]) -> list[PrintedLine]:
    """The lines whose statuses are ratings by their own evidence: a label, or several grades in one form."""
    coloured = group_by(filter(_is_coloured_badge, lines), lambda line: line.table)
    badges = [badge for badge, *others in coloured.values() if not others]  # one in each card
    worded = [line for line in lines if line.marks[0].form is not Form.COLOUR]
    by_form = group_by([*worded, *badges], lambda line: (line.marks[0].form, line.table is None))
    return [line for (form, _), alike in by_form.items() if _are_ratings(alike, form) for line in alike]


def _is_coloured_badge(line: PrintedLine) -> bool:
    """Whether only one short cell of a row is coloured, as strongly as a traffic light."""
    mark = line.marks[0]
    fill = mark.source.fill if isinstance(mark.source, Cell) else None
    if len(line.marks) > 1 or mark.form is not Form.COLOUR or fill is None:
        return False
    return is_signal(fill) and not is_pale(fill) and len(mark.source.text) <= MAX_BADGE_CHARS


def _are_ratings(lines: Sequence[PrintedLine], form: Form) -> bool:
    marks = [line.marks[0] for line in lines]
    statuses = {mark.status for line in lines for mark in line.marks if mark.form is form}
    if form is Form.LABELLED:
        telling = [one for one in marks if one.status in _OF_PROGRESS]
        return len(telling) > 1 or any(one.status in GRADES and names_rag(one.label) for one in marks)
    if len(marks) < MIN_UNLABELLED or len(statuses) < 2 or GRADES.isdisjoint(statuses):
        return False
    if form in (Form.ICON, Form.COLOUR):  # a legend has each colour once
        return "amber" in statuses and len(marks) > len(statuses)
    if form is Form.TERM and lines[0].table is None:
        return "amber" in statuses  # Red and Green are also names
    return True


def is_key(lines: Sequence[PrintedLine]) -> bool:
    """Whether neighbouring lines give each of several statuses once, before its definition or its count."""
    marks = [line.marks[0] for line in lines]
    if len(lines) == 1:
        statuses = [mark.status for mark in lines[0].marks if not mark.label]
        return len(GRADES) <= len(statuses) == len(set(statuses))
    samples = {(mark.status, mark.source.text if isinstance(mark.source, Cell) else "") for mark in marks}
    return len(samples) == len(marks) and all(map(_starts_with_status, lines))


def _starts_with_status(line: PrintedLine) -> bool:
    if line.table is None:
        return line.marks[0].status in line.text.partition(" ")[0].lower() or not line.text[0].isalnum()
    return any(mark.source is line.parts[0] and mark.form is not Form.GROUP for mark in line.marks)
