"""Sums of money in running text."""

import pytest

from agendaparse.grammar.numbers.sums import sums_in
from tests.support.limits import known_limit


@pytest.mark.parametrize(
    ("text", "pounds"),
    [
        ("that £1,250.50 be paid, and £40.", [1250.5, 40]),
        ("a loan of £1.2m, £3 million or £250k", [1_200_000, 3_000_000, 250_000]),
        ("£2.5bn in 2031", [2_500_000_000]),
        ("£ 300 000 and £120, 000", [300_000, 120_000]),
        ("£500, 200 of it in March", [500]),
        ("£12 monthly for 3 million visits", [12]),
        ("500 pounds, GBP 75 and 2 million pounds", [500, 75, 2_000_000]),
        ("£1,25 and £1,00,000 and £1.250.000", []),
        ("minute 31/104 of 2031, 5%", []),
        ("£12 500 and £1 250 000", [12_500, 1_250_000]),
        ("£1-2 million, or £3 to £4.5m", [1_000_000, 2_000_000, 3_000_000, 4_500_000]),
        ("between £5 and £10k, or £300–350", [5000, 10_000, 300, 350]),
        ("£5 and £10k, or £500 to £2m", [5, 10_000, 500, 2_000_000]),
        ("£40 to 60 clubs, £70-00p, £90 - 2031 and £95-2031/32", [40, 70, 90, 95]),
        ("£60.00 M. Ash, £25 K. Elm, £1,250.50 M.J. Oak, £12 M&B Stores and £9.99 K YEW", [60, 25, 1250.5, 12, 9.99]),
        ("£1.2 M Harbour Fund, or £1.125 M. Members agreed", [1_200_000, 1_125_000]),
        ("£5 M. The rest is £2 M FOR ROADS, £3 M a year and £40 K.", [5_000_000, 2_000_000, 3_000_000, 40_000]),
        ("£5M Harbour Fund and £6 m Harbour Fund", [5_000_000, 6_000_000]),
        ("£7.50 M. Ash, £45.25 M A Oak, £5 M&B and £250 M. Yew", [7.5, 45.25, 5, 250]),
        ("the £5 M Capital Programme is £1.25 M. Members noted", [5_000_000, 1_250_000]),
        ("£2.75 M Harbour Fund, or £3 M. Harbour dues rose", [2_750_000, 3_000_000]),
        ("£12.75 M Capital Programme, or £20 M. A Member asked", [12_750_000, 20_000_000]),
        ("£20 M Harbour Fund and £50 K Harbour Fund, or £12.5 M. Harbour dues rose", [20_000_000, 50_000, 12_500_000]),
        ("£20 M. It was £12.75 M. However, £60.00 M. Mohammed", [20_000_000, 12_750_000, 60]),
        ("£40 to 60.00 M. Ash", [40]),
        ("a loan of £12 M. Harbour dues repay it, and it costs £40 K. Moorings pay", [12_000_000, 40_000]),
        ("payments of £25 K. Elm and £30 M. Ash", [25, 30]),
        known_limit("£25 K Elm", [25], reason="Without pence or a full stop, an initial is read as a scale."),
        known_limit("£20 M. Harbour dues rose", [20_000_000], reason="The end of a sentence is read as an initial."),
        (None, []),
    ],
)
def test_sums(text, pounds):
    assert sums_in(text) == pounds


def test_a_fraction_or_a_hyphen_keeps_the_scale():
    assert sums_in("£1½ million, £2.5-million or £¾m for a £5-mile") == [1_500_000, 2_500_000, 750_000, 5]
