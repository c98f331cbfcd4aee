"""The saved pages of searches, timelines and lists say what they are, and where each passage is from."""

import re

import pytest
from lxml import html

import agendaparse
from agendaparse.display.view import MAX_ROWS
from tests.archive.papers import minutes, report, saved_page
from tests.archive.query.text_archive import archive_of
from tests.display.pages import in_sight, saved, saved_in_sight, words_of

RIVAL = "Alternative budget of the Harbour Independent Group.md"
CLOSED = "RESOLVED that the press and public be excluded from the meeting."


@pytest.fixture(scope="module")
def archive(tmp_path_factory):
    decided = minutes(
        ("Budget", "Members asked when the dredger would next come to the harbour, and were told in May."),
        ("Exclusion of the Public", CLOSED),
        ("Tender", "Zorrel has offered a dredger."),
        present="Ann Ash, Bo Ash and Cy Oak",
    )
    papers = {
        "/a/page.html": saved_page(("Apologies", ""), ("Budget", f'<a href="{RIVAL}">Alternative</a>')),
        f"/a/{RIVAL}": "# Item 2 Appendix A\n\nOur group would sell the dredger at once, and spend the money on lamps.",
        "/a/Minutes.md": decided,
    }
    return archive_of(tmp_path_factory.mktemp("papers"), papers)


def title_of(result):
    return html.fromstring(result.to_html()).findtext(".//title")


def test_a_search_names_its_words_its_filters_and_its_count(archive):
    found = archive.search("told", committee="Cabinet", since="2030-01-01", kind="minute")
    opening = "Search for “told” Committee: Cabinet · From 1 Jan 2030 · Kind of text: minute 1 match in 1 item"
    assert saved_in_sight(found).startswith(opening)
    assert saved_in_sight(archive.search("lighthouse")).startswith("Search for “lighthouse” No matches Searched 3")


@pytest.mark.parametrize(
    ("words", "title"),
    [
        ("dredger", "Search for “dredger”"),
        ("dredger OR lighthouse", "Search for “dredger OR lighthouse”"),
        ("dredgers", "Search for “dredgers”"),
        ("lamps OR Zorrel", "Search"),
        ("lamps OR Zorr*", "Search"),
        ("lamps OR offering", "Search"),
        ("Zorrel dredger", "Left out of this page"),
    ],
)
def test_a_search_does_not_name_a_word_that_is_only_in_private_text(archive, words, title):
    found = archive.search(words)
    assert (title_of(found), "Zorrel" in found.to_html()) == (title, False)


def test_an_item_with_many_hits_does_not_push_out_the_others():
    many = "\n\n".join(f"The dredger cleared berth {number}." for number in range(MAX_ROWS + 20))
    found = agendaparse.parse_text(minutes(("Dredger", many), ("Lamps", "One was hit by the dredger."))).search(
        "dredger"
    )
    assert all("One was hit" in text for text in (str(found), in_sight(found), saved_in_sight(found)))
    assert f"{len(found)} matches in 2 items" in saved_in_sight(found)
    assert len(re.findall("cleared berth", words_of(saved(found)))) == MAX_ROWS + 20
    assert f"{len(found) - MAX_ROWS} more in this item" in str(found)


def test_each_passage_of_a_timeline_is_followed_by_its_paper(archive):
    timeline = archive.timeline("dredger")
    for text in (in_sight(timeline), saved_in_sight(timeline)):
        assert re.search(rf"on lamps\.\s*{RIVAL}, line\s3", text)
        assert re.search(r"in May\.\s*Minutes\.md, line\s\d+", text)


def test_a_passage_from_a_bound_pack_names_its_own_paper(tmp_path):
    def paper(kind, title, page, text):
        where = [{"page": page, "label": str(page - 1)}]
        blocks = [{"kind": "paragraph", "text": text, "where": where}]
        pages = {"first_page": page, "last_page": page, "where": where}
        return {"kind": kind, "title": title, "agenda_item": "1", "blocks": blocks, **pages}

    pack = agendaparse.AgendaPack(
        source={"sha256": "0" * 64},
        meeting={"council": "Elmbury", "committee": "Cabinet", "date": "2030-06-04"},
        agenda=[{"number": "1", "title": "Budget"}],
        sections=[paper("report", "Budget", 2, "It is set."), paper("appendix", "Rival plan", 3, "Sell the dredger.")],
    )
    timeline = archive_of(tmp_path, {"/a/pack.pdf": pack}).timeline("dredger")
    assert "Sell the dredger. Rival plan · pack.pdf, p. 2 (PDF p. 3)" in saved_in_sight(timeline)


def test_a_list_says_what_it_has(archive):
    meeting = "Elmbury District Council · Cabinet · 4 Jun 2030"
    assert title_of(archive.person("Ash")).startswith("2 people: Ann Ash, Bo Ash")
    assert title_of(archive.person("Yew")) in ("No people", "No results")
    assert title_of(archive.meeting().minutes.attendance) == f"3 attendees · {meeting}"
    assert title_of(archive.search("told")[0]) == "Search result"


def test_a_meeting_says_why_nothing_was_compared(archive, tmp_path):
    assert "because the archive has no reports for this meeting" in saved_in_sight(archive.meeting())
    silent = report("Pier").replace("Recommendation", "Background").replace("That the Cabinet support", "We like")
    other = archive_of(tmp_path, {"/a/Pier.md": silent, "/a/Minutes.md": minutes(("Pier", "It was noted."))})
    assert "because no recommendation was read in its reports" in saved_in_sight(other.meeting())


@pytest.mark.parametrize("from_picture", [False, True])
def test_words_from_a_picture_are_marked_in_a_search_a_timeline_and_a_history(tmp_path, from_picture):
    table = {"rows": [["Dredger", "4,170"]], "from_picture": from_picture}
    rated = {"agenda_item": "1", "rows": [{"title": "Berths let", "status": "red"}], "from_picture": from_picture}
    pack = agendaparse.AgendaPack(
        source={"sha256": "0" * 64},
        meeting={"council": "Elmbury", "committee": "Cabinet", "date": "2030-06-04"},
        agenda=[{"number": "1", "title": "Budget"}],
        sections=[{"kind": "appendix", "agenda_item": "1", "blocks": [{"kind": "table", "table": table}]}],
        rag_tables=[rated],
    )
    archive = archive_of(tmp_path, {"/a/pack.pdf": pack})
    for result in (
        pack.search("dredger"), archive.search("berths"), archive.timeline("dredger"),
        archive.rag_history(title="berths"),
    ):  # fmt: skip
        assert ("read from a picture" in saved_in_sight(result)) == from_picture
