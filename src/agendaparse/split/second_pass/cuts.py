"""One paper cannot be two things: the rules by which a heading starts a paper that the first pass missed."""

from typing import NamedTuple

from agendaparse.grammar.paper_lines import Feature
from agendaparse.grammar.paper_marks import Mark, is_worded_as_minute, marks_in, without_prefix
from agendaparse.split.candidates import PAGE_LINES
from agendaparse.split.second_pass.agenda_titles import Titles
from agendaparse.split.second_pass.headings import Heading
from agendaparse.split.second_pass.marks import Marks, texts_of
from agendaparse.split.second_pass.numbering import number_of
from agendaparse.split.starts import Veto

OPENING_LINES = 2  # of the text under a heading, whose wording is read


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
    def starts_page(self) -> bool:
        """Whether the heading is at the top of a page."""
        return self.marks.lines.starts_page(self.heading.first)

    @property
    def is_whole_report(self) -> bool:
        """Whether the heading has an author and its own recommendation."""
        return Mark.AUTHOR in self.heading.marks and self.below(Mark.RECOMMENDATION)


def may_be_cut(marks: Marks, titles: Titles) -> bool:
    """A cheap test before `objection_to`. Without an agenda, only a list of actions or a whole report is cut off."""
    if titles.end or marks.lines_with(Mark.ACTIONS_HEADING):
        return True
    return bool(marks.lines_with(Mark.AUTHOR) and marks.lines_with(Mark.RECOMMENDATION))


def objection_to(site: Site) -> Veto | None:
    """Why a heading starts no paper; None if it starts one. `may_be_cut` must allow whatever this accepts."""
    if site.heading.kind == "other":
        return None
    if site.heading.kind == "minutes":
        return None if _starts_minutes(site) else Veto.CITED_MEETING
    if not _has_marks_of_report(site):
        return Veto.TOO_FEW_MARKS
    if _is_inside_series(site):
        return Veto.NUMBERING_RESUMES
    if site.paper.kind == "front_sheet" and not _has_become_minutes(site):
        return Veto.ENTRY if _is_under_last_item(site) else None
    if site.paper.kind in ("front_sheet", "minutes"):
        return Veto.INSIDE_MINUTES if _is_minuted(site) else None
    return None if _is_next_report(site) else Veto.SECTION


def _starts_minutes(site: Site) -> bool:
    """The heading "Minutes" in a pack. Only the first set may do without a list of those present."""
    if not site.titles.end or site.paper.kind == "minutes":
        return False
    if Mark.PRESENT in site.heading.marks:
        return True
    if site.marks.has(Mark.DECISION, 0, site.heading.first) or _is_inside_series(site):
        return False
    if site.paper.kind == "front_sheet":
        return not _minutes_same_meeting(site)
    title = without_prefix(site.marks.items[site.heading.end - 1].text).lower()
    return site.above(Mark.RECOMMENDATION) and title.removeprefix("draft ").startswith("minutes")


def _minutes_same_meeting(site: Site) -> bool:
    """Notes with only the parts "Present", "Agenda" and "Minutes", whose first minute is an item of that agenda."""
    marks = site.marks
    text_start = site.heading.end
    if not site.above(Mark.PRESENT) or site.own_end < len(marks.items) or text_start == site.own_end:
        return False
    is_attendance = marks.items[marks.find(Mark.PRESENT, 0)].text.lower().startswith("present")
    has_own_date = Feature.DATE in marks.lines.features(text_start - 1)
    return is_attendance and not has_own_date and site.titles.repeated_by(text_start) is not None


def _has_become_minutes(site: Site) -> bool:
    """Notes that list those present and the agenda, and go on to decide its items."""
    return site.above(Mark.PRESENT) and site.marks.has(Mark.DECISION, site.titles.end, site.own_end)


def _has_marks_of_report(site: Site) -> bool:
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
    """A sub-item or a note at the end of the agenda: "Audit report", then "Members are asked to note it"."""
    heading = site.heading
    if site.marks.has(Mark.RECOMMENDATION, 0, site.titles.end):  # this agenda prints them under each item
        return not (heading.entry and site.is_whole_report)
    if Mark.WRITER in heading.marks and not site.above(Mark.WRITER):
        return False
    if heading.entry:
        return not (heading.is_named or site.below(Mark.RECOMMENDATION))
    if not (heading.is_named and site.below(Mark.RECOMMENDATION)):
        return True
    if heading.is_explicit or Mark.SUBJECT in heading.marks:
        return False
    is_numbered = Feature.NUMBER in site.marks.lines.features(heading.first)
    return is_numbered or not _says_recommendation(site)


def _says_recommendation(site: Site) -> bool:
    """The first recommendation under a heading uses that word. Agendas and minutes say "Members are asked to" too."""
    line = site.marks.find(Mark.RECOMMENDATION, site.heading.first)
    return line < site.own_end and "recommend" in site.marks.items[line].text.lower()


def _is_minuted(site: Site) -> bool:
    """The minutes have not closed, and go on to decide or to close, or the heading may be that of a minute."""
    heading = site.heading
    if site.above(Mark.CLOSE):
        return False
    if site.marks.has(Mark.CLOSE, heading.first, site.end) or _is_decided(site):
        return True
    if heading.is_explicit:
        return False
    if not site.titles.end:
        return not (heading.is_named and site.starts_page and _says_recommendation(site))
    return _may_head_minute(site)


def _may_head_minute(site: Site) -> bool:
    """In a pack, a heading such as "Police report" or "Item 2" is a minute's unless its text is that of a report."""
    heading = site.heading
    recommends = _says_recommendation(site)
    if heading.entry and site.is_whole_report and recommends:
        return False
    if _reads_as_minute(site):
        return True
    is_report_of = "report" in _author_labels(site.marks, heading)
    if site.above(Mark.AUTHOR) and Mark.AUTHOR in heading.marks:  # these minutes name an officer under each heading
        return not ((heading.is_named and recommends) or (heading.entry and is_report_of))
    return not (heading.entry or Mark.SUBJECT in heading.marks or recommends or (is_report_of and site.is_whole_report))


def _reads_as_minute(site: Site) -> bool:
    """The text under a heading begins like "The Committee considered the plan"."""
    end = min(site.heading.end + OPENING_LINES, site.own_end)
    return any(is_worded_as_minute(item.text) for item in site.marks.items[site.heading.end : end])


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
    if heading.entry and Mark.AUTHOR in heading.marks:
        return not _is_subheading(site)
    if paper.kind != "report":
        return bool(site.titles.end) and heading.is_named and bool(site.is_whole_report or heading.entry)
    if _text(site.marks, heading) <= _text(site.marks, paper):
        return False
    return _is_headed_alike(site) or _recommends_again(site)


def _is_subheading(site: Site) -> bool:
    """A bare title in mid-page, between a report's "Title:" and its recommendation, and not on its template."""
    if Mark.SUBJECT not in site.paper.marks or site.heading.is_named or site.starts_page:
        return False
    if site.titles.repeated_by(site.heading.first) is None:  # it has a letterhead
        return False
    return site.below(Mark.RECOMMENDATION) and not (site.above(Mark.RECOMMENDATION) or _has_same_author_label(site))


def _is_headed_alike(site: Site) -> bool:
    """The heading "Report: Fares" after "Report: Fees". "Police report" may be a section of "Clerk's report"."""
    shared = site.heading.marks & site.paper.marks
    if Mark.REPORT_HEADING in shared or Mark.ITEM_HEADING in shared:
        return True
    return Mark.REPORT_TOPIC in shared and (site.heading.entry is not None or _has_same_author_label(site))


def _recommends_again(site: Site) -> bool:
    """The open report has made its recommendation, and another follows under a title block of its own."""
    heading = site.heading
    if not site.marks.has(Mark.RECOMMENDATION, heading.first, heading.end + PAGE_LINES):
        return False
    if not (site.above(Mark.RECOMMENDATION) and site.below(Mark.RECOMMENDATION)):
        return False
    if heading.entry:
        return heading.is_named or Mark.AUTHOR not in site.paper.marks or site.below(Mark.AUTHOR)
    return (site.is_whole_report and heading.is_named and heading.is_explicit) or _has_same_author_label(site)


def _has_same_author_label(site: Site) -> bool:
    """Both title blocks say "Author:". An audit's findings have an "Owner:" each, and letters a "From:"."""
    return not _author_labels(site.marks, site.heading).isdisjoint(_author_labels(site.marks, site.paper))


def _text(marks: Marks, heading: Heading) -> set[str]:
    return {text for item in marks.items[heading.first : heading.end] for text in texts_of(item)}


def _author_labels(marks: Marks, heading: Heading) -> set[str]:
    """The first word of each line that names an author."""
    return {text.split()[0].lower() for text in _text(marks, heading) if Mark.AUTHOR in marks_in(text)}
