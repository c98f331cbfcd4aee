"""Line breaks judged by their wording."""

import pytest

from agendaparse.grammar.line_breaks import Break, judge_break


@pytest.mark.parametrize(
    ("above", "below", "expected"),
    [
        ("The report of", "Ann Ash", Break.PHRASE),
        ("moved by Cllr.", "Ash", Break.PHRASE),
        ("held on 4", "May 2031", Break.PHRASE),
        ("held on 4 May", "2031.", Break.PHRASE),
        ("It was", "agreed", Break.LOWER_CASE),
        ("Mill Lane,", "Marlbeck", Break.PAUSE),
        ("Roads", "The Chair spoke.", Break.UNKNOWN),
        ("Councillors", "Ann Ash", Break.UNKNOWN),
        ("It was agreed:", "to pay", Break.END),
    ],
)
def test_a_break_is_judged_by_its_wording(above, below, expected):
    assert judge_break(above, below) is expected
