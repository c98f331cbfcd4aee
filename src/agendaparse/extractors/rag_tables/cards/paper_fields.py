"""The fields of a whole paper in reading order. Each table and paragraph goes to one reader."""

from bisect import bisect_left
from collections.abc import Iterable, Mapping, Sequence
from itertools import islice

from agendaparse.document import Block, Cell, Item, Table
from agendaparse.extractors.common.printed_tables import has_content
from agendaparse.extractors.rag_tables.cards.cues import MIN_CARDS, states_ratings
from agendaparse.extractors.rag_tables.cards.fields import (
    Field,
    Kind,
    is_only_grade,
    is_rating,
    is_status_label,
    own_rating,
    shows_grade,
)
from agendaparse.extractors.rag_tables.cards.from_forms import FormReader, is_emphasised, is_plain_form
from agendaparse.extractors.rag_tables.cards.from_text import TextReader
from agendaparse.extractors.rag_tables.cards.stacks import Marks, stacks_of
from agendaparse.extractors.rag_tables.cards.text_titles import passages
from agendaparse.extractors.rag_tables.cell_status import read_cell
from agendaparse.extractors.rag_tables.period_rows import only_measure, period_in_cell
from agendaparse.extractors.rag_tables.reshape import transposed
from agendaparse.extractors.rag_tables.rows import rag_header, read_body
from agendaparse.grammar.tables.card_labels import MAX_LABEL, RATING_WORDS, labels_number, labels_rating, labels_status
from agendaparse.grammar.tables.columns import ADDED_HEADERS, is_known_header, names_subject
from agendaparse.grammar.tables.periods import is_only_period
from agendaparse.grammar.tables.stated import rated_title
from agendaparse.grammar.tables.status import has_words, is_status, rag_grade
from agendaparse.grammar.text import lower_case_words
from agendaparse.layout.tables.header_rows import header_of
from agendaparse.utils.grouping import group_consecutive

_BOX_WORDS = frozenset({"target", "actual", "latest"})
MAX_BOX_ROWS = 8
MAX_BANNER_CELLS = 6  # a wider row in one colour is the header of a list


def paper_fields(items: Sequence[Item], marks: Marks) -> list[Field]:
    """The fields of a paper; empty if none can be a rating."""
    tables = {number: item for number, item in enumerate(items) if isinstance(item, Table)}
    forms = FormReader(tables.values())
    rated = {number: fields for number, table in tables.items() if (fields := _rated_fields(table, forms))}
    blocks = {number: item for number, item in enumerate(items) if isinstance(item, Block)}
    stacks = stacks_of(items, marks)
    stacked = {cell.row for stack in stacks for cell in stack}
    texts = _passages(stacks, blocks, sorted(tables.keys() - stacked))
    # Whole boxes need nothing around them, and the sentences near them only discuss them.
    if not texts and all(map(_are_whole_boxes, rated.values())) and not states_ratings(items, in_sentences=not rated):
        return _in_reading_order([], rated, tables)
    others = [Cell(number, 0, [block]) for number, block in blocks.items() if number not in stacked]
    texts += ([field] for field in TextReader(blocks, has_labels=False).fields(others))
    unframed = sorted(tables.keys() - {field.item for passage in texts for field in passage})
    return _in_reading_order(texts, {n: rated.get(n) or _form_fields(tables[n], forms) for n in unframed}, tables)


def _rated_fields(table: Table, forms: FormReader) -> list[Field]:
    """The fields of a table that may rate a card; empty for any other, which is read only if a card may need it."""
    fields = _period_table_fields(table) or (_form_fields(table, forms) if _may_have_rating(table) else [])
    is_rated = any(field.label == Kind.BOXED or is_rating(field) for field in fields)
    return fields if is_rated or (fields and is_plain_form(table)) else []


def _are_whole_boxes(fields: Sequence[Field]) -> bool:
    """Whether a table has boxes that print their own titles, ratings and targets."""
    return {Kind.BOXED, Kind.BADGE, "target"} <= {field.role or field.label for field in fields}


def _form_fields(table: Table, forms: FormReader) -> list[Field]:
    """The fields of a table, unless it is a list. Without a header, emphasised rows may be the banners of cards."""
    if transposed(table) and sum(_is_record([cell]) for cell in table.rows[0][1:]) == table.width - 1:
        return []  # it has a column for each record
    header = header_of(table)
    graded = (row for row in table.rows[header.rows :] if any(map(is_only_grade, row)))
    # A row without its first cell may only add to the record above: "Residual" under "Inherent".
    counted = (row for row in graded if _is_record(row) or (row[0].column == 0 and has_content(row[0])))
    is_list = sum(map(_is_record, islice(counted, MIN_CARDS))) == MIN_CARDS
    is_list = is_list and not is_plain_form(table)
    if is_list and any(header.columns) and not _has_rated_banner(table):
        return []
    boxes = group_consecutive(forms.fields(table), lambda _, field: field.label != Kind.BANNER)
    are_small = len(table.rows) <= MAX_BOX_ROWS * len(boxes)
    fields = [field for box in boxes for field in (_with_own_rating(box) if are_small else box)]
    clear = (field for field in fields if field.label != Kind.BADGE or is_emphasised(table.rows[field.source.row][0]))
    return [] if is_list and sum(map(is_rating, clear)) < MIN_CARDS else fields


def _with_own_rating(fields: list[Field]) -> list[Field]:
    """Mark the box of a scorecard, which has a result and another figure, or a banner, a status and a detail."""
    roles = {field.role for field in fields}
    figures = [field.role for field in fields if labels_number(field.label, field.value.text)]
    has_banner = fields[0].label == Kind.BANNER
    is_measure = len(figures) > 1 and not roles.isdisjoint(("actual", "period")) and (has_banner or "target" in figures)
    is_task = has_banner and "status" in roles and not roles.isdisjoint(("lead", "due", "target", "actual"))
    if "title" in roles or (fields[0].role in ("group", None) and not has_banner) or not (is_measure or is_task):
        return fields
    return [*fields, own_rating(fields)._replace(label=Kind.BOXED)]


def _has_rated_banner(table: Table) -> bool:
    """Whether the first row has one grade. A header has several, or asks: "On target"."""
    return sum(bool(rag_grade(cell.text)) and not is_known_header(cell.text) for cell in table.rows[0]) == 1


def _is_record(row: Sequence[Cell]) -> bool:
    """Whether some cells have the name of a record, and not a label such as "Cost" or "Status"."""
    words = [cell.text for cell in row if has_words(cell.text) and not is_only_grade(cell)]
    return bool(words) and not labels_rating(words[0]) and not any(map(is_status_label, words))


def _may_have_rating(table: Table) -> bool:
    """Whether a table has a grade in its banner, has a status and the labels of a form, or may be a box."""
    subheadings = (cell.blocks[0].text for cell in table.cells if len(cell.blocks) > 1)
    if any(map(_may_have_badge, table.rows[:1])) or any(map(labels_status, subheadings)):
        return True
    if is_plain_form(table):
        return any(reading.status not in (None, "grey") for reading in map(read_cell, table.cells) if reading)
    words = set(lower_case_words(" ".join([cell.text[:MAX_LABEL] for cell in table.cells])))
    if words & RATING_WORDS or {"risk", "level"} <= words or ADDED_HEADERS.added:
        return any(shows_grade(cell) or is_status(cell.text) for cell in table.cells)
    top = (cell for row in table.rows[:MAX_BOX_ROWS] for cell in row)
    return bool(words & _BOX_WORDS) and (len(table.rows) <= MAX_BOX_ROWS or any(map(shows_grade, top)))


def _may_have_badge(row: Sequence[Cell]) -> bool:
    is_header = sum(bool(cell.text) for cell in row) > MAX_BANNER_CELLS and len({cell.fill for cell in row}) == 1
    return not is_header and any(is_only_grade(cell) or rated_title(cell.text) for cell in row)


def _passages(stacks: Sequence[list[Cell]], blocks: Mapping[int, Block], forms: Sequence[int]) -> list[list[Field]]:
    """The fields of the stacks. Those in a table are kept only if it turns out to be one of several tiles or cards."""
    readings = (TextReader(blocks, has_labels=True).fields(stack) for stack in stacks)
    found = [passage for fields in readings for passage in passages(fields, forms)]
    rated = [
        passage for passage in found for field in passage if field.label == Kind.IN_LINES and read_cell(field.value)
    ]
    kept = set(blocks)
    if len(rated) >= MIN_CARDS:
        kept.update(field.item for passage in rated for field in passage)
    return [fields for passage in found if (fields := [field for field in passage if field.item in kept])]


def _in_reading_order(
    texts: Iterable[list[Field]], by_table: Mapping[int, list[Field]], tables: Mapping[int, Table]
) -> list[Field]:
    """Sort and number the fields. A passage stays together, unless a table interrupts it."""
    numbers = list(by_table)
    parts = [
        ((count, number, 0.0), [field._replace(item=number, form=tables[number]) for field in by_table[number]])
        for count, number in enumerate(numbers)
    ]
    for passage in texts:
        first = passage[0]
        top = first.source.box.top if first.source.box else 0.0
        parts += (((bisect_left(numbers, field.item), first.item, top), [field]) for field in passage)
    parts.sort(key=lambda part: part[0])
    return [
        field._replace(position=(number, field.source.row if field.form else 0))
        for number, (_, fields) in enumerate(parts)
        for field in sorted(fields, key=lambda field: field.source.row)
    ]


def _period_table_fields(table: Table) -> list[Field]:
    """The fields of a table of one measure over time. A caption or the corner cell may name the measure."""
    table = transposed(table) or table
    periods = [row for row in table.rows[:MAX_BOX_ROWS] if row and period_in_cell(row[0].text)]
    if len(periods) < 2 or _has_rated_banner(table):
        return []
    header, rows = read_body(table, rag_header(table))
    if (latest := only_measure(header, rows)) is None or len(latest.cells) < 2:
        return []
    values = [Field(header.columns[column], cell, cell) for column, cell in latest.cells.items() if column]
    corner = header.columns[0]
    is_named = " " in corner and names_subject(corner) and not is_only_period(corner)
    names = header.captions[-1:] or ([corner] if is_named else [])
    titles = (Field(Kind.BANNER, Cell(0, 0, [Block(text=name)]), table.cells[0]) for name in names)
    return [*titles, own_rating(values)._replace(label=Kind.BOXED, history=latest.history), *values]
