"""A list of names may wrap anywhere, also after an abbreviation that ends in a full stop."""

import pytest

from agendaparse.grammar.names.cells import continues


@pytest.mark.parametrize(
    ("above", "below", "expected"),
    [
        ("Councillors A. Ash, B. Birch and Mrs. C.", "Cole.", True),
        ("Councillors A. Ash, B. Birch, C.D.", "Cole and E. Elm.", True),
        ("Councillors A. Ash, B. Birch and Mrs.", "C. Cole.", True),
        ("Councillors A. Ash, B. Birch and C. Cole.", "E. Elm", False),
    ],
)
def test_a_line_continues_after_initials(above, below, expected):
    assert continues(above, below, full_names=False, had_room=False) is expected
