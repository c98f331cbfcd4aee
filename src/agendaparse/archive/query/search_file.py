"""The SQLite file of the search index: where it is, its tables, and its transactions."""

from __future__ import annotations

import hashlib
import os
import sqlite3
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from functools import lru_cache
from pathlib import Path
from typing import Final

from agendaparse.archive.storage.folder import Store
from agendaparse.errors import SourceError
from agendaparse.grammar import lazy_regex as regex

_VERSION: Final = 4
_TOKENIZER: Final = "unicode61 remove_diacritics 2"
# `paragraphs`, `words` and `spellings` have a row for each row of the archive's `paragraphs`, and `parts` one for each
# item of each pack. `weight` multiplies a row's score, and the checksums of its text and title identify repeats.
# `words` has stems, which do not show how a word starts. So prefixes are looked up in `spellings`.
_SCHEMA: Final = f"""
create table chunks (number integer primary key, name text unique);
create table parts (
    id integer primary key, pack text, item text, council text, committee text, date text,
    unique (pack, item, council, committee, date)
);
create table paragraphs (
    id integer primary key, part integer not null references parts (id), kind text not null, weight real not null,
    record text, page integer, checksum integer not null, title_checksum integer not null
);
create virtual table words using fts5 (title, text, content = '', tokenize = 'porter {_TOKENIZER}');
create virtual table spellings using fts5 (
    text, content = '', detail = none, columnsize = 0, tokenize = '{_TOKENIZER}'
);
create virtual table vocabulary using fts5vocab (spellings, row);
pragma user_version = {_VERSION};
"""


def index_path(store: Store) -> Path:
    """The index's path: in the archive if that is local and writable, else in the user's cache folder."""
    local = store.local
    if local is not None and os.access(local, os.W_OK):
        return local / "cache" / f"search-{_VERSION}.sqlite"
    home = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache")
    name = hashlib.sha256(store.url.encode()).hexdigest()[:16]
    return home / "agendaparse" / f"{name}-search-{_VERSION}.sqlite"


def open_index(path: Path) -> sqlite3.Connection:
    """Open the index, or make an empty one if it is missing or damaged."""
    path.parent.mkdir(parents=True, exist_ok=True)
    try:
        return _connect(path)
    except sqlite3.DatabaseError:
        _remove(path)
    try:
        return _connect(path)
    except sqlite3.OperationalError as error:
        raise SourceError.for_writing(path, error) from error


def _connect(path: Path) -> sqlite3.Connection:
    db = sqlite3.connect(path, timeout=300, isolation_level=None, check_same_thread=False)  # closed by any thread
    db.create_function("regexp", 2, _matches, deterministic=True)
    try:
        db.execute("pragma synchronous = normal")
        with transaction(db):
            if not db.execute("pragma user_version").fetchone()[0]:
                make_tables(db)
    except sqlite3.DatabaseError:
        db.close()
        raise
    return db


def tokens_of(db: sqlite3.Connection, text: str) -> list[str]:
    """Split a text into words as `spellings` does, in lower case and without accents."""
    db.execute(f"create virtual table if not exists temp.typed using fts5 (text, tokenize = '{_TOKENIZER}')")
    db.execute("create virtual table if not exists temp.tokens using fts5vocab (temp, typed, instance)")
    db.execute("insert or replace into typed (rowid, text) values (1, ?)", [text])
    return [token for (token,) in db.execute("select term from tokens order by offset")]


def make_tables(db: sqlite3.Connection) -> None:
    """Create the empty tables."""
    for statement in _SCHEMA.strip().split(";\n"):
        db.execute(statement)


@lru_cache(maxsize=10_000)  # an archive has few distinct names
def _matches(pattern: str, name: str) -> bool:
    return regex.compile(pattern, regex.IGNORECASE).search(name) is not None


def _remove(path: Path) -> None:
    for ending in ("", "-journal", "-wal", "-shm"):
        with suppress(FileNotFoundError):
            path.with_name(path.name + ending).unlink()


@contextmanager
def transaction(db: sqlite3.Connection) -> Iterator[None]:
    """Run a block as one write transaction."""
    db.execute("begin immediate")
    try:
        yield
    except BaseException:
        if db.in_transaction:  # SQLite has already rolled back if the disk is full
            db.execute("rollback")
        raise
    db.execute("commit")
