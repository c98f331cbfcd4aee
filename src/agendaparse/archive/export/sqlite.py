"""Export to SQLite for Datasette, with foreign keys, full-text indexes and row labels."""

import json
import shutil
import sqlite3
from collections.abc import Container, Iterable, Iterator, Sequence
from contextlib import closing
from pathlib import Path
from typing import Any, Final

import pyarrow as pa

from agendaparse.archive.export.ownership import database_checksum, is_users_database, journals_of
from agendaparse.archive.export.rowsets import Rowset
from agendaparse.errors import SourceError
from agendaparse.exporters.output_files.backups import backup_path
from agendaparse.exporters.output_files.writing import is_stream, link_target, writing_output
from agendaparse.tabular.cells import flat
from agendaparse.tabular.definitions.columns import (
    BOOLEAN,
    DECIMAL,
    INTEGER,
    LARGE_INTEGER,
    ArchiveColumn,
    ArchiveTable,
)
from agendaparse.tabular.definitions.schema import TABLES
from agendaparse.utils.advice import warn_caller

FULL_TEXT_COLUMNS: Final = {
    "agenda_items": ("title", "description"),
    "minutes": ("title", "text"),
    "resolutions": ("text",),
    "motions": ("text",),
    "reports": ("title", "executive_summary"),
    "recommendations": ("text", "lead_in"),
    "rag_rows": ("title", "commentary"),
    "work_plan_entries": ("title", "summary"),
    "paragraphs": ("title", "text"),
}
"""Table → columns of its full-text index."""

# Datasette labels a foreign key with the column `title` (or `name`) of the row it refers to.
LABELS: Final = {
    "meetings": "coalesce(committee, council, 'Meeting') || coalesce(', ' || meeting_date, '')",
    "motions": "coalesce(substr(text, 1, 80), kind || ' motion')",
}
"""Table → SQL expression for its generated column `title`."""

_TYPES: Final = {INTEGER: "integer", LARGE_INTEGER: "integer", BOOLEAN: "integer", DECIMAL: "real"}
_INDEXED: Final = ("pack", "meeting_key", "meeting_date", "person_key", "ref", "code", "kind")
_TOKENIZER: Final = "porter unicode61 remove_diacritics 2"


def write_sqlite(rowset: Rowset, target: Path, *, tables: Sequence[str] = ()) -> list[Path]:
    """Write the tables to a SQLite file, and Datasette's metadata beside it.

    Args:
        rowset: What to write.
        target: The output file, which is replaced if it exists. A database that is not an unchanged export is kept as
            `NAME.bak`, with a warning.
        tables: The only tables to write. `packs` is written with `files`.

    Returns:
        The database and `NAME.metadata.json`. If the user has their own file of that name, it is kept and not listed.

    Raises:
        SourceError: A file cannot be written, or a program is using the journal of the database.
    """
    database = link_target(target)
    chosen = [TABLES[name] for name in tables or TABLES]
    try:
        with writing_output(target) as temporary:
            _fill_database(rowset, chosen, temporary)
            _remove_journals(database)
            backup = shutil.copy2(database, backup_path(database)) if is_users_database(database) else None
    except sqlite3.OperationalError as error:
        raise SourceError.for_writing(target, error) from error
    written = [target, *_write_metadata(target, chosen)]
    if backup:
        message = f"{str(target)!r} had tables or changes that no export wrote, so it was kept as {str(backup)!r}."
        warn_caller(message)
    return written


def _write_metadata(target: Path, tables: Sequence[ArchiveTable]) -> list[Path]:
    """Write Datasette's metadata for a database, unless the user has their own, and return the files written."""
    metadata = target.with_name(f"{target.stem}.metadata.json")
    if is_stream(target) or (metadata.exists() and not _is_generated(metadata)):
        return []
    with writing_output(metadata) as temporary:
        temporary.write_text(json.dumps(_metadata(target.stem, tables), indent=2, ensure_ascii=False) + "\n", "utf-8")
    return [metadata]


def _fill_database(rowset: Rowset, tables: Sequence[ArchiveTable], temporary: Path) -> None:
    names = _table_names(tables)
    with closing(sqlite3.connect(temporary, isolation_level=None)) as db:
        db.execute("pragma journal_mode = off")  # the temporary file is discarded on failure
        db.execute("pragma synchronous = off")
        db.execute("begin")
        for table in tables:
            db.execute(_create(table, names))
            for batch in rowset.reader(table.name).batches():
                _insert(db, table, batch)
        if "packs" in names:
            db.execute(_PACKS.format(reference=_reference("meetings", names)))
            db.execute(_FILL_PACKS)
        for table in tables:
            for statement in _indexes(table):
                db.execute(statement)
        db.execute("commit")
        db.execute("analyze")
        db.execute(f"pragma user_version = {database_checksum(db)}")


def _insert(db: sqlite3.Connection, table: ArchiveTable, batch: pa.RecordBatch) -> None:
    """Insert some rows. A column without any value is left out, because `sqlite3` is slow to bind None."""
    names = [name for name in table.names if batch[name].null_count < len(batch)]
    if names:
        columns, placeholders = ", ".join(map(_quoted, names)), ", ".join("?" * len(names))
        rows = zip(*(_cells(batch[name]) for name in names), strict=True)
        db.executemany(f"insert or replace into {_quoted(table.name)} ({columns}) values ({placeholders})", rows)


def _cells(column: pa.Array) -> Iterable[object]:
    """The values of a column as scalars. Most columns need no conversion."""
    if pa.types.is_boolean(column.type):
        column = column.cast(pa.int8())
    elif pa.types.is_date(column.type):
        column = column.cast(pa.string())  # in ISO form
    values: list[object] = column.to_pylist()
    return map(flat, values) if pa.types.is_nested(column.type) or pa.types.is_temporal(column.type) else values


def _remove_journals(target: Path) -> None:
    """Remove the journals of the database that will be replaced, because SQLite would apply them to the new one.

    Raises:
        SourceError: A program is still using them.
    """
    journals = journals_of(target)
    if journals and target.is_file():
        try:
            with closing(sqlite3.connect(target, timeout=0, isolation_level=None)) as db:
                # This completes the old database from its journals, so it is sound even if it is not replaced.
                db.execute("pragma journal_mode = delete")
                db.execute("begin exclusive")
        except sqlite3.DatabaseError as error:
            if error.sqlite_errorname.startswith("SQLITE_BUSY"):
                raise SourceError(
                    f"{str(target)!r} is open in a program, so nothing was written.",
                    remedy="Close the database there, or export to another file.",
                ) from error
            if isinstance(error, sqlite3.OperationalError):  # otherwise the file is no database, or is damaged
                raise
    for journal in journals:
        journal.unlink(missing_ok=True)


def _is_generated(path: Path) -> bool:
    """Whether an export wrote a file of metadata, and no title, licence, query or other setting was added since."""
    generated = _metadata("", ())
    try:
        stored = json.loads(path.read_bytes())
        (database,) = stored.pop("databases").values()
        table_settings = {setting for table in database.pop("tables").values() for setting in table}
    except OSError, ValueError, LookupError, AttributeError, TypeError:  # it has another structure
        return False
    del generated["databases"]
    return stored == generated and not database and table_settings <= {"description", "label_column", "columns"}


_PACKS = """
create table packs (
    id text primary key, name text, source text, pages integer, text_layer text, language text, producer text,
    meeting text{reference}
)
"""
_FILL_PACKS = """
insert into packs
select pack, name, source, pages, text_layer, language, producer, meeting from (
    select *, row_number() over (partition by pack order by status = 'parsed' desc, id) as preference
    from files where pack is not null
) where preference = 1
"""


def _table_names(tables: Sequence[ArchiveTable]) -> set[str]:
    names = {table.name for table in tables}
    return names | {"packs"} if "files" in names else names


def _create(table: ArchiveTable, names: Container[str]) -> str:
    lines = [_column(column, names) for column in table.columns]
    if table.name in LABELS:
        lines.append(f"title text generated always as ({LABELS[table.name]}) stored")
    return f"create table {_quoted(table.name)} (\n    {(',' + chr(10) + '    ').join(lines)}\n)"


def _column(column: ArchiveColumn, names: Container[str]) -> str:
    line = f"{_quoted(column.name)} {_TYPES.get(column.type, 'text')}"
    if column.name == "id":
        return f"{line} primary key"
    owner = "packs" if column.name in ("pack", "to_pack") else (column.references or "").partition(".")[0]
    return line + _reference(owner, names)


def _reference(table: str, names: Container[str]) -> str:
    """The clause of a foreign key, unless its table is left out."""
    return f" references {_quoted(table)} (id)" if table in names else ""


def _indexes(table: ArchiveTable) -> Iterator[str]:
    name = _quoted(table.name)
    for column in table.columns:
        if column.references or column.name in _INDEXED:
            yield f"create index {_quoted(f'{table.name}_{column.name}')} on {name} ({_quoted(column.name)})"
    if searched := FULL_TEXT_COLUMNS.get(table.name):
        # Datasette finds the index of a table by the exact text content="...".
        index = _quoted(f"{table.name}_fts")
        yield (
            f'create virtual table {index} using fts5 ({", ".join(searched)}, content="{table.name}", '
            f"tokenize='{_TOKENIZER}')"
        )
        yield f"insert into {index} ({index}) values ('rebuild')"


def _metadata(database: str, chosen: Sequence[ArchiveTable]) -> dict[str, Any]:
    tables: dict[str, dict[str, Any]] = {
        table.name: {
            "description": table.meaning,
            "label_column": "title" if table.name in LABELS else table.label,
            "columns": {column.name: column.meaning for column in table.columns},
        }
        for table in chosen
    }
    if "files" in tables:
        tables["packs"] = {"description": "A document that was parsed.", "label_column": "name"}
    return {
        "title": "Council agenda packs",
        "description": "Parsed by agendaparse from published council papers. Every row cites its page.",
        "databases": {database: {"tables": tables}},
    }


def _quoted(name: str) -> str:
    return f'"{name}"'
