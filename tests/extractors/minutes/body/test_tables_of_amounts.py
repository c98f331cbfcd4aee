"""A table of amounts below a decision."""

import pytest

import agendaparse

BANDS = "| Band | Tax |\n|-|-|\n| A | 1,100.20 |\n| B | 1,283.57 |"
CLAUSES = "RESOLVED that:\n\n(a) the budget be approved;\n\n(b) the tax be set for each kind of dwelling."


@pytest.mark.parametrize(
    ("decision", "table", "is_included"),
    [
        (CLAUSES, BANDS, True),
        (CLAUSES, BANDS.replace("1,100.20", "low").replace("1,283.57", "high"), False),
        (f"{CLAUSES}\n\nThe Clerk reported on the balances.", BANDS, False),
        ("RESOLVED that the budget be approved.", BANDS, False),
    ],
    ids=["below a clause", "words", "below narrative", "below a sentence"],
)
def test_amounts_directly_below_a_clause_are_part_of_it(decision, table, is_included):
    text = f"# Minutes of the Council held on 4 March 2031\n\n## 1. Council Tax\n\n{decision}\n\n{table}\n"
    (resolution,) = agendaparse.parse(text.encode(), form="markdown").minutes[0].items[0].resolutions
    assert ("Band" in resolution.text) is is_included
