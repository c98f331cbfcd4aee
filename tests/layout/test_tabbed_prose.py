"""A gap after the title of a point is not the gap between two columns."""

import pytest

from tests.layout.build import layout_pages, page, run, texts

FIRST = "It was agreed to ask the harbour master and"
LONG = "his staff to clear the weed from the steps"


def point(start, second, x=114):
    return texts(layout_pages(page([*start, run(FIRST, 220, 300), run(second, x, 314)]))[0])


@pytest.mark.parametrize("second", [LONG, "Councillor Ash to inspect the steps.", "his staff."])
@pytest.mark.parametrize(("label", "x"), [("•", 102), ("•", 72), ("(a)", 72)])
def test_a_point_wraps_to_its_hanging_indent(label, x, second):
    assert point([run(label, x, 300), run("North Slipway", 114, 300)], second) == [
        f"{label} North Slipway {FIRST} {second}"
    ]


@pytest.mark.parametrize(
    ("label", "x", "second", "indent"),
    [
        ("•", 102, "repairs", 114),  # the rest of the title
        ("•", 102, f"(a) {LONG}", 114),
        ("•", 102, LONG, 170),
        ("•", 72, LONG, 140),
        ("Pier", 60, LONG, 114),
        ("The", 92, LONG, 114),
    ],
)
def test_other_gaps_separate_columns(label, x, second, indent):
    found = point([run(label, x, 300), run("North Slipway", 114, 300)], second, indent)
    assert not any(f"Slipway {FIRST}" in text for text in found)
