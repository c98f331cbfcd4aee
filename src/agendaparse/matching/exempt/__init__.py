"""Decide what is private, once, and store it in the result. Pages, rows and the model reader only read the flags.

1. A section is exempt if it, its file or its agenda item is marked, or if it is attached to an exempt report
   (`papers.py`, `part_two.py`). Sending cannot be undone, so a paper that is exempt only in part is exempt whole.
2. The minutes, reports, RAG tables and work plans that were read from such a section are `in_exempt_section`
   (`packs.py`).
3. A minute is exempt if its section is, or if the public were excluded from it. If that happened part-way, only its
   later paragraphs and decisions are (`minutes.py`).
4. The tables and blocks that print any of this are exempt too (`packs.py`, `blocks.py`).

This module has only the rules that an agenda needs, so that parsing one loads no others.
"""

from collections.abc import Iterator, Sequence

from agendaparse.grammar.reports.markings import TITLE_BLOCKS, TOP_BLOCKS, is_private_file, may_be_marked, read_markings
from agendaparse.models import AgendaPack, Section, SectionBlock
from agendaparse.models.section import FRONT_KINDS


def with_exempt_flags(pack: AgendaPack) -> AgendaPack:
    """Return a pack in which all that is private is flagged.

    No flag is cleared, because a merged pack or a model's reading may have lost the reason for it. A flag that the
    user has corrected is not set.
    """
    if _is_open_agenda(pack):
        return pack
    from agendaparse.matching.exempt.packs import flag_pack  # slow to import

    return flag_pack(pack)


def _is_open_agenda(pack: AgendaPack) -> bool:
    """Whether a pack is one file with only an agenda, which has no mark."""
    has_papers = any((pack.minutes, pack.reports, pack.rag_tables, pack.work_plans))
    if has_papers or pack.source.files or len(pack.sections) != 1:
        return False
    (section,) = pack.sections
    if section.kind not in FRONT_KINDS or section.exempt:
        return False
    return not (is_private_file(pack.source.title or "", text_of([section])) or is_stamped(section))


def is_stamped(section: Section) -> bool:
    """Whether a section has a mark as its watermark or in its margin, or is an agenda with one at its top.

    No other mark in an agenda counts, because it also lists its exempt items.
    """
    if may_be_marked((section.watermark or "").splitlines()):
        return True
    return section.kind in FRONT_KINDS and any(read_markings(lines_of(section.blocks[:TOP_BLOCKS])[:TOP_BLOCKS]))


def text_of(sections: Sequence[Section]) -> Iterator[str]:
    """The text of each block of some sections."""
    return (block.full_text for section in sections for block in section.blocks)


def lines_of(blocks: Sequence[SectionBlock]) -> list[str]:
    """The first lines of each block. A row of a table reads as a label and its value."""
    return [line for block in blocks for line in block.full_text.replace(" | ", ": ").splitlines()[:TITLE_BLOCKS]]
