"""Weigh the kinds that a paper may be, by the classifier's probabilities and the structure that it has as each.

The structure is found at most once for each kind, and only for papers whose kind is open.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import cached_property
from itertools import islice
from typing import TYPE_CHECKING

from agendaparse.document import RoleName, Table
from agendaparse.document.texts import opening_texts
from agendaparse.extractors.common.context import Context
from agendaparse.extractors.meeting.label import FrontSheet, label_front_sheet
from agendaparse.extractors.rag_tables.label import find_matrices_and_charts, has_rag_table
from agendaparse.extractors.work_plans.find import find_plans
from agendaparse.extractors.work_plans.header import is_action_plan
from agendaparse.grammar.dates import find_dates
from agendaparse.grammar.meetings.bodies import is_committee
from agendaparse.grammar.meetings.paper_words import has_cue
from agendaparse.grammar.paper_lines import Labelled, line_features
from agendaparse.grammar.paper_marks import Mark
from agendaparse.grammar.reports.appendices import names_addendum
from agendaparse.grammar.reports.labels import label_field
from agendaparse.grammar.tables.plan_columns import is_plan_title
from agendaparse.models.section import FRONT_KINDS, SectionKind
from agendaparse.pipeline.classify.meeting_evidence import (
    calls_meeting,
    has_agenda_heading,
    has_only_members,
    is_titled_as_publication,
)
from agendaparse.pipeline.classify.report_evidence import (
    TITLE_BLOCKS,
    has_full_title_block,
    has_mark,
    has_report_structure,
    is_addressed_as_report,
    is_bundle_cover,
    is_headed_as_report,
    is_officer_report,
    is_whole_report,
    may_have_report_structure,
)
from agendaparse.split import Paper
from agendaparse.split.pages.first_pages import (
    has_report_title_block,
    is_appendix,
    is_briefing,
    is_enclosed_letter,
    is_report_title,
    is_slide_deck,
    is_standing_notice,
    looks_like_minutes,
)
from agendaparse.split.pages.minutes_pages import claims_to_be_minutes, states_adoption
from agendaparse.split.pages.other_papers import (
    has_opening_heading,
    has_other_title,
    is_application_form,
    is_drawing,
    is_email,
    is_letter,
    opens_with_objection,
)
from agendaparse.utils.readings import Choice, Reading, choose

if TYPE_CHECKING:
    from agendaparse.extractors.minutes.outline import Outline
    from agendaparse.extractors.reports.structure import ReportStructure

BASE_SUPPORT = 0.4  # the support of a kind that has no structure to find, such as `other`
CLOSE_SCORE_RATIO = 0.5  # of the runner-up to the winner, from which a paper's kind is reported as uncertain
MAX_CAPTION_WORDS = 40  # of the heading, the key and the notes of a table
MIN_ESSAY_CHARS = 1000  # in one cell; a commentary in a table of data is shorter
MAX_MEMBERSHIP_CHARS = 2000  # of a paper that may be only a heading and a list of members
MIN_LIST_LENGTH = 2  # people or items
MAIN_LIST_POINTS = 2  # for such a list, where a detail such as the date has one
_MARKS_OF_OTHER_PAPERS = (Mark.AUTHOR, Mark.RECOMMENDATION, Mark.DECISION, Mark.PRESENT, Mark.SENT, Mark.CLOSE)
ENCLOSURE_KINDS = frozenset({"report", "appendix", "other"})  # a briefing or a strategy is rightly any of these

# What proposes a kind
BY_CLASSIFIER = "classifier"
BY_STRUCTURE = "structure"
BY_DEFAULT = "default"


class KindEvidence:
    """The structure that one paper has as each kind, computed on demand. A failure counts as no structure."""

    def __init__(self, paper: Paper, ctx: Context, report: ReportStructure | None = None) -> None:
        """Take a paper, which is left unchanged, and its structure as a report if that is known."""
        self.paper = paper
        self._known_report = report
        self._ctx = ctx.fresh()  # a failure is reported when the paper is labelled as its final kind

    @property
    def likeliest_kind(self) -> SectionKind:
        """The kind with the highest product of the classifier's probability and its support."""
        return self.choice.best.value

    @property
    def close_runner_up(self) -> SectionKind | None:
        """Another kind whose structure the paper has too, and which scores nearly as high."""
        best = self.choice.best
        other = self.choice.runner_up
        if other is None or other.score < CLOSE_SCORE_RATIO * best.score or self._support(other.value) < BASE_SUPPORT:
            return None
        kinds = {best.value, other.value}
        if "work_plan" in kinds and kinds & ENCLOSURE_KINDS and not self.has_plan:
            return None  # as a work plan, it would give no record
        is_expected = best.name == BY_STRUCTURE or other.name == BY_DEFAULT  # that reading is always close
        return None if is_expected else other.value

    @cached_property
    def choice(self) -> Choice[SectionKind]:
        """The kinds that the paper may be, each scored by its probability times its support."""
        paper = self.paper
        probabilities = paper.kind_probabilities if is_uncertain(paper) else {paper.kind: 1.0}
        challengers = list(self._challengers(probabilities[paper.kind]))
        if len(probabilities) == 1 and not challengers:
            return choose([Reading(BY_CLASSIFIER, paper.kind, 1.0)])
        return choose([*challengers, *(self._predicted(kind, share) for kind, share in probabilities.items())])

    def _predicted(self, kind: SectionKind, probability: float) -> Reading[SectionKind]:
        """A kind that the classifier proposes. Recommendations give a report at least the support of `other`."""
        support = self._support(kind)
        if kind == "report" and self._report and self._report.recommendations:
            support = max(support, BASE_SUPPORT)
        return Reading(BY_CLASSIFIER, kind, probability * support)

    def _challengers(self, probability: float) -> Iterator[Reading[SectionKind]]:
        """The kinds that the classifier may have missed. They win a tie."""
        paper = self.paper
        titled_as_plan = is_plan_title(paper.title or "")
        if paper.kind in ("minutes", "work_plan") and self._is_whole_report:
            yield Reading(BY_STRUCTURE, "report", 1.0)
        elif paper.kind == "work_plan" and not titled_as_plan and self._is_report_and_no_plan:
            yield Reading(BY_STRUCTURE, "report", self._support("report"))  # a decision record has a plan's labels
        elif self._only_lists_members:
            yield Reading(BY_STRUCTURE, "front_sheet", 1.0)
        elif (paper.may_be_other and self._is_evident_report) or self._only_resembles_minutes:
            yield Reading(BY_STRUCTURE, "report", 1.0)
        elif _may_be_report(paper) and (self.is_report or is_briefing(paper.pages)):
            yield Reading(BY_STRUCTURE, "report", max(self._support("report"), BASE_SUPPORT))
        elif paper.kind == "work_plan" and self._is_action_plan:
            yield Reading(BY_STRUCTURE, "other", probability * BASE_SUPPORT)
        elif paper.kind == "minutes" and _may_be_log(paper):
            yield Reading(BY_DEFAULT, "other", probability * BASE_SUPPORT)

    @property
    def _is_whole_report(self) -> bool:
        """Whether the paper has a report's title block and recommendations. Most minutes need not be labelled."""
        first = self.paper.pages[0]
        return has_report_title_block(first) and not looks_like_minutes(first) and is_whole_report(self._report)

    @property
    def _is_report_and_no_plan(self) -> bool:
        """Whether the paper has the parts of a report, and any table with dates is a small part of its text."""
        if self.has_plan and (self._is_titled_plan or _is_mostly_tables(self.paper)):
            return False
        return self.is_report

    @property
    def _only_lists_members(self) -> bool:
        """Whether the first paper is a short front sheet: a committee, its date and its members."""
        paper = self.paper
        if paper.place != (1, 0) or sum(len(item.text) for item in paper.items) > MAX_MEMBERSHIP_CHARS:
            return False
        if paper.kind in FRONT_KINDS and not is_uncertain(paper):
            return False
        marks = _MARKS_OF_OTHER_PAPERS if has_agenda_heading(paper) else Mark  # "Minutes" may be an item
        if has_mark(paper, *marks):
            return False
        is_read_as_list = paper.kind == "other" and not _is_mostly_tables(paper)  # without a date, it stays one
        meeting = self._front_sheet.announcement
        if meeting is None or (is_read_as_list and not meeting.date):
            return False
        return has_only_members(paper, self._front_sheet) and not _records_meeting(self.minutes)

    @property
    def _is_action_plan(self) -> bool:
        """Whether its dated rows are rated actions, and not business for meetings under the title of a plan."""
        tables = (item for item in self.paper.items if isinstance(item, Table))
        return all(map(is_action_plan, tables)) and not self._is_titled_plan and self._has_rag_table

    @property
    def _is_evident_report(self) -> bool:
        """Whether the paper has the structure or the running head of a report, and is not something else."""
        paper = self.paper
        if _is_routine(paper) or is_appendix(paper.pages, paper.title) or is_enclosed_letter(paper.pages[0]):
            return False
        if is_addressed_as_report(paper) or _is_lone_briefing(paper) or _is_lone_addendum(paper):
            return True
        if "report" in paper.kind_probabilities:
            has_evidence = has_report_structure(self._report) or is_headed_as_report(paper, self._report)
        else:
            has_evidence = may_have_report_structure(paper) and has_report_structure(self._report)
        return has_evidence and not is_bundle_cover(paper, self._report)

    @property
    def _only_resembles_minutes(self) -> bool:
        """Whether a paper with a report's title block was narrowly taken for minutes, because it recounts meetings."""
        paper = self.paper
        if paper.kind != "minutes" or "report" not in paper.kind_probabilities:
            return False
        if claims_to_be_minutes(paper.pages, paper.title) or (self.minutes and self.minutes.attendance.entries):
            return False
        return has_full_title_block(self._report)

    @property
    def only_resembles_report(self) -> bool:
        """Whether the paper is correspondence, a drawing, a form, a job description, questions or a bare RAG table."""
        first = self.paper.pages[0]
        if self._is_bare_rag_table:
            return True
        if is_email(first):
            return not (has_opening_heading(first) and is_officer_report(self._report))  # a memo may have "Sent:" too
        if opens_with_objection(first):
            return not is_officer_report(self._report)
        if is_letter(first) or is_drawing(self.paper.pages) or is_application_form(first):
            return not (self._has_title_and_recommendations or self._is_addressed_to_committee)
        return has_other_title(first) and not has_report_structure(self._report)

    @property
    def _has_title_and_recommendations(self) -> bool:
        report = self._report
        return is_officer_report(report) or bool(report and report.recommendations and report.title_block.title)

    @property
    def _is_addressed_to_committee(self) -> bool:
        return self._report is not None and is_committee(self._report.title_block.committee or "")

    @property
    def needs_minutes_structure(self) -> bool:
        """Whether only its structure can show that the paper is minutes."""
        return is_uncertain(self.paper) or not claims_to_be_minutes(self.paper.pages, self.paper.title)

    @property
    def _is_bare_rag_table(self) -> bool:
        """Whether the paper is RAG tables with at most a heading and a key. Their headers look like labels."""
        rest = [item for item in self.paper.items if not isinstance(item, Table)]
        if len(rest) > MAX_CAPTION_WORDS or sum(block.word_count for block in rest) > MAX_CAPTION_WORDS:
            return False
        if has_mark(self.paper, Mark.AUTHOR, Mark.RECOMMENDATION):
            return False
        labels = {feature for block in rest for feature in line_features(block.text)}
        has_title_block = Labelled.COMMITTEE in labels and not labels.isdisjoint((Labelled.TITLE, Labelled.DATE))
        return not has_title_block and self._has_rag_table

    @cached_property
    def _has_rag_table(self) -> bool:
        return bool(self._ctx.guarded(has_rag_table, self.paper))

    def only_resembles_meeting(self, kind: SectionKind) -> bool:
        """Whether what was taken for a front sheet or minutes is a newsletter, a notice, a form or a set of rules."""
        if kind == "front_sheet":
            return not has_agenda_heading(self.paper) and not calls_meeting(self.paper, self._front_sheet)
        if kind == "minutes" and is_titled_as_publication(self.paper, within=TITLE_BLOCKS):
            outline = self.minutes
            return outline is not None and not outline.attendance.entries and not _has_resolution(outline)
        return False

    def is_plausible(self, kind: SectionKind) -> bool:
        """Whether the paper can give a record of a kind. Only one whose first page does not say so is labelled."""
        paper = self.paper
        if kind == "report" and paper.title is None and not has_report_title_block(paper.pages[0]) and self._report:
            block = self._report.title_block
            return bool(self._report.evidence or block.title or block.site or block.committee or block.date)
        if kind == "minutes" and not claims_to_be_minutes(paper.pages, paper.title):
            return self._minutes_support >= BASE_SUPPORT
        return True

    @cached_property
    def has_plan(self) -> bool:
        """Whether the paper lists future business."""
        return bool(self._ctx.guarded(find_plans, replace(self.paper, kind="work_plan")))

    @property
    def is_report(self) -> bool:
        """Whether the paper has enough of the usual parts of a report."""
        return self._support("report") >= BASE_SUPPORT

    @property
    def names_body(self) -> bool:
        """Whether the paper, read as a front sheet, names a council or committee."""
        meeting = self._front_sheet.announcement
        return meeting is not None and bool(meeting.council or meeting.committee)

    @property
    def is_data_tables(self) -> bool:
        """Whether the paper is mostly tables of data, and not RAG tables, plans, matrices, charts or questionnaires."""
        if not _is_mostly_tables(self.paper) or self._is_titled_plan:
            return False
        if self._has_rag_table or not (self._report and self._report.tables):
            return False
        charts = self._ctx.guarded(find_matrices_and_charts, self.paper) or ()
        forms = (item for item in self.paper.items if isinstance(item, Table) and _is_questionnaire(item))
        return _is_mostly_tables(self.paper, excluding=[*charts, *forms])

    @property
    def is_completed_form(self) -> bool:
        """Whether the paper is mostly a grid of labels and answers, which give a report's title and other parts."""
        if not _is_mostly_tables(self.paper) or self._has_rag_table or self._report is None:
            return False
        return self.is_report and "title" in map(label_field, self._report.title_block.header)

    def _support(self, kind: SectionKind) -> float:
        """How much of the structure of a kind the paper has, from 0 to 1."""
        if kind == "minutes":
            return self._minutes_support
        if kind == "report":
            return self._report.evidence if self._report else 0.0
        if kind == "front_sheet":
            return self._front_sheet_support()
        return 1.0 if kind == "work_plan" and self._is_titled_plan else BASE_SUPPORT

    @property
    def _is_titled_plan(self) -> bool:
        """Whether the paper has a plan, and names it in its title, its first line or its first headings."""
        blocks = enumerate(islice(self.paper.blocks, TITLE_BLOCKS))
        headings = (block.text for index, block in blocks if index == 0 or block.kind == "heading")
        return any(map(is_plan_title, (self.paper.title or "", *headings))) and self.has_plan

    @property
    def new_report(self) -> ReportStructure | None:
        """Its structure as a report, if that had to be found for its evidence."""
        return None if self._known_report else vars(self).get("_report")

    @cached_property
    def _report(self) -> ReportStructure | None:
        from agendaparse.extractors.reports.label import label_report  # slow to import

        return self._known_report or self._ctx.guarded(label_report, self.paper.items)

    @cached_property
    def _front_sheet(self) -> FrontSheet:
        copy = replace(self.paper, kind="front_sheet")
        return self._ctx.guarded(label_front_sheet, [copy], self._ctx.properties) or FrontSheet()

    @cached_property
    def minutes(self) -> Outline | None:
        """Its structure as minutes."""
        from agendaparse.extractors.minutes.label import label_minutes  # slow to import

        return self._ctx.guarded(label_minutes, self.paper.items, self.paper.pages, self._ctx.properties)

    @cached_property
    def _minutes_support(self) -> float:
        outline = self.minutes
        if outline is None:
            return 0.0
        dated = any(find_dates(block.text) for block in outline.preamble if not states_adoption(block.text))
        present = sum(entry.status in ("present", "virtual") for entry in outline.attendance.entries)
        decided = _has_resolution(outline)
        return _share_found(present >= MIN_LIST_LENGTH, (dated, decided, len(outline.items) >= MIN_LIST_LENGTH))

    def _front_sheet_support(self) -> float:
        meeting = self._front_sheet.announcement
        details = (meeting.date, meeting.time, meeting.venue) if meeting else (None, None, None)
        items = sum(entry.has_role(RoleName.ITEM, RoleName.SUB_ITEM) for entry in self._front_sheet.agenda.entries)
        return _share_found(items > MIN_LIST_LENGTH, details)


def _records_meeting(outline: Outline | None) -> bool:
    """Whether a paper says who sent apologies or what was decided, which a front sheet cannot yet know."""
    if outline is None:
        return False
    has_apologies = any(entry.status in ("apologies", "absent") for entry in outline.attendance.entries)
    return has_apologies or any(item.decisions for item in outline.items)


def _has_resolution(outline: Outline) -> bool:
    return any(decision.basis == "cue" for item in outline.items for decision in item.decisions)


def _share_found(has_main_list: bool, details: Sequence[object]) -> float:
    """The weighted share of a kind's structure that a paper has: its list of people or items, and some details."""
    points = len([detail for detail in details if detail])
    if has_main_list:
        points += MAIN_LIST_POINTS
    return points / (MAIN_LIST_POINTS + len(details))


def is_uncertain(paper: Paper) -> bool:
    """Whether the classifier gave a paper a close second kind, and no rule has settled it."""
    return len(paper.kind_probabilities) > 1 and paper.kind in paper.kind_probabilities and paper.parent is None


def _is_mostly_tables(paper: Paper, excluding: Sequence[Table] = ()) -> bool:
    in_tables = sum(len(item.text) for item in paper.items if isinstance(item, Table) and item not in excluding)
    return 2 * in_tables >= sum(len(item.text) for item in paper.items)


def _is_questionnaire(table: Table) -> bool:
    """Whether a table asks several questions, and most of its text is in answers as long as several paragraphs."""
    questions = sum("?" in row[0].text for row in table.rows if row)
    essays = sum(len(cell.text) for cell in table.cells if len(cell.text) >= MIN_ESSAY_CHARS)
    return questions > 1 and 2 * essays > len(table.text)


def _may_be_log(paper: Paper) -> bool:
    """Whether a paper inside a pack may only be worded like minutes, as a table of actions is."""
    return paper.place > (1, 0) and _is_mostly_tables(paper) and not claims_to_be_minutes(paper.pages, paper.title)


def _may_be_report(paper: Paper) -> bool:
    """Whether a paper that the classifier took for an enclosure may be a report without labels, as inside a pack."""
    return paper.kind == "other" and paper.place != (1, 0) and not is_uncertain(paper) and not _is_routine(paper)


def _is_lone_briefing(paper: Paper) -> bool:
    """Whether a file starts with a heading such as "Briefing: Public Toilets", and is addressed to a meeting."""
    heading = next(iter(opening_texts(paper.pages[0])), "")
    return paper.place == (1, 0) and heading.casefold().startswith("briefing") and is_briefing(paper.pages)


def _is_lone_addendum(paper: Paper) -> bool:
    """Whether a file starts with a heading such as "Addendum to the Fees Report"."""
    heading = next(iter(opening_texts(paper.pages[0])), "")
    return paper.place == (1, 0) and names_addendum(heading) and is_report_title(heading)


def _is_routine(paper: Paper) -> bool:
    """Whether a paper is a standing notice, slides or a motion, any of which may ask the meeting for something."""
    if is_standing_notice(paper.pages, paper.title) or is_slide_deck(paper.pages):
        return True
    return any(has_cue(text, "motion form") for text in opening_texts(paper.pages[0]))
