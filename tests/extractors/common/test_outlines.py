"""Outlines from competing readings: proposing and choosing."""

from agendaparse.extractors.common.outlines import Proposal, choose_outline, describe_heading, propose_by_style
from tests.extractors.minutes.build import block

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
