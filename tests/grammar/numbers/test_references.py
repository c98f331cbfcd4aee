"""Decision and application numbers."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from agendaparse.grammar.numbers.references import find_reference


@pytest.mark.parametrize(
    ("text", "want"),
    [
        ("31/00041 - Harbour Dues and Mooring Fees Report", "31/00041"),
        ("Review of Decision 31/00026 - Mobile Library Routes", "31/00026"),
        ("DC/23/01234/FUL: land at the mill", "DC/23/01234/FUL"),
        ("Application P/2019/0456", "P/2019/0456"),
        ("19/02345/HOUSE - 4 High Street", "19/02345/HOUSE"),
        ("F/193/26 Finance", "F/193/26"),
        ("Key Decision No 5", "Key Decision No 5"),
        ("2023/1234/LBC", "2023/1234/LBC"),
        ("(31/00057)", "31/00057"),
        ("Pay Policy Statement 2025/26", None),
        ("Treasury Management 2024/25", None),
        ("Budget 24/25", None),
        ("on 10/12/2019", None),
        ("1/2 of the site", None),
        ("and/or 2019", None),
        ("19.01.3", None),
        ("Plan 2024-39", None),
        ("Decision no: 31/00042", "31/00042"),
        ("the year 2023/2024", None),
        ("Barn at Hill Farm (NP/DDD/1124/1201, JRS)", "NP/DDD/1124/1201"),
        ("LA10/2024/0117/F - dwelling on a farm", "LA10/2024/0117/F"),
        ("Appeal APP/X1234/W/24/3345678", "APP/X1234/W/24/3345678"),
        ("Minutes", None),
        ("31/00412/FULLand at the mill", "31/00412/FUL"),
        ("DC/31/00412/FUL-ERECTION OF A BARN", "DC/31/00412/FUL"),
        ("31/00412/FUL/31/00413/LBC", "31/00412/FUL"),
        ("31/123/A Finance", None),
        ("Budget 2031/2032/Q1", None),
    ],
)
def test_find_reference(text: str, want: str | None) -> None:
    assert find_reference(text) == want


@given(st.integers(10, 99), st.integers(0, 99999))
def test_round_trip(year: int, number: int) -> None:
    assert find_reference(f"{year}/{number:05d} - A title") == f"{year}/{number:05d}"


@pytest.mark.parametrize("number", ["R/61/38", "30/00412", "DC/30/00412", "P/1234/30", "30/AP/1234", "S30/1234"])
@pytest.mark.parametrize("ending", ["A", "b", "/FULH", "/TEL56", "/S106", "/O", "/DISCOND", "A/FUL", "/COND/2"])
def test_a_reference_is_whole(number, ending):
    assert find_reference(f"{number}{ending} - Boathouse at Quay Lane") == number + ending
