"""Application numbers are distinguished from dates."""

import pytest

from agendaparse.grammar.applications.references import find_references, read_whole_number


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("2031-06-10 Staff report on 4 Mill Lane (P-31042)", ["P-31042"]),
        ("Application 31-AP-0412, received 10/06/2031", ["31-AP-0412"]),
    ],
)
def test_a_date_is_not_a_reference(text, expected):
    assert [one.text for one in find_references(text)] == expected


def test_a_labelled_code_needs_three_digits_in_one_word():
    assert read_whole_number("W 31 / 412").text == "W 31 / 412"
    assert read_whole_number("1.5 2.5") is None


@pytest.mark.parametrize("number", ["R/61/38A", "R/61/38b", "30/00412/FULH", "30/00412/TEL56", "30/00412/Ful"])
def test_a_reference_is_whole(number):
    assert [found.text for found in find_references(f"{number} - Boathouse at Quay Lane")] == [number]
