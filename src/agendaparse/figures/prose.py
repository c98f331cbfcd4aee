"""The figures in sentences, and those that stand alone on a page."""

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Final

from agendaparse.figures.printed import PrintedFigure, page_at
from agendaparse.grammar.numbers.sum_clauses import clauses_of, sentences_of_sums
from agendaparse.grammar.numbers.sums import Mention, find_percentages, find_sums
from agendaparse.grammar.tables.cell_labels import SEPARATOR
from agendaparse.models import SectionBlock, Where
from agendaparse.models.figure import FigureUnit

MAX_SENTENCE_CHARS = 2000  # a longer text is a list without full stops, and each sum is labelled by its own clause
MAX_BLOCKS_BESIDE = 3  # on each side of a sum, on its line

FINDERS: Final[Mapping[FigureUnit, Callable[[str], list[Mention]]]] = {"£": find_sums, "%": find_percentages}
_SIGNS: Final = {"£": re.compile(r"(?i)£|pound|gbp|\dp\b|pence"), "%": re.compile(r"(?i)%|per\s?cent")}
_WORD = re.compile(r"[^\W\d_]{3}")  # unlike the "m" or "bn" of a sum


def may_have_figure(text: str, unit: FigureUnit) -> bool:
    """A quick test, which each text with a figure passes."""
    return _SIGNS[unit].search(text) is not None


def figures_in_text(text: str, unit: FigureUnit, where: tuple[Where, ...]) -> Iterator[tuple[int, PrintedFigure]]:
    """Yield each figure of some sentences, with its offset."""
    for start, sentence in sentences_of_sums(text) if may_have_figure(text, unit) else ():
        clauses = clauses_of(sentence, FINDERS[unit])
        for found, words, year in clauses:
            label = sentence if len(sentence) <= MAX_SENTENCE_CHARS else words
            clause = words if len(clauses) > 1 else None
            printed = sentence[found.start : found.end]
            yield start + found.start, PrintedFigure(found.amount, printed, label, year, where, clause)


def figures_in_paragraph(block: SectionBlock, unit: FigureUnit, beside: str) -> Iterator[PrintedFigure]:
    """Yield the figures of a paragraph. If it has no words of its own, those `beside` it are their label."""
    start = len(block.full_text) - len(block.text)
    for offset, printed in figures_in_text(block.text, unit, block.where):
        yield printed._replace(label=beside or printed.label, where=page_at(block, start + offset) or block.where)


def has_words(block: SectionBlock) -> bool:
    """Return whether a block has more than numbers."""
    return _WORD.search(block.text) is not None


def words_on_line(blocks: Sequence[SectionBlock], index: int, unit: FigureUnit) -> str:
    """Return the words beside a sum, as in a list of payments that was not read as a table; none if a line has two."""
    own = blocks[index]
    near = (*blocks[max(index - MAX_BLOCKS_BESIDE, 0) : index], *blocks[index + 1 : index + 1 + MAX_BLOCKS_BESIDE])
    level = [block for block in near if _are_level(own, block)]
    if any(may_have_figure(block.text, unit) for block in level):
        return ""
    return SEPARATOR.join(block.text for block in level if has_words(block) and (own.exempt or not block.exempt))


def _are_level(block: SectionBlock, other: SectionBlock) -> bool:
    """Whether two blocks start and end at about the same heights of a page, unlike those of two columns."""
    if not block.where or not other.where:
        return False
    own, place = block.where[0], other.where[0]
    if own.bbox is None or place.bbox is None or own.page != place.page:
        return False
    _, top, _, bottom = own.bbox
    _, other_top, _, other_bottom = place.bbox
    return max(abs(top - other_top), abs(bottom - other_bottom)) < (bottom - top) / 2
