# ruff: noqa: E501  (one example per line)
"""Labels at line starts, their series and gaps."""

from itertools import pairwise

import pytest
from hypothesis import given
from hypothesis import strategies as st

from agendaparse.grammar.numbers.labels import (
    Label,
    follows,
    is_next_label,
    parse_label,
    resolve_ambiguous,
    roman_value,
)


@pytest.mark.parametrize(
    ("line", "kind", "value", "rest"),
    [
        ("283.   Apologies for Absence", "number", "283", "Apologies for Absence"),
        ("1    Welcome, Introductions", "number", "1", "Welcome, Introductions"),
        ("1. Apologies", "number", "1", "Apologies"),
        ("5a. Budget", "number", "5a", "Budget"),
        ("52         Apologies for Absence", "number", "52", "Apologies for Absence"),
        ("1)   The Leader introduced", "number", "1", "The Leader introduced"),
        ("(1) the report", "number", "1", "the report"),
        ("2503. Apologies", "number", "2503", "Apologies"),
        ("7:  Finance", "number", "7", "Finance"),
        ("12", "number", "12", ""),
        ("12:", "number", "12", ""),
        ("Item 5 Trees", "number", "5", "Trees"),
        ("AGENDA ITEM NO. 5: Trees", "number", "5", "Trees"),
        ("Eitem 5 – Coed", "number", "5", "Coed"),
        ("3 \u201cA motion\u201d", "number", "3", "\u201cA motion\u201d"),
        ("19.01.3 Minutes", "decimal", "19.01.3", "Minutes"),
        ("12.1 The report", "decimal", "12.1", "The report"),
        ("4.0       Social Value", "decimal", "4.0", "Social Value"),
        ("1.1.1. that", "decimal", "1.1.1", "that"),
        ("2.3 to note", "decimal", "2.3", "to note"),
        ("2.3 to 2.5 above", None, None, None),
        ("2.3 of the report", None, None, None),
        ("F/193/26 Apologies", "reference", "F/193/26", "Apologies"),
        ("24/056. – Planning", "reference", "24/056", "– Planning"),
        ("24/056. Planning", "reference", "24/056", "Planning"),
        ("(a) the report", "letter", "a", "the report"),
        ("a)      no growth", "letter", "a", "no growth"),
        ("b. The", "letter", "b", "The"),
        ("(i) that", "roman", "i", "that"),
        ("(iv) that", "roman", "iv", "that"),
        ("iv. that", "roman", "iv", "that"),
        ("ii) that", "roman", "ii", "that"),
        ("A. Apologies for absence", "letter", "A", "Apologies for absence"),
        ("II. Minutes", "roman", "II", "Minutes"),
        ("(aa) and", "letter", "aa", "and"),
        ("\u2022    HDC to arrange", "bullet", "\u2022", "HDC to arrange"),
        ("\u2013 Budget", "bullet", "\u2013", "Budget"),
        ("- Insurance", "bullet", "-", "Insurance"),
        ("o  sub-point", "bullet", "o", "sub-point"),
        ("\uf0b7 Arrangements", "bullet", "\uf0b7", "Arrangements"),
        ("\uf0a7Arrangements", "bullet", "\uf0a7", "Arrangements"),
        ("\uf0b7", "bullet", "\uf0b7", ""),
        ("10 December 2019", None, None, None),
        ("7 March", None, None, None),
        ("02.12.19 the date", None, None, None),
        ("2019. The Committee", None, None, None),
        ("2025 Budget", None, None, None),
        ("1,200 residents", None, None, None),
        ("\u00a35 more", None, None, None),
        ("1972 Act", None, None, None),
        ("137 of the Local Government Act", None, None, None),
        ("10.00 am", None, None, None),
        ("7.30pm", None, None, None),
        ("1.5 million", None, None, None),
        ("12 Members voted", None, None, None),
        ("31 people", None, None, None),
        ("P. Tormentil", None, None, None),
        ("R. Teal and Mrs J. Sedge.", None, None, None),
        ("A. Roads and Transport", "letter", "A", "Roads and Transport"),
        ("J. B. Smith reported", None, None, None),
        ("p. 12", None, None, None),
        ("c. 19 Mill Lane", "letter", "c", "19 Mill Lane"),
        ("(Chair)", None, None, None),
        ("(2019) the", None, None, None),
        ("31/00041 - Revenue", None, None, None),
        ("2019/20 budget", None, None, None),
        ("e.g. this", None, None, None),
        ("- 3 -", None, None, None),
        ("a plan", None, None, None),
        ("3rd place", None, None, None),
        ("", None, None, None),
    ],
)
def test_parse_label(line: str, kind: str | None, value: str | None, rest: str | None) -> None:
    label = parse_label(line)
    if kind is None:
        assert label is None
        return
    assert label is not None
    assert (label.kind, label.value, line[label.end :]) == (kind, value, rest)


def chain(*lines: str) -> list[Label]:
    labels: list[Label] = []
    for line in lines:
        label = parse_label(line, labels[-1] if labels else None)
        assert label is not None, line
        labels.append(label)
    return labels


@pytest.mark.parametrize(
    "lines",
    [
        ("283. A", "284. B"), ("5 Aa", "5a Bb", "5b Cc", "6 Dd"), ("1.9 A", "1.10 B"), ("1 Aa", "1.1 B", "1.2 C", "2 Dd"),
        ("1.2.3 A", "1.3 B"), ("(a) x", "(b) y"), ("(h) x", "(i) y", "(j) z"), ("(i) x", "(ii) y", "(iii) z"),
        ("iv. x", "v. y", "vi. z"), ("II. A", "IIA. B", "IIB. C", "III. D"), ("z) x", "aa) y"), ("A. Budget papers", "B. Smith"),
        ("1899. Aa", "1900. Bb"), ("(u) x", "(v) y", "(w) z"), ("• a", "• b"),
        ("19.01.3 A", "19.01.4 B"),
    ],
)  # fmt: skip
def test_follows(lines: tuple[str, ...]) -> None:
    labels = chain(*lines)
    assert all(follows(a, b) for a, b in pairwise(labels))


@pytest.mark.parametrize(
    ("a", "b"),
    [("1. A", "3. B"), ("(a) x", "(c) y"), ("(a) x", "b) y"), ("1. A", "(a) b"), ("F/1/26 A", "F/3/26 B"), ("2. A", "1. B"),
     ("1.1 A", "2.2 B"), ("(i) x", "(iv) y")],
)  # fmt: skip
def test_does_not_follow(a: str, b: str) -> None:
    first, second = parse_label(a), parse_label(b)
    assert first is not None
    assert second is not None
    assert not follows(first, second)


def test_the_previous_label_decides_letter_or_roman() -> None:
    first = parse_label("(h) x")
    label = parse_label("(i) x")
    assert label is not None
    assert label.kind == "roman"
    assert resolve_ambiguous(label, first).kind == "letter"
    assert [x.kind for x in chain("(iv) x", "(v) y")] == ["roman", "roman"]


@given(st.integers(1, 1800))
def test_numbers_round_trip(number: int) -> None:
    a, b = parse_label(f"{number}. Text"), parse_label(f"{number + 1}. Text")
    assert a is not None
    assert b is not None
    assert a.value == str(number)
    assert follows(a, b)
    assert not follows(b, a)


@given(st.integers(1, 89))
def test_roman_round_trip(number: int) -> None:
    text = ""
    rest = number
    for value, mark in ((50, "l"), (40, "xl"), (10, "x"), (9, "ix"), (5, "v"), (4, "iv"), (1, "i")):
        text += mark * (rest // value)
        rest %= value
    assert roman_value(text) == number


@given(st.text(alphabet="0123456789.()/aivxA–- •Text"))
def test_any_line_is_read_without_error(line: str) -> None:
    label = parse_label(line)
    if label is not None:
        assert label.raw in line
        assert label.end <= len(line)


@pytest.mark.parametrize(
    ("before", "after", "want"),
    [("a)", "b)", True), ("(h)", "(i)", True), ("9", "10", True), ("2.1", "2.2", True), ("a)", "b.", False),
     ("1.", "3.", False), ("1.", None, False)],
)  # fmt: skip
def test_the_next_label_has_the_same_punctuation(before: str, after: str | None, want: bool) -> None:
    assert is_next_label(before, after) is want


def test_a_height_is_a_label_only_if_it_continues_a_list() -> None:
    assert parse_label("12.15m AOD at the ridge") is None
    assert parse_label("12.15m Allotments", parse_label("12.15l Footpaths")) is not None
