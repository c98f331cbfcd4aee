"""Outlines: the sequence of headings in a paper of any kind.

`styles` describes how a block is set, `candidates` reads it as a heading, and `series` finds the numbers that count up.
`proposals` groups headings by style into rival outlines, `scoring` scores one as a whole, and `objections` rejects one
that is not a list of items. `grammar.numbers.heading_numbers` parses the numbers.
"""

from agendaparse.extractors.common.outlines.candidates import EDGE_TOLERANCE, HeadingCandidate, describe_heading
from agendaparse.extractors.common.outlines.proposals import Proposal, propose_by_style
from agendaparse.extractors.common.outlines.scoring import score_outline
from agendaparse.extractors.common.outlines.series import continuity, find_series
from agendaparse.extractors.common.outlines.styles import BlockStyle, body_style, style_of

__all__ = [
    "EDGE_TOLERANCE",
    "BlockStyle",
    "HeadingCandidate",
    "Proposal",
    "body_style",
    "continuity",
    "describe_heading",
    "find_series",
    "propose_by_style",
    "score_outline",
    "style_of",
]
