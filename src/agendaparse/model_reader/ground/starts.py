"""Find the pages on which a model's answer starts the papers of a pack.

A source without pages is shown in artificial ones, which are cut wherever the rules start a paper. Their numbers change
with the rules, so there a start is found by its quote.
"""

from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple

from agendaparse.model_reader.answer import StartsAnswer
from agendaparse.model_reader.ground.paper import GroundedPart
from agendaparse.model_reader.pointers import locate
from agendaparse.model_reader.requests import Question
from agendaparse.model_reader.store import StoredAnswer
from agendaparse.models import SectionKind


class Start(NamedTuple):
    """A start in an answer.

    Attributes:
        shown_page: The page that the model saw it on.
        page: The page that it is on now; None if no page starts there any more.
        kind: The kind of its paper.
        is_first_block: Whether the quote shows that the model meant the very top of the page.
    """

    shown_page: int
    page: int | None
    kind: SectionKind
    is_first_block: bool = False


def ground_starts(answers: Sequence[StoredAnswer], question: Question) -> GroundedPart[Start]:
    """The starts that had their first words on the page that the model named, or an empty page."""
    first_blocks = {entry.page: entry.number for entry in reversed(question.entries) if entry.block}
    empty_pages = {entry.page for entry in question.entries} - first_blocks.keys()
    starts: list[Start] = []
    listed = 0
    for answer in answers:
        spans = locate(answer.selectors, question.text, None)
        for paper in StartsAnswer.model_validate(answer.answer).papers or ():
            listed += 1
            if paper.page is None or paper.kind is None:
                continue
            pointer = paper.first_words or ""
            if paper.kind != "blank" and pointer in spans and answer.selectors[pointer].start.page == paper.page:
                entry = span.fragments[0].entry if (span := spans[pointer]) else None
                page = paper.page if question.pages else _new_page(paper.page, entry.page if entry else None, starts)
                is_first_block = entry is not None and entry.number == first_blocks.get(page)
                starts.append(Start(paper.page, page, paper.kind, is_first_block))
            elif paper.page in empty_pages:
                starts.append(Start(paper.page, paper.page, paper.kind))
    return GroundedPart(starts, listed, listed - len(starts))


def _new_page(shown_page: int, page: int | None, earlier: Sequence[Start]) -> int | None:
    """The page on which a quote was found, unless that is now the page of another start."""
    is_taken = any(start.page == page and start.shown_page != shown_page for start in earlier)
    return None if is_taken else page


def recut_pages(starts: Sequence[Start], last_shown: int, last: int) -> Iterator[tuple[range, bool]]:
    """Yield each run of pages between two starts that has another length than the model saw.

    With each comes whether it saw any pages there. If so, it joined some of the run to the paper above.
    """
    placed = sorted((start.page, start.shown_page) for start in starts if start.page is not None)
    for (page, shown), (next_page, next_shown) in pairwise([(0, 0), *placed, (last + 1, last_shown + 1)]):
        if next_page - page != next_shown - shown:
            yield range(page + 1, next_page), next_shown - shown > 1
