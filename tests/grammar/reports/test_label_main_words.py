"""An unfamiliar label has the field of its main word."""

import pytest

from agendaparse.grammar.reports.label_main_words import main_word_field


@pytest.mark.parametrize(
    ("label", "field"),
    [
        ("Wards significantly affected by the plan", "wards"),
        ("Ward(s) or places concerned", "wards"),
        ("Ward(s) councillors consulted", None),
        ("Are any wards affected?", None),
        ("Electoral divisions covered", "wards"),
        ("Quay Ward", None),
        ("Lead division", None),
        ("Date decision reached", "date"),
        ("Scrutiny Panel meeting date 2030/31", "date"),
        ("Date of next meeting", None),
        ("Date of site visit", None),
        ("Date agreed by Cabinet Member", None),
        ("Urgent key decision?", None),
        ("Security classification of the paper", "classification"),
        ("Class of licence", None),
        ("Key decision or for information", "key_decision"),
        ("Is this an executive key decision under the rules?", "key_decision"),
        ("Reason for key decision", None),
        ("Key decision threshold", None),
        ("Name of the cabinet member responsible", "portfolio_holder"),
        ("Decision maker and time of the meeting", "committee"),
        ("Full report title", "title"),
        ("Officer's job title", None),
        ("List of supporting appendices", "appendices"),
        ("Exempt appendices", None),
        ("Background papers relied on", "background_papers"),
        ("What the council has said before to each ward", None),
        ("", None),
    ],
)
def test_the_field_of_a_label(label, field):
    assert main_word_field(label) == field
