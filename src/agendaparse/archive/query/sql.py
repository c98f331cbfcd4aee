"""SQL over the tables of an archive, through DuckDB."""

from __future__ import annotations

import tempfile
from collections.abc import Mapping
from typing import Final

from agendaparse.archive.definitions.content_tables import RECORDS
from agendaparse.archive.query.tables import Tables
from agendaparse.errors import UsageError
from agendaparse.extras import install_command

try:
    import duckdb
except ImportError as missing:
    raise UsageError("SQL needs DuckDB.", remedy=f"Run: {install_command('archive')}") from missing

_READING: Final = frozenset({"SELECT", "EXPLAIN", "MULTI"})  # a pivot counts as several statements
_LISTING: Final = ("duckdb_", "information_schema", "pg_catalog", "sqlite_master")  # what lists the tables there are
_HELP: Final = "`show tables` lists the tables, `describe minutes` the columns of one."


class Questions:
    """A connection to DuckDB that sees the tables of an archive and nothing else."""

    def __init__(self, tables: Tables) -> None:
        """Connect, and settle what may be read: no file, since the tables come through Arrow."""
        self._tables, self._unseen = tables, {*tables, *(f"all_{name}" for name in RECORDS)}
        # DuckDB lets a question read what lies in its own folder for scratch files, so it gets an empty one.
        self._scratch = tempfile.TemporaryDirectory(prefix="agendaparse-")
        self._connection = duckdb.connect(
            config={"autoinstall_known_extensions": "false", "autoload_known_extensions": "false"}
        )
        folder = self._scratch.name.replace("'", "''")
        self._connection.execute(f"set temp_directory = '{folder}'")
        self._connection.execute("set enable_external_access = false")
        self._connection.execute("set python_enable_replacements = false")
        self._connection.execute("set lock_configuration = true")

    def _show(self, query: str) -> None:
        """Show the tables a question names, since each reads the feet of all its files; else all."""
        try:
            named = {name.lower() for name in self._connection.get_table_names(query)}
        except duckdb.Error:
            named = set()
        listing = not named or any(word in query.lower() for word in _LISTING)
        for name in sorted(self._unseen if listing else self._unseen & named):
            self._connection.register(name, self._tables[name].scanned())
            self._unseen.remove(name)

    def ask(self, query: str, params: Mapping[str, object] | None = None) -> duckdb.DuckDBPyRelation:
        """Ask in SQL.

        Args:
            query: One statement that reads.
            params: Values for `$name` in it.

        Returns:
            The answer.

        Raises:
            UsageError: The statement cannot be understood, or does not read.
        """
        try:
            kinds = [statement.type.name for statement in duckdb.extract_statements(query)]
            if len(kinds) != 1 or kinds[0] not in _READING:
                raise UsageError(
                    "An archive is asked with one statement that reads.",
                    remedy="Begin with select, from, with, describe, show, summarize, pivot or explain.",
                )
            self._show(query)
            answer = self._connection.sql(query, params=dict(params) if params else None)
        except duckdb.Error as error:
            raise UsageError(f"The question was not understood: {error}", remedy=_HELP) from error
        if answer is None:
            raise UsageError("The statement has no answer.", remedy=_HELP)
        return answer

    def close(self) -> None:
        """Close the connection."""
        self._connection.close()
        self._scratch.cleanup()
