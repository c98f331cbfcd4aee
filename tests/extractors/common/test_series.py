"""Which printed numbers count up together."""

from dataclasses import replace

import pytest

from agendaparse.extractors.common.outlines.candidates import HeadingCandidate
from agendaparse.extractors.common.outlines.series import (
    end_of,
    find_series,
    missing_between,
    running_integers,
    with_gaps_filled,
)
from agendaparse.extractors.common.outlines.styles import BlockStyle
from agendaparse.grammar.numbers.heading_numbers import parse_number


def series(text: str) -> tuple[list[HeadingCandidate], list[HeadingCandidate]]:
    """The lines of a paper that has these numbers, and those of its series; a bold one has a star."""
    numbers = text.split()
    running = running_integers({at: number for at, number in enumerate(numbers) if "/" in number})
    lines: list[HeadingCandidate] = []
    for at, number in enumerate(numbers):
        label = replace(parse_number(number.strip("*")), count=running.get(at))
        style = BlockStyle(size=11, bold="*" in number)
        lines.append(HeadingCandidate(at, label, style=style, left=72.0, weight=0.1 + style.bold))
    return lines, find_series(lines)[0]


@pytest.mark.parametrize(
    ("printed", "expected"),
    [
        ("1 2 3 4", "1 2 3 4"),
        ("1 2 4 5", "1 2 4 5"),
        ("1 2 2a 3", "1 2 2a 3"),
        ("1 1.1 1.2 2 2.1 3", "1 1.1 1.2 2 2.1 3"),
        ("24/056 24/057 12 24/058", "24/056 24/057 24/058"),
        ("F/193/26 F/194/26 F/195/26", "F/193/26 F/194/26 F/195/26"),
        ("*1 *2 1 2 3 *3 *4", "1 2 3 4"),
    ],
)
def test_a_series_is_found_among_other_numbers(printed: str, expected: str) -> None:
    assert [line.value for line in series(printed)[1]] == expected.split()


def test_repeated_misprinted_and_displaced_numbers_are_included() -> None:
    for printed in ("*1 *2 *3 *3 *4", "*54 *55 *6 *57 *58", "*3 *1 *2 *4 *5", "*1 *2 *6 *3 *4 *5 *7 *8"):
        lines, found = series(printed)
        assert [line.value for line in with_gaps_filled(found, lines)] == printed.replace("*", "").split()


def test_a_series_ends_before_it_runs_into_another_list() -> None:
    lines, found = series("1 2 3 4 1 2 3 4 5 6")
    assert end_of(found, lines) == 4


def test_missing_numbers() -> None:
    _, found = series("13 14 17 18")
    assert missing_between(found[1], found[2]) == ["15", "16"]
    assert missing_between(found[0], found[1]) == []
    _, found = series("F/193/26 F/194/26 F/196/26")
    assert missing_between(found[1], found[2]) == ["F/195/26"]
