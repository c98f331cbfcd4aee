"""Decide which statuses outside the RAG rows are lost ratings, and not keys, names or decoration."""

from collections import defaultdict
from collections.abc import Collection, Hashable, Iterator, Mapping, Sequence

from agendaparse.document import Cell
from agendaparse.grammar.tables.colours import GRADES, is_pale, is_signal
from agendaparse.grammar.tables.columns import names_rag
from agendaparse.grammar.tables.stated import suggests_rating
from agendaparse.grammar.tables.status import NAMING_COLOURS, has_words
from agendaparse.grammar.text import folded_words
from agendaparse.models import RagRow
from agendaparse.pipeline.checks.statuses.marks import BLANK, UNKNOWN, Form, PrintedLine, StatusMark
from agendaparse.utils.grouping import group_by

MIN_UNLABELLED = 3  # statuses of one form, where no row shows that the form is a rating
MAX_CARD_RATINGS = 3  # coloured rows: a risk before its controls, after them, and its target
_OF_PROGRESS = GRADES | {"complete", "not_started", "in progress", UNKNOWN, BLANK}


def like_rows(lines: Sequence[PrintedLine], claimed: Mapping[PrintedLine, RagRow]) -> list[PrintedLine]:
    """The lines that print a status in the same way as a row that was read. One of these is enough for a warning."""
    rating = {
        style
        for line, row in claimed.items()
        for mark in line.marks
        if mark.form is Form.LABELLED or (mark.status in _main_ratings(row) and mark.form is line.marks[0].form)
        for style in _styles(mark, line)
    }
    return [
        line
        for line in lines
        if any(not rating.isdisjoint(_styles(mark, line)) for mark in line.marks if mark.status != BLANK)
    ]


def _main_ratings(row: RagRow) -> Collection[str]:
    return [row.status] if row.status else row.ratings.values()


def _styles(mark: StatusMark, line: PrintedLine) -> Iterator[Hashable]:
    """What a status has in common with those of other records: its label, its column, or its kind of paragraph."""
    source = mark.source
    if isinstance(source, Cell):
        is_one_fill = all(isinstance(cell, Cell) and cell.fill == source.fill for cell in line.parts)
        is_band = is_one_fill and mark.form is Form.COLOUR and bool(line.text)  # a header or a group's heading
        yield line.table and line.table.width, source.column, source.colspan, is_band, is_band and source.bold
    else:
        yield mark.form, source.emphasised
    if mark.label:
        yield mark.label


def evident_ratings(lines: Sequence[PrintedLine]) -> list[PrintedLine]:
    """The lines whose statuses are ratings by their own evidence: a label, or several grades in one form."""
    by_form = group_by(lines, lambda line: (line.marks[0].form, line.table is None))
    return [line for (form, _), alike in by_form.items() if _are_evident(alike, form) for line in alike]


def _are_evident(lines: Sequence[PrintedLine], form: Form) -> bool:
    marks = [line.marks[0] for line in lines]
    statuses = {mark.status for line in lines for mark in line.marks if mark.form is form}
    if form is Form.LABELLED:
        return _labels_announce_ratings(marks)
    if form is Form.COLOUR or len(marks) < MIN_UNLABELLED or GRADES.isdisjoint(statuses):
        return False
    if len(statuses) == 1:
        return form is Form.TERM and _are_rows_without_header(lines)
    if form is Form.ICON:
        return _are_traffic_lights(marks if lines[0].table else [mark for line in lines for mark in line.marks])
    if form is Form.TERM and lines[0].table is None:  # Red and Green are also names
        return "amber" in statuses and not is_key(lines) and not _are_named_by_colour(lines)
    return form is not Form.WORD or len(marks) > len(statuses)  # a key has each word once


def _are_named_by_colour(lines: Sequence[PrintedLine]) -> bool:
    """Whether all lines have a colour that often names things: "Route A (Yellow)", "Route B (Green)"."""
    have_colours = all(NAMING_COLOURS.intersection(folded_words(line.text)) for line in lines)
    return have_colours and not any(suggests_rating(line.text) for line in lines)


def _are_rows_without_header(lines: Sequence[PrintedLine]) -> bool:
    """Whether lines with one status are a whole table, and most have a phrase. Among names, "Green" is a party."""
    is_whole = all(line.table and len(line.table.rows) == len(lines) for line in lines)
    phrases = sum(any(map(str.islower, filter(str.isalpha, line.text.split()))) for line in lines)
    return is_whole and 2 * phrases > len(lines)


def _labels_announce_ratings(marks: Sequence[StatusMark]) -> bool:
    """Whether labelled statuses report progress. One alone may be that of the report, unless its label is "RAG"."""
    if sum(mark.status in _OF_PROGRESS for mark in marks) > 1:
        return True
    return any(mark.status in GRADES and names_rag(mark.label) for mark in marks)


def coloured_cards(lines: Sequence[PrintedLine]) -> Iterator[PrintedLine]:
    """The lines of a series of small tables in which the same cell is filled now red, now amber and now green."""
    by_position: dict[Hashable, dict[PrintedLine, StatusMark]] = defaultdict(dict)
    for rated in group_by(lines, lambda line: line.table).values():
        if len(rated) > MAX_CARD_RATINGS:
            continue
        for line in rated:
            for mark in line.marks:
                cell = mark.source
                if isinstance(cell, Cell) and cell.fill and is_signal(cell.fill) and not is_pale(cell.fill):
                    by_position[len(line.parts), cell.row, cell.column][line] = mark
    for marks in by_position.values():
        if _are_traffic_lights(marks.values()):
            yield from marks


def _are_traffic_lights(marks: Collection[StatusMark]) -> bool:
    """Whether colours without words are ratings. Decoration has one colour, and a legend has each once."""
    colours = {mark.status for mark in marks}
    return "amber" in colours and 1 < len(colours) < len(marks)


def is_key(lines: Sequence[PrintedLine]) -> bool:
    """Whether some lines give each of several statuses once, before its definition or its count."""
    marks = [line.marks[0] for line in lines]
    if len(lines) == 1:
        return _is_key_strip(lines[0])
    samples = {(mark.status, mark.source.text if isinstance(mark.source, Cell) else "") for mark in marks}
    return len(samples) == len(marks) and all(map(_starts_with_status, lines))


def _is_key_strip(line: PrintedLine) -> bool:
    """Whether a line shows three statuses or more, each once. In cells, "Slippage" and "At risk" are different."""
    marks = [mark for mark in line.marks if not mark.label]
    samples = {(mark.status, mark.source.text if has_words(mark.source.text) else "") for mark in marks}
    return len(samples) == len(marks) and len({mark.status for mark in marks}) >= len(GRADES)


def _starts_with_status(line: PrintedLine) -> bool:
    if line.table is None:
        return line.marks[0].status in line.text.partition(" ")[0].lower() or not line.text[0].isalnum()
    return any(mark.source is line.parts[0] and mark.form is not Form.GROUP for mark in line.marks)
