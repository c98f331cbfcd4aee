"""One archive into which papers are downloaded twice."""

import shutil

import pytest

import agendaparse
from tests.archive.linking.editions import rows_of
from tests.batch.samples import shared_engine
from tests.matching.papers import agenda, minutes, report, tracker, unnamed

pytestmark = pytest.mark.extended

PIER = unnamed(report("Pier Lease", "the pier be let for £900"))
DOCK = report("Dock Fees", "the fees be raised")
MINUTES = minutes({"Ferry": "the ferry be sold"})
FIRST = {
    "loose/pier.md": PIER, "june/dock.md": DOCK, "minutes/june.md": MINUTES, "downloads/roads.md": tracker("Roads"),
    "homes/homes.md": tracker("Homes"), "waste/waste.md": tracker("Waste", period=""),
    "ports/ports.md": tracker("Ports"), "parks/parks.md": tracker("Parks", period=""),
}  # fmt: skip
SECOND = {
    "loose/pier.md": f"{PIER}\n",
    "june/dock.md": DOCK.replace("the options.", "the options. A walrus has since cost £40."),
    "later/pack.md": f"{agenda('Minutes', 'Roads Action Tracker', day=25)}\n---\n\n{MINUTES}",
    "later/roads.md": tracker("Roads"),
    "homes/homes.md": tracker("Homes", period="Quarter 2 2030/31"),
    "waste/waste.md": tracker("Waste", "Red", period=""),
    "ports/ports.md": tracker("Ports", "Red"),
    "parks/parks superseded.md": tracker("Parks", period=""),
    "parks/parks.md": tracker("Parks", "Red", period=""),
}


@pytest.fixture(scope="module")
def out(tmp_path_factory):
    root = tmp_path_factory.mktemp("downloads")
    for papers in (FIRST, SECOND):
        for name, text in papers.items():
            path = root / "papers" / name
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(text, encoding="utf-8")
        agendaparse.run_batch([root / "papers"], root / "archive", engine=shared_engine(), ocr=False, progress=False)
    return root / "archive"


@pytest.mark.parametrize(
    ("words", "is_new"),
    [("pier", False), ("ferry", False), ("walrus", True)],
    ids=["regenerated", "reprinted", "revised"],
)
def test_a_search_of_the_last_run_has_only_what_is_new(out, words, is_new):
    with agendaparse.open_archive(out) as archive:
        assert len({hit.citation.pack for hit in archive.search(words)}) == 1
        assert bool(archive.search(words, since_run=True)) == is_new


@pytest.mark.parametrize(("words", "is_new"), [("pier", False), ("walrus", True)])
def test_the_figures_of_the_last_run_are_only_the_new_ones(out, words, is_new):
    with agendaparse.open_archive(out) as archive:
        assert len(archive.figures(words)) == 1
        assert bool(archive.figures(words, since_run=True)) == is_new


def test_a_query_of_the_last_run_has_only_what_is_new(out):
    with agendaparse.open_archive(out) as archive:
        query = "select text from recommendations union all select text from decisions"
        assert archive.sql(query, since_run=True).fetchall() == [("That the fees be raised.",)]


def test_a_paper_that_was_first_seen_elsewhere_joins_its_agenda(out):
    assert rows_of(out, "select distinct item_id from rag_rows where table_title like 'Roads%'") == [
        "elmbury district council|cabinet|2030-06-25|3"
    ]


def test_an_undated_paper_is_replaced_if_it_is_renamed_as_superseded(out):
    assert rows_of(out, "select status from rag_rows where table_title like 'Parks%' and ref = 'A1'") == ["red"]


def test_removing_a_tracker_leaves_what_may_be_another_quarter(out, tmp_path):
    copy = shutil.copytree(out, tmp_path / "archive")
    removal = agendaparse.remove_papers(copy, ["homes.md", "waste.md", "ports.md"])
    assert [file.source[-8:] for file in removal.earlier_versions] == ["ports.md"]
    assert rows_of(copy, "select name from files join rag_rows using (pack) where ref = 'A1' and json is not null") == [
        "homes.md", "parks.md", "roads.md", "waste.md",
    ]  # fmt: skip
    assert rows_of(copy, "select id from diagnostics where code = 'editions-conflict'") == []
