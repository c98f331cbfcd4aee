"""The store, manifests, links and migrations."""

import datetime as dt
import io
import pickle
import struct
import zlib
from contextlib import suppress

import pyarrow as pa
import pytest

from agendaparse import models
from agendaparse.archive.linking.links import update_links
from agendaparse.archive.lost_manifests import restore_manifests
from agendaparse.archive.storage.arrow_tables import to_arrow
from agendaparse.archive.storage.compression import compress, decompress, has_checksum
from agendaparse.archive.storage.folder import json_name, open_store
from agendaparse.archive.storage.manifest import Manifest, load_catalogue, new_chunk
from agendaparse.archive.storage.migrations import upgrade
from agendaparse.archive.writing.writer import commit_tables, read_part, write_chunk
from agendaparse.errors import SourceError, UsageError
from agendaparse.tabular.definitions.schema import TABLES
from agendaparse.tabular.rows import rows_of
from agendaparse.utils import atomic

pytestmark = pytest.mark.extended


@pytest.fixture(params=["local", "elsewhere"])
def store(request, tmp_path):
    if request.param == "local":
        return open_store(tmp_path / "archive", create=True)
    return open_store(f"memory://{tmp_path.name}-{request.node.name}", create=True)


@pytest.mark.parametrize("name", ["a/old.json", "a/new.json"])
def test_writes_are_atomic_if_they_are_interrupted(store, monkeypatch, name):
    store.write("a/old.json", b"old")
    pipe_file = store.filesystem.pipe_file

    class InterruptedFile(io.FileIO):
        def write(self, data):
            super().write(data[:4])
            raise KeyboardInterrupt

    def interrupted_upload(path, data):
        pipe_file(path, data[:4])
        raise KeyboardInterrupt

    monkeypatch.setattr(atomic, "open", InterruptedFile, raising=False)
    monkeypatch.setattr(store.filesystem, "pipe_file", interrupted_upload)
    with pytest.raises(KeyboardInterrupt):
        store.write(name, b"new content")
    assert {found: store.read(found) for found in store.names("a")} == {"a/old.json": b"old"}


def test_files_are_replaced_and_removed_and_temporary_files_are_not_listed(store):
    store.write("a/b/one.json", b"1")
    store.write("a/two.json", b"2", flush=True)
    store.write("a/b/one.json", b"3")
    store.filesystem.pipe_file(store.path("a/.draft-three.json-1-0a1b2c3d"), b"")
    assert list(store.names("a")) == ["a/b/one.json", "a/two.json"]
    assert store.read("a/b/one.json") == b"3"
    assert store.drafts() == ["a/.draft-three.json-1-0a1b2c3d"]
    store.remove("a/b/one.json")
    store.remove("a/b/one.json")
    assert not store.exists("a/b/one.json")
    assert list(store.names("nowhere")) == []


def test_a_store_can_be_sent_to_another_process(store):
    store.write("x", b"1")
    assert pickle.loads(pickle.dumps(store)).read("x") == b"1"


def test_compressed_json_round_trips(store):
    text = '{"a": "ö"}' * 1000
    assert decompress(compress(text)).decode() == text


def with_crc_frame(text):
    """What versions 0.18 to 0.23 stored."""
    data = pa.compress(text.encode(), codec="zstd", asbytes=True)
    return data + struct.pack("<III", 0x184D2A50, 4, zlib.crc32(data))


@pytest.mark.parametrize("write", [compress, with_crc_frame])
def test_no_changed_bit_changes_compressed_json_unnoticed(write):
    data = write('{"pounds": 900}')
    assert decompress(data) == b'{"pounds": 900}'
    assert has_checksum(data)
    assert pa.CompressedInputStream(pa.BufferReader(data), "zstd").read() == b'{"pounds": 900}'  # as before 0.18
    for bit in range(8 * len(data)):
        changed = (int.from_bytes(data) ^ 1 << bit).to_bytes(len(data))
        with suppress(OSError, ValueError):
            assert decompress(changed) == b'{"pounds": 900}'


def test_json_from_before_checksums_is_read():
    data = pa.compress(b"{}", codec="zstd", asbytes=True)
    assert decompress(data) == b"{}"
    assert not has_checksum(data)


@pytest.mark.parametrize("length", [0, 3, 9, -1])
def test_truncated_json_is_damaged(length):
    with pytest.raises(ValueError, match="ended"):
        decompress(compress('{"pounds": 900}')[:length])


def test_opening_a_missing_archive_is_an_error(tmp_path):
    with pytest.raises(SourceError, match="no archive"):
        open_store(tmp_path)


def test_a_later_schema_is_refused(tmp_path):
    store = open_store(tmp_path / "archive", create=True)
    store.write("archive.json", b'{"format": "agendaparse-archive", "schema_version": 99}')
    with pytest.raises(SourceError, match="later version"):
        open_store(tmp_path / "archive")


def test_an_unknown_filesystem_is_reported(tmp_path):
    with pytest.raises(UsageError, match="cannot be opened"):
        open_store("nosuch://bucket/archive", create=True)


def test_the_catalogue_has_only_committed_current_chunks(store):
    Manifest("c1", {"files": 2}).commit(store)
    Manifest("c2", {"files": 3, "links": 1}, replaces=("c1",)).commit(store)
    catalogue = load_catalogue(store)
    assert list(catalogue.chunks) == ["c2"]
    assert catalogue.replaced == {"c1"}
    assert catalogue.rows("files") == 3
    assert catalogue.chunks_with("links") == ["c2"]
    assert catalogue.chunks_with("votes") == []


def test_a_manifest_is_restored_on_any_filesystem(store):
    chunk = new_chunk()
    write_chunk(store, chunk, [{"id": "a", "status": "failed"}])
    name = f"manifests/{chunk}.json"
    written = store.read(name)
    store.remove(name)
    assert restore_manifests(store, may_guess=False) == [chunk]
    assert store.read(name) == written


def test_names_of_chunks_sort_by_time():
    made = [new_chunk() for _ in range(20)]
    assert made == sorted(made)
    assert len(set(made)) == 20


def pack(name, *, published=None, supplement=False, minutes=False, items=1, date=dt.date(2031, 4, 1)):
    meeting = models.Meeting(
        council="Elmbury Town Council", committee="Planning", date=date, published=published, supplement=supplement
    )
    record = models.Minutes(council="Elmbury Town Council", committee="PLANNING", date=dt.date(2031, 4, 1))
    return models.AgendaPack(
        source=models.Source(name=name, sha256=name.encode().hex().ljust(64, "0")),
        meeting=meeting,
        agenda=tuple(models.AgendaItem(title="Item") for _ in range(items)),
        minutes=(record,) if minutes else (),
    )


def write_packs(store, *packs, replaces=()):
    rows = []
    for one in packs:
        sha = one.source.sha256
        store.write(json_name(sha, "1"), compress(one.to_json()))
        rows.append({"id": sha[:32], "pack": sha, "source": sha, "status": "parsed", "json": json_name(sha, "1")})
    chunk = new_chunk()
    assert write_chunk(store, chunk, rows, replaces) == []
    return chunk


def links_of(store):
    catalogue = load_catalogue(store)
    chunks = [chunk for chunk, manifest in catalogue.chunks.items() if "links" in manifest.tables]
    rows = [row for chunk in chunks for row in read_part(store, "links", chunk).to_pylist()]
    return sorted((bytes.fromhex(row["pack"]).strip(b"\0").decode(), row["kind"],
                   bytes.fromhex(row["to_pack"]).strip(b"\0").decode()) for row in rows)  # fmt: skip


def test_documents_of_one_meeting_are_linked(store):
    published = dt.date(2031, 3, 20)
    write_packs(store, pack("first", published=published), pack("second", published=published + dt.timedelta(3)))
    write_packs(store, pack("extra", supplement=True), pack("report", items=0), pack("other", date=dt.date(2031, 5, 1)))
    write_packs(store, pack("later", date=dt.date(2031, 6, 1), minutes=True))
    assert update_links(store) == 3
    expected = [
        ("extra", "supplement", "first"),
        ("later", "minutes", "first"),
        ("second", "republished", "first"),
    ]
    assert links_of(store) == expected
    chunks = load_catalogue(store).chunks
    assert update_links(store) == 3
    assert load_catalogue(store).chunks == chunks  # nothing new, nothing written


def test_stale_links_are_replaced(store):
    published = dt.date(2031, 3, 20)
    write_packs(store, pack("first", published=published), pack("third", published=published + dt.timedelta(6)))
    update_links(store)
    write_packs(store, pack("second", published=published + dt.timedelta(3)))
    update_links(store)
    assert links_of(store) == [("second", "republished", "first"), ("third", "republished", "second")]


def test_other_rows_of_a_replaced_chunk_are_carried_over(store):
    old = write_packs(store, pack("one"), pack("two"))
    write_packs(store, pack("one", items=3), replaces=[old])
    catalogue = load_catalogue(store)
    assert len(catalogue.chunks) == 1
    (chunk,) = catalogue.chunks
    assert read_part(store, "agenda_items", chunk).num_rows == 4
    assert read_part(store, "files", chunk).num_rows == 2


def test_an_older_part_is_read_with_the_current_columns(monkeypatch):
    schema = pa.schema([("id", pa.string()), ("pack", pa.string()), ("headline", pa.string())],
                       metadata={"schema_version": "0"})  # fmt: skip
    old = pa.table({"id": ["a"], "pack": ["b"], "headline": ["Budget"]}, schema=schema)

    def rename(table):
        return table.rename_columns(["id", "pack", "title"])

    monkeypatch.setattr("agendaparse.archive.storage.migrations.STEPS", {0: {"agenda_items": rename}})
    new = upgrade("agenda_items", old)
    assert new.schema.equals(TABLES["agenda_items"].schema)
    assert new.to_pylist()[0] | {"id": "a", "title": "Budget", "number": None} == new.to_pylist()[0]


def test_current_parts_are_not_migrated():
    for name, table in ((name, to_arrow(name, rows)) for name, rows in rows_of(pack("one")).items() if rows):
        assert upgrade(name, table).equals(table)


def test_no_part_is_written_for_a_table_without_rows(store):
    commit_tables(store, "c1", {"files": [], "links": [to_arrow("links", [])]})
    assert load_catalogue(store).chunks["c1"].tables == {}
    assert list(store.names("tables")) == []


@pytest.mark.parametrize("name", TABLES)
def test_a_part_is_read_back_with_its_own_schema(store, name):
    store.write_table("tables/part.parquet", to_arrow(name, [{"id": "a"}]))
    assert store.read_table("tables/part.parquet").schema.equals(TABLES[name].schema, check_metadata=True)


def test_a_null_gets_its_default_in_a_part_that_has_the_current_schema():
    part = upgrade("resolutions", to_arrow("resolutions", [{"id": "a"}]))
    assert part.select(["warning_codes", "basis"]).to_pylist() == [{"warning_codes": "", "basis": "cue"}]
