"""Decide whether "Part 2" in the title of a paper means closed business, or only the second part of a long paper."""

from collections import Counter
from collections.abc import Iterator

from agendaparse.grammar.reports.appendices import read_appendix
from agendaparse.grammar.reports.markings import TOP_BLOCKS, is_part_2_of_appendix, names_part_2, part_before_paper
from agendaparse.matching.exempt.headings import inner_headings, lines_of
from agendaparse.models import AgendaPack, Section

_KINDS = ("report", "appendix", "other")  # an agenda and minutes also have such headings


def part_two_papers(pack: AgendaPack) -> Iterator[int]:
    """The indexes of the papers that are labelled as closed business in this way, at their start or further on.

    The agenda's own Part 2 shows what it means.
    """
    in_part_2 = [item.exempt for item in pack.agenda if names_part_2(item.group or "")]
    means_closed = any(in_part_2)
    papers = [
        (index, section, _titles(section)) for index, section in enumerate(pack.sections) if section.kind in _KINDS
    ]
    named = Counter(_appendix_of(section, titles) for _, section, titles in papers)
    for index, section, titles in papers:
        parts = set(filter(None, map(part_before_paper, (*titles, *inner_headings(section.blocks, names_part_2)))))
        if means_closed:
            has_no_other_part = named[_appendix_of(section, titles)] == 1
            if parts or (has_no_other_part and any(map(is_part_2_of_appendix, titles))):
                yield index
        elif not in_part_2 and any(map(_needs_no_agenda, parts)):
            yield index


def _needs_no_agenda(name: str) -> bool:
    """Whether a name has only one usual meaning. "Part 2 Appendix" may also belong to Part 2 of a plan."""
    return name.startswith("part ii") or name.endswith("report")


def _titles(section: Section) -> list[str]:
    return [section.title or "", *lines_of(section.blocks[:TOP_BLOCKS])[:TOP_BLOCKS]]


def _appendix_of(section: Section, titles: list[str]) -> tuple[str | None, str]:
    """The item of a paper and its name, such as "appendix 3", which all its parts share."""
    names = (appendix.name.casefold() for title in titles if (appendix := read_appendix(title)))
    return section.agenda_item, next(names, "")
