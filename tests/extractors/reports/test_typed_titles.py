"""The title and the authors of a report that is typed in one font."""

import pytest

import agendaparse


def report(head):
    return agendaparse.parse_text(f"{head}\n\nRecommendation\n\nThat salt be bought.").reports[0]


@pytest.mark.parametrize(
    ("head", "title"),
    [
        ("Budget 2031: Second Draft\nFinance Team\nAuthor: Ann Ash", "Budget 2031: Second Draft"),
        ("Roads: Winter Review\nLead officer: Ann Ash\nSalt is low.", "Roads: Winter Review"),
        ("Circulation: General\nWinter gritting\nAuthor: Ann Ash", "Winter gritting"),
        ("Paper: Salt Contract\nAuthor: Ann Ash\nBob Elm", "Salt Contract"),
        ("Briefing paper: Salt Contract\nAuthor: Ann Ash", "Salt Contract"),
        ("Report for item 6: Salt Contract\nAuthor: Ann Ash", "Salt Contract"),
        ("PART C - OFFICER REPORTS\n\nSalt Contract\nAuthor: Ann Ash", "Salt Contract"),
        ("## 6. Reports\n### 6.1 Salt Contract\nAuthor: Ann Ash", "Salt Contract"),
        ("Review of Gritting on the Moor Roads\nKey points\nSalt is low.", "Review of Gritting on the Moor Roads"),
    ],
)
def test_the_title(head, title):
    assert report(head).title == title


@pytest.mark.parametrize("separator", [": ", " – "])
@pytest.mark.parametrize("body", ["Cabinet", "the Audit Committee"])
def test_one_heading_gives_the_committee_and_the_title(body, separator):
    found = report(f"Report to {body}{separator}Winter Gritting\nAuthor: Ann Ash")
    assert (found.committee, found.title) == (body.removeprefix("the "), "Winter Gritting")


def test_labels_without_colons_do_not_continue_a_job_title():
    trail = "Lead Officer: Ann Ash, Head of Parks\n\nReport Author Bob Elm, Head of Roads\n\nVersion Draft"
    found = report(f"Title: Salt\nFrom: Town Clerk\n\nBackground\n\nIt snows on the moor.\n\n{trail}")
    assert [contact.role for contact in found.contact_officers] == ["Head of Parks", "Head of Roads"]


def test_a_telephone_number_does_not_end_the_authors():
    found = report("Title: Salt\nAuthor: Ann Ash, Clerk, 01632 960111\nBob Elm, Engineer, 01632 960112")
    assert found.author == "Ann Ash, Clerk; Bob Elm, Engineer"


@pytest.mark.parametrize(
    ("contacts", "roles"),
    [
        ("Ann Ash, Town Clerk / Head of Parks", ["Town Clerk / Head of Parks"]),
        ("Ann Ash, Town Clerk / Bob Elm, Head of Parks", ["Town Clerk", "Head of Parks"]),
    ],
)
def test_a_slash_separates_posts_or_contacts(contacts, roles):
    assert [contact.role for contact in report(f"Title: Salt\nContact officer: {contacts}").contact_officers] == roles


def test_a_remit_after_a_dash_stays_in_the_committee():
    found = report("Report to Scrutiny Committee - Roads and Parks\n\n4 June 2030\n\nWinter Gritting")
    assert (found.committee, found.title) == ("Scrutiny Committee - Roads and Parks", "Winter Gritting")
