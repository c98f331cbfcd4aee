"""A surname that is also the name of an office does not end a list."""

import pytest

from agendaparse.grammar.names.parse import parse_people


@pytest.mark.parametrize("surname", ["Reeve", "Champion"])
def test_a_surname_is_not_taken_for_a_post(surname):
    people = parse_people(f"Cllrs Ash, {surname}, Elm and Fir", listed=True)
    assert [one.name for one in people] == ["Ash", surname, "Elm", "Fir"]
