"""Search works with an index that is damaged, read-only or shared."""

import os
import sqlite3
from contextlib import closing

import pytest

from agendaparse.archive.query.search.ranking import Search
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


@pytest.fixture
def newer(archive, tmp_path):
    """The same archive, opened after another paper was added."""
    paper = minutes(("Quay", "RESOLVED that the quay be dredged."), date="2 July 2030")
    with archive_of(tmp_path / "archive", {"b.md": paper}) as opened:
        yield opened


def test_a_search_finds_its_hits_although_an_older_reader_has_just_dropped_them(archive, newer):
    older_hits = []
    hits = newer.search("dredged", progress=lambda *_: older_hits.extend(archive.search("dredged")))
    assert (len(hits), older_hits) == (1, [])


def test_an_older_reader_gets_no_hit_that_a_newer_one_has_just_indexed(archive, newer):
    hits = archive.search("quay", kind="resolution", progress=lambda *_: newer.search("quay"))
    assert [hit.date.month for hit in hits] == [6]


@pytest.mark.parametrize("is_disturbed", [False, True])
def test_no_other_program_can_change_the_index_during_a_query(archive, newer, monkeypatch, is_disturbed):
    results = Search.results

    def meanwhile(search, limit, *, near):
        (index,) = archive.store.local.glob("cache/*.sqlite")
        with closing(sqlite3.connect(index, timeout=0)) as db:
            with pytest.raises(sqlite3.OperationalError, match="locked"), db:
                db.execute("delete from parts")
            assert db.execute("select count(*) from sqlite_schema").fetchone()[0]  # others can still read
        return results(search, limit, near=near)

    monkeypatch.setattr(Search, "results", meanwhile)
    assert len(newer.search("dredged", progress=lambda *_: is_disturbed and archive.search("quay"))) == 1
