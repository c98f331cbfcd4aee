"""The Arrow schemas of the tables. The definitions themselves need no pyarrow."""

from typing import Final

import pyarrow as pa

from agendaparse.tabular.definitions.columns import SCHEMA_VERSION, ArchiveColumn, ArchiveTable, ColumnType


def _list_of(kind: pa.DataType) -> pa.DataType:
    """The entry has the name that Parquet gives it, so that a part is read back with the schema that it was given."""
    return pa.list_(pa.field("element", kind))


def _groups(**fields: pa.DataType) -> pa.DataType:
    return _list_of(pa.struct(fields))


_TEXT, _INTEGER, _NUMBERS = pa.string(), pa.int32(), _list_of(pa.float64())

_ARROW_TYPES: Final = {
    ColumnType.TEXT: _TEXT,
    ColumnType.INTEGER: _INTEGER,
    ColumnType.LARGE_INTEGER: pa.int64(),
    ColumnType.DECIMAL: pa.float64(),
    ColumnType.BOOLEAN: pa.bool_(),
    ColumnType.DATE: pa.date32(),
    ColumnType.TIMESTAMP: pa.timestamp("us", tz="UTC"),
    ColumnType.TEXTS: _list_of(_TEXT),
    ColumnType.DECIMALS: _NUMBERS,
    ColumnType.CLAUSES: _groups(label=_TEXT, text=_TEXT),
    ColumnType.CELLS: _groups(column=_TEXT, text=_TEXT),
    ColumnType.DOCUMENTS: _groups(title=_TEXT, url=_TEXT),
    ColumnType.LOCATIONS: _groups(offset=_INTEGER, page=_INTEGER, label=_TEXT, bbox=_NUMBERS),
    ColumnType.ROW_LINES: _groups(offset=_INTEGER, first_line=_INTEGER, last_line=_INTEGER),
}


def schema_of(table: ArchiveTable) -> pa.Schema:
    """Make the schema, with the table's meaning, key and format in its metadata."""
    metadata = {"description": table.meaning, "key": "id", "schema_version": str(SCHEMA_VERSION)}
    return pa.schema(map(_field, table.columns), metadata=metadata)


def _field(column: ArchiveColumn) -> pa.Field:
    metadata = {"description": column.meaning} | ({"references": column.references} if column.references else {})
    return pa.field(column.name, _ARROW_TYPES[column.type], nullable=column.name != "id", metadata=metadata)
