"""For a caller who asks for one part: whether the input is a fragment of it, and which warnings concern it."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from agendaparse.checks.completeness.printed import lines_of
from agendaparse.checks.quality import sections_of, warnings_in
from agendaparse.grammar.part_marks import MarkedPart, may_be_fragment
from agendaparse.grammar.vocabulary import PaperKind
from agendaparse.models import AgendaPack, Diagnostic, Section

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


def fragment_kind(pack: AgendaPack, part: MarkedPart) -> PaperKind | None:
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


def _has_stated_kind(pack: AgendaPack) -> bool:
    """Whether the caller gave the only paper its kind, which settles the split's doubts about it."""
    return len(pack.sections) == 1 and any(diagnostic.code == "kind-from-profile" for diagnostic in pack.diagnostics)


def _concerns(diagnostic: Diagnostic, pack: AgendaPack, part: MarkedPart) -> bool:
    """A diagnostic that names no part concerns the parts of the papers that it cites."""
    if diagnostic.part is not None:
        return diagnostic.part == part
    if diagnostic.code in _UNREAD_TEXT:
        return True
    if diagnostic.code == "nothing-recognised":
        return not getattr(pack, part)
    if diagnostic.code == "section-uncertain" and _has_stated_kind(pack):
        return False
    if diagnostic.code == "paper-missing":
        return part in ("minutes", "reports")
    cited = [pack.sections[index] for index in sections_of(diagnostic, pack.sections)]
    if part != "rag_tables":
        return any(section.kind in (_KIND_OF_PART[part], "other") for section in cited)
    if diagnostic.code == "section-uncertain":
        return False
    return diagnostic.code in _DOUBTFUL_TABLE or any(pack.section_of(table) in cited for table in pack.rag_tables)
