"""The column `paper_needs_review`: whether a row's own paper is flagged, whatever else its file holds."""

from collections.abc import Mapping

import pyarrow as pa
import pyarrow.compute as pc

from agendaparse.archive.query.rows import Readers
from agendaparse.archive.query.stored_files import PackFile
from agendaparse.tabular.definitions.columns import PAPER_NEEDS_REVIEW
from agendaparse.tabular.definitions.schema import RECORD_ID


def with_paper_flags(view: pa.Table, tables: Readers, files: Mapping[str, PackFile]) -> pa.Table:
    """Fill the column in a view that has it.

    It is null if the file is flagged and the row's paper is not known, as in what earlier versions stored.
    """
    index = view.schema.get_field_index(PAPER_NEEDS_REVIEW[0])
    if index < 0 or not len(view):
        return view
    trusted = {pack for pack, file in files.items() if file.needs_review is False}
    packs = view["pack"].to_pylist()
    flags = {} if trusted.issuperset(packs) else _flags_by_record(tables)
    values = [
        False if pack in trusted else flags.get(record) for pack, record in zip(packs, _records(view), strict=True)
    ]
    return view.set_column(index, view.schema.field(index), pa.array(values, pa.bool_()))


def _flags_by_record(tables: Readers) -> dict[str, bool | None]:
    """The flag of each section, and of the minutes, reports and plans that were read from it."""
    flags = {
        record: section["needs_review"]
        for section in tables["all_sections"].rows("id", "needs_review", "records")
        for record in (section["id"], *(section["records"] or ()))
    }
    conflicts = tables["all_diagnostics"].where(code="editions-conflict").to_arrow("id")  # which linking finds
    return flags | dict.fromkeys(_records(conflicts), True)


def _records(table: pa.Table) -> list[str]:
    """The top-level record of each row: "1f0c/minutes/0" for "1f0c/minutes/0/items/3"."""
    records: list[str] = pc.replace_substring_regex(table["id"], RECORD_ID, r"\1").to_pylist()
    return records
