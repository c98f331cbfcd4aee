"""The implications of a report, and the answers of its equality form."""

import agendaparse
from agendaparse.extractors.reports.equality import equality_rows
from tests.extractors.reports import build

HEAD = "# Gritting\nReport of: Head of Streets\n"


def test_only_numbered_implications_are_in_the_body_too() -> None:
    plain = build.report(f"{HEAD}# Background\nText.\n# Key Implications\n## Financial\nNone.\n## Legal\nNone at all.")
    assert [entry.kind for entry in plain.implications] == ["Financial", "Legal"]
    assert [part.heading for part in plain.content] == ["Background"]
    numbered = build.report(f"{HEAD}# 1. Background\n1.1 Text.\n# 2. Legal Implications\n2.1 None.")
    assert numbered.implication("Legal") is not None
    assert [part.heading for part in numbered.content] == ["Background", "Legal Implications"]


def test_implications_with_one_word_headings() -> None:
    short = build.report(f"{HEAD}# 5. Implications\n5.1 Legal - None\n5.2 HR - Two drivers.\n5.3 Gritters - None")
    assert [(one.kind, one.text) for one in short.implications] == [
        ("Legal", "None"), ("HR", "Two drivers."), ("Gritters", "None"),
    ]  # fmt: skip
    one_word = build.report(
        f"{HEAD}# 3. Finance\n3.1 It costs £9.\n# 4. Legal and Democracy\n4.1 None.\n# 5. Risk\n5.1 Ice."
    )
    assert [one.kind for one in one_word.implications] == ["Finance", "Legal and Democracy", "Risk"]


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


def test_a_caption_above_the_header_is_no_question_but_a_row_of_the_page_before_is() -> None:
    header = ["Question", "Answer", "Explanation"]
    form = [
        build.table(["Effects on protected groups:", "", ""], header, ["a. Does it harm?", "No", "It does not"]),
        build.table(["b. Does it help?", "Yes", "It does"], header),
    ]
    assert [entry.question for entry in equality_rows(form)] == ["Does it harm?", "Does it help?"]


def test_a_question_can_be_the_heading_of_an_implication() -> None:
    text = "# What are the legal implications?\nNone.\n# What is proposed?\nSalt."
    assert [entry.kind for entry in build.report(f"{HEAD}{text}").implications] == ["What are the legal implications?"]


def test_implications_in_a_table_with_follow_up_questions() -> None:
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


def test_a_closing_form_with_a_title_row_lists_the_appendices() -> None:
    fields = [("Drafted", "In May"), ("Checked", "In June"), ("Printed", "In July"), ("Appendices", "Appendix 1 - Map")]
    rows = "".join(f"<tr><td><b>{label}</b><td>{value}" for label, value in [("Copies", "Twelve"), *fields])
    text = (
        "<html><p>Report to: Cabinet<p>Title: Salt<p>Report of: Clerk<h2>Recommendation</h2><p>That salt be bought."
        f"<h2>Background</h2><p>It is cold.<table border=1><tr><td colspan=2><b>HISTORY</b>{rows}</table>"
    )
    assert agendaparse.parse_text(text).reports[0].appendices == ("Appendix 1 - Map",)


def test_one_topic_with_only_yes_or_no_is_a_question_of_a_form() -> None:
    text = f"{HEAD}# Implications\n5.1 Staff - "
    assert not build.report(f"{text}Yes").implications
    found = build.report(f"{text}Two posts end.")
    assert [(one.kind, one.text) for one in found.implications] == [("Staff", "Two posts end.")]


def test_an_implication_continues_through_a_paragraph_with_a_run_in_heading():
    advice = "2.1 It costs £900.\n2.2 **Reason:** Salt is dear.\n2.3 It is in the budget."
    text = f"Report to: Cabinet\n{HEAD}# 1. Recommendation\nThat salt be bought.\n# 2. Financial implications\n{advice}"
    (financial,) = agendaparse.parse_text(text.replace("\n", "\n\n")).reports[0].implications
    assert financial.text == "It costs £900. Reason: Salt is dear. It is in the budget."


def test_an_implication_includes_its_subsections():
    (financial,) = build.report(f"{HEAD}# Financial implications\nIt costs £900.\n## Barn\nIt is let.").implications
    assert financial.text == "It costs £900. Barn It is let."


def test_an_equality_question_loses_only_its_letter():
    rows = (
        "| Question | Answer | Explanation |\n| a. Is it fair? | Yes | Free |\n| Who gains (or loses)? | All | Open |"
    )
    found = build.report(f"{HEAD}# Equality Impacts\n{rows}")
    assert [row.question for row in found.equality] == ["Is it fair?", "Who gains (or loses)?"]


def test_the_lines_of_a_budget_are_not_implications():
    rows = "| Policy | Close the depot | -40.0 | 12.5 |\n" * 3
    found = build.report(f"{HEAD}# Savings\n| Category | Saving | 2031 | 2032 |\n{rows}")
    assert not found.implications
    assert len(found.tables) == 1


def test_an_implication_in_a_table_may_refer_to_a_paragraph():
    rows = "".join(f"| {kind} | None arise. | 4.1 |\n" for kind in ("Policy", "Legal", "Financial"))
    assert len(build.report(f"{HEAD}# Savings\n| Area | Comments | Paragraph |\n{rows}").implications) == 3
