"""The papers of an agenda item, whether they are in one pack or in an archive."""

from __future__ import annotations

import datetime as dt
from dataclasses import dataclass

from agendaparse.models.agenda import AgendaItem
from agendaparse.models.common import MarkdownMixin
from agendaparse.models.diagnostic import Diagnostic
from agendaparse.models.lists import EMPTY, Records, RecordTuple, Result
from agendaparse.models.minutes import MinuteItem, Minutes
from agendaparse.models.navigation import file_name
from agendaparse.models.rag import RagTable
from agendaparse.models.report import Report
from agendaparse.models.section import Section
from agendaparse.models.workplan import WorkPlan


@dataclass(frozen=True, slots=True)
class EarlierDecision(Result):
    """A decision on the matter of an agenda item, taken before its meeting.

    Attributes:
        body: The body, member or officer that took it; None if that was not read.
        date: When it was taken.
        text: The decision, verbatim.
        source: Its file and page.
        exempt: Whether its minute or record is exempt.
    """

    body: str | None
    date: dt.date
    text: str
    source: str
    exempt: bool = False


@dataclass(frozen=True, slots=True)
class ClauseVerdict(Result):
    """What a meeting did with a clause of a recommendation, as in the table `recommendation_outcomes`.

    Attributes:
        label: Its letter or number; None if the recommendation has no clauses.
        clause: Its text, verbatim.
        verdict: `adopted`, `amended`, `rejected` or `deferred`; None if the minutes do not show it.
        evidence: The words of the minutes that show the verdict.
        decision_file: The name of the file that has these words.
        decision_page: The PDF page on which their decision, motion or minute starts.
        ayes: The printed number of votes for that decision or motion.
        noes: The printed number of votes against it.
        dropped: The words of an amended clause that the decision lacks.
        added: The words of the decision that an amended clause lacks.
        exempt: Whether a minute or a report of its item is exempt.
        title: The title of its item.
    """

    label: str | None
    clause: str
    verdict: str | None
    evidence: str | None = None
    decision_file: str | None = None
    decision_page: int | None = None
    ayes: int | None = None
    noes: int | None = None
    dropped: tuple[str, ...] = ()
    added: tuple[str, ...] = ()
    exempt: bool = False
    title: str | None = None


@dataclass(frozen=True, slots=True)
class ItemPapers(MarkdownMixin, Result):
    """Everything that a pack or an archive holds for one agenda item and its sub-items.

    `to_markdown` gives the agenda entry followed by the full text of the sections.

    Attributes:
        item: The agenda item.
        sections: Its sections, in printed order.
        reports: Its reports to the meeting, without the papers that are attached to them.
        minutes: The minutes of earlier meetings that it presents.
        rag_tables: The RAG tables in its reports and appendices.
        work_plans: Its work programmes and forward plans.
        attachments: The sections of its appendices, assessments, draft decisions and copies of reports.
        draft_decisions: The attachments that say whether it is a key decision, read as reports.
        earlier: In an archive, the decisions of the latest earlier meeting on the same matter.
        verdicts: In an archive, its recommended clauses, if the minutes show what became of any.
        added_clauses: In an archive, the clauses that an amendment added to those. They have no verdict.
        minuted: In an archive, its minutes at this meeting, with their decisions.
        warnings: The warnings that cite its sections. If its pack has exempt text, their messages quote nothing.
    """

    item: AgendaItem
    sections: Records[Section] = EMPTY
    reports: Records[Report] = EMPTY
    minutes: Records[Minutes] = EMPTY
    rag_tables: Records[RagTable] = EMPTY
    work_plans: Records[WorkPlan] = EMPTY
    attachments: Records[Section] = EMPTY
    draft_decisions: Records[Report] = EMPTY
    earlier: Records[EarlierDecision] = EMPTY
    verdicts: Records[ClauseVerdict] = EMPTY
    added_clauses: Records[ClauseVerdict] = EMPTY
    minuted: Records[MinuteItem] = EMPTY
    warnings: Records[Diagnostic] = EMPTY

    @property
    def appendices(self) -> RecordTuple[Section]:
        """The sections that are appendices."""
        return RecordTuple.of(Section, (section for section in self.sections if section.kind == "appendix"))

    @property
    def pages(self) -> tuple[int, ...]:
        """The PDF pages of the sections, from 1. `item.pages` has the printed range that the agenda gives."""
        file_pages = dict.fromkeys((file_name(section), page) for section in self.sections for page in section.pages)
        return tuple(page for _, page in file_pages)
