"""The SQLite file of the search index: where it is, its tables, and its transactions."""

from __future__ import annotations

import hashlib
import os
import re
import sqlite3
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import TYPE_CHECKING, Final

from agendaparse.archive.query.search.tokens import STEMMER_VERSION
from agendaparse.errors import SourceError

if TYPE_CHECKING:
    from agendaparse.archive.storage.folder import Store

ROW_BITS: Final = 32  # a row id is the number of a chunk, followed by this many bits for the row's index
_VERSION: Final = 11
_NAME: Final = f"search-{_VERSION}-{STEMMER_VERSION}.sqlite"
# `paragraphs` and `words` have a row for each row of the archive's `paragraphs`, and `parts` one for each item of each
# pack. `weight` multiplies a row's score. The checksums, and the rows that it `overlaps`, identify repeats.
# A title is the `heading` of the text directly under it, and the `context` of the rest.
# The other tables are described in `figure_index`.
_SCHEMA: Final = f"""
create table chunks (number integer primary key, name text unique);
create table parts (
    id integer primary key, pack text, item text, council text, committee text, date text, is_minutes integer
);
create table paragraphs (
    id integer primary key, part integer not null references parts (id), kind text not null, weight real not null,
    record text, item_checksum integer not null, meeting_checksum integer not null, overlaps text not null
);
create virtual table words using fts5 (text, heading, context, content = '', tokenize = "ascii tokenchars '_.'");
insert into words (words, rank) values ('automerge', 16);
create table vocabulary (word text primary key) without rowid;
create table figure_sets (id integer primary key autoincrement, chunk integer, unit text, parser text);
create table figure_places (
    id integer primary key, part integer, record text, section integer, evidence blob, is_table integer,
    exempt integer, from_picture integer, title text, title_tokens text, context_tokens text
);
create table figures (
    id integer primary key, place integer, amount real, year text, nearby_year text, printings integer,
    is_change integer, is_supposed integer, own_tokens text, label_tokens text, text text,
    label text, clause text, row_group text
);
create virtual table figure_words using fts5 (label, context, content = '', tokenize = "ascii tokenchars '_.'");
pragma user_version = {_VERSION};
"""


def index_path(store: Store) -> Path:
    """The index's path: in the archive if that is local and writable, else in the user's cache folder."""
    local = store.local
    if local is not None and os.access(local, os.W_OK) and _is_writable(local / "cache" / _NAME):
        return local / "cache" / _NAME
    return _in_user_cache(_canonical_url(store))


def remove_indexes(store: Store) -> None:
    """Delete the indexes that any version made of an archive, in its folder and in the user's cache folder."""
    for name in store.names("cache"):
        store.remove(name)
    typed = store.url.rstrip("/")  # versions before 0.9 named the index after the URL as it was typed
    for url in (_canonical_url(store), typed, f"{typed}/"):
        cached = _in_user_cache(url)
        for path in cached.parent.glob(cached.name.replace(_NAME, "*")):
            path.unlink(missing_ok=True)


def _canonical_url(store: Store) -> str:
    """An archive's location without a last slash, "file://" or symbolic links."""
    return store.url.rstrip("/") if store.local is None else os.path.realpath(store.local)


def _in_user_cache(url: str) -> Path:
    home = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache")
    name = hashlib.sha256(url.encode()).hexdigest()[:16]
    return home / "agendaparse" / f"{name}-{_NAME}"


def _is_writable(path: Path) -> bool:
    """Whether a file can be made or changed, with a journal beside it."""
    folder = next(filter(os.path.exists, path.absolute().parents))
    return folder.is_dir() and os.access(folder, os.W_OK | os.X_OK) and (not path.exists() or os.access(path, os.W_OK))


def is_damage(error: sqlite3.DatabaseError) -> bool:
    """Whether an error comes from the content of the file, and not from a lock or a full disk."""
    names = ("SQLITE_CORRUPT", "SQLITE_NOTADB", "SQLITE_ERROR")  # the last is for a missing table or FTS5 header
    return getattr(error, "sqlite_errorname", "").startswith(names)


def open_index(path: Path) -> sqlite3.Connection:
    """Open the index, or make an empty one if it is missing or damaged. Those of earlier versions are deleted."""
    if not _is_writable(path):
        return _connect("")  # a temporary database, which lasts until it is closed
    path.parent.mkdir(parents=True, exist_ok=True)
    for version in range(_VERSION):
        for earlier in path.parent.glob(path.name.replace(_NAME, f"search-{version}[-.]*sqlite*")):
            with suppress(OSError):  # it may be in use
                earlier.unlink()
    try:
        return _connect(path)
    except sqlite3.DatabaseError:
        remove_index(path)
    try:
        return _connect(path)
    except sqlite3.OperationalError as error:
        raise SourceError.for_writing(path, error) from error


def _connect(path: Path | str) -> sqlite3.Connection:
    db = sqlite3.connect(path, timeout=300, isolation_level=None, check_same_thread=False)  # closed by any thread
    try:
        db.execute("pragma synchronous = normal")
        with transaction(db):
            if not db.execute("pragma user_version").fetchone()[0]:
                make_tables(db)
    except sqlite3.DatabaseError:
        db.close()
        raise
    return db


def drop_tables(db: sqlite3.Connection) -> None:
    """Delete the tables."""
    for table in re.findall(r"create (?:virtual )?table (\w+)", _SCHEMA):
        db.execute(f"drop table {table}")


def make_tables(db: sqlite3.Connection) -> None:
    """Create the empty tables."""
    for statement in _SCHEMA.strip().split(";\n"):
        db.execute(statement)


def remove_index(path: Path) -> None:
    """Delete an index with its journal."""
    for ending in ("", "-journal", "-wal", "-shm"):
        path.with_name(path.name + ending).unlink(missing_ok=True)


@contextmanager
def transaction(db: sqlite3.Connection) -> Iterator[None]:
    """Run a block as one write transaction."""
    db.execute("begin immediate")
    with db:  # commits, or rolls back after an error
        yield


@contextmanager
def read_transaction(db: sqlite3.Connection) -> Iterator[None]:
    """Run a block in which other connections can read, but cannot change what it has read."""
    db.execute("begin deferred")
    with db:
        yield
