"""One paper cannot be two things: the rules by which a heading starts a paper that the first pass missed."""

from __future__ import annotations

from typing import NamedTuple

from agendaparse.grammar.paper_marks import Mark, marks_in
from agendaparse.split.candidates import PAGE_LINES
from agendaparse.split.second_pass.headings import Heading
from agendaparse.split.second_pass.marks import Marks, Titles, texts_of
from agendaparse.split.second_pass.numbering import number_of
from agendaparse.split.starts import Veto


class Site(NamedTuple):
    """A heading with the text around it.

    Attributes:
        marks: The document.
        titles: Its agenda.
        paper: The title block of the paper that is open.
        heading: The heading.
        own_end: The line of the next heading or start.
        end: The line of the next start, or of the next minutes.
    """

    marks: Marks
    titles: Titles
    paper: Heading
    heading: Heading
    own_end: int
    end: int

    def above(self, mark: Mark) -> bool:
        """Whether the open paper has a mark."""
        return self.marks.has(mark, self.paper.first, self.heading.first)

    def below(self, mark: Mark) -> bool:
        """Whether the heading, or the text under it, has a mark."""
        return self.marks.has(mark, self.heading.first, self.own_end)

    @property
    def is_whole_report(self) -> bool:
        """Whether the heading has an author and its own recommendation."""
        return Mark.AUTHOR in self.heading.marks and self.below(Mark.RECOMMENDATION)


def objection_to(site: Site) -> Veto | None:
    """Why a heading starts no paper; None if it starts one."""
    if site.heading.kind == "other":
        return None
    if site.heading.kind == "minutes":
        return None if _starts_minutes(site) else Veto.CITED_MEETING
    if not has_marks_of_report(site):
        return Veto.LOW_SCORE
    if _is_inside_series(site):
        return Veto.NUMBERING_RESUMES
    if site.paper.kind == "front_sheet":
        return Veto.ENTRY if _is_under_last_item(site) else None
    if site.paper.kind == "minutes":
        return Veto.INSIDE_MINUTES if _is_minuted(site) else None
    return None if _is_next_report(site) else Veto.SECTION


def _starts_minutes(site: Site) -> bool:
    """The heading "Minutes" after an agenda. Inside another paper it needs a list of those present."""
    if not site.titles.end or site.paper.kind == "minutes":
        return False
    if Mark.PRESENT in site.heading.marks:
        return True
    is_first = not site.marks.has(Mark.DECISION, 0, site.heading.first)
    return is_first and site.paper.kind == "front_sheet" and not _is_inside_series(site)


def has_marks_of_report(site: Site) -> bool:
    """An author and a recommendation. In a pack, one of them will do under "Report: Fees" or an agenda title."""
    heading = site.heading
    if site.is_whole_report or not site.titles.end:
        return site.is_whole_report
    return (Mark.AUTHOR in heading.marks or site.below(Mark.RECOMMENDATION)) and bool(heading.entry or heading.is_named)


def _is_inside_series(site: Site) -> bool:
    """Item 11 is above the heading, and 12 is at or below it. The agenda's own number for a title is no such 12."""
    line = site.marks.numbering.resumption(site.paper.end, site.heading.first, site.end)
    if line is None or site.above(Mark.CLOSE):
        return False
    if (
        site.heading.end < line < site.marks.find(Mark.RECOMMENDATION, site.heading.first) < site.own_end
        and site.heading.is_named
    ):
        return False  # a quotation would not be cut off before its recommendation
    entry = site.titles.repeated_by(line)
    number = number_of(site.marks.items[line])
    return not (entry and entry.number and number and entry.number.parts == number.parts)


def _is_under_last_item(site: Site) -> bool:
    """A subheading with "Report of:" under the last item, which neither repeats a title nor names a report."""
    heading = site.heading
    if site.marks.has(Mark.RECOMMENDATION, 0, site.titles.end):  # this agenda prints them under each item
        return not (heading.entry and site.is_whole_report)
    return not (site.below(Mark.RECOMMENDATION) and (heading.entry or heading.is_named)) and not (
        heading.entry and heading.is_named
    )


def _is_minuted(site: Site) -> bool:
    """The minutes have not closed, and go on to decide or to close, or have quoted an author in this way before."""
    heading = site.heading
    if site.above(Mark.CLOSE):
        return False
    if site.marks.has(Mark.CLOSE, heading.first, site.end) or _is_decided(site):
        return True
    if heading.is_named:
        return False
    return not site.titles.end or (site.above(Mark.AUTHOR) and not heading.entry)


def _is_decided(site: Site) -> bool:
    """A decision follows the recommendation. One above it may be a report's account of an earlier meeting."""
    first = site.heading.first
    if site.is_whole_report:
        first = site.marks.find(Mark.RECOMMENDATION, first)
    return site.marks.has(Mark.DECISION, first, site.own_end)


def _is_next_report(site: Site) -> bool:
    """The heading is that of another item, or is on the template of a report that has made its recommendation."""
    heading = site.heading
    paper = site.paper
    if heading.entry and heading.entry == paper.entry:
        return False
    has_author = Mark.AUTHOR in heading.marks
    if heading.entry and has_author:
        return True
    if paper.kind != "report":
        return bool(site.titles.end) and heading.is_named and bool(site.is_whole_report or heading.entry)
    if _text(site.marks, heading) <= _text(site.marks, paper):
        return False
    if heading.marks & paper.marks & {Mark.REPORT_HEADING, Mark.ITEM_HEADING}:
        return True
    if not site.marks.has(Mark.RECOMMENDATION, heading.first, heading.end + PAGE_LINES):
        return False
    if not (site.above(Mark.RECOMMENDATION) and site.below(Mark.RECOMMENDATION)):
        return False
    if heading.entry:
        return heading.is_named or Mark.AUTHOR not in paper.marks or site.below(Mark.AUTHOR)
    return has_author and (
        heading.is_named or bool(_author_labels(site.marks, heading) & _author_labels(site.marks, paper))
    )


def _text(marks: Marks, heading: Heading) -> set[str]:
    return {text for item in marks.items[heading.first : heading.end] for text in texts_of(item)}


def _author_labels(marks: Marks, heading: Heading) -> set[str]:
    """The first word of each line that names an author."""
    return {text.split()[0].lower() for text in _text(marks, heading) if Mark.AUTHOR in marks_in(text)}
