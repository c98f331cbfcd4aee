"""Find the main headings of a report."""

from collections import Counter
from collections.abc import Sequence

from agendaparse.document import Block
from agendaparse.extractors.reports.flow_blocks import Flow, is_heading, is_numbered, number_stem
from agendaparse.extractors.reports.title_block.extent import find_extent
from agendaparse.grammar.reports.headings import heading_kind, is_opening_heading
from agendaparse.grammar.reports.recommendations import read_lead_in, reads_as_recommendation


def numbered_main_headings(flow: Flow) -> set[int]:
    """Return the identities of the main headings that are numbered."""
    start, _ = find_extent(flow)
    blocks = [
        item for item in flow[start:] if isinstance(item, Block) and item.text and not item.position.follows_in_row
    ]
    return {id(blocks[index]) for index in _top_level(blocks) if is_numbered(blocks[index])}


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


def _is_recommendation_text(text: str) -> bool:
    return heading_kind(text) is None and (reads_as_recommendation(text) or read_lead_in(text) is not None)


def _is_usual_title(title: str) -> bool:
    return heading_kind(title) is not None or is_opening_heading(title)
