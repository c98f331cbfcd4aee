"""Blocks are labelled from the gold's text, and weights are compared fairly with the rules."""

from __future__ import annotations

import json

from agendaparse.document import Block
from fixtures.render.manifest import load
from fixtures.render.stored import stored
from tests.training.blocks import Sample, Scores, compare, fitted, samples_of, weights_win
from tests.training.gold_roles import TASKS, align_titles
from tests.training.labelled import cached_layout

LINES = [
    "Present: Councillors Ash and Elm",
    "Apologies",
    "Finance was spoken of by the clerk before the meeting began.",
    "24/7 Finance",
    "It was resolved that the bill for the pond be paid.",
    "Councillor Ash thanked all who had cleaned the pond.",
    "Trees: the oak in the lane is dying.",
    "It was resolved that the oak in the lane be felled.",
]
BLOCKS = [Block(text=line) for line in LINES]


def test_titles_are_matched_in_order_after_their_numbers() -> None:
    assert align_titles(["Apologies", "Planning", "Finance", "Trees"], BLOCKS) == {0: 1, 2: 3, 3: 6}


def test_blocks_are_unlabelled_if_the_gold_omits_their_decisions() -> None:
    items = [{"title": "Finance", "resolutions": [{"text": "that the bill for the pond be paid."}]}, {"title": "Trees"}]
    assert TASKS["decision"].label({"minutes": [{"items": items}]}, BLOCKS) == {4: True, 5: False}


def test_the_rules_agree_with_the_labels_of_a_correctly_parsed_pack() -> None:
    pack = load("brackenshire-scrutiny")
    layout = cached_layout(stored(pack, "pack.pdf"), None)
    assert layout is not None
    found = dict(samples_of("brackenshire", layout, json.loads(pack.expected("pack.pdf").read_text("utf8"))))
    assert set(found) == set(TASKS)
    for role, samples in found.items():
        assert any(one.gold for one in samples), role
        assert sum(one.gold != one.by_rules for one in samples) <= 1, role


def council(name: str, feature: str) -> list[Sample]:
    """Return headings that one feature identifies and the rules all miss, and body text."""
    return [
        Sample(name, {"always": 1.0, feature: 1.0}, True, False),
        *[Sample(name, {"always": 1.0}, False, False)] * 3,
    ]


def test_a_council_is_scored_with_weights_fitted_on_the_others() -> None:
    samples = [*council("Ash", "bold"), *council("Elm", "bold"), *council("Fir", "underlined")]
    assert compare(samples) == {"Ash": (0.0, 1.0, 1.0), "Elm": (0.0, 1.0, 1.0), "Fir": (0.0, 0.0, 1.0)}
    assert fitted(samples) == fitted(samples)


def test_weights_must_win_on_councils_left_out_and_lose_nothing_on_those_seen() -> None:
    assert weights_win([Scores(0.8, 0.9, 0.8)])
    assert not weights_win([Scores(0.8, 0.8, 1.0)])
    assert not weights_win([Scores(0.8, 0.9, 0.7)])
