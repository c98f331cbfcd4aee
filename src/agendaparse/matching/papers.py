"""What a separately published paper says about the item that it belongs to."""

import datetime as dt
from collections import Counter
from dataclasses import dataclass
from functools import cached_property, lru_cache
from typing import NamedTuple

from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.reports.appendices import APPENDICES, APPENDIX, names_appendix
from agendaparse.grammar.text import words_in
from agendaparse.matching.titles import (
    Terms,
    numbers_of_references,
    paper_numbers,
    references_in,
    spaced_name,
    spaced_stem,
    term_counts,
    term_list,
    terms_of,
    words_only,
)
from agendaparse.models import AgendaPack, Minutes, Report, Section
from agendaparse.models.navigation import SectionIndex

HEADING_BLOCKS = 3  # blocks at the start of a file that may be its heading
MAX_HEADING_CHARS = 200
MAX_TEXT_CHARS = 200_000  # of a paper, in which mentions of appendices are looked for
CONTENT_CHARS = 20_000  # of a paper, whose words are compared with those of others
MENTION_CHARS = 120  # on each side of "Appendix B" in running text

_WORK_PLAN_TITLES = ("Work Programme", "Work Plan", "Forward Plan")
_APPLICATION_TITLES = ("Planning Applications", "Applications for Determination", "Development Management")
_LABEL_TEXT = r"(?:\d{1,2}[a-z]?|[a-z]|[ivx]{2,4})\b"
# "Appendix B", "App. 2", "report_app2", but not "apps".
_LABEL = regex.compile(
    rf"(?<![a-z])(?:{APPENDIX}|{APPENDICES}|app(?:x|\b|(?=\d))\.?)[\s_-]*({_LABEL_TEXT})", regex.IGNORECASE
)
_OF_OTHER_DOCUMENT = regex.compile(r"\s+(?:of|to)\s+the\s+(?!report\b)", regex.IGNORECASE)  # "of the Constitution"
_LIST_LABEL = regex.compile(rf"\(?({_LABEL_TEXT}) ?[-–.):]\s", regex.IGNORECASE)  # "1. Map", "B: Map"
# "report_appendixb", "budget app 2", but not "annexation" or "whatsapp 2".
_IN_FILE_NAME = regex.compile(rf"(?<![a-z])(?:{APPENDIX}(?![a-z]{{2}})|{APPENDICES}|appx? ?(?:\d{{1,2}}|[a-z])\b)")
_AND_APPENDIX = regex.compile(
    rf"\b(?:and|with|inc|incl|including|report) (?:{APPENDIX}|{APPENDICES})", regex.IGNORECASE
)
_ITEM = regex.compile(
    r"""(?<![a-z]) e?item [\s_.-]* (?:no[\s.]*)? 0*                 # "item 7", "item_07", "item no. 7"
        ( \d{1,3} (?: \.\d{1,2}(?!\d) | [a-z](?![a-z]) )? ) (?!\d)  # "item 7.2", "item 7b"
    """,
    regex.VERBOSE,
)
_LEADING_NUMBER = regex.compile(r"0*(\d{1,2}[a-z]?)(?=[ .)-](?!\d{2}))")  # "05 Budget", but not "24-00123"


class MeetingName(NamedTuple):
    """The council, committee and date of a meeting, as far as they are known."""

    council: str | None
    committee: str | None
    date: dt.date | None


class Listed(NamedTuple):
    """An appendix that a report lists or mentions: its label ("b"), and its title or the words around the mention."""

    label: str | None
    terms: Terms


@dataclass(frozen=True, eq=False)
class Paper:
    """A file, or one report of a file that has several.

    Attributes:
        name: The file's name without its extension; empty for a part of a file.
        folder: The name of its folder, if that is not the folder of the agenda.
        addresses: Its URL and its file name, for comparison with the links of a meeting page.
        titles: The titles that it prints.
        number: The agenda item that it prints.
        heading: Its heading and name if it is an appendix, else None.
        reports: The reports in it.
        minutes: The minutes of an earlier meeting that it consists of, or None.
        sections: Its text.
        for_old_date: Whether it was written for the date that the meeting was moved from.
        is_bound: Whether it is bound into the meeting's pack, and so is for this meeting whichever one it names.
    """

    name: str = ""
    folder: str = ""
    addresses: tuple[str, ...] = ()
    titles: tuple[str, ...] = ()
    number: str | None = None
    heading: str | None = None
    reports: tuple[Report, ...] = ()
    minutes: Minutes | None = None
    sections: tuple[Section, ...] = ()
    for_old_date: bool = False
    is_bound: bool = False

    @property
    def is_main_report(self) -> bool:
        """Whether it is a report to a meeting, as opposed to an appendix or other paper that supports one."""
        return self.heading is None and any(
            self.is_bound or report.recommendations or (report.committee and report.date) for report in self.reports
        )

    @property
    def pages(self) -> int:
        """Its number of pages; 0 if its format has none."""
        return sum(len(section.pages) for section in self.sections)

    @cached_property
    def label(self) -> str | None:
        """Its label as an appendix. The file's name wins, because a reprint keeps the label that it had elsewhere."""
        return self.heading and (label_in(self.name) or label_in(self.heading))

    @cached_property
    def has_bare_label(self) -> bool:
        """Whether it has a label without a subject beside it: "Appendix B", and not "Appendix B: Flood Map"."""
        labelled = next((text for text in (self.name, *self.titles) if label_in(text)), None)
        return labelled is not None and len(words_only(subject_of(labelled))) < 2

    @cached_property
    def named_number(self) -> str | None:
        """The agenda item that the name of the file or its folder gives: "Item 07 Appendix A" gives "7"."""
        return _item_named_in(self.name) or _item_named_in(self.folder)

    @cached_property
    def printed_number(self) -> str | None:
        """The agenda item that its heading or its title block gives."""
        return _item_named_in(self.heading or "") or self.number

    @cached_property
    def leading_number(self) -> str | None:
        """The number that the name of the file or its folder starts with. It may or may not be that of the item."""
        texts = (self.folder, self.name)
        return next((found[1] for text in texts if (found := _LEADING_NUMBER.match(text.casefold()))), None)

    @cached_property
    def references(self) -> frozenset[str]:
        """The decision and application numbers in its titles."""
        applications = (application.reference for report in self.reports for application in report.applications[:1])
        return references_in((*self.titles, *(report.reference for report in self.reports), *applications))

    @cached_property
    def numbers(self) -> frozenset[str]:
        """Its number as a paper or, if it has none, that of the paper which its heading says it belongs to."""
        own = numbers_of_references(report.reference for report in self.reports)
        return own or paper_numbers((*self.titles, self.name))

    @cached_property
    def subjects(self) -> list[Terms]:
        """The terms of each of its titles and names, without its label as an appendix."""
        return [terms for text in (*self.titles, self.name, self.folder) if (terms := subject_of(text))]

    @cached_property
    def title_terms(self) -> Terms:
        """The terms of all its titles and names."""
        return frozenset().union(*self.subjects)

    @cached_property
    def has_only_titles(self) -> bool:
        """Whether nothing but the words of its titles can show its item, as for most reports in a pack."""
        is_file = self.name or self.folder or self.addresses
        is_numbered = self.printed_number or self.references or self.numbers
        return not (is_file or is_numbered or self.usual_items) and self.minutes is None

    @cached_property
    def usual_items(self) -> list[Terms]:
        """The terms of the usual titles of the item for its kind of paper."""
        if any(section.kind == "work_plan" for section in self.sections[:1]):
            return list(map(terms_of, _WORK_PLAN_TITLES))
        return list(map(terms_of, _APPLICATION_TITLES)) if any(report.applications for report in self.reports) else []

    @cached_property
    def listed(self) -> list[Listed]:
        """The appendices that its reports list."""
        return [listed_appendix(entry) for report in self.reports for entry in report.appendices]

    @cached_property
    def mentioned(self) -> list[Listed]:
        """The appendices of its own that its text refers to."""
        text = self._text
        return [
            Listed(found[1].casefold(), frozenset(term_list(text[start : found.end() + MENTION_CHARS])))
            for found in _LABEL.finditer(text)
            if not _OF_OTHER_DOCUMENT.match(text, found.end())
            for start in [max(found.start() - MENTION_CHARS, 0)]
        ]

    @cached_property
    def words(self) -> Counter[str]:
        """The terms of its name and of the start of its text."""
        return term_counts(f"{self.name} {self._text[:CONTENT_CHARS]}")

    @cached_property
    def _text(self) -> str:
        return "\n".join(section.text for section in self.sections)[:MAX_TEXT_CHARS]


def _item_named_in(text: str) -> str | None:
    found = _ITEM.search(text.casefold())
    return found[1] if found else None


def paper_of_file(pack: AgendaPack, name: str, folder: str = "") -> Paper:
    """Describe a file as one paper. `name` is that of the file, and `folder` that of a folder of its own."""
    first = _first_section(pack)
    heading = appendix_heading(pack, name)
    titles = [report.title for report in pack.reports[:1]] + [first.title if first else None]
    titles += [plan.title for plan in pack.work_plans[:1]]
    if first is not None and not any(report.committee for report in pack.reports):
        titles += _opening(first)
    numbers = {report.agenda_item for report in pack.reports} | {section.agenda_item for section in pack.sections}
    numbers.discard(None)
    return Paper(
        name=spaced_stem(name),
        folder=spaced_name(folder),
        addresses=tuple(filter(None, (pack.source.url, name))),
        titles=tuple(dict.fromkeys(filter(None, titles))),
        number=numbers.pop() if len(numbers) == 1 else None,
        heading=heading,
        reports=pack.reports,
        minutes=pack.minutes[0] if pack.minutes and not pack.reports else None,
        sections=pack.sections,
    )


def paper_of_report(report: Report, sections: SectionIndex) -> Paper:
    """Describe one report of a pack, with its appendices."""
    section = sections.section_of(report)
    return Paper(
        titles=(report.title,) if report.title else (),
        number=report.agenda_item,
        reports=(report,),
        sections=(section, *sections.appendices_of(report)) if section else (),
    )


def appendix_heading(pack: AgendaPack, name: str | None = None) -> str | None:
    """Return the heading and file name of a document that is only an appendix; None for any other document."""
    first = _first_section(pack)
    if first is None or pack.meeting or pack.agenda:
        return None
    stem = " ".join(words_in(spaced_stem(name or pack.source.name or "")))
    opening = _opening(first)
    named = _IN_FILE_NAME.search(stem.casefold())
    titled = first.kind == "appendix" or any(map(names_appendix, (first.title or "", *opening[:1])))
    # "Report and Appendix 1.pdf" is a report, and "Appendix 1 Cabinet Report.pdf" is the reprint of one.
    has_own_subject = first.kind == "minutes" or any(report.recommendations for report in pack.reports)
    is_named = named is not None and not (has_own_subject and _AND_APPENDIX.search(stem))
    if not is_named and not (titled and first.kind != "minutes"):
        return None
    return " | ".join(dict.fromkeys(filter(None, (first.title, *opening, stem))))


def listed_appendix(entry: str) -> Listed:
    """Parse an entry of a report's list of appendices."""
    leading = _LIST_LABEL.match(entry)
    if leading:
        return Listed(leading[1].casefold(), subject_of(entry[leading.end() :]))
    return Listed(label_in(entry), subject_of(entry))


@lru_cache(maxsize=8192)
def label_in(text: str) -> str | None:
    """Return the label of the first appendix that a text names: "b" for "Appendix B"."""
    found = _LABEL.search(text)
    return found[1].casefold() if found else None


@lru_cache(maxsize=8192)
def subject_of(text: str) -> Terms:
    """Return the terms of a title or name without "Appendix B" and "Item 7"."""
    return terms_of(_ITEM.sub(" ", _LABEL.sub(" ", text).casefold()))


def _first_section(pack: AgendaPack) -> Section | None:
    return next((section for section in pack.sections if section.kind != "blank"), None)


def _opening(section: Section) -> list[str]:
    return [block.text for block in section.blocks[:HEADING_BLOCKS] if len(block.text) <= MAX_HEADING_CHARS]
