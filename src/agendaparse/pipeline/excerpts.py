"""Parse some pages of a file without opening what its other pages make private."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from typing import TYPE_CHECKING

from agendaparse.document import DocumentLayout
from agendaparse.matching.exempt.doubt import pages_of, withheld_sections
from agendaparse.matching.exempt.excerpts import private_pages, with_flags_of
from agendaparse.models import AgendaPack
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
    whole = _parse_from_start(excerpt.pages[-1].number, lay_out_pages)
    if reader is not None:
        private = {(whole.source.sha256, page) for page in private_pages(whole)}
        reader = replace(reader, withheld=reader.withheld | private | pages_of(whole, withheld_sections(whole)))
    return with_flags_of(parse(reader), whole)


def _parse_from_start(last_page: int, lay_out_pages: Callable[[range], DocumentLayout]) -> AgendaPack:
    """Parse a file from its start until the paper that has `last_page` has ended."""
    end = last_page + max(PAGES_AHEAD, int(SHARE_AHEAD * last_page))
    while True:
        layout = lay_out_pages(range(1, end + 1))
        pack = run_stages(layout).pack
        has_ended = any((section.first_page or 0) > last_page for section in pack.sections)
        if has_ended or end >= layout.source.page_count:
            return pack
        end *= 2
