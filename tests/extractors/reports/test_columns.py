"""Reports whose meaning is in the positions of their lines."""

from __future__ import annotations

from agendaparse.models import Report
from tests.extractors.front_sheets import printed
from tests.extractors.reports.build import report, report_of

TITLE_BLOCK = ["60 60 **Report to:**", "160 60 Harbour Committee", "60 80 **Subject:**", "160 80 Pier repairs"]


def report_from(*lines: str) -> Report:
    return report_of(printed([*TITLE_BLOCK, *lines], kind="report").items)


def test_headings_in_a_margin_column_start_sections() -> None:
    found = report_from(
        *("60 120 **Background**", "170 120 The pier was built long ago and its boards are now rotten."),
        *("60 160 **Financial**", "170 160 The lowest of the three prices can be met from the harbour"),
        *("60 173 **implications**", "170 173 reserve in this year."),
        *("60 210 **Legal implications**", "170 210 The owner of a pier must keep its visitors safe."),
    )
    assert [one.kind for one in found.implications] == ["Financial implications", "Legal implications"]
    assert list(found.header) == ["Report to", "Subject"]


def test_contacts_side_by_side() -> None:
    found = report_from(
        *("60 120 **SUMMARY**", "60 145 The boards are rotten.", "60 180 **CONTACT**"),
        *("60 205 Ann Ash", "300 205 Bob Elm", "60 225 Email: ash@ambry.example", "300 225 Email: elm@ambry.example"),
    )
    assert [(one.name, one.email) for one in found.contact_officers] == [
        ("Ann Ash", "ash@ambry.example"),
        ("Bob Elm", "elm@ambry.example"),
    ]


def test_text_below_the_box_of_the_recommendations_is_not_one() -> None:
    found = report_from("66 120 **RECOMMENDATION**", "66 145 Note the survey.", "60 180 The divers came in May.")
    assert [one.text for one in found.recommendations] == ["Note the survey."]


def test_a_table_of_contents_holds_no_recommendation() -> None:
    found = report("Subject: Pier\n# Contents\n| Summary | 1\n| Recommendations | 2\n| Contacts | 3\n# Summary\nRot.")
    assert found.recommendations == ()
