"""Parse some pages of a file without opening what its earlier pages make private.

The requested pages and the others are read and laid out separately, so that each is read once. The result is that of
the requested pages alone. Its flags come from a second pass over both layouts together.
"""

from __future__ import annotations

from collections.abc import Callable, Container
from dataclasses import replace
from typing import TYPE_CHECKING

from agendaparse.document import DocumentLayout
from agendaparse.errors import DamagedError, UsageError
from agendaparse.matching.exempt import with_exempt_flags
from agendaparse.matching.exempt.excerpts import private_pages, with_flags_of
from agendaparse.matching.exempt.withholding import pages_of, withheld_sections
from agendaparse.models import AgendaPack, PartName
from agendaparse.pipeline.records import read_papers
from agendaparse.pipeline.split import split_pack

if TYPE_CHECKING:
    from agendaparse.model_reader.reader import ModelReader

type LayOut = Callable[[Container[int]], DocumentLayout]

FLAGGED_PARTS: tuple[PartName, ...] = ("meeting", "agenda", "minutes", "reports", "sections")
"""The parts that can show a paper to be private."""


def parse_excerpt(
    excerpt: DocumentLayout,
    requested: Container[int],
    reader: ModelReader | None,
    parse: Callable[[ModelReader | None], AgendaPack],
    lay_out_text: LayOut,
) -> AgendaPack:
    """Return the result for the requested pages, with the flags that the pages before them give.

    Args:
        excerpt: The requested pages.
        requested: Their numbers.
        reader: The language model, or its stored answers. Before it is asked, the later pages are read too.
        parse: Parses the requested pages.
        lay_out_text: Reads and lays out other pages of the file, without their pictures.
    """
    pages = range(1, excerpt.source.page_count + 1)
    if reader is not None and reader.guards_private_text:
        whole = _flagged(_with_other_pages(excerpt, requested, pages, lay_out_text))
        private = {(whole.source.sha256, page) for page in private_pages(whole)}
        guarded = replace(reader, withheld=reader.withheld | private | pages_of(whole, withheld_sections(whole)))
        return with_flags_of(parse(guarded), whole)

    from_start = range(1, max(page for page in pages if page in requested) + 1)
    if all(page in requested for page in from_start):
        return parse(reader)
    return with_flags_of(parse(reader), _flagged(_with_other_pages(excerpt, requested, from_start, lay_out_text)))


def _with_other_pages(
    excerpt: DocumentLayout, requested: Container[int], pages: range, lay_out_text: LayOut
) -> DocumentLayout:
    """The layout of a range of pages, of which the excerpt has the requested ones."""
    try:
        others = lay_out_text({page for page in pages if page not in requested})
    except DamagedError, UsageError:  # all of them are unreadable or empty, so they close nothing
        return excerpt
    if not (_has_separate_pages(excerpt) and _has_separate_pages(others)):
        return lay_out_text(pages)
    return replace(excerpt, pages=sorted(excerpt.pages + others.pages, key=lambda page: page.number))


def _has_separate_pages(layout: DocumentLayout) -> bool:
    """A reprint and a printed meeting page are laid out as one text, so their parts cannot be joined afterwards."""
    return layout.paged and layout.interleaved is None


def _flagged(layout: DocumentLayout) -> AgendaPack:
    """Parse pages only as far as their flags."""
    return with_exempt_flags(read_papers(split_pack(layout, FLAGGED_PARTS)).pack)
