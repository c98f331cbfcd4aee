"""Which section of a pack each warning cites, so that a page can show it at that section's item."""

from collections.abc import Iterator, Sequence

from agendaparse.models import AgendaPack, Diagnostic, Section, Where
from agendaparse.models.common import line_span
from agendaparse.models.navigation import file_of, section_at
from agendaparse.models.seriousness import warnings_in


def cited_sections(pack: AgendaPack) -> Iterator[tuple[Diagnostic, Section]]:
    """Each warning that cites a section, with that section.

    A pack with exempt text gives none. A warning about one paper may quote the next, and an item is sent without its
    pack.
    """
    warnings = warnings_in(pack.diagnostics)
    if not warnings or _has_exempt_text(pack):
        return
    for warning in warnings:
        if warning.where and (section := _section_at(pack.sections, warning.where[0])):
            yield warning, section


def _has_exempt_text(pack: AgendaPack) -> bool:
    minutes = (item for minutes in pack.minutes for item in minutes.items)
    return any(section.exempt for section in pack.sections) or any(item.has_exempt_text for item in minutes)


def _section_at(sections: Sequence[Section], where: Where) -> Section | None:
    if not where.lines:
        return section_at(sections, where)
    for section in sections:
        span = line_span(section.where)
        if span and span[0] <= where.lines[0] <= span[1] and where.file in (None, file_of(section)):
            return section
    return None
