"""Headings of reports, and the words that lead into recommendations."""

import pytest

from agendaparse.grammar.reports.headings import read_heading, split_merged_sections, split_number, split_run_in
from agendaparse.grammar.reports.recommendations import read_lead_in, split_lead_in


@pytest.mark.parametrize(
    ("text", "kind"),
    [
        ("Recommendation(s):", "recommendations"), ("Officer Recommendations", "recommendations"),
        ("RECOMMENDED", "recommendations"), ("Reasons for Recommendations", "reason"),
        ("Executive Summary", "summary"), ("Purpose of Report", "purpose"), ("Key Implications", "implications"),
        ("Professional comments section:", "implications"), ("Legal Implications and Risk Assessment Statement.",
        "implication"),
        ("Implications on IT", "implication"), ("HR Advice", "implication"), ("Social Value Considerations",
        "implication"),
        ("People Impact Assessment (PIA) and Welfare", "implication"), ("City Solicitor’s comments",
        "implication"),
        ("Comments of the Director of Finance", "implication"), ("Financial", "topic"), ("Risk Management", "topic"),
        ("List of Appendices", "appendices"), ("Background Documents", "background_papers"),
        ("Purpose of Report or Summary of main Issues", "purpose"), ("Appendices – Documents Attached", "appendices"),
        ("Proposed Decision(s)", "recommendations"), ("Background Papers used in preparing it", "background_papers"),
        ("Contact details", "contacts"), ("Report Authors:", "contacts"), ("Contents", "contents"),
    ],
)  # fmt: skip
def test_known_headings(text: str, kind: str) -> None:
    found = read_heading(text)
    assert found is not None
    assert found.kind == kind


@pytest.mark.parametrize(
    "text",
    [
        "Introduction and Background", "Governance", "Background", "Alternative Options Considered", "Conclusions",
        "Options examined and rejected, and their risk", "Further Steps and Conclusions",
        "Background Information",
        "KEY ISSUES FOR CONSIDERATION", "Evidence Base / Options to consider:",
        "The recommendations of the task group were noted",
    ],
)  # fmt: skip
def test_headings_of_the_body(text: str) -> None:
    found = read_heading(text)
    assert found is None


def test_the_body_addressed_in_a_heading() -> None:
    found = read_heading("Recommendation to Parks & Leisure Advisory Committee:")
    assert found is not None
    assert found.to == "Parks & Leisure Advisory Committee"


def test_run_in_headings() -> None:
    assert split_run_in("Executive Summary: The plan is set out.") == ("Executive Summary", "The plan is set out.")
    assert split_run_in("Note: the plan is set out.") is None
    assert split_number("2 | Recommendations") == ("2", "Recommendations")
    assert split_number("B - Other options") == ("B", "Other options")
    assert split_number("Section 1 – Summary") == ("1", "Summary")
    assert split_number("Part B: Recommendations") == ("B", "Recommendations")
    for text in ("B. Ash", "Section 151 Officer", "Item 6 – Parking", "2030 - Review", "1 - 3 Mill Lane"):
        assert split_number(text) == (None, text)


@pytest.mark.parametrize(
    ("text", "body"),
    [
        ("Cabinet is asked to:", "Cabinet"), ("Cabinet is asked to RESOLVE that:", "Cabinet"),
        ("That the Committee for Harbours and Waterways", "Committee for Harbours and Waterways"),
        ("It is further recommended that Cabinet:", "Cabinet"), ("It is recommended that:", ""),
        ("Members are asked to:", ""),
        ("That the Planning Committee:", "Planning Committee"), ("That the report be noted.", None),
        ("The committee is asked to note the report and to agree it.", None),
    ],
)  # fmt: skip
def test_lead_ins(text: str, body: str | None) -> None:
    assert read_lead_in(text) == body


def test_a_lead_in_is_split_from_the_rest_of_its_sentence() -> None:
    assert split_lead_in("The Cabinet is asked to approve the plan.") == ("Cabinet", "approve the plan.")


def test_the_subject_of_a_recommendation_is_not_its_addressee() -> None:
    text = "That the scheme attached be recommended to Council for adoption."
    assert split_lead_in(text) == ("", text)


def test_sections_that_were_run_together_are_split_at_headings_in_capitals():
    summary = "SUMMARY The swings in the harbour park are worn and the surface below them has cracked in many places."
    recommendation = "RECOMMENDATIONS That the swings be replaced before the summer holidays."
    assert split_merged_sections(f"{summary} {recommendation}") == [summary, recommendation]
