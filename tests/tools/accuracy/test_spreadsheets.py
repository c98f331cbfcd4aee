"""The verdicts of the scorer for spreadsheets."""

import pytest

from tools.accuracy.spreadsheets import Grid, judge

HEADER = ["Scheme", "Budget (£)", "Spent"]
ROW = ["North Pier", "4,000", None]


@pytest.mark.parametrize(
    ("tables", "verdict"),
    [
        ([Grid(HEADER, [ROW])], "right"),
        ([Grid((), [HEADER, ROW])], "unnamed"),
        ([Grid(HEADER, [["North Pier", "", "4,000"]])], "misplaced"),
        ([Grid((), [ROW])], "headless"),
        ([Grid(HEADER, [["North Pier 4,000", "", ""]])], "lost"),
        ([Grid(HEADER, [["Slipway", "4,000", ""]])], "lost"),
        ([Grid((), [ROW]), Grid(HEADER, [ROW])], "right"),
    ],
)
def test_a_probe_gets_its_best_verdict(tables, verdict):
    assert judge(["pier", "budget", "4,000"], tables) == verdict
