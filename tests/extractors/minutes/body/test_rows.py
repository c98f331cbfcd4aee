"""Rows that are separate in print do not run together in the text of a decision."""

from dataclasses import replace

import pytest

from agendaparse.extractors.minutes.body.rows import with_rows_separated
from agendaparse.grammar.tables.payments import orders_payment
from tests.extractors.minutes.build import block, minutes_of, table

ROPE = ["Rope", "£42.00"]
PAINT = ["Paint", "£18.50"]
BOTH = "Rope £42.00; Paint £18.50"


def decision(*parts):
    return minutes_of("# 1. Apologies\nNone.\n# 2. Finance", *parts, "# 3. Pier\nNo news.").items[1].resolutions[0]


@pytest.mark.parametrize("lead_in", ["RESOLVED to pay the following bills:", "The following bills were approved:"])
@pytest.mark.parametrize(
    ("rows", "expected"),
    [
        (table(["Purpose", "Amount"], ROPE, PAINT), f"Purpose Amount; {BOTH}"),
        (table(ROPE, ["", ""], PAINT), BOTH),
        (table(ROPE, ["ePaint", "£18.50"]), "Rope £42.00; ePaint £18.50"),
        (table(ROPE, ["and twine", ""], PAINT), "Rope £42.00 and twine; Paint £18.50"),
        (table(["Stores:", ""], ROPE, PAINT), f"Stores: {BOTH}"),
        (table(["i)", *ROPE], ["ii)", *PAINT]), "i) Rope £42.00 ii) Paint £18.50"),
        (table(["701", *ROPE], ["702", *PAINT]), "701 Rope £42.00; 702 Paint £18.50"),
        (table(["J. Ash", *ROPE], ["B. Elm", *PAINT]), "J. Ash Rope £42.00; B. Elm Paint £18.50"),
        pytest.param(table(["£42.00", "Quay Ltd."], PAINT), "£42.00 Quay Ltd.; Paint £18.50", id="abbreviation"),
        pytest.param(table(["£42.00", "Tax and N.I."], PAINT), "£42.00 Tax and N.I.; Paint £18.50", id="initials"),
        pytest.param(table(["£42.00", "See note A."], PAINT), "£42.00 See note A. Paint £18.50", id="lone letter"),
        pytest.param(table(["£42.00", "Paid to J."], ["", "Ash"]), "£42.00 Paid to J. Ash", id="lone initial"),
        pytest.param(table(["£42.00", "For rope."], PAINT), "£42.00 For rope. Paint £18.50", id="full stop"),
        ("Rope £42.00\nPaint £18.50", BOTH),
        ("- Rope £42.00\n- Paint £18.50", "• Rope £42.00 • Paint £18.50"),
    ],
)
def test_rows_are_joined_with_a_semicolon(lead_in, rows, expected):
    assert decision(lead_in, rows).text.partition(": ")[2] == expected


@pytest.mark.parametrize(("first", "second"), [("(a)", "(b)"), ("-", "-")])
def test_a_table_in_a_clause(first, second):
    found = decision(f"RESOLVED:\n{first} to pay these bills:", table(ROPE, PAINT), f"{second} to close the account.")
    assert [clause.text for clause in found.clauses] == [f"to pay these bills: {BOTH}", "to close the account."]


@pytest.mark.parametrize(
    ("above", "below"),
    [
        ("Cllr Ash proposed, seconded by Cllr Elm, that these bills be paid:", "Carried."),
        ("That these payments be made:", "Proposed Cllr Ash, seconded Cllr Elm. Carried."),
    ],
)
def test_a_table_in_a_carried_motion(above, below):
    assert "£42.00; Orle" in decision(above, table(["Quay Stores", *ROPE], ["Orle Signs", *PAINT]), below).text


def test_a_header_does_not_end_an_order_to_pay():
    assert orders_payment(decision("RESOLVED to pay these bills:", table(["Purpose", "Amount"], ROPE, PAINT)).text)
    assert not orders_payment("to pay the rent; to note a balance of £900")


def test_two_tables():
    found = decision("The following bills were approved:", table(ROPE, PAINT), table(ROPE, PAINT))
    assert found.text.endswith(f"{BOTH}; {BOTH}")


@pytest.mark.parametrize(
    ("above", "below", "mark"),
    [
        ("Rope £42.00", "Paint £18.50", ";"),
        ("Rope £42.00", "plus carriage £8.50", ""),
        ("The grant is £42.00", "Net and the fee is £18.50", ""),
    ],
)
def test_lines_of_one_paragraph(above, below, mark):
    paragraph = replace(block(f"{above} {below}"), wrapped_lines=(above, below))
    assert with_rows_separated([paragraph])[0].text == f"{above}{mark} {below}"
