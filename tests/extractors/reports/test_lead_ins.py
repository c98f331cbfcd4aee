"""Lead-ins that are known by their numbers and their place, and not by their wording."""

import pytest

from tests.extractors.reports.build import report

HEAD = "Report to: Council\nDate: 4 June 2030\nTitle: Harbour Budget\n# 2. Recommendations\n"
FEES = "Agree the fees."
RISKS = "Note the risks."


def read(text):
    return report(HEAD + f"{text} | # 3. Background | 3.1 The pier is old.".replace(" | ", "\n")).recommendations


def labels(text):
    return " / ".join(" ".join(clause.label for clause in found.clauses) for found in read(text))


def test_a_number_above_its_own_numbers_is_their_lead_in():
    [found] = read(f"2.1 That Council, mindful of this advice and without delay; | 2.1.1 {FEES} | 2.1.2 {RISKS}")
    assert found.lead_in == "That Council, mindful of this advice and without delay;"
    assert found.text == f"2.1.1 {FEES} 2.1.2 {RISKS}"


def test_the_body_in_such_a_lead_in_is_the_addressee():
    [found] = read(f"2.1 That Council for the reasons given; | 2.1.1 {FEES} | 2.1.2 {RISKS}")
    assert found.to == "Council"


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        (f"2.1 That Council in any case; | 2.1.1 {FEES} | 2.1.2 {RISKS} | 2.2 Sell the shed.", "2.1.1 2.1.2 2.2"),
        (
            f"2.1 Cabinet is asked to put the following to Council: | 2.1.1 {FEES} | 2.1.2 {RISKS}"
            " | 2.2 That Cabinet takes the following steps itself: | 2.2.1 Sell the shed. | 2.2.2 Buy a van.",
            "2.1.1 2.1.2 / 2.2.1 2.2.2",
        ),
        (f"2.1 That Council adopts the plan and: | 2.1.1 {FEES} | 2.1.2 {RISKS}", "2.1.1 2.1.2"),
        (f"# 2.1 Revenue | 2.1.1 {FEES} | 2.1.2 {RISKS} | # 2.2 Capital | 2.2.1 Buy a van.", "2.1.1 2.1.2 2.2.1"),
        (f"2.1 Approve these fees: | 2.1.1 Moorings, £40; | 2.1.2 Sheds, £20. | 2.2 {RISKS}", "2.1 2.2"),
        (f"2.1 That Council sets the fees for: | 2.1.1 moorings; | 2.1.2 sheds. | 2.2 {RISKS}", "2.1 2.2"),
        (f"2.1 {RISKS} | 2.2 That Council Tax be raised for: | 2.2.1 houses; | 2.2.2 flats.", "2.1 2.2"),
    ],
)
def test_clauses_under_a_number_of_their_own(text, expected):
    assert labels(text) == expected


def test_a_numbered_subheading_is_in_no_clause():
    [found] = read(f"# 2.1 Revenue | 2.1.1 {FEES} | # 2.2 Capital | 2.2.1 {RISKS}")
    assert [clause.text for clause in found.clauses] == [FEES, RISKS]


@pytest.mark.parametrize(
    ("rest", "expected"),
    [
        ("Cabinet is asked to put these points to Council | • Sell the shed. | • Buy a van.", "1 2 / • •"),
        ("Cabinet is asked to delegate the following: | 1. Selling the shed. | 2. Buying a van.", "1 2 / 1 2"),
        ("Cabinet is also asked to: | (a) sell the shed; | (b) buy a van.", "1 2 / a b"),
        ("That the Harbour Committee in its turn: | (a) sells the shed; | (b) buys a van.", "1 2 / a b"),
        ("Powers for officers: | • Authorise the clerk to sell the shed. | • Authorise the sale.", "1 2 / • •"),
        ("The risks are these: | • storms; | • silt.", "1 2"),
        ("Cabinet is asked to bear in mind the following: | (a) storms; | (b) silt. | 3. Buy a van.", "1 2 3"),
        ("Cabinet is asked to read them with care. | (a) Storms. | (b) Silt.", "1 2"),
    ],
)
def test_a_paragraph_and_a_new_list_start_another_recommendation(rest, expected):
    assert labels(f"Cabinet is asked to: | 1. {FEES} | 2. {RISKS} | {rest}") == expected


@pytest.mark.parametrize(
    ("above", "expected"),
    [
        ("All sums are net of tax. | ## Revenue", "1 2"),
        ("All sums are net of tax. | # Revenue", ""),
        ("That the plan be adopted. | ## Revenue", ""),
    ],
)
def test_a_remark_may_come_before_the_first_subheading(above, expected):
    assert labels(f"{above} | 1. {FEES} | 2. {RISKS}") == expected
