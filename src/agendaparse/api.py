"""`parse`: the whole way from a file to an `AgendaPack`, one room after the other."""

from __future__ import annotations

import gc
import os
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from typing import TypeVar, cast

from agendaparse import models
from agendaparse.checks import check_pack
from agendaparse.corrections import Corrections, with_corrections
from agendaparse.document import Box, Document, LaidDocument, Note
from agendaparse.errors import UsageError
from agendaparse.extractors import (
    extract_agenda,
    extract_blocks,
    extract_meeting,
    extract_membership,
    extract_minutes,
    extract_rag_tables,
    extract_report,
    extract_work_plans,
)
from agendaparse.extractors.agenda import full_numbers
from agendaparse.extractors.context import Context
from agendaparse.extractors.settle import file_minutes, settle_meeting, settle_minutes, settle_tables
from agendaparse.extractors.support import settle_kinds
from agendaparse.layout import TableReader, lay_out, reread
from agendaparse.merge import merge_packs
from agendaparse.models.common import number_key
from agendaparse.readers import Engine, Form, Ocr, SourceLike, Tables, camelot_reader, open_source, read
from agendaparse.roles.agenda import Agenda
from agendaparse.roles.front import FrontSheet, label_agenda, label_front_sheet
from agendaparse.roles.minutes import label_minutes
from agendaparse.roles.report import label_report, label_tables
from agendaparse.split import Paper, cases_in, cut_openings, first_announced, front_paper, label_pages, split

T = TypeVar("T")
Progress = Callable[[int, int], None]


def parse(
    source: SourceLike | Sequence[SourceLike],
    *,
    password: str | None = None,
    engine: Engine = "auto",
    ocr: Ocr = "auto",
    pages: range | None = None,
    progress: Progress | None = None,
    form: Form | None = None,
    tables: Tables = "auto",
    corrections: str | os.PathLike[str] | Mapping[str, Corrections] | None = None,
) -> models.AgendaPack:
    """Parse an agenda pack, or any part of one.

    Args:
        source: A path, bytes, or a file open in binary mode; a list of them for a pack that was published as several
            files, which are parsed one by one and merged.
        password: What opens an encrypted document.
        engine: "auto" (the fast engine), "pdfium" or "pdfplumber" (slow, a second opinion).
        ocr: Whether pages that are pictures are read by OCR: "auto" (where it is installed), True (it must be) or
            False. Pages with text never pay for it.
        pages: Physical pages wanted, from 1, such as `range(1, 41)`; all when None.
        progress: Called after each page read with the number of pages done and the number wanted.
        form: "pdf", "docx", "doc", "rtf", "odt", "markdown", "html", "text", "hocr", "alto" or "pdf2xml", where the
            content would be taken for another.
        tables: "auto", or "camelot" to have camelot read the cells of the tables in a PDF; where it sees others than
            we do, `table-uncertain` says so.
        corrections: A file that a review saved, a folder of them, or what `load_corrections` made of one. Those of this
            paper's content are applied; `AgendaPack.corrections` keeps what had been read.

    Returns:
        The pack: what was found, where it was found, and every doubt in `diagnostics`.

    Raises:
        SourceError: The file cannot be found or read.
        NotAPdfError: It is empty or of a kind that is not read.
        EncryptedError: It is locked, and no password or a wrong one was given.
        DamagedError: Not one page of it can be read.
        UsageError: The engine or form is unknown, none of the pages wanted exists, OCR is demanded and not installed,
            or the list is empty.
    """
    if isinstance(source, list | tuple):
        if not source:
            raise UsageError("There is no file to parse.", remedy="Give at least one.")
        packs = (
            parse(
                one,
                password=password,
                engine=engine,
                ocr=ocr,
                pages=pages,
                progress=progress,
                form=form,
                tables=tables,
                corrections=corrections,
            )
            for one in source
        )
        return merge_packs(list(packs))
    if tables not in ("auto", "camelot"):
        raise UsageError(f"There is no reader of tables {tables!r}.", remedy='Use "auto" or "camelot".')
    with _collector_paused():
        one = open_source(cast("SourceLike", source))
        second = camelot_reader(one, password) if tables == "camelot" else None
        # Not named: the document is freed before the collector wakes, and is not walked by it.
        pack = assemble(
            read(one, password=password, engine=engine, ocr=ocr, pages=pages, progress=progress, form=form), second
        )
    return pack if corrections is None else with_corrections(pack, corrections)


@contextmanager
def _collector_paused() -> Iterator[None]:
    """Hold the cycle collector while thousands of small, acyclic objects are made: it would walk them again and again.

    Nothing is kept longer for it: what a page no longer needs is freed by reference count as ever.
    """
    was_on = gc.isenabled()
    gc.disable()
    try:
        yield
    finally:
        if was_on:
            gc.enable()


def assemble(document: Document, second: TableReader | None = None) -> models.AgendaPack:
    """Make the pack of a document that has been read; `second` reads its tables anew."""
    laid = lay_out(document)
    if second is not None:
        reread(laid, second)
    return gather(laid)


def gather(laid: LaidDocument) -> models.AgendaPack:
    """Make the pack of a document after layout."""
    document = laid.source
    cut_openings(laid)
    label_pages(laid.pages)
    labels = {page.number: page.printed for page in laid.pages if page.printed is not None}
    cited = document.paged and document.cited
    ctx = Context(labels, document.properties, paged=cited, measured=document.measured)
    labelled_agenda, filed = _agenda(laid, ctx)
    agenda = tuple(item for _, item in filed)
    titles = {number: item.title for number, item in filed if number and item.title}
    agenda_end = max((place.page or 0 for item in agenda for place in item.where), default=0)
    cut = split(laid, _announced(filed), titles, agenda_end)
    papers = cut.papers
    settle_kinds(papers, ctx, listed=bool(agenda))
    file_minutes(papers, filed)
    sheet = ctx.guarded(label_front_sheet, papers, ctx.properties, labelled_agenda) or FrontSheet()
    meeting = settle_meeting(ctx.guarded(extract_meeting, sheet, ctx))
    minutes = _each(ctx, _minutes, [paper for paper in papers if paper.kind == "minutes"])
    reports = _reports(ctx, papers, filed)
    pack = models.AgendaPack(
        source=_source(document),
        meeting=meeting,
        membership=ctx.guarded(extract_membership, sheet, ctx) or (),
        agenda=agenda,
        minutes=settle_minutes(minutes, meeting),
        rag_tables=settle_tables(_several(ctx, extract_rag_tables, papers), reports),
        reports=reports,
        work_plans=_several(ctx, extract_work_plans, papers),
        sections=tuple(_section(paper, ctx) for paper in papers),
    )
    check_pack(pack, cut, ctx)
    noted = (_diagnostic(note, ctx) for note in (*document.notes, *laid.notes, *cut.notes))
    return pack.model_copy(update={"diagnostics": (*noted, *ctx.diagnostics)})


def _agenda(laid: LaidDocument, ctx: Context) -> tuple[Agenda, list[tuple[str | None, models.AgendaItem]]]:
    """The labelled agenda and its items, each with the number that papers are filed by.

    They are read again where the papers that they announce begin on what was taken for a page of the agenda.
    """
    front = front_paper(laid)
    said = len(ctx.diagnostics)
    labelled, filed = _filed(ctx, front)
    first = first_announced(laid, _announced(filed)) if laid.paged else None
    if front is not None and first is not None and first <= front.last_page:
        del ctx.diagnostics[said:]
        labelled, filed = _filed(ctx, front_paper(laid, first))
    return labelled, filed


def _filed(ctx: Context, front: Paper | None) -> tuple[Agenda, list[tuple[str | None, models.AgendaItem]]]:
    if front is not None and len(front.likely) > 1:
        said = len(ctx.diagnostics)
        settle_kinds([front], ctx)
        del ctx.diagnostics[said:]  # told of the section, when the whole is cut
        if front.kind not in ("front_sheet", "supplement_letter"):
            return Agenda(), []
    labelled = ctx.guarded(label_agenda, [front] if front else []) or Agenda()
    agenda = ctx.guarded(extract_agenda, labelled, ctx) or ()
    return labelled, list(zip(full_numbers(agenda), agenda, strict=True))


def _announced(filed: Sequence[tuple[str | None, models.AgendaItem]]) -> dict[str, tuple[int, int]]:
    """Printed page range of each numbered item."""
    return {number: (item.pages.first, item.pages.last) for number, item in filed if number and item.pages}


def _several(
    ctx: Context, extract: Callable[[Sequence[Paper], Context], tuple[T, ...]], papers: Sequence[Paper]
) -> tuple[T, ...]:
    return ctx.guarded(extract, papers, ctx) or ()


def _each(ctx: Context, extract: Callable[[Paper, Context], T | None], papers: Sequence[Paper]) -> tuple[T, ...]:
    found = (ctx.guarded(extract, paper, ctx) for paper in papers)
    return tuple(one for one in found if one is not None)


def _minutes(paper: Paper, ctx: Context) -> models.Minutes:
    return extract_minutes(label_minutes(paper.items), paper, ctx)


def _reports(
    ctx: Context, papers: Sequence[Paper], filed: Sequence[tuple[str | None, models.AgendaItem]]
) -> tuple[models.Report, ...]:
    pages = {number_key(number): item.pages for number, item in filed if number}
    reports: list[models.Report] = []
    for paper in papers:
        if paper.kind == "report":
            appendices = [other for other in papers if other.parent is paper]
            parts = cases_in(paper)
            for part in parts:
                if part is not parts[0] and reports:
                    part.agenda_item = part.agenda_item or reports[-1].agenda_item
                report = ctx.guarded(_report, part, appendices if part is parts[-1] else [], ctx)
                if report is None:
                    continue
                reports.append(report.model_copy(update={"pages": pages.get(number_key(report.agenda_item or ""))}))
                if len(parts) == 1 and not paper.bookmarked:
                    paper.title = report.title or paper.title
    return tuple(reports)


def _report(paper: Paper, appendices: Sequence[Paper], ctx: Context) -> models.Report:
    structure = label_report(paper.items, paper.running_heads, paper.title if paper.bookmarked else None)
    return extract_report(structure, paper, [table for one in appendices for table in label_tables(one.items)], ctx)


def _source(document: Document) -> models.Source:
    return models.Source(
        name=document.name or None,
        sha256=document.sha256,
        media_type=document.media_type,
        page_count=document.page_count or None,
        title=document.properties.get("Title") or None,
        producer=document.properties.get("Producer") or None,
        text_layer=document.text_layer,
        language=document.language.split("-")[0].lower() if document.language else None,
    )


def _section(paper: Paper, ctx: Context) -> models.Section:
    return models.Section(
        kind=paper.kind,
        title=paper.title,
        agenda_item=paper.agenda_item,
        first_page=paper.first_page if ctx.paged else None,
        last_page=paper.last_page if ctx.paged else None,
        blocks=ctx.guarded(extract_blocks, paper, ctx) or (),
        where=tuple(
            dict.fromkeys(
                ctx.place(page.number, Box(0.0, 0.0, page.width, page.height) if page.width else None)
                for page in paper.pages
            )
        ),
    )


def _diagnostic(note: Note, ctx: Context) -> models.Diagnostic:
    where: tuple[models.Where, ...] = ()
    if note.page is not None:
        where = (ctx.place(note.page, note.box),)
    return models.Diagnostic(code=note.code, message=note.message, where=where)
