"""Choose the tables of a report: all that are printed, except those that only lay out its text or its fields."""

from collections.abc import Sequence

from agendaparse.document import Block, Item, RoleName, Table
from agendaparse.document.rows import filled_rows
from agendaparse.document.texts import blocks_in, sources_of
from agendaparse.extractors.common.amount_tables import holds_amounts
from agendaparse.extractors.reports.contact_officers import lists_contacts
from agendaparse.extractors.reports.equality import is_equality_form
from agendaparse.extractors.reports.flow_blocks import Flow
from agendaparse.extractors.reports.grids import grid_kind, lists_implications, split_table
from agendaparse.extractors.reports.sections import ReportSection, Segmentation
from agendaparse.extractors.reports.structure import Caption, DataTable
from agendaparse.grammar.reports.headings import CLOSING_SECTIONS

_MIN_UNREAD_FIELDS = 2  # of a closing record that is kept as a table


def data_tables(
    items: Sequence[Item], flow: Flow, segments: Segmentation, captions: dict[int, Caption]
) -> list[DataTable]:
    """Return the tables of a report in printed order.

    Args:
        items: Its blocks and tables as they were laid out.
        flow: Its flow, in which a grid of labels is only blocks.
        segments: Its labels and sections.
        captions: The result of `find_captions`.
    """
    listed = {id(item) for section in segments.sections for item in section.items if _fills_list(item, section)}
    records = {id(next(blocks_in([table]))): table for table in _closing_records(items, segments)}
    found = []
    for above, item in zip([None, *flow], flow, strict=False):
        if isinstance(item, Table):
            if id(item) not in listed and is_data_table(item):
                found.append(DataTable(item, captions.get(id(item))))
        elif item.sources and (record := records.pop(id(item.sources[0]), None)):
            heading = above if isinstance(above, Block) and above.has_role(RoleName.SECTION_HEADING) else None
            found.append(DataTable(record, Caption(heading)))
    return _without_repeated_rows(found)


def _without_repeated_rows(tables: Sequence[DataTable]) -> list[DataTable]:
    """Keep a table of one row only once. A register may print its totals at the top of each page."""
    seen: set[str] = set()
    kept = []
    for data in tables:
        if len(filled_rows(data.table.rows)) > 1 or data.table.text not in seen:
            kept.append(data)
            seen.add(data.table.text)
    return kept


def _fills_list(item: Item, section: ReportSection) -> bool:
    """Whether an item is a table of the appendices, the background papers or the contacts."""
    if not isinstance(item, Table) or section.kind not in CLOSING_SECTIONS or holds_amounts(item):
        return False
    return section.kind != "contacts" or lists_contacts(item)


def is_data_table(table: Table) -> bool:
    """Whether a table holds data, and does not lay out a title block, a form, implications or text."""
    if grid_kind(table) is not None or not filled_rows(table.rows):
        return False
    return not (is_equality_form(table) or lists_implications(table))


def _closing_records(items: Sequence[Item], segments: Segmentation) -> list[Table]:
    """The grids below the text, such as a report's history, with values that no field or section holds."""
    unread = [entry.label_block for entry in segments.labels if entry.at_end and entry.kind == "other"]
    if len(unread) < _MIN_UNREAD_FIELDS:
        return []
    labels = set(map(id, sources_of(unread)))
    text = set(map(id, sources_of(block for section in segments.sections for block in section.blocks)))
    parts = (part for item in items if isinstance(item, Table) for part in split_table(item))
    grids = ((part, set(map(id, blocks_in([part])))) for part in parts)
    return [table for table, blocks in grids if len(blocks & labels) >= _MIN_UNREAD_FIELDS and blocks.isdisjoint(text)]
