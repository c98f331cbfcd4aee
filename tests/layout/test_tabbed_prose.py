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


def test_a_bulleted_point_may_end_with_a_name():
    found = point([run("•", 102, 300), run("North Slipway", 114, 300)], "Cllr Ash.")
    assert found == [f"• North Slipway {FIRST} Cllr Ash."]


@pytest.mark.parametrize(
    ("label", "x", "second", "indent"),
    [
        ("•", 102, "repairs", 114),  # the rest of the title
        ("(a)", 72, "Works Ltd.", 114),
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


@pytest.mark.parametrize(
    ("x", "first", "second", "is_joined"),
    [
        (220, "It was agreed to ask the harbour master.", LONG, True),
        (260, "It was agreed to ask the harbour master.", LONG, False),
        (220, "It was agreed to ask the harbour master.", "and steps.", False),
        (260, FIRST, LONG, True),
        (260, FIRST, "and steps.", False),
    ],
)
def test_a_wide_gap_or_a_finished_sentence_needs_more_evidence(x, first, second, is_joined):
    runs = [run("(a)", 72, 300), run("North Slipway", 114, 300), run(first, x, 300), run(second, 114, 314)]
    found = texts(layout_pages(page(runs))[0])
    assert any(f"Slipway {first}" in text for text in found) is is_joined
