"""Find the figures that some words describe in one pack."""

from functools import cache

from agendaparse.archive.query.search.figure_ranking import FigureQuery, wordings_of
from agendaparse.archive.query.search.tokens import Tokenizer
from agendaparse.figures.blocks import figures_by_block
from agendaparse.figures.printed import BlockFigures, PrintedFigure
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
    candidates = query.rank(figures, missing=0, is_exempt=_is_exempt)
    if not candidates and query.may_lack_term:
        candidates = query.rank(figures, missing=1, is_exempt=_is_exempt)
    maker = FigureMaker(pack, query.unit)
    return [maker.figure(*candidate.figure) for candidate in candidates]


def _is_exempt(figure: tuple[BlockFigures, PrintedFigure]) -> bool:
    block, _ = figure
    return block.exempt
