"""Headings in unfamiliar words, which are known by their main word and by what is under them."""

import pytest

from tests.extractors.reports.build import items, report, report_of
from tests.layout.build import layout_pages, page, run

HEAD = "Report to: Cabinet\nDate: 4 June 2030\nTitle: Harbour Budget\n# Background\nThe channel has silted up.\n"
LEAD_IN = "The Cabinet is asked to put the following to Council:"
CLAUSES = f"{LEAD_IN}\n## Fees\n1. Agree the fees.\n2. Note the risks.\n## Reserves\n3. Agree the policy.\n"
PROSE = "The channel was dredged in May, and the pier has been painted.\n"


def read(text):
    return report(HEAD + text.replace(" | ", "\n"))


def clauses(found):
    return [clause.label for recommendation in found.recommendations for clause in recommendation.clauses]


@pytest.mark.parametrize(
    "heading",
    [
        "Particulars of Recommendations",
        "Harbour Budget Recommendations",
        "Section 2 – Full Text of the Recommendations",
        "Part C Recommendations",
        "Recommendations in Full",
        "Decisions for Members (Public)",
        "Matters for Decision",
    ],
)
def test_recommendations_under_an_unfamiliar_heading(heading):
    assert clauses(read(f"# {heading}\n{CLAUSES}# Timetable\n{PROSE}")) == ["1", "2", "3"]


@pytest.mark.parametrize(
    "text",
    [
        "1. Agree the fees. | 2. Note the risks.",
        "All sums are net of tax. | ## Revenue | 1. Agree the fees. | 2. Note the risks.",
        "Sums are net. | Rents are gross. | Cabinet is asked to put to Council: | 1. Higher fees. | 2. A shed.",
        "The Harbour Committee has put forward these: | 1. Higher fees. | 2. A new shed.",
    ],
)
def test_a_request_or_an_unfamiliar_lead_in_confirms_the_heading(text):
    assert clauses(read(f"# Particulars of Recommendations | {text}")) == ["1", "2"]


@pytest.mark.parametrize(
    "text",
    [
        f"# Audit Recommendations | {PROSE}",
        f"# Scrutiny Recommendations | {PROSE} | They passed this motion: | That the pier be sold.",
        "# Progress on Recommendations | 1. Agree the fees. | 2. Note the risks.",
        "# Recommendations Tracker | 1. Agree the fees. | 2. Note the risks.",
        "# Earlier Decisions | 1. Agree the fees. | 2. Note the risks.",
        f"# Audit Recommendations | # Plans | 1. Agree the fees. | {PROSE}",
    ],
)
def test_the_word_alone_makes_no_recommendation(text):
    assert read(text).recommendations == ()


def test_those_of_another_body_stay_in_the_body_of_a_report_that_has_its_own():
    found = read(f"# Recommendations | That the plan be noted. | # Plans | {PROSE}# Peer Recommendations\n{CLAUSES}")
    assert [recommendation.text for recommendation in found.recommendations] == ["That the plan be noted."]


def test_a_further_part_directly_below_the_recommendations_is_one():
    found = read("# 2. Recommendations | That the plan be noted. | # 3. Tax Recommendations | That the tax be set.")
    assert len(found.recommendations) == 2


@pytest.mark.parametrize("own", ["Recommendations", "Particulars of Recommendations"])
@pytest.mark.parametrize("between", ["", f"# Plans | {PROSE}"])
def test_quoted_instructions_are_no_further_part(own, between):
    quoted = "# Recommendations of the Peer Review | 1. Agree the fees. | 2. Note the risks."
    found = read(f"# {own} | That the plan be noted. | {between}{quoted}")
    assert [recommendation.text for recommendation in found.recommendations] == ["That the plan be noted."]


def test_a_usual_lead_in_below_the_first_clauses_does_not_hide_their_heading():
    found = read(
        f"# Particulars of Recommendations | {CLAUSES}Cabinet is asked to: | 4. Buy a van. | 5. Sell the shed."
    )
    assert clauses(found) == ["1", "2", "3", "4", "5"]


@pytest.mark.parametrize("heading", ["Details of the Proposed Decision", "Recommended Course of Action"])
def test_a_decision_that_is_only_proposed_needs_no_lead_in(heading):
    assert clauses(read(f"# {heading} | 1. Agree the fees. | 2. Note the risks.")) == ["1", "2"]


def test_remarks_above_a_usual_lead_in_are_not_recommended():
    found = read(f"# Budget Recommendations | 4.1 {PROSE}4.2 {PROSE}Cabinet is asked to: | 1. Agree it. | 2. Note it.")
    assert [recommendation.text for recommendation in found.recommendations] == ["1. Agree it. 2. Note it."]


def test_a_plain_heading_above_a_lead_in():
    text = f"List of Recommendations\n{LEAD_IN}\n1. Agree the fees.\n2. Note the risks.\nLegal Implications\n{PROSE}"
    assert clauses(report(f"{HEAD.replace('# Background', 'Summary')}{text}{PROSE * 8}")) == ["1", "2"]


def test_a_printed_subheading_may_be_set_like_the_heading_above_it():
    (printed,) = layout_pages(
        page(
            [
                run("Particulars of Recommendations", y=100, bold=True),
                run("General Fund", y=140, bold=True),
                run("1. Agree the fees.", y=180),
                run("2. Note the risks.", y=220),
            ]
        )
    )
    assert clauses(report_of([*items(HEAD), *printed.items])) == ["1", "2"]


def test_a_joint_list_that_names_the_papers_first_gives_both():
    found = read("# Background Papers and Appendices | Survey of the Pier | Appendix A: Map | Appendix B: Fees")
    assert found.appendices == ("Appendix A: Map", "Appendix B: Fees")
    assert [paper.title for paper in found.background_papers] == ["Survey of the Pier"]


def test_a_heading_for_the_purpose_and_the_recommendations_gives_both():
    found = read(f"# Purpose of Report and Recommendations | This report sets the fees. | {PROSE}{CLAUSES}")
    assert (found.purpose[:26], clauses(found)) == ("This report sets the fees.", ["1", "2", "3"])


@pytest.mark.parametrize(
    "heading",
    [
        "Index of Appendices",
        "Linked Reports, Appendices and Background Documents",
        "SECTION 10: APPENDICES",
        "Relevant Annexes enclosed with these Papers",
    ],
)
def test_appendices_under_an_unfamiliar_heading(heading):
    found = read(f"# {heading} | These are attached: | Annex 1: Map | Annex 2: Fees | Ask the clerk for a copy.")
    assert found.appendices == ("Annex 1: Map", "Annex 2: Fees")


@pytest.mark.parametrize("text", [PROSE, "Appendix B has been changed to show the new grant."])
def test_paragraphs_about_appendices_are_no_list(text):
    found = read(f"# Updated Appendices | {text} | The fees stay as they were.")
    assert (found.appendices, found.content[-1].heading) == ((), "Updated Appendices")


@pytest.mark.parametrize(
    ("heading", "count"),
    [
        ("Earlier Decisions and Key Background Papers", 2),
        ("Background Information Used in Writing this Report", 2),
        ("Background Information (Local Government (Access to Information) Act 1985)", 2),
        ("Local Government Act 1972", 2),
        ("Background Information", 0),
        ("Local Government Finance Act 1992", 0),
    ],
)
def test_background_papers_under_an_unfamiliar_heading(heading, count):
    assert len(read(f"# {heading} | 1. Survey of the Pier | 2. Harbour Plan").background_papers) == count


@pytest.mark.parametrize(
    "outline",
    [
        "# Comments of the Acting Chief Financial Officer*",
        "# Equity, Diversity and Belonging (EDB) Considerations*",
        "# Resources (Money and Staff)* / # Legal and Constitutional Points*",
        "# Financial Aspects* / # Consultation / # Legal Powers*",
        "# Financial Implications* / # Legal Duties*",
        "# Legal Implications* / # Consultation / # Equalities*",
        "# Financial Context / # Legal Implications* / # Plans / # Ferry / # Pier / # Financial Implications*",
        "# Financial Context / # Plans / # Ferry / # Legal Cases",
        "# Comments of Corporate Finance* / # Observations of the Legal Team*",
        "# Impact of the Local Government Finance Settlement",
        "# Comments of the Finance Scrutiny Committee",
        "# Financial and Design Considerations / # Plans / # Financial Implications*",
        "# Financial and Design Considerations* / # Plans / # Human Resources Implications*",
        "# Comments of the Acting Chief Financial Officer* / # Plans / # Financial Implications*",
        "# Comments of Boat Owners",
        "# Team / ## Legal Services Lead / ## Finance Lead",
        "# Budgets / ## Legal Fees / ## Finance Systems / # Plans / # Financial Implications*",
        "# Policy Statement",
        "# Observations on the Financial Strategy",
        "# Financial Management (FM) Code / # Value for Money",
        "# Pressures / ## Parks / ## Housing / ## Libraries / ## Public Health / ## Resources",
        "# Key Risks / ## Parks / ## Public Health / ## Resources / # Plans / # Legal Implications*",
    ],
)
def test_implications_by_their_main_word_and_their_neighbours(outline):
    """The headings that are implications have a star."""
    headings = outline.split(" / ")
    found = read("".join(f"{heading.rstrip('*')}\n{PROSE}" for heading in headings))
    starred = [heading.strip("#* ") for heading in headings if heading.endswith("*")]
    assert [implication.kind for implication in found.implications] == starred


@pytest.mark.parametrize("title", ["Recommendations Made in this Report", "Recommendations Set Out Below"])
def test_a_participle_after_the_main_word_of_a_heading_does_not_hide_it(title):
    found = report(f"Title: Harbour Plan\n# 1. Background\n1.1 It is old.\n# 2. {title}\n2.1 Approve the plan.")
    assert [recommendation.text for recommendation in found.recommendations] == ["Approve the plan."]
