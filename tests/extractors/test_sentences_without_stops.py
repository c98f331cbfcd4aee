"""A short sentence has the same role with and without its full stop."""

import pytest

from tests.invariance.wrapping import READERS

REPORT = "Harbour Committee\n4 May 2031\n\nOfficer Report - Pier Repairs\n{}\n\nRecommendation\nThat it be mended."
AGENDA = "Harbour Committee\n4 May 2031 at 7pm\n\n{}\n\nAgenda\n\n1. Apologies\n2. Pier Repairs"
SENTENCE = "The pier was damaged in the winter"


@pytest.fixture(params=READERS)
def read(request):
    return READERS[request.param]


def test_a_field_does_not_take_the_sentence_below(read):
    [report] = read(REPORT.format(f"Author: Town Clerk\n{SENTENCE}")).reports
    assert report.author == "Town Clerk"
    assert report.content[0].paragraphs[0].text == SENTENCE


@pytest.mark.parametrize("read", ["text", "text without empty lines", "pdf"], indirect=True)
def test_the_heading_above_it_is_not_the_title(read):
    text = REPORT.format(f"Report of the Town Clerk\n\nUpdate\n{SENTENCE}").replace("Officer Report - ", "")
    [report] = read(text).reports
    assert (report.title, report.content[0].heading) == ("Pier Repairs", "Update")


def test_it_is_no_heading_between_paragraphs(read):
    body = f"Author: Town Clerk\n\nBackground\n\nStorms were frequent.\n\n{SENTENCE}\n\nIt is now shut."
    [report] = read(REPORT.format(body)).reports
    assert SENTENCE in [paragraph.text for paragraph in report.content[0].paragraphs]


@pytest.mark.parametrize(
    ("line", "is_notice"),
    [
        ("Anyone present may be filmed", True),
        ("If the fire bell rings, please go outside", True),
        ("Filming and recording of our meetings", False),
    ],
)
def test_a_notice(read, line, is_notice):
    assert read(AGENDA.format(line)).meeting.notices == ((line,) if is_notice else ())


def test_a_notice_that_is_cut_short():
    assert READERS["text"](AGENDA.format("The webcast can be found at")).meeting.notices == ()
