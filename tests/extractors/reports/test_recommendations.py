"""The recommendations of a report: where they start and end, whom they address, and their clauses."""

from __future__ import annotations

import pytest

from agendaparse.document import Block
from tests.extractors.reports import build

HEAD = "# Gritting\nReport of: Head of Streets\n"


@pytest.mark.parametrize(
    ("text", "to", "clauses"),
    [
        ("# Recommendations\nCabinet is asked to:\n(a) note the routes; and\n(b) agree them.", "Cabinet", ["a", "b"]),
        (
            "# Recommendation\nThat the Streets Committee:\n1. Notes the routes.\n2. Agrees them.",
            "Streets Committee",
            ["1", "2"],
        ),
        ("# 2. Recommendations\n2.1 It is recommended that Cabinet:\n(i) notes;\n(ii) agrees.", "Cabinet", ["i", "ii"]),
        ("Recommendation to Cabinet: That the routes be noted.", "Cabinet", []),
        ("# RECOMMENDED\nThat the routes be noted.", None, []),
        ("# Recommendations\nMembers are asked to note the routes.", None, []),
        ("# 2. Recommendations\nIt is recommended that the Committee notes the routes.", "Committee", []),
        ("# 2. Recommendations\nIt is recommended that the parish notes the routes.", None, []),
        ("# Recommendation/s\nThat the routes be noted.", None, []),
        ("# Recommendation that the Portfolio Holder:\na) notes;\nb) agrees.", "Portfolio Holder", ["a", "b"]),
        (
            "# 1. Recommendations\nThe Streets Committee RESOLVE that:-\n# 1) the routes be noted\n# 2) this be told",
            "Streets Committee",
            ["1", "2"],
        ),
        ("# Recommendations\nThat Cabinet:\n(a) notes;\n(b) agrees.\n~~~~~\nSigned: Ada Brook", "Cabinet", ["a", "b"]),
        ("# Recommendations\n(a) agree:\n(i) the north; and\n(ii) the south; and\n(b) note it.", None, ["a", "b"]),
    ],
)
def test_addressee_and_clauses(text: str, to: str | None, clauses: list[str]) -> None:
    found = build.report(f"{HEAD}{text}\n# Introduction\nThe recommendations of 2030 were carried out.").recommendations
    assert len(found) == 1
    assert found[0].to == to
    assert [clause.label for clause in found[0].clauses] == clauses


def test_the_next_numbered_section_is_not_a_clause() -> None:
    asked = "# 2. Recommendations\nThat Cabinet:\n1. notes the routes; and\n2. agrees them."
    found = build.report(f"{HEAD}{asked}\n# 3. Background\nIt snows.")
    assert [clause.label for clause in found.recommendations[0].clauses] == ["1", "2"]
    assert [part.heading for part in found.content] == ["Background"]


def test_each_body_has_its_own_recommendation_and_repeats_are_merged() -> None:
    text = """
    Recommendation to Streets Committee: That the routes be considered.
    Recommendation to Cabinet: That the routes be agreed for the winter of 2031.
    # Introduction
    Text.
    # Recommendation to Cabinet
    That the routes be agreed for the winter of 2031;
    """
    found = build.report(HEAD + text).recommendations
    assert [entry.to for entry in found] == ["Streets Committee", "Cabinet"]


def test_a_lead_in_to_another_body_does_not_start_a_section() -> None:
    text = """
    ## 2. Recommendations
    Cabinet is asked to:
    (a) recommend the plan to the County Council.
    ## The County Council is asked to:
    (a) adopt the plan.
    ## 3. Background
    Text.
    """
    found = build.report(HEAD + text)
    assert [entry.to for entry in found.recommendations] == ["Cabinet", "County Council"]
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


def test_a_recommendation_may_cite_a_paragraph() -> None:
    text = "# Recommendations\nAs set out in paragraph 3.1, that the fee be raised."
    assert len(build.report(f"{HEAD}{text}").recommendations) == 1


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


@pytest.mark.parametrize(
    ("text", "clauses"),
    [
        ("2.1 Members are asked to note the plan\n2.2 Members are asked to agree the fees", ["2.1", "2.2"]),
        (
            "5.1 Approve subject to these conditions:-\n1. That the frames be of wood.\n2. That they be green.",
            ["1", "2"],
        ),
        ("5.1 That the fees be agreed.", []),
    ],
)
def test_a_paragraph_number_is_not_a_clause_label(text: str, clauses: list[str]) -> None:
    (found,) = build.report(f"# 2. Recommendations\n{text}\n# 3. Background\n3.1 It rained.").recommendations
    assert [clause.label for clause in found.clauses] == clauses
    assert found.text.startswith("2.1 Members" if clauses[:1] == ["2.1"] else ("Approve", "That"))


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
