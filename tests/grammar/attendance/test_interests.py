"""The class, the items and the withdrawal are read only as printed."""

import pytest

from agendaparse.grammar.attendance.interests import read_interest


@pytest.mark.parametrize(
    ("text", "kind"),
    [
        ("a Disclosable Pecuniary Interest", "pecuniary"),
        ("a DPI in item 5", "pecuniary"),
        ("Item 5 (non-financial)", "non_pecuniary"),
        ("a personal and prejudicial interest", "prejudicial"),
        ("a personal (but not prejudicial) interest", "personal"),
        ("a personal, non-prejudicial interest", "personal"),
        ("an Other Registerable Interest", "registrable"),
        ("a non-registrable interest", "non_registrable"),
        ("an Other Significant Interest", "other"),
        ("fuddiant personol", "personal"),
        ("an interest in the Financial Plan as a personal friend of the other bidder", None),
        ("diddordeb yn y cais am gymorth ariannol", None),
        ("a connection that did not amount to a pecuniary interest", None),
        ("he had no personal, prejudicial or pecuniary interest", None),
        ("a personal interest, as her brother had a financial interest in the firm", "personal"),
        ("the following pecuniary and non-pecuniary interests", None),
    ],
)
def test_kind(text, kind):
    assert read_interest(text).kind == kind


@pytest.mark.parametrize(
    ("text", "items"),
    [
        ("in items 5, 6 and 7(a)", "5 6 7(a)"),
        ("in items 5 (Pier) and 9.2 (Baths)", "5 9.2"),
        ("in Agenda Item 8 (Minute 19)", "8"),
        ("in Minute 19 (Agenda Item 8)", "8"),
        ("in Minute Nos. P/20 and P/21", "P/20 P/21"),
        ("in Item Four", "4"),
        ("in item 5, 2 Mill Lane", "5"),
        ("in item 5, a report on the pier", "5"),
        ("in item 5 and two of the grants", "5"),
        ("in item 5 - 12 and 14 Mill Lane", "5"),
        ("in item 31/00412/FUL", ""),
        ("as the owner of No. 5", ""),
    ],
)
def test_items(text, items):
    assert read_interest(text).items == tuple(items.split())


@pytest.mark.parametrize(
    ("text", "withdrew"),
    [
        ("and left the room", True),
        ("she would withdraw for the item", True),
        ("he stayed to speak and then left", True),
        ("he took no part and withdrew", True),
        ("and remained in the Chamber", False),
        ("he did not leave the meeting", False),
        ("he took no part in the vote", None),
        ("it did not require her to withdraw", None),
        ("he was entitled to remain", None),
        ("he remained open-minded", None),
        ("she had left the firm", None),
        ("the application was withdrawn", None),
    ],
)
def test_withdrew(text, withdrew):
    assert read_interest(text).withdrew is withdrew
