"""Outlines from competing readings, for any kind of paper.

The rules for a kind of paper propose one outline, and the paper's own styles propose others. Each is scored as a whole
and the best wins:

    by_rules = Proposal("rules", tuple(describe_heading(blocks, index) for index in found_by_rules))
    choice = choose_outline(blocks, by_rules, propose_by_style(blocks), is_usual_title=...)

`styles` describes how a block is set, `candidates` reads it as a heading, `series` finds the numbers that count up,
`proposals` groups headings by style, `scoring` chooses between outlines, and
`objections` rejects one that is not a list of items.
`grammar.numbers.heading_numbers` parses the numbers.
"""

from agendaparse.extractors.common.outlines.candidates import EDGE_TOLERANCE, HeadingCandidate, describe_heading
from agendaparse.extractors.common.outlines.objections import objection_to
from agendaparse.extractors.common.outlines.proposals import Proposal, propose_by_style
from agendaparse.extractors.common.outlines.scoring import Headings, choose_outline, score_outline
from agendaparse.extractors.common.outlines.series import continuity, find_series
from agendaparse.extractors.common.outlines.styles import BlockStyle, body_style, style_of

__all__ = [
    "EDGE_TOLERANCE",
    "BlockStyle",
    "HeadingCandidate",
    "Headings",
    "Proposal",
    "body_style",
    "choose_outline",
    "continuity",
    "describe_heading",
    "find_series",
    "objection_to",
    "propose_by_style",
    "score_outline",
    "style_of",
]
