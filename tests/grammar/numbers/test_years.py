"""Financial years, and the sum in a sentence that each belongs to."""

import pytest

from agendaparse.grammar.numbers.sum_clauses import sums_with_clauses
from agendaparse.grammar.numbers.years import find_periods, year_of


@pytest.mark.parametrize(
    "text",
    [
        "2030/31", "2030-31", "2030–2031", "2030 / 31", "30/31", "FY30-31", "2030/1", "2030 to 2031", "2030/3 1 £000",
        "Plan 2030/31-2033/34 Budget 2030/31", "2030/31 compared with 2029/30",
    ],
)  # fmt: skip
def test_a_year_is_written_in_one_way(text):
    assert year_of(find_periods(text)) == "2030/31"


@pytest.mark.parametrize(
    "text",
    [
        "2030", "2030-34", "2030/31 to 2033/34", "2030/31 and 2031/32", "2030/31 budget, 2031/32 plan", "2011-12-05",
        "01/30/31", "2030/31/004", "aged 16-17", "16-17 years", "20-21 March", "10/11", "£20-21", "Rise on 2030/31",
        "2030/31 and later years", "2030/31 onwards £m", "2030/31+", "the under 16/17 team", "application 24/25",
        "Debt costs (inc 30/31 loans)",
    ],
)  # fmt: skip
def test_other_numbers_and_several_years_are_no_year(text):
    assert year_of(find_periods(text)) is None


@pytest.mark.parametrize(
    ("sentence", "years"),
    [
        ("Dues rise from £310m in 2030/31 to £322m in 2031/32.", "30 31"),
        ("It gets £1m for 2030-31, £2m in 2031-32 and £3m of grant in 2032-33, or £6m in all.", "30 31 32 -"),
        ("The 2030/31 budget is £5m for piers, £2m for boats and £1m for lamps.", "30 30 30"),
        ("In 2030/31 dues rise by £1 from £4 to £5.", "30 - 30"),
        ("In 2030/31 dues fall from a planned £5 to £4.", "- 30"),
        ("The 2030/31 gap is £5m, rising to £9m.", "30 -"),
        ("The 2030/31 levy is £5m, compared with £4m.", "30 -"),
        ("The 2030/31 levy is £5m and £6m next year.", "30 -"),
        ("The 2030/31 plan has £5m and £9m over four years.", "30 -"),
        ("The 2030/31 plan failed, but the pier cost £5m.", "-"),
        ("The 2030/31 plan shows that last year it cost £5m.", "-"),
        ("The levy is £5m, a rise of £1m on the 2029/30 levy of £4m.", "- - -"),
        ("The 2030/31 levy is £5m, a rise of £1m on the levy for 2029/30.", "30 -"),
        ("It spends £1m on the pier in 2030/31.", "30"),
        ("The fee is £50 (2029/30 £47) in 2030/31.", "30 29"),
        ("The fee is £50 (47.00 in 2029/30).", "-"),
        ("The fee is £50 (2030/31).", "30"),
        ("In 2030/31 it mends piers (£5m) and boats (£2m).", "30 30"),
        ("Dues: 2030/31 £5m 2031/32 £6m", "30 31"),
        ("Reserves of £1m are a tenth of the budget for 2030/31 of £10m.", "- 30"),
        ("It saves £1m and £2m in 2030/31 and 2031/32 respectively.", "30 31"),
        ("It saves £1m in 2030/31 and 2031/32.", "-"),
        ("It costs £9m for 2030/31 to 2033/34.", "-"),
        ("Since the plan began in 2030/31, over £7m has been saved.", "-"),
        ("It saves £1m in 2030/31 and later £2m.", "30 -"),
        ("Since then it has saved £7m in 2030/31.", "30"),
        ("It costs £9m, as the 2030/31 report said.", "-"),
    ],
)
def test_each_sum_has_the_year_of_its_own_clause(sentence, years):
    assert " ".join(clause.year[2:4] if clause.year else "-" for clause in sums_with_clauses(sentence)) == years


@pytest.mark.parametrize(
    ("sentence", "sums"),
    [
        ("A gap of -£5m, £(0.5)m or £-300.", [("-£5m", -5e6), ("£(0.5)m", -5e5), ("£-300", -300)]),
        ("It costs £1m -£2m.", [("£1m", 1e6), ("£2m", 2e6)]),
        ("Hall hire -£45.00 leaves a balance of -£5 (-£9).", [("£45.00", 45), ("-£5", -5), ("-£9", -9)]),
        ("Net variance -£0.2m", [("-£0.2m", -2e5)]),
        ("It is shown in £000.", []),
        ("It costs £2 trillion or £3 mil.", [("£2 trillion", None), ("£3 mil", None)]),
    ],
)
def test_a_sum_has_its_sign_and_no_guessed_scale(sentence, sums):
    found = [clause.sum for clause in sums_with_clauses(sentence)]
    assert [(sentence[start:end], pounds) for start, end, pounds in found] == sums
