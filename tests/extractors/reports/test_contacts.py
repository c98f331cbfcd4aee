"""The contact officers of a report."""

from __future__ import annotations

from tests.extractors.reports import build

HEAD = "# Gritting\nReport of: Head of Streets\n"


def test_a_contact_printed_twice_is_merged() -> None:
    text = f"""{HEAD}Contact Officer: Tom Hale
    # Background
    Text.
    # Contact details
    Tom Hale
    Streets Engineer
    01632 960123
    tom.hale@example.gov.uk
    Ann Marsh, Head of Streets
    01632 960124
    """
    found = build.report(text).contact_officers
    assert [(c.name, c.role, c.telephone) for c in found] == [
        ("Tom Hale", "Streets Engineer", "01632 960123"), ("Ann Marsh", "Head of Streets", "01632 960124"),
    ]  # fmt: skip


def test_contact_details_in_a_table_of_labels() -> None:
    text = (
        "# 12. Report author contact details\n| Name | Ada Brook |\n| Title | Streets Manager |\n| Tel | 01632 960001 |"
    )
    (found,) = build.report(f"{HEAD}# Introduction\nText.\n{text}").contact_officers
    assert (found.name, found.role, found.telephone) == ("Ada Brook", "Streets Manager", "01632 960001")


def test_a_closing_sentence_names_the_contact() -> None:
    closing = "This report was written by Ada Brook, who can be contacted on 01632 960001 or ada.brook@example.gov.uk."
    found = build.report(f"{HEAD}# Background Papers\nNone.\n{closing}")
    assert [(c.name, c.email) for c in found.contact_officers] == [("Ada Brook", "ada.brook@example.gov.uk")]
    assert found.background_papers == ()


def test_a_telephone_number_for_residents_is_not_a_contact() -> None:
    closing = "For further information on grants residents may contact The Hall on 01632 960001."
    assert build.report(f"{HEAD}Name: Winter Hill\n# Conclusion\n{closing}").contact_officers == ()


def test_a_postal_address_is_not_a_contact() -> None:
    text = "Contact Officer: Ada Brook, Head of Streets\nSaltby Square\nTel: 01632 960123 Room: G9"
    assert [entry.name for entry in build.report(f"{HEAD}{text}\n# Introduction\nText.").contact_officers] == [
        "Ada Brook"
    ]


def test_contacts_and_papers_in_a_table_at_the_end() -> None:
    text = """
    # Background
    Text.
    | Contact person | Ada Brook, Engineer, 01632 960123 |
    | Background papers | Survey of routes, 2029 |
    | Please contact the report author if you need this in another format | |
    """
    found = build.report(HEAD + text)
    assert [entry.name for entry in found.contact_officers] == ["Ada Brook"]
    assert [paper.title for paper in found.background_papers] == ["Survey of routes, 2029"]


def test_contacts_in_bullets_with_their_posts_in_brackets() -> None:
    people = "• Ada Brook (Head of Streets, Parks and Play)\n• 01632 960123\n• Ben Carr (Engineer)\n• 01632 960124"
    found = build.report(f"{HEAD}# Background\nText.\n# Contact details\n{people}").contact_officers
    assert [(entry.name, entry.role) for entry in found] == [
        ("Ada Brook", "Head of Streets, Parks and Play"),
        ("Ben Carr", "Engineer"),
    ]


def test_a_job_title_over_two_lines_may_end_in_digits() -> None:
    text = "Report Author: Ada Brook\nAssistant Director - For Sporting\nClubs and Young People 5-19\n01632 960123"
    (found,) = build.report(f"{HEAD}# Background\nText.\n# Contact details\n{text}").contact_officers
    assert found.role == "Assistant Director - For Sporting Clubs and Young People 5-19"


def test_the_details_of_the_lead_member_are_not_the_authors() -> None:
    lines = "Author: Ada Brook\nEmail: ada@example.gov.uk\nLead Member: Bo Elm\nEmail: bo@example.gov.uk"
    found = build.report(f"{HEAD}{lines}\n# Introduction\nText.")
    assert [(one.name, one.email) for one in found.contact_officers] == [("Ada Brook", "ada@example.gov.uk")]
