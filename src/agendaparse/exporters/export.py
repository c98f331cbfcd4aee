"""Choose an exporter by the name of its format."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Final

from agendaparse.exporters.csv import write_csv
from agendaparse.exporters.excel import write_excel
from agendaparse.exporters.jsonl import write_chunks, write_jsonl
from agendaparse.exporters.rowsets import Rowset
from agendaparse.exporters.sqlite import write_sqlite

FORMS: Final[dict[str, tuple[str, Callable[..., list[Path]]]]] = {
    "sqlite": (".sqlite", write_sqlite),
    "csv": ("-csv", write_csv),
    "jsonl": (".jsonl", write_jsonl),
    "chunks": (".chunks.jsonl", write_chunks),
    "excel": (".xlsx", write_excel),
}
"""Format → the suffix of its file or folder, and its writer."""


def export(rowset: Rowset, form: str, target: Path, **options: int) -> list[Path]:
    """Write an archive or some packs in another format.

    Args:
        rowset: What to write.
        form: "sqlite", "csv", "jsonl", "chunks" or "excel".
        target: The output file, or the folder for "csv".
        **options: `bom` for "csv", and `max_chars` for "chunks".

    Returns:
        The files written: `target`, files inside it, or files beside it that start with its name.
    """
    return FORMS[form][1](rowset, target, **options)
