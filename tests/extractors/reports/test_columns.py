"""Reports whose meaning is in the positions of their lines."""

import pytest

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


@pytest.mark.parametrize(("tags", "levels"), [(["H1", "H2"], [1, 2]), (["H1", "P"], [1, 1])])
def test_tags_give_the_levels_only_if_all_headings_of_a_style_have_one(tags, levels):
    body = [
        "60 120 **PURPOSE**",
        "60 145 The boards are rotten.",
        "60 180 **TIMETABLE**",
        "60 205 The work on the boards will start in the spring and end before the summer.",
    ]
    items = printed([*TITLE_BLOCK, *body], kind="report").items
    headings = [item for item in items if item.text.isupper()]
    for level, (heading, tag) in enumerate(zip(headings, tags, strict=True), 1):
        heading.tag = tag
        heading.level = level
    assert [part.level for part in report_of(items).content] == levels


@pytest.mark.parametrize(
    ("label", "names"),
    [("Chief Officer Responsible for the report:", ["Ann Ash"]), ("Contact Officer:", ["Ann Ash", "Bob Elm"])],
)
def test_names_under_the_labels_of_two_columns_are_not_signatures(label, names):
    found = report_from(
        *("60 120 **BACKGROUND**", "60 145 The boards are rotten.", "60 180 **Contact Details**"),
        *("60 205 **Author:**", f"300 205 **{label}**", "60 230 Ann Ash", "300 230 Bob Elm"),
        *("60 255 Parks Manager", "300 255 Director of Place"),
    )
    assert ([contact.name for contact in found.contact_officers], found.signatories) == (names, ())


@pytest.mark.parametrize("row", [("Contact Officer:", "Ann Ash"), ("Checked:", "Agreed:")])
def test_a_signature_may_follow_a_row_that_does_not_head_columns_of_contacts(row):
    found = report_from(
        *("60 120 **BACKGROUND**", "60 145 The boards are rotten.", f"60 180 {row[0]}", f"300 180 {row[1]}"),
        *("60 230 **Bob Elm**", "60 255 **Director of Place**"),
    )
    assert [signatory.name for signatory in found.signatories] == ["Bob Elm"]
