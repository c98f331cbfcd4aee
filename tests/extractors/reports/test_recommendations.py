"""Where the recommendations of a report start and end."""

import pytest

import agendaparse
from agendaparse.document import Block
from agendaparse.models import Recommendation
from tests.extractors.reports import build
from tests.extractors.reports.build import report
from tests.support.limits import known_limit

HEAD = "# Gritting\nReport of: Head of Streets\n"
NUMBERED_HEAD = "Report to: Cabinet\nDate: 4 May 2031\nSubject: Pier\nReport of: Head of Ports\n# 1. Recommendations\n"


def recommendations(text: str) -> tuple[Recommendation, ...]:
    return build.report(HEAD + text).recommendations


def test_the_next_numbered_section_is_not_a_clause() -> None:
    asked = "# 2. Recommendations\nThat Cabinet:\n1. notes the routes; and\n2. agrees them."
    found = build.report(f"{HEAD}{asked}\n# 3. Background\nIt snows.")
    assert [clause.label for clause in found.recommendations[0].clauses] == ["1", "2"]
    assert [part.heading for part in found.content] == ["Background"]


def test_a_less_emphasised_heading_can_end_the_recommendations() -> None:
    def bold(text: str, level: int = 2, *, capitals: bool = False) -> Block:
        return Block("heading", text, level=level, bold=True, capitals=capitals)

    body = [bold("Gritting"), bold("Site"), build.para("1. A road."), bold("RECOMMENDATION:", 1, capitals=True)]
    asked = [bold("That it be gritted subject to:"), build.para("1. Salt."), build.para("2. Sand.")]
    found = build.report_of([*body, *asked, bold("Key issues"), build.para("2. Ice.")])
    assert [clause.text for clause in found.recommendations[0].clauses] == ["Salt.", "Sand."]
    assert [part.heading for part in found.content][-1] == "Key issues"


def test_recommendations_in_a_box_under_their_heading() -> None:
    body = build.items(f"{HEAD}# Introduction\nText.")
    head = "Recommendation(s): That Cabinet resolves to:"
    body.append(build.table([head], ["1.", "Buy salt; and"], ["2.", "Spread it."]))
    body[-1].cells[0].colspan = 2
    (found,) = build.report_of(body).recommendations
    assert (found.to, [clause.label for clause in found.clauses]) == ("Cabinet", ["1", "2"])


def test_a_table_of_past_recommendations_is_data() -> None:
    body = build.items(f"{HEAD}# Introduction\nText.")
    body.append(build.table(["Recommendations"], ["Test alarms", "Done"], ["Mend doors", "Open"]))
    body[-1].cells[0].colspan = 2
    found = build.report_of(body)
    assert (found.recommendations, len(found.tables)) == ((), 1)


def test_sections_in_a_table_with_a_column_of_numbers() -> None:
    rows = [
        ["1. Purpose of report:", ""],
        ["1.1", "To agree the routes on which the council grits footways in the winter."],
        ["2. Decisions recommended:", ""],
        ["That Cabinet:", ""],
        ["2.1", "Approves the routes that are set out in the plan of the Head of Streets."],
    ]
    found = build.report_of([*build.items(HEAD), build.table(*rows)])
    assert found.purpose == rows[1][1]
    assert [(entry.to, entry.text) for entry in found.recommendations] == [("Cabinet", rows[4][1])]


def test_the_responsible_officer_is_not_part_of_the_last_recommendation() -> None:
    text = "# Recommendation\nCabinet is asked to agree the routes.\nHead of Streets\n"
    asked = "Further information can be obtained from: Ada Brook, Engineer, 01632 960123"
    found = build.report(f"{HEAD}# Background\nText.\n{text}{asked}")
    assert [entry.text for entry in found.recommendations] == ["agree the routes."]
    assert [entry.name for entry in found.contact_officers] == ["Ada Brook"]


def test_side_headings_in_a_table_below_the_title_block() -> None:
    text = "| SUMMARY | The routes serve all. |\n| RECOMMENDATION | That the routes be agreed. |\n# Site\nText."
    found = build.report(HEAD + text)
    assert found.executive_summary == "The routes serve all."
    assert [entry.text for entry in found.recommendations] == ["That the routes be agreed."]


def test_clauses_may_be_styled_as_headings() -> None:
    found = build.report("""
# 2. Recommendations
# 2.1 That the order is made with these exceptions:
# 2.2 Leave out Mill Lane
# 3. Background
The lanes are narrow.
""")
    (asked,) = found.recommendations
    assert [clause.label for clause in asked.clauses] == ["2.1", "2.2"]
    assert [part.heading for part in found.content] == ["Background"]


def test_a_reason_may_follow_each_recommendation() -> None:
    found = build.report("""
# Recommendations
The Executive is asked to:
1) approve the scheme.
Reason: Most residents want it.
2) note the petition.
Reason: So that it is answered.
""")
    (asked,) = found.recommendations
    assert asked.text == "1) approve the scheme. 2) note the petition."
    assert found.reason_for_recommendation == "Most residents want it."


def test_the_title_grid_may_hold_the_summary_and_the_recommendations() -> None:
    found = build.report("""
        # Licence for the Quay Café
        | Summary: | A licence until midnight is asked for. |
        | Conclusions: | |
        | Recommendations: | That Members decide the case |
        | Cllr B Roe – Chairman Licensing Committee | Ward(s) affected: Quay |
        | Contact Officer, telephone number, and e-mail: | Ada Brook 01632 960111 ada.brook@quay.example |
        # 1. The Application
        1.1 It came in May.
    """)
    assert found.executive_summary == "A licence until midnight is asked for."
    assert [one.text for one in found.recommendations] == ["That Members decide the case"]
    assert (found.wards, [one.name for one in found.contact_officers]) == ("Quay", ["Ada Brook"])


def test_clauses_may_follow_a_heading_that_ends_in_that() -> None:
    found = build.report("""
        # 2.0 RECOMMENDATION: That
        # 1) the grants be paid; and
        2) the halls be told.
        # 3.0 SUPPORTING INFORMATION
        3.1 Ten halls applied.
    """)
    assert [[clause.text for clause in one.clauses] for one in found.recommendations] == [
        ["the grants be paid; and", "the halls be told."]
    ]
    assert (found.content[-1].heading, found.appendices) == ("SUPPORTING INFORMATION", ())


def test_short_paragraphs_with_their_numbers_in_a_column_are_text() -> None:
    found = build.report_of(
        [
            build.table(["Report to:", "Cabinet"], ["Subject:", "Depot"], ["Date:", "4 May 2031"]),
            build.table(["2. Decisions recommended:", ""], ["That the Cabinet:-", ""], ["2.1", "Approves the plan."]),
        ]
    )
    assert found.tables == ()
    assert [one.text for one in found.recommendations] == ["Approves the plan."]


def test_a_signature_after_the_recommendations_is_not_part_of_them() -> None:
    text = "# 2. Recommendations\n2.1 That it be agreed.\nAda Brook\nHead of Streets\n# 3. Background\n3.1 It snows."
    assert [one.text for one in build.report(HEAD + text).recommendations] == ["That it be agreed."]


def test_a_label_for_the_decision_may_hold_the_recommendation() -> None:
    text = "Purpose of Report: To buy salt for the winter.\nDescription of Decision: Cabinet is asked to buy salt."
    assert [(one.to, one.text) for one in build.report(HEAD + text).recommendations] == [("Cabinet", "buy salt.")]


@pytest.mark.parametrize(
    ("heading", "after"),
    [
        ("1.2 Recommendations:", "1.3 Forward Plan:\nNotice was given."),
        ("1 - Recommendations", "2 - Link to the Plan\nIt is in the plan."),
        ("Recommendations:", "Strategy alignment:\n1. Salt keeps the roads open."),
    ],
)
def test_a_plain_heading_ends_the_recommendations(heading: str, after: str) -> None:
    clauses = "1. Buy salt.\n2. Spread it."
    (found,) = build.report(f"{HEAD}# {heading}\n{clauses}\n{after}").recommendations
    assert found.text == clauses.replace("\n", " ")


@pytest.mark.parametrize("lead_in", ["", "2.1 Cabinet is asked to approve:\n"])
@pytest.mark.parametrize("count", [2, 3, 4])
def test_bold_clauses_may_have_the_numbers_of_headings(lead_in: str, count: int) -> None:
    clauses = ["1. The new routes", "2. A second lorry", "3. A larger barn", "4. The price of salt"][:count]
    listed = "".join(f"# {clause}\n" for clause in clauses)
    text = f"# 1. Purpose\nTo plan.\n# 2. Recommendations\n{lead_in}{listed}# 3. Last Winter\n3.1 It snowed."
    assert build.report(HEAD + text).recommendations[-1].text.endswith(" ".join(clauses))


@pytest.mark.parametrize(
    "after",
    [
        "Other options considered\nTo do nothing.",
        "# ROUTES TRIED AND NOT\n# RECOMMENDED\nGrit the moor.",
        "Last winter\n2.3 The hill was closed twice.",
        "# Last winter\n2.3 The hill was closed twice.",
        "# Last winter\n2.3 The hill will be closed again.",
        "# Last winter\n2.3 The hill won't be closed again.",
        "# Courses open to us: the options\n2.3 The hill be closed.",
        "Stock list (RAG)\n| Barn | Tonnes |\n| North | 40 |\n| South | 12 |",
        "--- Stock ---\n| Barn | Tonnes |\n| North | 40 |\n| South | 12 |",
        "Gains for the town:\nFewer people will fall.",
        "Stock levels\n| Barn | Tonnes |\n| North | 40 |\n| South | 12 |",
    ],
)
def test_what_follows_the_clauses_is_not_recommended(after: str) -> None:
    (found,) = recommendations(f"# 2. Recommendations\n2.1 Buy salt.\n2.2 Spread it.\n{after}")
    assert found.text == "2.1 Buy salt. 2.2 Spread it."


@pytest.mark.parametrize(
    "text",
    [
        "2.1 Buy salt.\n# Fees\n2.2 Increase the fee.",
        "2.1 Spend these sums;\n# a) Salt\n£900;\n# b) Sand\n£400.\n2.2 Agree the fee.",
        "2.1 Leave the routes to the\nHead of Streets",
        "2.1 Leave the routes to the Leader and\nChief Finance Officer",
        "2.1 Buy salt.\n# Vehicles\n2.2 A lorry be hired.",
        "APPROVE the routes.\nDELEGATE authority to the Director for Roads",
        "1. Buy salt.\nVehicles\n2. The Clerk is to hire a lorry.",
        "That a course be chosen.\nEither:\n1. Buy salt.\nOr:\n2. Buy sand.",
        "That permission be granted.\nConditions:\n1. The barn is green.\n2. The gate is shut.",
        known_limit(
            "2.1 Buy salt.\n# Background\n2.2 Increase the fee.",
            reason="A subheading that also names a main part of a report, such as 'Reasons' or 'Background', ends "
            "the recommendations.",
        ),
        known_limit(
            "R1 Buy salt.\n# Fees\nR2 Increase the fee.",
            reason="'R1' and 'R2' are not labels of clauses, so a subheading ends such recommendations. There is a "
            "warning only if it is above the first.",
        ),
    ],
)
def test_the_clauses_are_not_cut_short(text: str) -> None:
    (found,) = recommendations(f"# 2. Recommendations\n{text}")
    assert found.text.endswith(text.rpartition("\n")[2])


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Recommendation 1: Buy salt.\nRecommendation 2: Spread it.", ["Buy salt.", "Spread it."]),
        ("Recommendation - buy salt.", ["buy salt."]),
        ("The Roads and Parks Committee is invited to buy salt.", ["buy salt."]),
        ("Residents are asked to buy salt.", []),
        ("The County Council is invited to comment.", []),
        ("The Town Council is invited to approve it.", ["approve it."]),
        ("Councillors are invited to attend the depot.", []),
        ("Members are requested to wear boots.", []),
        ("Members are invited to approve the route.", ["approve the route."]),
        (
            "Recommendation 1: Buy a tonne of salt for the north barn.\n"
            "Recommendation 2: Buy a tonne of salt for the south barn.",
            ["Buy a tonne of salt for the north barn.", "Buy a tonne of salt for the south barn."],
        ),
        ("Members are asked to buy salt.", ["buy salt."]),
        ("Recommendation 1: Lock the barn.\n# Recommendation\nNote the audit.", ["Note the audit."]),
        ("# Options\nRecommended: it is cheap.\n# Recommendation\nBuy salt.", ["Buy salt."]),
    ],
)
def test_a_paragraph_is_the_recommendation_only_without_a_heading(text: str, expected: list[str]) -> None:
    assert [entry.text for entry in recommendations(f"# Background\nIt snows.\n{text}")] == expected


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Recommendation: Buy salt\nNext steps: Order it", "Buy salt"),
        ("Recommendation: Set these fees\nAdult: £5", "Set these fees Adult: £5"),
        ("Recommendation\nThat salt be bought\nRisks\nIt may thaw.", "That salt be bought"),
    ],
)
def test_a_typed_recommendation_ends_at_the_next_field(text: str, expected: str) -> None:
    (found,) = agendaparse.parse_text(f"Subject: Gritting\nFrom: Ann Ash\n{text}").reports[0].recommendations
    assert found.text == expected


def test_a_heading_in_the_margin_ends_the_recommendation() -> None:
    rows = [
        ("Background", "1.   The barn is empty."),
        ("Recommendation", "2.   The Leader recommends that Cabinet:"),
        ("", "(a)  buys salt for the barn on the moor before the"),
        ("", "     first frost; and"),
        ("", "(b)  spreads it."),
        ("Supporting", "Appendix 1 - Routes"),
        ("Contact Points", "Ann Ash, Clerk"),
    ]
    page = "\n".join(f"{heading:25}{text}" for heading, text in rows)
    (found,) = agendaparse.parse_text(f"Subject: Gritting\nFrom: Ann Ash\n\n{page}\n\f").reports[0].recommendations
    assert found.text.endswith("(b) spreads it.")


def test_the_last_unpunctuated_line_is_not_the_caption_of_a_table() -> None:
    table = "| Barn | Tonnes |\n| North | 40 |\n| South | 12 |"
    (found,) = recommendations(f"# Recommendations\nApprove the route\nRaise salt stocks\n{table}")
    assert found.text.endswith("Raise salt stocks")


def test_next_steps_that_continue_the_numbers_are_not_recommended() -> None:
    (found,) = recommendations("# Recommendations\n1. Buy salt.\n2. Spread it.\n# Next steps\n3. Appoint a driver.")
    assert found.text == "1. Buy salt. 2. Spread it."


@pytest.mark.parametrize(
    "printed",
    [
        "1.1 That Cabinet notes:\n(a) the survey;\n(b) the cost.\n1.2 That Cabinet approves:\n(a) the lease.",
        "To note these:\n(a) the survey;\n(b) the financial implications\n(c) the risk assessment",
    ],
)
def test_no_line_of_the_recommendations_is_lost(printed):
    assert [one.text for one in report(NUMBERED_HEAD + printed).recommendations] == [printed.replace("\n", " ")]


def test_a_heading_ends_the_clauses_although_a_list_under_it_repeats_its_number():
    opening = "Subject: Pier\n# 1. Summary\nIt is old.\n# 2. Recommendations\n# 1. To sell it\n# 2. To move out"
    found = report(f"{opening}\n# 3. The pier\n(1) It is old.\n(2) It leaks.\n(3) It is shut.")
    assert [recommendation.text for recommendation in found.recommendations] == ["1. To sell it 2. To move out"]


@pytest.mark.parametrize("field", ["Author: Jo Fir", "**Author:** Jo Fir", "Author - Jo Fir"])
def test_a_recommendation_in_markdown_needs_no_empty_line_below_a_field(field):
    text = f"# Cabinet\n## Gritting\n{field}\nRecommendation: That salt be bought."
    (found,) = agendaparse.extract_reports(text=text)
    assert (found.author, [one.text for one in found.recommendations]) == ("Jo Fir", ["That salt be bought."])


@pytest.mark.parametrize(("first", "second"), [("1. ", "2. "), ("", "\n")])
def test_a_reason_in_markdown_does_not_cut_off_the_next_recommendation(first, second):
    clauses = f"{first}To buy salt.\nReason: It is cheap.\n{second}To hire a van."
    (found,) = agendaparse.extract_reports(text=f"{HEAD}\n## Recommendations\n{clauses}")
    assert found.recommendations[-1].text.endswith("To hire a van.")


@pytest.mark.parametrize("above", ["\nThe barn is empty.", "Summary: The barn is empty."])
def test_labelled_parts_in_markdown_need_no_empty_lines(above):
    text = f"# Cabinet\n## Gritting\nAuthor: Jo Fir\n{above}\nRecommendation: To buy salt.\nReason: It is cheap."
    (found,) = agendaparse.extract_reports(text=text)
    assert (found.author, [one.text for one in found.recommendations]) == ("Jo Fir", ["To buy salt."])


@pytest.mark.parametrize(
    ("first", "line", "expected"),
    [
        ("The salt;", "and to note:", "The salt;"),
        ("The salt.", "but that the following be deferred:", "The salt."),
        ("The salt.", "in these streets:", "The salt. in these streets:"),
    ],
)
def test_a_lead_in_in_lower_case_is_no_part_of_the_clause_above(first, line, expected):
    (found,) = recommendations(f"# Recommendations\nTo approve:\n1. {first}\n{line}\n2. The van.")
    assert [clause.text for clause in found.clauses] == [expected, "The van."]
