"""Recommendations, body, implications, back matter, people and tables of reports."""

from __future__ import annotations

import datetime as dt
import importlib.util
from dataclasses import replace
from pathlib import Path

import pytest

from agendaparse.document import Block
from agendaparse.extractors.context import Context
from agendaparse.extractors.reports.tables import extract_table
from agendaparse.roles.report import DataTable
from agendaparse.roles.report.grids import grid_kind, is_data_table
from agendaparse.roles.report.implications import equality_rows
from tests.layout.build import laid, page, run

_SPEC = importlib.util.spec_from_file_location("report_build", Path(__file__).with_name("build.py"))
assert _SPEC is not None
assert _SPEC.loader is not None
build = importlib.util.module_from_spec(_SPEC)
_SPEC.loader.exec_module(build)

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
def test_recommendation(text: str, to: str | None, clauses: list[str]) -> None:
    found = build.report(f"{HEAD}{text}\n# Introduction\nThe recommendations of 2030 were carried out.").recommendations
    assert len(found) == 1
    assert found[0].to == to
    assert [clause.label for clause in found[0].clauses] == clauses


def test_a_section_whose_number_follows_the_last_clause_is_no_clause() -> None:
    asked = "# 2. Recommendations\nThat Cabinet:\n1. notes the routes; and\n2. agrees them."
    found = build.report(f"{HEAD}{asked}\n# 3. Background\nIt snows.")
    assert [clause.label for clause in found.recommendations[0].clauses] == ["1", "2"]
    assert [part.heading for part in found.content] == ["Background"]


def test_recommendations_to_two_bodies_are_two_and_a_repeated_one_is_one() -> None:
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


def test_a_lead_in_to_another_body_starts_no_section() -> None:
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


def test_paragraphs_bullets_and_levels() -> None:
    text = """
    # 1. Introduction
    1.1 Each route takes three hours:
    • the market place
    • the station
    and the driver then rests.
    # 2. Routes
    ## The north
    2.1 There are four.
    """
    found = build.report(HEAD + text)
    first = found.section("Introduction")
    assert first is not None
    assert first.number == "1"
    assert [(p.number, p.bullets) for p in first.paragraphs] == [("1.1", ("the market place", "the station"))]
    assert first.paragraphs[0].text == "Each route takes three hours: and the driver then rests."
    assert [(part.heading, part.level) for part in found.content] == [
        ("Introduction", 1),
        ("Routes", 1),
        ("The north", 2),
    ]


def test_only_numbered_implications_are_in_the_body_too() -> None:
    plain = build.report(f"{HEAD}# Background\nText.\n# Key Implications\n## Financial\nNone.\n## Legal\nNone at all.")
    assert [entry.kind for entry in plain.implications] == ["Financial", "Legal"]
    assert [part.heading for part in plain.content] == ["Background"]
    counted = build.report(f"{HEAD}# 1. Background\n1.1 Text.\n# 2. Legal Implications\n2.1 None.")
    assert counted.implication("Legal") is not None
    assert [part.heading for part in counted.content] == ["Background", "Legal Implications"]


def test_kinds_of_implications_in_few_words() -> None:
    short = build.report(f"{HEAD}# 5. Implications\n5.1 Legal - None\n5.2 HR - Two drivers.\n5.3 Gritters - None")
    assert [(one.kind, one.text) for one in short.implications] == [
        ("Legal", "None"), ("HR", "Two drivers."), ("Gritters", "None"),
    ]  # fmt: skip
    bare = build.report(
        f"{HEAD}# 3. Finance\n3.1 It costs £9.\n# 4. Legal and Democracy\n4.1 None.\n# 5. Risk\n5.1 Ice."
    )
    assert [one.kind for one in bare.implications] == ["Finance", "Legal and Democracy", "Risk"]


def test_implications_in_a_table() -> None:
    rows = (
        "| Issue | Implications |\n| Financial and Property | £9 |\n"
        "| Legal, Statutory and Procurement | None |\n| Equality | None |"
    )
    found = build.report(f"{HEAD}# Background\nText.\n# Implications\n{rows}")
    assert [entry.kind for entry in found.implications] == [
        "Financial and Property", "Legal, Statutory and Procurement", "Equality",
    ]  # fmt: skip
    assert not found.tables


def test_the_equality_form_continues_over_a_page_break() -> None:
    form = [
        build.table(["Question", "Answer", "Explanation / Evidence"], ["a. Does it harm?", "No", "It does not"]),
        build.table(["b. Does it help?", "Yes", "It does"]),
    ]
    found = equality_rows(form)
    assert [(entry.question, entry.answer) for entry in found] == [("Does it harm?", "No"), ("Does it help?", "Yes")]


def test_appendices_marked_no_are_not_attached() -> None:
    text = "# Appendices\nAppendix A - Map YES\nAppendix B - Costs NO\n# Background Papers\nNone"
    found = build.report(f"{HEAD}# Background\nText.\n{text}")
    assert found.appendices == ("Appendix A - Map",)
    assert found.background_papers == ()
    assert any("Appendix B" in p.text for part in found.content for p in part.paragraphs)


def test_bold_words_beside_others_or_before_a_colon_are_not_headings() -> None:
    printed = [
        ("Purpose: For decision", True), ("Purpose of report: To agree the routes for the winter to come.", False),
        ("1. Financial Advice:", True), ("None.", False),
        ("2. Legal Advice:", True), ("Team Leader:", True), ("The Act permits it.", False),
        ("Appendices", True), ("Appendix A - Map", True), ("Appendix B - Costs", True), ("Appendix C - Risks", True),
        ("Contact officer:", True), ("Telephone:", True),
    ]  # fmt: skip
    beside = {"Appendix A - Map": "YES", "Appendix B - Costs": "NO", "Appendix C - Risks": "YES",
              "Contact officer:": "Ann Lee, Engineer", "Telephone:": "01632 960115"}  # fmt: skip
    runs = [run("Gritting", y=60, size=18, bold=True)]
    for at, (text, bold) in enumerate(printed):
        runs.append(run(text, y=100 + 24 * at, bold=bold))
        if text in beside:
            runs.append(run(beside[text], x=300, y=100 + 24 * at, bold=text.startswith("App")))
    found = build.report_of(laid(page(runs))[0].items)
    assert (found.status, found.purpose) == ("For decision", "To agree the routes for the winter to come.")
    assert [(told.kind, told.text) for told in found.implications] == [
        ("Financial Advice", "None."),
        ("Legal Advice", "Team Leader: The Act permits it."),
    ]
    assert found.appendices == ("Appendix A - Map", "Appendix C - Risks")
    assert [(one.name, one.telephone) for one in found.contact_officers] == [("Ann Lee", "01632 960115")]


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


def test_contacts_at_the_end_and_in_the_title_block_are_one() -> None:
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


def test_signatories_are_taken_from_the_end() -> None:
    found = build.report(f"{HEAD}# Background\nText.\n# Background Papers\nNone\n# Ann Marsh\nHead of Streets")
    assert [(s.name, s.role) for s in found.signatories] == [("Ann Marsh", "Head of Streets")]


def test_a_plain_table_keeps_its_figures_and_a_layout_grid_is_none() -> None:
    data = build.table(
        ["Service", "Budget", "Variance"], ["Parks", "1,200", "-15"], ["Roads", "", "(3.5)"], header=True
    )
    assert grid_kind(data) is None
    assert is_data_table(data)
    record = extract_table(DataTable(data), Context())
    assert record is not None
    assert record.columns == ("Service", "Budget", "Variance")
    assert record.to_records()[1] == {"Service": "Roads", "Budget": "", "Variance": "(3.5)"}
    assert grid_kind(build.table(["Report to:", "Cabinet"], ["Date:", "4 May 2031"])) == "labels"
    assert grid_kind(build.table(["Tom Hale", "01632 960123", "tom@example.gov.uk"])) == "contacts"
    assert grid_kind(build.table(["2.1", "Note the routes"], ["2.2", "Agree them"])) == "text"


def test_a_form_is_no_table_and_the_equality_questions_are_no_form() -> None:
    form = build.table(
        ["Amendment Name:", "Gritting", "Number:", "2"], ["Proposer:", "Ann Marsh", "Seconder:", "Tom Hale"]
    )
    assert grid_kind(form) == "form"
    rows = ["Does it harm?", "No", "It does not"], ["Does it help?", "Yes", "It does"]
    assert grid_kind(build.table(["Question", "Answer", "Explanation"], *rows)) is None


def test_rows_of_words_above_the_figures_are_the_header() -> None:
    grid = build.table(["", "Core", "Total"], ["", "£000", "£000"], ["Parks", "1.0", "2.0"], ["Roads", "-3.0", "(4.0)"])
    record = extract_table(DataTable(grid), Context())
    assert record is not None
    assert record.columns == ("", "Core £000", "Total £000")
    assert record.rows == (("Parks", "1.0", "2.0"), ("Roads", "-3.0", "(4.0)"))


def test_a_heading_in_the_body_style_ends_recommendations_in_capitals() -> None:
    def bold(text: str, level: int = 2, *, capitals: bool = False) -> Block:
        return Block("heading", text, level=level, bold=True, capitals=capitals)

    body = [bold("Gritting"), bold("Site"), build.para("1. A road."), bold("RECOMMENDATION:", 1, capitals=True)]
    asked = [bold("That it be gritted subject to:"), build.para("1. Salt."), build.para("2. Sand.")]
    found = build.report_of([*body, *asked, bold("Key issues"), build.para("2. Ice.")])
    assert [clause.text for clause in found.recommendations[0].clauses] == ["Salt.", "Sand."]
    assert [part.heading for part in found.content][-1] == "Key issues"


def test_a_question_of_the_title_block_answered_by_boxes() -> None:
    grid = "| Report to: | Streets Committee |\n| Subject: | Gritting |\n"
    exempt = "Does the report contain exempt information or appendices?"
    asked = f"| Is this a key decision? | ☒ Yes ☐ No |\n| {exempt} | ☐ Yes ☒ No |\n"
    found = build.report(f"{grid}{asked}# Purpose\n1.1 To grit.")
    assert found.key_decision is True
    assert found.header[exempt] == "☐ Yes ☒ No"


def test_a_signature_with_an_address_and_a_date_under_it() -> None:
    signed = "ANN MARSH\nTreasurer, Hazel Pension Fund\nCounty Hall\nHazelmoor\n17 June 2031\n"
    found = build.report(f"{HEAD}# Recommendation\nThat it be agreed.\n{signed}Background documents: None")
    assert [(s.name, s.role) for s in found.signatories] == [("ANN MARSH", "Treasurer, Hazel Pension Fund")]
    assert found.recommendations[0].text == "That it be agreed."


def test_numbers_beside_their_paragraphs_are_no_table() -> None:
    text = "# REPORT DETAILS\n| 1.00 | WHY WE GRIT |\n| 1.01 | Frost came on 71 days. |\n| 1.02 | Salt is cheap. |"
    found = build.report(f"{HEAD}{text}")
    assert found.tables == ()
    assert [p.number for part in found.content for p in part.paragraphs][-2:] == ["1.01", "1.02"]


def test_contact_details_under_labels_of_a_person() -> None:
    text = (
        "# 12. Report author contact details\n| Name | Ada Brook |\n| Title | Streets Manager |\n| Tel | 01632 960001 |"
    )
    (found,) = build.report(f"{HEAD}# Introduction\nText.\n{text}").contact_officers
    assert (found.name, found.role, found.telephone) == ("Ada Brook", "Streets Manager", "01632 960001")


def test_not_applicable_does_not_end_a_table_header() -> None:
    grid = build.table(
        ["Assessment", "Outcome"], ["Equality", "Not needed"], ["Privacy", "Not needed"], ["Other", "N/A"]
    )
    assert len(extract_table(DataTable(grid), Context()).rows) >= 3


def test_questions_name_implications() -> None:
    text = "# What are the legal implications?\nNone.\n# What is proposed?\nSalt."
    assert [entry.kind for entry in build.report(f"{HEAD}{text}").implications] == ["What are the legal implications?"]


def test_a_section_may_be_in_a_box_under_its_heading() -> None:
    body = build.items(f"{HEAD}# Introduction\nText.")
    head = "Recommendation(s): That Cabinet resolves to:"
    body.append(build.table([head], ["1.", "Buy salt; and"], ["2.", "Spread it."]))
    body[-1].cells[0].colspan = 2
    (found,) = build.report_of(body).recommendations
    assert (found.to, [clause.label for clause in found.clauses]) == ("Cabinet", ["1", "2"])


def test_a_heading_on_past_recommendations_has_no_recommendation() -> None:
    body = build.items(f"{HEAD}# Introduction\nText.")
    body.append(build.table(["Recommendations"], ["Test alarms", "Done"], ["Mend doors", "Open"]))
    body[-1].cells[0].colspan = 2
    found = build.report_of(body)
    assert (found.recommendations, len(found.tables)) == ((), 1)


def test_a_closing_sentence_names_the_contact() -> None:
    closing = "This report was written by Ada Brook, who can be contacted on 01632 960001 or ada.brook@example.gov.uk."
    found = build.report(f"{HEAD}# Background Papers\nNone.\n{closing}")
    assert [(c.name, c.email) for c in found.contact_officers] == [("Ada Brook", "ada.brook@example.gov.uk")]
    assert found.background_papers == ()


def test_a_recommendation_may_name_the_paragraph_it_rests_on() -> None:
    text = "# Recommendations\nAs set out in paragraph 3.1, that the fee be raised."
    assert len(build.report(f"{HEAD}{text}").recommendations) == 1


def test_who_holds_a_background_paper_is_no_reason_to_leave_it_out() -> None:
    found = build.report(f"{HEAD}# Background Papers\nPlanning file 31/00123 (held by Jo Ash, tel. 01632 960001)")
    assert len(found.background_papers) == 1


def test_a_place_or_a_number_for_residents_is_no_contact() -> None:
    closing = "For further information on grants residents may contact The Hall on 01632 960001."
    assert build.report(f"{HEAD}Name: Winter Hill\n# Conclusion\n{closing}").contact_officers == ()


def test_sections_may_be_in_a_frame_with_their_numbers_beside_them() -> None:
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


def test_an_address_names_no_contact() -> None:
    text = "Contact Officer: Ada Brook, Head of Streets\nSaltby Square\nTel: 01632 960123 Room: G9"
    assert [entry.name for entry in build.report(f"{HEAD}{text}\n# Introduction\nText.").contact_officers] == [
        "Ada Brook"
    ]


def test_headings_beside_their_text_in_the_frame_of_a_title_block_are_parts() -> None:
    text = """
    | MEETING | Streets Committee |
    | DATE OF MEETING | 4 November 2031 |
    | SUBJECT OF THE REPORT | Winter gritting |
    | RECOMMENDATIONS | That the routes be agreed. |
    | FINANCIAL IMPLICATIONS | None arising. |
    """
    found = build.report(text)
    assert found.title == "Winter gritting"
    assert [entry.text for entry in found.recommendations] == ["That the routes be agreed."]
    assert [(entry.kind, entry.text) for entry in found.implications] == [("FINANCIAL IMPLICATIONS", "None arising.")]


@pytest.mark.parametrize(
    ("text", "key"),
    [
        ("This is deemed to be a Key Decision under Standing Order 19.", True),
        ("The decision is not a key decision.", False),
        ("Whether this would be a key decision was asked.", None),
    ],
)
def test_a_sentence_says_whether_a_decision_is_a_key_one(text: str, key: bool | None) -> None:
    assert build.report(f"{HEAD}# Summary\n{text}").key_decision is key


def test_the_names_of_columns_are_no_papers() -> None:
    text = "# Background papers\n| Paper | Date | Contact |\n| Survey of routes | May 2029 | Ada Brook |"
    assert [paper.title for paper in build.report(HEAD + text).background_papers] == ["Survey of routes"]


def test_the_responsible_officer_is_not_part_of_the_last_recommendation() -> None:
    text = "# Recommendation\nCabinet is asked to agree the routes.\nHead of Streets\n"
    asked = "Further information can be obtained from: Ada Brook, Engineer, 01632 960123"
    found = build.report(f"{HEAD}# Background\nText.\n{text}{asked}")
    assert [entry.text for entry in found.recommendations] == ["agree the routes."]
    assert [entry.name for entry in found.contact_officers] == ["Ada Brook"]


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


def test_a_frame_of_headings_beside_their_text_below_the_title_block() -> None:
    text = "| SUMMARY | The routes serve all. |\n| RECOMMENDATION | That the routes be agreed. |\n# Site\nText."
    found = build.report(HEAD + text)
    assert found.executive_summary == "The routes serve all."
    assert [entry.text for entry in found.recommendations] == ["That the routes be agreed."]


def test_boxes_that_lost_their_places_answer_nothing() -> None:
    assert build.report(f"{HEAD}Key decision: Yes No ☒ ☐\n# Introduction\nText.").key_decision is None


def test_tables_with_titles_of_their_own_in_one_grid() -> None:
    names = ["Group", "Purpose", "Amount (£)"]
    rows = [["NORTH WARD", "", ""], names, ["Brass band", "New horns", "300.00"]]
    rows += [["SOUTH WARD", "", ""], names, ["Chess club", "Clocks", "120.00"]]
    found = build.report_of([build.heading("Play Committee grants 4 November 2031"), build.table(*rows)])
    assert (found.committee, found.date) == ("Play Committee", dt.date(2031, 11, 4))
    assert [table.title for table in found.tables] == ["NORTH WARD", "SOUTH WARD"]
    assert [len(table.rows) for table in found.tables] == [1, 1]


def test_a_job_title_over_two_lines_may_end_in_digits() -> None:
    text = "Report Author: Ada Brook\nAssistant Director - For Disabled\nChildren and Young People 0-25\n01632 960123"
    (found,) = build.report(f"{HEAD}# Background\nText.\n# Contact details\n{text}").contact_officers
    assert found.role == "Assistant Director - For Disabled Children and Young People 0-25"


def test_clauses_may_be_set_as_headings() -> None:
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


def test_a_job_title_under_a_dotted_line_is_a_signature() -> None:
    found = build.report("""
# 5. Finance comments
There is no cost.
……………………………
Head of Parks
# Background papers
Tree Survey 2030
The recommendation(s) set out above were approved by the Cabinet Member for Parks
……………………………
Cabinet Member for Parks
""")
    assert [(one.name, one.role) for one in found.signatories] == [
        (None, "Head of Parks"),
        (None, "Cabinet Member for Parks"),
    ]
    assert [paper.title for paper in found.background_papers] == ["Tree Survey 2030"]


def test_a_post_before_a_colon_is_no_label_of_its_own() -> None:
    found = build.report("# Tree Report\nReport of Assistant Director: Parks and Trees\n# Introduction\nText.")
    assert found.author == "Assistant Director: Parks and Trees"


def test_blocks_know_what_they_became() -> None:
    made = build.items(f"{HEAD}# Recommendation\nThat it be agreed.\n# Contact officer\nAda Brook, Engineer")
    build.report_of(made)
    roles = [block.role.name for block in made]
    assert roles == ["title", "report label", "heading of recommendations", "recommendations",
                     "heading of contacts", "contacts"]  # fmt: skip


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


def test_a_name_over_a_post_is_no_title() -> None:
    found = build.report("""
        # Ada Brook
        Head of Streets
        # New Shop Front at 3 Quay Street
        | Ward: | Quay |
        | Applicant: | B Roe |
        # 1. Background
        1.1 The shop is empty.
    """)
    assert found.title == "New Shop Front at 3 Quay Street"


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
def test_the_number_of_a_paragraph_is_no_clause(text: str, clauses: list[str]) -> None:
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


def test_questions_answered_by_boxes_are_labels_whatever_they_name() -> None:
    found = build.report("""
        # Crossings
        | Are specific wards affected? | ☒ Yes | ☐ No |
        | Are there implications for equality? | ☒ Yes | ☐ No |
        | Is the report exempt? | ☐ Yes | ☒ No |
        # 1. Summary
        1.1 Two crossings are planned.
    """)
    assert found.header["Are there implications for equality?"] == "☒ Yes ☐ No"
    assert (found.implications, [part.heading for part in found.content]) == ((), ["Summary"])


def test_a_lone_text_below_a_table_header_heads_a_group() -> None:
    rows = [["Service", "2031", "2032"], ["**Direct services**", "", ""], ["Parks", "12", "14"], ["Baths", "20", "21"]]
    made = build.table(*rows, header=True)
    made.cells[3].blocks[0].text, made.cells[3].blocks[0].bold = "Direct services", True
    (found,) = build.report_of([build.heading("Accounts"), build.para("The accounts follow."), made]).tables
    assert (found.columns, found.rows[0]) == (("Service", "2031", "2032"), ("Direct services", "", ""))


def test_implications_in_a_frame_with_the_questions_asked_of_each() -> None:
    found = build.report("""
        # 2. Policy and Resource Implications
        | Resource Implications: | |
        | Financial: | The crossings cost £90,000. |
        | Personnel: | None. |
        | Council Strategic Plan: | Mission 2. |
        | Climate Impacts: | |
        | Does it support the Climate Plan? | Yes, action 12. |
        # 3. Next steps
        3.1 Works begin in May.
    """)
    assert [(one.kind, one.text) for one in found.implications] == [
        ("Financial", "The crossings cost £90,000."),
        ("Personnel", "None."),
        ("Council Strategic Plan", "Mission 2."),
        ("Climate Impacts", "Does it support the Climate Plan? Yes, action 12."),
    ]


def test_short_paragraphs_with_their_numbers_in_a_column_are_text() -> None:
    found = build.report_of(
        [
            build.table(["Report to:", "Cabinet"], ["Subject:", "Depot"], ["Date:", "4 May 2031"]),
            build.table(["2. Decisions recommended:", ""], ["That the Cabinet:-", ""], ["2.1", "Approves the plan."]),
        ]
    )
    assert found.tables == ()
    assert [one.text for one in found.recommendations] == ["Approves the plan."]


def test_a_sentence_on_the_appendices_is_none() -> None:
    found = build.report("""
        # Appendices
        Appendices 'A' and 'B' are attached to this report and are listed below for clarity.
        Appendix 'A' - Roads
        Appendix 'B' - Plans
    """)
    assert found.appendices == ("Appendix 'A' - Roads", "Appendix 'B' - Plans")


def test_labels_over_their_values_and_the_lists_at_the_end() -> None:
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


def test_common_end_matter() -> None:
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


def test_manual_line_breaks_separate_fields() -> None:
    lines = ["CABINET – 14 OCTOBER 2031", "RURAL BUS", "FUNDING", "Report by the Head of Roads"]
    runs = [run(text, x=200, y=60 + 13 * at, bold=True) for at, text in enumerate(lines)]
    runs += [run("Summary", y=160, bold=True), run("Eight routes are kept.", y=180)]
    found = laid(page(runs))[0].items
    head = replace(found[0], lines=[line for block in found[:-2] for line in block.lines], text=" ".join(lines))
    report = build.report_of([head, *found[-2:]])
    assert (report.title, report.committee, str(report.date)) == ("RURAL BUS FUNDING", "CABINET", "2031-10-14")
    assert report.author == "Head of Roads"
