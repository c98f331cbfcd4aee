"""The end of a report: appendices, background papers and signatures."""

from __future__ import annotations

import pytest

from tests.extractors.reports import build

HEAD = "# Gritting\nReport of: Head of Streets\n"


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


def test_signatories_are_taken_from_the_end() -> None:
    found = build.report(f"{HEAD}# Background\nText.\n# Background Papers\nNone\n# Ann Marsh\nHead of Streets")
    assert [(s.name, s.role) for s in found.signatories] == [("Ann Marsh", "Head of Streets")]


def test_a_signature_with_an_address_and_a_date_under_it() -> None:
    signed = "ANN MARSH\nTreasurer, Hazel Pension Fund\nCounty Hall\nHazelmoor\n17 June 2031\n"
    found = build.report(f"{HEAD}# Recommendation\nThat it be agreed.\n{signed}Background documents: None")
    assert [(s.name, s.role) for s in found.signatories] == [("ANN MARSH", "Treasurer, Hazel Pension Fund")]
    assert found.recommendations[0].text == "That it be agreed."


def test_a_background_paper_may_name_who_holds_it() -> None:
    found = build.report(f"{HEAD}# Background Papers\nPlanning file 31/00123 (held by Jo Ash, tel. 01632 960001)")
    assert len(found.background_papers) == 1


def test_column_headers_are_not_background_papers() -> None:
    text = "# Background papers\n| Paper | Date | Contact |\n| Survey of routes | May 2029 | Ada Brook |"
    assert [paper.title for paper in build.report(HEAD + text).background_papers] == ["Survey of routes"]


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
