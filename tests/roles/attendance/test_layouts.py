"""Attendance blocks in the layouts that principal councils use. The cases are in layouts.txt."""

from pathlib import Path

import pytest

from tests.roles.attendance.build import expected, minutes_drawn, summary

TEXT = Path(__file__).with_name("layouts.txt").read_text(encoding="utf-8")
CASES = dict(case.split("\n", 1) for case in TEXT.split("=== ")[1:])


@pytest.mark.parametrize("name", CASES)
def test_layout(name):
    picture, people = CASES[name].split("--> ")
    assert summary(minutes_drawn(picture)) == expected(people)
