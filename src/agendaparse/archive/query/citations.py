"""Cite the rows of an archive."""

from collections.abc import Callable, Mapping
from dataclasses import fields
from functools import cache
from typing import Any

from agendaparse.archive.query.stored_files import PackFile
from agendaparse.models.citation import Citation
from agendaparse.tabular.citation import lines_of_row


def citation(row: Mapping[str, Any], files: Mapping[str, PackFile]) -> Citation:
    """Cite the page of a row. `files` is from `cited_files`."""
    box = row.get("bbox")
    file = files.get(row["pack"], PackFile())
    return Citation(
        row["pack"],
        file.name,
        row.get("page"),
        row.get("label"),
        tuple(box) if box else None,
        file.url,
        lines_of_row(row),
        row.get("page_file"),
        file.cited_name,
    )


def from_row[T](kind: Callable[..., T], row: Mapping[str, Any], files: Mapping[str, PackFile], **others: object) -> T:
    """Build a dataclass from the columns that match its fields, plus `date` and `citation`."""
    same = {name: row[name] for name in _field_names(kind) if name in row}
    return kind(**same, date=row["meeting_date"], citation=citation(row, files), **others)


@cache
def _field_names(kind: Any) -> tuple[str, ...]:
    return tuple(field.name for field in fields(kind))
