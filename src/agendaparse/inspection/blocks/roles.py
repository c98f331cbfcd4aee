"""Explain each block of a document: its role, the reason for it, and the fields of the result that hold its text."""

from collections.abc import Iterator, Sequence
from functools import cached_property
from itertools import count, cycle, starmap
from textwrap import shorten
from typing import NamedTuple

from agendaparse.document import Block, DocumentLayout, Role, Table
from agendaparse.document.source_lines import line_range, source_lines_of
from agendaparse.document.texts import blocks_in
from agendaparse.errors import UsageError
from agendaparse.extractors.rag_tables.label import cell_roles
from agendaparse.grammar import lazy_regex as regex
from agendaparse.grammar.attendance.labels import attendance_label
from agendaparse.grammar.decisions.cues import opening_cue
from agendaparse.grammar.decisions.sentences import judge_verbs
from agendaparse.grammar.decisions.verdicts import Objection, Verdict
from agendaparse.grammar.meetings.paper_words import kind_cues
from agendaparse.grammar.paper_lines import Feature, Labelled, line_features
from agendaparse.grammar.paper_marks import marks_in
from agendaparse.grammar.reports.headings import read_heading
from agendaparse.inspection.blocks.features import describe_cue
from agendaparse.inspection.blocks.fields import Fields
from agendaparse.inspection.blocks.lines import LINE_WIDTH, labelled_line, spaced_words
from agendaparse.inspection.blocks.paper_kinds import describe_paper
from agendaparse.inspection.blocks.readings import describe_choice, describe_scores
from agendaparse.inspection.blocks.tracing import number_blocks, number_of
from agendaparse.inspection.picture import Mark
from agendaparse.layout.tables.stitch import stitch
from agendaparse.models.common import cited_blocks, describe_lines
from agendaparse.pipeline.stages import run_stages
from agendaparse.split import Paper
from agendaparse.split.paging import infer_printed_pages
from agendaparse.split.paper import TABLE_WORDING
from agendaparse.split.second_pass.marks import texts_of
from agendaparse.split.sources import rejected_starts
from agendaparse.split.starts import Start, Veto
from agendaparse.utils.grouping import group_by

MAX_FIELDS = 2  # shown for each block in the listing of a page
PALETTE = (
    "#1f6fb2", "#d95f02", "#1b9e77", "#7570b3", "#c71585", "#66a61e", "#8b5a2b", "#17a2b8", "#5f6368", "#b8860b",
)  # fmt: skip
UNCLAIMED = "in no field"

_INDEX = regex.compile(r"\[[^\]]*\]")


class ExplainedBlock(NamedTuple):
    """A block with its number on its page, from 1, and the fields that hold its text."""

    number: int
    page: int | None
    block: Block
    role: Role | None
    fields: list[str]
    printed: Block  # the same block with the PDF's pages and boxes, which it lacks in a reprint

    @property
    def name(self) -> str:
        """Its role, or else the field that matches it best."""
        role = self.role
        if role is not None:
            return role.term
        return _INDEX.sub("", self.fields[0]) if self.fields else UNCLAIMED


class Roles:
    """The roles and fields of a document's blocks."""

    def __init__(self, layout: DocumentLayout) -> None:
        """Parse the document."""
        number_blocks(layout, count(1))
        self._unsplit = layout
        stages = run_stages(layout)
        self._layout, self._labelled, self._pack = stages.layout, stages.labelled, stages.pack
        self._reprint = self._layout.source.reprint
        self._roles = self._labelled.source_roles()
        items = [item for page in self._layout.pages for item in page.items]
        self._blocks = list(blocks_in(items))
        self._tables = [item for item in items if isinstance(item, Table)]
        self._rag_roles = cell_roles(stitch(items, TABLE_WORDING)) if self._pack.rag_tables else {}
        scored = (candidate for _, outline in self._labelled.minutes for candidate in outline.scores.candidates)
        self._probabilities = {
            id(source): candidate.probability for candidate in scored for source in candidate.block.sources
        }
        vetoes = (veto for _, outline in self._labelled.minutes for veto in outline.scores.vetoes)
        self._vetoes = {id(source): reason for block, reason in vetoes for source in block.sources}

    def role_of(self, block: Block) -> Role | None:
        """The role of a block, or None if it is running text."""
        return self._roles.of(block) or self._rag_roles.get(id(block))

    @cached_property
    def _fields(self) -> Fields:
        return Fields(self._pack, self._blocks)

    def on(self, page: int | None) -> list[ExplainedBlock]:
        """The blocks of a PDF page in reading order, or all blocks if `page` is None."""
        found = (block for block in self._blocks if page is None or page in self._printed(block).pages)
        return [
            ExplainedBlock(
                number, page, block, self.role_of(block), self._fields.paths_holding(block), self._printed(block)
            )
            for number, block in enumerate(found, 1)
        ]

    def _printed(self, block: Block) -> Block:
        return self._printed_blocks.get(id(block), block)

    @cached_property
    def _printed_blocks(self) -> dict[int, Block]:
        """The blocks of a reprint on its PDF pages, by the `id` of the originals."""
        if self._reprint is None:
            return {}
        return {id(block): self._reprint.printed_block(block) for block in self._blocks}

    @cached_property
    def _pdf_pages(self) -> list[int | None]:
        """The numbers of the PDF's pages; only None if the file has no pages."""
        if self._reprint:
            return list(self._reprint.pages)
        return [page.number for page in self._layout.pages] if self._layout.paged else [None]

    def text(self, page: int | None) -> str:
        """List the blocks of a page, each with its role, the reason for it and its fields."""
        lines = []
        papers = self._papers(page)
        for paper in papers:
            lines += [self._describe(paper), *(labelled_line("start", text) for text in _describe_start(paper))]
        lines += [labelled_line("no start", text) for text in self._rejected_starts(page, papers)]
        lines += [labelled_line("readings", text) for text in self._readings(papers)]
        for explained in self.on(page):
            role = explained.role
            block = explained.block
            lines.append(
                f"{explained.number:>4}  {role.term if role else _kind(block):<16} {_text(block, LINE_WIDTH - 24)}"
            )
            if role is not None:
                lines.append(f"{'':6}why   {_reason(explained)}")
            lines += [f"{'':6}score {text}" for text in self._score(block)]
            fields = _collapsed(explained.fields)
            more = f" and {len(fields) - MAX_FIELDS} more" if len(fields) > MAX_FIELDS else ""
            lines.append(f"{'':6}field {', '.join(fields[:MAX_FIELDS]) or UNCLAIMED}{more}")
        return "\n".join(lines)

    def explain(self, page: int | None, query: str) -> str:
        """Describe one block in full.

        Args:
            page: Its PDF page, or None to search the whole document.
            query: Its number on the page, some of its words, or the path of a field that holds it.

        Raises:
            UsageError: No block matches.
        """
        found = self._find(page, query)
        if not found:
            raise UsageError(
                f"No block matches {query!r}{f' on PDF page {page}' if page else ''}.",
                remedy="`--roles --text` lists the blocks of a page. Give whole words, in their order in one block.",
            )
        explained = found[0]
        text = "\n".join(labelled_line(name, value) for name, value in self._details(explained))
        others = ", ".join(map(self._place, found[1:8]))
        return f"{text}\nalso in   {others}" if others else text

    def _place(self, explained: ExplainedBlock) -> str:
        """The number of a block, with its page and its lines if it has any."""
        place = f"{explained.number} on PDF page {explained.page}" if explained.page else str(explained.number)
        lines = line_range(source_lines_of([explained.block]))
        is_text_file = self._layout.source.has_source_lines and not self._reprint
        return f"{place} ({describe_lines(lines)})" if lines and is_text_file else place

    def _find(self, page: int | None, query: str) -> list[ExplainedBlock]:
        if query.isdecimal():
            number = int(query)
            return self.on(page or self._pdf_pages[0])[max(number - 1, 0) : number]
        words = spaced_words(query)
        pages = [page] if page else self._pdf_pages
        blocks = [explained for number in pages for explained in self.on(number)]
        holding = [explained for explained in blocks if query in explained.fields]
        if holding:
            return sorted(holding, key=lambda explained: explained.fields.index(query))
        if "[" in query and (cited := [found for found in blocks if self._fields.cites(query, found.block)]):
            return cited  # a whole record, or a value that is not printed, such as a kind
        return [explained for explained in blocks if words in spaced_words(_text(explained.block))]

    def _details(self, explained: ExplainedBlock) -> Iterator[tuple[str, str]]:
        block = explained.block
        yield "block", self._place(explained)
        yield "text", _text(block)
        yield "role", f"{explained.role.term}: {_reason(explained)}" if explained.role else "none (running text)"
        if any(own is block for own in blocks_in(self._tables)):
            yield "table", "it is in a table, which `--table` explains"
        yield from (("score", text) for text in self._score(block))
        yield from (("verb", text) for text in self._verbs(block))
        yield from (("field", field) for field in _collapsed(explained.fields) or [UNCLAIMED])
        yield "style", _style(block)
        yield "matches", "; ".join(_vocabulary_matches(block)) or "no vocabulary"
        yield "marks", _describe_marks(block)
        around = self.on(explained.page)[max(explained.number - 2, 0) : explained.number + 1]
        for other in around:
            if other.number != explained.number:
                yield "above" if other.number < explained.number else "below", f"{other.name}: {_text(other.block, 80)}"
        own = [paper for paper in self._papers(explained.page) if _contains(paper, block)]
        for paper in own:
            yield "paper", self._describe(paper)
            yield from (("start", text) for text in _describe_start(paper))
        yield from (("no start", text) for text in self._why_no_start(block))
        yield from (("no start", text) for text in self._rejected_starts(explained.page, own))
        yield from (("readings", text) for text in self._readings(own))
        pages = {page for page, _ in explained.printed.where}
        for diagnostic in self._pack.diagnostics:
            is_on_page = explained.page and any(where.page in pages for where in diagnostic.where)
            if is_on_page or any(number_of(block) in cited_blocks(where) for where in diagnostic.where):
                yield diagnostic.severity, f"{diagnostic.code}: {diagnostic.message}"

    @cached_property
    def _rejections(self) -> list[tuple[Block, Start]]:
        """The likely starts at which no paper starts, each with its first block."""
        layout = infer_printed_pages(self._unsplit)
        places = ((page.number, index) for page in layout.pages for index in range(len(page.items)))
        split_items = (item for page in self._layout.pages for item in page.items)  # the split may add pages
        items = dict(zip(places, split_items, strict=False))
        marked = {paper.place for paper in self._labelled.papers} if layout.paged else set()
        rejections = []
        for start in rejected_starts(layout):
            first = next(blocks_in([items[start.place]]), None)
            if first and start.place not in marked:
                rejections.append((first, start))
        return rejections

    def _rejected_starts(self, page: int | None, papers: Sequence[Paper]) -> Iterator[str]:
        """Say why no paper starts at each likely place on a page, inside some papers."""
        for first, start in self._rejections:
            is_on_page = page in (None, start.page) or not self._layout.paged
            if start.veto is not Veto.TOO_FEW_MARKS and is_on_page and any(_contains(paper, first) for paper in papers):
                yield f"at {_text(first, 40)}: {start.veto}; {start.reason}"

    def _why_no_start(self, block: Block) -> Iterator[str]:
        """Say why no paper starts at a block that is not even a likely place."""
        if any(next(paper.blocks, None) is block for paper in self._labelled.papers):
            return
        veto = next((start.veto for first, start in self._rejections if first is block), None)
        if veto is None:
            yield "here: it is not the first line of a title block"
        elif veto is Veto.TOO_FEW_MARKS:
            yield f"here: {veto}"

    def _score(self, block: Block) -> Iterator[str]:
        """The probability that a block heads an item of minutes, or the reason why it was ruled out."""
        if (probability := self._probabilities.get(id(block))) is not None:
            yield f"item heading with probability {probability:.2f}"
        elif (reason := self._vetoes.get(id(block))) is not None:
            yield f"vetoed as an item heading, because it {reason}"

    def _verbs(self, block: Block) -> Iterator[str]:
        """Say why each verb of deciding in the narrative of a minute does or does not record a decision."""
        for item in (item for _, outline in self._labelled.minutes for item in outline.items):
            cued = {
                at
                for decision in item.decisions
                if decision.basis == "cue"
                for at in range(decision.start, decision.end)
            }
            for at, part in enumerate(item.body):
                if at not in cued and any(source is block for source in part.sources):
                    yield from starmap(_describe_verdict, judge_verbs(part.text, item.context))

    def _papers(self, page: int | None) -> list[Paper]:
        """The papers that a page belongs to."""
        return [paper for paper in self._labelled.papers if self._is_on(paper, page)]

    def _is_on(self, paper: Paper, page: int | None) -> bool:
        """Whether part of a paper is on a PDF page. None stands for the whole document."""
        if page is None:
            return True
        if self._reprint:
            return any(page in self._printed(block).pages for part in paper.pages for block in blocks_in(part.items))
        return paper.first_page <= page <= paper.last_page

    def _readings(self, papers: Sequence[Paper]) -> Iterator[str]:
        """Describe each decision between competing readings in some papers."""
        blocks = {id(block) for paper in papers for page in paper.pages for block in blocks_in(page.items)}

        def is_shown(paper: Paper) -> bool:  # what was labelled may be one case of a paper, or resumed minutes
            return any(id(block) in blocks for page in paper.pages for block in blocks_in(page.items))

        several = len(papers) > 1
        for paper, outline in self._labelled.minutes:
            if is_shown(paper):
                yield describe_scores(outline.scores)
        for paper, subject, choice in self._labelled.choices:
            if is_shown(paper):
                yield describe_choice(f"{subject} ({paper.kind.replace('_', ' ')})" if several else subject, choice)

    def _describe(self, paper: Paper) -> str:
        first = next((other for other in self._labelled.papers if other.items), None)
        return describe_paper(paper, paged=self._layout.paged, first=paper is first)


def _contains(paper: Paper, block: Block) -> bool:
    """Whether a paper's pages have a block. Its own `blocks` lack those that were joined over a page break."""
    return any(own is block for page in paper.pages for own in blocks_in(page.items))


def _describe_marks(block: Block) -> str:
    """List what the split sees in a block: its marks, and then its features and labels."""
    marks = {mark for text in texts_of(block) for mark in marks_in(text)}
    features = line_features(block.text)
    names = [*sorted(marks), *sorted(feature for feature in features if isinstance(feature, Feature))]
    labels = sorted(f"label for {feature.rstrip(':')}" for feature in features if isinstance(feature, Labelled))
    return ", ".join([*names, *labels]).replace("_", " ") or "none"


def _describe_start(paper: Paper) -> Iterator[str]:
    """Say why a paper starts where it does. The start of the document needs no reason."""
    reasons = (
        ["the numbers of earlier minutes continue"]
        if paper.resumes_minutes
        else [start.reason for start in paper.starts]
    )
    if reasons and paper.place > (1, 0) and (first := next(paper.blocks, None)):
        yield f"at {_text(first, 40)}: {'; '.join(dict.fromkeys(reasons))}"


def role_marks(blocks: Sequence[ExplainedBlock]) -> tuple[list[Mark], dict[str, str]]:
    """The numbered boxes of a page's blocks, and a colour for each role."""
    names = dict.fromkeys(explained.name for explained in blocks)
    colours = dict(zip(names, cycle(PALETTE), strict=False))
    marks = [
        (explained.name, box, str(explained.number))
        for explained in blocks
        for page, box in explained.printed.where
        if page == explained.page and box is not None
    ]
    return marks, colours | ({UNCLAIMED: "#d93025"} if UNCLAIMED in names else {})


def _collapsed(fields: list[str]) -> list[str]:
    """Collapse paths that differ only in their indices."""
    alike = group_by(fields, lambda field: _INDEX.sub("", field))
    return [
        f"{paths[0]} (and {len(paths) - 1} more like it)" if len(paths) > 1 else paths[0] for paths in alike.values()
    ]


def _reason(explained: ExplainedBlock) -> str:
    role = explained.role
    if role is None:
        return ""
    return f"{role.reason or 'no reason recorded'}{f'; runner-up: {role.runner_up}' if role.runner_up else ''}"


def _describe_verdict(verb: str, verdict: Verdict) -> str:
    if isinstance(verdict, Objection):
        return f"{verb!r} is no decision, because it {verdict.value} ({verdict})"
    return f"{verb!r} may record a decision, because it {verdict.reason} ({verdict}, Evidence.{verdict.evidence.name})"


def _kind(block: Block) -> str:
    return block.kind.replace("_", " ")


def _text(block: Block, width: int | None = None) -> str:
    return shorten(block.full_text, width, placeholder=" …") if width else " ".join(block.full_text.split())


def _style(block: Block) -> str:
    """Describe a block's kind and style."""
    names = ("bold", "italic", "underlined", "capitals", "centred")
    emphasis = [name for name in names if getattr(block, name)]
    style = [f"{block.style.font} {block.style.size:g} pt".lstrip()] if block.style else []
    basis = f"tag {block.tag}" if block.tag else "its appearance"
    indent = [f"{block.indent:.0f} points from the left"] if block.lines else []
    return f"{_kind(block)} from {basis}: {', '.join([*style, *emphasis, *indent]) or 'no style information'}"


def _vocabulary_matches(block: Block) -> Iterator[str]:
    """Describe what each vocabulary matches in a block."""
    emphasised = block.kind == "heading" or block.bold
    if (label := attendance_label(block.text)) is not None:
        yield f"attendance label ({label[0]})"
    if (cue := opening_cue(block.text, emphasised=emphasised)) is not None:
        yield f"decision cue ({block.text[: cue.end].strip()!r})"
    if (heading := read_heading(block.text.partition(":")[0])) is not None:
        yield f"report heading ({heading.kind.replace('_', ' ')})"
    if features := dict.fromkeys(kind_cues(block.text)):
        yield f"cues for the kind of paper ({', '.join(map(describe_cue, features))})"
