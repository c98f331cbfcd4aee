"""A stamp such as "Agenda Item 5" starts no paper if it first appears on the second page of one."""

from collections.abc import Iterator, Sequence
from itertools import pairwise

from agendaparse.document import Block, PageLayout
from agendaparse.grammar.numbers.labels import is_next_label
from agendaparse.layout.page_breaks import continues_paragraph
from agendaparse.split.starts import Start, stamp_starts


def timely_stamps(titled: Sequence[Start], pages: Sequence[PageLayout]) -> Iterator[Start]:
    """The starts that the stamps of a PDF show. `titled` are those of its title blocks."""
    first_pages = {start.page for start in titled}
    tops = {start.page for start in titled if not start.index}
    openings = {second.number: (first, second) for first, second in pairwise(pages) if first.number in first_pages}
    for stamp in stamp_starts(pages):
        opening = openings.get(stamp.page)
        if opening is None or stamp.page in tops or not _continues_unstamped(*opening):
            yield stamp


def _continues_unstamped(first: PageLayout, second: PageLayout) -> bool:
    """Whether a page has no stamp, and its last sentence or its numbering ("32.", "33.") continues on the next."""
    above, below = ([item for item in page.items if isinstance(item, Block)] for page in (first, second))
    if first.stamped_item or not above or not below:
        return False
    if below[0].text[:1].islower() and continues_paragraph(above[-1], below[0]):
        return True
    return is_next_label(_first_number(above[::-1]), _first_number(below))


def _first_number(blocks: Sequence[Block]) -> str | None:
    return next((block.label for block in blocks if block.label and block.label[0].isdecimal()), None)
