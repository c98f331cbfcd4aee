"""Find the papers of a pack that print an agenda: its front sheets, and the letters of its supplements."""

from collections.abc import Iterator, Sequence
from itertools import groupby

from agendaparse.document import Item
from agendaparse.models.section import FRONT_KINDS
from agendaparse.split import Paper


def front_sheets(papers: Sequence[Paper]) -> Iterator[list[Paper]]:
    """Each run of front sheets and letters."""
    printed = (paper for paper in papers if paper.kind != "blank")
    runs = groupby(printed, lambda paper: paper.kind in FRONT_KINDS)
    return (list(run) for is_front, run in runs if is_front)


def items_of(sheets: Sequence[Paper]) -> list[Item]:
    """The blocks and tables of some sheets, in reading order."""
    return [item for paper in sheets for item in paper.items]


def is_supplement(sheets: Sequence[Paper]) -> bool:
    """Whether some sheets include the letter of a supplement."""
    return any(paper.kind == "supplement_letter" for paper in sheets)
