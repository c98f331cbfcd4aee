"""Forward plans with a form for each decision: a title, and fields such as "Decision maker" and "Decision due".

The labels are either cells of a table (`form_rows`) or part of the text (`labelled_rows`).
"""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import chain
from typing import NamedTuple

from agendaparse.document import Block, Cell, Item, Table
from agendaparse.extractors.common.labelled_lines import split_at_labels
from agendaparse.extractors.work_plans.rows import PlanRow
from agendaparse.grammar.tables.plan_columns import is_plan_title, plan_role
from agendaparse.grammar.tables.plan_dates import is_only_date, is_planned_time
from agendaparse.grammar.tables.status import has_words

FORM_WIDTHS = range(2, 9)  # columns
MAX_CELLS_BESIDE = 4  # in a row of labels with their values beside them
MIN_FORM_FIELDS = 3  # with the title
MIN_FORMS = 2  # one form in the text may be the title block of a report
KNOWN_LABELS = 0.6  # share of the labels of a form that must have a role
MAX_HEADER_WORDS = 2  # of a column header above the forms, such as "Item"
NEW_ITEM_FLAG = " New!"  # which Modern.gov prints after a title


def form_rows(table: Table, above: Block | None = None) -> list[PlanRow]:
    """The decisions in a table whose labels are left of their values or above them.

    Args:
        table: One form, or several one after another.
        above: The heading over the table, which names the decision where the form itself does not.
    """
    rows: list[PlanRow] = []
    known: list[bool] = []
    if table.width in FORM_WIDTHS:
        for cells in _with_labels_on_the_left(table.rows):
            if len(cells) == 1 and cells[0].colspan >= table.width:
                _add_wide_cell(rows, cells[0])
            for label, value in zip(cells[::2], cells[1::2], strict=False):
                known.append(_add_field(rows, label.text, value))
    if above is not None and len(rows) == 1:
        rows[0].cells.setdefault("title", Cell(0, 0, [above]))
    return _complete_forms(rows) if sum(known) >= KNOWN_LABELS * len(known) else []


def _with_labels_on_the_left(rows: Sequence[Sequence[Cell]]) -> Iterator[list[Cell]]:
    """The cells with text in each row. A row of labels is interleaved with the row of values below it."""
    index = 0
    while index < len(rows):
        row = rows[index]
        below = rows[index + 1] if index + 1 < len(rows) else ()
        if _labels_row_below(row, below):
            yield [cell for pair in zip(row, below, strict=True) if pair[1].text for cell in pair]
            index += 2
        else:
            filled = [cell for cell in row if cell.text]
            yield filled if len(filled) <= MAX_CELLS_BESIDE else []
            index += 1


def _labels_row_below(row: Sequence[Cell], below: Sequence[Cell]) -> bool:
    """Whether a row has only bold labels, above a row with the same columns that does not start with a label."""
    if len(row) < 2 or [cell.column for cell in row] != [cell.column for cell in below]:
        return False
    return all(cell.bold and plan_role(cell.text) for cell in row) and not (below[0].bold and plan_role(below[0].text))


def _add_wide_cell(rows: list[PlanRow], cell: Cell) -> None:
    """A cell across the form is a title, except for plain text under a bold title, which is the summary."""
    if rows and rows[-1].cells.keys() == {"title"} and rows[-1].cells["title"].bold and not cell.bold:
        rows[-1].cells["summary"] = cell
    else:
        rows.append(PlanRow({"title": cell}))


def _add_field(rows: list[PlanRow], label: str, value: Cell) -> bool:
    """Add a field to the last form, or start a new form at a second title. Return whether the label is known."""
    role = plan_role(label)
    if role is None:
        return False
    if role == "title" and rows and "date" not in rows[-1].cells and _is_when(value.text):
        role = "date"  # "Decision: 3 May 2031"
    if role == "title" and rows and rows[-1].cells.keys() == {"title"}:
        role = "summary"  # what is to be decided, below its title
    if not rows or (role == "title" and "title" in rows[-1].cells):
        rows.append(PlanRow(header=label))
    if role != "other":
        rows[-1].cells.setdefault(role, value)
    rows[-1].named[label.rstrip(": ")] = value.text
    return True


def _is_when(text: str) -> bool:
    """Whether a value is a date or a range of dates, and not a title that mentions one."""
    return is_only_date(text) or (text.startswith(("Between ", "Not before ", "Before ")) and is_planned_time(text))


def _complete_forms(rows: Sequence[PlanRow]) -> list[PlanRow]:
    """The forms with a title and other fields, provided that some say when a decision is taken or who takes it."""
    complete = [row for row in rows if row.text("title") and len(row.cells) >= MIN_FORM_FIELDS]
    return complete if any({"date", "decision_taker"} & row.cells.keys() for row in complete) else []


class _FormField(NamedTuple):
    """A label with its value, and the unlabelled blocks between it and the previous field, grouped by table cell."""

    label: str
    value: Block
    before: list[list[Block]]


def labelled_rows(items: Sequence[Item]) -> list[PlanRow]:
    """The decisions whose fields are lines of text, in table cells or outside them; empty unless there are several.

    A decision ends where one of its labels is repeated, or where a title follows its date.
    """
    fields = list(_fields(items))
    is_title_labelled = _is_title_labelled(fields)
    rows: list[PlanRow] = []
    for label, value, before in fields:
        title = None if is_title_labelled else _title(before)
        if not rows or label in rows[-1].named or (title and _is_emphasised(title) and "date" in rows[-1].cells):
            rows.append(_titled_form(title, before) if title else PlanRow())
        _add_field(rows, label, Cell(0, 0, [value]))
    rows = [row for row in _complete_forms(rows) if {"date", "decision_taker"} & row.cells.keys()]
    return rows if sum("date" in row.cells for row in rows) >= MIN_FORMS else []


def _is_title_labelled(fields: Sequence[_FormField]) -> bool:
    """Whether a field such as "Subject" gives each title. Under an emphasised title, "Decision" is the summary."""
    above = [
        _title(field.before) for field in fields if plan_role(field.label) == "title" and not _is_when(field.value.text)
    ]
    return len(above) >= MIN_FORMS and 2 * sum(bool(title and _is_emphasised(title)) for title in above) <= len(above)


def _fields(items: Sequence[Item]) -> Iterator[_FormField]:
    """The fields of a paper: "Label: value" anywhere, or outside tables a recurring label and the block after it."""
    counts = Counter(item.text for item in items if isinstance(item, Block))
    before: list[list[Block]] = []
    pending: str | None = None  # a label that waits for its value
    for item in items:
        if isinstance(item, Block) and pending is not None:
            yield _FormField(pending, item, before)
            pending = None
            before = []
        elif isinstance(item, Block) and counts[item.text] >= MIN_FORMS and _is_label(item.text):
            pending = item.text.rstrip(": ")
        else:
            for blocks in [[item]] if isinstance(item, Block) else [cell.blocks for cell in item.cells]:
                before.append([])
                for block in chain.from_iterable(split_at_labels(paragraph, plan_role) for paragraph in blocks):
                    label, _, value = block.text.partition(":")
                    if value.strip() and plan_role(label) is not None:
                        yield _FormField(label.strip(), block.excerpt(value.strip()), before)
                        before = [[]]
                    elif has_words(block.text):
                        before[-1].append(block)


def _is_label(text: str) -> bool:
    return ":" not in text.rstrip(": ") and not text.endswith(".") and plan_role(text) is not None


def _title(before: Sequence[Sequence[Block]]) -> Block | None:
    """The title among the blocks before a form's first field.

    It is the last emphasised block, else the first block in the field's cell, else the last that is not a sentence.
    """
    blocks = [block for cell in reversed(before) for block in reversed(cell) if _can_be_title(block)]
    in_cell = filter(_can_be_title, before[-1] if before else ())
    phrases = (block for block in blocks if not block.text.endswith("."))
    return next(chain(filter(_is_emphasised, blocks), in_cell, phrases), None)


def _can_be_title(block: Block) -> bool:
    """Whether a block is not a date, the name of the plan or a column header."""
    is_header = block.word_count <= MAX_HEADER_WORDS and plan_role(block.text) is not None
    return not (is_header or is_planned_time(block.text) or (block.kind == "heading" and is_plan_title(block.text)))


def _is_emphasised(block: Block) -> bool:
    return block.emphasised or (bool(block.links) and "@" not in block.text)


def _titled_form(title: Block, before: Sequence[Sequence[Block]]) -> PlanRow:
    """A form with its title, and with the blocks between that and the first field as its summary."""
    blocks = [block for cell in before for block in cell]
    summary = blocks[next(n for n, block in enumerate(blocks) if block is title) + 1 :]
    row = PlanRow({"title": Cell(0, 0, [replace(title, label=None, text=title.text.removesuffix(NEW_ITEM_FLAG))])})
    if summary:
        row.cells["summary"] = Cell(0, 0, summary)
    return row
