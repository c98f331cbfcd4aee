"""For a caller who asks for one part: whether the input is a fragment of it, and which warnings concern it."""

from collections.abc import Iterator
from dataclasses import replace
from typing import Final

from agendaparse.document import Block
from agendaparse.extractors.agenda.label import read_agenda
from agendaparse.grammar.part_marks import MarkedPart, is_bare_agenda, may_be_fragment
from agendaparse.grammar.vocabulary import PaperKind, active
from agendaparse.models import AgendaPack, Diagnostic, Section, SectionKind
from agendaparse.models.navigation import SectionIndex
from agendaparse.models.seriousness import warnings_in
from agendaparse.pipeline.checks.completeness.printed import lines_of
from agendaparse.pipeline.checks.quality import sections_of
from agendaparse.pipeline.records import Stages, check_pack, read_papers
from agendaparse.pipeline.split import SplitPack, split_at
from agendaparse.split.starts import Place

MAX_FRAGMENT_WORDS = 1000  # outside tables; a longer paper shows its own kind

_KIND_OF_PART: Final[dict[MarkedPart, PaperKind]] = {
    "membership": "front_sheet",
    "agenda": "front_sheet",
    "minutes": "minutes",
    "reports": "report",
}
"""The kind of paper that each part is read from. RAG tables are read in any."""

_NOTHING_FOUND: Final[dict[MarkedPart, str]] = {
    "membership": "No members were found. A typical list is 'Members: Cllr Ann Ash (Chair), Cllr Bo Elm'.",
    "agenda": "No agenda items were found. A typical agenda has a line such as '1. Apologies' for each item.",
    "minutes": "No minutes were found. Typical minutes have lines that start with 'Present:' or 'Resolved:'.",
    "reports": "No report was found. A typical report has a title and a line that starts with 'Recommendation:'.",
    "rag_tables": "No RAG table was found. A typical table has a header such as 'Action | Status' above its rows.",
}

_UNREAD_TEXT: Final = frozenset(
    """content-not-read document-repaired extractor-failed files-enclosed language-unsupported no-text-layer
    line-breaks-missing not-as-named ocr-failed page-incomplete page-unreadable spaces-missing
    table-in-other-file text-undecodable""".split()
)
"""The codes that mean that some text was not read. It may have held any part."""

_DOUBTFUL_TABLE: Final = frozenset({"picture-not-read", "ocr-uncertain"})
"""The codes that concern RAG tables even in a paper where none was found."""


def read_fragment(split: SplitPack, pack: AgendaPack, part: MarkedPart) -> Stages | None:
    """Read a document again as the kind of paper that has a part. None if it is no fragment of that part.

    `split` and `pack` are its first reading. The second uses only the rules, but still reports that a model failed.
    """
    kind = _KIND_OF_PART.get(part)
    section = _only_short_paper(pack)
    if getattr(pack, part) or kind is None or section is None or active().kind is not None:
        return None
    lines = list(_lines(section))
    if _is_plainly_another_part(pack) or not may_be_fragment(part, lines):
        return None
    kinds: dict[Place, SectionKind] = {
        paper.place: "blank" if paper.kind == "blank" else kind for paper in split.papers
    }
    split = split_at(split, kinds)._replace(diagnostics=())  # the kind is no longer uncertain
    if part == "agenda" and is_bare_agenda(lines):
        split = _under_agenda_heading(split)
    stages = check_pack(read_papers(split))
    fragment = stages.pack
    if not getattr(fragment, part):
        return None
    failures = [diagnostic for diagnostic in pack.diagnostics if diagnostic.code == "model-failed"]
    return stages._replace(pack=fragment.model_copy(update={"diagnostics": (*fragment.diagnostics, *failures)}))


def _only_short_paper(pack: AgendaPack) -> Section | None:
    """The only paper of a document, if it is short enough to be a fragment."""
    papers = [section for section in pack.sections if section.kind != "blank"]
    if len(papers) != 1:
        return None
    words = sum(len(block.text.split()) for block in papers[0].blocks if block.table is None)
    return papers[0] if words <= MAX_FRAGMENT_WORDS else None


def _under_agenda_heading(split: SplitPack) -> SplitPack:
    """Read the agenda as if it had its heading, which a single item and a list without numbers need."""
    items = [item for paper in split.papers if paper.kind != "blank" for item in paper.items]
    heading = Block(kind="heading", text="Agenda")
    agenda = read_agenda([heading, *items])
    return split._replace(agenda=replace(agenda, printed=items, heading=None))


def _lines(section: Section) -> Iterator[str]:
    """Each block with its number, and each row of a table."""
    for block in section.blocks:
        if block.table:
            yield from lines_of([block])
        else:
            yield block.full_text


def _is_plainly_another_part(pack: AgendaPack) -> bool:
    """Whether a paper has what only minutes, a report or the notice of a meeting have."""
    if any(minutes.attendance or minutes.decisions() for minutes in pack.minutes):
        return True
    if any(report.recommendations for report in pack.reports):
        return True
    return bool(pack.agenda and pack.meeting and pack.meeting.date)


def warnings_about(pack: AgendaPack, part: MarkedPart) -> list[Diagnostic]:
    """The warnings and errors that concern one part of a pack, most serious first."""
    found = [diagnostic for diagnostic in warnings_in(pack.diagnostics) if _concerns(diagnostic, pack, part)]
    if found or getattr(pack, part) or not _is_unread_fragment(pack, part):
        return found
    return [Diagnostic(code="nothing-recognised", message=_NOTHING_FOUND[part], part=part)]


def _is_unread_fragment(pack: AgendaPack, part: MarkedPart) -> bool:
    """Whether a document that lacks a part was probably meant as one. A paper of a dated meeting may just have none."""
    paper = _only_short_paper(pack)
    if paper is None or _has_date(pack):
        return False
    has_other_part = pack.membership or pack.agenda or pack.rag_tables or _is_plainly_another_part(pack)
    return not has_other_part or may_be_fragment(part, list(_lines(paper)))


def _has_date(pack: AgendaPack) -> bool:
    if pack.meeting and pack.meeting.date:
        return True
    return any(minutes.date for minutes in pack.minutes) or any(report.date for report in pack.reports)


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
