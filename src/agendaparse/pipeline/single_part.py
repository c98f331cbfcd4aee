"""For a caller who asks for one part: whether the input is a fragment of it, and which warnings concern it."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from agendaparse.checks.completeness.printed import lines_of
from agendaparse.checks.quality import sections_of, warnings_in
from agendaparse.document import DocumentLayout
from agendaparse.grammar.part_marks import MarkedPart, may_be_fragment
from agendaparse.grammar.vocabulary import PaperKind, active
from agendaparse.models import AgendaPack, Diagnostic, Section, SectionKind
from agendaparse.models.navigation import SectionIndex
from agendaparse.pipeline.stages import check_pack, read_papers, split_at, split_pack
from agendaparse.split import Place

MAX_FRAGMENT_WORDS = 1000  # a longer paper shows its own kind

_KIND_OF_PART: Final[dict[MarkedPart, PaperKind]] = {
    "membership": "front_sheet",
    "agenda": "front_sheet",
    "minutes": "minutes",
    "reports": "report",
}
"""The kind of paper that each part is read from. RAG tables are read in any."""

_UNREAD_TEXT: Final = frozenset(
    """content-not-read document-repaired extractor-failed files-enclosed language-unsupported no-text-layer
    not-as-named ocr-failed page-incomplete page-unreadable""".split()
)
"""The codes that mean that some text was not read. It may have held any part."""

_DOUBTFUL_TABLE: Final = frozenset({"picture-not-read", "ocr-uncertain"})
"""The codes that concern RAG tables even in a paper where none was found."""


def read_fragment(layout: DocumentLayout, pack: AgendaPack, part: MarkedPart) -> AgendaPack | None:
    """Read a document again as the kind of paper that has a part. None if it is no fragment of that part.

    `pack` is its first reading. The second uses only the rules.
    """
    kind = _fragment_kind(pack, part)
    if kind is None or active().kind is not None:
        return None
    split = split_pack(layout)
    kinds: dict[Place, SectionKind] = {
        paper.place: "blank" if paper.kind == "blank" else kind for paper in split.papers
    }
    split = split_at(split, kinds)._replace(diagnostics=())  # the caller has settled the split's doubts
    fragment = check_pack(read_papers(split)).pack
    return fragment if getattr(fragment, part) else None


def _fragment_kind(pack: AgendaPack, part: MarkedPart) -> PaperKind | None:
    """The kind to read a document as, if it gave nothing for a part but is one short paper with that part's marks."""
    kind = _KIND_OF_PART.get(part)
    papers = [section for section in pack.sections if section.kind != "blank"]
    if getattr(pack, part) or kind is None or len(papers) != 1:
        return None
    paper = papers[0]
    if paper.kind == kind or len(paper.text.split()) > MAX_FRAGMENT_WORDS or _is_plainly_another_part(pack):
        return None
    return kind if may_be_fragment(part, list(_lines(paper))) else None


def _lines(section: Section) -> Iterator[str]:
    """Each block with its number, and each row of a table."""
    for block in section.blocks:
        yield from lines_of([block]) if block.table else [block.full_text]


def _is_plainly_another_part(pack: AgendaPack) -> bool:
    """Whether a paper has what only minutes, a report or the notice of a meeting have."""
    if any(minutes.attendance or minutes.decisions() for minutes in pack.minutes):
        return True
    if any(report.recommendations for report in pack.reports):
        return True
    return bool(pack.agenda and pack.meeting and pack.meeting.date)


def warnings_about(pack: AgendaPack, part: MarkedPart) -> list[Diagnostic]:
    """The warnings and errors that concern one part of a pack, most serious first."""
    return [diagnostic for diagnostic in warnings_in(pack.diagnostics) if _concerns(diagnostic, pack, part)]


def _concerns(diagnostic: Diagnostic, pack: AgendaPack, part: MarkedPart) -> bool:
    """A diagnostic that names no part concerns the parts of the papers that it cites."""
    if diagnostic.part is not None:
        return diagnostic.part == part
    if diagnostic.code in _UNREAD_TEXT:
        return True
    if diagnostic.code == "nothing-recognised":
        return not getattr(pack, part)
    if diagnostic.code == "paper-missing":
        return part in ("minutes", "reports")
    cited = [pack.sections[index] for index in sections_of(diagnostic, pack.sections)]
    if part != "rag_tables":
        return any(section.kind in (_KIND_OF_PART[part], "other") for section in cited)
    if diagnostic.code == "section-uncertain":
        return False
    sections = map(SectionIndex(pack).section_of, pack.rag_tables)
    return diagnostic.code in _DOUBTFUL_TABLE or any(section in cited for section in sections)
