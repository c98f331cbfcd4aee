"""The pages of a meeting and of its items say what did not go as recommended, and what is not known."""

import pytest
from lxml import html

from tests.archive.papers import minutes, report, saved_page
from tests.archive.query.text_archive import archive_of

ASKED = "(1) Approve the sale of the old pier.\n\n(2) Approve the hire of a dredger."
DECIDED = "(1) Approves the sale of the old pier.\n\n(2) Approves the hire of a dredger."
ADDED = "(3) Requires a public meeting in the autumn."
AMENDED = (
    "Councillor Ash moved, seconded by Councillor Elm, the recommendations in the report.\n\n"
    f"Councillor Oak moved an amendment, seconded by Councillor Elm, to add:\n\n{ADDED}\n\n"
    f"The amendment was carried.\n\nRESOLVED that the Cabinet:\n\n{DECIDED}\n\n{ADDED}"
)
UNCLEAR = "Members heard from the harbour master."


def meeting_of(folder, minute):
    asking = report("Pier").replace("That the Cabinet support the scheme.", f"Cabinet is asked to:\n\n{ASKED}")
    page = saved_page(("Apologies", ""), ("Pier", ""))
    papers = {"/a/page.html": page, "/a/Pier.md": asking, "/a/Minutes.md": minutes(("Pier", minute))}
    return archive_of(folder, papers).meeting()


def text_of(result):
    return " ".join(" ".join(html.fromstring(result.to_html()).xpath("//body//text()[not(parent::style)]")).split())


def test_a_clause_that_an_amendment_added_is_a_departure(tmp_path):
    meeting = meeting_of(tmp_path, AMENDED)
    start = text_of(meeting).partition("Attendance")[0]
    assert all(words in start for words in ("2 adopted", "Not as recommended", "Added by amendment (3)", "autumn"))
    item = text_of(meeting.papers_for(2))
    assert "Not as recommended: an amendment added 1 clause. Adopted: 2 clauses" in item
    assert all(words in item for words in ("Approve the hire", "Approves the hire", "Minutes: Minutes.md"))


def test_a_departure_links_to_its_minute(tmp_path):
    page = html.fromstring(meeting_of(tmp_path, AMENDED).to_html())
    (link,) = page.iter("a")
    assert "Requires a public meeting" in page.get_element_by_id(link.get("href").removeprefix("#")).text_content()
    assert "Nothing was compared" not in page.text_content()


def test_clauses_without_a_verdict_are_counted(tmp_path):
    meeting = meeting_of(tmp_path, UNCLEAR)
    assert "Recommended clauses: 2 without a verdict Pier: no verdict on 2 of 2 clauses." in text_of(meeting)
    assert all(words in text_of(meeting.papers_for(2)) for words in ("No verdict on any", "No decision was read."))
    assert (meeting.verdicts, meeting.papers_for(2).verdicts) == ((), ())


def test_private_business_is_not_said_to_have_no_verdict(tmp_path):
    closed = (
        f"RESOLVED that the press and public be excluded from the meeting.\n\n{UNCLEAR}\n\nRESOLVED that it be sold."
    )
    meeting = meeting_of(tmp_path, closed)
    assert meeting.papers_for(2).minuted[0].has_exempt_text
    for page in map(text_of, (meeting, meeting.papers_for(2))):
        assert "(partly in private)" in page
        assert [words for words in ("verdict", "No decision", "harbour master", "be sold") if words in page] == []


@pytest.mark.parametrize("method", ["papers_for", "item"])
def test_an_item_names_the_council_that_only_its_archive_knows(tmp_path, method):
    agenda = "# Cabinet\n\nTuesday 4 June 2030 at 7.00 pm\n\n## Agenda\n\n1. Apologies\n\n2. Pier\n\n3. Urgent Business"
    papers = {"/a/Agenda.md": agenda, "/a/Minutes.md": minutes(("Pier", UNCLEAR), council="Cabinet")}
    meeting = archive_of(tmp_path, papers, "Orle District Council").meeting()
    title = html.fromstring(getattr(meeting, method)(2).to_html()).findtext(".//title")
    assert "Pier · Orle District Council · Cabinet · 4 Jun 2030" in title
