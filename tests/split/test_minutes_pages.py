"""A document that calls itself minutes is one set of minutes, up to the close of the meeting."""

import pytest

from agendaparse.split.pages import kinds
from agendaparse.split.pages.minutes_pages import are_minutes
from tests.split.build import MINUTES, REPORT, document, page, split

CLOSE = "The meeting closed at 8.15pm."
DETAILS = ("Meeting Date:", "3 May 2031", "Time:", "7.00pm", "Venue", "Quay Hall", "Present", "Councillors Ash and Elm")


@pytest.mark.parametrize(
    ("texts", "expected"),
    [
        (("Harbour Board", "Open Minutes", *DETAILS), True),
        (("Minutes of Harbour Board - 3 May 2031", *DETAILS), True),
        (("M I N U T E S", *DETAILS), True),
        (("Agenda", "Minutes", *DETAILS), False),
        (("Harbour Board", "Minutes of the previous meeting", *DETAILS), False),
        (("Harbour Board", "Speakers have 3 minutes", *DETAILS), False),
        (("How to take minutes", "Write clearly."), False),
    ],
)
def test_minutes_are_known_by_their_title_and_their_record(texts: tuple[str, ...], expected: bool) -> None:
    assert are_minutes([page(1, *texts)]) is expected


@pytest.mark.parametrize(
    ("pages", "starts"),
    [
        pytest.param([MINUTES, REPORT, (CLOSE,)], [1], id="a quoted report"),
        pytest.param([(*MINUTES, CLOSE), REPORT], [1, 2], id="a report after the close"),
        pytest.param([("Harbour Board", "Minutes", "1 July 2031"), MINUTES], [1], id="a cover"),
        pytest.param([MINUTES, ("Minutes of the Pier Panel", "Present: Cllr. Ash", CLOSE)], [1, 2], id="two meetings"),
    ],
)
def test_minutes_are_not_split_before_their_close(pages: list[tuple[str, ...]], starts: list[int]) -> None:
    papers = split(document(*(page(number, *texts) for number, texts in enumerate(pages, 1))), {}).papers
    assert [paper.first_page for paper in papers] == starts
    assert papers[0].kind == "minutes"


@pytest.mark.parametrize(("label", "kind"), [("Apologies", "minutes"), ("Sponsors", "other")])
def test_notes_without_a_title_that_list_attendance_and_apologies(label, kind, monkeypatch):
    monkeypatch.setattr(kinds, "kinds_of", lambda *_, **__: [("other", 0.7), ("minutes", 0.2)])
    assert list(kinds.likely_kinds([page(1, "Attendees", "Ann Ash", label, "Ben Elm")], first=True)) == [kind]
