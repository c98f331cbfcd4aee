"""Types for declaring the archive's tables: columns with a type, a description and an optional foreign key."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from enum import Enum
from functools import cached_property
from typing import TYPE_CHECKING, Final, NamedTuple

if TYPE_CHECKING:
    import pyarrow as pa

SCHEMA_VERSION: Final = 2
"""Format of the archive. Older formats are read through `storage.migrations`, and later ones are refused.
Columns and tables that a later version added to this format are ignored."""

CONTEXT: Final = ("meeting_date", "committee", "council", "citation")
"""The columns that follow the content in a brief frame."""

_INTERNAL: Final = frozenset(
    """id pack to_pack papers meeting record record_table rag_table concerns duplicate_of appendix_to same_as text_hash
    minute records json bbox locations row_lines""".split()
)
_INTERNAL_SUFFIXES: Final = ("_id", "_key", "_evidence")


class ColumnType(Enum):
    """The type of a column, with its name in the manual."""

    TEXT = "text"
    INTEGER = "integer"
    LARGE_INTEGER = "large integer"
    DECIMAL = "number"
    BOOLEAN = "boolean"
    DATE = "date"
    TIMESTAMP = "timestamp"
    TEXTS = "list of text"
    DECIMALS = "list of numbers"
    CLAUSES = "label, text pairs"
    CELLS = "column, text pairs"
    DOCUMENTS = "title, url pairs"
    LOCATIONS = "offset, page, label, bbox groups"
    ROW_LINES = "offset, first_line, last_line groups"


TEXT: Final = ColumnType.TEXT
INTEGER: Final = ColumnType.INTEGER
LARGE_INTEGER: Final = ColumnType.LARGE_INTEGER
DECIMAL: Final = ColumnType.DECIMAL
BOOLEAN: Final = ColumnType.BOOLEAN
DATE: Final = ColumnType.DATE
TIMESTAMP: Final = ColumnType.TIMESTAMP
TEXTS: Final = ColumnType.TEXTS
DECIMALS: Final = ColumnType.DECIMALS
CLAUSES: Final = ColumnType.CLAUSES
CELLS: Final = ColumnType.CELLS
DOCUMENTS: Final = ColumnType.DOCUMENTS
LOCATIONS: Final = ColumnType.LOCATIONS
ROW_LINES: Final = ColumnType.ROW_LINES


@dataclass(frozen=True, slots=True)
class ArchiveColumn:
    """A column of a table.

    Attributes:
        name: Its name.
        type: Its type.
        meaning: Its description.
        references: "table.id" if it is a foreign key.
    """

    name: str
    type: ColumnType
    meaning: str
    references: str | None = None

    @property
    def is_internal(self) -> bool:
        """Whether it has hashes, ids or coordinates, which mean nothing to a reader."""
        return self.references is not None or self.name in _INTERNAL or self.name.endswith(_INTERNAL_SUFFIXES)


class Lookup(NamedTuple):
    """A column that frames and sheets take from another table, so that a row can be understood alone.

    Attributes:
        key: The row's column that has the id.
        table: The table that the id refers to.
        column: The column of that table that has the value.
    """

    key: str
    table: str
    column: str


FILE_NAME: Final = Lookup("pack", "files", "name")


def minute_heading(key: str) -> dict[str, Lookup]:
    """The lookups for the minute of a row, given a column with the id of that minute or of anything in it."""
    return {"minute_number": Lookup(key, "minutes", "number"), "minute_title": Lookup(key, "minutes", "title")}


@dataclass(frozen=True)
class ArchiveTable:
    """A table of the archive.

    Attributes:
        name: Its name, which is also its folder.
        meaning: What a row is, in a sentence.
        columns: Its columns, in the order in which a person reads them.
        brief: The content of its brief frame.
        label: The column to display as a row's name.
        lookups: The further columns of its frame and its sheet.
    """

    name: str
    meaning: str
    columns: tuple[ArchiveColumn, ...]
    brief: tuple[str, ...]
    label: str = "id"
    lookups: Mapping[str, Lookup] = field(default_factory=dict, hash=False)

    @cached_property
    def schema(self) -> pa.Schema:
        """The Arrow schema."""
        from agendaparse.tabular.definitions.arrow import schema_of  # it needs pyarrow

        return schema_of(self)

    @cached_property
    def names(self) -> tuple[str, ...]:
        """Names of the columns, in order."""
        return tuple(column.name for column in self.columns)

    @cached_property
    def frame_columns(self) -> dict[str, ColumnType]:
        """The columns of its whole frame, the brief ones first. A row that has a file has a `citation`."""
        kinds = {column.name: column.type for column in self.columns} | dict.fromkeys(self.lookups, TEXT)
        kinds |= {"citation": TEXT} if "file" in kinds else {}
        content = [name for name in self.brief if name not in self.foreign_keys]  # a long id would hide the context
        context = [name for name in CONTEXT if name in kinds]
        return {name: kinds[name] for name in (*content, *context, *self.brief, *kinds)}

    @cached_property
    def brief_columns(self) -> dict[str, ColumnType]:
        """The columns of its brief frame."""
        return {name: kind for name, kind in self.frame_columns.items() if name in (*self.brief, *CONTEXT)}

    @cached_property
    def foreign_keys(self) -> dict[str, tuple[str, str]]:
        """Column → the table and column that it refers to."""
        keys: dict[str, tuple[str, str]] = {}
        for column in self.columns:
            if column.references:
                table, _, key = column.references.partition(".")
                keys[column.name] = (table, key)
        return keys


ColumnSpec = tuple[str, ColumnType, str] | tuple[str, ColumnType, str, str]
"""The specification of a column: name, type, description and, for a foreign key, its target."""


def define_table(
    name: str, meaning: str, columns: Iterable[ColumnSpec], *, brief: str, label: str = "id", **lookups: Lookup
) -> ArchiveTable:
    """Build a table from the specifications of its columns. `brief` has names that are separated by spaces."""
    declared = tuple(ArchiveColumn(*column) for column in columns)
    return ArchiveTable(name, meaning, declared, tuple(brief.split()), label, lookups)


_ID = ("id", TEXT, "Primary key: the prefix of the pack's hash and the record's path in its JSON.")
_PACK = ("pack", TEXT, "SHA-256 of the document it was read from, in hexadecimal; see `files.pack`.")
_MEETING = (
    ("meeting_date", DATE, "Date of the meeting."),
    ("committee", TEXT, "Committee, under one name. A meeting of the full council has the council's name."),
    ("council", TEXT, "Council of the meeting, under one name whatever its capitals and punctuation."),
    ("meeting_key", TEXT, "Normalised council, committee and date (and time, for a second meeting), or null."),
)
EVIDENCE: Final = (
    ("page", INTEGER, "PDF page on which the record starts, from 1."),
    ("label", TEXT, "Printed page number of that page."),
    ("bbox", DECIMALS, "[x0, top, x1, bottom] on that page, in points from the top-left corner."),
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
EXEMPT: Final = ("exempt", BOOLEAN, "True if it is exempt, or was taken in private.")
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
FINANCIAL_YEAR: Final = ("year", TEXT, "The financial year that its column, row or clause names, as `2026/27`.")
WITHDREW: Final = ("withdrew", BOOLEAN, "True if the member left, false if they stayed, null if neither was read.")


def define_record_table(
    name: str,
    meaning: str,
    columns: Sequence[ColumnSpec],
    *,
    brief: str,
    label: str = "title",
    key: ColumnSpec = _ID,
    lookups: Mapping[str, Lookup] = {},
) -> ArchiveTable:
    """Build a table of records: the given columns, the meeting, the evidence and the keys.

    If its rows have a `label` of their own, that of their page is `page_label`.
    """
    own = {column[0] for column in columns}
    evidence = [(f"page_{name}" if name in own else name, kind, meaning) for name, kind, meaning in EVIDENCE]
    lookups = {**lookups} if FILE in columns else {**lookups, "file": FILE_NAME}
    return define_table(
        name, meaning, (*columns, *_MEETING, *evidence, key, _PACK), brief=brief, label=label, **lookups
    )
