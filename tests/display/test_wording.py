"""The phrases for people, meetings and pages that all views share."""

import datetime as dt

import pytest

from agendaparse import models as m
from agendaparse.display import wording
from agendaparse.display.wording import citation_line
from agendaparse.models.citation import Citation

MAY, JUNE = dt.date(2031, 5, 6), dt.date(2031, 6, 3)


@pytest.mark.parametrize(
    ("where", "first", "whole"),
    [
        ([], "", ""),
        ([{"file": "a.pdf"}, {"page": 7, "file": "a.pdf"}], "PDF p. 7", "PDF p. 7"),
        ([{"page": 7, "label": "5"}, {"page": 7, "label": "5"}], "p. 5 (PDF p. 7)", "p. 5 (PDF p. 7)"),
        ([{"page": 8, "label": "6"}, {"page": 7, "label": "5"}], "p. 6 (PDF p. 8)", "pp. 5–6 (PDF pp. 7–8)"),
        ([{"page": 7, "label": "7"}, {"page": 8, "label": "8"}], "p. 7", "pp. 7–8"),
        ([{"page": 7, "label": "5"}, {"page": 8}], "p. 5 (PDF p. 7)", "PDF pp. 7–8"),
        ([{"page": 7}, {"page": 8, "label": "6"}, {}], "PDF p. 7", "PDF pp. 7–8"),
        ([{"page": 7, "file": "a.pdf"}, {"page": 8, "file": "b.pdf"}], "PDF p. 7", "PDF p. 7"),
        ([{"page": 1, "lines": (3, 4)}, {"page": 2, "lines": (5, 6)}], "line 3", "line 3"),
    ],
)
def test_evidence_is_cited_by_its_first_place_or_by_all_its_pages(where, first, whole):
    places = [m.Where(**place) for place in where]
    assert [cite(places).replace("\xa0", " ") for cite in (wording.cited, wording.cited_range)] == [first, whole]


@pytest.mark.parametrize(
    ("fields", "text"),
    [
        ({}, "Ash"),
        ({"person": {"name": "Ann Ash", "office": "COUNCILLOR"}}, "Councillor Ann Ash"),
        ({"person": {"name": "ANN ASH", "office": "COUNCILLOR"}}, "COUNCILLOR ANN ASH"),
        ({"role": "vice_chair", "position": "Deputy Mayor"}, "Ash (Vice-Chair, Deputy Mayor)"),
        ({"substituting_for": {"name": "Elm"}}, "Ash (for Elm)"),
    ],
)
def test_an_attendee_has_their_role(fields, text):
    assert wording.attendee(m.Attendance(**{"person": {"name": "Ash"}, "status": "present", **fields})) == text


@pytest.mark.parametrize(
    ("fields", "name"),
    [({"person": {"name": "Ash"}, "who": "The Mayor"}, "Ash"), ({"who": "The Mayor"}, "The Mayor"), ({}, "Members")],
)
def test_an_interest_names_who_declared_it(fields, name):
    assert wording.declarer(m.Declaration(**fields)) == name


@pytest.mark.parametrize(
    ("title", "text"),
    [(None, "Report"), ("REPORT", "REPORT"), ("Report on fees", "Report on fees"), ("Reporting", "Report: Reporting")],
)
def test_a_title_has_its_kind_once(title, text):
    assert wording.titled("Report", title) == text


@pytest.mark.parametrize(
    ("first", "last", "text"),
    [(MAY, JUNE, "6 May 2031 to 3 Jun 2031"), (MAY, MAY, "6 May 2031"), (None, JUNE, "3 Jun 2031"), (None, None, "")],
)
def test_a_range_of_dates(first, last, text):
    assert wording.date_range(first, last) == text


@pytest.mark.parametrize(("amount", "text"), [(1000, "£1,000"), (27.5, "£27.50"), (-5, "-£5"), (0, "£0")])
def test_a_sum_of_money(amount, text):
    assert wording.in_pounds(amount) == text


def test_a_reason_for_review_has_the_first_warning_of_its_code():
    found = [("info", "A note."), ("warning", "No date was found."), ("warning", "No venue was found.")]
    diagnostics = [m.Diagnostic(code="field-missing", severity=severity, message=text) for severity, text in found]
    line = wording.needs_review(["field-missing", "nobody-present"], wording.first_messages(diagnostics))
    assert line == "Needs review: No date was found (field-missing); nobody-present"


@pytest.mark.parametrize(
    ("place", "text"),
    [
        ({"page": 4, "label": "2"}, "a.pdf, p. 2 (PDF p. 4)"),
        ({"page": 4}, "a.pdf, PDF p. 4"),
        ({"lines": (1, 19)}, "a.pdf, lines 1-19"),
        ({}, "a.pdf"),
    ],
)
def test_a_view_words_a_citation_as_it_does_any_evidence(place, text):
    assert citation_line(Citation("0" * 64, "a.pdf", **place)).text.replace("\xa0", " ") == text
