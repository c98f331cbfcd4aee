"""Outlines from competing readings: numbers of any form, joining by style, proposing and choosing."""

import pytest

from agendaparse.grammar.numbers.heading_numbers import parse_number, step_between
from agendaparse.roles.outlines import Proposal, choose_outline, describe_heading, propose_by_style
from tests.extractors.minutes.build import block


@pytest.mark.parametrize(
    ("text", "value", "title"),
    [
        ("21 : APOLOGIES", "21", "APOLOGIES"),
        ("21.Apologies", "21", "Apologies"),
        ("21 – Apologies", "21", "Apologies"),
        ("(112) Minutes", "112", "Minutes"),
        ("No. 1 Minutes", "1", "Minutes"),
        ("Minute 151: Minutes", "151", "Minutes"),
        ("*231 Budget", "231", "Budget"),
        ("B1 Budget", "B1", "Budget"),
        ("PAR 14 Budget", "PAR 14", "Budget"),
        ("E.70/23 Budget", "E.70/23", "Budget"),
        ("SC/35/2018 Budget", "SC/35/2018", "Budget"),
        ("23/89/Plan Budget", "23/89/Plan", "Budget"),
        ("23/CAB/12 Budget", "23/CAB/12", "Budget"),
        ("45(2023/24) Budget", "45(2023/24)", "Budget"),
        ("71.2.1 Budget", "71.2.1", "Budget"),
        ("6(c) Budget", "6(c)", "Budget"),
        ("XIV. Budget", "XIV", "Budget"),
        ("7. 14 Orchard Way", "7", "14 Orchard Way"),
    ],
)
def test_number_forms(text, value, title):
    number = parse_number(text)
    assert (number.value, text[number.end :]) == (value, title)


@pytest.mark.parametrize("text", ["Budget", "4 March 2031", "PART 2 EXEMPT ITEMS", "£40 a week", "LICENSING", ""])
def test_text_without_a_number(text):
    assert parse_number(text) is None


@pytest.mark.parametrize(
    ("before", "after", "step"),
    [
        ("6", "7", 1),
        ("6", "9", 3),
        ("6", "6", 0),
        ("6", "1", -5),
        ("6", "6.1", 1),
        ("6.2", "7", 1),
        ("6a", "6b", 1),
        ("12/24", "13/24", 1),
        ("24/118", "25/119", 1),
        ("A3", "B1", 1),
        ("IX", "X", 1),
        ("6", "(7)", None),
        ("31/01234", "32/00817", None),
    ],
)
def test_steps(before, after, step):
    assert step_between(parse_number(before), parse_number(after)) == step


TEXT = "The report was discussed at length and then agreed."


def paper(*headings):
    return [one for heading in headings for one in (block(heading), block(TEXT))]


def choose(blocks, by_rules):
    rules = Proposal("rules", tuple(describe_heading(blocks, index) for index in by_rules))
    return choose_outline(blocks, rules, propose_by_style(blocks), is_usual_title=lambda title: title == "Apologies")


def titles(reading):
    return [heading.title for heading in reading.value]


def test_a_style_outline_replaces_a_poor_one_and_the_margin_is_kept():
    blocks = paper("**1. Apologies**", "__Costs__", "**2. Pond**", "__Risks__", "**3. Hall**", "**4. Lane**")
    choice = choose(blocks, [2, 6])
    assert not choice.default_won
    assert titles(choice.best) == ["Apologies", "Pond", "Hall", "Lane"]
    assert titles(choice.runner_up) == ["Costs", "Risks"]
    assert choice.margin == choice.best.score - choice.readings[0].score > 1


def test_there_is_no_runner_up_when_the_readings_agree():
    choice = choose(paper("**1. Apologies**", "**2. Pond**", "**3. Hall**"), [0, 2, 4])
    assert (choice.default_won, choice.runner_up, choice.margin) == (True, None, None)


def test_a_misprinted_heading_of_the_rules_survives_a_better_outline():
    blocks = paper("**54. Apologies**", "**55. Pond**", "6. Grants", "**57. Hall**", "**58. Lane**", "**59. Trees**")
    assert titles(choose(blocks, [0, 2, 4, 6]).best) == ["Apologies", "Pond", "Grants", "Hall", "Lane", "Trees"]


def test_a_long_list_inside_the_last_item_is_not_the_outline():
    clauses = [f"__({number}) Site {number}__" for number in range(1, 20)]
    assert choose(paper("**7. Apologies**", "**8. Minutes**", "**9. Sites**", *clauses), [0, 2, 4]).default_won


def test_a_sequence_does_not_restart():
    blocks = paper(*[f"**{number}. Option {name}{number}**" for name in "XY" for number in range(1, 6)])
    assert max(len(proposal.headings) for proposal in propose_by_style(blocks)) == 5
