"""Search works with a damaged or read-only index."""

import os
import sqlite3
from contextlib import closing

import pytest

from agendaparse.archive.query.search.tokens import STEMMER_VERSION
from tests.archive.papers import archive_of, minutes


@pytest.fixture
def archive(tmp_path):
    with archive_of(tmp_path / "archive", {"a.md": minutes(("Quay", "RESOLVED that the quay be let."))}) as opened:
        yield opened


def test_an_index_with_damaged_pages_is_rebuilt(archive):
    (expected,) = archive.search("quay")
    archive.close()
    (index,) = archive.store.local.glob("cache/*.sqlite")
    index.write_bytes(index.read_bytes()[:8192].ljust(index.stat().st_size, b"\0"))
    assert archive.search("quay") == [expected]


@pytest.mark.parametrize(("read_only", "indexes"), [(("cache",), ["agendaparse"]), (("cache", "home"), [])])
def test_a_read_only_cache_is_no_error(archive, tmp_path, monkeypatch, read_only, indexes):
    (tmp_path / "archive/cache").mkdir(exist_ok=True)
    (tmp_path / "home").mkdir()
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "home"))
    monkeypatch.setattr(os, "access", lambda path, _: not str(path).endswith(read_only))  # root can write anywhere
    assert len(archive.search("quay")) == 1
    assert [path.parent.name for path in tmp_path.rglob("*.sqlite")] == indexes


@pytest.mark.parametrize("is_read_only", [False, True])
def test_an_index_with_earlier_tokens_is_renewed(archive, tmp_path, monkeypatch, is_read_only):
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "home"))
    archive.search("quay")
    archive.close()
    (index,) = archive.store.local.glob("cache/*.sqlite")
    with closing(sqlite3.connect(index)) as db, db:
        db.execute("insert into words (words) values ('delete-all')")
    earlier = index.rename(index.with_name(f"search-8-{STEMMER_VERSION}.sqlite"))
    if is_read_only:
        monkeypatch.setattr(os, "access", lambda path, _: not str(path).endswith("archive"))
    assert len(archive.search("quay")) == 1
    assert earlier.exists() == is_read_only
