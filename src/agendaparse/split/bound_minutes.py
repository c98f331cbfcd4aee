"""Find where minutes continue after another body's minutes that are bound into them."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import islice

from agendaparse.document import Item, PageLayout
from agendaparse.document.texts import blocks_in, opening_texts
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.meetings.closing_words import end_time
from agendaparse.grammar.numbers.heading_numbers import parse_number, step_between
from agendaparse.grammar.numbers.labels import Label
from agendaparse.split.pages.first_pages import looks_like_minutes
from agendaparse.split.paper import Paper

MAX_BOUND_PAPERS = 20  # in one place, with their appendices and blank pages
MAX_STEP = 3  # within one series, because a minute may be exempt or its heading plain
RECENT_HEADINGS = 30  # between two minutes, there may be numbered subheadings
MAX_ITEMS_ABOVE = 2  # the first minute on its page, such as a repeated title


def resume_minutes(papers: Sequence[Paper], *, paged: bool) -> list[Paper]:
    """Make a paper of the text with which minutes continue, with those minutes as its `parent`.

    A source without pages needs no such paper, so there the minutes get the text back.
    """
    found = list(papers)
    for index, paper in enumerate(found):  # with the papers that are inserted, which may be interrupted again
        later = found[index + 1 : index + 1 + MAX_BOUND_PAPERS]
        if paper.kind != "minutes" or (resumed := _resumption(paper, later)) is None:
            continue
        offset, page, position = resumed
        holder = found[at := index + 1 + offset]
        before = [earlier for earlier in holder.pages if earlier.number < page.number]
        after = holder.pages[len(before) + 1 :]
        if paged and position <= MAX_ITEMS_ABOVE and not _closes(page.items[:position]):
            position = 0  # the lines above it are a repeated title
        above = position + (0 if before else holder.index)
        if position:
            before.append(page.part(0, position))
        pages = [page.part(position, len(page.items)), *after]
        rest = replace(paper.on_pages(pages), parent=paper.parent or paper, index=above, starts=())
        found[at : at + 1] = [holder.on_pages(before), rest] if before else [rest]
    return found if paged else [whole_paper(paper, found) for paper in found if not paper.resumes_minutes]


def whole_paper(paper: Paper, papers: Iterable[Paper]) -> Paper:
    """A paper together with the later pages on which it continues, if it is minutes."""
    for rest in [later for later in papers if later.parent is paper and later.resumes_minutes]:
        paper = replace(paper, pages=[*paper.pages, *rest.pages], items=[*paper.items, *rest.items])
    return paper


def _resumption(minutes: Paper, later: Sequence[Paper]) -> tuple[int, PageLayout, int] | None:
    """Find the next minute of a meeting that has not closed: the index of its paper, its page and its index there."""
    bound = next((paper for paper in later if paper.kind != "blank"), None)
    if bound is None or bound.kind != "minutes" or bound.parent or any(_closes(page.items) for page in minutes.pages):
        return None
    own = [number for page in minutes.pages for number in _heading_numbers(page.items)]
    last = (_in_series(own) or own)[-1:]
    for index, paper in enumerate(later):
        if paper.agenda_item not in (None, minutes.agenda_item) or _is_later(paper, minutes.parent or minutes):
            break
        if (place := _next_minute(paper, last, is_first=paper is bound)) is not None:
            return index, *place
    return None


def _is_later(paper: Paper, minutes: Paper) -> bool:
    """Whether a paper records a later meeting, as in a minute book, and so cannot have been received by this one."""
    own, other = (find_dates(" ".join(opening_texts(compared.pages[0]))) for compared in (minutes, paper))
    return bool(own and other) and other[0].date > own[0].date and looks_like_minutes(paper.pages[0])


def _next_minute(paper: Paper, last: Sequence[Label], *, is_first: bool) -> tuple[PageLayout, int] | None:
    """The heading whose number follows the last minute, and neither starts nor continues the paper's own series."""
    seen: list[Label] = []
    is_closed = False
    places = ((page, position) for page in paper.pages for position in range(len(page.items)))
    for count, (page, position) in enumerate(places if paper.kind == "minutes" else islice(places, 1)):
        item = page.items[position : position + 1]
        numbers = list(_heading_numbers(item))
        if numbers and _follows(last, numbers[0]):
            leaves_series = not _follows(seen, numbers[0], MAX_STEP) and _in_series(seen)
            if leaves_series or is_closed or not (count or is_first):
                return page, position
        seen += numbers
        is_closed = is_closed or _closes(item)
    return None


def _heading_numbers(items: Sequence[Item]) -> Iterator[Label]:
    headings = (block for block in blocks_in(items) if block.emphasised or block.capitals)
    return filter(None, (parse_number(block.full_text) for block in headings))


def _in_series(numbers: Sequence[Label]) -> list[Label]:
    """The numbers that follow an earlier one, unlike a folio or a house number."""
    return [number for at, number in enumerate(numbers) if _follows(numbers[:at], number)]


def _follows(earlier: Sequence[Label], number: Label, max_step: int = 1) -> bool:
    return any(0 < (step_between(previous, number) or 0) <= max_step for previous in earlier[-RECENT_HEADINGS:])


def _closes(items: Sequence[Item]) -> bool:
    return any(end_time(block.text) for block in blocks_in(items))
