"""The papers of a meeting that has no minutes yet."""

import datetime as dt

import pytest

from agendaparse import AgendaParseWarning
from tests.archive.query.text_archive import archive_of
from tests.display.briefing_papers import BRIEFING, COUNCIL, PAPERS, minutes

NEXT = {f"/next/{name}": text for name, text in PAPERS.items()}


@pytest.fixture(scope="module")
def archive(tmp_path_factory):
    return archive_of(tmp_path_factory.mktemp("briefing"), NEXT, COUNCIL)


def test_a_meeting_has_the_briefing_of_its_pack(archive):
    text = str(archive.meeting())
    assert BRIEFING in text
    assert "5 items · 3 reports" in text
    assert "renew the lease" in text.partition("Not matched")[2]
    assert "Schedule of Works" in archive.meeting().to_html()


def test_an_appendix_is_an_attachment_and_keeps_its_rows(archive):
    meeting = archive.meeting()
    titles = ["Harbour Pier Repairs", "Quarterly Performance Report", "Ferry Slipway Lease"]
    assert [report.title for report in meeting.reports] == titles
    assert [section.kind for section in meeting.papers_for(2).attachments] == ["appendix"]
    assert len(meeting.tables["reports"]) == 4


def test_a_meeting_without_an_agenda_has_an_entry_for_each_report(tmp_path):
    reports = {path: text for path, text in NEXT.items() if "Agenda" not in path}
    text = str(archive_of(tmp_path, reports, COUNCIL).meeting())
    assert (text.count("[Recommendation"), text.count("Ferry Slipway Lease.md")) == (3, 1)
    assert "Not matched" not in text


def test_an_item_can_be_opened(archive):
    meeting = archive.meeting()
    papers = meeting.papers_for("3")
    assert papers == meeting.papers_for(meeting.agenda[2])
    assert ("note the results" in str(papers), "decking" in str(papers)) == (True, False)
    assert [row.ref for row in papers.rag_tables[0].rows] == ["P1", "P2", "P3"]
    assert "# Quarterly Performance Report" in papers.to_markdown()
    with pytest.raises(KeyError, match="1, 2, 3, 4, 5"):
        meeting.papers_for(9)
    with pytest.warns(AgendaParseWarning, match="papers_for"):
        assert meeting.item(3) is None


def test_an_item_has_the_latest_earlier_decision_on_its_matter(tmp_path):
    decided = {
        "/november/Minutes.md": minutes("12 November 2030", "the pier be closed"),
        "/january/Minutes.md": minutes("14 January 2031", "a survey be made"),
        "/may/Minutes.md": minutes("13 May 2031", "the pier be opened"),
    }
    meeting = archive_of(tmp_path, NEXT | decided, COUNCIL).meeting(date="2031-03-11")
    [earlier] = meeting.papers_for(2).earlier
    assert (earlier.body, earlier.date, earlier.text) == ("Cabinet", dt.date(2031, 1, 14), "That a survey be made.")
    assert earlier.source.startswith("january/Minutes.md")
    text = str(meeting)
    assert "[Earlier: Cabinet, 14 Jan 2031] That a survey be made." in text
    assert not any(words in text for words in ("closed", "opened", "dimmed"))


def test_a_history_shows_the_previous_status_that_is_printed(archive):
    [history] = archive.rag_history("P1")
    assert "amber   green" in str(history)
    pytest.importorskip("pandas")
    assert history.to_frame()["previous_status"].tolist() == ["green"]
    assert archive.tables.rag_rows.to_frame()["previous_status"].tolist() == ["green", "amber", "green"]
    assert "direction" in archive.tables.rag_rows.to_frame()


def test_a_plot_labels_a_previous_status_unless_it_is_already_drawn(tmp_path):
    pytest.importorskip("matplotlib")
    march = PAPERS["Quarterly Performance Report.md"]
    june = march.replace("11 March", "10 June").replace("76% | Green | Amber", "78% | Amber | Amber")
    [history] = archive_of(tmp_path, {"/march/report.md": march, "/june/report.md": june}, COUNCIL).rag_history("P1")
    assert [point.previous_status for point in history.points] == ["green", "amber"]
    assert [label.get_text() for label in history.plot().texts if "was" in label.get_text()] == ["was green"]
