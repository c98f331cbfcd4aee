"""Which recommendations are only printed again."""

import pytest

from agendaparse.grammar.reports.restatements import Printing, printed_again

LET = "Let the pier."
LET_AND_MORE = "Let the pier by tender."


@pytest.mark.parametrize(
    ("printings", "repeats"),
    [
        ([[LET], ["That the pier be let."], [LET]], {1, 2}),
        ([[LET_AND_MORE], [LET]], {1}),
        ([[LET], [LET_AND_MORE]], set()),
        ([[LET, "Note the rent."], [LET_AND_MORE, "Note the rent."]], {0}),
        ([["Do not let the pier."], [LET]], set()),
        ([["Pay £5."], ["Pay £9."]], set()),
        ([[LET], [f"{LET} Please refer to Section 3"]], {1}),
    ],
)
def test_the_fuller_or_else_the_first_printing_counts(printings, repeats):
    assert printed_again([Printing(None, parts) for parts in printings]) == repeats


def test_a_recommendation_to_another_body_is_no_repeat():
    assert not printed_again([Printing("Cabinet", [LET]), Printing("Council", [LET])])
