"""Financial years, and the sum in a sentence that each belongs to."""

import pytest

from agendaparse.grammar.numbers.sum_clauses import clauses_of
from agendaparse.grammar.numbers.sums import find_percentages
from agendaparse.grammar.numbers.years import find_periods, year_of


@pytest.mark.parametrize(
    "text",
    [
        "2030/31", "2030-31", "2030–2031", "2030 / 31", "30/31", "FY30-31", "2030/1", "2030 to 2031", "2030/3 1 £000",
        "Plan 2030/31-2033/34 Budget 2030/31", "2030/31 compared with 2029/30", "2030.31",
        "Balance at 31 March 2031", "Balance 31/03/31", "Year ended 31st Mar 2031",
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
        "Debt costs (inc 30/31 loans)", "2030.45", "£2030.31", "Repayable 31 March 2031", "at 1 April 2031",
        "Spend to 2030/31", "Following the 2030/31 review",
    ],
)  # fmt: skip
def test_other_numbers_and_several_years_are_no_year(text):
    assert year_of(find_periods(text)) is None


@pytest.mark.parametrize(
    ("sentence", "years"),
    [
        ("Dues rise from £310m in 2030/31 to £322m in 2031/32.", "30 31"),
        ("It gets £1m for 2030-31, £2m in 2031-32 and £3m of grant in 2032-33, or £6m in all.", "30 31 32 -"),
        ("The 2030/31 budget is £5m for piers, £2m for boats and £1m for lamps.", "30 - -"),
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
        ("In 2030/31 it mends piers (£5m) and boats (£2m).", "30 -"),
        ("Dues: 2030/31 £5m 2031/32 £6m", "30 31"),
        ("Dues: £5m 30/31, £6m 31/32 & £7m 32/33 and then £8m", "30 31 32 -"),
        ("Dues: £5m 30/31 £6m 31/32 £7m 32/33", "30 31 32"),
        ("The £5m 2030/31 plan replaces one of £4m.", "30 -"),
        ("The lease of £4m ends in 2030/31.", "-"),
        ("The grant, introduced in 2030/31, is now worth £4m.", "-"),
        ("Reserves of £1m are a tenth of the budget for 2030/31 of £10m.", "- 30"),
        ("It saves £1m and £2m in 2030/31 and 2031/32 respectively.", "30 31"),
        ("It saves £1m in 2030/31 and 2031/32.", "-"),
        ("It costs £9m for 2030/31 to 2033/34.", "-"),
        ("Since the plan began in 2030/31, over £7m has been saved.", "-"),
        ("It saves £1m in 2030/31 and later £2m.", "30 -"),
        ("Since then it has saved £7m in 2030/31.", "30"),
        ("It costs £9m, as the 2030/31 report said.", "-"),
        ("It is the 2033/34 estimate of £5m less the 2030/31 estimate of £4m.", "33 30"),
        ("The grant for 2031/32 has risen by £1m (6%) on the same sum for 2030/31.", "31"),
        ("The grant has risen by £1m on the same sum for 2030/31.", "-"),
        ("It balances in 2030/31 and lacks £4m and £1m for 2031/32 and 2032/33 respectively.", "31 32"),
        ("In 2030/31 it needs £4m and £1m, for piers and boats respectively, as in 2029/30.", "- -"),
        ("It costs £48m for the 4 years to 2034/35.", "-"),
        ("Grants are £9m in total to the end of 2034/35.", "-"),
        ("The plan to 2034/35 costs £9m.", "-"),
        ("The five-year plan from then costs £9m in 2034/35.", "-"),
        ("The gap will grow to £3m by 2034/35.", "34"),
        ("It will invest £30m by 2034/35.", "-"),
        ("By 2034/35 it will have built piers for £30m.", "-"),
        ("Reserves were £5m at 31 March 2031, with £1m for piers.", "30 -"),
        ("The grant of £5m must be spent by 31 March 2031.", "-"),
        ("The plan of May 2029 had a gap for 2030/31 of £5m.", "30"),
        ("Pressures of £5m, chiefly for piers, are in the 2030/31 budget.", "30"),
        ("The fee of £5 is well over twice the 2030/31 level.", "-"),
        ("The 2030/31 fee is raised by £1 to £5.", "30 -"),
        ("The gaps for 2030/31 and then for 2031/32 are likely to add up to a cost of £1m.", "-"),
        ("It takes £1m from the sum set aside in 2029/30, and £2m from dues.", "- -"),
    ],
)
def test_each_sum_has_the_year_of_its_own_clause(sentence, years):
    assert " ".join(clause.year[2:4] if clause.year else "-" for clause in clauses_of(sentence)) == years


@pytest.mark.parametrize(
    ("sentence", "sums"),
    [
        ("A gap of -£5m, £(0.5)m or £-300.", [("-£5m", -5e6), ("£(0.5)m", -5e5), ("£-300", -300)]),
        ("It costs £1m -£2m.", [("£1m", 1e6), ("£2m", 2e6)]),
        ("Hall hire -£45.00 leaves a balance of -£5 (-£9).", [("£45.00", 45), ("-£5", -5), ("-£9", -9)]),
        ("Net variance -£0.2m", [("-£0.2m", -2e5)]),
        ("A variance of - £2.6m, or –£3m.", [("- £2.6m", -2.6e6), ("–£3m", -3e6)]),
        ("Piers - £2m, and the balance is - £45.", [("£2m", 2e6), ("£45", 45)]),
        ("It is 60p a week, or 49.9 pence.", [("60p", 0.6), ("49.9 pence", 0.499)]),
        ("At 7p.m. a 2b 4p flat was let for £9.50p.", [("£9.50", 9.5)]),
        ("It is shown in £000.", []),
        ("£ 2030/31 Budget", []),
        ("It costs £2 trillion or £3 mil.", [("£2 trillion", None), ("£3 mil", None)]),
    ],
)
def test_a_sum_has_its_sign_and_no_guessed_scale(sentence, sums):
    found = [clause.mention for clause in clauses_of(sentence)]
    assert [(sentence[start:end], pounds) for start, end, pounds in found] == sums


@pytest.mark.parametrize(
    ("sentence", "percentages"),
    [
        ("Tax rises by 4.99% in 2030/31 and 3 per cent in 2031/32.", [(4.99, "2030/31"), (3, "2031/32")]),
        ("The 2030/31 tax is £310, a change of -1.5%.", [(-1.5, "2030/31")]),
        ("Dues rise by 2-3%, or 1% -2%.", [(3, None), (1, None), (2, None)]),
        ("See /plan-2%20final for a rise of 2 percentage points.", []),
        ("2030/31 % change, 2030-31 % share, Year 1 %", []),
    ],
)
def test_a_percentage_has_its_sign_and_year(sentence, percentages):
    assert [(clause.mention.amount, clause.year) for clause in clauses_of(sentence, find_percentages)] == percentages


@pytest.mark.parametrize(
    ("sentence", "words"),
    [
        ("Piers cost £1 a day, and boats £2 a week.", ["Piers cost £1 a day", "and boats £2 a week."]),
        ("Dues go from £1 in 2030/31 to £2.", ["Dues go from £1 in 2030/31", "to £2."]),
        ("Dues of £1 fund piers of £2.", ["Dues of £1", "fund piers of £2."]),
    ],
)
def test_each_sum_has_its_own_words(sentence, words):
    assert [clause.words for clause in clauses_of(sentence)] == words
