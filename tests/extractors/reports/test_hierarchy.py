"""The parts of a report are chosen by their place in its outline as well as by their words."""

from dataclasses import replace

import pytest

from agendaparse.extractors.reports.sections import ReportSection
from agendaparse.extractors.reports.title_block.extent import find_extent
from agendaparse.extractors.reports.tree import build_tree
from agendaparse.grammar.reports.headings import heading_kind
from tests.extractors.reports.build import heading, items, report, report_of
from tests.support.limits import known_limit

TOP = "Title: Moorings\nReport of: Town Clerk\n# Background\nThe berths are full.\n"


def outlined(headings):
    """A report with a sentence under each of some headings, which are separated by " / "."""
    return report(TOP + "".join(f"{line}\nText {index}.\n" for index, line in enumerate(headings.split(" / "))))


def kinds(found):
    return [implication.kind for implication in found.implications]


@pytest.mark.parametrize(
    ("headings", "expected"),
    [
        (
            "# Service implications / ## Health / ## Parenting / # Timetable",
            ["Service implications", "Health", "Parenting"],
        ),
        ("# Service implications / ## Libraries / ## Markets", ["Service implications"]),
        ("# Savings / ## Libraries / ## Health", []),
        ("# Legal implications / ## Financial implications", ["Legal implications", "Financial implications"]),
        ("# Financial implications / ## Berths / ## Risk", ["Financial implications"]),
        (
            "# Implications / ## Service implications / ### Health / ## Parenting",
            ["Service implications", "Health", "Parenting"],
        ),
        ("# Implications / ## Financial / ### Berths / ## Parenting", ["Financial", "Parenting"]),
        ("# Officer comments / ## Head of Law / ### Director of Finance", ["Head of Law", "Director of Finance"]),
        known_limit(
            "# Implications / ## Legal / ## Author / ## Financial",
            ["Legal", "Author", "Financial"],
            reason="Among implications, a subheading that labels a field of the report, such as 'Author', gives that "
            "field instead. 'Wards' gives both.",
        ),
    ],
)
def test_subheadings_are_implications_only_under_a_heading_that_groups_them(headings, expected):
    assert kinds(outlined(headings)) == expected


def test_an_implication_has_the_text_of_its_parts_but_not_of_the_next_officer():
    found = outlined("# Officer comments / ## Head of Law / ### Leases / ### Director of Finance")
    assert [implication.text for implication in found.implications] == ["Text 1. Leases Text 2.", "Text 3."]
    assert outlined("# Legal implications / ## Leases").implications[0].text == "Text 0. Leases Text 1."
    assert outlined("# Legal implications / ## Financial implications").implications[0].text == "Text 0."


@pytest.mark.parametrize(
    ("headings", "is_implication"),
    [
        ("# Savings / ## Libraries / ## Health / ## Resources / # Legal implications", False),
        ("# Plans / ## Savings / ### Libraries / ### Health / ### Resources / # Legal implications", False),
        ("# Savings / ## Health / ### Clinics / ## Resources / # Legal implications", False),
        ("# Health / ## Clinics / # Resources / ## Desks / # Timetable / # Legal implications", False),
        ("# Health / ## Clinics / # Resources / # Timetable", True),
        ("# Legal implications / # Health / ## Clinics / # Resources", True),
        ("# Key issues / ## Libraries / ## Health / ## Resources", True),
        ("# Other matters / ## Health / ## Resources / # Legal implications", True),
        ("# Key issues / ## Libraries / ## Staffing implications / ## Resources / # Legal implications", True),
        ("# Service implications / ## Libraries / ## Health / ## Resources", True),
        ("# Implications / ## Others / ### Libraries / ### Resources / ## Legal implications", True),
    ],
)
def test_a_topic_among_other_subjects_is_not_an_implication_if_those_have_their_own_chapters(headings, is_implication):
    assert ("Resources" in kinds(outlined(headings))) is is_implication


def test_key_risks_are_an_implication_only_beside_others():
    assert kinds(outlined("# Key Risks / # Social considerations")) == ["Key Risks", "Social considerations"]
    assert kinds(outlined("# Key Risks / # Timetable")) == []


@pytest.mark.parametrize(
    ("title", "bullet", "expected"),
    [("Implications", "• ", ["Financial", "Legal"]), ("Service implications", "• ", ["Service implications"])],
)
def test_bullets_under_the_heading_of_the_group_are_implications(title, bullet, expected):
    assert kinds(report(f"{TOP}# {title}\n{bullet}Financial: It is cheap.\n{bullet}Legal: It is lawful.")) == expected


def test_a_paragraph_without_a_bullet_or_a_colon_is_not_an_entry_of_the_implications():
    paragraph = replace(items("Budget holders have seen the plan.")[0], lead="Budget")
    assert kinds(report_of([*items(f"{TOP}# Implications"), paragraph])) == []


@pytest.mark.parametrize(
    ("headings", "reason"),
    [
        ("# Officer comments / ## Reasons", None),
        ("# Legal implications / ## Hearings / ### Reasons", None),
        ("# Conditions / # Reason / # Reason", None),
        ("# Legal implications / # Reasons", "Text 1."),
        ("# Legal implications / ## Reasons for the recommendation", "Text 1."),
        ("# Proposal / ## Reasons", "Text 1."),
        ("# Officer comments / ## Recommendation / ## Reasons", "Text 2."),
    ],
)
def test_reasons_within_advice_or_conditions_are_not_those_for_the_recommendation(headings, reason):
    assert outlined(headings).reason_for_recommendation == reason


def test_the_reason_for_a_condition_stays_in_the_body():
    found = report(
        f"{TOP}# Recommendation\nGrant it subject to these conditions:\n1. Keep the hedge.\nReason: For birds."
    )
    assert found.reason_for_recommendation is None
    assert found.content[-1].paragraphs[0].text == "For birds."


@pytest.mark.parametrize(
    ("headings", "summary"),
    [
        ("# Energy / ## Summary", None),
        ("## Summary", "Text 0."),
        ("# Energy / # Summary", "Text 1."),
        ("# Energy / ## Executive Summary", "Text 1."),
    ],
)
def test_the_summary_of_a_later_chapter_is_not_that_of_the_report(headings, summary):
    assert outlined(headings).executive_summary == summary


@pytest.mark.parametrize(
    ("text", "kind"),
    [
        ("There are no financial implications.", None),
        ("This report has no legal implications for the Council", None),
        ("No staffing implications", None),
        ("No Deal Brexit Implications", "implication"),
        ("The financial implications of the lease are small.", None),
        ("What are the legal implications?", "implication"),
        ("Impact on people who are homeless", "implication"),
        ("Financial implications (say if there are any)", "implication"),
        ("The Committee is asked to", "recommendations"),
    ],
)
def test_a_statement_about_implications_is_not_a_heading(text, kind):
    assert heading_kind(text) == kind


LONG = "The berths at the north end of the harbour have all been full since the spring of last year"
LONG_TITLE = "Use of the berths at the north end of the harbour since the spring of last year"


@pytest.mark.parametrize(
    ("text", "bold", "is_heading"),
    [
        (f"{LONG}.", False, False),
        (f"{LONG}.", True, False),
        (LONG, False, False),
        (f"{LONG_TITLE}.", False, False),
        (f"{LONG_TITLE}.", True, True),
        (LONG_TITLE, False, True),
        ("Berths.", False, True),
    ],
)
def test_a_long_sentence_in_a_heading_style_is_text(text, bold, is_heading):
    found = report_of([*items(TOP), replace(heading(text), bold=bold), *items("They cost little.")])
    assert (found.content[-1].heading != "Background") is is_heading


@pytest.mark.parametrize(
    ("lines", "is_heading"),
    [
        ("Introduction and Background\n1. The lease has ended.", True),
        ("Context\nThe lease has ended.", True),
        ("Context\nCosts", False),
        ("Proposal\nA new pier.", False),
        ("(a) Context\nThe lease has ended.", False),
        ("Piers\nThe lease has ended.", False),
    ],
)
def test_a_plain_opening_heading_above_a_sentence_ends_the_section_before(lines, is_heading):
    found = report(f"Title: Moorings\nReport of: Town Clerk\n# Reason for recommendation\nTo fill berths\n{lines}")
    assert (found.reason_for_recommendation == "To fill berths") is is_heading


@pytest.mark.parametrize(("line", "is_heading"), [("Berths at the north end", True), (LONG, False)])
def test_a_plain_line_above_its_numbered_paragraphs_is_a_heading_only_if_it_is_short(line, is_heading):
    found = report(f"{TOP}2. {line}\n2.1 They cost little.")
    assert (found.content[-1].heading == line) is is_heading


@pytest.mark.parametrize(
    ("line", "extent"), [("Title: Berths", 3), ("Title", 3), ("Title Deeds are held by the bank.", 1)]
)
def test_a_sentence_that_starts_with_the_word_of_a_label_does_not_extend_the_title_block(line, extent):
    assert find_extent(items(f"Report of: Town Clerk\n{LONG}.\n{line}")) == (extent, extent)


def test_a_table_of_appendices_continues_their_list():
    found = report(f"{TOP}# Appendices\nAppendix A - Fees\n| Appendix | Title |\n| B | Map |\n| C | Plan |")
    assert len(found.appendices) == 3


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("There are two costs:\n1. Dredging\n2. Lighting", "There are two costs: 1. Dredging 2. Lighting"),
        ("7. There are two costs:\n1. Dredging\n2. Lighting\n8. Both are met.",
         "There are two costs: 1. Dredging 2. Lighting Both are met."),
        ("It pays for:\n1. Dredging\n• twice\n2. Lighting", "It pays for: 1. Dredging • twice 2. Lighting"),
        ("1. It is cheap.\n2. It is funded.", "It is cheap. It is funded."),
        ("The treasurer has seen this.\n1. It is cheap.", "The treasurer has seen this. It is cheap."),
        ("## Berths\n1. It is cheap.", "Berths It is cheap."),
    ],
)  # fmt: skip
def test_a_list_keeps_its_numbers_but_paragraphs_do_not(text, expected):
    assert report(f"{TOP}# Financial implications\n{text}").implications[0].text == expected


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("# Other implications\nThe ferry would stop for a week.", ["Other implications"]),
        ("# Other implications\nThere is one.\n## Staffing\nA warden is needed.", ["Staffing"]),
        ("# Other implications\n• Staffing: A warden is needed.", ["Staffing"]),
        ("# Other implications\nThese were considered:\n# Legal implications\nNone.", ["Legal implications"]),
        ("# Other implications\nThe table lists them.\n| Pier | 2030 | 14 |\n| Dock | 2031 | 12 |", []),
        ("# Other implications\n# Timetable\nWork starts in May.", []),
    ],
)
def test_other_implications_are_one_implication_unless_they_are_divided(text, expected):
    assert kinds(report(TOP + text)) == expected


def test_a_heading_that_is_not_in_the_content_is_no_parent():
    sections = [
        ReportSection("body", items(f"{marks} {title}")[0], title=title, labelled=title == "Moorings")
        for marks, title in [("#", "Moorings"), ("##", "Berths"), ("###", "Fees")]
    ]
    build_tree(sections)
    assert [section.level for section in sections] == [1, 1, 2]
    sections[0].items = items("The berths are full.")
    build_tree(sections)
    assert [section.level for section in sections] == [1, 2, 3]
