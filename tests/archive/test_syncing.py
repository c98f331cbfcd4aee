"""Two machines write to copies of one archive, and a sync then gives each the other's files."""

import shutil

import pytest

import agendaparse
from agendaparse.archive.storage.arrow_tables import to_arrow
from agendaparse.archive.storage.folder import open_store
from agendaparse.archive.storage.manifest import load_catalogue
from agendaparse.archive.storage.repeats import find_repeats
from agendaparse.archive.syncing import load_without_repeats
from agendaparse.archive.writing.writer import commit_tables
from tests.archive.linking import editions
from tests.batch.samples import shared_engine
from tests.batch.stand_ins import run_batch
from tests.matching.papers import report, unnamed

pytestmark = pytest.mark.extended

MINUTES = """# Harnwell District Council

## Minutes of a meeting of the Cabinet held on 7 {month} 2030

Present: Councillors Ann Ash (Chair), Bo Elm and Cy Oak

## 1. Pier Repairs

RESOLVED: That the pier be inspected in {month}.
"""


def add(archive, folder, *months, **options):
    folder.mkdir(exist_ok=True)
    for month in months:
        (folder / f"{month}.md").write_text(MINUTES.format(month=month), "utf8")
    return run_batch(folder, archive, engine=shared_engine(), ocr=False, **options)


def counts(folder):
    with agendaparse.open_archive(folder) as archive:
        found = {name: len(table) for name, table in dict(archive.tables).items()}
        found["hits"] = len(archive.search("inspected"))
        found["statuses"] = archive.sql("select status, count(*) from files group by 1 order by 1").fetchall()
        return found


@pytest.fixture(scope="module")
def machines(tmp_path_factory):
    """Both machines add April from one path, and May from their own. Only the laptop has June."""
    root = tmp_path_factory.mktemp("machines")
    add(root / "desk", root / "shared", "March")
    shutil.copytree(root / "desk", root / "laptop")
    add(root / "desk", root / "shared", "April")
    add(root / "desk", root / "downloads", "May")
    add(root / "desk", root / "second-download", "May")
    add(root / "laptop", root / "shared", redo=True)
    add(root / "laptop", root / "mail", "May", "June")
    shutil.copytree(root / "laptop", root / "desk", dirs_exist_ok=True)
    sources = [root / name for name in ("shared", "downloads", "second-download", "mail")]
    agendaparse.run_batch(sources, root / "fresh", engine=shared_engine(), ocr=False)
    return root


@pytest.fixture
def synced(machines, tmp_path):
    return shutil.copytree(machines / "desk", tmp_path / "archive")


def test_a_reader_counts_each_row_once(machines, synced):
    assert counts(synced) == counts(machines / "fresh")
    assert counts(synced)["decisions"] == 4


def test_the_next_run_deletes_the_repeats_without_parsing(machines, synced):
    assert add(synced, machines / "shared").parsed == 0
    assert find_repeats(load_catalogue(open_store(synced))) is None
    assert counts(synced) == counts(machines / "fresh")
    tables = agendaparse.open_archive(synced).tables
    assert tables.persons.rows() == agendaparse.open_archive(machines / "fresh").tables.persons.rows()
    (may,) = tables.files.where(name="May.md", status="parsed").rows("id", "source")
    assert "mail" in may["source"]  # the later result
    assert tables.files.where(status="duplicate").rows("duplicate_of") == [{"duplicate_of": may["id"]}] * 2


def test_a_removal_leaves_the_other_papers_once(machines, synced):
    agendaparse.remove_papers(synced, str(machines / "shared/April.md"))
    assert find_repeats(load_catalogue(open_store(synced))) is None
    assert counts(synced)["decisions"] == 3


def test_a_paper_stays_if_each_machine_kept_another_copy(tmp_path):
    first = unnamed(report("Pier", "£400 be spent"))
    second = f"{first}\n"
    editions.add(tmp_path / "desk", {"/desk/a.md": first, "/desk/b.md": second})
    editions.add(tmp_path / "laptop", {"/laptop/a.md": second, "/laptop/b.md": first})
    shutil.copytree(tmp_path / "laptop", tmp_path / "desk", dirs_exist_ok=True)
    assert editions.rows_of(tmp_path / "desk", "select title from reports") == ["Pier"]


def test_a_result_outranks_a_later_failure(tmp_path):
    store = open_store(tmp_path, create=True)
    for chunk, status in (("c1", "parsed"), ("c2", "failed")):
        commit_tables(store, chunk, {"files": [to_arrow("files", [{"id": "a", "pack": "b", "status": status}])]})
    assert agendaparse.open_archive(tmp_path).tables.files.rows("status") == [{"status": "parsed"}]


def test_a_corrected_result_outranks_a_later_one(tmp_path):
    store = open_store(tmp_path, create=True)
    for chunk, version in (("c1", "0+corrected-0"), ("c2", "0")):
        file = {"id": "a", "pack": "b", "status": "parsed", "version": version}
        commit_tables(store, chunk, {"files": [to_arrow("files", [file])]})
    assert agendaparse.open_archive(tmp_path).tables.files.rows("version") == [{"version": "0+corrected-0"}]


def test_both_machines_only_linked_again(tmp_path):
    store = open_store(tmp_path, create=True)
    for chunk in ("items-2", "items-3"):
        commit_tables(store, chunk, {"items": [to_arrow("items", [{"id": "a"}])]}, replaces=["items-1"])
    assert len(agendaparse.open_archive(tmp_path).tables["items"]) == 1


def test_opening_an_archive_of_one_machine_reads_no_part(machines, monkeypatch):
    store = open_store(machines / "laptop")
    monkeypatch.delattr(type(store), "read_table")
    assert load_without_repeats(store).repeats is None
