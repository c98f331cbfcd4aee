"""Read a list of papers that is a value in the title block, where it may fill several rows and pages.

Appendices | A    | Harbour Budget
           | B(i) | Mooring Fees
"""

from collections.abc import Sequence
from dataclasses import replace
from itertools import pairwise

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


def listed_entries(value: LabelledValue) -> list[str]:
    """The entries in the value of "Appendices". If they have codes, their count and their subheadings are left out."""
    entries: list[str] = []
    for block, text in zip(value.blocks, value.texts, strict=True):
        lines = [line.text for line in block.lines] if text == block.full_text else []
        if len(lines) > 1 and starts_entry(lines[0]) and any(map(starts_entry, lines[1:])):
            groups = group_consecutive(lines, lambda _, line: not starts_entry(line))
            entries.extend(map(join_lines, groups))
        elif not (lists_nothing(text) or _stands_above_entries(block, text, value.blocks)):
            entries.append(text)
    return entries


def _stands_above_entries(block: Block, text: str, listed: Sequence[Block]) -> bool:
    """Whether a line has no code, unlike the next, and is a number or is set as a heading."""
    below = next((after for before, after in pairwise(listed) if before is block), None)
    if below is None or _has_code(text) or not _has_code(below.full_text):
        return False
    is_heading = block.visibly_emphasised and not below.visibly_emphasised
    return is_heading or text.endswith(":") or " " not in text or heading_kind(text) == "appendices"


def _has_code(text: str) -> bool:
    first, _, rest = text.partition(" ")
    return bool(rest) and bool(_CODE.fullmatch(first) or starts_entry(text))


def labels_list(text: str) -> bool:
    """Whether a text is the label of the appendices or of the background papers."""
    return field_of_label(text) in ("appendices", "background_papers")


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
    """The paragraphs of some cells, each with the code before it."""
    blocks = [block for cell in cells for block in cell]
    if len(cells) > 1 and names_columns([block.text for block in blocks]):
        return []
    entries: list[Block] = []
    for block in blocks:
        code = entries[-1] if entries and _CODE.fullmatch(entries[-1].full_text) else None
        if code is None or _CODE.fullmatch(block.full_text):
            entries.append(block)
        else:
            text = f"{code.full_text} {block.full_text}"
            entries[-1] = replace(block, text=text, label=None, sources=code.sources + block.sources)
    return entries
