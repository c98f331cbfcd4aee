"""Parse with a language model as the second reader. Only a parse that names a model or stored answers imports this.

The rules read the document first. The model is then asked where the papers start, if nothing marks that, and what each
paper holds. After each answer the rules run again under its decisions, so that they fill in the rest for the right
papers. The checks come last, and see the merged records.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field

from agendaparse.checks.completeness import check_completeness
from agendaparse.checks.minutes import check_minutes
from agendaparse.checks.quality import reassessed, warnings_in
from agendaparse.document import DocumentLayout
from agendaparse.model_reader import confidential
from agendaparse.model_reader.answer import PaperAnswer, StartsAnswer
from agendaparse.model_reader.asking import Unanswered
from agendaparse.model_reader.ground import Cite, Grounder, Reading, ground_paper, ground_starts
from agendaparse.model_reader.merge import FRONT_KINDS, is_other_kind, merge_paper, merge_starts, rejection_of
from agendaparse.model_reader.merge.disagreements import on_field
from agendaparse.model_reader.papers import by_paper, front_index, joined
from agendaparse.model_reader.reader import ModelReader
from agendaparse.model_reader.requests import WINDOW_PAGES, Window, paper_windows, starts_windows
from agendaparse.model_reader.store import StoredAnswer
from agendaparse.model_reader.text import Entry, entries_of
from agendaparse.models import AgendaPack, Diagnostic, ModelUse, PartName, Section, SectionKind
from agendaparse.pipeline.guide import Guide
from agendaparse.pipeline.stages import Stages, context_of, run_stages
from agendaparse.split import Paper

_KINDS_OF_PART: dict[PartName, tuple[SectionKind, ...]] = {"minutes": ("minutes",), "reports": ("report",)}
# The rules' warnings on their own reading of a part, which no longer apply when the model's is taken.
_SUPERSEDED = {
    "start": ("section-uncertain",),
    "kind": ("section-uncertain",),
    "agenda": ("items-unreadable", "outline-uncertain", "agenda-number-gap", "section-uncertain"),
    "items": ("items-unreadable", "outline-uncertain", "motion-outcome-conflict", "section-uncertain"),
    "attendance": ("attendance-unaccounted", "attendance-uncertain"),
    "heading": ("title-block-uncertain",),
}


def run_with_model(layout: DocumentLayout, reader: ModelReader, parts: Collection[PartName] | None) -> Stages:
    """Parse a whole document with both readers. `parts` only limits the papers that the model is asked about."""
    rules = run_stages(layout)
    run = _Run(reader, context_of(rules.layout).cite_each, _withheld_pages(rules))
    papers = run.ask_for_starts(rules)
    stages = rules if papers is None else run_stages(layout, guide=Guide(papers))
    if not any(one.code == "model-unanswered" for one in run.diagnostics):  # else the papers may still change
        run.ask_about_papers(stages, parts)
    if kinds := run.other_kinds(stages):
        papers = {paper.first_page: paper.kind for paper in stages.labelled.papers} | kinds
    if run.uses:
        first_pages = [paper.first_page for paper in stages.labelled.papers]
        stages = run_stages(layout, guide=Guide(papers, lambda pack: run.merge(pack, first_pages)))
    kept = [one for one in stages.pack.diagnostics if not _is_superseded(one, stages.pack.sections)]
    pack = stages.pack.model_copy(update={"diagnostics": (*kept, *run.diagnostics)})
    return stages._replace(pack=reassessed(pack))


@dataclass(slots=True)
class _Run:
    """The model's work on one document. Papers are identified by their first PDF page."""

    reader: ModelReader
    cite: Cite
    withheld: Collection[int]
    readings: dict[int, tuple[Reading, Sequence[Entry]]] = field(default_factory=dict)
    uses: dict[int, ModelUse] = field(default_factory=dict)
    diagnostics: list[Diagnostic] = field(default_factory=list)

    def ask_for_starts(self, rules: Stages) -> dict[int, SectionKind] | None:
        """The first page and kind of each paper; None if the rules' split stays."""
        if not _needs_starts(rules):
            return None
        windows = starts_windows(rules.pack.source.sha256, rules.layout.pages, self._not_sent())
        wanted = [one for one in windows if one.request.text.strip() and self._is_selected(rules.pack)]
        outcomes = self.reader.answers([one.request for one in windows], [one.request for one in wanted])
        windows = [one for one in windows if one in wanted or one.request.key in outcomes]
        answers = self._usable(windows, outcomes, rules.pack.sections[0]) if windows else None
        if answers is None:
            return None
        starts = ground_starts([(StartsAnswer.model_validate(one.answer), ground) for one, ground in answers])
        own = {one.first_page: pack for one, pack in zip(rules.labelled.papers, by_paper(rules.pack), strict=True)}
        if why := rejection_of(starts, own):
            self._report("model-rejected", f"The starts of the papers were not taken: {why}.", rules.pack.sections[0])
            return None
        unseen = {page: one.sections[0].kind for page, one in own.items() if page in self._not_sent()}
        proposed = unseen | dict(starts.records)
        merged = merge_starts(proposed, own)
        if pages := sorted({page for page, _ in proposed.items() ^ merged.items()}):
            message = f"The rules' reading of the start of a paper was kept on PDF page {', '.join(map(str, pages))}."
            self._report("model-rejected", message, rules.pack.sections[0])
        use = ModelUse(name=answers[0][0].model, parts=("start", "kind"))
        self.uses = {page: use for page, kind in starts.records if merged.get(page) == kind}
        return merged

    def ask_about_papers(self, stages: Stages, parts: Collection[PartName] | None) -> None:
        """Ask about each paper that may have records, and ground the answers."""
        asked: list[tuple[Paper, Section, list[Entry], list[Window]]] = []
        wanted: list[Window] = []
        for index, (paper, own) in enumerate(zip(stages.labelled.papers, by_paper(stages.pack), strict=True)):
            if not self._may_have_records(paper, own, is_front=index == front_index(stages.pack), parts=parts):
                continue
            properties = stages.layout.source.properties if index == 0 or not stages.layout.paged else {}
            entries = entries_of(paper.items, paper.pages[0], properties, paged=stages.layout.paged)
            pages = range(paper.first_page, paper.last_page + 1) if stages.layout.paged else None
            excerpt = paper.kind not in ("minutes", *FRONT_KINDS)
            windows = paper_windows(stages.pack.source.sha256, index, pages, entries, excerpt=excerpt)
            asked.append((paper, own.sections[0], entries, windows))
            if self._is_selected(own.sections[0]) and self._may_send(paper, own.sections[0]):
                wanted += windows
        requests = [window.request for *_, windows in asked for window in windows]
        outcomes = self.reader.answers(requests, [window.request for window in wanted])
        for paper, section, entries, windows in asked:
            if (answers := self._usable(windows, outcomes, section)) is not None:
                reading = ground_paper([(PaperAnswer.model_validate(one.answer), ground) for one, ground in answers])
                if len(windows[0].entries) == len(entries) or len(windows) > 1 or reading.kind == "report":
                    self.readings[paper.first_page] = reading, entries  # an excerpt is enough only for a report
                self._add_parts(paper.first_page, answers[0][0].model)

    def other_kinds(self, stages: Stages) -> dict[int, SectionKind]:
        """The papers whose kind the model's reading changes."""
        kinds = {}
        for paper, own in zip(stages.labelled.papers, by_paper(stages.pack), strict=True):
            page = paper.first_page
            if page in self.readings and (kind := is_other_kind(self.readings[page][0], own)):
                kinds[page] = kind
                self._add_parts(page, self.uses[page].name, "kind")
                self.diagnostics.append(on_field("kind of paper", kind, paper.kind, own.sections[0].where[:1]))
        return kinds

    def merge(self, pack: AgendaPack, first_pages: Sequence[int]) -> AgendaPack:
        """Merge each paper's readings, and note on its section what the model chose."""
        papers = []
        for page, own in zip(first_pages, by_paper(pack), strict=True):
            if page in self.readings and len(own.minutes) + len(own.reports) <= 1:
                merged = merge_paper(own, *self.readings[page], self.cite, _count_warnings)
                own = merged.pack
                self._add_parts(page, self.uses[page].name, *merged.parts)
                self.diagnostics += merged.diagnostics
                for part, why in merged.rejected.items():
                    self._report(
                        "model-rejected", f"The model's reading of the {part} was not taken: {why}.", own.sections[0]
                    )
            section = own.sections[0].model_copy(update={"model": self.uses.get(page)})
            papers.append(own.model_copy(update={"sections": (section,)}))
        return joined(pack, papers)

    def _may_have_records(
        self, paper: Paper, own: AgendaPack, *, is_front: bool, parts: Collection[PartName] | None
    ) -> bool:
        """Appendices, work plans, later front sheets and schedules of several reports stay with the rules."""
        if not paper.items or len(own.minutes) + len(own.reports) > 1:
            return False
        if is_front or paper.kind in FRONT_KINDS:
            return is_front
        if parts is not None and "sections" not in parts:
            return any(paper.kind in _KINDS_OF_PART.get(part, ()) for part in parts)
        is_undecided = paper.kind == "other" and paper.first_page not in self.uses
        return paper.kind in ("minutes", "report") or is_undecided

    def _is_selected(self, result: AgendaPack | Section) -> bool:
        return not self.reader.selection.only_flagged or result.quality is None or result.quality.needs_review

    def _not_sent(self) -> Collection[int]:
        return () if self.reader.selection.send_exempt else self.withheld

    def _may_send(self, paper: Paper, section: Section) -> bool:
        if self.reader.selection.send_exempt or self.reader.ask is None:
            return True
        if any(page.number in self.withheld for page in paper.pages) or _is_marked(paper):
            self._report("model-withheld", "The paper is marked confidential or exempt, so it was not sent.", section)
            return False
        return True

    def _usable(
        self, windows: Sequence[Window], outcomes: Mapping[str, StoredAnswer | Unanswered], section: Section
    ) -> list[tuple[StoredAnswer, Grounder]] | None:
        """The answer for every window, ready to be grounded. If any is lacking, report why and return None."""
        usable = []
        for window in windows:
            outcome = outcomes.get(window.request.key)
            if isinstance(outcome, Unanswered):
                self._report(outcome.code, outcome.message, section)
            elif outcome is not None and outcome.answer is None:
                remedy = f"To ask again, name another model or delete {window.request.key}.* from the answers."
                self._report("model-failed", f"The model's reply was not used: {outcome.problem}. {remedy}", section)
            elif outcome is not None:
                usable.append((outcome, Grounder(window, outcome, self.cite)))
        return usable if len(usable) == len(windows) else None

    def _add_parts(self, page: int, name: str, *parts: str) -> None:
        earlier = self.uses[page].parts if page in self.uses else ()
        self.uses[page] = ModelUse(name=name, parts=tuple(dict.fromkeys((*earlier, *parts))))

    def _report(self, code: str, message: str, section: Section) -> None:
        self.diagnostics.append(Diagnostic(code=code, message=message, where=section.where[:1]))


def _needs_starts(rules: Stages) -> bool:
    """Whether a document may be several papers whose starts no publishing system has stamped, bookmarked and listed."""
    layout, papers = rules.layout, [paper for paper in rules.labelled.papers if paper.kind != "blank"]
    stamps = (one for page in layout.pages for one in page.furniture if one.kind == "page_stamp")
    is_marked = any(stamps) and any(paper.bookmarked for paper in papers)
    if is_marked and any(item.pages for item in rules.pack.agenda):
        return False
    if not layout.paged:  # it can be cut only where the rules cut it, and a meeting page is rightly two papers
        return len(papers) > 1 and layout.source.media_type != "text/html"
    return len(papers) > 1 or (len(layout.pages) > WINDOW_PAGES and any(one.kind != "minutes" for one in papers))


def _withheld_pages(rules: Stages) -> set[int]:
    """The pages of every paper that is marked confidential, or is under an exempt item of the agenda."""
    return {page.number for paper in _withheld_papers(rules) for page in paper.pages}


def _withheld_papers(rules: Stages) -> Iterator[Paper]:
    is_private_file = confidential.is_marked_title(rules.pack.source.title or "")
    for paper, own in zip(rules.labelled.papers, by_paper(rules.pack), strict=True):
        item = rules.pack.item(paper.agenda_item) if paper.agenda_item else None
        classified = any(confidential.is_marking(report.classification or "") for report in own.reports)
        if is_private_file or (item is not None and item.exempt) or classified or _is_marked(paper):
            yield paper


def _is_marked(paper: Paper) -> bool:
    has_title_block = paper.kind not in FRONT_KINDS  # an agenda only lists its exempt items
    return any(confidential.is_marked(page, first=has_title_block and page is paper.pages[0]) for page in paper.pages)


def _count_warnings(pack: AgendaPack) -> int:
    """Count the signs of a bad reading. Papers do list a person as present and absent, and restart their numbers."""
    found = warnings_in([*check_minutes(pack.minutes, pack.sections), *check_completeness(pack)])
    codes = [one.code for one in found if one.code != "attendance-conflict"]
    return len(codes) - max(0, codes.count("minute-number-gap") - 1)


def _is_superseded(diagnostic: Diagnostic, sections: Sequence[Section]) -> bool:
    page = diagnostic.where[0].page if diagnostic.where else None
    uses = (one.model for one in sections if one.model and (page is None or page in one.pages))
    return any(diagnostic.code in _SUPERSEDED.get(part, ()) for use in uses for part in use.parts)
