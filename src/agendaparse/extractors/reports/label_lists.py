"""Read a list of appendices that is a value in the title block, where it may fill several rows and pages.

Appendices | A    | Harbour Budget
           | B(i) | Mooring Fees
"""

from collections.abc import Sequence
from itertools import zip_longest
from typing import NamedTuple

from agendaparse.document import Block, Table
from agendaparse.document.rows import filled_cells
from agendaparse.extractors.reports.label_grid import Cells
from agendaparse.extractors.reports.list_tables import names_columns
from agendaparse.extractors.reports.sections import LabelledValue
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.reports.appendices import APPENDIX
from agendaparse.grammar.reports.headings import heading_kind
from agendaparse.grammar.reports.labels import field_of_label
from agendaparse.grammar.reports.paper_lists import lists_nothing, starts_entry
from agendaparse.grammar.text import join_lines
from agendaparse.utils.grouping import group_consecutive

_CODE = regex.compile(  # "Appendix B:", "AA", "H1a", "C(ii)", "4."
    rf"(?:(?i:{APPENDIX}) \w{{1,4}}|[A-Z]{{1,2}}\d{{0,2}}[a-z]?|\d{{1,2}}[a-zA-Z]?)(?: ?\([a-z]{{1,4}}\))?[.: –-]*"
)


class _Line(NamedTuple):
    block: Block
    text: str


def listed_entries(value: LabelledValue) -> list[str]:
    """The entries in the value of "Appendices". If they have codes, their count and their subheadings are left out."""
    lines = _with_codes_joined(value)
    entries: list[str] = []
    for line, below in zip_longest(lines, lines[1:]):
        printed = [part.text for part in line.block.lines] if line.text == line.block.full_text else []
        if len(printed) > 1 and starts_entry(printed[0]) and any(map(starts_entry, printed[1:])):
            entries.extend(map(join_lines, group_consecutive(printed, lambda _, text: not starts_entry(text))))
        elif not (lists_nothing(line.text) or (below is not None and _stands_above_entries(line, below))):
            entries.append(line.text)
    return entries


def _with_codes_joined(value: LabelledValue) -> list[_Line]:
    """The paragraphs of a value, each with the code that is in a cell or paragraph of its own before it."""
    lines: list[_Line] = []
    for block, text in zip(value.blocks, value.texts, strict=True):
        is_title = not (_CODE.fullmatch(text) or starts_entry(text))
        if is_title and lines and _CODE.fullmatch(lines[-1].text):
            lines[-1] = _Line(block, f"{lines[-1].text} {text}")
        else:
            lines.append(_Line(block, text))
    return lines


def _stands_above_entries(line: _Line, below: _Line) -> bool:
    """Whether a line has no code, unlike the next, and is a number or is set as a heading."""
    text = line.text
    if _has_code(text) or not _has_code(below.text):
        return False
    is_heading = line.block.visibly_emphasised and not below.block.visibly_emphasised
    return is_heading or text.endswith(":") or " " not in text or heading_kind(text) == "appendices"


def _has_code(text: str) -> bool:
    first, _, rest = text.partition(" ")
    return bool(rest) and bool(_CODE.fullmatch(first) or starts_entry(text))


def labels_list(text: str) -> bool:
    """Whether a text is the label of the appendices."""
    return field_of_label(text) == "appendices"


def has_empty_label(table: Table) -> bool:
    """Whether a table starts with a row whose first cell is empty, as the rest of a row does after a page break."""
    cells = filled_cells(table.rows[0]) if table.rows else []
    return bool(cells) and cells[0].column > 0


def with_lists_in_one_cell(rows: Sequence[Cells], open_label: Block | None) -> list[Cells]:
    """Give each list one cell, with the entries beside its label and in the unlabelled rows below.

    Args:
        rows: The filled cells of each row.
        open_label: The label of a list that ends the grid above. Entries that continue it are marked as its value.
    """
    found: list[Cells] = []
    continued: list[Block] = []
    entries = None if open_label is None else continued
    for cells in rows:
        has_label = cells[0][0].position.column == 0
        if entries is not None and not has_label:
            entries.extend(_entries(cells))
        elif len(cells) > 1 and _is_list_row(cells):
            entries = _entries(cells[1:])
            found.append([cells[0], entries])
        else:
            entries = None
            found.append(cells)
    for block in continued:
        block.value_of = open_label
    return [filled for cells in ([continued], *found) if (filled := [cell for cell in cells if cell])]


def _is_list_row(cells: Cells) -> bool:
    """Whether a row has the label of a list, and no second field as in "Appendices | 2 | Wards | All"."""
    texts = [" ".join(block.text for block in cell) for cell in cells]
    has_only_entry = len(texts) == 2 or (len(texts) == 3 and (_CODE.fullmatch(texts[1]) or names_columns(texts[1:])))
    return bool(has_only_entry) and labels_list(texts[0])


def _entries(cells: Cells) -> list[Block]:
    """The paragraphs of some cells, unless they are the headers of the list's columns."""
    blocks = [block for cell in cells for block in cell]
    return [] if len(cells) > 1 and names_columns([block.text for block in blocks]) else blocks
