"""The labelled values in a table that is part of a card. A label is beside its value, above it, or in its cell."""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from functools import cached_property
from itertools import takewhile

from agendaparse.document import Cell, Table
from agendaparse.extractors.common.printed_tables import has_content
from agendaparse.extractors.rag_tables.cards.fields import (
    Field,
    Kind,
    is_only_grade,
    is_status_label,
    part_of,
    shows_grade,
)
from agendaparse.extractors.rag_tables.cell_status import directions
from agendaparse.extractors.rag_tables.cells import arrow_in, light_in
from agendaparse.extractors.rag_tables.columns import is_value
from agendaparse.extractors.rag_tables.period_rows import period_in_cell
from agendaparse.extractors.rag_tables.rows import COMMENTARY
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.reports.labels import label_field
from agendaparse.grammar.tables.card_labels import MAX_LABEL, aspect_named, labels_number, labels_rating, labels_status
from agendaparse.grammar.tables.columns import column_role, is_known_header, names_subject
from agendaparse.grammar.tables.periods import is_time
from agendaparse.grammar.tables.rated_lists import REFERENCE
from agendaparse.grammar.tables.stated import rated_title
from agendaparse.grammar.tables.status import has_words, is_status, rag_grade, read_status
from agendaparse.grammar.values import has_digits
from agendaparse.layout.tables.cut_rows import join_cells
from agendaparse.runtime.deadline import checkpoint
from agendaparse.utils.grouping import join_consecutive

MAX_CAPTION_ROWS = 2  # above the header of an ordinary table
MAX_PLAIN_FORM_WIDTH = 6  # three labels, each with its value
MAX_PLAIN_FORM_ROWS = 20
MAX_MATRIX_ROWS = 12  # of aspects or stages

Row = Sequence[Cell]
_AUTHORS = ("author", "report_author", "contact")  # in a report's title block, which may have a "Status" too
_LABEL_AND_VALUE = regex.compile(
    r"""(?sx) (?P<label>Latest|Target|Actual|Previous)\ (?!20\d\d|\d\d/)(?P<value>£?\d[^:]*)  # not "Target 2031/32"
            | (?P<label>[^:]*) :?\ ? (?P<value>.*)                                            # Owner: Ann Ash"""
)


def is_plain_form(table: Table) -> bool:
    """Whether a table's cells are labels and values in turn. Most labels are usual, apart from those of ratings."""
    rows = table.rows[:MAX_PLAIN_FORM_ROWS] if table.width <= MAX_PLAIN_FORM_WIDTH else []
    values = {label.text: value for row in rows for label, value in zip(row[::2], row[1::2], strict=False)}
    unusual = [value for label, value in values.items() if len(label) > MAX_LABEL or not is_known_header(label)]
    usual = len(values) - len(unusual)
    rated = min(sum(light_in(value) is not None for value in unusual), usual)
    aspects = sum(bool(aspect_named(label)) and is_only_grade(value) for label, value in values.items())
    is_project = aspects > 1 and table.width == 2 and _names_project(rows[0])
    if not is_project and (usual < 2 or usual <= len(unusual) - rated):
        return False
    return not any(is_known_header(cell.text) for cell in rows[0][1::2])  # a header: "Action | Lead"


def _names_project(row: Sequence[Cell]) -> bool:
    """Whether a row is a label and a name: "Project | Pier", but not "Project | June" or "Measure | Outlook"."""
    is_labelled = len(row) == 2 and row[0].text.lower().startswith(("project", "scheme"))
    return is_labelled and names_subject(row[1].text) and column_role(row[1].text) in (None, "title")


class FormReader:
    """Reads the tables of one paper. A short text is a label if it is a usual one, or if it recurs."""

    def __init__(self, tables: Iterable[Table]) -> None:
        """Start with all the tables of the paper."""
        self._tables = list(tables)

    @cached_property
    def _counts(self) -> Counter[str]:
        return Counter(cell.text for table in self._tables for cell in table.cells)

    def fields(self, table: Table) -> Iterator[Field]:
        """The fields of a table. A list of rows under a header has none."""
        rows = join_consecutive(
            filter(None, table.rows), _is_rest_of_row, lambda a, b: list(map(join_cells, a, b, strict=False))
        )
        is_plain = is_plain_form(table)
        start = 0
        while start < len(rows):
            checkpoint()
            fields, count = self._under_labels(rows, start)
            below = rows[start + 1 : start + 2]
            if not count and _is_like_first_banner(rows, start):
                fields = list(_banner(list(rows[start])))
                count = 1
            yield from fields if count else self._beside_labels(rows[start], below, is_plain=is_plain)
            start += count or 1

    def _is_label(self, cell: Cell) -> bool:
        """Whether a cell is a label wherever it is."""
        text = cell.text
        if not 0 < len(text) <= MAX_LABEL or ": " in text or is_only_grade(cell) or is_value(text):
            return False
        if REFERENCE.fullmatch(text) and column_role(text) != "period":
            return False
        return _is_usual_label(text) or (self._counts[text] > 1 and is_emphasised(cell) and not light_in(cell))

    def _is_header(self, row: Row) -> bool:
        """Whether a row labels what is below it: its texts have one style, and most are labels."""
        texts = [cell for cell in row if cell.text]
        if not texts or len({(cell.fill, cell.bold) for cell in texts}) > 1:
            return False
        if any(_has_own_grade(cell, texts[0]) for cell in row):
            return False
        labels = sum(map(self._is_label, texts))
        if len(texts) == 1:
            return len(row) == labels == 1
        if not is_emphasised(texts[0]) or len(texts) == 2:
            return labels == len(texts)
        return 2 * labels > len(texts)

    def _under_labels(self, rows: Sequence[Row], start: int) -> tuple[list[Field], int]:
        """The fields under a header, and how many rows they take with it; no rows if there is no header."""
        header = rows[start]
        if fields := _figures_under(header, rows[start + 1 : start + 3]):
            return fields, 2
        if not self._is_header(header):
            return [], 0
        names = list(map(_name, header))
        end = start + 1
        if end < len(rows) and _has_lower_level(header, rows[end]) and self._is_header(rows[end]):
            names, header = _joined_levels(header, rows[end])
            end += 1
        below = (rows[number] for number in range(end, len(rows)))
        body = list(takewhile(lambda row: _are_aligned(header, row) and not self._is_header(row), below))
        height = end - start
        if _is_matrix(header, body):
            return list(_matrix_fields(names, body)), height + len(body)
        if not body:  # under a wide header, the rows are grouped or merged
            return [], height if len(header) > 2 and all(map(self._is_label, header)) else 0
        if self._starts_pair(body[0]):  # above "Status | Red", "Owner | Director" is a field, unlike "Item | Detail"
            return [], height if list(map(column_role, names)) == ["ref", "title"] else 0
        if self._lists_records(names, body[0], may_be_card=start > 0 and len(body) == 1):
            if start <= MAX_CAPTION_ROWS:
                return [], len(rows) - start
            if _has_other_status(rows[max(start - MAX_PLAIN_FORM_ROWS, 0) : start], names):  # it lists a card's actions
                return [], height + len(body)
        if len(header) == 1 or self._has_one_row_of_values(body):
            return [Field(name, cell, cell) for name, cell in zip(names, body[0], strict=True) if name], height + 1
        return [], height + len(body)

    def _lists_records(self, names: Sequence[str], row: Row, *, may_be_card: bool) -> bool:
        """Whether the row under some headers has a name and a status. Alone under a banner, it needs a usual header."""
        worded = [name for name, cell in zip(names, row, strict=True) if has_words(cell.text) and not shows_grade(cell)]
        is_first_own = names[0] in worded and self._counts[row[0].text] == 1 and not is_time(row[0].text)
        may_head_names = column_role(names[0]) == "group" or (column_role(names[0]) is None and not may_be_card)
        has_name = (is_first_own and may_head_names) or "title" in map(column_role, worded)
        return has_name and any(map(is_status_label, names))

    def _has_one_row_of_values(self, body: Sequence[Row]) -> bool:
        """Whether only the first row under some labels has their values. The form goes on below, or arrows follow."""
        return len(body) == 1 or self._starts_pair(body[1]) or arrow_in(body[1][0]) is not None

    def _starts_pair(self, row: Row) -> bool:
        """Whether a row starts with a label. In a wider row, plain words such as "Director" may be a value."""
        return self._is_label(row[0]) and (len(row) == 2 or is_emphasised(row[0]))

    def _beside_labels(self, row: Row, below: Sequence[Row], *, is_plain: bool) -> Iterator[Field]:
        """The fields of one row, given the next row if there is one. `is_plain` is true in a plain form."""
        if len(row) > 2 and all(light_in(cell) and labels_rating(cell.text) for cell in row):  # each on its colour
            yield from (Field(_name(cell), replace(cell, blocks=[]), cell) for cell in row)
            return
        rest = self._without_header_fill(row)
        while rest:
            cell = rest.pop(0)
            if inside := _inside(cell):
                yield from inside
            elif rest and self._labels_next(cell, rest, below, is_plain=is_plain):
                yield from _labelled(_name(cell), rest)
            elif cell is row[0] and self._heads_card(row, below):
                rest.insert(0, cell)
                yield from _banner(rest)
            elif cell is row[0] and cell.text.endswith(".") and not any(map(has_content, rest)):
                yield Field(COMMENTARY, cell, cell)

    def _without_header_fill(self, row: Row) -> list[Cell]:
        """The cells of a row, without a fill that it shares as a header. That is never a rating."""
        if labels_status(row[0].text) and not any(cell.text for cell in row[1:]):
            return list(row)  # no header: "RAG status" and an empty cell, both in the colour of the status
        if len({cell.fill for cell in row}) == 1 and (row[0].row == 0 or self._is_header(row)):
            return [row[0], *(cell.without_fill() for cell in row[1:])]
        return list(row)

    def _labels_next(self, cell: Cell, rest: Row, below: Sequence[Row], *, is_plain: bool) -> bool:
        """Whether a cell is the label of the next. Unusual words are if they recur, or are inside a plain form."""
        following = rest[0]
        if labels_status(following.text) and cell.bold == following.bold and following.fill in (cell.fill, None):
            return False  # "Highlight report | Status | Red"
        if self._is_rated_title(cell, rest, below):
            return False
        if self._is_label(cell) or labels_number(cell.text, following.text) or label_field(cell.text) in _AUTHORS:
            return True
        is_inside_form = is_plain and cell.colspan == 1 and (cell.row > 0 or has_words(following.text))
        is_phrase = len(cell.text) <= MAX_LABEL and has_words(cell.text) and not REFERENCE.fullmatch(cell.text)
        return is_phrase and (is_inside_form or self._counts[cell.text] > 1) and not is_only_grade(cell)

    def _is_rated_title(self, cell: Cell, rest: Row, below: Sequence[Row]) -> bool:
        """Whether unusual words before a status are a card's title, although a summary or another card repeats them."""
        count = self._counts[cell.text]
        # In a table of several cards, a title is shaded unlike the labels below it.
        starts_next_card = count == 1 and any(row[0].fill != cell.fill for row in below)
        is_at_top = cell.row == 0 or (cell.colspan > 1 and count <= 2) or starts_next_card
        beside = next((other for other in rest if has_words(other.text)), rest[-1])
        return is_at_top and (is_only_grade(beside) or is_status(beside.text)) and not _is_usual_label(cell.text)

    def _heads_card(self, row: Row, below: Sequence[Row]) -> bool:
        """Whether a row stands out, and is unlike the next, as the rows of a list are not."""
        # A colour alone is a badge only beside a name. Elsewhere it may be part of a chart.
        grades = (rag_grade(cell.text) if cell.text else has_words(row[0].text) and light_in(cell) for cell in row[1:])
        stands_out = row[0].row == 0 or is_emphasised(row[0]) or any(grades)
        if not stands_out or not any(cell.text for cell in row):
            return False
        if not below:
            return row[0].row == 0
        under = below[0][0]  # which is empty if it has a chart
        starts_form = not under.text or self._is_label(under) or any(_inside(under))
        return len(row) == 1 or not _are_aligned(row, below[0]) or starts_form


def _is_like_first_banner(rows: Sequence[Row], number: int) -> bool:
    """Whether a later line across a table is above the same labels as the first is, so that it needs no style."""
    if not (0 < number < len(rows) - 1 and len(rows[0]) == len(rows[number]) == 1 and rows[number][0].text):
        return False
    return [cell.text for cell in rows[1]] == [cell.text for cell in rows[number + 1]]


def _has_other_status(rows: Sequence[Row], names: Sequence[str]) -> bool:
    return any(labels_status(cell.text) and _name(cell) not in names for row in rows for cell in row)


def _is_rest_of_row(above: Row, row: Row) -> bool:
    """Whether a row starts a page without a label, in the fills of the row before."""
    is_cut = row[0].page != above[0].page and not row[0].text[:1].isupper() and _are_aligned(above, row)
    return is_cut and [cell.fill for cell in row] == [cell.fill for cell in above]


def is_emphasised(cell: Cell) -> bool:
    """Whether a cell is bold, shaded or tagged as a header."""
    return cell.bold or cell.header or cell.fill is not None


def _is_usual_label(text: str) -> bool:
    return text.endswith(":") or labels_rating(text) or is_known_header(text)


def _name(label: Cell) -> str:
    return label.text.rstrip(": ")


def _are_aligned(above: Row, below: Row) -> bool:
    return [cell.column for cell in above] == [cell.column for cell in below]


def _has_lower_level(header: Row, below: Row) -> bool:
    upper = sum(cell.rowspan == 1 for cell in header if cell.text)
    return (len(header) > 1 or labels_rating(header[0].text)) and len(below) > upper


def _joined_levels(upper: Row, lower: Row) -> tuple[list[str], Row]:
    """The names and the lowest cells of a header that has two levels: "Residual" above "Impact" and "Score"."""
    cells = sorted([*lower, *(cell for cell in upper if cell.rowspan > 1)], key=lambda cell: cell.column)
    names = []
    for cell in cells:
        above = [top for top in upper if top.text and top.rowspan == 1 == cell.rowspan and top.column <= cell.column]
        names.append(" ".join(map(_name, [*above[-1:], cell])).strip())
    return names, cells


def _figures_under(labels: Row, below: Sequence[Row]) -> list[Field]:
    """The fields of a row that labels the figures of one indicator, in any style. A list has more rows of them."""
    values = [{cell.column: cell for cell in row} for row in below]
    counts = [sum(labels_number(c.text, row[c.column].text) for c in labels if c.column in row) for row in values]
    if not counts or counts[0] < 2 or (any(counts[1:]) and len(below[1]) == len(labels)):
        return []
    pairs = ((label, values[0].get(label.column)) for label in labels)
    fields = [Field(_name(label), value, value) for label, value in pairs if value and has_content(value)]
    has_name = any(field.role == "title" for field in fields) or fields[0].role in ("group", "ref", None)
    return [] if has_name else fields


def _is_matrix(header: Row, body: Sequence[Row]) -> bool:
    """Whether rows are the aspects, stages or periods of one record: "Overall" and "Cost", or "Gross" and "Net"."""
    if len(header) < 2 or not 1 < len(body) <= MAX_MATRIX_ROWS:
        return False
    return 2 * sum(labels_rating(row[0].text) or bool(period_in_cell(row[0].text)) for row in body) > len(body)


def _matrix_fields(names: Sequence[str], body: Sequence[Row]) -> Iterator[Field]:
    """Each value under the names of its row and its column."""
    for label, *cells in body:
        for name, cell in zip(names[1:], cells, strict=True):
            yield Field(f"{_name(label)} {name}" if len(cells) > 1 else _name(label), cell, cell)


def _inside(cell: Cell) -> list[Field]:
    """The values that follow their labels within a cell, after a colon or on the next line."""
    fields: list[Field] = []
    for block in cell.blocks:
        name, value = _LABEL_AND_VALUE.findall(block.text)[0]
        is_usual = len(name) <= MAX_LABEL and not has_digits(name) and _is_usual_label(name)
        is_in_prose = not fields and block is not cell.blocks[0]  # where only a figure counts
        if labels_number(name, value) or (is_usual and not is_in_prose and (value or block is not cell.blocks[-1])):
            fields.append(Field(name, replace(cell, blocks=[block.excerpt(value)] if value else []), cell))
        elif fields:
            fields[-1].value.set_blocks([*fields[-1].value.blocks, block])
    return fields


def _labelled(label: str, rest: list[Cell]) -> Iterator[Field]:
    """Take a label's value from the rest of its row. A score follows its factors: "Current | 3 | 4 | 12"."""
    if len(rest) > 1 and not has_content(rest[0]) and not is_emphasised(rest[1]) and not is_known_header(rest[1].text):
        rest.pop(0)  # a column that only other rows use
    value = rest.pop(0)
    is_score = labels_rating(label)
    while is_score and value.text.isdecimal() and rest and (rest[0].text.isdecimal() or is_only_grade(rest[0])):
        value = rest.pop(0)
    yield Field(label, value, value)
    if len(rest) == 1 and column_role(label) == "title" and is_only_grade(rest[0]) and not is_only_grade(value):
        yield Field(Kind.BADGE, rest[0], rest.pop())


def _banner(rest: list[Cell]) -> Iterator[Field]:
    """Take a card's name from the start of a row, with any reference, rating and arrow beside it."""
    if len(rest) > 1 and REFERENCE.fullmatch(rest[0].text):
        yield Field("Ref", rest[0], rest.pop(0))
    name = rest.pop(0)
    unlabelled = takewhile(lambda cell: not labels_rating(cell.text), rest)
    beside = list(filter(has_content, unlabelled))  # Markdown cannot merge cells
    if is_only_grade(name):
        yield Field(Kind.BADGE, name, name)
        yield from (Field(Kind.BANNER, cell, cell) for cell in beside[:1])
    elif rated := rated_title(name.text):
        yield Field(Kind.BANNER, part_of(name, rated.subject), name)
        yield Field(Kind.BADGE, part_of(name, rated.status), name)
    else:
        yield Field(Kind.BANNER, name, name)
        if badge := _badge(name, beside):
            yield Field(Kind.BADGE, badge, rest.pop(rest.index(badge)))
        others = (cell for cell in beside if cell.text or cell is not badge)
        yield from (Field(Kind.TREND, cell, cell) for cell in others if directions(cell))


def _badge(name: Cell, beside: Row) -> Cell | None:
    """The only rating beside a name. Words come first. A coloured arrow is none, but an amber triangle warns."""
    named = [cell for cell in beside if read_status(cell.text, leading=False)]
    coloured = (cell for cell in beside if _has_own_grade(cell, name))
    found = named or [cell for cell in coloured if light_in(cell) == "amber" or not arrow_in(cell)]
    return found[0] if len(found) == 1 else None


def _has_own_grade(cell: Cell, beside: Cell) -> bool:
    """Whether a cell has a rating, and not only the fill of its row."""
    shares_fill = cell.fill is not None and cell.fill == beside.fill
    return is_only_grade(cell) and bool(rag_grade(cell.text) or cell.drawings or not shares_fill)
