"""`batch` rebuilds missing and damaged table files from the stored results."""

import shutil

import pytest

import agendaparse
from agendaparse.archive.storage import lock
from agendaparse.archive.storage.folder import Store, open_store
from agendaparse.archive.storage.manifest import Manifest, load_catalogue
from agendaparse.batch.progress import Progress
from agendaparse.batch.repair import broken_parts
from agendaparse.corrections import Change, Corrections
from tests.archive.linking.editions import rows_of
from tests.batch.archives import assert_same
from tests.matching.papers import agenda, minutes, report, tracker, unnamed

PAPERS = {
    "agenda.md": agenda("Pier", "Roads Action Tracker"),
    "pier.md": unnamed(report("Pier", "it be let")),
    "tracker.md": tracker("Roads"),
    "draft.md": minutes({"Pier": "it be sold"}, top="DRAFT"),
    "minutes.md": minutes({"Pier": "it be let"}),
    "same.md": minutes({"Pier": "it be let"}),
}
extended = pytest.mark.extended


@pytest.fixture(scope="module")
def batch(engine):
    def run(archive, *sources, **options):
        return agendaparse.run_batch(sources, archive, engine=engine, ocr=False, progress=Progress(), **options)

    return run


@pytest.fixture(scope="module")
def papers(tmp_path_factory):
    folder = tmp_path_factory.mktemp("papers")
    for name, text in PAPERS.items():
        (folder / name).write_text(text, "utf8")
    return folder


@pytest.fixture(scope="module")
def intact(batch, papers, tmp_path_factory):
    """An archive in which the report has two results, of which the corrected one is current."""
    folder = tmp_path_factory.mktemp("intact")
    batch(folder / "archive", papers)
    change = Change(action="correct", path="reports[0].author", read="Director of Place", value="Clerk")
    saved = Corrections(sha256=agendaparse.parse(papers / "pier.md").source.sha256, changes=[change])
    (folder / "saved.json").write_text(saved.model_dump_json(), "utf8")
    batch(folder / "archive", papers, corrections=folder / "saved.json")
    return folder / "archive"


@pytest.fixture
def archive(intact, tmp_path, monkeypatch):
    monkeypatch.setattr(lock, "_TAKEOVER_SECONDS", 0)
    return shutil.copytree(intact, tmp_path / "archive")


@pytest.fixture
def without_records(archive):
    """Delete the recovery records, which an archive from before 0.18 lacks."""
    shutil.rmtree(archive / "recovery")


def part(archive, table):
    return archive / load_catalogue(open_store(archive)).parts(table)[0]


@pytest.mark.parametrize(
    "table", ["reports", *(pytest.param(name, marks=extended) for name in ("copies", "items", "links", "persons"))]
)
def test_a_damaged_part_is_rebuilt_without_the_sources(batch, archive, intact, table):
    damaged = part(archive, table)
    damaged.write_bytes(b"PAR1")
    assert batch(archive).repaired == (f"tables/{table}/{damaged.name}",)
    assert_same(archive, intact)
    assert rows_of(archive, "select id, added from files") == rows_of(intact, "select id, added from files")


@pytest.mark.usefixtures("without_records")
def test_the_inputs_show_where_the_papers_were(batch, archive, intact, papers):
    shutil.rmtree(archive / "tables")
    assert batch(archive, papers).parsed == 0
    assert_same(archive, intact)


@extended
@pytest.mark.usefixtures("without_records")
def test_a_replaced_chunk_shows_where_the_papers_were(batch, archive, intact):
    part(archive, "files").unlink()
    batch(archive)
    query = "select source, added, version, meeting from files where status = 'parsed'"
    assert rows_of(archive, query) == rows_of(intact, query)


@extended
@pytest.mark.usefixtures("without_records")
def test_the_results_alone_give_the_papers_and_their_corrections(batch, archive):
    shutil.rmtree(archive / "tables")
    batch(archive)
    assert rows_of(archive, "select author from reports") == ["Clerk"]
    assert rows_of(archive, "select file, text from decisions") == [("minutes.md", "that it be let.")]


@extended
def test_the_council_that_the_user_named_is_kept(batch, papers, tmp_path):
    batch(tmp_path, papers / "pier.md", council="Orle Town Council")
    shutil.rmtree(tmp_path / "tables/files")
    shutil.rmtree(tmp_path / "recovery")
    batch(tmp_path)
    assert rows_of(tmp_path, "select council from reports") == ["Orle Town Council"]


@extended
@pytest.mark.usefixtures("without_records")
def test_a_removed_paper_does_not_come_back_with_its_result(batch, archive, intact):
    agendaparse.remove_papers(archive, "pier.md")
    shutil.copytree(intact / "packs", archive / "packs", dirs_exist_ok=True)
    part(archive, "files").unlink()
    batch(archive)
    assert rows_of(archive, "select name from files") == ["agenda.md", "draft.md", "minutes.md", "tracker.md"]


@extended
def test_a_paper_whose_removal_was_interrupted_does_not_come_back(batch, archive):
    part(archive, "rag_rows").unlink()
    with pytest.raises(agendaparse.SourceError, match="tables/rag_rows"):
        agendaparse.remove_papers(archive, "pier.md")
    batch(archive)
    assert rows_of(archive, "select title from all_reports") == []


@extended
def test_a_run_before_the_manifests_arrive_loses_nothing(batch, archive, intact):
    shutil.rmtree(archive / "manifests")
    batch(archive)
    shutil.copytree(intact / "manifests", archive / "manifests", dirs_exist_ok=True)
    batch(archive)
    assert_same(archive, intact)


@extended
@pytest.mark.parametrize("lost", ["tables", "tables/files", "tables/reports"])
@pytest.mark.usefixtures("without_records")
def test_results_that_may_still_arrive_are_given_up_only_on_request(batch, archive, intact, papers, lost):
    shutil.rmtree(archive / lost)
    shutil.rmtree(archive / "packs")
    with pytest.raises(agendaparse.SourceError, match="cannot be rebuilt"):
        batch(archive)
    batch(archive, papers, redo=True)
    assert_same(archive, intact)


@pytest.mark.sample(every=3)
@extended
@pytest.mark.parametrize("commits", [1, 3, 4])
@pytest.mark.parametrize("lost", ["tables", "tables/reports"])
def test_a_killed_repair_is_finished_by_the_next_run(batch, archive, intact, papers, monkeypatch, lost, commits):
    done = []

    def commit_and_die(manifest, store, commit=Manifest.commit):
        done.append(commit(manifest, store))
        if len(done) == commits:
            raise KeyboardInterrupt

    shutil.rmtree(archive / lost)
    with monkeypatch.context() as patch:
        patch.setattr(Manifest, "commit", commit_and_die)
        with pytest.raises(KeyboardInterrupt):
            batch(archive, papers, chunk=2)
    batch(archive, papers)
    assert_same(archive, intact)


def test_an_unchanged_part_is_not_read_again(batch, archive, monkeypatch):
    batch(archive)
    monkeypatch.delattr(Store, "read_table")
    assert not broken_parts(load_catalogue(open_store(archive)))
