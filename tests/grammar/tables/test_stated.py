"""Statuses in headings and sentences."""

import pytest

from agendaparse.grammar.tables.stated import heading_status, stated_status


@pytest.mark.parametrize(
    ("text", "status"),
    [
        ("This project is now rated AMBER. Bids are in.", "AMBER"),
        ("As bids were high, the scheme is rated red pending a review.", "red"),
        ("Previously red, now rated green.", "green"),
        ("The scheme has been given an amber rating.", "amber"),
        ("Cost is rated red. Overall it is amber.", "amber"),
        ("Bids are in. (Red)", "Red"),
        ("Cost is rated red. Time is rated green.", None),
        ("Rated red last quarter.", None),
        ("If bids are late, it is rated red.", None),
        ("One indicator is rated red.", None),
        ("The site is Green Belt.", None),
        ("The site is GREEN BELT.", None),
        ("Its colour is green.", None),
    ],
)
def test_a_sentence_rates_one_thing_now(text, status):
    found = stated_status(text)
    assert (found and found.status) == status


@pytest.mark.parametrize(
    ("text", "status"),
    [
        ("Table C: Overdue recommendations (Red)", "Red"),
        ("Actions completed since the last meeting", "completed"),
        ("Actions not yet started", "not yet started"),
        ("Projects that are off track", "off track"),
        ("Amber actions for yellow lines", "Amber"),
        ("Red risks on green spaces", "Red"),
        ("Comments on green indicators", "green"),
        ("Comments on green performance indicators", "green"),
        ("Comments on green key actions (Red)", ""),
        ("Comments on green rated schemes", "green"),
        ("Comments on green status schemes", "green"),
        ("Comments on green and amber indicators", ""),
        ("Comments on green or amber indicators", ""),
        ("Comments on red, amber and green indicators", ""),
        ("Completed and overdue actions", ""),
        ("Risks previously rated red", ""),
    ],
)
def test_a_heading_gives_its_table_one_status(text, status):
    assert heading_status(text) == status
