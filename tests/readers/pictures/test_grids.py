"""The words of a picture are judged once more. Each picture is sketched as lines of typed text."""

from dataclasses import replace

import pytest

from agendaparse.readers.pictures.grids import is_no_table, objection_to
from tests.readers.pictures.build import runs_of

SCALE = """
    300
    200
    100
      0
          Spring    Summer    Autumn
"""
SIDEWAYS_SCALE = """
    Agree         41
    Disagree      12
             0      20      40      60
"""
BESIDE_A_SCALE = """
    Year      Reserve      400
    2030/31     4,135      300
                           200
    2031/32     3,861      100
"""
VALUES_AFTER_BARS = """
    Very good          21%
    Good                          48%
    Poor            17%
    Very poor     14%
"""
AROUND_A_PIE = """
             No answer
    Poor                  Very good
                                       Good
       Neither
"""
ON_STACKED_BARS = """
    120      117       85
     91       88       97
     44       35       25
    Pier     Hall     Lido
"""
FALLING_LOAN = """
    Year      Balance
    First         400
    Second        300
    Third         200
    Fourth        100
"""
BEDROOMS = """
    Bedrooms     0      1      2      3
    Homes       14     52     31      9
"""
PHASED = """
    Scheme     Spring    Summer    Autumn    Winter
    Pier          120
    Hall                     45
    Lido                               300
    Wall                                         18
    Total         120        45        300       18
"""
UNDER_HEADERS = """
    Spring      Summer
       120          45
"""
WITHOUT_HEADERS = """
    Pier      120      45
    Hall        7     310
    Lido       64      12
"""
OF_WORDS = """
    Action      Lead
    Mend it     Clerk
    Open it     Chair
"""
WITH_UNITS = """
    Planning     56 days      49 days
    Licences     21 days      30 days
    Searches      9 days      12 days
"""
BY_SIZE = """
    1 bed       14      52
    2 beds      31       9
    3 beds       6      17
"""
SCALE_AND_KEY = """
    300
    200                 Actual
    100                 Target
      0
"""


def first_word(sketch):
    return str(sketch).split()[0]


@pytest.mark.parametrize(
    ("sketch", "reason"),
    [
        (SCALE, "scale"),
        (SIDEWAYS_SCALE, "scale"),
        (BESIDE_A_SCALE, "scale"),
        (VALUES_AFTER_BARS, "no columns"),
        (AROUND_A_PIE, "no columns"),
        (ON_STACKED_BARS, "no labels"),
    ],
    ids=["upright", "sideways", "beside a table", "survey", "pie", "stacked"],
)
def test_the_labels_of_a_chart_are_no_table(sketch, reason):
    assert reason in objection_to(runs_of(sketch), "table")


@pytest.mark.parametrize(
    "sketch", [FALLING_LOAN, BEDROOMS, PHASED, UNDER_HEADERS, WITHOUT_HEADERS, OF_WORDS], ids=first_word
)
def test_a_table_stays(sketch):
    assert objection_to(runs_of(sketch), "table") is None


def test_text_needs_no_columns_but_has_no_scale():
    assert objection_to(runs_of(AROUND_A_PIE), "text") is None
    assert "scale" in objection_to(runs_of(SCALE), "text")


@pytest.mark.parametrize(
    ("sketch", "stays"),
    [(WITHOUT_HEADERS, True), (WITH_UNITS, True), (BY_SIZE, True), (FALLING_LOAN, False), (OF_WORDS, False)],
    ids=first_word,
)
def test_a_doubtful_table_needs_rows_of_figures(sketch, stays):
    assert is_no_table(runs_of(sketch), "doubtful table") != stays


@pytest.mark.parametrize(
    ("sketch", "is_chart"),
    [
        pytest.param(SCALE, True, id="a scale"),
        pytest.param(SCALE_AND_KEY, True, id="a scale and a key"),
        pytest.param(VALUES_AFTER_BARS, True, id="a survey"),
        pytest.param(BESIDE_A_SCALE, False, id="a scale and a table"),
        pytest.param(FALLING_LOAN, False, id="a column of figures"),
        pytest.param(PHASED, False, id="scattered figures with totals"),
        pytest.param(OF_WORDS, False, id="no figures"),
    ],
)
def test_what_is_only_a_chart_needs_no_review(sketch, is_chart):
    assert is_no_table(runs_of(sketch), "table") == is_chart


def test_the_words_of_a_cell_are_judged_together():
    words = [
        replace(run, text=text, box=run.box._replace(x0=x0, x1=x1))
        for row, run in enumerate(runs_of("Pier\nHall\nLido"))
        for text, x0, x1 in (("Berth ", 9 * row, 40 + 6 * row), ("12", 43 + 6 * row, 100 - 9 * row))
    ]
    assert objection_to(words, "table") is None
