"""What a paper is, where its signs are held against what can be read from it."""

from __future__ import annotations

import pytest

from agendaparse.pipeline.kinds import resolve_kinds
from tests.extractors.front_sheets import context, paper_of


@pytest.mark.parametrize(
    ("text", "kind"),
    [
        ("# Quiz night\nFriday 20 June 2031, 7.30 pm, Mill Hall\nBar and raffle.", "other"),
        ("# Ambry Parish Council\nFriday 20 June 2031, 7.30 pm, Mill Hall", "front_sheet"),
    ],
)
def test_a_poster_with_day_and_hour_calls_no_meeting(text: str, kind: str) -> None:
    paper = paper_of(text)
    paper.kind = "front_sheet"
    (resolved,) = resolve_kinds([paper], context(), has_agenda=False)
    assert resolved.kind == kind
    assert paper.kind == "front_sheet"
    assert all(block.role is None for block in paper.blocks)
