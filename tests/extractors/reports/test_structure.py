"""How a report is divided into its title block and the parts of its body."""

from dataclasses import replace

import pytest

from agendaparse.extractors.reports.label import label_report
from agendaparse.extractors.source_roles import SourceRoles
from tests.extractors.reports import build
from tests.layout.build import layout_pages, page, run

HEAD = "# Gritting\nReport of: Head of Streets\n"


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
    for row, (text, bold) in enumerate(printed):
        runs.append(run(text, y=100 + 24 * row, bold=bold))
        if text in beside:
            runs.append(run(beside[text], x=300, y=100 + 24 * row, bold=text.startswith("App")))
    found = build.report_of(layout_pages(page(runs))[0].items)
    assert (found.status, found.purpose) == ("For decision", "To agree the routes for the winter to come.")
    assert [(one.kind, one.text) for one in found.implications] == [
        ("Financial Advice", "None."),
        ("Legal Advice", "Team Leader: The Act permits it."),
    ]
    assert found.appendices == ("Appendix A - Map", "Appendix C - Risks")
    assert [(one.name, one.telephone) for one in found.contact_officers] == [("Ann Lee", "01632 960115")]


def test_a_question_answered_by_tick_boxes() -> None:
    grid = "| Report to: | Streets Committee |\n| Subject: | Gritting |\n"
    exempt = "Does the report contain exempt information or appendices?"
    asked = f"| Is this a key decision? | ☒ Yes ☐ No |\n| {exempt} | ☐ Yes ☒ No |\n"
    found = build.report(f"{grid}{asked}# Purpose\n1.1 To grit.")
    assert found.key_decision is True
    assert found.header[exempt] == "☐ Yes ☒ No"


def test_side_headings_inside_the_title_grid_start_sections() -> None:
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
def test_key_decision_stated_in_a_sentence(text: str, key: bool | None) -> None:
    assert build.report(f"{HEAD}# Summary\n{text}").key_decision is key


def test_tick_boxes_separated_from_their_words_give_no_answer() -> None:
    assert build.report(f"{HEAD}Key decision: Yes No ☒ ☐\n# Introduction\nText.").key_decision is None


def test_a_job_title_before_a_colon_is_not_a_label() -> None:
    found = build.report("# Tree Report\nReport of Assistant Director: Parks and Trees\n# Introduction\nText.")
    assert found.author == "Assistant Director: Parks and Trees"


def test_each_block_records_its_role() -> None:
    blocks = build.items(f"{HEAD}# Recommendation\nThat it be agreed.\n# Contact officer\nAda Brook, Engineer")
    found = SourceRoles()
    found.add_report(label_report(blocks))
    roles = [found.of(block).term for block in blocks]
    assert roles == ["title", "report label", "heading of recommendations", "recommendations",
                     "heading of contacts", "contacts"]  # fmt: skip


def test_a_name_above_a_job_title_is_not_the_title() -> None:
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


def test_any_question_with_tick_boxes_is_a_label() -> None:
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


def test_manual_line_breaks_separate_fields() -> None:
    lines = ["CABINET – 14 OCTOBER 2031", "RURAL BUS", "FUNDING", "Report by the Head of Roads"]
    runs = [run(text, x=200, y=60 + 13 * row, bold=True) for row, text in enumerate(lines)]
    runs += [run("Summary", y=160, bold=True), run("Eight routes are kept.", y=180)]
    found = layout_pages(page(runs))[0].items
    head = replace(found[0], lines=[line for block in found[:-2] for line in block.lines], text=" ".join(lines))
    report = build.report_of([head, *found[-2:]])
    assert (report.title, report.committee, str(report.date)) == ("RURAL BUS FUNDING", "CABINET", "2031-10-14")
    assert report.author == "Head of Roads"
