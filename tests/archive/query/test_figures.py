"""Figures are found by their words, in a pack or an archive, and are a view."""

import datetime as dt

import pytest

import agendaparse
from agendaparse.archive.linking.links import update_links
from agendaparse.archive.query.search.index_file import remove_indexes
from agendaparse.archive.query.views.figures import StoredPapers
from agendaparse.archive.storage.migrations import upgrade
from agendaparse.archive.writing.writer import write_chunk
from tests.archive.papers import archive_of, minutes

MINUTES = """# {council} Borough Council

Minutes of the Cabinet held on {day} February 2031

## 1. Budget

A rise of £10.00 in the Band D tax was proposed. The Band D tax for 2030/31 was £290.00. Dues rise by 3%.

| Item | 2030/31 £000 | 2031/32 £000 |
| --- | --- | --- |
| Net budget | 21,250 | 22,310 |
| Grants | 4,480 | 4,505 |

RESOLVED that the Band D tax for 2031/32 be £{tax}.

The bottom line is £22.31m.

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


def test_a_query_reads_no_stored_result_once_the_figures_are_indexed(archive, monkeypatch):
    found = archive.figures("band d")
    monkeypatch.delattr(StoredPapers, "load_alone")
    assert agendaparse.open_archive(archive.store.url).figures("band d") == found


@pytest.mark.parametrize(
    ("words", "year", "unit"), [("band d", "2031/32", "£"), ("dues", None, "%"), ("bid", None, "£")]
)
def test_an_archive_gives_the_same_records_as_a_pack(archive, words, year, unit):
    pack = agendaparse.parse(PAPERS["harnwell.md"].encode(), name="harnwell.md")
    found = archive.figures(words, year=year, unit=unit, council="Harnwell")
    assert found
    assert found == pack.figures(words, year=year, unit=unit)


def test_an_archive_finds_an_amount_where_it_has_its_year(archive):
    found = archive.figures("bottom line", year="2031/32", council="Harnwell")
    assert [figure.text for figure in found] == ["22,310", "£22.31m"]


def test_a_page_does_not_repeat_a_word_that_only_an_exempt_figure_has(archive):
    assert "bid" not in archive.figures("bid OR grants").to_html().partition("</title>")[0]


def test_exempt_words_do_not_find_a_public_printing_of_their_sum(tmp_path):
    text = minutes(("Budget", "Sundries are £751,200 in 2031/32."), ("Pier (Exempt)", "Oakleigh bid £751,200."))
    for source in (archive_of(tmp_path, {"a.md": text}), agendaparse.parse_text(text)):
        assert [figure.exempt for figure in source.figures("oakleigh", year="2031/32")] == [True]


def test_a_search_does_not_index_figures(tmp_path, monkeypatch):
    archive = archive_of(tmp_path, {"a.md": minutes(("Pier", "Mooring dues are £7."))})
    monkeypatch.delattr(StoredPapers, "load_alone")
    assert archive.search("dues")


def test_a_removed_paper_leaves_no_word_in_the_index(tmp_path):
    papers = tmp_path / "papers"
    papers.mkdir()
    (papers / "a.md").write_text(minutes(("Pier (Exempt)", "Oakleigh bid £750,000.")), "utf-8")
    (papers / "b.md").write_text(minutes(("Pier", "Mooring dues are £8."), date="9 July 2030"), "utf-8")
    folder = tmp_path / "archive"

    def is_in_cache():
        return any(b"oakleigh" in path.read_bytes().lower() for path in folder.glob("cache/*"))

    agendaparse.run_batch(papers, folder, workers=1, progress=False)
    with agendaparse.open_archive(folder) as archive:
        assert archive.figures("oakleigh")
    assert is_in_cache()
    agendaparse.remove_papers(folder, "a.md")
    assert not is_in_cache()
    with agendaparse.open_archive(folder) as archive:
        assert [figure.pounds for figure in archive.figures("oakleigh OR dues")] == [8]
    assert not is_in_cache()


def test_a_report_that_was_published_again_gives_its_figures_once(tmp_path):
    report = (
        "# Quarley Borough Council\n\nReport to: Cabinet\n\nDate: 4 June 2030\n\nTitle: Harbour Dues\n\n"
        "Report of: Director of Finance\n\n## 1. Recommendation\n\n1.1 That the mooring dues be set at £310.\n\n"
        "## 2. Background\n\n2.1 The harbour has had a mild winter, and little dredging was needed.\n"
    )
    agenda = "# Quarley Borough Council\n\n# Cabinet\n\nAgenda for the meeting on 4 June 2030\n\n1. Harbour Dues"
    other = report.replace("Harbour Dues", "Lamps").replace("mooring dues", "lamp fees").replace("harbour", "town")
    archive = archive_of(tmp_path, {"pack.md": f"{agenda}\n\n{report}", "later.md": f"{report}\n{other}"})
    assert archive.tables.copies.rows("whole_file") == [{"whole_file": False}]
    assert len(archive.figures("mooring dues")) == 1
    assert len(archive.figures("mooring dues", all_editions=True)) == 2


def test_the_index_follows_the_papers_and_can_be_deleted(tmp_path):
    archive = archive_of(tmp_path, {"a.md": minutes(("Pier", "Mooring dues are £7."))})
    assert [figure.pounds for figure in archive.figures("dues")] == [7]
    later = archive_of(tmp_path, {"b.md": minutes(("Pier", "Mooring dues are £8."), date="9 July 2030")})
    assert sorted(figure.pounds for figure in later.figures("dues")) == [7, 8]
    archive.close()
    later.close()
    remove_indexes(later.store)
    assert len(agendaparse.open_archive(later.store.url).figures("dues")) == 2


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
