"""The title blocks of short, plain reports."""

import pytest

from agendaparse import parse_text
from agendaparse.grammar.reports.contact_lines import ContactLine, read_contact_lines
from agendaparse.models import Report
from tests.extractors.reports import build
from tests.support.limits import known_limit


def report(head: str) -> Report:
    return build.report(f"{head}\nThe barn is nearly empty.\n# Recommendation\nBuy salt.")


@pytest.mark.parametrize(
    ("head", "title"),
    [
        ("# Report: Gritting", "Gritting"),
        ("# Part 4: Papers\nReport 2: Salt Bins", "Salt Bins"),
        ("Officer Report - Salt Bins", "Salt Bins"),
        ("Paper B: Salt Bins", "Salt Bins"),
        ("# Annual Report: Salt Bins", "Annual Report: Salt Bins"),
        ("Salt Bins and Winter Gritting\nRoutes for 2031", "Salt Bins and Winter Gritting Routes for 2031"),
        ("Board Meeting 7 May 2030 - Salt report\nSalt for the Winter", "Salt for the Winter"),
        ("Budget Review", "Budget Review"),
        ("OFFICER REPORT\nContact Centre Hours", "Contact Centre Hours"),
        ("Audience: Everyone\nSalt for the winter", "Salt for the winter"),
        known_limit(
            "# 20 MPH Zones",
            "20 MPH Zones",
            reason="A title loses a leading number, unless its agenda item is known and starts in the same way.",
        ),
    ],
)
def test_title(head: str, title: str) -> None:
    assert report(f"{head}\nAuthor: Town Clerk").title == title


@pytest.mark.parametrize(
    ("lines", "author"),
    [
        ("Author: Town Clerk", "Town Clerk"),
        ("Report author - Ada Brook", "Ada Brook"),
        ("• Author: Town Clerk\n• Status: For decision", "Town Clerk"),
        ("Presented by Ada Brook", "Ada Brook"),
        ("Lead officer: Head of Streets", "Head of Streets"),
        ("Contact officer: Head of Streets", None),
        ("From: Ada Brook, Treasurer\nBen Cole, Parks Manager", "Ada Brook, Treasurer; Ben Cole, Parks Manager"),
        known_limit(
            "Report of:\nLead Officer\nDate: 4 May 2031",
            "Lead Officer",
            reason="'Lead Officer' or 'Portfolio Holder' alone, below 'Report of' or after the only tab of a title "
            "block, is taken for the next label.",
        ),
    ],
)
def test_author(lines: str, author: str | None) -> None:
    assert report(f"# Gritting\n{lines}").author == author


def test_a_value_shows_that_a_label_lacks_its_colon() -> None:
    found = report("# Gritting\n# Status For Decision\n# Portfolio Holder Cllr Ash\n# Contact Officer Ada Brook")
    assert found.status == "For Decision"
    assert [person.name for person in (*found.portfolio_holders, *found.contact_officers)] == ["Ash", "Ada Brook"]


@pytest.mark.parametrize(("lines", "status"), [("For decision", "For decision"), ("For decision\nFor noting", None)])
def test_a_status_needs_no_label(lines: str, status: str | None) -> None:
    assert report(f"# Gritting\nAuthor: Town Clerk\n{lines}").status == status


@pytest.mark.parametrize("name", ["Scrutiny Committee", "Executive Board"])
def test_a_meeting_line_has_no_label(name: str) -> None:
    found = report(f"# Gritting\n# {name} - 4 May 2031\nAuthor: Town Clerk")
    assert (found.committee, str(found.date)) == (name, "2031-05-04")


def test_each_other_body_may_have_its_own_paragraph() -> None:
    found = report("# Gritting\nAlso considered by: Cabinet - 4 May 2031\nCouncil - 9 June 2031\nKey decision: No")
    assert [entry.body for entry in found.also_considered_by] == ["Cabinet", "Council"]


@pytest.mark.parametrize(("value", "role"), [("Ada Brook, Parks", "Parks Officer"), ("Ada Brook", None)])
def test_officer_ends_a_post_or_starts_a_label(value: str, role: str | None) -> None:
    (contact,) = report(f"# Gritting\nContact: {value} Officer Tel: 01632 960111").contact_officers
    assert (contact.name, contact.role) == ("Ada Brook", role)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (
            "Ada Brook, Ben Cole Tel: 01632 960111, Tel: 01632 960222",
            ["Ada Brook 01632 960111", "Ben Cole 01632 960222"],
        ),
        ("Ada Brook, Street Scene Tel: 01632 960111", ["Ada Brook 01632 960111"]),
    ],
)
def test_a_comma_separates_contacts_who_each_have_a_number(text: str, expected: list[str]) -> None:
    contacts = read_contact_lines([ContactLine(text, [])], only_contacts=True)
    assert [f"{contact.name} {contact.telephone}" for contact in contacts] == expected


@pytest.mark.parametrize("separator", ["\t", " | "])
def test_a_title_block_may_be_typed_in_two_columns(separator: str) -> None:
    rows = [("Committee", "Cabinet"), ("Subject", "Salt Bins"), ("Report of", "Town Clerk"), ("Key decision", "No")]
    (found,) = parse_text("\n".join(map(separator.join, rows)) + "\n\nRecommendation\nThat salt be bought.").reports
    assert (found.title, found.author, found.key_decision) == ("Salt Bins", "Town Clerk", False)


def test_the_date_under_a_contact_is_not_part_of_the_post() -> None:
    found = build.report("# Gritting\n# Background\nIt snows.\n# Contact\nAda Brook, Parks Officer\nDated 4 May 2031")
    assert [contact.role for contact in found.contact_officers] == ["Parks Officer"]


def test_a_list_of_fields_in_the_body_is_not_the_title_block() -> None:
    head = "Report: Gritting\nAuthor: Town Clerk\n\nThe work is going well this year.\n\n"
    (found,) = parse_text(f"{head}- Title: Ice Survey\n- Author: Jo Fir\n\nRecommendation\n\nThat it be done.").reports
    assert (found.title, found.author) == ("Gritting", "Town Clerk")


@pytest.mark.parametrize(("meeting", "date"), [("Board", "2030-05-07"), ("Cabinet", "2030-05-01")])
def test_a_running_head_gives_the_date_of_its_own_meeting(meeting: str, date: str) -> None:
    head = f"{meeting} Meeting 7 May 2030 - Salt report\n# Salt for the Winter\n1 May 2030\nReport to: Harbour Board"
    assert str(report(head).date) == date


@pytest.mark.parametrize(("line", "classification"), [("Section A", None), ("Part I", "Part I")])
def test_the_letter_of_a_section_is_no_classification(line, classification):
    text = f"{line}\n\nTitle: Pier Repairs\n\nAuthor: Town Clerk\n\nRecommendation\n\nThat it be mended.\n"
    (found,) = parse_text(text).reports
    assert (found.title, found.classification) == ("Pier Repairs", classification)


@pytest.mark.parametrize(
    "heading", ["Acknowledgements", "Contents Page", "Abbreviations Used", "Main Report", "Glossary"]
)
@pytest.mark.parametrize("title", ["Salt for the Winter", None])
def test_a_section_heading_is_not_the_title(heading, title):
    assert report(f"{title or 'Report to: Cabinet'}\n# {heading}\nDate: 7 May 2030\nAuthor: Town Clerk").title == title


@pytest.mark.parametrize(
    "title", ["Issues and Options", "Contents Insurance", "Introduction of Charges", "Planning Policy"]
)
def test_a_title_may_start_like_a_section_heading(title):
    assert report(f"# {title}\nReport to: Cabinet\nAuthor: Town Clerk").title == title
