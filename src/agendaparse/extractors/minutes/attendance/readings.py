"""Competing readings of the attendance block, each scored as a whole.

Each reading turns the block into lines for `read_lists`. Three take the text as it is: by the printed rows and columns,
by table cells, and by the paragraphs that layout found. The others regroup the rows first (`regroup`). All are scored
(`score`), and a close rival that gives somebody another status is reported.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field, replace
from itertools import dropwhile

from agendaparse.document import Block, Table
from agendaparse.extractors.minutes.attendance.grid import GridCell, gives_organisations, read_grid
from agendaparse.extractors.minutes.attendance.list_lines import ListLine, classify_lines, is_qualified_apology
from agendaparse.extractors.minutes.attendance.lists import read_lists
from agendaparse.extractors.minutes.attendance.marks import (
    MarkKey,
    attach_marks,
    has_symbol,
    is_unrecorded,
    marked_status,
    split_mark,
    take_key,
)
from agendaparse.extractors.minutes.attendance.paragraphs import paragraph_lines
from agendaparse.extractors.minutes.attendance.regroup import as_pairs, as_running_text, with_labels_unstacked
from agendaparse.extractors.minutes.attendance.roster import BodyKind, Roster
from agendaparse.extractors.minutes.attendance.score import (
    OtherWords,
    disputed_names,
    score_reading,
    statuses_in,
    unaccounted_names,
)
from agendaparse.extractors.minutes.attendance.sections import ListSection, sections_of
from agendaparse.extractors.minutes.attendance.spans import ListRow, ListSpan, cell_rows, printed_rows
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance.labels import LABEL_WORDS, AttendanceKind, attendance_label
from agendaparse.grammar.names.attendees import people_listed, split_long_name
from agendaparse.grammar.names.cells import has_office_after_name, is_one_person, is_prose, is_titled_as_chair
from agendaparse.grammar.names.entries import read_entry
from agendaparse.grammar.names.parse import is_job_title, parse_role
from agendaparse.grammar.names.person import OFFICE_ALONE
from agendaparse.grammar.names.titles import ANY_CLLR, CLLR
from agendaparse.utils.grouping import group_by
from agendaparse.utils.readings import Choice, Reading, choose

MAX_BLOCKS = 250  # a longer preamble is running text whose headings were not found; only its paragraphs are read
MIN_LIST_LINES = 4  # an item without columns and with fewer short lines is prose; only its paragraphs are read
MAX_LIST_LINE = 100  # characters
REGROUPING_LEAD = 0.5  # in score, which is about 1 for each person
CLOSE_MARGIN = 0.5  # the same
_REGROUPINGS = {"pairs": as_pairs, "running text": as_running_text, "stacked labels": with_labels_unstacked}
_TITLE_WORD = regex.compile(r"\b(?:council|committee|minutes?|meeting|held|\d{4})\b", regex.IGNORECASE)
_ATTENDANCE_WORD = regex.compile(rf"pres[ie]|attend|apolog|absen|chair|{ANY_CLLR}|member|mayor|clerk|:\s", regex.I)
_RUN_ON = regex.compile(
    rf"""(?x: (?<=[\p{{Ll}})][*†‡]?) \s+ (?=(?:[*†‡+\#^]\s*)?{CLLR}\.?\s)
      (?<={CLLR}\b.{{4,80}}) (?<!\b(?:for|by|County|District)\s+)        # "* Cllr Ann Ash Cllr Bo Elm"
    | (?=\s+[*†‡]\s?\p{{Lu}}) (?<=^[*†‡].+[\p{{Ll}})]) \s+               # "* Ann Ash * Bo Elm"
    )"""
)
_BETWEEN_NAMES = regex.compile(rf"(?:[,;]\s*(?:and\s+)?|\s+(?:and|&)\s+|{_RUN_ON.pattern})(?![^()]{{0,200}}+\))")


@dataclass(slots=True)
class AttendanceReading:
    """One interpretation of the attendance block.

    Attributes:
        name: "rows", "cells", "paragraphs", or how the rows were regrouped.
        lines: The labels, names and sentences in reading order.
        non_names: Texts that the layout shows to be headings or posts.
        roster: The people that the lines give.
    """

    name: str
    lines: list[ListLine]
    non_names: set[str] = field(default_factory=set)
    roster: Roster = field(default_factory=Roster)


def choose_attendance(
    blocks: Sequence[Block],
    tables: Sequence[Table] = (),
    kind: AttendanceKind | None = None,
    *,
    in_item: bool = False,
    body: BodyKind = "other",
) -> Choice[AttendanceReading]:
    """Read an attendance block in competing ways, and score the names and statuses that each gives.

    Args:
        blocks: The text before the first item, or the body of an item.
        tables: The tables that the blocks may come from.
        kind: The status of the names before the first label, if a heading gives it.
        in_item: Whether the blocks are the body of an item. Without columns, its paragraphs are the default.
        body: The kind of body that meets.
    """
    proposed = list(_proposals(blocks, tables, in_item=in_item))
    non_names = {text for reading in proposed for text in reading.non_names}
    readings = [alike[0] for alike in group_by(proposed, _wording).values()]
    for reading in readings:
        reading.roster.body = body
        read_lists(reading.lines, reading.roster, kind)
    others = OtherWords.of(non_names, readings[0].roster)
    choice = choose(
        (Reading(reading.name, reading, score_reading(reading.lines, reading.roster, others)) for reading in readings),
        lead=lambda reading: REGROUPING_LEAD if reading.name in _REGROUPINGS else 0.0,
        key=lambda reading: statuses_in(reading.roster),
    )
    best = choice.best.value
    close = (scored.value.roster for scored in choice.readings if choice.best.score - scored.score < CLOSE_MARGIN)
    best.roster.disputed = disputed_names(best.roster, close)
    best.roster.unaccounted = unaccounted_names(best.lines, best.roster, non_names)
    return choice


def _wording(reading: AttendanceReading) -> tuple[tuple[str, bool, AttendanceKind | None], ...]:
    return tuple((line.text, line.is_entry, line.status) for line in reading.lines)


def _proposals(blocks: Sequence[Block], tables: Sequence[Table], *, in_item: bool) -> Iterator[AttendanceReading]:
    below_title = blocks if in_item else dropwhile(_is_title, blocks)
    paragraphs = AttendanceReading("paragraphs", classify_lines(paragraph_lines(below_title)))
    grids = _grids(blocks, tables) if len(blocks) <= MAX_BLOCKS else {}
    is_prose_item = in_item and all(len(row.spans) == 1 for rows in grids.values() for row in rows)
    if is_prose_item:
        yield paragraphs
    if not is_prose_item or sum(map(_is_short_line, blocks)) >= MIN_LIST_LINES:
        for name, rows in grids.items():
            yield from _grid_readings(name, rows)
    if not is_prose_item:
        yield paragraphs


def _is_short_line(block: Block) -> bool:
    return len(block.text) < MAX_LIST_LINE and not block.text.endswith(".")


def _grids(blocks: Sequence[Block], tables: Sequence[Table]) -> dict[str, list[ListRow]]:
    printed = printed_rows(blocks)
    grids = {"rows": printed, "cells": cell_rows(blocks, tables) if tables or not printed else []}
    return {name: rows for name, rows in grids.items() if rows}


def _grid_readings(name: str, rows: Sequence[ListRow]) -> Iterator[AttendanceReading]:
    """The reading of some rows as they are, and one for each way of regrouping them that changes something."""
    key, rows = take_key(rows)
    sections = sections_of(attach_marks(list(dropwhile(_is_title, rows)), key))
    yield _grid_reading(name, sections, key)
    if key:
        return
    for other_name, regroup in _REGROUPINGS.items():
        if (regrouped := regroup(sections)) != sections:
            yield _grid_reading(other_name, regrouped, key)


def _grid_reading(name: str, sections: Sequence[ListSection], key: MarkKey) -> AttendanceReading:
    reading = AttendanceReading(name, [])
    lines: list[ListLine] = []
    by_organisation = gives_organisations([row for section in sections if section.label for row in section.rows])
    for section in sections:
        grid = read_grid(_with_marks_split(section, key), gives_organisations=by_organisation)
        reading.non_names.update(grid.headings)
        reading.non_names.update(_bold_among_plain(grid.cells))
        reading.non_names.update(_posts_and_organisations(grid.cells))
        lines.extend(_with_label(section, list(_section_lines(_with_civic_titles(grid.cells), key))))
    reading.lines = classify_lines(lines)
    return reading


def _posts_and_organisations(cells: Sequence[GridCell]) -> Iterator[str]:
    """The texts that describe people, except for those that read as a list of people themselves."""
    for text in (post.span.text for cell in cells for post in cell.posts):
        post, _, organisation = text.partition(", ")
        if not is_prose(text):
            yield text
        if organisation and is_job_title(post):
            yield organisation


def _bold_among_plain(cells: Sequence[GridCell]) -> list[str]:
    """The bold lines after the first of a mostly plain list. They are headings, unless an office follows a name."""
    bold = [cell.span.text for cell in cells[1:] if cell.span.bold and "(" not in cell.span.text]
    return [text for text in bold if not has_office_after_name(text)] if 2 * len(bold) < len(cells) else []


def _is_title(row: ListRow | Block) -> bool:
    """Whether a row or paragraph cannot concern attendance. Reading the title for names would only cost time."""
    if _TITLE_WORD.search(row.text) is None or _ATTENDANCE_WORD.search(row.text) is not None:
        return False
    return LABEL_WORDS.match_added(row.text) is None


def _with_label(section: ListSection, lines: list[ListLine]) -> list[ListLine]:
    """The lines of a section after its label. Running text that starts beside the label is one line with it."""
    if section.label is None:
        return lines
    label = ListLine(_block_of(section.label))
    if not section.starts_beside_label or not lines or attendance_label(lines[0].text):
        return [label, *lines]
    if lines[0].is_entry and not is_qualified_apology(lines[0].text):
        return [label, *lines]
    first = lines[0].block
    colon = "" if label.text.rstrip("-–— ").endswith(":") or ":" in label.text else ":"
    text = f"{label.text.rstrip('-–—; ')}{colon} {first.text}"
    return [replace(lines[0], block=replace(first, text=text)), *lines[1:]]


def _with_marks_split(section: ListSection, key: MarkKey) -> list[ListRow]:
    """The rows of a section with marks taken off the names. Running text keeps its marks until its lines are joined."""
    return [
        ListRow([span if _is_marked_prose(span, key) else split_mark(span, key) for span in row.spans], row.spaced)
        for row in section.rows
    ]


def _is_marked_prose(span: ListSpan, key: MarkKey) -> bool:
    """Whether a span lists several people, of whom some have a mark."""
    if not has_symbol(span.text, key):
        return False
    return _RUN_ON.search(span.text) is not None or is_prose(span.text.translate(dict.fromkeys(map(ord, "*†‡+#^"))))


def _with_civic_titles(cells: Sequence[GridCell]) -> list[GridCell]:
    """Give a title that has a line of its own to the one person below it: "The Mayor" / "Councillor Ann Ash"."""
    found: list[GridCell] = []
    for cell in cells:
        above = found[-1] if found else None
        title = above.span.text if above is not None and not above.posts else ""
        is_title = is_titled_as_chair(title) and (OFFICE_ALONE.fullmatch(title) or _is_post_alone(title))
        if above is not None and is_title and not _last_follows_name(found) and len(people_listed(cell.span.text)) == 1:
            found[-1] = replace(cell, posts=[above, *cell.posts])
        else:
            found.append(cell)
    return found


def _last_follows_name(cells: Sequence[GridCell]) -> bool:
    return len(cells) > 1 and not cells[-2].posts and not is_titled_as_chair(cells[-2].span.text)


def _is_post_alone(text: str) -> bool:
    return (is_job_title(text) or parse_role(text) is not None) and not people_listed(text)


def _section_lines(cells: Sequence[GridCell], key: MarkKey) -> Iterator[ListLine]:
    """One line for each cell, with the status that its mark, or the lack of one, stands for."""
    cells = [part for cell in cells for part in _split_marked_prose(cell, key)]
    marks = {cell.span.mark for cell in cells if key.get(cell.span.mark) == "present"}
    for cell in cells:
        span = cell.span
        if is_unrecorded(span.mark):
            continue
        is_entry = cell.is_like_names or is_one_person(span.text)
        status = marked_status(span.mark, key) if span.mark else None
        if is_entry and marks and not span.mark:
            if any(mark.isalpha() for mark in marks):
                continue  # a register of letters has one for absence too, so a blank says nothing
            status = "absent"
        for post in cell.posts:
            bracketed = post.span.text.startswith("(") and "\t" not in span.text
            span = replace(span, text=span.text.rstrip(", ")).joined(post.span, " " if bracketed else "\t")
        yield ListLine(_block_of(span), is_entry=is_entry, status=status)


def _split_marked_prose(cell: GridCell, key: MarkKey) -> Iterator[GridCell]:
    """One cell for each name of a running list with marks: "Councillors *Ash, Elm and *Fir"."""
    if not _is_marked_prose(cell.span, key):
        yield cell
        return
    for text in _BETWEEN_NAMES.split(cell.span.text):
        moved = regex.sub(r"^(\p{L}+\.?:?\s+)([*†‡+#^])\s*", r"\2\1", text)  # "Councillors *Ash"
        span = split_mark(replace(cell.span, text=moved), key)
        names = [split_person.raw for person in read_entry(span.text)[:1] for split_person in split_long_name(person)]
        if len(names) > 1 and moved.startswith(span.mark):  # "* Ann Ash Bo Elm": the second has no mark
            yield replace(cell, span=replace(span, text=names[0]))
            yield from (replace(cell, span=replace(span, text=name, mark="")) for name in names[1:])
        else:
            yield replace(cell, span=span)


def _block_of(span: ListSpan) -> Block:
    return Block(text=span.text, sources=span.sources, bold=span.bold, capitals=span.text.isupper())
