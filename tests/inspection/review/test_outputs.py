"""What is corrected on the page reaches Markdown and chunks, and nothing else changes."""

import pytest

import agendaparse
from tests.inspection.review.reviewing import DELETE, html

pytestmark = pytest.mark.extended

MINUTES = html([
    "#Harbour Committee", "Minutes of the meeting held on 2 April 2035", "Present: Councillors Ash and Yewdall",
    "#1. Work Plan", "The Work Plan of last year was recalled.", "RESOLVED that it be noted.",
])  # fmt: skip
REPORT = b"""# Orlemoor District Council

Report to: Cabinet

Date: 2 April 2035

Title: Harbour Fces

Key decision: Yes

## 1. Recommendations

That Cabinet:

(a) raise the fees; and

(b) review the dues.

## 2. Background

| Berth | Fee |
| --- | --- |
| North quay | 412 |
| South quay | 365 |
"""


def test_a_title_and_a_longer_name_change_only_their_own_words(user):
    user.open(MINUTES)
    user.paste("minutes[0].items[0].title", "Work Programme")
    user.paste("minutes[0].attendance[1].person", "Councillor Yewdall-Oak")
    printed = agendaparse.parse(MINUTES).to_markdown()
    expected = printed.replace("Work Plan", "Work Programme", 1).replace("Yewdall", "Yewdall-Oak")
    assert user.corrected().to_markdown() == expected


def test_a_key_decision_and_a_typed_clause_are_in_every_text(user):
    clauses = "reports[0].recommendations[0].clauses"
    user.open(REPORT)
    user.enter("reports[0].key_decision", "no")
    user.press(clauses, "Add")
    user.paste(f"{clauses}[2].label", "c")
    user.paste(f"{clauses}[2].text", "sell the ferry.")
    pack = user.corrected()
    for text in (pack.to_markdown(), pack.reports[0].to_markdown(), " ".join(chunk.text for chunk in pack.chunks())):
        assert ("Yes" in text, "No" in text.split(), text.count("sell the ferry.")) == (False, True, 1)


def test_a_report_that_is_deleted_by_a_slip_comes_back_with_its_corrections(user):
    user.open(REPORT)
    user.paste("reports[0].title", "Harbour Fees")
    user.paste("reports[0].tables[0].rows[0][1]", "472")
    before = user.corrected()
    user.heading("reports[0]").click()
    user.keys(DELETE)
    assert user.corrected().reports == ()
    user.reload()
    user.find("#status").click()
    user.find("#changes .act").click()
    assert user.corrected() == before == user.corrected(user.folder)
