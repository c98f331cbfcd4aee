"""Outlines from competing readings, for any kind of paper.

The rules for a kind of paper propose one outline, and the paper's own styles propose others. Each is scored as a whole
and the best wins:

    blocks = join_wrapped_titles(attach_numbers(join_wrapped_numbers(blocks)))
    by_rules = Proposal("rules", tuple(describe_heading(blocks, index) for index in found_by_rules))
    choice = choose_outline(blocks, by_rules, propose_by_style(blocks), is_usual_title=...)

`styles` describes how a block is set, `numbers` parses heading numbers of any form, `wrapping` joins headings that
layout left in several blocks, `proposals` groups headings by style, and `scoring` chooses between outlines.
"""

from agendaparse.roles.outlines.numbers import HeadingNumber, parse_heading_number, step_between
from agendaparse.roles.outlines.proposals import (
    HeadingCandidate,
    Proposal,
    best_sequence,
    continuity,
    describe_heading,
    propose_by_style,
)
from agendaparse.roles.outlines.scoring import Headings, choose_outline, score_outline
from agendaparse.roles.outlines.styles import BlockStyle, body_style, style_of
from agendaparse.roles.outlines.wrapping import attach_numbers, join_wrapped_numbers, join_wrapped_titles

__all__ = [
    "BlockStyle",
    "HeadingCandidate",
    "HeadingNumber",
    "Headings",
    "Proposal",
    "attach_numbers",
    "best_sequence",
    "body_style",
    "choose_outline",
    "continuity",
    "describe_heading",
    "join_wrapped_numbers",
    "join_wrapped_titles",
    "parse_heading_number",
    "propose_by_style",
    "score_outline",
    "step_between",
    "style_of",
]
