"""Keep the SQLite FTS5 index of an archive up to date.

For a search it has words and row ids but no text, which makes it less than half as large. The text of the few hits
returned is read from the Parquet files. The index is only a cache: if it is deleted, the next search rebuilds it.
"""

import sqlite3
from collections.abc import Callable, Collection, Iterator
from contextlib import contextmanager
from typing import Final

from agendaparse.archive.query.search.figure_index import add_figures, chunks_with_figures, remove_figures
from agendaparse.archive.query.search.index import index_rows
from agendaparse.archive.query.search.index_file import (
    ROW_BITS,
    drop_tables,
    index_path,
    is_damage,
    make_tables,
    open_index,
    read_transaction,
    remove_index,
    transaction,
)
from agendaparse.archive.query.search.tokens import Tokenizer
from agendaparse.archive.query.tables import Tables
from agendaparse.archive.storage.migrations import read_part
from agendaparse.errors import SourceError
from agendaparse.models.figure import FigureUnit

_INDEXED_COLUMNS: Final = (
    "id", "record", "kind", "title", "text", "pack", "page", "item_id", "item_title", "council", "committee",
    "meeting_date",
)  # fmt: skip

OnProgress = Callable[[int, int], None]


class SearchIndex:
    """The full-text index of one archive."""

    def __init__(self, tables: Tables) -> None:
        """Open the index, or make an empty one."""
        self.tables = tables
        self._store = tables.catalogue.store
        self.path = index_path(self._store)
        self.db = open_index(self.path)

    def close(self) -> None:
        """Close the index."""
        self.db.close()

    def clear(self) -> None:
        """Replace a damaged index with an empty one."""
        self.close()
        remove_index(self.path)
        self.db = open_index(self.path)

    @contextmanager
    def up_to_date(self, progress: OnProgress | None = None, unit: FigureUnit | None = None) -> Iterator[None]:
        """Update the index, and keep it unchanged during a block.

        Programs that opened the archive at different times share the index, and each makes it match its own chunks.

        Args:
            progress: Called with the number of chunks done and the total.
            unit: Also index the figures of this unit.

        Raises:
            SourceError: The index cannot be written.
        """
        tokenizer = Tokenizer()
        self._update(tokenizer, progress, unit)
        with read_transaction(self.db):
            if not self._replaced_chunks() and not self._missing_chunks(unit):
                yield
                return
        # Another program has changed it since. This time, the others wait until the block has ended.
        with self._writing():
            self._remove_chunks(self._replaced_chunks())
            for chunk in self._missing_chunks(unit):
                self._complete_chunk(chunk, tokenizer, unit)
            yield

    def _update(self, tokenizer: Tokenizer, progress: OnProgress | None, unit: FigureUnit | None) -> None:
        """Index the chunks that are new, and drop those that were replaced.

        Each chunk is one transaction, so an interrupted update resumes with the next search.
        """
        if self._replaced_chunks():
            with self._writing():
                self._remove_chunks(self._replaced_chunks())  # another search may have been quicker
        missing = self._missing_chunks(unit)
        for done, chunk in enumerate(missing, 1):
            with self._writing():
                self._complete_chunk(chunk, tokenizer, unit)
            if progress is not None:
                progress(done, len(missing))

    @contextmanager
    def _writing(self) -> Iterator[None]:
        try:
            with transaction(self.db):
                yield
        except sqlite3.OperationalError as error:
            if is_damage(error):
                raise
            raise SourceError.for_writing(self.path, error) from error

    def _replaced_chunks(self) -> set[str]:
        return self._indexed_chunks().difference(self.tables.catalogue.chunks_with("paragraphs"))

    def _missing_chunks(self, unit: FigureUnit | None) -> list[str]:
        indexed = chunks_with_figures(self.db, unit) if unit else self._indexed_chunks()
        return [chunk for chunk in self.tables.catalogue.chunks_with("paragraphs") if chunk not in indexed]

    def _remove_chunks(self, replaced: Collection[str]) -> None:
        """Drop the rows of replaced chunks. Their words stay until they are the majority; then the index is rebuilt."""
        total, current = self.db.execute("select count(*), count(name) from chunks").fetchone()
        if 2 * (current - len(replaced)) < total:
            drop_tables(self.db)
            make_tables(self.db)
            return
        for name in replaced:
            number = self._number_of(name)
            remove_figures(self.db, number)
            for table in ("paragraphs", "parts"):
                self.db.execute(f"delete from {table} where id >> ? = ?", [ROW_BITS, number])
            self.db.execute("update chunks set name = null where number = ?", [number])

    def _indexed_chunks(self) -> set[str]:
        return {name for (name,) in self.db.execute("select name from chunks where name is not null")}

    def _number_of(self, chunk: str) -> int:
        return int(self.db.execute("select number from chunks where name = ?", [chunk]).fetchone()[0])

    def _complete_chunk(self, chunk: str, tokenizer: Tokenizer, unit: FigureUnit | None) -> None:
        """Add what the index lacks of a chunk, which may be nothing if another process has been quicker."""
        if chunk not in self._indexed_chunks():
            self._add_chunk(chunk, tokenizer)
        if unit and chunk not in chunks_with_figures(self.db, unit):
            add_figures(self.db, self.tables, self._number_of(chunk), unit)

    def _add_chunk(self, chunk: str, tokenizer: Tokenizer) -> None:
        number = self.db.execute("insert into chunks (name) values (?)", [chunk]).lastrowid
        assert number is not None
        part = read_part(self._store, "paragraphs", chunk, _INDEXED_COLUMNS)
        part = part.append_column("iso_date", part["meeting_date"].cast("string"))
        part = part.drop_columns("meeting_date")  # dates are slow to convert
        index_rows(self.db, part.to_pylist(), tokenizer, first_id=number << ROW_BITS)
