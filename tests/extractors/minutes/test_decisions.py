# ruff: noqa: E501  (one example per line)
"""The kind, addressee and clauses of a resolution."""

import pytest

from tests.extractors.minutes.build import minutes_of
from tests.extractors.minutes.samples import PREAMBLE, TITLE_BLOCK


def items_of(text):
    return minutes_of(PREAMBLE + text).items


def test_a_second_clause_below_the_first():
    minutes = minutes_of(
        TITLE_BLOCK + "**6. Crime**\nRESOLVED – (1) That the report be noted.\n(2) That another be brought in May."
    )
    assert [one.label for one in minutes.items[0].resolutions[0].clauses] == ["1", "2"]


def test_a_resolution_continues_in_numbered_paragraphs():
    minutes = minutes_of(
        TITLE_BLOCK
        + "**6. Budget**\nUNANIMOUSLY RESOLVED TO RECOMMEND TO COUNCIL:\n6.1 that rents be raised;\n6.2 that the policy be applied."
    )
    (resolution,) = minutes.items[0].resolutions
    assert (resolution.kind, resolution.to, [one.label for one in resolution.clauses]) == (
        "recommended",
        "Council",
        ["6.1", "6.2"],
    )


def test_an_addressee_in_capitals_is_given_in_title_case():
    (first, _) = items_of("**1. Trees**\nRECOMMENDED TO CABINET: That the elms be felled.\n**2. Land**\nNone.\n")
    assert [(r.kind, r.to) for r in first.resolutions] == [("recommended", "Cabinet")]


@pytest.mark.parametrize(
    ("decision", "kinds"),
    [
        (
            "RESOLVED: That (1) the plan be approved; and (2) it be RECOMMENDED to Council that the budget be raised.",
            [("1", "resolved", None), ("2", "recommended", "Council")],
        ),
        (
            "RESOLVED –\n(a) That the report be noted.\n(b) To recommend to Cabinet that two officers be engaged.",
            [("a", "noted", None), ("b", "recommended", "Cabinet")],
        ),
        (
            "Resolved that (i) the sale be agreed, (ii) the Executive be recommended to use the receipt, and (iii) a "
            "report be brought.",
            [("i", "resolved", None), ("ii", "recommended", "Executive"), ("iii", "resolved", None)],
        ),
        (
            "RECOMMENDED to Council: That\n(a) the tax be set; and\n(b) the report be noted.",
            [("a", "recommended", "Council"), ("b", "recommended", "Council")],
        ),
    ],
)
def test_each_clause_has_its_own_kind(decision: str, kinds: list[tuple[str, str, str | None]]) -> None:
    first, *_ = items_of(f"1. Budget\n{decision}\n2. Fees\nNone.")
    (decision,) = first.resolutions
    assert [(clause.label, clause.kind, clause.to) for clause in decision.clauses] == kinds
    assert decision.kind == "recommended"
    assert decision.to == next(to for _, _, to in kinds if to)
    assert decision.text[0].isalnum() or decision.text[0] == "("


def test_two_decisions_of_one_sentence() -> None:
    first, *_ = items_of(
        "1. Fees\nRESOLVED to note the fees and RECOMMENDED to Full Council that they be adopted.\n2. Roads\nNone."
    )
    assert [(r.kind, r.to) for r in first.resolutions] == [("noted", None), ("recommended", "Full Council")]
    assert first.resolutions[0].text == "to note the fees"
