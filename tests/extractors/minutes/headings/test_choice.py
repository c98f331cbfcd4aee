"""The choice of headings from given probabilities."""

import pytest

from agendaparse.extractors.minutes.headings import choice
from tests.extractors.minutes.build import minutes_of

TEXT = "The officer was thanked."


@pytest.mark.parametrize(
    ("lines", "titles"),
    [
        ({"**Pier**": 0.9, TEXT: 0, "**Pond**": 0.45, "Spring Survey": 0.4}, ["Pier", "Pond"]),
        ({"**Pier**": 0.9, TEXT: 0, "**Pond**": 0.45, "Spring Survey": 0.1}, ["Pier"]),
        ({"**Pier**": 0.9, f"1. {TEXT}": 0.6, f"2. {TEXT}": 0.1, f"3. {TEXT}": 0.1}, ["Pier"]),
        ({"**Pier**": 0.9, f"1. {TEXT}": 0.6, f"2. {TEXT}": 0.6, f"3. {TEXT}": 0.1}, ["Pier", None, None]),
        ({"**Welcome**": 0.4, TEXT: 0, "**Pier**": 0.9}, ["Welcome", "Pier"]),
        ({"**Welcome**": 0.1, TEXT: 0, "**Pier**": 0.9}, ["Pier"]),
        ({"**Pier**": 0.9, TEXT: 0, "**Introduction**": 0.4, "It was read.": 0, "**Pond**": 0.9}, ["Pier", "Pond"]),
        ({"3. Pier": 0.9, TEXT: 0, "3. Pond": 0.4, "4. Hall": 0.9}, ["Pier", "Pond", "Hall"]),
        ({"3. Pier": 0.9, "2. Rails": 0, "3. Lamps": 0.4, "4. Hall": 0.9}, ["Pier", "Hall"]),
    ],
)
def test_close_decisions_depend_on_the_neighbours(monkeypatch, lines, titles):
    monkeypatch.setattr(choice, "score", lambda candidates: dict(enumerate(lines.values())))
    assert [item.title for item in minutes_of("\n".join([*lines, TEXT])).items] == titles
