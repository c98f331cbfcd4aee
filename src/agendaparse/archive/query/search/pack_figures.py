"""Find the figures that some words describe in one pack."""

from functools import cache

from agendaparse.archive.query.search.figure_ranking import FigureQuery, wordings_of
from agendaparse.archive.query.search.tokens import Tokenizer
from agendaparse.figures.blocks import figures_by_block
from agendaparse.figures.records import FigureMaker
from agendaparse.models import AgendaPack, Figure
from agendaparse.runtime.collector import collector_paused


@collector_paused()
def find_in_pack(pack: AgendaPack, query: FigureQuery) -> list[Figure]:
    """See `AgendaPack.figures`."""
    blocks = list(figures_by_block(pack, query.unit))
    figures = [
        (wording, (block, printed))
        for block, wordings in zip(blocks, wordings_of(blocks, cache(Tokenizer().__call__)), strict=True)
        for printed, wording in zip(block.figures, wordings, strict=True)
    ]
    candidates = query.rank(figures, missing=0)
    if not candidates and query.may_lack_term:
        candidates = query.rank(figures, missing=1)
    maker = FigureMaker(pack, query.unit)
    return [maker.figure(*candidate.figure) for candidate in candidates]
