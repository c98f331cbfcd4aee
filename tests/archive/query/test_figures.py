"""Figures are found by their words, in a pack or an archive, and are a view."""

import datetime as dt

import pytest

import agendaparse
from agendaparse.archive.linking.links import update_links
from agendaparse.archive.query.views.figures import StoredPapers
from agendaparse.archive.storage.migrations import upgrade
from agendaparse.archive.writing.writer import write_chunk
from tests.archive.papers import archive_of, minutes

MINUTES = """# {council} Borough Council

Minutes of the Cabinet held on {day} February 2031

## 1. Budget

A rise of £10.00 in the Band D tax was proposed. The Band D tax for 2030/31 was £290.00.

| Item | 2030/31 £000 | 2031/32 £000 |
| --- | --- | --- |
| Net budget | 21,250 | 22,310 |
| Grants | 4,480 | 4,505 |

RESOLVED that the Band D tax for 2031/32 be £{tax}.

## 2. Sale of the Pier (Exempt)

The best bid was £750,000.
"""
PAPERS = {
    "quarley.md": MINUTES.format(council="Quarley", day=11, tax="300.00"),
    "harnwell.md": MINUTES.format(council="Harnwell", day=18, tax="410.50"),
}


@pytest.fixture(scope="module")
def pack():
    return agendaparse.parse(PAPERS["quarley.md"].encode(), name="quarley.md")


@pytest.fixture(scope="module")
def archive(tmp_path_factory):
    copy = {"again.md": PAPERS["quarley.md"] + "\n"}
    return archive_of(tmp_path_factory.mktemp("figures"), PAPERS | copy)


@pytest.mark.parametrize(
    ("words", "year", "pounds"),
    [
        ("band d", "2031/32", [300, 10]),
        ("rise band d", None, [10]),
        ("band d -rise", "2030-31", [290]),
        ("net budgets", "2031/32", [22_310_000]),
        ("net revenue budget", "2031/32", [22_310_000]),
        ('net "revenue" budget', "2031/32", []),
        ("net revenue", None, []),
    ],
)
def test_the_candidates_come_best_first(pack, words, year, pounds):
    assert [figure.pounds for figure in pack.figures(words, year=year)] == pounds


def test_an_archive_names_the_meeting_and_file_of_each_and_counts_a_copy_once(archive):
    best = archive.figures("band d", year="2031/32")[:2]
    assert {(figure.pounds, figure.council, figure.committee, figure.date) for figure in best} == {
        (300, "Quarley Borough Council", "Cabinet", dt.date(2031, 2, 11)),
        (410.5, "Harnwell Borough Council", "Cabinet", dt.date(2031, 2, 18)),
    }
    assert "harnwell.md, line 14" in str(best)
    assert len(archive.figures("band d", year="2031/32")) == 4


@pytest.mark.parametrize(
    ("words", "filters", "pounds"),
    [
        ("band d", {"council": "Harnwell"}, [410.5, 10]),
        ("band d", {"until": "2031-02-12"}, [300, 10]),
        ("band d", {"council": "Harnwell", "kind": "resolution"}, [410.5]),
        ("band d", {"council": "Harnwell", "limit": 1}, [410.5]),
        ("grants", {"council": "Harnwell", "kind": "table"}, [4_505_000]),
    ],
)
def test_an_archive_takes_the_filters_of_a_search(archive, words, filters, pounds):
    assert [figure.pounds for figure in archive.figures(words, year="2031/32", **filters)] == pounds


def test_the_view_and_the_frames_have_the_figures_of_the_pack(pack, archive):
    listed = [(figure.pounds, figure.label, figure.year, figure.exempt) for figure in pack.figures()]
    query = "select pounds, label, year, exempt from figures where council like 'Quarley%'"
    assert archive.sql(query).fetchall() == listed
    columns = ["pounds", "label", "council", "citation"]
    assert pack.to_frame("figures")[columns].equals(pack.figures().to_frame()[columns])
    assert archive.cite(archive.tables.figures.rows()[0]).label is None


def test_pages_leave_out_exempt_figures(archive):
    assert "750,000" in archive.figures("bid").to_html(with_exempt=True)
    for page in (archive.figures("bid OR grants").to_html(), archive.tables.figures.to_html()):
        assert "4,505" in page or "4505" in page
        assert "750" not in page.partition("</style>")[2]


def test_cells_have_labels_and_years_even_if_they_were_stored_without(archive):
    cells = archive.tables.table_cells.to_arrow()
    assert cells.select(["figure_label", "year"]).to_pylist()[:2] == [
        {"figure_label": None, "year": None},
        {"figure_label": "Net budget · 2030/31 £000", "year": "2030/31"},
    ]
    assert upgrade("table_cells", cells.drop_columns(["figure_label", "year"])).equals(cells)


def test_a_limit_reads_few_papers_and_does_not_count_those_without_candidates(tmp_path, monkeypatch):
    earlier = "| Item | 2029/30 £ |\n| --- | --- |\n| Mooring dues, mooring dues | 4 |\n| Mooring dues | 5 |"
    texts = [earlier, "Mooring dues were £6 in 2029/30.", "Mooring dues were noted."]
    texts += [f"After a long debate, the mooring dues for 2031/32 were set at £{pounds}." for pounds in (7, 8, 9)]
    papers = {f"{day}.md": minutes(("Pier", text), date=f"{day} June 2030") for day, text in enumerate(texts, 1)}
    archive = archive_of(tmp_path, papers)
    loaded = []
    load = StoredPapers.load
    monkeypatch.setattr(StoredPapers, "load", lambda self, sha256: loaded.append(sha256) or load(self, sha256))
    assert [figure.year for figure in archive.figures("mooring dues", year="2031/32", limit=1)] == ["2031/32"]
    assert len(loaded) <= 2
    loaded.clear()
    assert len(archive.figures("mooring dues", year="2031/32")) == 3
    assert len(loaded) == 4


def test_the_list_of_tables_reads_no_stored_result(archive, monkeypatch):
    monkeypatch.delattr(StoredPapers, "load")
    tables = archive.tables.reopened()
    assert "uncounted" in repr(tables)
    assert "uncounted" in str(tables)


@pytest.mark.parametrize(
    ("query", "params"),
    [
        ("select count(*) from meetings where committee = $name", {"name": "Cabinet"}),
        ("select count(*) from meetings join minutes using (meeting_key)", None),
        ("show tables", None),
    ],
)
def test_sql_computes_the_view_only_to_read_it(archive, monkeypatch, query, params):
    reopened = agendaparse.open_archive(archive.store.url)
    with monkeypatch.context() as patch:
        patch.delattr(StoredPapers, "load")
        assert reopened.sql(query, params).fetchall()
    assert reopened.sql("select pounds from figures where text = $text", {"text": "£410.50"}).fetchall() == [(410.5,)]
    assert reopened.sql("select max(pounds) from figures").fetchall() == [(22_310_000,)]


def test_an_archive_finds_a_sum_whose_words_are_only_in_its_title(tmp_path):
    text = minutes(("Precept", "The Clerk gave out the papers.\n\nMembers favoured £45,000."))
    assert [figure.pounds for figure in archive_of(tmp_path, {"a.md": text}).figures("precept")] == [45_000]


def test_a_file_that_was_published_for_two_meetings_is_found_under_either(tmp_path):
    agenda = "# Elmbury District Council\n\n# Cabinet\n\nAgenda for the meeting on 4 {} 2030\n\n1. Apologies\n\n2. Pier"
    papers = {f"{month}/agenda.md": agenda.format(month) for month in ("June", "July")}
    archive = archive_of(tmp_path, papers | {"June/Item 2 Appendix.md": "# Appendix A\n\nThe buttresses cost £900."})
    (first,) = archive.figures("buttresses")
    name = "Item 2 Appendix A.md"
    twin = {"id": "twin", "pack": first.citation.pack, "name": name, "source": f"/srv/July/{name}"}
    write_chunk(archive.store, "c2", [twin | {"status": "duplicate"}])
    update_links(archive.store)
    assert [figure.date.month for figure in archive.refresh().figures("buttresses")] == [6]
    (again,) = archive.figures("buttresses", since="2030-07-01")
    assert (again.pounds, again.date.month, again.citation.file) == (900, 7, name)
