"""Tell the files of an earlier export from the user's own, which an export never deletes or replaces.

A folder of CSV files has a hidden list of their checksums, so a file that was edited since counts as the user's.
"""

from __future__ import annotations

import codecs
import hashlib
import re
import zipfile
from pathlib import Path
from typing import Final

from agendaparse.archive.definitions.schema import TABLES

CHECKSUMS: Final = ".agendaparse-export"
PRINTED_FOLDER: Final = "printed"

_HEAD_BYTES: Final = 1 << 16
_SHEET_LIST_BYTES: Final = 1 << 20
_TABLE_HEADER: Final = b'"id","pack",'
_PRINTED_HEADER: Final = re.compile(rb'"[^\r]*"\r\n')


def write_checksums(folder: Path, names: list[str]) -> None:
    """Record that an export wrote these files of a folder."""
    (folder / CHECKSUMS).write_text("".join(f"{_checksum_line(folder, name)}\n" for name in names), "utf-8")


def exported_csv_files(folder: Path) -> list[str]:
    """Return the relative names of the files that an export wrote in a folder, and that are unchanged."""
    tables = [f"{table}.csv" for table in TABLES if (folder / f"{table}.csv").is_file()]
    printed = [f"{PRINTED_FOLDER}/{path.name}" for path in folder.glob(f"{PRINTED_FOLDER}/table-[0-9][0-9][0-9].csv")]
    if (folder / CHECKSUMS).exists():
        recorded = (folder / CHECKSUMS).read_text("utf-8", "replace").splitlines()
        return [name for name in (*tables, *printed) if _checksum_line(folder, name) in recorded]

    # Versions before 0.11 kept no list. They always wrote files.csv, and quoted every header, unlike Excel or pandas.
    tables = [name for name in tables if _head(folder / name).startswith(_TABLE_HEADER)]
    if "files.csv" not in tables:
        return []
    return [*tables, *(name for name in printed if _PRINTED_HEADER.match(_head(folder / name)))]


def is_exported_file(path: Path, form: str) -> bool:
    """Whether a file has the structure of an export to "excel", "sqlite", "jsonl" or "chunks"."""
    if form == "excel":
        return _is_exported_workbook(path)
    head = _head(path)
    if form == "sqlite":
        return b"CREATE TABLE packs (" in head
    if not head:  # the export of an empty archive
        return True
    first_record = head.partition(b"\n")[0]
    return (b'"schema_version"' if form == "jsonl" else b'"heading_path"') in first_record


def _is_exported_workbook(path: Path) -> bool:
    try:
        with zipfile.ZipFile(path) as workbook, workbook.open("xl/workbook.xml") as file:
            sheets = re.findall(rb'<sheet [^>]*?name="([^"]*)"', file.read(_SHEET_LIST_BYTES))
    except (zipfile.BadZipFile, KeyError):
        return False
    return sheets[:1] == [b"contents"] and all(map(_is_exported_sheet, sheets[1:]))


def _is_exported_sheet(name: bytes) -> bool:
    """Whether a sheet is named as in an export: "votes", "votes 2" or "printed 1"."""
    return name.decode(errors="replace").rstrip(" ()0123456789") in (*TABLES, "printed")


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
