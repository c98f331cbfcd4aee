"""Go through the starts of the first pass and the marked headings in order, and apply the rules to each."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from agendaparse.grammar.attendance.membership import read_list_label
from agendaparse.grammar.names.members import is_certain_member
from agendaparse.grammar.paper_lines import MAIN_LABELS, Feature
from agendaparse.grammar.paper_marks import Mark
from agendaparse.grammar.part_marks import find_marks
from agendaparse.models.section import SectionKind
from agendaparse.split.candidates import MAX_LINES
from agendaparse.split.pages.first_pages import is_appendix
from agendaparse.split.scan import Opening, Scan, first_from
from agendaparse.split.second_pass.agenda_titles import Titles
from agendaparse.split.second_pass.cuts import Site, may_be_cut, objection_to
from agendaparse.split.second_pass.headings import NAMES_REPORT, Heading, find_headings
from agendaparse.split.second_pass.joins import is_email, reason_to_join
from agendaparse.split.second_pass.later_agendas import later_notices
from agendaparse.split.second_pass.marks import Marks
from agendaparse.split.starts import Start, Veto
from agendaparse.utils.grouping import group_by

_LETTERHEAD = frozenset({Feature.ISSUER, Feature.DATE, Feature.MINUTES})


def accepted_starts(scan: Scan, starts: Sequence[Start]) -> list[Start]:
    """The starts of `revised` that have no veto. In most single papers, no heading needs to be read for this."""
    accepted = [start for start in starts if not start.veto]
    marks = Marks(scan.lines)
    titles = Titles(marks)
    if not accepted and not may_be_cut(marks, titles):
        return []
    return [start for start in _Revision(scan, accepted, marks, titles).starts() if not start.veto]


def revised(scan: Scan, starts: Sequence[Start]) -> list[Start]:
    """The starts of the first pass, with those that the marks add. One that is rejected has a veto."""
    accepted = [start for start in starts if not start.veto]
    judged = {start.place: start for start in starts if start.veto}
    marks = Marks(scan.lines)
    for start in _Revision(scan, accepted, marks, Titles(marks)).starts():
        if start.veto is not Veto.TOO_FEW_MARKS or start.place not in judged:  # a score explains more
            judged[start.place] = start
    return [judged[place] for place in sorted(judged)]


class _Revision:
    """The starts and the headings of a document, by their lines."""

    def __init__(self, scan: Scan, starts: Sequence[Start], marks: Marks, titles: Titles) -> None:
        self._scan = scan
        self._marks = marks
        self._titles = titles
        self._total = len(scan.lines.items)
        self._starts = {scan.lines.line_at(start.place): start for start in starts}
        self._front_end = first_from(sorted(self._starts), titles.end, self._total)
        self._headings: dict[int, Heading] = {}
        for heading in find_headings(self._marks, self._titles):
            self._add(heading)
        for notice in later_notices(marks, titles):
            self._add_front_sheet(notice)
        self._drop_repeated_entries()
        headings = self._headings.items()
        self._firm = sorted({*self._starts, *(at for at, found in headings if Mark.PRESENT in found.marks)})
        self._ends = sorted({*self._firm, *(at for at, found in headings if _ends_text_above(found))})

    def starts(self) -> Iterator[Start]:
        """Judge each place against the paper that is open there."""
        places = sorted({*self._starts, *self._headings} - {0})
        if not places:
            return
        paper = self._paper_at(0)
        found_entries = {paper.entry, None}
        for at in places:
            start = self._by_marks(paper, at) if at in self._headings else self._starts[at]
            if self._heads_agenda(at):
                start = replace(start, veto=Veto.AGENDA_OF_FRONT_SHEET)
            if not start.veto:
                inner = self._paper_at(at, start.kind)
                veto = reason_to_join(self._marks, paper, inner, first_from(self._firm, at + 1, self._total))
                start = replace(start, veto=veto, kind="appendix" if is_email(self._marks, at) else start.kind)
                if not veto:
                    start = replace(start, is_listed=inner.entry not in found_entries)
                    found_entries.add(inner.entry)
                    paper = inner
            yield start

    def _heads_agenda(self, at: int) -> bool:
        """Whether a line is one such as "Items", inside a page and just above the first item."""
        return at + 1 == self._titles.first and not self._scan.lines.starts_page(at)

    def _add(self, heading: Heading) -> None:
        """Index a heading. If a start is in the same title block, they are one place."""
        at = self._start_in(heading)
        if at is None:
            at = heading.first
        elif self._is_own_title(heading, at) or self._is_membership(at, heading):
            page, index = self._scan.lines.places[heading.first]
            self._starts[heading.first] = replace(self._starts.pop(at), page=page.number, index=index)
            at = heading.first
        self._headings.setdefault(at, replace(heading, first=at))

    def _add_front_sheet(self, notice: range) -> None:
        """Start one paper at the notice of another meeting, or at its cover or letterhead just above."""
        lines = self._scan.lines
        above = range(max(notice.start - MAX_LINES, 0), notice.start)
        first = next((at for at in above if at in self._starts and not lines.has_text(at, notice.start)), notice.start)
        for at in range(first, notice.stop):
            self._starts.pop(at, None)
            self._headings.pop(at, None)
        page, index = lines.places[first]
        is_attached = is_appendix([lines.as_page(first, notice.stop)], None)
        self._starts[first] = Start(
            page.number, "notice", index=index, kind="appendix" if is_attached else "front_sheet"
        )

    def _drop_repeated_entries(self) -> None:
        """An agenda title is only a subheading, if a clearer heading elsewhere has that title."""
        by_entry = group_by(self._headings.values(), lambda heading: heading.entry)
        for headings in by_entry.values():
            clearest = max(map(self._clarity, headings))
            for heading in headings:
                if self._clarity(heading) < clearest:
                    heading.entry = None

    def _clarity(self, heading: Heading) -> int:
        """0 for a bare title, 1 for one that names an officer in mid-page, and 2 for a whole title block."""
        if heading.first in self._starts:
            return 2
        if Mark.AUTHOR not in heading.marks:
            return 0
        return 2 if heading.is_named or self._scan.lines.starts_page(heading.first) else 1

    def _start_in(self, heading: Heading) -> int | None:
        """The start that is inside a heading's title block, or above it with no text between."""
        for at in range(heading.first, min(heading.end + 1, self._total)):
            if at in self._starts and (at < heading.end or heading.kind == "report"):
                return at
        for at in range(heading.first, max(heading.first - MAX_LINES, self._titles.end - 1), -1):
            if at < heading.first and self._is_text(at):
                break
            if at == 0 or at in self._starts:
                return at
        return None

    def _is_text(self, at: int) -> bool:
        """Whether a line is a paper's text. "Decision required" just under "Officer report" is in its title block."""
        is_bare_label = self._marks.items[at].text.lower().endswith((" required", " requested", " sought"))
        if is_bare_label and at > 0 and self._marks.of[at - 1] & {Mark.REPORT_HEADING, Mark.REPORT_TOPIC}:
            return False
        if self._marks.of[at] & {Mark.RECOMMENDATION, Mark.DECISION, Mark.PRESENT, Mark.CLOSE}:
            return True
        return not self._scan.lines.features(at).isdisjoint({Feature.PROSE, Feature.TABLE, Feature.NUMBER})

    def _is_own_title(self, heading: Heading, start: int) -> bool:
        """Whether the lines of a heading above a start are its title, which the first pass left in the paper before."""
        if self._scan.lines.starts_page(start) or not self._titles.end:
            return False
        above = range(heading.first, start)
        names_paper = NAMES_REPORT | {Mark.MINUTES_HEADING}
        return any(self._marks.of[at] & names_paper or self._titles.repeated_by(at) for at in above)

    def _is_membership(self, start: int, heading: Heading) -> bool:
        """Whether the lines from a start to a heading list the members, at the end of the front sheet."""
        lines = self._scan.lines
        if not self._titles.end or start > heading.first or start != self._front_end or lines.starts_page(start):
            return False
        label = read_list_label(lines.items[start].text)
        if label and label.is_heading:  # "Members of the Committee" names a body, as a letterhead does
            return True
        if all(is_certain_member(item.text) for item in lines.items[start - 1 : start + 1]):  # it cuts the list
            return True
        above = range(start, heading.first)
        if any(lines.features(at) & _LETTERHEAD for at in above):
            return False
        return any(find_marks("membership", (lines.items[at].text for at in above)))

    def _by_marks(self, paper: Heading, at: int) -> Start:
        """The start at a heading. One that the first pass found only gains a kind."""
        heading = self._headings[at]
        own_end = first_from(self._ends, at + 1, self._total)
        site = Site(self._marks, self._titles, paper, heading, own_end, first_from(self._firm, at + 1, self._total))
        veto = objection_to(site)
        if at in self._starts:
            is_clear = not veto and (heading.kind != "report" or site.below(Mark.RECOMMENDATION))
            return replace(self._starts[at], kind=heading.kind if is_clear else None)
        page, index = self._scan.lines.places[at]
        return Start(page.number, "marks", index=index, veto=veto, kind=heading.kind)

    def _paper_at(self, at: int, kind: SectionKind | None = None) -> Heading:
        """The title block of the paper that starts at a line, with its likely kind."""
        heading = self._headings.get(at) or Heading("other", at, at + 1)
        return replace(heading, kind=kind or self._likely_kind(heading))

    def _likely_kind(self, heading: Heading) -> SectionKind:
        opening = Opening(self._scan, heading.first)
        if heading.first == 0 and (self._titles.end or (heading.kind == "other" and self._scan.starts_with_agenda)):
            return "front_sheet"
        if heading.kind == "minutes" or Feature.ATTENDANCE in opening.features:
            return "minutes"
        if is_appendix([opening.top], None) or is_email(self._marks, heading.first):
            return "appendix"
        if heading.kind == "report" or len(opening.features & MAIN_LABELS) > 1:
            return "report"
        return "minutes" if opening.is_minutes else "other"


def _ends_text_above(heading: Heading) -> bool:
    """Whether a recommendation below a heading is its own. "Progress report" or an agenda title may be a subheading."""
    return (
        Mark.AUTHOR in heading.marks or Mark.ITEM_HEADING in heading.marks or bool(heading.entry and heading.is_named)
    )
