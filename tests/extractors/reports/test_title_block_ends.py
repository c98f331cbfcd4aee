"""The lines above the first section belong to the title block, although they could be headings."""

import datetime as dt

import pytest

import agendaparse
from tests.extractors.reports.build import report

BODY = "# Summary\nThe channel has silted up.\n# Background\nIt was last dredged in 2019."
DATE = dt.date(2030, 6, 4)


@pytest.mark.parametrize("top", ["| {} | 4 June 2030", "# {} - 4 June 2030"])
@pytest.mark.parametrize("body", ["Corporate Scrutiny", "Strategic Planning"])
def test_a_body_that_is_named_by_its_work_is_known_by_the_date_beside_it(top, body):
    found = report(f"{top.format(body)}\nReport of the Director of Place\n# Quay Works\n{BODY}")
    assert (found.committee, found.date, found.title) == (body, DATE, "Quay Works")


@pytest.mark.parametrize("line", ["Corporate Scrutiny", "Licensing Fees - 4 June 2030"])
def test_a_subject_is_not_such_a_body(line):
    assert report(f"# {line}\nReport of the Director of Place\n# Quay Works\n{BODY}").committee is None


def test_the_only_title_is_not_such_a_body():
    found = report(f"Internal Audit 31 March 2031\n{BODY}")
    assert (found.title, found.committee) == ("Internal Audit 31 March 2031", None)


@pytest.mark.parametrize(("below", "is_heading"), [("", False), ("The quay is old.\n", True)])
def test_a_line_directly_above_the_summary_heads_nothing(below, is_heading):
    found = report(f"To: Cabinet\n# Quay Works\n# Northern Basin\n{below}{BODY}")
    assert ("Northern Basin" in [part.heading for part in found.content]) is is_heading


def test_after_a_labelled_title_such_a_line_heads_the_summary():
    found = report(f"To: Cabinet\nTitle: Quay Works\n# Northern Basin\n#{BODY}")
    assert "Northern Basin" in [part.heading for part in found.content]


@pytest.mark.parametrize("gap", [" ", "\n\n"])
def test_decision_made_is_the_label_of_a_date_that_follows_it(gap):
    (found,) = agendaparse.extract_reports(
        text=f"""Quarley Borough Council

Record of Decision of the Cabinet

Decision Made:{gap}4 June 2030

Harbour Dredging Contract

Issue for Decision

To consider how the channel should be dredged.

Decision Made

That the contract be awarded to the lowest tenderer.

Reasons for Decision

The channel has silted up."""
    )
    assert (found.title, found.date) == ("Harbour Dredging Contract", DATE)
    assert found.decision == "That the contract be awarded to the lowest tenderer."
    assert not found.recommendations


@pytest.mark.parametrize(("label", "value"), [("Executive/routine", "Executive"), ("APPLICATION TYPE", "FULL")])
def test_a_label_above_its_value_in_plain_text_is_no_title(label, value):
    top = f"Harbour Committee\n10.00am, Tuesday, 4 June 2030\n\nQuay Works\n\n{label}\n\n{value}\n\nWards\n\nAll\n\n"
    (found,) = agendaparse.parse_text(f"{top}1. Recommendations\n\n1.1 That the quay be mended.\n").reports
    assert found.header[label] == value


@pytest.mark.parametrize("top", ["Corporate Plan/Budget\nCabinet - 4 June 2030", "CORPORATE PLAN\n\nANNUAL REVIEW"])
def test_a_title_in_plain_text_may_be_worded_like_a_label(top):
    (found,) = agendaparse.parse_text(f"{top}\n\n1. Recommendations\n\n1.1 That the quay be mended.\n").reports
    assert found.title.startswith(top.splitlines()[0])
