"""Classify a table as data, or as a grid that only lays out labels, contacts or text."""

from collections.abc import Sequence
from dataclasses import replace
from itertools import islice, pairwise, takewhile
from weakref import WeakKeyDictionary

from agendaparse.document import Cell, Table
from agendaparse.document.position import GridKind
from agendaparse.document.rows import filled_cells, filled_rows
from agendaparse.document.side_references import reference_cells
from agendaparse.extractors.common.amount_tables import AMOUNT, holds_amounts
from agendaparse.extractors.reports.list_tables import list_kind, names_columns
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.reports.contacts import find_details, find_emails
from agendaparse.grammar.reports.cross_references import names_part
from agendaparse.grammar.reports.headings import heading_kind, is_implication_kind, names_topic, split_number
from agendaparse.grammar.reports.labels import label_field, read_label
from agendaparse.grammar.tables.cell_numbers import has_only_numbers
from agendaparse.grammar.tables.colours import GRADES
from agendaparse.grammar.text import fold

MIN_PROSE_WORDS = 25
"""A paragraph with more words is text of the report, and not the value of a label."""
MAX_LABEL_WORDS = 9
SIDE_HEADED_SECTIONS = ("summary", "implication")
"""The sections that a title block may hold as a row, with the heading in the column of labels."""

_MAX_DATA_CELL_WORDS = 45
_MAX_SMALL_GRID_ROWS = 3
_SAMPLE_ROWS = 14  # that are searched for labels
_MAX_CHECKBOX_ROWS = 12
_MAX_FORM_ROWS = 20
_MIN_IMPLICATION_ROWS = 3
_MOST = 0.6  # share of the rows
_MIN_NUMERIC_SHARE = 0.25  # of the cells of a data table, without its first column

_CHECKBOX = regex.compile(r"[☐☑☒□■✓✔✗✘]")
_PARAGRAPH_NUMBER = regex.compile(r"\(?(?:\d{1,3}(?:\.\d{1,3}){0,3}|[a-zA-Z]|[ivx]{1,5})[.)]?|[•●▪o]")
_SIGNATURE_FIELD = regex.compile(r"[\W_]*(?:sign(?:ed|ature)|dated?|name)?[\W_]*", regex.IGNORECASE)
_OFFICER_FIELDS = frozenset(("author", "report_author", "contact"))
_CLOSING_LISTS = frozenset(("appendices", "background_papers"))
_OPENING_SECTIONS = frozenset(("recommendations", "summary", "purpose", "reason"))

Rows = Sequence[list[Cell]]

_kinds: WeakKeyDictionary[Table, GridKind | None] = WeakKeyDictionary()  # several steps ask about each table


def grid_kind(table: Table) -> GridKind | None:
    """What a table lays out: a title block, contacts, a form or text in columns. None for a table of data."""
    if table not in _kinds:
        _kinds[table] = _grid_kind(table)
    return _kinds[table]


def _grid_kind(table: Table) -> GridKind | None:
    rows = filled_rows(table.rows)
    if _is_blank_for_signing(rows):
        return "layout"
    if _lists_contents(rows):
        return None
    if _is_label_grid(rows) or _is_closing_grid(rows):
        return None if _rates_rows(rows) else "labels"
    if holds_amounts(table):
        return None
    if _has_paragraph_numbers(rows):
        return "text"
    if list_kind(table) is not None:
        return None
    if _is_contact_grid(rows):
        return "contacts"
    if table.width == 1 or all(len(row) == 1 for row in rows) or _frames_lists(rows):
        has_prose = any(block.word_count > MIN_PROSE_WORDS for row in rows for block in row[0].blocks)
        return "text" if has_prose else "layout"
    if _is_form(rows):
        return "labels" if _is_summary_sheet(rows) else "form"
    return "layout" if _is_text_in_columns(table, rows) else None


def grid_kind_at_top(table: Table) -> GridKind | None:
    """What a table at the very top of a report lays out. There, less evidence is needed for a title block."""
    rows = filled_rows(table.rows)
    if any("£" in cell.text and has_only_numbers(cell.text) for row in rows for cell in row):
        return None
    if _rates_rows(rows) or _has_records(rows):
        return None
    if 2 * sum(_starts_with_label(row) or _may_start_with_label(row) for row in rows) >= len(rows):
        return "labels"
    if any(_is_label_with_value(cell) for row in rows[:_SAMPLE_ROWS] for cell in row):
        return "labels"  # however many rows have only the committee, the date or the title
    small = len(rows) <= _MAX_SMALL_GRID_ROWS
    return "layout" if small and any(find_dates(cell.text) for row in rows for cell in row) else None


def without_references(table: Table, *, is_introduced: bool) -> Table:
    """A box of a section's clauses, without any columns of references beside them.

    It starts with the section's heading. A table that `is_introduced` by a heading or lead-in above it may be one of
    data, so its references must say what they are.
    """
    first = next((cell.blocks[0].text for cell in table.cells if cell.text), "")
    is_headed = heading_kind(split_number(first)[1]) in _OPENING_SECTIONS
    references = reference_cells(table) if is_headed or is_introduced else []
    if not references or not (is_headed or any(names_part(cell.text) for cell in references)):
        return table
    end = min(cell.column for cell in references)
    return replace(table, cells=[cell for cell in table.cells if cell.column < end])


def split_table(table: Table) -> list[Table]:
    """Split a grid that holds several tables, or a title block with data or numbered paragraphs below it."""
    if (several := _titled_tables(table)) is not None:
        return several
    rows = table.rows
    end = len(rows) - sum(1 for _ in takewhile(lambda row: bool(row) and row[0].text.endswith(":"), reversed(rows)))
    if start := _first_numbered_section(rows[:end]):  # the author's details may follow the last paragraph
        return [_with_rows(table, part) for part in (rows[:start], rows[start:end], rows[end:]) if part]
    index = next((index for index in range(2, len(rows) - 1) if _starts_data_below_labels(table, index)), 0)
    return [_with_rows(table, rows[:index]), _with_rows(table, rows[index:])] if index else [table]


def _first_numbered_section(rows: Rows) -> int:
    """The index of a row such as "1.0 | Purpose of Report" that has only numbered paragraphs below it; else 0."""
    for index, row in enumerate(rows):
        if len(row) > 1 and _PARAGRAPH_NUMBER.fullmatch(row[0].text):
            starts_report = index and heading_kind(row[1].text) in _OPENING_SECTIONS
            return index if starts_report and _has_paragraph_numbers(filled_rows(rows[index:])) else 0
    return 0


def _starts_data_below_labels(table: Table, index: int) -> bool:
    """Whether a row is an emphasised title across the table, between a grid of labels and a table of data."""
    cells = filled_cells(table.rows[index])
    if len(cells) != 1 or table.width < 3 or 2 * cells[0].colspan <= table.width or not _is_emphasised(cells[0]):
        return False
    above = filled_rows(table.rows[:index])
    below = filled_rows(table.rows[index + 1 :])
    if not (above and below):
        return False
    is_data = max(map(len, below)) > max(map(len, above)) or (len(below[0]) > 1 and _has_header(below))
    return is_data and _is_label_grid(above)


def _titled_tables(table: Table) -> list[Table] | None:
    """The tables in one grid, if each has a title row and repeats the header; otherwise None."""
    texts = [[cell.text for cell in row if cell.text] for row in table.rows]
    titles = [index for index, row in enumerate(texts[:-1]) if len(row) == 1]
    if len(titles) < 2:
        return None
    header = next((list(map(fold, row)) for row in texts[1:4] if len(row) > 1), None)
    starts = [index for index in titles if list(map(fold, texts[index + 1])) == header]
    if len(starts) < 2:
        return None
    bounds = [*starts, len(texts)]
    if starts[0] > 0:
        bounds.insert(0, 0)
    rows = [
        [replace(cell, colspan=table.width, header=True) for cell in row if cell.text]
        if index in starts
        else [replace(cell, header=cell.header or index - 1 in starts) for cell in row]
        for index, row in enumerate(table.rows)
    ]
    return [_with_rows(table, rows[start:end]) for start, end in pairwise(bounds)]


def _with_rows(table: Table, rows: Rows) -> Table:
    first = next((cell.row for row in rows for cell in row), 0)
    return replace(table, cells=[replace(cell, row=cell.row - first) for row in rows for cell in row])


def _is_blank_for_signing(rows: Rows) -> bool:
    """Whether a table has only prompts such as "Signed" and "Date", and lines to write on."""
    return all(_SIGNATURE_FIELD.fullmatch(cell.text) for row in rows for cell in row)


def _lists_contents(rows: Rows) -> bool:
    """Whether a table gives the pages of the report's own sections."""
    paged = [row for row in rows if len(row) == 2 and row[1].text.replace(" ", "").isdecimal()]
    return len(paged) >= _MOST * len(rows) and sum(heading_kind(row[0].text) is not None for row in paged) > 1


def _is_label_grid(rows: Rows) -> bool:
    """Whether most rows start with a known label, or a small grid has labels above or before their values."""
    sample = rows[:_SAMPLE_ROWS]
    labelled = [_starts_with_label(row) for row in sample]
    if heading_kind(rows[0][0].text) == "background_papers":  # the header of their list
        labelled[0] = False
    neutral = sum(_holds_text(row) and not is_label for row, is_label in zip(sample, labelled, strict=True))
    if sum(labelled) >= max(2, (len(sample) - neutral) / 2):
        return True
    if len(rows) > _MAX_SMALL_GRID_ROWS:
        return False
    header = [cell.text for cell in rows[0]]
    labels_above = len(header) > 2 >= len(rows) and all(label_field(text) not in (None, "other") for text in header)
    labels_inside = any(len(row) > 1 and all(map(_is_label_with_value, row)) for row in rows)
    return labels_inside or (labels_above and not names_columns(header))


def _holds_text(row: Sequence[Cell]) -> bool:
    """Whether a row is one cell, or a section beside its heading. Title blocks and other tables both have these."""
    return len(row) == 1 or heading_kind(row[0].text) in SIDE_HEADED_SECTIONS


def _is_closing_grid(rows: Rows) -> bool:
    """Whether a table is the record at the end of a report, which has its appendices among many unknown labels."""
    return {"key_decision", "appendices"} <= {label_field(row[0].text) for row in rows if len(row) == 2}


def _rates_rows(rows: Rows) -> bool:
    """Whether every row below the first has a RAG status. Its subject may be worded like a label: "Budget | Red"."""
    return len(rows) > 2 and all(any(fold(cell.text) in GRADES for cell in row) for row in rows[1:])


def _is_label_with_value(cell: Cell) -> bool:
    label = read_label(cell.text)
    return label is not None and label.known and label.marked and label.value != ""


def _starts_with_label(row: Sequence[Cell]) -> bool:
    """Whether a row starts with a known label that has its value after, below or beside it."""
    first = row[0]
    if len(first.blocks) > 1 and label_field(first.blocks[0].text) is not None:
        return True
    label = read_label(first.text)
    if label is None or (label.field == "background_papers" and len(row) == 1):
        return False
    return label.marked or (not label.value and len(row) > 1)


def _may_start_with_label(row: Sequence[Cell]) -> bool:
    """Whether a row starts with emphasised words, a question or an opening heading, as rows of title blocks do."""
    first, *others = row
    text = first.blocks[0].text
    if len(others) == 1 and len(text.split()) <= MAX_LABEL_WORDS:
        value = others[0]
        if _is_emphasised(first) and not _is_emphasised(value):
            return True
        if first.text.isupper() and not value.text.isupper():
            return True
    return text.endswith("?") or heading_kind(text) in _OPENING_SECTIONS


def _is_contact_grid(rows: Rows) -> bool:
    """Whether most rows hold an e-mail address or a telephone number."""
    texts = [" ".join(cell.text for cell in row) for row in rows]
    if len(rows) > _MAX_SMALL_GRID_ROWS and not any(map(find_emails, texts)):
        return False
    return sum(bool(find_details(text)) for text in texts) >= _MOST * len(rows)


def _is_form(rows: Rows) -> bool:
    """Whether a table has tick boxes, or labels and values in turn, distinguished by colons, bold type or shading."""
    if any(_CHECKBOX.search(cell.text) for row in rows for cell in row if not cell.text.isascii()):
        return len(rows) <= _MAX_CHECKBOX_ROWS
    split_rows = [row for row in rows if len(row) > 1]
    colons = sum(row[0].text.endswith(":") for row in split_rows)
    if len(rows) <= _MAX_FORM_ROWS and colons >= max(2, _MOST * len(split_rows)):
        return True
    has_title = len(rows[0]) == 1 and any(_labels_report_detail(row[0].text) for row in rows[1:])
    fields = rows[1:] if has_title else rows
    return len(fields) >= 2 and all(map(_alternates, fields)) and not _has_header(fields)


def _labels_report_detail(label: str) -> bool:
    """Whether a label is about the report itself: its officers, its appendices or its background papers."""
    return label_field(label) in _OFFICER_FIELDS or heading_kind(label) in _CLOSING_LISTS


def _is_summary_sheet(rows: Rows) -> bool:
    """Whether a form holds the report's own recommendations, as one that also asks about a key decision does."""
    firsts = [row[0].text for row in rows]
    return "key_decision" in map(label_field, firsts) and "recommendations" in map(heading_kind, firsts)


def _alternates(row: Sequence[Cell]) -> bool:
    """Whether the cells of a row are pairs of an emphasised label and a plain value that is not a number."""
    in_pairs = len(row) % 2 == 0 and all(_is_emphasised(cell) == (index % 2 == 0) for index, cell in enumerate(row))
    return in_pairs and not has_only_numbers(row[1].text)


def _frames_lists(rows: Rows) -> bool:
    """Whether the lists at the end of a report are in one frame, each under its heading."""
    return sum(heading_kind(row[0].text) in _CLOSING_LISTS for row in rows if len(row) == 1) > 1


def _has_paragraph_numbers(rows: Rows) -> bool:
    """Whether the first column holds only the numbers of the paragraphs in the second."""
    split_rows = [row for row in rows if len(row) > 1]
    if not split_rows or not all(
        _PARAGRAPH_NUMBER.fullmatch(word) for row in split_rows for word in row[0].text.split()
    ):
        return False
    return not any(has_only_numbers(cell.text) for row in split_rows for cell in row[1:])


def _is_emphasised(cell: Cell) -> bool:
    return cell.bold or cell.fill is not None or cell.text.endswith((":", "?"))


def _has_records(rows: Rows) -> bool:
    """Whether a header of three or more columns is above several rows, or one that has a number under no header."""
    if not _has_header(rows) or len(rows[0]) < 3:
        return False
    first = rows[1][0]
    return len(rows) > 2 or (first.text.isdecimal() and first.column < rows[0][0].column)


def _has_header(rows: Rows) -> bool:
    return len(rows) > 1 and (all(cell.header for cell in rows[0]) or all(map(_is_emphasised, rows[0])))


def lists_implications(table: Table) -> bool:
    """Whether a table is a list of implications, with their kinds in the first column.

    A row with several figures is a line of a budget, whose category may be "Policy" or "Financing", and one with only
    a page is a line of the contents. If a column is headed "Implications", a kind may have any words beside its topic.
    """
    rows = [cells for cells in table.rows if cells and cells[0].column == 0 and cells[0].text]
    has_header = any(heading_kind(cell.text) == "implications" for cells in rows[:1] for cell in cells[1:])
    kinds = (cells[0].text for cells in rows if not _has_figures(cells))
    count = sum(is_implication_kind(kind) or (has_header and _is_short_topic(kind)) for kind in kinds)
    return count >= max(_MIN_IMPLICATION_ROWS, len(rows) / 2)


def _has_figures(row: Sequence[Cell]) -> bool:
    figures = (cell for cell in row if has_only_numbers(cell.text))
    first_two = list(islice(figures, 2))
    return len(first_two) == 2 or row[-1].text.isdecimal()


def _is_short_topic(text: str) -> bool:
    return len(text.split()) <= MAX_LABEL_WORDS and names_topic(text)


def _is_named_amount(row: Sequence[Cell]) -> bool:
    """Whether a row is "£40m | Borrowing". A clause of a resolution goes on in lower case: "£40m | being the sum"."""
    return len(row) == 2 and AMOUNT.fullmatch(row[0].text) is not None and row[1].text[0].isupper()


def _is_text_in_columns(table: Table, rows: Rows) -> bool:
    """Whether a table only positions text: headings beside their sections, or words beside a picture."""
    if lists_implications(table):
        return False
    if len(rows) == 1:
        has_prose = any(len(cell.text.split()) > _MAX_DATA_CELL_WORDS for cell in rows[0])
        return not table.ruled or len(rows[0]) < 3 or has_prose
    kinds = [heading_kind(row[0].text) for row in rows]
    if "recommendations" in kinds[1:] and not {"purpose", "summary"}.isdisjoint(kinds):
        return True  # a whole report with side headings
    if table.ruled or _has_header(rows) or all(map(_is_named_amount, rows)):
        return False
    values = [cell for row in rows for cell in row[1:]]
    if sum(has_only_numbers(cell.text) for cell in values) >= _MIN_NUMERIC_SHARE * len(values):
        return False
    mostly_full_width = 2 * sum(len(row) == 1 for row in rows) >= len(rows)
    return sum(kind is not None for kind in kinds) >= 2 or mostly_full_width or table.method == "tagged"
