"""The fields of a title block are known by their words, however they are set."""

import pytest

from agendaparse import parse_text
from agendaparse.grammar.reports.contact_names import split_people
from agendaparse.grammar.reports.field_lines import starts_report_field


def report(title="**MOORING FEES**", fields=""):
    text = (
        f"{title}\n\n**Harbour Committee - 4 June 2035**\n\nReport of Harbour Master\n\nKey Decision: No\n\n"
        f"**Summary:** The fees were last raised in 2031.\n\n{fields}\n\n**Recommendation:** That they rise.\n"
    )
    return parse_text(text).reports[0]


@pytest.mark.parametrize(
    "line",
    ["Status For Decision", "Key Decision No", "Contact Officer(s) Ida Reed", "Report of the Clerk", "Wards: All"],
)
def test_a_field(line):
    assert starts_report_field(line)


@pytest.mark.parametrize(
    "line",
    [
        "Contact Centre Review",
        "Director - Place",
        "Name: Ida Reed",
        "Tel: 01632 960100",
        "Portfolio of Investments",
        "Portfolio Holder Green Spaces",
        "Status",
    ],
)
def test_no_field(line):
    assert not starts_report_field(line)


@pytest.mark.parametrize("line_break", ["\n", "  \n", "\n\n"])
@pytest.mark.parametrize("bold", ["", "**"])
def test_labels_and_a_second_holder_on_consecutive_lines(line_break, bold):
    lines = [
        f"{bold}Portfolio Holders{bold} Cllr. Ash",
        "Cllr. Birch",
        f"{bold}Contact Officer{bold} Ida Reed Ext. 4410",
    ]
    found = report(fields=line_break.join(lines))
    assert [one.name for one in (*found.portfolio_holders, *found.contact_officers)] == ["Ash", "Birch", "Ida Reed"]
    assert found.executive_summary == "The fees were last raised in 2031."


@pytest.mark.parametrize("holder", ["Portfolio Holder Ann Ash", "**Portfolio Holder**\n\nCllr. Ann Ash"])
def test_labels_below_a_long_paragraph(holder):
    found = report(fields=f"{'The moorings are full. ' * 9}\n\n{holder}\n\nContact Ida Reed Ext. 4410")
    assert [one.name for one in (*found.portfolio_holders, *found.contact_officers)] == ["Ann Ash", "Ida Reed"]


def test_a_sentence_that_starts_like_a_field_stays_in_its_section():
    found = report(fields="Portfolio Holder Cllr Ash met the boat owners in May and has seen the figures.")
    assert found.executive_summary.endswith("has seen the figures.")


@pytest.mark.parametrize(
    "title",
    [
        "**MOORING FEES AND**  \n**HARBOUR DUES 2035**",
        "**MOORING FEES AND HARBOUR**  \n**DUES 2035**",
        "## MOORING FEES AND\n\n## HARBOUR DUES 2035",
        "MOORING FEES\n\nAND HARBOUR DUES 2035",
        "MOORING FEES AND\n\nHARBOUR DUES 2035",
    ],
)
def test_a_title_on_two_lines(title):
    assert report(title).title == "MOORING FEES AND HARBOUR DUES 2035"


@pytest.mark.parametrize("holder", ["the Executive Member for Ports", "the Leader", "Cabinet Member for the Coast"])
def test_a_portfolio_is_not_the_title(holder):
    assert report(f"Portfolio of {holder}\n\nMooring Fees Review").title == "Mooring Fees Review"


@pytest.mark.parametrize(
    ("second", "count"),
    [
        ("Tom Marsh", 2),
        ("Tom Marsh, Una Pike", 3),
        ("Grant Thornton", 1),
        ("Marsh Architects", 1),
        ("Ambry Water", 1),
        ("Counter Fraud", 1),
        ("Tom Waters", 2),
        ("Street Scene", 1),
        ("Green Spaces", 1),
        ("Parks Manager", 1),
    ],
)
def test_contacts_that_share_a_telephone(second, count):
    assert len(list(split_people(f"Ida Reed, {second}", telephones=1, is_column=True))) == count


@pytest.mark.parametrize("employer", ["Grant Thornton", "Hazel Boxwood", "Counter Fraud"])
def test_a_contact_and_where_she_works(employer):
    (contact,) = report(fields=f"Contact Officer: Ida Reed, {employer} Tel: 01632 960100").contact_officers
    assert (contact.name, contact.role) == ("Ida Reed", employer)


def test_a_name_below_the_title():
    assert report("**Mooring Fees**  \n**Ida Reed**").title == "Mooring Fees"


def test_a_ward_member_below_the_holder():
    found = report(fields="Portfolio Holder: Cllr Ash\n\nCllr Elm (Ward Member)")
    assert [one.name for one in found.portfolio_holders] == ["Ash"]


def test_prose_that_wraps_before_the_words_of_a_label():
    prose = (
        "This paper also presents to the members of the committee the Annual\n"
        "Report of the Director of Ports, which sets out in some detail the\nmain findings."
    )
    assert report(fields=prose).executive_summary.endswith(prose.replace("\n", " "))


@pytest.mark.parametrize(
    ("lines", "title"),
    [
        ("**Mooring Fees**  \n**Item 5 2031**", "Mooring Fees"),
        ("# Scrutiny Call In\n\n# Ann Ash", "Scrutiny Call In"),
        ("**Title:** Reply to the Annual  \nReport of the Auditor", "Reply to the Annual Report of the Auditor"),
        ("**Title:** Mooring Fees  \nReport of the Auditor", "Mooring Fees"),
    ],
)
def test_where_a_title_ends(lines, title):
    assert report(lines).title == title
