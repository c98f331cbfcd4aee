"""A title that shares its line with the date or the author."""

import pytest

from tests.extractors.reports.build import report


@pytest.mark.parametrize(
    ("meeting", "listed", "expected"),
    [
        ("", "MOORING FEES", ("Mooring Fees", "2030-07-09")),
        ("", None, ("Mooring Fees 9 July 2030", "None")),
        ("", "Harbour Dues", ("Mooring Fees 9 July 2030", "None")),
        ("", "Mooring", ("Mooring Fees 9 July 2030", "None")),
        (" - 2 August 2030", "Mooring Fees", ("Mooring Fees 9 July 2030", "2030-08-02")),
    ],
)
def test_a_date_after_the_title_on_the_agenda_is_that_of_the_meeting(meeting, listed, expected):
    text = f"# Harbour Committee{meeting}\n# Mooring Fees 9 July 2030\nReport of the Clerk\n# Summary\nFees are low."
    found = report(text, title=listed)
    assert (found.title, str(found.date)) == expected


@pytest.mark.parametrize(
    ("subject", "title"),
    [
        (" on a licence for Quay Stores", "a licence for Quay Stores"),
        ("", "LATE OPENING"),
        ("\nWards: Those on the coast road", "LATE OPENING"),
    ],
)
def test_the_heading_of_the_first_paragraph_is_the_title_only_if_the_author_line_has_no_subject(subject, title):
    found = report(
        f"Cabinet - 4 June 2030\nReport by the Town Clerk{subject}\n# LATE OPENING\n1. The shop shuts at ten."
    )
    assert (found.title, found.author) == (title, "Town Clerk")


def test_a_report_that_prints_no_title_has_that_of_the_agenda():
    assert report("Report of the Clerk\n# Summary\nFees are low.", title="Mooring Fees").title == "Mooring Fees"


@pytest.mark.parametrize(
    ("first", "line", "title"),
    [
        ("# Report of the Leader", "Cllr. Ann Ash", "Report of the Leader"),
        ("# Report of the Leader", "Subject: Cllr. Ann Ash", "Cllr. Ann Ash"),
        ("# Report of the Leader", "# Tribute to Cllr. Ann Ash", "Tribute to Cllr. Ann Ash"),
        ("# Report of the Leader", "# Councillor Allowances", "Councillor Allowances"),
        ("# Report of the Leader", "# Councillor Training Plan", "Councillor Training Plan"),
        ("# Report of the Leader", "# Rose Hill", "Rose Hill"),
    ],
)
def test_a_members_report_is_named_by_its_heading_and_not_by_their_name(first, line, title):
    assert report(f"{first}\n# Cabinet - 4 June 2030\n{line}\n# Summary\nFees are low.").title == title


@pytest.mark.parametrize(
    ("top", "author"),
    [
        ("# Report of the Leader", "Cllr. Ann Ash"),
        ("From: Leader", "Leader"),
        ("| Report of | Leader |", "Leader"),
        ("Report of the Town Clerk\nWards: All", "Town Clerk"),
    ],
)
def test_the_member_is_the_author_unless_a_field_gives_one(top, author):
    assert report(f"{top}\n# Cabinet - 4 June 2030\nCllr. Ann Ash\n# Summary\nFees are low.").author == author
