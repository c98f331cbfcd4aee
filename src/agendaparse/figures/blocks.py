"""Find the blocks of a pack that have figures, each with the titles above it."""

from collections.abc import Iterator, Mapping

from agendaparse.exporters.full_text.passages import Passage, passages_of
from agendaparse.figures.cells import figures_in_table
from agendaparse.figures.printed import BlockFigures
from agendaparse.figures.prose import figures_in_paragraph, has_words, may_have_figure, words_on_line
from agendaparse.grammar.sentences import last_sentence
from agendaparse.grammar.tables.cell_labels import caption_of
from agendaparse.models import AgendaPack, Table
from agendaparse.models.figure import FigureUnit


def figures_by_block(pack: AgendaPack, unit: FigureUnit = "£") -> Iterator[BlockFigures]:
    """Yield the blocks that have figures, in printed order."""
    captioned = {
        id(block): table
        for section in pack.sections
        for block, table in zip((block for block in section.blocks if block.table), section.tables, strict=True)
    }
    for passage in passages_of(pack):
        yield from _in_passage(passage, captioned, unit)


def _in_passage(passage: Passage, captioned: Mapping[int, Table], unit: FigureUnit) -> Iterator[BlockFigures]:
    private_texts = {block.full_text for block in passage.blocks if block.exempt}
    for index, (block, headings) in enumerate(passage.with_headings()):
        table = captioned.get(id(block), block.table)
        if not table and not may_have_figure(block.text, unit):
            continue
        if block.is_chart_label and not has_words(block):  # a tick on an axis
            continue
        exempt = block.exempt or passage.section.exempt
        above = passage.blocks[index - 1] if table and index else None
        lead_in = last_sentence(above.text) if above and (exempt or not above.exempt) else ""
        caption = caption_of(table.title, lead_in) if table else None
        title = caption or next(reversed(headings), None)
        if title in private_texts and not exempt:
            title = None
        corner = table.columns[:1] if table else ()
        titles = (passage.item_title or passage.section.title, *headings[-1:], title, lead_in, *corner)
        context = "\n".join(dict.fromkeys(filter(None, titles)))
        if table:
            figures = list(figures_in_table(block, table, unit, caption, (lead_in, passage.item_title)))
        else:
            beside = "" if has_words(block) else words_on_line(passage.blocks, index, unit)
            figures = list(figures_in_paragraph(block, unit, beside))
        if figures:
            from_picture = bool(table and table.from_picture)
            yield BlockFigures(passage, title, context, table is not None, exempt, from_picture, figures)
