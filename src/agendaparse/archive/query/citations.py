"""Cite the rows and records of an archive."""

from collections.abc import Callable, Mapping
from dataclasses import fields
from functools import cache
from typing import Any

from agendaparse.archive.query.stored_files import PackFile
from agendaparse.models.citation import Citation
from agendaparse.models.common import Record, cited_pack
from agendaparse.models.context.parents import origin_of
from agendaparse.tabular.citation import lines_of_row
from agendaparse.tabular.record_rows import place_columns


def citation(row: Mapping[str, Any], files: Mapping[str, PackFile]) -> Citation:
    """Cite the page of a row. `files` is from `cited_files`."""
    box = row.get("bbox")
    file = files.get(row["pack"], PackFile())
    return Citation(
        row["pack"],
        file.name,
        row.get("page"),
        row.get("page_label", row.get("label")),
        tuple(box) if box else None,
        file.url,
        lines_of_row(row),
        row.get("page_file"),
        file.cited_name,
    )


def record_citation(record: Record, files: Mapping[str, PackFile]) -> Citation | None:
    """Cite the start of a typed record. Return None unless it is known to be from one of the files."""
    origin = origin_of(record)
    where = record.where or origin.parent_where
    pack = next(filter(None, map(cited_pack, where)), origin.sha256)
    if pack is None or pack not in files:
        return None
    place = place_columns(where)
    if place["page_file"] == files[pack].name:  # otherwise it is an attachment
        place["page_file"] = None
    return citation(place | {"pack": pack}, files)


def from_row[T](kind: Callable[..., T], row: Mapping[str, Any], files: Mapping[str, PackFile], **others: object) -> T:
    """Build a dataclass from the columns that match its fields, plus `date` and `citation`."""
    same = {name: row[name] for name in _field_names(kind) if name in row}
    return kind(**same, date=row["meeting_date"], citation=citation(row, files), **others)


@cache
def _field_names(kind: Any) -> tuple[str, ...]:
    return tuple(field.name for field in fields(kind))
