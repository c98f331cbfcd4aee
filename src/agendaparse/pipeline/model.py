"""Parse with a language model as the second reader. Only a parse that names a model or stored answers imports this.

The rules read the document first. The model is then asked where the papers start, if nothing marks that, and what each
paper holds. The rules read again the papers whose start or kind that changes. The checks see the merged records.
Papers are identified by the place where they start.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

from agendaparse.diagnostics import CATALOGUE
from agendaparse.document import Box, DocumentLayout, SourceLine
from agendaparse.document.source_lines import source_lines_of
from agendaparse.extractors.agenda.records.items import possibly_closed_items
from agendaparse.extractors.common.context import context_of
from agendaparse.matching.exempt import with_exempt_flags
from agendaparse.matching.exempt.withholding import FilePage, withheld_sections
from agendaparse.model_reader.confidential import exempt_entries, is_withheld
from agendaparse.model_reader.earlier import Answers, stray_answers
from agendaparse.model_reader.ground.paper import Reading, ground_paper
from agendaparse.model_reader.ground.starts import Start, ground_starts, recut_pages
from agendaparse.model_reader.merge.disagreements import on_field
from agendaparse.model_reader.merge.items import same_items
from agendaparse.model_reader.merge.parts import is_other_kind, merge_paper
from agendaparse.model_reader.merge.starts import merge_starts, rejection_of
from agendaparse.model_reader.papers import by_paper, front_index, joined
from agendaparse.model_reader.reader import ModelReader
from agendaparse.model_reader.requests import (
    HASH_CHARS,
    WINDOW_PAGES,
    Question,
    paper_question,
    starts_pages,
    starts_question,
)
from agendaparse.model_reader.text import NumberedEntry, NumberedText, entries_of
from agendaparse.models import AgendaPack, Diagnostic, ModelUse, PartName, Section, SectionKind
from agendaparse.models.minute_links import MinutePosition, in_minutes, new_positions, relinked
from agendaparse.models.section import FRONT_KINDS
from agendaparse.models.seriousness import warnings_in
from agendaparse.pipeline.checks.quality import by_section, sections_of
from agendaparse.pipeline.records import Stages, check_pack, read_papers
from agendaparse.pipeline.split import SplitPack, split_at
from agendaparse.split import Paper
from agendaparse.split.bound_minutes import whole_paper
from agendaparse.split.starts import Place

_KINDS_OF_PART: dict[PartName, tuple[SectionKind, ...]] = {"minutes": ("minutes",), "reports": ("report",)}

_Print = tuple[str, tuple[tuple[int | None, Box | None], ...], tuple[SourceLine, ...]]
"""The text of a block and its boxes and source lines, which identify it under any split."""


class _Rules(NamedTuple):
    """The rules' reading under one split, before and after the checks."""

    split: SplitPack
    unchecked: Stages
    pack: AgendaPack

    @classmethod
    def of(cls, split: SplitPack, unchecked: Stages) -> _Rules:
        unchecked = unchecked._replace(pack=with_exempt_flags(unchecked.pack))  # the merge keeps what was not sent
        return cls(split, unchecked, check_pack(unchecked).pack)

    @property
    def kinds(self) -> dict[Place, SectionKind]:
        return {paper.place: paper.kind for paper in self.split.papers}

    def papers(self) -> Iterator[tuple[Paper, AgendaPack]]:
        """Each paper, with a pack of its own records."""
        papers = self.split.papers
        return zip((whole_paper(paper, papers) for paper in papers), by_paper(self.pack), strict=True)

    def under(self, kinds: Mapping[Place, SectionKind]) -> _Rules:
        """The reading for papers with these starts and kinds."""
        if kinds == self.kinds:
            return self
        split = split_at(self.split, kinds)
        return _Rules.of(split, read_papers(split, self.unchecked.labelled))


class _Starts(NamedTuple):
    """The kind of the paper that starts at each place, and the papers for which the model chose it."""

    kinds: Mapping[Place, SectionKind]
    uses: Mapping[Place, ModelUse]
    diagnostics: Sequence[Diagnostic]


class _Answered(NamedTuple):
    """The model's answer on a paper. `reading` is None if it saw too little of the paper for its kind."""

    model: str
    reading: Reading | None
    text: NumberedText


def merge_model_reading(
    split: SplitPack, unchecked: Stages, reader: ModelReader, parts: Collection[PartName] | None
) -> Stages:
    """Merge the model's reading into that of the rules. `parts` limits the papers that the model is asked about."""
    rules = _Rules.of(split, unchecked)
    withheld = () if reader.selection.send_exempt else _withheld_pages(rules, reader.withheld)
    exempt = set() if reader.selection.send_exempt else _exempt_blocks(rules)

    starts = _ask_for_starts(reader, rules, {*withheld, *(page for _, at, _ in exempt for page, _ in at if page)})
    if any(diagnostic.code == "model-unanswered" for diagnostic in starts.diagnostics):  # the papers may still change
        reader = replace(reader, ask=None)
    rules = rules.under(starts.kinds)
    if not reader.selection.send_exempt:  # the new split may show more exempt minutes, or fewer
        exempt |= _exempt_blocks(rules)

    answers, unanswered = _ask_about_papers(reader, rules, withheld, exempt, starts.uses.keys(), parts)
    kinds = _other_kinds(rules, answers, starts.uses)
    rules = rules.under(kinds.kinds)

    return _merge(rules, answers, kinds.uses, (*starts.diagnostics, *unanswered, *kinds.diagnostics))


def _withheld_pages(rules: _Rules, elsewhere: Collection[FilePage]) -> set[int]:
    """The pages of the papers that are exempt or may be. `elsewhere` has those whose reason was not read here."""
    given = {page for sha256, page in elsewhere if sha256 == rules.pack.source.sha256}
    if None in given:
        return {page.number for page in rules.split.layout.pages}
    closed = possibly_closed_items(rules.unchecked.labelled.front.agenda)
    maybe_private = withheld_sections(rules.pack)
    pages = set(filter(None, given))
    for index, (paper, own) in enumerate(rules.papers()):
        item = rules.pack.item(number) if (number := own.sections[0].agenda_item) else None
        if (item and (item.number, item.title) in closed) or is_withheld(own) or index in maybe_private:
            pages.update(page.number for page in paper.pages)
    return pages


def _exempt_blocks(rules: _Rules) -> set[_Print]:
    """The blocks of the minutes that were discussed in private."""
    blocks: set[_Print] = set()
    for paper, own in rules.papers():
        items = [item for minutes in own.minutes for item in minutes.items]
        if any(item.has_exempt_text for item in items):
            text = NumberedText(entries_of(paper.items, paper.pages[0], {}, paged=rules.split.layout.paged))
            blocks.update(map(_print_of, exempt_entries(items, text)))
    return blocks


def _print_of(entry: NumberedEntry) -> _Print:
    block = entry.block
    return (entry.text, tuple(block.where), source_lines_of([block])) if block else (entry.text, (), ())


def _ask_for_starts(reader: ModelReader, rules: _Rules, withheld: Collection[int]) -> _Starts:
    """Ask where the papers start. A stored answer is used even if this version would not have asked."""
    layout = rules.split.layout
    first = rules.pack.sections[0]
    question = starts_question(rules.pack.source.sha256, layout.pages, withheld, paged=layout.paged)
    is_wanted = _needs_starts(rules) and reader.selection.includes(rules.pack)
    (outcome,) = reader.answers([question], [question] if is_wanted else [])
    diagnostics = [diagnostic.model_copy(update={"where": first.where[:1]}) for diagnostic in outcome.diagnostics]
    if not outcome.answers:
        return _Starts(rules.kinds, {}, diagnostics)
    starts = ground_starts(outcome.answers, question)
    own = {paper.first_page: pack for paper, pack in rules.papers() if not paper.index}
    if why := rejection_of(starts, own):
        message = f"The starts of the papers were not taken: {why}."
        return _Starts(rules.kinds, {}, [*diagnostics, _diagnostic("model-rejected", message, first)])
    last_shown = starts_pages(outcome.keys[-1])[-1]
    recut = {} if layout.paged else dict(recut_pages(starts.records, last_shown, layout.pages[-1].number))
    if _are_outdated(starts.records, recut, own):
        message = f"The stored answer {outcome.keys[-1]} was given for another split, and some of it was not used."
        diagnostics.append(_diagnostic("model-outdated", message, first))
    merged = _merged_starts(starts.records, rules, own, set(withheld).union(*recut), outcome.answers[0].model)
    return merged._replace(diagnostics=[*diagnostics, *merged.diagnostics])


def _merged_starts(
    starts: Sequence[Start], rules: _Rules, own: Mapping[int, AgendaPack], unseen: Collection[int], model: str
) -> _Starts:
    """Combine the model's starts with the rules' papers, which `own` has by their first page.

    The model sees only the top of a page, so the rules decide within a page, and on the pages that it has not seen.
    """
    inside = {(page, index): kind for (page, index), kind in rules.kinds.items() if index}
    shared = {page for page, _ in inside}
    placed = {start.page: start for start in starts if start.page is not None}
    proposed = {page: paper.sections[0].kind for page, paper in own.items() if page in shared or page in unseen}
    proposed |= {page: start.kind for page, start in placed.items() if start.is_first_block or page not in shared}
    merged = merge_starts(proposed, own)
    diagnostics = []
    if pages := sorted({page for page, _ in proposed.items() ^ merged.items()}):
        message = f"The rules' reading of the start of a paper was kept on PDF page {', '.join(map(str, pages))}."
        diagnostics.append(_diagnostic("model-rejected", message, rules.pack.sections[0]))
    use = ModelUse(name=model, parts=("start", "kind"))
    kinds = {(page, 0): kind for page, kind in merged.items()} | inside
    uses = {(page, 0): use for page, start in placed.items() if merged.get(page) == start.kind}
    return _Starts(kinds, uses, diagnostics)


def _are_outdated(starts: Sequence[Start], recut: Mapping[range, bool], first_pages: Collection[int]) -> bool:
    """Whether a start has lost its page, or the rules start a paper that the model may have joined to another."""
    partly_seen = (page for pages, was_seen in recut.items() if was_seen for page in pages)
    return any(start.page is None for start in starts) or any(page in first_pages for page in partly_seen)


def _needs_starts(rules: _Rules) -> bool:
    """Whether a document may be several papers whose starts no publishing system has stamped, bookmarked and listed."""
    layout = rules.split.layout
    papers = [paper for paper in rules.split.papers if paper.kind != "blank"]
    stamps = (furniture for page in layout.pages for furniture in page.furniture if furniture.kind == "page_stamp")
    is_marked = any(stamps) and any(paper.bookmarked for paper in papers)
    if is_marked and any(item.pages for item in rules.pack.agenda):
        return False
    if layout.source.is_meeting_page:
        return False
    if not layout.paged:  # it can be cut only where the rules cut it
        # Stored answers about HTML have no starts, and a further request would make each such set incomplete.
        return len(papers) > 1 and layout.source.media_type != "text/html"
    return len(papers) > 1 or (len(layout.pages) > WINDOW_PAGES and any(paper.kind != "minutes" for paper in papers))


def _ask_about_papers(
    reader: ModelReader,
    rules: _Rules,
    withheld: Collection[int],
    exempt: Collection[_Print],
    decided: Collection[Place],
    parts: Collection[PartName] | None,
) -> tuple[dict[Place, _Answered], list[Diagnostic]]:
    """Ask about each paper that may have records. Return the grounded answers, and why any are missing."""
    layout = rules.split.layout
    front = front_index(rules.pack)
    asked: list[tuple[Place, Section, Question]] = []
    wanted = []
    diagnostics = []
    for index, (paper, own) in enumerate(rules.papers()):
        if not _may_have_records(paper, own, parts, is_front=index == front, is_decided=paper.place in decided):
            continue
        section = own.sections[0]
        question = _question(layout, rules.pack.source.sha256, index, paper, exempt)
        asked.append((paper.place, section, question))
        if reader.ask is None or not reader.selection.includes(section):
            continue
        is_confidential = any(page.number in withheld for page in paper.pages) or is_withheld(own)
        if is_confidential and not reader.selection.send_exempt:
            message = "The paper is confidential or exempt, or may be, so it was not sent."
            diagnostics.append(_diagnostic("model-withheld", message, section))
        else:
            wanted.append(question)
            if exempt and any(_print_of(entry) in exempt for entry in question.entries):
                message = "The exempt minutes of the paper were not sent, so only the rules read them."
                diagnostics.append(_diagnostic("model-withheld", message, section))
    answers = {}
    cite = context_of(layout).cite_each
    outcomes = reader.answers([question for *_, question in asked], wanted)
    used: dict[Question, Answers] = {}
    for (place, section, question), outcome in zip(asked, outcomes, strict=True):
        used[question] = dict(zip(outcome.keys, outcome.answers, strict=True))
        diagnostics += [
            diagnostic.model_copy(update={"where": section.where[:1]}) for diagnostic in outcome.diagnostics
        ]
        if outcome.answers:
            reading = ground_paper(outcome.answers, question, cite)
            is_enough = reading.kind == "report" or not outcome.is_excerpt
            answers[place] = _Answered(outcome.answers[0].model, reading if is_enough else None, question.text)
    if parts is None or "sections" in parts:  # else many answers are rightly unused
        diagnostics += _unused_answers(reader, rules, {place: question for place, _, question in asked}, used)
    return answers, diagnostics


def _unused_answers(
    reader: ModelReader, rules: _Rules, asked: Mapping[Place, Question], used: Mapping[Question, Answers]
) -> Iterator[Diagnostic]:
    """Warn of each paper that has lost a stored answer, or a part of one, to a different split."""
    sha256 = rules.pack.source.sha256
    if not (keys := reader.store.keys(sha256[:HASH_CHARS])):
        return
    sections = {
        asked.get(paper.place) or _question(rules.split.layout, sha256, index, paper): own.sections[0]
        for index, (paper, own) in enumerate(rules.papers())
        if paper.items and not paper.resumes_minutes
    }
    for question, key in stray_answers(reader.store, keys, {paper: used.get(paper, {}) for paper in sections}).items():
        message = (
            f"The stored answer {key} quotes this paper, but was given for another split and was not used for it. "
            f"Delete {key}.* from the answers, and name a model to ask again."
        )
        yield _diagnostic("model-outdated", message, sections[question])


def _may_have_records(
    paper: Paper, own: AgendaPack, parts: Collection[PartName] | None, *, is_front: bool, is_decided: bool
) -> bool:
    """Appendices, work plans, later front sheets and schedules of several reports stay with the rules."""
    if not paper.items or paper.resumes_minutes or len(own.minutes) + len(own.reports) > 1:
        return False
    if is_front or paper.kind in FRONT_KINDS:
        return is_front
    if parts is not None and "sections" not in parts:
        return any(paper.kind in _KINDS_OF_PART.get(part, ()) for part in parts)
    return paper.kind in ("minutes", "report") or (paper.kind == "other" and not is_decided)


def _question(
    layout: DocumentLayout, sha256: str, index: int, paper: Paper, exempt: Collection[_Print] = ()
) -> Question:
    properties = layout.source.properties if index == 0 or not layout.paged else {}
    entries = entries_of(paper.items, paper.pages[0], properties, paged=layout.paged)
    is_within_page = paper.index and paper.first_page == paper.last_page  # so its pages do not identify it
    pages = range(paper.first_page, paper.last_page + 1) if layout.paged and not is_within_page else None
    is_excerpt = paper.kind not in ("minutes", *FRONT_KINDS)
    withheld = {entry.number for entry in entries if _print_of(entry) in exempt}
    return paper_question(sha256, index, pages, entries, excerpt=is_excerpt, withheld=withheld)


def _other_kinds(rules: _Rules, answers: Mapping[Place, _Answered], uses: Mapping[Place, ModelUse]) -> _Starts:
    """Change the kind of each paper that the model's reading shows to be of another."""
    kinds = rules.kinds
    uses = dict(uses)
    diagnostics = []
    for paper, own in rules.papers():
        place = paper.place
        answer = answers.get(paper.place)
        if answer is not None and answer.reading is not None and (kind := is_other_kind(answer.reading, own)):
            kinds[place] = kind
            uses[place] = _with_parts(uses.get(place), answer.model, ["kind"])
            diagnostics.append(on_field("kind of paper", kind, paper.kind, own.sections[0].where[:1]).diagnostic())
    return _Starts(kinds, uses, diagnostics)


def _merge(
    rules: _Rules, answers: Mapping[Place, _Answered], uses: Mapping[Place, ModelUse], diagnostics: Sequence[Diagnostic]
) -> Stages:
    """Merge each paper's readings, and note on its section what the model chose."""
    pack = rules.unchecked.pack
    cite = context_of(rules.split.layout).cite_each
    papers: list[AgendaPack] = []
    found = list(diagnostics)
    reread: set[MinutePosition] = set()
    warnings = by_section(warnings_in(rules.pack.diagnostics), rules.pack)
    by_rules = by_paper(pack)
    for paper, own, own_warnings in zip(rules.split.papers, by_rules, warnings, strict=True):
        use = uses.get(paper.place)
        answer = answers.get(paper.place)
        if answer is not None:
            use = _with_parts(use, answer.model, ())
        if answer is not None and answer.reading is not None and len(own.minutes) + len(own.reports) <= 1:
            flagged = {part for warning in own_warnings for part in CATALOGUE[warning.code].parts}
            merged = merge_paper(own, answer.reading, answer.text, cite, flagged)
            own = merged.pack
            use = _with_parts(use, answer.model, merged.parts)
            minutes_index = sum(len(earlier.minutes) for earlier in papers)
            found += in_minutes(minutes_index, merged.diagnostics)
            reread.update((minutes_index, index) for index in merged.reread)
        papers.append(own.model_copy(update={"sections": (own.sections[0].model_copy(update={"model": use}),)}))
    in_paper_order = [minutes for own in by_rules for minutes in own.minutes]
    of_rules = relinked(pack.diagnostics, new_positions(pack.minutes, in_paper_order))
    of_rules = relinked(of_rules, _merged_positions(by_rules, papers))
    pack = joined(pack, papers)
    kept = (diagnostic for diagnostic in of_rules if not _is_about_replaced_part(diagnostic, pack.sections))
    return rules.unchecked._replace(pack=pack.model_copy(update={"diagnostics": (*kept, *found)}), reread=reread)


def _merged_positions(
    rules: Sequence[AgendaPack], merged: Sequence[AgendaPack]
) -> dict[MinutePosition, MinutePosition]:
    """Where each minute of the rules' papers is in the merged ones, unless the model gave it another extent."""
    moved = {}
    old = new = 0
    for before, after in zip(rules, merged, strict=True):
        for offset, (theirs, ours) in enumerate(zip(before.minutes, after.minutes, strict=False)):
            for index, partner in same_items(ours.items, theirs.items).items():
                moved[old + offset, partner] = new + offset, index
        old += len(before.minutes)
        new += len(after.minutes)
    return moved


def _is_about_replaced_part(diagnostic: Diagnostic, sections: Sequence[Section]) -> bool:
    """Whether the rules were unsure of a part that the result has from the model. Any such part confirms the kind."""
    uses = (use for index in sections_of(diagnostic, sections) if (use := sections[index].model) and use.parts)
    return any(part in ("kind", *use.parts) for use in uses for part in CATALOGUE[diagnostic.code].parts)


def _with_parts(use: ModelUse | None, name: str, parts: Sequence[str]) -> ModelUse:
    earlier_parts = use.parts if use else ()
    return ModelUse(name=name, parts=tuple(dict.fromkeys((*earlier_parts, *parts))))


def _diagnostic(code: str, message: str, section: Section) -> Diagnostic:
    return Diagnostic(code=code, message=message, where=section.where[:1])
