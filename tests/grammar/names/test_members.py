"""The people in one line of a membership list."""

import pytest

from agendaparse.grammar.names.members import members_in


@pytest.mark.parametrize(
    ("line", "names"),
    [("Dear Member/Colleague", []), ("Dear Sir or Madam", []), ("Dear, Elm and Fir", ["Dear", "Elm", "Fir"])],
)
def test_a_salutation_is_not_a_member(line, names):
    assert [one.name for one in members_in(line, office="Councillor")] == names
