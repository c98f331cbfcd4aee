"""Flag some pages of a file that were parsed alone, for the reasons that are on its other pages."""

from collections import defaultdict
from collections.abc import Iterable

from agendaparse.grammar.text import letters_of
from agendaparse.matching.exempt.packs import with_exempt_sections
from agendaparse.models import AgendaPack, Section, SectionBlock


def private_pages(pack: AgendaPack) -> set[int]:
    """The pages that have any exempt text, or are in an exempt paper."""
    pages = {page for section in pack.sections if section.exempt for page in section.pages}
    blocks = (block for section in pack.sections for block in section.blocks if block.exempt)
    return pages.union(*map(_pages_of, blocks))


def with_flags_of(excerpt: AgendaPack, whole: AgendaPack) -> AgendaPack:
    """Flag each section of an excerpt that leaves open some text which is private in the whole."""
    private = private_pages(whole)
    open_texts: dict[int, str] = defaultdict(str)  # two papers, or open and closed minutes, may share a page
    for block in _open_blocks(whole.sections):
        for page in _pages_of(block) & private:
            open_texts[page] += letters_of(block.full_text)

    def is_private(block: SectionBlock) -> bool:
        return any(letters_of(block.full_text) not in open_texts[page] for page in _pages_of(block) & private)

    closed = {index for index, own in enumerate(excerpt.sections) if any(map(is_private, _open_blocks([own])))}
    return with_exempt_sections(excerpt, closed) if closed else excerpt


def _open_blocks(sections: Iterable[Section]) -> Iterable[SectionBlock]:
    return (block for section in sections if section.kind != "blank" for block in section.blocks if not block.exempt)


def _pages_of(block: SectionBlock) -> set[int]:
    return {where.page for where in block.where if where.page}
