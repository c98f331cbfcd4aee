"""In a search, "&" is the word "and"."""

import pytest

import agendaparse

MINUTES = """Minutes of the meeting held on 7 May 2030

1. Pier

The diver asked for Health & Safety advice.

2. Boatyard

Nobody has the health and safety folder.

3. Lido

For good health, safety comes first, so bathers wash their hands.

4. Slipway

An H&S visit is due.
"""


@pytest.mark.parametrize(
    ("query", "titles"),
    [
        ('"health and safety"', {"Pier", "Boatyard"}),
        ('"health & safety"', {"Pier", "Boatyard"}),
        ("health & safety", {"Pier", "Boatyard", "Lido"}),
        ('safety -"health and safety"', {"Lido"}),
        ("H&S", {"Slipway"}),
        ('"H & S"', {"Slipway"}),
        ("hands", {"Lido"}),
    ],
)
def test_either_spelling_finds_both(query, titles):
    assert {hit.title for hit in agendaparse.parse_text(MINUTES).search(query)} == titles
