"""The lists of appendices and background papers."""

from dataclasses import replace

import pytest

import agendaparse
from agendaparse.pipeline.checks.completeness.reports import check_report
from tests.extractors.reports import build
from tests.extractors.reports.build import items, para, report, report_of

HEAD = "# Gritting\nReport of: Head of Streets\n"
NUMBERED_HEAD = "Report to: Cabinet\nDate: 4 May 2031\nSubject: Pier\nReport of: Head of Ports\n# 1. Recommendations\n"
TOP = "Title: Moorings\nReport of: Town Clerk\n# Background\nThe berths are full.\n"
HISTORY = "| Deadline | May |\n| Sent | June |\n| Printed | July |\n| Seen | August |\n| Key decision | No |\n"
GLOSSARY = "| Term | Meaning |\n| Berth | A place for a boat |\n| Slip | A ramp |\n"


def papers(found):
    return [paper.title for paper in found.background_papers]


@pytest.mark.parametrize(
    "listed",
    [
        "# Accompanying documents\n1. Chart\n2. Fees",
        "# What comes with this\nAppendix A - Chart\nAppendix B - Fees",
        "# 2. Appendices\n1. Chart\n2. Equality Impact Assessment",
        "# 2. Appendices\n1. Risk Assessment\n2. Chart",
        "# 2. Appendices\nAppendix 1 - Financial Implications\nAppendix 2 - Chart",
    ],
)
def test_appendices(listed):
    found = report(f"{NUMBERED_HEAD}That it be sold.\n{listed}\n# 3. Legal Implications\nThere are none.")
    assert list(found.appendices) == listed.splitlines()[1:]


@pytest.mark.parametrize("kept", [0, 1])
def test_a_lost_entry_is_reported(kept):
    text = (
        f"{NUMBERED_HEAD}(1) To sell it.\n(2) To tell the tenant.\n# Appendices\nAppendix A - Chart\nAppendix B - Fees"
    )
    pack = agendaparse.parse(text.replace("\n", "\n\n").encode())
    whole, blocks = pack.reports[0], pack.sections[0].blocks
    part = whole.recommendations[0].model_copy(update={"text": whole.recommendations[0].clauses[kept].text})
    damaged = whole.model_copy(update={"recommendations": (part,), "appendices": (whole.appendices[kept],)})
    assert not list(check_report(whole, blocks))
    assert [one.code for one in check_report(damaged, blocks)] == ["decision-unclaimed", "field-missing"]


def test_appendices_marked_no_are_not_attached() -> None:
    text = "# Appendices\nAppendix A - Map YES\nAppendix B - Costs NO\n# Background Papers\nNone"
    found = build.report(f"{HEAD}# Background\nText.\n{text}")
    assert found.appendices == ("Appendix A - Map",)
    assert found.background_papers == ()
    assert any("Appendix B" in p.text for part in found.content for p in part.paragraphs)


def test_text_after_none_is_not_a_background_paper() -> None:
    text = "# Background Papers\nNone\nCleared by the Monitoring Officer on 4 March 2031"
    found = build.report(f"{HEAD}# Background\nText.\n{text}")
    assert found.background_papers == ()
    assert any("Cleared by" in p.text for part in found.content for p in part.paragraphs)


def test_background_papers_with_links() -> None:
    text = "# Background Papers\nThe survey of 2030\nhttps://example.org/survey.pdf\nThe letter of May"
    found = build.report(f"{HEAD}# Background\nText.\n{text}").background_papers
    assert [(p.title, p.url) for p in found] == [
        ("The survey of 2030", "https://example.org/survey.pdf"), ("The letter of May", None),
    ]  # fmt: skip


def test_a_background_paper_may_name_who_holds_it() -> None:
    found = build.report(f"{HEAD}# Background Papers\nPlanning file 31/00123 (held by Jo Ash, tel. 01632 960001)")
    assert len(found.background_papers) == 1


def test_column_headers_are_not_background_papers() -> None:
    text = "# Background papers\n| Paper | Date | Contact |\n| Survey of routes | May 2029 | Ada Brook |"
    assert [paper.title for paper in build.report(HEAD + text).background_papers] == ["Survey of routes"]


def test_a_sentence_about_the_appendices_is_not_an_appendix() -> None:
    found = build.report("""
        # Appendices
        Appendices 'A' and 'B' are attached to this report and are listed below for clarity.
        Appendix 'A' - Roads
        Appendix 'B' - Plans
    """)
    assert found.appendices == ("Appendix 'A' - Roads", "Appendix 'B' - Plans")


def test_a_label_above_its_value_and_lists_in_one_table() -> None:
    found = build.report(f"""{HEAD}# 1. Background
        1.1 It snows.
        # Lead Councillor
        Councillor Ada Brook, Lead Member for Streets
        # Document Information
        | Background papers | |
        | None | |
        | Appendices to the report | |
        | Appendix A | Map of the routes |
    """)
    assert [part.heading for part in found.content] == ["Background"]
    assert [person.name for person in found.portfolio_holders] == ["Ada Brook"]
    assert found.appendices == ("Appendix A Map of the routes",)
    assert (found.background_papers, found.signatories) == ((), ())


def test_numbered_labels_and_list_entries_are_in_the_body_too() -> None:
    found = build.report("""
Report of: Olive Tarn, Clerk of Works
# 1. Introduction
1.1 Forty bins are worn.
# 2. Key Decision
2.1 This is not a key decision.
# 3. Appendices
3.1 Appendix 1 – Implications
3.2 Appendix 2 – Map
# 4. Background papers
Survey of salt bins, May 2030
Signed (Clerk of Works)""")
    assert found.key_decision is False
    assert [part.number for part in found.content][:2] == ["1", "2"]
    assert found.appendices == ("Appendix 1 – Implications", "Appendix 2 – Map")
    assert [one.title for one in found.background_papers] == ["Survey of salt bins, May 2030"]


def test_implications_key_decision_member_and_papers_at_the_end() -> None:
    text = """# Implications
    | Implications | Relevant Y/N | Details |
    | Legal | Y | The Council may take the grant. |
    | Financial | Y | The grant is paid in May. |
    | Safeguarding | N | None |
    # KEY DECISION: YES
    Cabinet Member for Parks and Play: Councillor Ann Lee
    # Linked papers
    # List of Background Papers
    | Document | Location |
    | Play Strategy 2030 | Room 4 |"""
    found = build.report(f"{HEAD}# Background\nText.\n{text}")
    assert [(one.kind, one.text) for one in found.implications] == [
        ("Legal", "The Council may take the grant."),
        ("Financial", "The grant is paid in May."),
        ("Safeguarding", "None"),
    ]
    assert found.key_decision
    assert [one.name for one in found.portfolio_holders] == ["Ann Lee"]
    assert [paper.title for paper in found.background_papers] == ["Play Strategy 2030"]


@pytest.mark.parametrize(
    "after",
    ["Ada Brook\nDirector of Place\nCounty Hall", "Ada Brook : Extension 6123", "Electoral Divisions Affected\nAll"],
)
def test_what_follows_the_background_papers_is_not_one_of_them(after: str) -> None:
    found = build.report(f"{HEAD}# Background\nText.\n# Public Background Papers\nSurvey of 2030\n{after}\nRef: AB/12")
    assert [paper.title for paper in found.background_papers] == ["Survey of 2030"]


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


NOTE = "The harbour board has seen this report."
PAPER_TABLE = "| Title | Date | Location |\n| Survey | May 2029 | Guildhall |\n"


@pytest.mark.parametrize(
    ("listed", "titles"),
    [
        (PAPER_TABLE + NOTE, ["Survey"]),
        (f"1. Survey\n{NOTE}", ["Survey"]),
        (f"{PAPER_TABLE}Tide tables", ["Survey", "Tide tables"]),
        ("1. Survey\nThe plan is online www.example.org.", ["Survey", "The plan is online"]),
        ("The survey is kept at the Guildhall.", ["The survey is kept at the Guildhall."]),
        ("1. Survey\n(Cabinet, May 2029)", ["Survey (Cabinet, May 2029)"]),
    ],
)
def test_a_note_below_the_entries_is_not_a_background_paper(listed, titles):
    found = report(f"{TOP}# Background papers\n{listed}")
    assert [paper.title for paper in found.background_papers] == titles
    assert (found.content[-1].paragraphs[-1].text == NOTE) is (NOTE in listed)


def test_an_underlined_link_is_a_paper_and_not_a_heading():
    link = replace(para("Survey (draft)", "https://example.org/survey"), lead="Survey")
    found = report_of([*items(f"{TOP}# Background papers"), link])
    assert [paper.title for paper in found.background_papers] == ["Survey (draft)"]


@pytest.mark.parametrize(
    ("mark", "last", "count"),
    [
        ("# ", "3. Equality Impact Assessment\n4. Legal implications\n5. Map", 5),
        ("# ", "3. Equality Impact Assessment\n# 3. Contact\nAnn Ash", 3),
        ("# ", "3. Recommendations\n4. Background papers\n5. Map", 5),
        ("", "3. Equality Impact Assessment\n4. Map", 4),
        ("", "3. Equality Impact Assessment", 3),
        ("", "3. Legal implications\nThe pier is ours.", 2),
        ("# ", "3. Legal implications\nThe pier is ours.", 2),
        ("# ", "3. Background papers\nNone", 2),
        ("# ", "# 3. Legal implications\nThe pier is ours.", 2),
    ],
)
def test_an_entry_may_have_the_number_of_the_next_section(mark, last, count):
    found = report(f"{NUMBERED_HEAD}That the pier be let.\n{mark}2. Appendices\n1. Chart\n2. Fees\n{last}")
    assert len(found.appendices) == count


def test_an_acronym_is_an_entry_under_a_bold_heading():
    *top, title, chart, fees, last = items(
        f"{NUMBERED_HEAD}That it be let.\n# 2. Appendices\n1. Chart\n2. Fees\n3. EQIA"
    )
    found = report_of([*top, replace(title, bold=True), chart, fees, replace(last, capitals=True)])
    assert found.appendices[-1] == "3. EQIA"


def test_paragraphs_that_are_numbered_with_their_headings_are_no_list():
    found = report(
        f"{NUMBERED_HEAD}That the pier be let.\n2. Appendices\n3. Chart\n4. Background papers\n5. Tide Study"
    )
    assert (found.appendices, papers(found)) == (("3. Chart",), ["Tide Study"])
