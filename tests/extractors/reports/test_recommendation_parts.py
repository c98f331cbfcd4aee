"""The parts of a recommendation: its addressee, lead-in, text and clauses."""

import pytest

import agendaparse
from agendaparse.grammar.line_breaks import is_cross_reference
from agendaparse.grammar.reports.recommendations import read_lead_in
from agendaparse.model_reader.merge.records import completed_recommendations
from agendaparse.models import Recommendation
from tests.extractors.reports import build
from tests.extractors.reports.build import report

HEAD = "# Gritting\nReport of: Head of Streets\n"
TYPED_HEAD = "Report to: Cabinet\nDate: 4 May 2031\nTitle: Gritting\nReport of: Head of Streets\n\nRecommendations\n\n"
RECOMMENDING = "Title: Moorings\nReport of: Town Clerk\n# Recommendation\n"
REFUSAL = "That permission be refused because the lane is narrow."
NUMBERED_HEAD = "Report to: Cabinet\nDate: 4 May 2031\nSubject: Pier\nReport of: Head of Ports\n# 1. Recommendations\n"


def recommendations(text: str) -> tuple[Recommendation, ...]:
    return build.report(HEAD + text).recommendations


def test_a_recommendation_that_names_nobody_has_no_addressee():
    (found,) = report(f"{NUMBERED_HEAD}That the pier be let.").recommendations
    assert found.to is None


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


def test_a_recommendation_may_cite_a_paragraph() -> None:
    text = "# Recommendations\nAs set out in paragraph 3.1, that the fee be raised."
    assert len(build.report(f"{HEAD}{text}").recommendations) == 1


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


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("# Recommendation\nThat salt be bought.", [(None, "That salt be bought.")]),
        ("# Recommendation to Cabinet\nBuy salt.", [(None, "Buy salt.")]),
        ("# Recommendation\nCabinet is asked to buy salt.", [("Cabinet is asked to", "buy salt.")]),
        (
            "# Recommendations for Cabinet to note\nThe routes.",
            [("Recommendations for Cabinet to note", "The routes.")],
        ),
        (
            "# Recommendations\n# For noting\n1. The routes.\n# To approve\n2. The fee.",
            [("For noting", "The routes."), ("To approve", "The fee.")],
        ),
        (
            "# Recommendations\nCabinet is asked to:\n1. Buy salt.\nCabinet is asked to note:\n2. The fee.",
            [("Cabinet is asked to:", "Buy salt."), ("Cabinet is asked to note:", "The fee.")],
        ),
        (
            "# Recommendations\nCabinet is asked to:\n1. Buy salt.\nCabinet is also asked to:\n2. Spread it.",
            [("Cabinet is asked to:", "1. Buy salt. 2. Spread it.")],
        ),
        (
            "# Recommendations\nThe Lead Member for\nRoads recommends that Cabinet:\nbuys salt.",
            [("The Lead Member for Roads recommends that Cabinet:", "buys salt.")],
        ),
    ],
)
def test_the_lead_in_is_kept(text: str, expected: list[tuple[str | None, str]]) -> None:
    assert [(entry.lead_in, entry.text) for entry in recommendations(text)] == expected


@pytest.mark.parametrize("text", ["The fee.", "To note: The fee."])
def test_the_full_text_has_the_lead_in_once(text: str) -> None:
    assert Recommendation(lead_in="To note:", text=text).full_text == "To note: The fee."


@pytest.mark.parametrize(
    ("lead_in", "body"),
    [
        ("Given the frost, Cabinet is asked to:", "Cabinet"),
        ("To keep the roads open, the Council is recommended to:", "Council"),
        ("That Cabinet chooses, on this advice, to:", "Cabinet"),
        ("That the Leader, in consultation with the Mayor, agrees:", "Leader"),
        ("Members of the Audit Committee are asked to:", "Audit Committee"),
        ("The Parks, Roads and Trees Committee is asked to:", "Parks, Roads and Trees Committee"),
        ("The cabinet member for roads is asked to:", "cabinet member for roads"),
        ("The Access to Sport Committee is asked to:", "Access to Sport Committee"),
        ("The Cabinet Member for Protecting the Coast is asked to:", "Cabinet Member for Protecting the Coast"),
        ("The Director of Roads recommends that:", ""),
    ],
)
def test_the_addressee_is_only_a_body(lead_in: str, body: str) -> None:
    assert read_lead_in(lead_in) == body


@pytest.mark.parametrize("text", ["The fee.", "(a) the fee;\n(b) the routes."])
def test_markdown_shows_the_lead_in(text: str) -> None:
    markdown = build.report(f"{HEAD}# Recommendations\nCabinet is asked to note:\n{text}").to_markdown()
    assert "## Recommendation\n\nCabinet is asked to note:" in markdown


def test_a_heading_need_not_name_a_body() -> None:
    assert recommendations("# Recommendations for action\nBuy salt.")[0].to is None


def test_a_reference_may_wrap_before_its_letter() -> None:
    clause = "Approve the routes for the coming winter that are drawn on the map in Appendix\nB.\n\n"
    (found,) = (
        agendaparse.parse_text(f"{TYPED_HEAD}1. {clause}2. {clause}3. Agree the fee.\n").reports[0].recommendations
    )
    assert [entry.text[-11:] for entry in found.clauses[:2]] == ["Appendix B."] * 2


@pytest.mark.parametrize(
    ("above", "rest", "expected"),
    [("as in paragraph", "above.", True), ("agree to the recommendation", "of", False), ("as in Table", "That", False)],
)
def test_a_label_after_its_noun_is_a_reference(above: str, rest: str, expected: bool) -> None:
    assert is_cross_reference(above, rest) is expected


@pytest.mark.parametrize(
    ("text", "clauses"),
    [
        (
            "**Recommendations**\n1. That salt be bought.\n**Vehicles**\n2. That a van be hired.\n"
            "**Weather**\n3. It snows.",
            ["That salt be bought.", "That a van be hired."],
        ),
        (
            "## Recommendations\nCabinet is asked to:\n**Stock**\n1. Buy salt.\n**Vehicles**\n2. Hire a van.",
            ["Buy salt.", "Hire a van."],
        ),
        ("Recommendations\n1. Buy salt\n2. Hire a van\nNext steps\nWe will order in May.", ["Buy salt", "Hire a van"]),
    ],
)
def test_a_subheading_is_in_no_clause(text: str, clauses: list[str]) -> None:
    (found,) = agendaparse.parse_text(f"Subject: Gritting\nFrom: Ann Ash\n{text}").reports[0].recommendations
    assert [clause.text for clause in found.clauses] == clauses


def test_a_clause_that_a_model_quotes_alone_keeps_its_lead_in() -> None:
    rules = recommendations("# Recommendations\nCabinet is asked to note:\n(a) the fee;\n(b) the routes.")
    (found,) = completed_recommendations([Recommendation(text="the routes.")], rules)
    assert (found.to, found.full_text) == ("Cabinet", "Cabinet is asked to note: the routes.")


def test_bullets_stay_apart() -> None:
    assert recommendations("# Recommendations\n• Buy salt\n• Spread it")[0].text == "Buy salt • Spread it"


@pytest.mark.parametrize(
    ("lead_in", "text"),
    [
        (None, "That Cabinet be asked to buy salt."),
        (None, "That it be recommended to Council that salt be bought."),
        ("Cabinet is asked to", "buy salt."),
        ("It is RECOMMENDED", "that salt be bought."),
        ("The Director of Roads recommends", "that salt be bought."),
        (None, "The Panel notes the cost and recommends that salt be bought."),
    ],
)
def test_a_lead_in_names_the_adviser_or_the_addressee_but_holds_no_action(lead_in, text):
    (found,) = report(f"{RECOMMENDING}{lead_in or ''} {text}").recommendations
    assert (found.lead_in, found.text) == (lead_in, text)


def test_a_bold_lead_in_that_names_an_officer_starts_the_clauses():
    lead_in = "The Director of Roads recommends that:"
    (found,) = report(f"{RECOMMENDING}# 1. {lead_in}\na) salt be bought; and\nb) grit be sold.").recommendations
    assert (found.lead_in, len(found.clauses)) == (lead_in, 2)


@pytest.mark.parametrize(
    ("printed", "is_one"),
    [
        (["Refuse", REFUSAL], True),
        (["Approve with conditions", "GRANT permission subject to these conditions: keep the hedge."], True),
        (["Grant permission", REFUSAL], False),
        (["Refuse", "Refuse consent"], False),
        (["Refuse permission for the barn.", REFUSAL], False),
        (["Refuse", "That a notice be served."], False),
        (["Refuse", REFUSAL, "That a notice be served."], False),
    ],
)
def test_a_verdict_at_the_top_and_its_full_wording_at_the_end_are_one_recommendation(printed, is_one):
    found = report(RECOMMENDING + "\n# Background\nThe site is flat.\n# Recommendation\n".join(printed))
    assert [recommendation.text for recommendation in found.recommendations] == (printed[1:] if is_one else printed)


@pytest.mark.parametrize("labels", [("(a)", "(b)", "(c)"), ("1.1", "1.2", "1.3")])
@pytest.mark.parametrize(
    "clause",
    [
        "That Cabinet approves the lease;",
        "That Cabinet welcomes progress;",
        "That the Committee requests a survey;",
        "Cabinet is asked to approve the lease;",
        "It is recommended that Council sells it;",
        "That Cabinet, having read the survey, sells the pier;",
    ],
)
def test_a_clause_with_a_semicolon_is_no_lead_in(labels, clause):
    (found,) = report(NUMBERED_HEAD + "\n".join(f"{label} {clause}" for label in labels)).recommendations
    assert [one.text for one in found.clauses] == [clause] * 3


@pytest.mark.parametrize(
    ("first", "to", "kept"),
    [
        ("That Cabinet delegates authority to the Director to:", "Cabinet", "That Cabinet delegates"),
        ("That Cabinet extends the lease so as to:", "Cabinet", "That Cabinet extends"),
        ("Cabinet is asked to lend £5,000 to the trust to:", "Cabinet", "lend £5,000"),
        ("That Cabinet;", "Cabinet", "(a)"),
        ("The Cabinet Member for Ports is asked to;", "Cabinet Member for Ports", "(a)"),
        ("In view of the survey, the Committee is asked to:", "Committee", "(a)"),
        ("That Cabinet recommends to Council that:", "Council", "(a)"),
    ],
)
def test_only_words_that_ask_for_nothing_are_left_out(first, to, kept):
    (found,) = report(f"{NUMBERED_HEAD}{first}\n(a) paint the pier;\n(b) mend the gate.").recommendations
    assert (found.to, found.text[: len(kept)]) == (to, kept)
