"""A header above the margin of typed minutes does not make their items a table."""

import pytest

import agendaparse

TOP = "Orlemoor Parish Council\n\nMinutes of the meeting held on 7 May 2035\n\nPresent: Cllrs Ash, Birch and Cole"
ITEMS = [
    "35/11    LIDO - It was agreed that the pool should open in June.",
    "35/12    BANDSTAND - It was agreed that the roof should be painted.",
    "35/13    FINANCE",
    "          (a) The Clerk said that the bank had sent its statement late, and that she would ask it why that was.",
    "35/14    CEMETERY - It was agreed that the wall should be mended.",
]


@pytest.mark.parametrize("header", ["Minute Item", "Item", "Minute"])
def test_minutes_under_an_action_header_keep_their_items(header):
    text = "\n\n".join([TOP, f"{header:<90}Action", *ITEMS])
    minutes = agendaparse.parse_text(text).minutes[0]
    assert [item.number for item in minutes.items] == ["35/11", "35/12", "35/13", "35/14"]
    assert len(minutes.decisions()) == 3
