"""A search lists each passage once, and cites the page of its words."""

from io import BytesIO

import pikepdf
import pytest

import agendaparse
from agendaparse import models as m
from agendaparse.archive.linking.links import update_links
from agendaparse.archive.writing.writer import write_chunk
from tests.archive import papers
from tests.archive.query.text_archive import archive_of
from tests.exporters.full_text.papers import AGENDA, APPENDIX
from tests.readers.pdf.build import pdf_of, text

PAGES = [
    [
        "ELMBURY PARISH COUNCIL",
        "Minutes of the meeting held on 4 June 2030",
        "Present: Councillors Ann Ash (Chair) and Bo Elm",
        "1. APOLOGIES",
        "There were none.",
        "2. HARBOUR",
        "The Clerk spoke of the tides. She said that the dredger would come in May and that the",
    ],
    [
        "moorings would be lifted before then. The dredger is hired by the week.",
        "RESOLVED: That six buoys be replaced.",
        "3. ALLOTMENTS",
    ],
    ["Two plots are vacant.", "The tap drips."],
]


def pdf_with(*contents):
    pdf, file = pikepdf.new(), BytesIO()
    pages = [pikepdf.open(BytesIO(pdf_of(content))) for content in contents]
    pdf.pages.extend(one.pages[0] for one in pages)
    pdf.save(file)
    return agendaparse.parse(file.getvalue())


def ruled(rows, top):
    cells = ((50 + 170 * x, top - 30 * y, cell) for y, row in enumerate(rows) for x, cell in enumerate(row))
    return " ".join(f"{x} {y} 170 30 re S {text(cell, x + 5, y + 10)}" for x, y, cell in cells)


@pytest.fixture(scope="module")
def archive(tmp_path_factory):
    minutes = pdf_with(*(" ".join(text(line, 50, 700 - 30 * n) for n, line in enumerate(page)) for page in PAGES))
    first = [("Asset", "State", "Plan"), ("Weir", "Sound", "None"), ("Sluice", "Rusted at the", "Paint it and")]
    table = pdf_with(ruled(first, 130), ruled([("", "hinges", "grease it"), ("Lock", "Leaking", "Seal it")], 700))
    with archive_of(tmp_path_factory.mktemp("pages"), {"/a/minutes.pdf": minutes, "/b/assets.pdf": table}) as opened:
        yield opened


@pytest.mark.parametrize(
    ("words", "page"),
    [("tides", 1), ("moorings", 2), ("dredger hired", 2), ("harbour", 1), ("allotments", 2), ("vacant allotments", 3),
     ("rusted", 1), ("hinges", 2), ("paint", 1), ("grease", 2), ("leaking", 2)],
)  # fmt: skip
def test_a_hit_cites_the_page_of_its_words(archive, words, page):
    (hit,) = archive.search(words)
    assert hit.citation.page == page
    assert words.split()[0] in hit.snippet.lower()


def test_a_text_that_runs_over_pages_is_one_hit_with_the_box_of_its_words(archive):
    (hit,) = archive.search("moorings")
    assert "tides" in hit.text
    assert hit.citation.bbox[1] < 100 < hit.citation.bbox[3] < 110
    assert archive.search('"rusted at the hinges"')


def test_a_snippet_keeps_the_rows_of_a_table_apart(archive):
    assert "Plan … Weir | Sound | None … Sluice" in archive.search("weir")[0].snippet


def test_a_table_is_cited_from_the_page_of_its_header_and_does_not_repeat_a_paragraph(tmp_path):
    cell = "The gates leak at every tide, and the keeper has asked for them to be lifted out and lined before winter."
    where = m.Where(page=1), m.Where(page=2)
    table = m.Table(columns=("Asset", "State"), rows=(("Lock", cell),))
    blocks = (
        m.SectionBlock(kind="table", table=table, where=where, row_pages=(2,), page_breaks=((14, 2),)),
        m.SectionBlock(kind="paragraph", text=cell, where=where[:1]),
    )
    section = m.Section(kind="other", first_page=1, last_page=2, blocks=blocks)
    pack = m.AgendaPack(source=m.Source(name="a.pdf", sha256="a" * 64), sections=(section,))
    with archive_of(tmp_path, {"/a.pdf": pack}) as opened:
        assert [opened.search(word)[0].citation.page for word in ("asset", "lock")] == [1, 2]
        assert len(opened.search("keeper")) == 1


def test_a_near_match_has_the_sentences_of_its_page(archive):
    (hit,) = archive.search("hired zebra").near
    assert (hit.citation.page, hit.text[:8]) == (2, "She said")


def test_a_decision_is_not_listed_again_as_its_paragraph(archive):
    assert [hit.kind for hit in archive.search("buoys")] == ["resolution"]
    assert [hit.kind for hit in archive.search("buoys zebra").near] == ["resolution"]
    assert [hit.kind for hit in archive.search("buoys", kind="minute")] == ["minute"]


def test_a_search_for_decisions_finds_them_by_the_title_of_their_item(archive):
    assert [hit.text for hit in archive.search("harbour", kind="resolution")] == ["That six buoys be replaced."]


@pytest.mark.parametrize(("name", "items"), [("Item 3 Appendix A.md", 2), ("Appendix A.md", 1)])
def test_a_file_that_was_published_for_two_meetings_is_found_under_either(tmp_path, name, items):
    later = AGENDA.replace("Tuesday 4 June", "Tuesday 2 July")
    papers = {"/june/agenda.md": AGENDA, "/july/agenda.md": later, "/june/Item 3 Appendix.md": APPENDIX}
    with archive_of(tmp_path, papers) as archive:
        pack = archive.search("buttresses")[0].citation.pack
        twin = {"id": "twin", "pack": pack, "name": name, "source": f"/july/{name}", "status": "duplicate"}
        write_chunk(archive.store, "c2", [twin])
        update_links(archive.store)
        assert [hit.date.month for hit in archive.refresh().search("buttresses")] == [6]
        assert len(archive.search("buttresses")[0].other_items) == items - 1
        (hit,) = archive.search("buttresses", since="2030-07-01")
        assert (hit.date.month, hit.citation.file) == (7, name)
        assert sum(event.kind == "mention" for event in archive.timeline("buttresses").events) == items


def test_the_index_of_an_earlier_version_is_replaced(archive):
    old = archive.store.local / "cache" / "search-4.sqlite"
    old.parent.mkdir(exist_ok=True)
    old.touch()
    assert archive.refresh().search("tides")
    assert not old.exists()


def test_the_typed_form_of_a_verb_ranks_above_another_stem(tmp_path):
    items = (
        ("Post", "RESOLVED that the budget be sent, and the path lit."),
        ("Schools", "SEND and lighting budgets rose."),
    )
    with papers.archive_of(tmp_path, {"a.md": papers.minutes(*items)}) as archive:
        found = [[hit.title for hit in archive.search(f"{verb} budget")] for verb in ("SEND", "light", "sent")]
    assert found == [["Schools", "Post"], ["Schools", "Post"], ["Post", "Schools"]]


def test_a_recommendation_is_found_and_shown_with_its_lead_in(tmp_path):
    lines = ["Subject: Harbour", "Report of: Town Clerk", "Recommendation", "Cabinet is asked to endorse:", "The fees."]
    report = pdf_with(" ".join(text(line, 50, 700 - 30 * n) for n, line in enumerate(lines)))
    with archive_of(tmp_path, {"/a/report.pdf": report}) as opened:
        (hit,) = opened.search("endorse")
    assert (hit.kind, hit.text) == ("recommendation", "Cabinet is asked to endorse: The fees.")
