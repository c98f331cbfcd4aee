"""The lists, contacts and signatures at the end of a report are told apart by what is around them."""

import pytest

import agendaparse
from tests.extractors.reports.build import items, para, report, report_of

TOP = "Title: Moorings\nReport of: Town Clerk\n# Background\nThe berths are full.\n"
HISTORY = "| Deadline | May |\n| Sent | June |\n| Printed | July |\n| Seen | August |\n| Key decision | No |\n"
GLOSSARY = "| Term | Meaning |\n| Berth | A place for a boat |\n| Slip | A ramp |\n"


def papers(found):
    return [paper.title for paper in found.background_papers]


def contacts(found):
    return [(contact.name, contact.role) for contact in found.contact_officers]


def signatories(found):
    return [(signatory.name, signatory.role) for signatory in found.signatories]


@pytest.mark.parametrize(
    ("grid", "expected"),
    [
        (
            HISTORY + "| Background information | 1. Harbour Survey |\n| Appendices | Appendix 1 - Fees |",
            ["Harbour Survey"],
        ),
        ("| Background information | It silted up. |\n" + HISTORY + "| Appendices | Appendix 1 - Fees |", []),
    ],
)
def test_background_information_next_to_the_appendices_lists_papers(grid, expected):
    found = report(TOP + grid)
    assert (papers(found), found.appendices) == (expected, ("Appendix 1 - Fees",))


def test_a_wider_table_with_the_same_labels_is_data():
    assert len(report(TOP + (HISTORY + "| Appendices | Two |\n").replace("|\n", "| Clerk |\n")).tables) == 1


@pytest.mark.parametrize(
    ("banner", "header", "expected"),
    [
        ("Background papers", "Title | Location", ["Harbour Survey"]),
        ("Exhibitions", "Title | Location", []),
        ("Background papers", "Cost | Payer", []),
    ],
)
def test_background_papers_are_read_under_a_banner_and_a_header(banner, header, expected):
    assert papers(report(f"{TOP}| {banner} |\n| {header} |\n| Harbour Survey | Guildhall |")) == expected


def test_the_words_before_an_address_are_not_in_the_title():
    assert papers(report(f"{TOP}# Background papers\nHarbour Survey, available at: https://example.org/a")) == [
        "Harbour Survey"
    ]


def test_a_link_that_repeats_a_title_is_the_address_of_that_paper():
    links = [para("Link: Survey", "https://example.org/a"), para("Survey", "https://example.org/b"), para("Chart")]
    found = report_of([*items(f"{TOP}# Background papers\nChart\nSurvey"), *links])
    assert [(paper.title, paper.url) for paper in found.background_papers] == [
        ("Chart", None),
        ("Survey", "https://example.org/a"),
        ("Survey", "https://example.org/b"),
        ("Chart", None),
    ]


def test_a_table_under_the_title_of_an_appendix_is_its_content():
    found = report(
        f"{TOP}# 2. Costs\nLow.\n# 3. Appendices\n## 3.1 Appendix A: Glossary\n{GLOSSARY}## 3.2 Appendix B: Fees"
    )
    assert found.appendices == ("Appendix A: Glossary", "Appendix B: Fees")
    assert len(found.tables) == 1


@pytest.mark.parametrize(
    ("text", "last"),
    [
        ("Appendix A: Map\n| Appendix B | Fees |\n| Appendix C | Costs |", "Appendix C Costs"),
        ("| Appendix A | Map |\n| Appendix B | Fees |\n\n| Plan one | Quay |\n| Plan two | Pier |", "Plan two Pier"),
    ],
)
def test_a_table_may_continue_the_list_of_appendices(text, last):
    assert report(f"{TOP}# Appendices\n{text}").appendices[-1] == last


def test_a_table_of_background_papers_may_follow_an_appendix():
    found = report(f"{TOP}# Background papers\nAppendix A: Map\n| Title | Location |\n| Survey | Guildhall |")
    assert papers(found)[-1] == "Survey"


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("# Appendix A:\nHarbour map\n# Appendix B:\nFees", ("Appendix A: Harbour map", "Appendix B: Fees")),
        ("# Appendix A:\nThe fees have risen.", ()),
        ("# Appendix A - Fees:\nSmall boats", ()),
        ("# Appendix A\nHarnwell Council", ()),
        ("# Appendix A:", ()),
        ("# Fees:\nSmall boats", ()),
    ],
)
def test_an_appendix_may_be_listed_as_a_label_above_its_title(text, expected):
    assert report(TOP + text).appendices == expected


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


@pytest.mark.parametrize("link", ["Link to the plans:\nhttps://example.org/a", "https://example.org/a"])
def test_a_link_may_follow_the_signature(link):
    found = report(f"{TOP}Contact Officer: Jo Fir Extension: 7361\n# Sam Reed\n# Chief Planning Officer\n{link}")
    assert (contacts(found), signatories(found)) == ([("Jo Fir", None)], [("Sam Reed", "Chief Planning Officer")])


@pytest.mark.parametrize(
    ("lines", "is_signature"),
    [
        ("**Sam Reed**\nDirector of Place", True),
        ("**Sam Reed**\n**Director of Place**", True),
        ("Sam Reed Director of Place", False),
    ],
)
def test_a_bold_name_that_markdown_joins_to_its_post_is_a_signature(lines, is_signature):
    text = f"{TOP}# Recommendation\nThat it be noted.\n# Background papers\nSurvey\n".replace("\n", "\n\n") + lines
    (found,) = agendaparse.parse_text(text).reports
    assert signatories(found) == ([("Sam Reed", "Director of Place")] if is_signature else [])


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
