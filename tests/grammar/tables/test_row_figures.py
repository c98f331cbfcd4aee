"""Whether a lower result is better, by the other cells of its row."""

import pytest

from agendaparse.grammar.tables.row_figures import is_lower_better


@pytest.mark.parametrize(("header", "expected"), [("Polarity", True), ("Risk", None)])
def test_low_is_a_polarity_only_under_such_a_header(header, expected):
    assert is_lower_better("10", None, {"Target": "10", header: "Low"}) is expected


@pytest.mark.parametrize(("target", "expected"), [("0.5", True), ("1", True), ("0", None)])
def test_a_tolerance_is_a_threshold_only_for_a_positive_target(target, expected):
    assert is_lower_better(target, "1.2", {"Target": target, "Tolerance": "1.2"}) is expected
