"""Conversions return None for text on which Python's own would raise."""

import ast
import datetime

import pytest

from agendaparse.grammar.dates import MONTHS, parse_date, parse_time
from agendaparse.grammar.numbers.labels import parse_label, roman_value
from agendaparse.grammar.text import normalise
from agendaparse.grammar.values import look_up, make_date, make_time, parse_float, parse_int
from tests.support.source_files import source_nodes

TEXT_PACKAGES = ("grammar", "layout", "split", "extractors", "checks")


@pytest.mark.parametrize(
    ("text", "value"),
    [("12", 12), ("-3", -3), ("007", 7), ("٣", 3), ("", None), (None, None), ("--1", None), ("²", None), ("A1", None),
     ("i", None), ("①", None), ("1.5", None), ("1_000", None), ("9" * 5000, None)],
)  # fmt: skip
def test_whole_numbers(text: str | None, value: int | None) -> None:
    assert parse_int(text) == value


@pytest.mark.parametrize(
    ("text", "value"),
    [("12", 12.0), ("-0.5", -0.5), ("inf", None), ("-inf", None), ("nan", None), ("1e999", None), ("", None)],
)  # fmt: skip
def test_floats_are_finite(text: str, value: float | None) -> None:
    assert parse_float(text) == value


@pytest.mark.parametrize("word", ["August", "AUGUST", "Auguſt", "auguſt"])
def test_look_up_ignores_unusual_case_variants(word: str) -> None:
    assert look_up(MONTHS, word) == 8
    assert parse_date(f"12 {word} 2024") == datetime.date(2024, 8, 12)


def test_impossible_dates_and_times_are_none() -> None:
    assert make_date(2024, 2, 30) is None
    assert make_date(None, 2, 3) is None
    assert make_time(24, 0) is None
    assert make_time(7, None) is None
    assert parse_date("12 Aprİl 2024") == datetime.date(2024, 4, 12)
    assert parse_time("7.30 pm") == datetime.time(19, 30)


def test_labels_with_unusual_characters() -> None:
    assert roman_value("İ") == 1
    assert parse_label("² See the note") is None
    assert parse_label("İ. Yilmaz") is None  # an initial
    assert normalise("Reſolved") == "Resolved"


def converts(node: ast.AST) -> bool:
    """Whether a node calls `int`, `float` or `isdigit` on text: a match, a slice or a field of a record."""
    if isinstance(node, ast.Attribute):
        return node.attr == "isdigit"
    if not (isinstance(node, ast.Call) and isinstance(node.func, ast.Name) and node.func.id in ("int", "float")):
        return False
    parts = [part for argument in node.args for part in ast.walk(argument)]
    texts = {"group", "text", "value", "label"}
    return any(isinstance(p, ast.Subscript) or (isinstance(p, ast.Attribute) and p.attr in texts) for p in parts)


@pytest.mark.extended
def test_text_is_converted_to_numbers_in_one_module() -> None:
    found = [
        f"{path}:{node.lineno}"
        for path, node in (*source_nodes(ast.Attribute), *source_nodes(ast.Call))
        if converts(node) and path.partition("/")[0] in TEXT_PACKAGES and not path.endswith("/values.py")
    ]
    assert not found
