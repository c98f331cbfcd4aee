"""Find the title blocks of short papers by their marks. `cuts` decides which of them start a paper."""

from dataclasses import dataclass, field, replace

from agendaparse.document import Block, Table
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.paper_lines import END_FEATURES, Feature, Labelled, labels_in, line_features
from agendaparse.grammar.paper_marks import Mark
from agendaparse.grammar.reports.headings import heading_kind
from agendaparse.grammar.reports.labels import starts_with_report_of
from agendaparse.models.section import SectionKind
from agendaparse.split.candidates import PAGE_LINES, TITLE_LINES
from agendaparse.split.second_pass.agenda_titles import AgendaTitle, Titles
from agendaparse.split.second_pass.marks import Marks
from agendaparse.split.second_pass.numbering import number_of

MAX_BLOCK_LINES = 12
MAX_HEADING_WORDS = 40  # "Minutes of ..." may go on to the date, the time and the venue
ATTENDANCE_LINES = 8  # from the heading of minutes, within which they list those present

NAMES_REPORT = frozenset({Mark.REPORT_HEADING, Mark.REPORT_TOPIC, Mark.ITEM_HEADING, Mark.SUBJECT})
_TEXT_MARKS = frozenset({Mark.RECOMMENDATION, Mark.DECISION, Mark.PRESENT, Mark.CLOSE})
_TEXT = frozenset({Feature.PROSE, Feature.TABLE, Feature.CLOSING, Feature.FIRST_SECTION, Feature.END_MATTER})


@dataclass
class Heading:
    """The title block of a possible paper.

    Attributes:
        kind: The kind of paper that it would start.
        first: Its first line.
        end: The line after it.
        marks: The marks of its lines.
        entry: The agenda item whose title it repeats, or None.
    """

    kind: SectionKind
    first: int
    end: int
    marks: set[Mark] = field(default_factory=set)
    entry: AgendaTitle | None = None

    @property
    def is_named(self) -> bool:
        """Whether it may name a report: "Report: Fees", "Police report", "Item 3", "Subject: Fees"."""
        return not self.marks.isdisjoint(NAMES_REPORT)

    @property
    def is_explicit(self) -> bool:
        """Whether it has a line that a mere subheading would not have: "Report: Fees", "Author: Ann Ash"."""
        return Mark.REPORT_HEADING in self.marks or Mark.WRITER in self.marks

    def add_line(self, at: int, marks: set[Mark], entry: AgendaTitle | None) -> None:
        """Extend it to a line, if that has a mark or repeats an agenda title."""
        if marks or entry:
            self.end = at + 1
            self.marks |= marks
            self.entry = self.entry or entry


def find_headings(marks: Marks, titles: Titles) -> list[Heading]:
    """The title blocks after the agenda, in order. They do not overlap."""
    headings: list[Heading] = []
    floor = titles.end
    for at in range(floor, len(marks.items)):
        if at < floor or not (marks.of[at] or titles.end):
            continue
        heading = _of_minutes(marks, at, floor) or _of_untitled_minutes(marks, titles, at, floor)
        if heading := heading or _of_actions(marks, titles, at) or _of_report(marks, titles, at, floor):
            headings.append(heading)
            floor = heading.end
    return headings


def is_title_line(marks: Marks, at: int) -> bool:
    """Whether a line may be in a title block: it is no sentence, bullet, table of data or heading of a section."""
    item = marks.items[at]
    if marks.of[at] & {Mark.AUTHOR, Mark.SUBJECT}:
        return True
    if marks.of[at] & _TEXT_MARKS or (isinstance(item, Block) and item.bullet):
        return False
    if item.text.endswith(".") or len(item.text.split()) > MAX_HEADING_WORDS:
        return bool(labels_in(marks.lines.features(at))) and marks.lines.features(at).isdisjoint(_TEXT)
    return marks.lines.features(at).isdisjoint(_TEXT)


def _of_minutes(marks: Marks, at: int, floor: int) -> Heading | None:
    """A heading such as "Minutes", above a list of those present or a first decision."""
    item = marks.items[at]
    if Mark.MINUTES_HEADING not in marks.of[at] or isinstance(item, Table) or item.word_count > MAX_HEADING_WORDS:
        return None
    present = marks.find(Mark.PRESENT, at)
    # After a decision, those present are of the next meeting, and the heading is that of a minute.
    if marks.has(Mark.PRESENT, at, at + ATTENDANCE_LINES) and not marks.has(Mark.DECISION, at + 1, present):
        if item.text.endswith(".") and marks.has(Mark.MINUTES_HEADING, at + 1, present):
            return None  # the last sentence of the paper before
        return Heading("minutes", _letterhead(marks, at, floor), present + 1, {Mark.PRESENT})
    if marks.has(Mark.DECISION, at, at + MAX_BLOCK_LINES) and is_title_line(marks, at):
        return Heading("minutes", _letterhead(marks, at, floor), at + 1)
    if _is_above_members(marks, at):
        return Heading("minutes", _letterhead(marks, at, floor), at + 1, {Mark.PRESENT})
    return None


def _is_above_members(marks: Marks, at: int) -> bool:
    """Whether a dated heading has "Ann Ash (Chair)" below it without "Present:", and decisions further down."""
    if Feature.DATE not in marks.lines.features(at):
        return False
    end = min(at + TITLE_LINES, marks.find(Mark.MINUTES_HEADING, at + 1))
    names_chair = any(Feature.CHAIR in line_features(item.text) for item in marks.items[at + 1 : end])
    return names_chair and marks.has(Mark.DECISION, at, min(at + PAGE_LINES, marks.find(Mark.PRESENT, at)))


def _of_untitled_minutes(marks: Marks, titles: Titles, at: int, floor: int) -> Heading | None:
    """The first "Present:" after an agenda, with decisions below it. The title may be a date, or a running head."""
    if Mark.PRESENT not in marks.of[at] or not titles.end or marks.has(Mark.PRESENT, titles.end, at):
        return None
    if not marks.has(Mark.DECISION, at, at + PAGE_LINES):
        return None
    for top in range(at, max(floor - 1, at - TITLE_LINES), -1):
        if marks.lines.starts_page(top) or _dates_meeting(marks, top):
            return Heading("minutes", _letterhead(marks, top, floor), at + 1)
    return None


def _dates_meeting(marks: Marks, at: int) -> bool:
    """Whether a line is a dated title, or a sentence such as "At a meeting of the Panel held on 7 May 2031."."""
    text = marks.items[at].text
    return Feature.DATE in marks.lines.features(at) or ("At a meeting" in text and bool(find_dates(text)))


def _of_actions(marks: Marks, titles: Titles, at: int) -> Heading | None:
    """A heading such as "Action sheet", just after the close of a meeting.

    Minutes published alone keep their list, unless it names its meeting as a separate paper does.
    """
    if Mark.ACTIONS_HEADING not in marks.of[at] or not marks.has(Mark.CLOSE, at - TITLE_LINES, at):
        return None
    is_separate = titles.end or find_dates(marks.items[at].text)
    return Heading("other", at, at + 1) if is_separate and is_title_line(marks, at) else None


def _of_report(marks: Marks, titles: Titles, at: int, floor: int) -> Heading | None:
    """The title block around a line that names a report, repeats an agenda title or names an author."""
    is_title = bool(marks.of[at] & NAMES_REPORT or titles.repeated_by(at))
    if not (is_title or Mark.AUTHOR in marks.of[at]) or not is_title_line(marks, at):
        return None
    heading = _read_down(marks, titles, at)
    if heading is None:
        return None
    heading.first = _letterhead(marks, at, floor)
    if Mark.AUTHOR in heading.marks and (top := _page_top(marks, heading.first, floor)) is not None:
        return replace(heading, first=top)
    if heading.entry or Mark.SUBJECT in heading.marks or (is_title and not _is_label(marks, at)):
        return heading
    if heading.first > floor and _may_be_title(marks, heading.first - 1):
        heading.first = _letterhead(marks, heading.first - 1, floor)
        return heading
    return heading if heading.is_named else None


def _read_down(marks: Marks, titles: Titles, first: int) -> Heading | None:
    """Read a title block to its last mark. None if its first line turns out to be the end of the paper before."""
    heading = Heading("report", first, first + 1, set(marks.of[first]), titles.repeated_by(first))
    is_signature = not (heading.is_named or heading.entry)
    for at in range(first + 1, min(first + MAX_BLOCK_LINES, len(marks.items))):
        if Mark.RECOMMENDATION in heading.marks or not is_title_line(marks, at):
            break
        if is_signature and marks.lines.starts_page(at):
            return None
        if not heading.marks and _is_letterhead_after_end(marks, at):
            return None
        found = marks.of[at]
        if Mark.MINUTES_HEADING in found and marks.has(Mark.PRESENT, at, at + ATTENDANCE_LINES):
            return None
        entry = titles.repeated_by(at)
        if _is_title(marks, at, entry):
            if is_signature and not _heads_title(marks, first, at):
                return None
            is_complete = Mark.AUTHOR in heading.marks and not is_signature
            if is_complete or _is_other_title(marks, heading, at, entry):
                break
        elif number_of(marks.items[at]) is not None:
            break
        heading.add_line(at, found, entry)
    return heading


def _is_letterhead_after_end(marks: Marks, at: int) -> bool:
    """Whether a council's name follows a line such as "Contact: Ann Ash", which then ends the paper before."""
    return Feature.ISSUER in marks.lines.features(at) and not marks.lines.features(at - 1).isdisjoint(END_FEATURES)


def _is_title(marks: Marks, at: int, entry: AgendaTitle | None) -> bool:
    """Whether a line repeats an agenda title or names a report, and is neither a field nor the value of one."""
    if entry is None and marks.of[at].isdisjoint(NAMES_REPORT):
        return False
    return Feature.AWAITS_VALUE not in marks.lines.features(at - 1) and not _is_label(marks, at)


def _is_other_title(marks: Marks, heading: Heading, at: int, entry: AgendaTitle | None) -> bool:
    """Whether a title names another item than the lines above it, or is under two lines of no title block."""
    if (
        heading.entry
        and (entry not in (None, heading.entry) or at > heading.first + 1)
        and Mark.ITEM_HEADING not in marks.of[at]
    ):
        return True
    return len([line for line in range(heading.end, at) if not marks.lines.features(line)]) > 1


def _heads_title(marks: Marks, author: int, title: int) -> bool:
    """Whether "Report of the Treasurer" belongs to the title below it, which then has no author of its own."""
    return starts_with_report_of(marks.items[author].text) and not marks.has(Mark.AUTHOR, title, title + 3)


def _is_label(marks: Marks, at: int) -> bool:
    """Whether a line is a field such as "Report to: Cabinet", and not a title or the number of an item."""
    labels = labels_in(marks.lines.features(at)) - {Labelled.TITLE, Labelled.AGENDA_ITEM, Labelled.REFERENCE}
    return bool(labels) or Mark.SUBJECT in marks.of[at]


def _may_be_title(marks: Marks, at: int) -> bool:
    """Whether a line without a mark may be a report's title. "Further information" heads a section."""
    text = marks.items[at].text
    is_contact = not marks.lines.features(at).isdisjoint(END_FEATURES)
    return is_title_line(marks, at) and not is_contact and text[:1].isalnum() and heading_kind(text) in (None, "topic")


def _page_top(marks: Marks, first: int, floor: int) -> int | None:
    """The first line of the page, if there are only a few lines of a title block between it and `first`."""
    for at in range(first - 1, max(floor - 1, first - TITLE_LINES), -1):
        if marks.lines.starts_page(at + 1) or not _may_be_title(marks, at):
            break
        if marks.lines.starts_page(at):
            return at
    return None


def _letterhead(marks: Marks, top: int, floor: int) -> int:
    """The first of the lines above a line that name the council, the meeting or the item, or are labels."""
    for at in range(top - 1, max(floor, top - MAX_BLOCK_LINES) - 1, -1):
        found = marks.lines.features(at)
        is_end = Mark.AUTHOR in marks.of[at] or Feature.NUMBER in found or found & END_FEATURES
        if is_end or not is_title_line(marks, at) or Feature.NUMBER in marks.lines.features(top):
            break
        is_field = _is_label(marks, top) or Mark.AUTHOR in marks.of[top]
        names_meeting = found & {Feature.ISSUER, Feature.FORM} or {Feature.BODY, Feature.DATE} <= found
        is_date = Feature.DATE in found and (is_field or Feature.ISSUER in marks.lines.features(at - 1))
        if not (names_meeting or is_date or (is_field and labels_in(found))):
            break
        top = at
    return top
