"""Choose the main headings of a report from competing outlines."""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence

from agendaparse.document import Block
from agendaparse.extractors.common.outlines import (
    HeadingCandidate,
    Headings,
    Proposal,
    choose_outline,
    describe_heading,
    propose_by_style,
)
from agendaparse.extractors.reports.flow_blocks import Flow, is_heading, is_numbered, number_stem
from agendaparse.extractors.reports.title_block.extent import find_extent
from agendaparse.grammar.reports.headings import heading_kind, is_opening_heading
from agendaparse.grammar.reports.recommendations import read_lead_in, reads_as_recommendation
from agendaparse.readings import Choice

_MAX_TITLE_WORDS = 20


def choose_main_headings(flow: Flow) -> set[int]:
    """Make headings of the blocks of the best outline, and return the identities of those that are numbered.

    The margin is not kept, because a narrow win here does not predict a wrong fact.
    """
    start, _ = find_extent(flow)
    blocks = [
        item for item in flow[start:] if isinstance(item, Block) and item.text and not item.position.follows_in_row
    ]
    main = [blocks[candidate.index] for candidate in compare_outlines(blocks).best.value]
    for block in main:
        if not is_heading(block):
            block.kind = "heading"
    return {id(block) for block in main if is_numbered(block)}


def compare_outlines(blocks: Sequence[Block]) -> Choice[Headings]:
    """Compare the headings that the rules find with the outlines that the report's own styles propose."""
    by_rules = Proposal("rules", tuple(describe_heading(blocks, index) for index in _top_level(blocks)))
    challengers = propose_by_style(blocks, lambda candidate: _is_not_heading(candidate, blocks[candidate.index]))
    return choose_outline(blocks, by_rules, challengers, is_usual_title=_is_usual_title)


def _top_level(blocks: Sequence[Block]) -> list[int]:
    """The headings with a number of one level; if there are hardly any, those in the style of the usual headings."""
    headings = [
        index for index, block in enumerate(blocks) if is_heading(block) and not _is_recommendation_text(block.text)
    ]
    numbered = [i for i in headings if _has_top_level_number(blocks[i])]
    if len(numbered) > 1:
        return numbered
    styles = Counter(blocks[index].emphasis for index in headings if _is_usual_title(blocks[index].text))
    return [index for index in headings if not styles or blocks[index].emphasis == styles.most_common(1)[0][0]]


def _has_top_level_number(block: Block) -> bool:
    return is_numbered(block) and "." not in number_stem(block.numeral)


def _is_not_heading(candidate: HeadingCandidate, block: Block) -> bool:
    """Whether an emphasised block is a clause, a sentence or part of a form."""
    if block.position.grid in ("form", "contacts", "labels") or block.bullet or block.word_count > _MAX_TITLE_WORDS:
        return True
    if block.label and not _has_top_level_number(block):
        return True
    return _is_recommendation_text(candidate.title) or (
        not is_heading(block) and (block.text[-1] in ".,;" or ":" in block.text)
    )


def _is_recommendation_text(text: str) -> bool:
    return heading_kind(text) is None and (reads_as_recommendation(text) or read_lead_in(text) is not None)


def _is_usual_title(title: str) -> bool:
    return heading_kind(title) is not None or is_opening_heading(title)
