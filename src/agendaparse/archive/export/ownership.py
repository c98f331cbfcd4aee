"""Tell the files of an earlier export from the user's own, which an export never deletes or replaces.

A folder of CSV files has a hidden list of their checksums, so a file that was edited since counts as the user's.
Without the list, an export can be recognised but an edit cannot, so such files are kept as backups.
A database has its checksum in `user_version`, and a workbook in its zip comment. Without one, it is the user's.
"""

import codecs
import hashlib
import re
import sqlite3
import zipfile
import zlib
from contextlib import closing
from pathlib import Path
from typing import Final
from urllib.parse import quote

from agendaparse.tabular.definitions.schema import TABLES

CHECKSUMS: Final = ".agendaparse-export"
PRINTED_FOLDER: Final = "printed"

_HEAD_BYTES: Final = 1 << 16
_ROWS_AT_ONCE: Final = 256
_RECORD_BYTES: Final = 1 << 26  # a chunk has its metadata after its text, which may be a whole report
_HASH: Final = re.compile(rb',"([0-9a-f]{64})"')
_DATABASE_SIGNATURE: Final = b"SQLite format 3\0"
_JOURNAL_SUFFIXES: Final = ("-wal", "-shm", "-journal")
_SCHEMA: Final = "select type, name, tbl_name, sql from sqlite_master where name not glob 'sqlite_*' order by name"


def add_checksums(folder: Path, names: list[str], listed_in: Path) -> None:
    """Record, in the folder `listed_in`, that an export wrote these files of a folder."""
    with (listed_in / CHECKSUMS).open("a", encoding="utf-8") as checksums:
        checksums.writelines(f"{_checksum_line(folder, name)}\n" for name in names)


def exported_csv_files(folder: Path, listed_in: Path) -> list[str]:
    """Return the relative names of a folder's files that match the checksums in the folder `listed_in`."""
    recorded = (listed_in / CHECKSUMS).read_text("utf-8", "replace").splitlines()
    names = [*_table_files(folder), *_printed_files(folder)]
    return [name for name in names if _checksum_line(folder, name) in recorded]


def unverified_csv_files(folder: Path) -> list[str]:
    """Return the files that look exported in a folder without checksums, as versions before 0.11 left it.

    An export always has `files.csv`, which lists its packs. It quotes every text, unlike Excel or pandas.
    """
    tables = [name for name in _table_files(folder) if _has_exported_header(folder / name)]
    if "files.csv" not in tables:
        return []
    packs = set(_HASH.findall((folder / "files.csv").read_bytes()))
    tables = [name for name in tables if packs.issuperset(_HASH.findall(_head(folder / name)))]
    return [*tables, *(name for name in _printed_files(folder) if _head(folder / name).startswith(b'"'))]


def _table_files(folder: Path) -> list[str]:
    return [f"{table}.csv" for table in TABLES if (folder / f"{table}.csv").is_file()]


def _printed_files(folder: Path) -> list[str]:
    return [f"{PRINTED_FOLDER}/{path.name}" for path in folder.glob(f"{PRINTED_FOLDER}/table-[0-9][0-9][0-9].csv")]


def _has_exported_header(path: Path) -> bool:
    """Whether a file starts with quoted columns of its table, in any order. An earlier version had fewer."""
    header = _head(path).partition(b"\n")[0].decode(errors="replace").rstrip().split(",")
    return {'"id"', '"pack"'} <= set(header) <= {f'"{name}"' for name in _exported_columns(path.stem)}


def _exported_columns(table: str) -> set[str]:
    """The columns of a table, and those that only the exports of earlier versions have."""
    return {*TABLES[table].names, "resolution_kind", "printed_name"}


def is_exported_file(path: Path, form: str) -> bool:
    """Whether a file has the structure of an export to "excel", "sqlite", "jsonl" or "chunks"."""
    if form == "excel":
        return _is_exported_workbook(path)
    if form == "sqlite":
        return _is_exported_database(path)
    with path.open("rb") as file:
        first_record = file.readline(_RECORD_BYTES)
    if not first_record:  # the export of an empty archive
        return True
    return (b'"schema_version"' if form == "jsonl" else b'"heading_path"') in first_record


def is_users_database(path: Path) -> bool:
    """Whether a file is a SQLite database that no export wrote, or that was changed since."""
    return path.is_file() and _head(path).startswith(_DATABASE_SIGNATURE) and not _is_exported_database(path)


def journals_of(database: Path) -> list[Path]:
    """The files that SQLite has beside a database while a program uses it, and leaves if that is killed."""
    paths = (database.with_name(database.name + suffix) for suffix in _JOURNAL_SUFFIXES)
    return [path for path in paths if path.exists()]


def database_checksum(database: sqlite3.Connection) -> int:
    """A checksum of the schema and the rows that fits `user_version`. It is never 0, which stands for none."""
    schema = database.execute(_SCHEMA).fetchall()
    checksum = zlib.crc32(ascii(schema).encode())
    for kind, name, *_ in schema:
        if kind == "table" and (name in TABLES or name == "packs"):
            cursor = database.execute(f'select * from "{name}"')
            while rows := cursor.fetchmany(_ROWS_AT_ONCE):
                checksum = zlib.crc32("".join(map(ascii, rows)).encode(), checksum)
    return (checksum >> 1) or 1


def _is_exported_database(path: Path) -> bool:
    # An immutable database is read without creating anything beside it, but also without the changes in its journals.
    mode = "mode=ro" if journals_of(path) else "immutable=1"
    try:
        with closing(sqlite3.connect(f"file:{quote(bytes(path), safe='')}?{mode}", uri=True)) as database:
            (recorded,) = database.execute("pragma user_version").fetchone()
            return bool(recorded) and recorded == database_checksum(database)
    except sqlite3.DatabaseError:
        return False


def workbook_checksum(workbook: zipfile.ZipFile) -> bytes:
    """A checksum of the parts of a workbook, for the comment of its zip file."""
    return b"agendaparse %08x" % zlib.crc32(ascii([part.CRC for part in workbook.infolist()]).encode())


def _is_exported_workbook(path: Path) -> bool:
    try:
        with zipfile.ZipFile(path) as workbook:
            return workbook.comment == workbook_checksum(workbook)
    except zipfile.BadZipFile:
        return False


def _checksum_line(folder: Path, name: str) -> str:
    """A file's line in the list. Line endings do not count, because Git may change them."""
    checksum = hashlib.sha256()
    with (folder / name).open("rb") as file:
        while block := file.read(_HEAD_BYTES):
            checksum.update(block.replace(b"\r", b""))
    return f"{checksum.hexdigest()}  {name}"


def _head(path: Path) -> bytes:
    with path.open("rb") as file:
        return file.read(_HEAD_BYTES).removeprefix(codecs.BOM_UTF8)
