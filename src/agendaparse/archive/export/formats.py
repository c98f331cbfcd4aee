"""Choose an exporter by the name of its format, or by the suffix of a path."""

import os
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Final

from agendaparse.archive.export.csv import write_csv
from agendaparse.archive.export.excel import write_excel
from agendaparse.archive.export.jsonl import write_chunks, write_jsonl
from agendaparse.archive.export.rowsets import Rowset
from agendaparse.archive.export.sqlite import write_sqlite
from agendaparse.errors import UsageError
from agendaparse.exporters.output_files.paths import check_output
from agendaparse.tabular.definitions.schema import TABLES
from agendaparse.tabular.table_names import TABLE_OF_FIELD, suggest_tables
from agendaparse.utils.paths import expand_home

FORMS: Final[dict[str, tuple[str, Callable[..., list[Path]]]]] = {
    "sqlite": (".sqlite", write_sqlite),
    "csv": ("-csv", write_csv),
    "jsonl": (".jsonl", write_jsonl),
    "chunks": (".chunks.jsonl", write_chunks),
    "excel": (".xlsx", write_excel),
}
"""Format → the suffix of its file or folder, and its writer."""

_FORM_BY_SUFFIX: Final = {".xlsx": "excel", "": "csv", ".sqlite": "sqlite", ".db": "sqlite", ".jsonl": "jsonl"}


def export(rowset: Rowset, form: str, target: Path, **options: object) -> list[Path]:
    """Write an archive or some packs in another format.

    Args:
        rowset: What to write.
        form: "sqlite", "csv", "jsonl", "chunks" or "excel".
        target: The output file, or the folder for "csv".
        **options: `bom` for "csv", `max_chars` for "chunks", and `tables`, from `chosen_tables`, for the others.

    Returns:
        The files written: `target`, files inside it, or files beside it that start with its name.
    """
    return FORMS[form][1](rowset, target, **options)


def chosen_tables(names: str | Sequence[str] | None, form: str) -> list[str]:
    """Check the tables that an export is limited to, and return each once. It is empty if there is no limit."""
    if names is None:
        return []
    if form in ("jsonl", "chunks"):
        raise UsageError(f"The format {form} has no tables to choose from.", remedy="Export to excel, csv or sqlite.")
    tables = [TABLE_OF_FIELD.get(name, name) for name in ([names] if isinstance(names, str) else names)]
    if not tables:
        raise UsageError("No table was named.", remedy="Name some, or leave the option out to export them all.")
    for name in tables:
        if name not in TABLES:
            raise UsageError(f"There is no table {name!r}.", remedy=suggest_tables(name, TABLES))
    return list(dict.fromkeys(tables))


def exporter_for(
    path: str | os.PathLike[str], to: str | None, *, bom: bool, tables: str | Sequence[str] | None
) -> Callable[[Rowset], list[Path]]:
    """Check the arguments of `Archive.export` before any rows are built, and return the function that writes them."""
    if not os.fspath(path) or "://" in os.fspath(path):
        raise UsageError(f"{path!r} is not a local path.", remedy='Give a file such as "tables.xlsx", or a folder.')
    target = Path(expand_home(path))
    suffix = target.suffix.lower()
    if suffix == ".csv":
        raise UsageError(
            f"{target.name!r} is one file, but a CSV export is a folder with a file for each table.",
            remedy="Give a folder. To save only one table, call `to_csv` on its data frame.",
        )
    form = to or _FORM_BY_SUFFIX.get(suffix)
    if form is None or form not in FORMS:
        raise UsageError(
            f"There is no export format {to or suffix!r}.",
            remedy=f"Give an .xlsx file, a folder for CSV files, or one of these as `to`: {', '.join(FORMS)}.",
        )
    if bom and form != "csv":
        raise UsageError("`bom` applies only to CSV files.", remedy="Leave it out, or give a folder.")
    options = {name: value for name, value in (("bom", bom), ("tables", chosen_tables(tables, form))) if value}
    check_output(target, "folder" if form == "csv" else form)
    return lambda rowset: export(rowset, form, target, **options)
