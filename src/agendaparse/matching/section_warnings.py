"""Which section of a pack each warning cites, so that a page can show it at that section's item."""

from collections.abc import Iterator, Sequence

from agendaparse.models import AgendaPack, Diagnostic, Section, Where
from agendaparse.models.common import line_span
from agendaparse.models.context.parents import origin_of, set_origin
from agendaparse.models.navigation import file_of, section_at
from agendaparse.models.seriousness import warnings_in

_IN_GENERAL = "Part of this paper may have been misread."


def cited_sections(pack: AgendaPack) -> Iterator[tuple[Diagnostic, Section]]:
    """Each warning that cites a section, with that section.

    A warning about one paper may quote the next, and an item is sent without its pack. So a pack with exempt text gives
    only the warnings of its open sections, without their own words.
    """
    for warning in warnings_in(pack.diagnostics):
        section = _section_at(pack.sections, warning.where[0]) if warning.where else None
        if section is None or section.exempt:
            continue
        yield without_words(warning, section) if origin_of(warning).is_exempt else warning, section


def without_words(warning: Diagnostic, section: Section) -> Diagnostic:
    """A warning that has only its place in an open section, and so is as public as that section."""
    general = Diagnostic(code=warning.code, severity=warning.severity, message=_IN_GENERAL, where=warning.where[:1])
    return set_origin(general, origin_of(section))


def _section_at(sections: Sequence[Section], where: Where) -> Section | None:
    if not where.lines:
        return section_at(sections, where)
    for section in sections:
        span = line_span(section.where)
        if span and span[0] <= where.lines[0] <= span[1] and where.file in (None, file_of(section)):
            return section
    return None
