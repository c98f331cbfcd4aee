"""Find the appendices that a report or an agenda calls exempt. They need no mark, and the report stays public."""

from collections.abc import Iterable, Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple

from agendaparse.grammar.privacy.appendices import exempt_labels, marks_only_appendices, named_labels
from agendaparse.grammar.privacy.grounds import cited_ground
from agendaparse.grammar.privacy.marks import has_mark
from agendaparse.grammar.privacy.words import has_privacy_word
from agendaparse.grammar.reports.appendices import heads_appendix, name_after_title, with_label_in_digits
from agendaparse.grammar.reports.markings import (
    TITLE_BLOCKS,
    TOP_BLOCKS,
    marks_title,
    read_access,
    read_marked_field,
    read_markings,
    states_exemption,
    withholds_appendix,
)
from agendaparse.matching.exempt.headings import inner_headings, lines_of, names_after_titles
from agendaparse.matching.papers import label_in, listed_appendix
from agendaparse.models import AgendaItem, AgendaPack, Report, Section
from agendaparse.models.navigation import SectionIndex, file_of


class ExemptAppendices(NamedTuple):
    """What some reports, or their agenda item, say of their appendices.

    Attributes:
        labels: Those that they call exempt: "b" for "Appendix B".
        is_marked: Whether a report is marked as exempt in part. Then an attachment that could be the exempt one is
            exempt too.
    """

    labels: frozenset[str] = frozenset()
    is_marked: bool = False

    def closes(self, pack: AgendaPack, section: Section) -> bool:
        """Whether a paper of the reports' item is such an appendix, or has one printed in it."""
        if not (self.labels or self.is_marked) or section.kind not in ("report", "appendix", "other"):
            return False
        own = set(_labels_of(pack, section))
        if not own:
            return self.is_marked and section.kind != "report"
        whole = {label[:-1] for label in own if label[0].isdecimal() and label[-1].isalpha()}  # "2a" is a part of "2"
        return not self.labels or not self.labels.isdisjoint(own | whole)


def combined(found: Sequence[ExemptAppendices]) -> ExemptAppendices:
    """What several reports say together."""
    return ExemptAppendices(frozenset().union(*(own.labels for own in found)), any(own.is_marked for own in found))


def exempt_appendices(pack: AgendaPack) -> dict[int, ExemptAppendices]:
    """What each report that calls an appendix exempt says, by the index of its section."""
    index = SectionIndex(pack)
    found: dict[int, ExemptAppendices] = {}
    for report in pack.reports:
        if (position := index.index_of(report)) is not None:
            notices = appendix_notices(report, pack.sections[position])
            if (labels := frozenset(_exempt_labels(report, pack.sections[position], notices))) or notices:
                own = ExemptAppendices(labels, is_marked=bool(notices))
                found[position] = combined([own, found.get(position, own)])
    return found


def named_in_exemption(exemption: str | None) -> ExemptAppendices | None:
    """What the exemption of an agenda item says, or None if it closes more than appendices, as an exclusion may."""
    if exemption is None or not marks_only_appendices(exemption) or "exclu" in exemption.lower():
        return None
    return ExemptAppendices(frozenset(_labels_in(exemption)), is_marked=True)


def named_in_item(item: AgendaItem) -> ExemptAppendices:
    """What an agenda item says of the appendices of its report."""
    texts = filter(has_privacy_word, (item.title, item.description or ""))
    mentioned = ExemptAppendices(frozenset(label for text in texts for label in exempt_labels(text)))
    return combined([mentioned, named_in_exemption(item.exemption) or mentioned])


def appendix_notices(report: Report, section: Section) -> list[str]:
    """The markings that make a report exempt in part, if all of them are about its appendices; else none."""
    if not report.exempt or section.kind != "report":
        return []
    markings = list(_markings(report, section))
    return markings if all(map(marks_only_appendices, markings)) else []


def _markings(report: Report, section: Section) -> Iterator[str]:
    """Each text that says that a report is exempt in whole or in part. A label comes with its value."""
    if report.title and marks_title(report.title):
        yield report.title
    if report.classification and read_access(report.classification):
        yield report.classification
    yield from (f"{label}: {value}" for label, value in report.header.items() if read_marked_field(label, value))
    yield from (block.text for block in section.blocks if states_exemption(block.text))
    lines = lines_of(section.blocks[:TITLE_BLOCKS])
    for (line, following), is_exempt in zip(pairwise([*lines, ""]), read_markings(lines), strict=True):
        if is_exempt or withholds_appendix(line):
            yield f"{line} {following}" if line.endswith((":", "?")) else line


def _exempt_labels(report: Report, section: Section, notices: Iterable[str]) -> Iterator[str]:
    for notice in notices:
        yield from _labels_in(notice)
    marked = map(with_label_in_digits, filter(has_mark, report.appendices))
    yield from filter(None, (listed_appendix(entry).label for entry in marked))
    for text in (block.full_text for block in section.blocks):
        if has_privacy_word(text) or cited_ground(text):
            yield from exempt_labels(text)


def _labels_in(notice: str) -> Iterable[str]:
    return list(exempt_labels(notice)) or named_labels(notice)  # "Yes - Appendix 2"


def _labels_of(pack: AgendaPack, section: Section) -> Iterator[str]:
    """The labels of the appendices that a section is, or has in it."""
    top = [] if section.kind == "report" else lines_of(section.blocks[:TOP_BLOCKS])[:TOP_BLOCKS]
    headings = (*inner_headings(section.blocks, heads_appendix), *filter(heads_appendix, top))
    names = [line for line in headings if not withholds_appendix(line)]
    names += [*names_after_titles(section.blocks), *filter(None, map(name_after_title, top))]
    names.append(section.title or "")
    if sum(file_of(other) == file_of(section) for other in pack.sections) == 1:
        names.append(file_of(section) or pack.source.name or "")
    return filter(None, map(label_in, map(with_label_in_digits, names)))
