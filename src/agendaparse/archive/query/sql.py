"""SQL over the tables of an archive, through DuckDB."""

import re
import tempfile
from collections.abc import Mapping
from typing import Final

import pyarrow as pa

from agendaparse.archive.query.exempt_rows import exempt_rows
from agendaparse.archive.query.table_notes import note_on_table
from agendaparse.archive.query.tables import TableReader, Tables
from agendaparse.archive.storage.manifest import Catalogue
from agendaparse.errors import MissingExtraError, UsageError
from agendaparse.tabular.definitions.schema import RECORD_TABLES, TABLES
from agendaparse.utils.advice import warn_caller
from agendaparse.utils.extras import how_to_install

try:
    import duckdb
    from duckdb.func import ARROW
except ImportError as missing:
    raise MissingExtraError("SQL needs DuckDB.", remedy=how_to_install("archive")) from missing

_READ_ONLY: Final = frozenset({"SELECT", "EXPLAIN", "MULTI"})  # a pivot counts as several statements
_CATALOGUE_WORDS: Final = ("duckdb_", "information_schema", "pg_catalog", "sqlite_master")  # these list all tables
# DuckDB cannot list the tables of a query that has parameters or joins with `using`.
_TABLE_READ: Final = re.compile(r'\b(?:from|join)\s+"?(?:all_)?(\w+)', re.IGNORECASE)
_HELP: Final = "`show tables` lists the tables, `describe minutes` the columns of one."


def check_parts(error: Exception, catalogue: Catalogue) -> None:
    """Raise `SourceError` if a query failed because a part is damaged. DuckDB does not say which."""
    if "Invalid Input Error" in str(error):  # by its text, because Arrow passes it on as an `OSError`
        catalogue.verify(TABLES)


def _exempt_flags(catalogue: Catalogue, ids: pa.ChunkedArray) -> pa.Array:
    return pa.array(map(exempt_rows(catalogue).has, ids.to_pylist()), pa.bool_())


class _ComputedOnScan:
    """A view that DuckDB can list and describe without its rows being computed."""

    def __init__(self, view: TableReader) -> None:
        self._view = view

    def __arrow_c_schema__(self) -> object:
        return self._view.about.schema.__arrow_c_schema__()

    def __arrow_c_stream__(self, requested_schema: object = None) -> object:
        return self._view.__arrow_c_stream__(requested_schema)


class SqlConnection:
    """A DuckDB connection that can see only the tables of an archive."""

    def __init__(self, tables: Tables) -> None:
        """Connect with file access disabled. The tables are supplied through Arrow."""
        self._tables = tables
        self._names = frozenset({*tables, *(f"all_{name}" for name in RECORD_TABLES)})
        self._unregistered = set(self._names)
        # DuckDB lets a query read its temporary folder, so it gets an empty one.
        self._scratch = tempfile.TemporaryDirectory(prefix="agendaparse-")
        self._connection = duckdb.connect(
            config={"autoinstall_known_extensions": "false", "autoload_known_extensions": "false"}
        )
        # Completing `exempt` may open stored results. As a function, it runs only for the rows whose flag is read.
        self._connection.create_function(
            "is_exempt_row", lambda ids: _exempt_flags(tables.catalogue, ids), ["varchar"], "boolean", type=ARROW
        )
        folder = self._scratch.name.replace("'", "''")
        self._connection.execute(f"set temp_directory = '{folder}'")
        self._connection.execute("set enable_external_access = false")
        self._connection.execute("set python_enable_replacements = false")
        self._connection.execute("set lock_configuration = true")

    def _register_tables(self, query: str) -> None:
        """Register only the tables that a query names, if possible, because each reads all its Parquet footers."""
        try:
            named = {name.lower() for name in self._connection.get_table_names(query)}
        except duckdb.Error:
            named = set()
        misspelt = not named <= self._names  # DuckDB suggests a name only from the tables that it knows
        needs_all = not named or misspelt or any(word in query.lower() for word in _CATALOGUE_WORDS)
        for name in sorted(self._unregistered if needs_all else self._unregistered & named):
            table = self._tables[name]
            if name == "figures" and name not in named:  # it opens every stored result
                self._connection.register(name, _ComputedOnScan(table))
                continue
            with table.catalogue.scanning(table.name):
                table.dataset.count_rows()  # reads the footers; DuckDB would report a damaged one without a remedy
            if table._lacks_flags:
                rows = self._connection.from_arrow(table._scanned_as_flagged())
                rows.project("* replace (is_exempt_row(id) as exempt)").create_view(name)
            else:
                self._connection.register(name, table.scanned())
            self._unregistered.remove(name)

    def run(self, query: str, params: Mapping[str, object] | None = None) -> duckdb.DuckDBPyRelation:
        """Run one read-only statement, with `params` as the values for `$name`.

        Raises:
            UsageError: The statement is invalid or is not read-only.
        """
        try:
            kinds = [statement.type.name for statement in duckdb.extract_statements(query)]
            if len(kinds) != 1 or kinds[0] not in _READ_ONLY:
                raise UsageError(
                    "A query must be a single read-only statement.",
                    remedy="Start with select, from, with, describe, show, summarize, pivot or explain.",
                )
            self._register_tables(query)
            relation = self._connection.sql(query, params=dict(params) if params else None)
        except duckdb.Error as error:
            check_parts(error, self._tables.catalogue)
            raise UsageError(f"SQL error: {error}", remedy=_HELP) from error
        if relation is None:
            raise UsageError("The statement returns no result.", remedy=_HELP)
        for name in sorted({match.lower() for match in _TABLE_READ.findall(query)}):
            if note := note_on_table(name, self._tables.catalogue):
                warn_caller(note)
        return relation

    def close(self) -> None:
        """Close the connection."""
        self._connection.close()
        self._scratch.cleanup()
