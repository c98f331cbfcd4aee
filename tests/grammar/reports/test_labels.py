"""Labels of title blocks."""

import pytest

from agendaparse.grammar.reports.answers import parse_yes_no
from agendaparse.grammar.reports.labels import (
    is_generic_title,
    is_release_status,
    label_field,
    read_label,
    split_labels,
)


@pytest.mark.parametrize(
    ("text", "field", "value", "marked"),
    [
        ("On: 21 January 2031", "date", "21 January 2031", True),
        ("Report of: Head of Streets", "author", "Head of Streets", True),
        ("REPORT TO:", "committee", "", True),
        ("WARD(S): ALL", "wards", "ALL", True),
        ("Ward(s) or groups affected:", "wards", "", True),
        ("Contact Officer(s) Tom Hale", "contact", "Tom Hale", False),
        ("Item No. 7", "agenda_item", "7", False),
        ("Is the decision eligible for call-in? Yes", "other", "Yes", True),
        ("Key Decision?", "key_decision", "", True),
        ("Decision no: 31/00042", "reference", "31/00042", True),
        ("Adroddiad gan: Pennaeth Cyllid", "author", "Pennaeth Cyllid", True),
        ("County Divisions affected: All", "wards", "All", True),
        ("Officer name and contact details: Jo Reed", "contact", "Jo Reed", True),
        ("Cabinet Member for Parks: Councillor Lee", "portfolio_holder", "Councillor Lee", True),
    ],
)
def test_labels(text: str, field: str, value: str, marked: bool) -> None:
    found = read_label(text)
    assert found is not None
    assert (found.field, found.value, found.marked) == (field, value, marked)


@pytest.mark.parametrize(
    "text",
    ["The report of the auditor was read.", "Wardens patrol the park.", "Totals: 4", "", "Cabinet Member for Parks"],
)
def test_text_that_is_not_a_label(text: str) -> None:
    found = read_label(text)
    assert found is None or not found.marked


def test_labels_inside_a_value() -> None:
    assert split_labels("Jane Roe Job title: Clerk") == [(None, "Jane Roe"), ("Job title", "Clerk")]
    assert split_labels("Finance Committee Date: 7 May", ["Date:"]) == [(None, "Finance Committee"), ("Date", "7 May")]


def test_a_bold_label_inside_a_value_needs_no_colon() -> None:
    assert split_labels("AB/12 Date 7 May", ["Ref", "Date"]) == [(None, "AB/12"), ("Date", "7 May")]
    assert split_labels("AB/12 Date 7 May") == [(None, "AB/12 Date 7 May")]


def test_labels_release_statuses_and_generic_titles() -> None:
    assert label_field("Portfolio Holder:") == "portfolio_holder"
    assert label_field("Lighthouse") is None
    assert is_release_status("FOR GENERAL RELEASE")
    assert is_release_status("Unrestricted")
    assert not is_release_status("Open spaces")
    assert is_generic_title("Committee Report")
    assert not is_generic_title("Report on Gritting")


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Yes", True),
        ("NO", False),
        ("Not applicable", None),
        ("No. 22/0001", None),
        ("This is not a key decision.", False),
        ("The report does not contain a key decision", False),
        ("This report contains a key decision", True),
        ("The matter was urgent", None),
        ("☒ Yes ☐ No", True),
        ("☐ Yes ☒ No", False),
        ("Yes ☐ No ☑", False),
        ("☐ Yes ☐ No", None),
        ("☒ Yes ☒ No", None),
        ("Yes No ✓", False),
        ("Key ☐ Non-key ☒", False),
        ("Not a key decision ☒", False),
        ("Key decision ☒ Non-key decision ☐", True),
        ("This report will not be a key decision", False),
    ],
)
def test_yes_and_no(text: str, expected: bool | None) -> None:
    assert parse_yes_no(text) is expected


@pytest.mark.parametrize(
    ("text", "answer"),
    [("Yes No X", False), ("Yes X No", True), ("Yes / No", None), ("[ ] Yes [x] No", False), ("Key or Non-Key", None)],
)
def test_answers_marked_with_a_cross_or_left_unanswered(text: str, answer: bool | None) -> None:
    assert parse_yes_no(text) is answer


def test_plain_labels_divide_a_line_whose_values_are_bold():
    title = "Terms of Reference: Review"
    fields = split_labels(f"Clerk To: Cabinet Subject: {title}", [title])
    assert fields == [(None, "Clerk"), ("To", "Cabinet"), ("Subject", title)]


def test_a_plain_word_is_no_label_after_a_bold_one():
    assert split_labels("Terms of Reference: Review", ["Subject:"]) == [(None, "Terms of Reference: Review")]


def test_a_bold_label_may_follow_a_rank():
    fields = split_labels("Chief Executive Date: 7 May", ["From:", "Date:"])
    assert fields == [(None, "Chief Executive"), ("Date", "7 May")]


@pytest.mark.parametrize("post", ["Chief Executive", "Chief Executive Officer"])
def test_the_addressee_may_follow_a_rank(post):
    assert split_labels(f"{post} To: Cabinet") == [(None, post), ("To", "Cabinet")]
