"""An archive in a bucket, on a local mock of S3."""

import logging
import os
from collections.abc import Iterator
from hashlib import sha256
from pathlib import Path

import pytest

import agendaparse
from agendaparse.archive.inputs.sources import digest, find
from agendaparse.archive.storage.folder import open_store
from agendaparse.batch.engines import Local
from agendaparse.batch.progress import Progress
from tests.archive import small
from tests.archive.linking.editions import add
from tests.batch.stand_ins import run_batch
from tests.batch.withdrawn_paper import DRAFT, SECRET, WITHDRAWN, folders_with_secret, hits

pytestmark = pytest.mark.extended

QUICK = "tests.batch.parsers:quick"
KEPT_WITHOUT_CREDENTIALS = ("AWS_ENDPOINT_URL", "AWS_DEFAULT_REGION", "AWS_EC2_METADATA_DISABLED")


@pytest.fixture(scope="module")
def bucket() -> Iterator[str]:
    """The URL of a bucket on the mock server. No other server is contacted."""
    s3fs = pytest.importorskip("s3fs", reason="needs agendaparse[s3]")
    moto = pytest.importorskip("moto.server", reason="needs moto's S3 server")
    logging.getLogger("werkzeug").setLevel(logging.ERROR)
    server = moto.ThreadedMotoServer(ip_address="127.0.0.1", port=0, verbose=False)
    server.start()
    host, port = server.get_host_and_port()
    with pytest.MonkeyPatch.context() as patch:
        for name, value in {
            "AWS_ENDPOINT_URL": f"http://{host}:{port}", "AWS_ACCESS_KEY_ID": "none", "AWS_SECRET_ACCESS_KEY": "none",
            "AWS_DEFAULT_REGION": "us-east-1", "AWS_EC2_METADATA_DISABLED": "true", "NO_PROXY": "127.0.0.1",
        }.items():  # fmt: skip
            patch.setenv(name, value)
        s3fs.S3FileSystem.clear_instance_cache()
        s3fs.S3FileSystem().mkdir("bucket")
        yield "s3://bucket"
        s3fs.S3FileSystem.clear_instance_cache()
    server.stop()


@pytest.fixture
def s3_workers(bucket: str) -> Iterator[Local]:
    """Workers whose environment has the mock server's address."""
    local = Local(1)
    yield local
    local.close()


@pytest.mark.release
def test_a_second_commit_sees_the_first(bucket: str, tmp_path: Path) -> None:
    store = open_store(f"{bucket}/{tmp_path.name}", create=True)
    small.add(store, "c1", small.packs()[-1:], failed=True)
    with agendaparse.open_archive(store.url) as reader:
        assert len(reader.tables.files) == 2
        import s3fs

        # Like another process, this store shares no cached listing with the first.
        fresh = open_store(store.url, default_block_size=1 << 20)
        assert fresh.filesystem is not store.filesystem
        assert isinstance(fresh.filesystem, s3fs.S3FileSystem)
        small.add(fresh, "c9", small.packs()[:1])
        assert "c9" in reader.refresh().catalogue.chunks


def test_runs_from_a_bucket_into_a_bucket(bucket: str, tmp_path: Path, s3_workers: Local) -> None:
    import s3fs

    files = s3fs.S3FileSystem()
    for name in ("a.pdf", "b [2].pdf"):
        files.pipe_file(f"{bucket}/packs-{tmp_path.name}/{name}", name.encode())
    options = {"engine": s3_workers, "parser": QUICK, "progress": Progress()}
    first = run_batch([f"{bucket}/packs-{tmp_path.name}/"], f"{bucket}/{tmp_path.name}", **options)
    files.pipe_file(f"{bucket}/packs-{tmp_path.name}/c.pdf", b"c")
    second = run_batch([f"{bucket}/packs-{tmp_path.name}/"], f"{bucket}/{tmp_path.name}", **options)
    assert (first.parsed, second.parsed, second.skipped, second.failed) == (2, 1, 2, {})
    with agendaparse.open_archive(f"{bucket}/{tmp_path.name}") as archive:
        assert archive.sql("select name from files order by 1").fetchall() == [("a.pdf",), ("b [2].pdf",), ("c.pdf",)]
        assert len(archive.search("pdf")) == 2


def put(bucket: str, *keys: str, content: bytes = b"") -> None:
    import s3fs

    for key in keys:
        s3fs.S3FileSystem().call_s3("put_object", Bucket=bucket.removeprefix("s3://"), Key=key, Body=content)


def test_markers_and_archives_are_skipped_and_odd_keys_are_read(bucket: str) -> None:
    put(bucket, "site/", "site/2031/")
    put(bucket, "site/archive.json", "site/a::b.pdf", "site/out/packs/a.json", content=b"[2031]")
    put(bucket, "site/out/archive.json", content=b'{"format": "agendaparse-archive"}')
    found = list(find([f"{bucket}/site/", f"{bucket}/site/a::b.pdf"]))
    assert [one.name for one in found] == ["a::b.pdf", "archive.json", "a::b.pdf"]
    assert {digest(one) for one in found} == {sha256(b"[2031]").hexdigest()}


def test_a_misspelt_bucket_is_not_created(bucket: str) -> None:
    import s3fs

    with pytest.raises(agendaparse.SourceError, match=r"bucket .* does not exist"):
        open_store("s3://misspelt/archive", create=True)
    assert s3fs.S3FileSystem().ls("", refresh=True) == ["bucket"]


def test_an_archive_is_created_only_in_an_empty_folder(bucket: str) -> None:
    put(bucket, "empty/")
    put(bucket, "full/archive.json", content=b"[2031]")
    assert open_store(f"{bucket}/empty", create=True).exists("archive.json")
    with pytest.raises(agendaparse.UsageError, match="not empty"):
        open_store(f"{bucket}/full", create=True)


def test_missing_credentials_are_an_error_with_a_remedy(bucket: str, monkeypatch: pytest.MonkeyPatch) -> None:
    for name in [name for name in os.environ if name.startswith("AWS_") and name not in KEPT_WITHOUT_CREDENTIALS]:
        monkeypatch.delenv(name)
    for name in ("AWS_CONFIG_FILE", "AWS_SHARED_CREDENTIALS_FILE", "BOTO_CONFIG"):
        monkeypatch.setenv(name, os.devnull)
    with pytest.raises(agendaparse.SourceError, match="credentials"):
        agendaparse.open_archive(f"{bucket}/archive", skip_instance_cache=True)


def test_a_paper_is_removed_from_a_bucket(bucket: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("XDG_CACHE_HOME", str(tmp_path / "local" / "cache"))
    url = f"{bucket}/{tmp_path.name}"
    add(url, {"/june.md": WITHDRAWN, "/draft.md": DRAFT})
    assert hits(url, SECRET)
    agendaparse.remove_papers(url, "june.md")
    open_store(url).filesystem.get(url, str(tmp_path / "local" / "archive"), recursive=True)
    assert not folders_with_secret(tmp_path / "local")
    assert hits(tmp_path / "local" / "archive", "frozen")
