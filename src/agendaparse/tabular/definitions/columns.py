"""Types for declaring the archive's tables: columns with a type, a description and an optional foreign key."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from functools import cached_property
from typing import Final

import pyarrow as pa

SCHEMA_VERSION: Final = 2
"""Format of the archive. Older formats are read through `storage.migrations`, and later ones are refused.
Columns and tables that a later version added to this format are ignored."""

TEXT = pa.string()
INTEGER = pa.int32()
BOOLEAN = pa.bool_()
DATE = pa.date32()
TIMESTAMP = pa.timestamp("us", tz="UTC")
SECONDS = pa.float64()
DECIMAL = pa.float64()
TEXTS = pa.list_(pa.string())
DECIMALS = BOX = pa.list_(pa.float64())
CLAUSES = pa.list_(pa.struct([("label", TEXT), ("text", TEXT)]))
CELLS = pa.list_(pa.struct([("column", TEXT), ("text", TEXT)]))
LOCATIONS = pa.list_(pa.struct([("offset", INTEGER), ("page", INTEGER), ("label", TEXT), ("bbox", BOX)]))
ROW_LINES = pa.list_(pa.struct([("offset", INTEGER), ("first_line", INTEGER), ("last_line", INTEGER)]))
DOCUMENTS = pa.list_(pa.struct([("title", TEXT), ("url", TEXT)]))


@dataclass(frozen=True, slots=True)
class ArchiveColumn:
    """A column of a table.

    Attributes:
        name: Its name.
        type: Its Arrow type.
        meaning: Its description.
        references: "table.id" if it is a foreign key.
    """

    name: str
    type: pa.DataType
    meaning: str
    references: str | None = None

    def field(self) -> pa.Field:
        """Make the Arrow field; its metadata carries `description` and `references`."""
        metadata = {"description": self.meaning} | ({"references": self.references} if self.references else {})
        return pa.field(self.name, self.type, nullable=self.name != "id", metadata=metadata)


@dataclass(frozen=True)
class ArchiveTable:
    """A table of the archive.

    Attributes:
        name: Its name, which is also its folder.
        meaning: What a row is, in a sentence.
        columns: Its columns, in the order in which a person reads them.
        label: The column to display as a row's name.
    """

    name: str
    meaning: str
    columns: tuple[ArchiveColumn, ...]
    label: str = "id"

    @cached_property
    def schema(self) -> pa.Schema:
        """The Arrow schema, with the table's meaning, key and schema version in its metadata."""
        return pa.schema(
            [column.field() for column in self.columns],
            metadata={"description": self.meaning, "key": "id", "schema_version": str(SCHEMA_VERSION)},
        )

    @cached_property
    def names(self) -> tuple[str, ...]:
        """Names of the columns, in order."""
        return tuple(column.name for column in self.columns)

    @cached_property
    def foreign_keys(self) -> dict[str, tuple[str, str]]:
        """Column → the table and column that it refers to."""
        keys: dict[str, tuple[str, str]] = {}
        for column in self.columns:
            if column.references:
                table, _, key = column.references.partition(".")
                keys[column.name] = (table, key)
        return keys


ColumnSpec = tuple[str, pa.DataType, str] | tuple[str, pa.DataType, str, str]
"""The specification of a column: name, type, description and, for a foreign key, its target."""


def define_table(name: str, meaning: str, columns: Iterable[ColumnSpec], label: str = "id") -> ArchiveTable:
    """Build a table from the specifications of its columns."""
    return ArchiveTable(name, meaning, tuple(ArchiveColumn(*column) for column in columns), label)


_ID = ("id", TEXT, "Primary key: the prefix of the pack's hash and the record's path in its JSON.")
_PACK = ("pack", TEXT, "SHA-256 of the document it was read from, in hexadecimal; see `files.pack`.")
_MEETING = (
    ("meeting_date", DATE, "Date of the meeting."),
    ("committee", TEXT, "Committee, under one name. A meeting of the full council has the council's name."),
    ("council", TEXT, "Council of the meeting, under one name whatever its capitals and punctuation."),
    ("meeting_key", TEXT, "Normalised council, committee and date (and time, for a second meeting), or null."),
)
_EVIDENCE = (
    ("page", INTEGER, "PDF page on which the record starts, from 1."),
    ("label", TEXT, "Printed page number of that page."),
    ("bbox", BOX, "[x0, top, x1, bottom] on that page, in points from the top-left corner."),
    ("first_line", INTEGER, "In a text or Markdown file, the line on which the record starts, from 1."),
    ("last_line", INTEGER, "The line on which it ends."),
    ("page_file", TEXT, "In an e-mail or a merged pack, the file that has this page or these lines; else null."),
)

ITEM_ID: Final = ("item_id", TEXT, "The item of business that it belongs to; null if none is certain.", "items.id")
ITEM_EVIDENCE: Final = ("item_evidence", TEXT, "The kinds of evidence for `item_id`, separated by commas.")
MATTER_ID: Final = ("matter_id", TEXT, "Shared by the items that are one piece of business; null for a standing item.")
NOT_HELD: Final = ("not_held", TEXT, "`cancelled` or `moved` if the meeting did not take place; `meetings` omits it.")
PERSON_ID: Final = ("person_id", TEXT, "The person; null if the name may be that of several.", "persons.id")
FILE: Final = ("file", TEXT, "Name of the file that it was read from.")
URL: Final = ("url", TEXT, "Where that file is published, if known.")
PAPER_NEEDS_REVIEW: Final = (
    "paper_needs_review",
    BOOLEAN,
    "True if parsing its own paper gave a warning; null if not known.",
)
WARNING_CODES: Final = ("warning_codes", TEXT, "Codes of its minute's warnings, separated by semicolons; or empty.")
NAME: Final = (
    "name",
    TEXT,
    "The person's one name: that on the list of councillors, or their fullest spelling; as printed if uncertain.",
)
PARTY: Final = ("party", TEXT, "Their party on that date, from the archive's list of councillors.")
WARD: Final = ("ward", TEXT, "Their ward or division then, from the same list.")
NAME_RAW: Final = ("name_raw", TEXT, "The name as printed there, without office and post-nominals.")
BASIS: Final = ("basis", TEXT, "How it is minuted: after a `cue` such as RESOLVED, as `narrative`, or as a `motion`.")
INTEREST_KIND: Final = ("kind", TEXT, "The printed class of interest, such as `pecuniary` or `personal`.")
DUE_DATE: Final = ("due_date", DATE, "Last day of the day, month or quarter that `due` names; null if ambiguous.")
WITHDREW: Final = ("withdrew", BOOLEAN, "True if the member left, false if they stayed, null if neither was read.")


def define_record_table(
    name: str,
    meaning: str,
    columns: Iterable[ColumnSpec],
    label: str = "title",
    key: ColumnSpec = _ID,
) -> ArchiveTable:
    """Build a table of records: the given columns, the meeting, the evidence and the keys."""
    return define_table(name, meaning, (*columns, *_MEETING, *_EVIDENCE, key, _PACK), label)
