"""The contact officers of a report."""

import pytest

from agendaparse import parse_text
from tests.extractors.reports import build
from tests.extractors.reports.build import report

HEAD = "# Gritting\nReport of: Head of Streets\n"
TOP = "Title: Moorings\nReport of: Town Clerk\n# Background\nThe berths are full.\n"


def papers(found):
    return [paper.title for paper in found.background_papers]


def contacts(found):
    return [(contact.name, contact.role) for contact in found.contact_officers]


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


@pytest.mark.parametrize(
    "text",
    [
        "# Contact Details\n| Author: | Chief Officer Responsible for the report: |\n"
        "| Jo Fir | Sam Reed |\n| Parks Manager | Director of Place |\nVersion: Final Draft",
        "# Contact Details\n| Jo Fir | Parks Manager |\n| Councillor Ash | Leader |",
        "# Jo Fir\n# Parks Manager\n01632 960111",
        "Jo Fir - Parks Manager\nT: 01632 960111\nE: jo@example.org",
        "Jo Fir\nParks Manager, 01632 960111",
        "# Contact Details\n| Author: | Jo Fir |\n| Job title: | Parks Manager |",
        "# Contact Details\nAuthor:\nJo Fir\nParks Manager",
    ],
)
def test_a_contact_is_read_with_their_post(text):
    assert contacts(report(TOP + text)) == [("Jo Fir", "Parks Manager")]


@pytest.mark.parametrize(
    "first_row", ["Jo Fir | Mondays", "Mondays | Parks Manager", "Jo Fir", "Consulted: | Signed off:"]
)
def test_another_table_under_the_contacts_gives_none(first_row):
    assert (
        contacts(report(f"{TOP}# Contact Details\n| {first_row} |\n| Sam Reed | Fridays |\n| Di Yew | Sundays |")) == []
    )


@pytest.mark.parametrize("last_line", ["Jo Fir\n# Timetable", "Jo Fir\n01632 960111\n# Parks Manager"])
def test_only_a_post_directly_under_a_name_stays_in_the_contacts(last_line):
    found = report(f"{TOP}# Contact Details\n{last_line}\nWork starts in May.")
    assert found.content[-1].paragraphs[0].text == "Work starts in May."


@pytest.mark.parametrize(
    ("between", "email"), [("Wards: All", "fir@example.org"), ("Portfolio holder: Cllr Ash", None)]
)
def test_details_after_a_portfolio_holder_are_not_those_of_the_contact(between, email):
    (contact,) = report(
        f"Contact officer: Jo Fir\nTel: 01632 960111\n{between}\nEmail: fir@example.org\n{TOP}"
    ).contact_officers
    assert (contact.telephone, contact.email) == ("01632 960111", email)


@pytest.mark.parametrize("below", ["She retires in May.\n01632 960111", "Parks Manager\nShe retires in May."])
def test_a_name_starts_no_contacts_without_details_directly_below_it_or_its_post(below):
    assert report(f"{TOP}# Jo Fir\n{below}").content[-1].heading == "Jo Fir"


@pytest.mark.parametrize(
    ("rest", "is_contact"), [("contact: Jo Fir", True), ("Letter: Jo Fir", False), ("Contact: a guide", False)]
)
def test_a_contact_on_the_line_of_a_heading_is_not_in_its_list(rest, is_contact):
    found = report(f"{TOP}1. They cost little.\nBackground papers: {rest}\nSurvey")
    assert papers(found) == (["Survey"] if is_contact else [rest, "Survey"])
    assert contacts(found) == ([("Jo Fir", None)] if is_contact else [])


def test_the_heading_may_name_the_director_too():
    found = report(f"{TOP}# 6. Report Author and Relevant Director\nJo Fir, Engineer")
    assert [contact.name for contact in found.contact_officers] == ["Jo Fir"]


def test_an_address_that_spells_another_officers_name_is_that_officers():
    lines = "Jo Fir, Engineer\nSam Ash, Surveyor\n01632 960111\njo.fir2@example.org"
    found = report(f"{TOP}# Contact details\n{lines}").contact_officers
    assert [(contact.name, contact.telephone, contact.email) for contact in found] == [
        ("Jo Fir", None, "jo.fir2@example.org"),
        ("Sam Ash", None, None),
        (None, "01632 960111", None),
    ]


def test_an_address_below_another_officers_details_is_no_contact_of_its_own():
    lines = "Jo Fir, Engineer\nSam Ash, Surveyor\nEmail: sam.ash@example.org\nEmail: jo.fir@example.org"
    found = report(f"{TOP}# Contact details\n{lines}").contact_officers
    assert [contact.email for contact in found] == ["jo.fir@example.org", "sam.ash@example.org"]


def test_an_officer_may_give_the_address_of_a_colleague_who_gives_it_too():
    lines = "Jo Fir, Engineer\njo.fir@example.org\nSam Ash, Surveyor\njo.fir@example.org"
    found = report(f"{TOP}# Contact details\n{lines}").contact_officers
    assert [contact.email for contact in found] == ["jo.fir@example.org"] * 2


def test_an_officer_keeps_an_address_with_the_long_form_of_their_name():
    lines = "Jo Fir, Engineer\njoanna.fir@example.org\nJoanna Fir, Surveyor"
    assert report(f"{TOP}# Contact details\n{lines}").contact_officers[0].email == "joanna.fir@example.org"


def test_an_officer_keeps_the_number_below_their_name_if_the_address_above_it_is_anothers():
    lines = "Jo Fir, Engineer\nCorporate Directors\njo.fir@example.org\nSam Ash, Surveyor\n01632 960111"
    found = report(f"{TOP}# Contact details\n{lines}").contact_officers
    assert [(contact.name, contact.telephone, contact.email) for contact in found] == [
        ("Jo Fir", None, "jo.fir@example.org"),
        ("Sam Ash", "01632 960111", None),
    ]


@pytest.mark.parametrize("place", ["{contact}\n\n{body}", "\n{body}\n\n{contact}"])
@pytest.mark.parametrize("extension", [" ext. 4417", " Ext: 4417", " (ext 4417)", ", extn. 4417", " (Ext: 4417)", ""])
def test_a_number_keeps_its_extension(place, extension):
    contact = f"Contact Officer: Jo Fir, Tel: 01632 960000{extension} Email: jo@harnwell.example"
    text = place.format(contact=contact, body="1. Recommendation\n\nThat the pier be let.")
    (found,) = parse_text(f"Report to: Cabinet\nDate: 4 June 2030\nTitle: Pier\n{text}").reports[0].contact_officers
    assert (found.name, found.telephone, found.email) == ("Jo Fir", f"01632 960000{extension}", "jo@harnwell.example")
