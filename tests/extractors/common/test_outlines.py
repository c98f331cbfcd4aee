"""Outlines from competing readings: proposing and scoring."""

from agendaparse.extractors.common.outlines.candidates import describe_heading
from agendaparse.extractors.common.outlines.proposals import propose_by_style
from agendaparse.extractors.common.outlines.scoring import score_outline
from tests.extractors.minutes.build import block

TEXT = "The report was discussed at length and then agreed."


def paper(*headings):
    return [one for heading in headings for one in (block(heading), block(TEXT))]


def score(blocks, indices):
    headings = [describe_heading(blocks, index) for index in indices]
    return score_outline(blocks, headings, is_usual_title=lambda title: title == "Apologies")


def test_numbered_headings_of_one_style_are_proposed_and_beat_subheadings():
    blocks = paper("**1. Apologies**", "__Costs__", "**2. Pond**", "__Risks__", "**3. Hall**", "**4. Lane**")
    assert [0, 4, 8, 10] in [[one.index for one in proposal.headings] for proposal in propose_by_style(blocks)]
    assert score(blocks, [0, 4, 8, 10]) > score(blocks, [2, 6]) + 1


def test_a_sequence_does_not_restart():
    blocks = paper(*[f"**{number}. Option {name}{number}**" for name in "XY" for number in range(1, 6)])
    assert max(len(proposal.headings) for proposal in propose_by_style(blocks)) == 5
