"""Whichever file an archive loses, `batch` restores it or names what is lost."""

import json
import shutil
from pathlib import Path
from random import Random

import pytest

import agendaparse
from agendaparse import SourceError, open_archive, remove_papers
from agendaparse.archive.linking.state import LinkState
from agendaparse.archive.storage import lock
from agendaparse.archive.storage.compression import has_checksum
from agendaparse.archive.storage.folder import open_store
from agendaparse.archive.storage.manifest import Manifest, delete_replaced, load_catalogue
from agendaparse.archive.writing.writer import commit_tables
from agendaparse.batch.progress import Progress
from tests.archive.linking.editions import rows_of
from tests.batch.archives import content, table
from tests.batch.withdrawn_paper import SECRET, every_file, folders_with_secret
from tests.versions.archives import STORED
from tests.versions.saved_work import unpack
from tools.releases import RELEASES

pytestmark = pytest.mark.extended

NAME = f"{SECRET}.txt"
COUNCIL = "Orle Town Council"
MINUTES = "Minutes of the Parks Committee held on 4 May 2031\n\n1. Bandstand\n\nRESOLVED that £{} be spent in May.\n"


class Notes(Progress):
    text = ""

    def note(self, text):
        self.text += text


@pytest.fixture(scope="module")
def batch(engine):
    def run(archive, *sources, **options):
        return agendaparse.run_batch(sources, archive, engine=engine, ocr=False, **{"progress": Progress()} | options)

    return run


@pytest.fixture(scope="module")
def papers(tmp_path_factory):
    return tmp_path_factory.mktemp("papers")


@pytest.fixture(scope="module")
def intact(batch, papers, tmp_path_factory):
    """Minutes that were saved over an earlier edition, and then given their council. Replaced chunks lack that."""
    folder = tmp_path_factory.mktemp("intact")
    for pounds in (900, 1950):
        (papers / NAME).write_text(MINUTES.format(pounds), "utf8")
        batch(folder, papers)
    batch(folder, papers, council=COUNCIL)
    return folder


@pytest.fixture
def archive(intact, tmp_path, monkeypatch):
    monkeypatch.setattr(lock, "_TAKEOVER_SECONDS", 0)
    return shutil.copytree(intact, tmp_path / "archive")


def facts(archive):
    """All rows, the order of the editions, and the councils that the user named. It also loads each result."""
    store = open_store(archive)
    history = [(row["added"], store.read_pack(row["json"]).source.sha256) for row in table(store, "files")]
    return content(archive), history, list(LinkState.load(store).councils)


def results(archive):
    """The results of the earlier edition and of the current one."""
    return [archive / row["json"] for row in sorted(table(open_store(archive), "files"), key=lambda row: row["added"])]


def manifest(archive, table="files"):
    return archive / "manifests" / f"{load_catalogue(open_store(archive)).chunks_with(table)[0]}.json"


def truncate(path):
    path.write_bytes(path.read_bytes()[:20])


def rename_a_table(path):
    path.write_bytes(path.read_bytes().replace(b'"files"', b'"fhles"').replace(b'"items"', b'"itemr"'))


def forget_a_replaced_chunk(path):
    stored = json.loads(path.read_text())
    path.write_text(json.dumps(stored | {"replaces": stored["replaces"][1:]}))


def rename_the_chunk(path):
    path.write_text(path.read_text().replace(path.stem, f"b{path.stem[1:]}"))


@pytest.mark.release
def test_each_file_in_turn_is_deleted_or_truncated(batch, archive, papers, tmp_path):
    delete_replaced(open_store(archive), load_catalogue(open_store(archive)))
    expected = facts(archive)
    earlier, current = results(archive)
    random = Random(0)
    for number, (path, data) in enumerate(sorted(every_file(archive).items())):
        name = path.relative_to(archive).as_posix()
        for sources, is_deleted in zip(([papers], []), random.sample([True, False], 2), strict=True):
            copy = shutil.copytree(archive, tmp_path / f"{number}-{is_deleted}")
            if is_deleted:
                (copy / name).unlink()
            else:
                (copy / name).write_bytes(data[: int(random.uniform(0, 0.9) * len(data))])
            if name == "archive.json" or path == earlier or (path == current and not sources):
                with pytest.raises(SourceError) as raised:
                    batch(copy, *sources)
                assert name in str(raised.value)
            else:
                assert batch(copy, *sources).parsed == (path == current), name
                assert facts(copy) == expected, name
                if name.startswith("recovery/"):
                    assert (copy / name).read_bytes() == data


def test_the_results_and_recovery_records_are_enough(batch, archive, intact):
    for folder in ("tables", "manifests", "linked", "runs"):
        shutil.rmtree(archive / folder)
    with pytest.raises(SourceError, match="manifests/"):
        open_archive(archive)
    batch(archive)
    assert facts(archive) == facts(intact)


@pytest.mark.parametrize(
    ("damage", "table", "has_records"),
    [
        (Path.unlink, "items", True),
        (Path.unlink, "files", False),
        (truncate, "files", False),
        (truncate, "items", False),
        (rename_a_table, "files", True),
        (rename_a_table, "items", True),
        (forget_a_replaced_chunk, "files", True),
        (rename_the_chunk, "files", False),
    ],
)
def test_a_lost_manifest_is_reported_until_it_is_restored(batch, archive, intact, damage, table, has_records):
    lost = manifest(archive, table)
    damage(lost)
    if not has_records:
        shutil.rmtree(archive / "recovery")
    for use in (open_archive, lambda folder: remove_papers(folder, NAME, dry_run=True)):
        with pytest.raises(SourceError, match=lost.name) as raised:
            use(archive)
        assert "the same --out" in raised.value.remedy
    assert batch(archive).repaired == (f"manifests/{lost.name}",)
    assert facts(archive) == facts(intact)


def test_an_altered_manifest_without_a_record_fails_the_check_and_loses_no_paper(batch, archive, intact):
    rename_a_table(manifest(archive))
    shutil.rmtree(archive / "recovery")
    with pytest.raises(SourceError, match="fhles"):
        agendaparse.check(archive)
    batch(archive)
    assert facts(archive) == facts(intact)


def test_a_damaged_record_does_not_condemn_its_manifest(archive, intact):
    truncate(archive / "recovery" / f"{manifest(archive).name}.zst")
    assert rows_of(archive, "select id from files") == rows_of(intact, "select id from files")


@pytest.mark.parametrize(
    "lost",
    [
        ("manifests", "recovery"),
        ("manifests", "recovery", "tables", "packs"),
        ("archive.json",),
        ("archive.json", "manifests", "recovery", "tables"),
        ("archive.json", "manifests", "recovery", "packs"),
        ("archive.json", "manifests", "tables", "packs"),
    ],
    ids=" ".join,
)
def test_check_fails_on_an_incomplete_copy(intact, tmp_path, lost):
    copy = shutil.copytree(intact, tmp_path / "copy", ignore=lambda folder, _: lost if Path(folder) == intact else ())
    with pytest.raises(SourceError):
        agendaparse.check(copy)


def test_check_reads_a_folder_with_another_programs_archive_json(tmp_path):
    (tmp_path / "archive.json").write_text("[2031]")
    (tmp_path / "packs/25").mkdir(parents=True)
    (tmp_path / "packs/25/may.txt").write_text(MINUTES.format(70), "utf8")
    assert [Path(paper.source).name for paper in agendaparse.check(tmp_path).papers] == ["may.txt"]


def test_the_companion_files_of_macos_are_ignored(batch, archive, intact):
    (archive / "corrections").mkdir(exist_ok=True)
    for path in [*every_file(archive), archive / "corrections" / f"{'a' * 64}.json"]:
        path.with_name(f"._{path.name}").write_bytes(b"\0\5\26\7Mac OS X")
    assert len(agendaparse.check(archive).papers) == 2
    assert not batch(archive).repaired
    assert facts(archive) == facts(intact)


def test_a_manifest_that_is_lost_with_its_parts_is_reported(archive):
    lost = manifest(archive)
    delete_replaced(open_store(archive), load_catalogue(open_store(archive)))
    lost.unlink()
    shutil.rmtree(archive / "tables")
    with pytest.raises(SourceError, match=lost.name):
        open_archive(archive)


def test_the_loss_of_every_manifest_part_and_record_is_reported(archive):
    for folder in ("tables", "manifests", "recovery"):
        shutil.rmtree(archive / folder)
    with pytest.raises(SourceError, match="manifests/"):
        open_archive(archive)


def test_the_lost_manifest_of_an_empty_chunk_brings_no_rows_back(archive):
    commit_tables(open_store(archive), "empty", {}, [manifest(archive).stem])
    (archive / "manifests/empty.json").unlink()
    with pytest.raises(SourceError, match="manifests/empty"):
        open_archive(archive)


def test_a_chunk_that_may_still_arrive_is_replaced_only_on_request(batch, archive):
    for folder in ("tables", "manifests", "recovery"):
        shutil.rmtree(archive / folder)
    with pytest.raises(SourceError, match="manifests/"):
        batch(archive)
    batch(archive, redo=True, progress=(notes := Notes()))
    assert rows_of(archive, "select status from files") == ["parsed", "parsed"]
    assert "--council" in notes.text


@pytest.fixture
def two_chunks(batch, tmp_path):
    """A synced archive with a chunk for each of two papers. One run would merge them."""
    for month in ("May", "June"):
        (tmp_path / f"{month}.txt").write_text(MINUTES.format(70).replace("May", month), "utf8")
        batch(tmp_path / month, tmp_path / f"{month}.txt")
    return shutil.copytree(tmp_path / "May", tmp_path / "June", dirs_exist_ok=True)


def test_a_chunk_that_cannot_be_restored_is_still_reported_after_a_run(batch, two_chunks):
    last = max(load_catalogue(open_store(two_chunks)).chunks_with("files"))
    (two_chunks / f"recovery/{last}.json.zst").unlink()  # as if an earlier release had written it
    for folder in ("tables", "manifests"):
        shutil.rmtree(two_chunks / folder)
    for _ in range(2):
        with pytest.raises(SourceError, match=last):
            batch(two_chunks)
    batch(two_chunks, redo=True)
    assert rows_of(two_chunks, "select status from files") == ["parsed", "parsed"]


def test_a_run_that_is_killed_while_it_restores_every_manifest_loses_nothing(batch, two_chunks, monkeypatch):
    for folder in ("tables", "manifests", "linked"):
        shutil.rmtree(two_chunks / folder)
    commit = Manifest.commit

    def commit_and_die(manifest, store):
        commit(manifest, store)
        raise RuntimeError("killed")

    with monkeypatch.context() as patch:
        patch.setattr(Manifest, "commit", commit_and_die)
        with pytest.raises(RuntimeError, match="killed"):
            batch(two_chunks)
    batch(two_chunks)
    assert rows_of(two_chunks, "select name from files") == ["June.txt", "May.txt"]


def test_a_users_file_among_the_manifests_is_kept(batch, archive):
    (archive / "manifests/notes.json").write_text("[]")
    with pytest.raises(SourceError, match="manifests/notes"):
        batch(archive)
    assert (archive / "manifests/notes.json").exists()


@pytest.mark.parametrize("damage", [Path.unlink, truncate])
def test_check_names_the_paper_of_a_lost_result(archive, damage):
    damage(result := results(archive)[1])
    with open_archive(archive) as opened, pytest.raises(SourceError, match=f"{result.name}.*{NAME}") as raised:
        opened.check()
    assert "run batch" in raised.value.remedy


def test_a_lost_result_fails_one_run_and_is_remembered(batch, archive, intact, papers):
    truncate(results(archive)[1])
    with pytest.raises(SourceError, match=NAME):
        batch(archive)
    batch(archive, progress=(notes := Notes()))
    assert NAME in notes.text
    with open_archive(archive) as opened:
        assert sum("stored result" in (paper.error or "") for paper in opened.check().papers) == 1
    assert batch(archive, papers).parsed == 1
    assert facts(archive) == facts(intact)
    assert not list(archive.rglob("*.lost"))


def test_a_paper_that_was_given_up_gets_its_history_back_with_its_file(batch, archive, intact, papers):
    results(archive)[1].unlink()
    shutil.rmtree(archive / "tables")
    batch(archive, redo=True)
    assert rows_of(archive, "select status from files") == ["failed", "parsed"]
    batch(archive, papers)
    assert facts(archive) == facts(intact)


def test_a_record_that_outlives_a_removal_is_deleted_and_brings_nothing_back(batch, archive, intact):
    remove_papers(archive, NAME)
    assert not folders_with_secret(archive)
    for path in archive.glob("manifests/*"):  # later runs forget what was replaced
        commit_tables(open_store(archive), f"after-{path.stem}", {}, [path.stem])
    delete_replaced(open_store(archive), load_catalogue(open_store(archive)))
    shutil.copytree(intact / "recovery", archive / "recovery", dirs_exist_ok=True)  # as an earlier release leaves them
    assert not batch(archive).repaired
    assert not folders_with_secret(archive)


def test_a_record_that_outlives_a_removal_is_not_restored_with_the_manifests(batch, archive, intact, tmp_path):
    other = tmp_path / "june.txt"
    other.write_text(MINUTES.format(70).replace("May", "June"), "utf8")
    batch(archive, other)
    remove_papers(archive, NAME)
    expected = facts(archive)
    for folder in ("manifests", "recovery"):
        shutil.rmtree(archive / folder)
    shutil.copytree(intact / "recovery", archive / "recovery")  # as an earlier release leaves it
    batch(archive)
    assert facts(archive) == expected
    assert not folders_with_secret(archive)


@pytest.mark.parametrize(("release", "removed"), [(RELEASES[0], None), ("748e2101", "pack.pdf")])
def test_an_older_archive_is_protected_without_parsing(batch, tmp_path, release, removed):
    unpack(STORED / f"{release}.tar.xz", tmp_path)
    archive = tmp_path / "archive"
    (archive / "runs").mkdir(exist_ok=True)
    (archive / "runs/29990101T000000000000-000000").touch()  # so that unpacking does not count as a change
    if removed:
        remove_papers(archive, removed)
    assert not batch(archive).repaired
    assert {has_checksum(path.read_bytes()) for path in archive.glob("packs/*/*")} == {True}
    query = "select source, json, size, modified, council from files"
    before = rows_of(archive, query)
    shutil.rmtree(archive / "tables")
    batch(archive)
    assert rows_of(archive, query) == before
