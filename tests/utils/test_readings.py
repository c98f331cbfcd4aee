"""The choice between competing readings."""

import pytest

from agendaparse.utils.readings import Reading, choose


def readings(**scores):
    return [Reading(name, name, score) for name, score in scores.items()]


@pytest.mark.parametrize(
    ("scores", "lead", "expected"),
    [
        ({"a": 1}, 0, ("a", None, None)),
        ({"a": 1, "b": 3, "c": 2}, 0, ("b", "c", 1)),
        ({"a": 1, "b": 2, "c": 2}, 0, ("b", "c", 0)),
        ({"a": 2, "b": 2}, 0, ("a", "b", 0)),
        ({"a": 1, "b": 2}, 1, ("b", "a", 1)),
        ({"a": 1, "b": 2}, 1.5, ("a", "b", -1)),
        ({"a": 1, "b": 2}, {"b": 2}.get, ("a", "b", -1)),
    ],
)
def test_the_best_reading_wins_if_it_leads_the_default_by_enough(scores, lead, expected):
    choice = choose(readings(**scores), lead=lead)
    assert (choice.best.name, choice.runner_up and choice.runner_up.name, choice.margin) == expected
    assert [one.name for one in choice.readings] == list(scores)


def test_a_reading_that_agrees_with_the_winner_is_not_the_runner_up():
    choice = choose(readings(a=5, A=4, b=1), key=str.lower)
    assert (choice.runner_up.name, choice.margin) == ("b", 4)
