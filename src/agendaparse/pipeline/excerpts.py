"""Parse some pages of a file without opening what its other pages make private."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING

from agendaparse.document import DocumentLayout
from agendaparse.matching.exempt.excerpts import private_pages, with_flags_of
from agendaparse.matching.exempt.withholding import pages_of, withheld_sections
from agendaparse.models import AgendaPack, Section
from agendaparse.models.section import FRONT_KINDS
from agendaparse.pipeline.stages import run_stages

if TYPE_CHECKING:
    from agendaparse.model_reader.reader import ModelReader

PAGES_AHEAD = 4  # that are read beyond the last requested one, at least
SHARE_AHEAD = 0.25  # of the pages up to that one, so that a long file is seldom read twice


def parse_excerpt(
    excerpt: DocumentLayout,
    reader: ModelReader | None,
    parse: Callable[[ModelReader | None], AgendaPack],
    lay_out_pages: Callable[[range], DocumentLayout],
) -> AgendaPack:
    """Return the result for the requested pages, with the flags that they have in their file.

    Args:
        excerpt: The requested pages.
        reader: The language model, or its stored answers.
        parse: Parses the requested pages.
        lay_out_pages: Reads and lays out other pages of the file.
    """
    whole = _parse_from_start({page.number for page in excerpt.pages}, lay_out_pages)
    if reader is not None:
        private = {(whole.source.sha256, page) for page in private_pages(whole)}
        reader = replace(reader, withheld=reader.withheld | private | pages_of(whole, withheld_sections(whole)))
    return with_flags_of(parse(reader), whole)


def _parse_from_start(pages: set[int], lay_out_pages: Callable[[range], DocumentLayout]) -> AgendaPack:
    """Parse a file from its start, for as long as what follows could close the requested pages."""
    last_page = max(pages)
    end = last_page + max(PAGES_AHEAD, int(SHARE_AHEAD * last_page))
    while True:
        layout = lay_out_pages(range(1, end + 1))
        pack = run_stages(layout).pack
        if end >= layout.source.page_count:
            return pack
        if _depends_on_later_papers(pack.sections, pages):
            end = layout.source.page_count
        elif any((section.first_page or 0) > last_page for section in pack.sections):
            return pack
        else:
            end *= 2


def _depends_on_later_papers(sections: Sequence[Section], pages: set[int]) -> bool:
    """Whether the agenda may be still to come, or an attachment is requested, which any later report may close."""
    has_agenda = any(section.kind in FRONT_KINDS for section in sections)
    kinds = {section.kind for section in sections if pages.intersection(section.pages)}
    return not has_agenda or not kinds.isdisjoint(("appendix", "other"))
