"""Mark the text of drawn charts, so that a title is not taken for a heading, nor a tick for a paragraph's number."""

import re
from collections.abc import Iterable, Sequence

from agendaparse.document import Block, Box, Item, Page
from agendaparse.grammar.sentences import has_finite_verb, is_finished
from agendaparse.grammar.tables.captions import is_numbered_caption
from agendaparse.layout.charts import Chart, find_charts, is_inside, plot_beside
from agendaparse.utils.grouping import group_by

MAX_TITLE_WORDS = 20
MAX_TITLE_BLOCKS = 2  # more blocks in the same type are labels
MIN_PHRASE_WORDS = 4  # of a clause, a point or a subtitle; fewer are an entry in the key
MIN_VALUES = 2  # that are printed on the bars or slices of a chart without a scale
MAX_LABEL_DROP_PT = 40.0  # from the bottom of a plot to that of its labels and key, in a chart without a frame

_VALUE = re.compile(r"\d ?%|£\d|^[\d,.]+$")  # "Weekly, 17%", "£4m", "1,200"
_PROSE_MARK = re.compile(r"^\d+\. \w|:(?:$| [^\W\d])")  # "3. Risks", "Causes:", "Source: census"


def mark_chart_text(items: Iterable[Item], page: Page) -> None:
    """Set `in_chart` on the blocks that are printed inside a chart, and `is_chart_label` on all but its title."""
    blocks = [item for item in items if isinstance(item, Block) and item.lines]
    if not page.shapes or not blocks:
        return
    for chart in find_charts(page):
        inside = _blocks_inside(blocks, chart.box)
        if not any(map(_is_prose, inside)):  # otherwise it is a panel of text
            for block in inside:
                block.in_chart = True
            if chart.is_framed:
                _mark_labels(_labels_in_frame(chart, inside))
        if chart.scale is not None and not chart.is_framed:
            _mark_labels(_labels_without_frame(chart.scale, blocks, page))


def _blocks_inside(blocks: Sequence[Block], area: Box) -> list[Block]:
    return [block for block in blocks if is_inside(block.lines[0].box, area)]


def _is_prose(block: Block) -> bool:
    """Whether a block is a long sentence. The labels of an axis may be joined into a block that is as long."""
    return block.word_count > MAX_TITLE_WORDS and (is_finished(block.text) or has_finite_verb(block.text))


def _labels_in_frame(chart: Chart, blocks: Sequence[Block]) -> list[Block]:
    """All blocks but the title and any commentary. A frame without a scale or values may hold a diagram or a logo."""
    values = [block for block in blocks if _VALUE.search(block.full_text) and not _is_text(block)]
    if chart.scale is None and (len(values) < MIN_VALUES or not chart.has_bars_or_slices):
        return []
    title = set(map(id, [*_title(blocks), *_lines_above_scale(chart, blocks)]))
    rest = [block for block in blocks if id(block) not in title]
    commentary_sizes = {block.size for block in rest if _is_text(block)} - {block.size for block in values}
    return [block for block in rest if block.size not in commentary_sizes]


def _title(blocks: Sequence[Block]) -> list[Block]:
    """The title among a chart's blocks: the words in the largest type, or else those on their own at the top."""
    worded = [block for block in blocks if any(map(str.isalpha, block.text))]
    if not worded:
        return []
    by_type = group_by(blocks, lambda block: (block.size, block.bold))
    largest = max((block.size, block.bold) for block in worded)
    if largest > min(by_type) and len(by_type[largest]) <= MAX_TITLE_BLOCKS:
        return by_type[largest]
    top = min(blocks, key=lambda block: block.lines[0].box.top)
    return [top] if _is_alone(top, blocks) and top in worded else []


def _lines_above_scale(chart: Chart, blocks: Sequence[Block]) -> list[Block]:
    """The lines of a title or subtitle that have no larger type than the labels."""
    above = (block for block in blocks if chart.scale and block.lines[-1].box.bottom <= chart.scale.top)
    return [block for block in above if block.word_count >= MIN_PHRASE_WORDS and _is_alone(block, blocks)]


def _is_alone(block: Block, blocks: Sequence[Block]) -> bool:
    """Whether no other block starts beside a block."""
    return all(other is block or other.lines[0].box.overlap_y(block.lines[0].box) <= 0 for other in blocks)


def _labels_without_frame(scale: Box, blocks: Sequence[Block], page: Page) -> list[Block]:
    """The ticks of a scale, and the blocks in no larger or bolder type that are on or under the plot beside it."""
    plot = plot_beside(scale, page)
    ticks = _blocks_inside(blocks, scale)
    if plot is None or not ticks:  # the numbers are a column of a table
        return []
    area = plot._replace(bottom=plot.bottom + MAX_LABEL_DROP_PT)
    return [
        block for block in _blocks_inside(blocks, area) if (block.size, block.bold) <= (ticks[0].size, ticks[0].bold)
    ]


def _mark_labels(blocks: Iterable[Block]) -> None:
    """Make plain labels of blocks, whose numbers are then not those of paragraphs."""
    for block in blocks:
        if _is_text(block):
            continue
        block.in_chart = True
        block.is_chart_label = True
        block.text = f"{block.label or ''} {block.text}".strip()
        block.label = None
        block.kind = "paragraph"
        block.level = 0


def _is_text(block: Block) -> bool:
    """Whether a block on a chart is a sentence, a point in a list, a caption or a note such as "Source: census"."""
    has_clause = block.word_count >= MIN_PHRASE_WORDS and has_finite_verb(block.text)
    is_sentence = has_clause or (block.word_count > 1 and is_finished(block.text))
    is_point = block.label == "•" or (block.label is not None and block.word_count >= MIN_PHRASE_WORDS)
    return is_sentence or is_point or is_numbered_caption(block.text) or _PROSE_MARK.search(block.full_text) is not None
