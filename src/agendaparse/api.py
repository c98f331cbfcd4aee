"""`parse`. `FileParser._parse_file` reads a file and lays it out, and `pipeline.stages.run_stages` does the rest."""

from __future__ import annotations

import logging
import os
from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager, nullcontext
from dataclasses import dataclass, field, replace
from functools import partial
from typing import TYPE_CHECKING, cast

from agendaparse.document import Document, DocumentLayout, Notice
from agendaparse.errors import NotAPdfError, UsageError
from agendaparse.grammar.part_marks import MarkedPart
from agendaparse.layout.tables.second_reader import TableReader, reread
from agendaparse.models import AgendaPack, PartName
from agendaparse.pipeline.layout import lay_out_pack
from agendaparse.pipeline.model_options import ModelLike, reader_of
from agendaparse.pipeline.parts import (
    FRONT_PARTS,
    MAX_SHORT_PAGES,
    LongPdf,
    checked_parts,
    only_parts,
    parse_first_pages,
    parse_front,
)
from agendaparse.pipeline.profile import using_profile
from agendaparse.pipeline.stages import run_stages
from agendaparse.readers import Engine, Form, Ocr, Tables, is_pdf, read
from agendaparse.readers.html.web_archive import encode_text
from agendaparse.readers.kept_documents import read_once
from agendaparse.readers.mail import is_mail
from agendaparse.readers.second_tables import camelot_reader
from agendaparse.readers.source import Source, SourceLike, open_source
from agendaparse.runtime.arguments import checks_types
from agendaparse.runtime.collector import collector_paused
from agendaparse.runtime.deadline import Deadline, checkpoint, working_until
from agendaparse.runtime.progress import ParseProgress
from agendaparse.runtime.progress import Progress as Progress
from agendaparse.utils.advice import warn_caller
from agendaparse.utils.pages import PageSelection, select_pages

if TYPE_CHECKING:
    from agendaparse.corrections import Corrections
    from agendaparse.model_reader.reader import ModelReader
    from agendaparse.profiles import ProfileLike

logger = logging.getLogger(__name__)


@checks_types("source", "model", "pages")
def parse(
    source: SourceLike | Sequence[SourceLike],
    *,
    name: str | Sequence[str] | None = None,
    timeout: float | None = None,
    password: str | None = None,
    engine: Engine = "auto",
    ocr: Ocr = "auto",
    pages: int | str | Iterable[int] | None = None,
    progress: Progress | None = None,
    form: Form | None = None,
    tables: Tables = "auto",
    corrections: str | os.PathLike[str] | Mapping[str, Corrections] | None = None,
    parts: PartName | Iterable[PartName] | None = None,
    profile: ProfileLike | None = None,
    model: ModelLike | ModelReader | None = None,
    answers: str | os.PathLike[str] | None = None,
) -> AgendaPack:
    """Parse an agenda pack, or any paper from one.

    Args:
        source: A path, bytes, a binary file, a web framework's upload or a PDF that is open in pdfplumber.
            A list of them is a pack published as several files, which are parsed separately and merged. So are the
            attachments of a saved e-mail. For a string of text, use `parse_text`.
        name: The file name, for a source such as bytes that has none, or a list of names for a list of files. A name
            such as "Item 5 Budget.pdf" helps to link a paper to its agenda item.
        timeout: The time limit in seconds. It is checked between pages and stages, and works in any thread.
        password: The password of an encrypted PDF.
        engine: The PDF text engine: "auto", "pdfium" (which "auto" selects) or the much slower "pdfplumber".
        ocr: Whether to read scanned pages by OCR: "auto" (if it is installed), True (fail if it is not) or False.
            True also reads again a scan that already has text.
        pages: The PDF pages to read, counted from 1: text such as "1-3,7", "10-end" or "all", one number, a list or a
            `range`. The default is all pages. Earlier pages are read too, to know what is private.
        progress: Called with the number of pages done and the total, which are equal only when the parse has finished.
            A file that is not a PDF counts as one page.
        form: The file format, if it should not be detected from the content: "pdf", "docx", "doc", "rtf", "odt",
            "markdown", "html", "text", "hocr", "alto" or "pdf2xml".
        tables: "camelot" reads the cells of a PDF's tables with camelot, and `table-uncertain` reports where it
            disagrees with the default, "auto".
        corrections: A corrections file saved from a review page, a folder of them, or the result of
            `agendaparse.corrections.load_corrections`. Those for this document are applied and listed in
            `AgendaPack.corrections`.
        parts: The fields of `AgendaPack` to fill, such as `["agenda"]`. The others stay empty. For "meeting",
            "membership" and "agenda", only the first pages of a PDF are read. If there are more, `quality` is None, and
            a supplement that is bound behind the pack adds no items.
        profile: The council's own names and wording: a `Profile`, the path of a TOML file or a mapping.
        model: A language model as a second reader, which may only point at printed text: its name on the server,
            "manual" for request files, a function from a request to its answer, or `ModelSettings`. Without it nothing
            is sent.
        answers: The folder of the model's stored answers; by default one in the user's cache. Without `model`, its
            answers are used and no model is called.

    Returns:
        The pack. Each record cites its page and box, and `diagnostics` lists anything uncertain.

    Raises:
        SourceError: The file cannot be found or read.
        NotAPdfError: The file is empty or its format is not supported.
        EncryptedError: The file is encrypted and the password is missing or wrong.
        DamagedError: No page of the file can be read.
        UsageError: An argument is invalid, the agendas are of two meetings, none of the pages exists, or OCR is
            required and not installed.
        ParseTimeoutError: The time limit was reached.
        ModelError: The model's server refuses the key or does not have the model.
    """
    files = FileParser(
        password=password, engine=engine, ocr=ocr, pages=select_pages(pages), progress=progress, form=form,
        tables=tables, corrections=corrections, parts=checked_parts(parts), name=name, timeout=timeout,
    )  # fmt: skip
    return files.parse_all(source, profile, model, answers)


@checks_types("model", "pages")
def parse_text(
    text: str,
    *,
    name: str | None = None,
    timeout: float | None = None,
    form: Form | None = None,
    pages: int | str | Iterable[int] | None = None,
    progress: Progress | None = None,
    corrections: str | os.PathLike[str] | Mapping[str, Corrections] | None = None,
    parts: PartName | Iterable[PartName] | None = None,
    profile: ProfileLike | None = None,
    model: ModelLike | ModelReader | None = None,
    answers: str | os.PathLike[str] | None = None,
) -> AgendaPack:
    """Parse a string of plain text, Markdown, HTML or OCR output.

    The options, the result and the errors are those of `parse` for a UTF-8 file with this text.
    """
    if "\n" not in text and text.lower().endswith((".pdf", ".docx", ".doc", ".html", ".md", ".txt")):
        warn_caller(f"{text[-80:]!r} was parsed as text. If it is the name of a file, call parse() instead.")
    with errors_about_text(text):
        return parse(
            encode_text(text), form=form, pages=pages, corrections=corrections, parts=parts,
            profile=profile, model=model, answers=answers, name=name, timeout=timeout, progress=progress,
        )  # fmt: skip


@contextmanager
def errors_about_text(text: str) -> Iterator[None]:
    """Reword the error for a string that is no paper, because its usual remedy is about a downloaded file."""
    try:
        yield
    except NotAPdfError as error:
        if error.remedy != NotAPdfError("").remedy:
            raise
        reworded = NotAPdfError(
            str(error) if text.strip() else "The text is empty, so there is nothing to parse.",
            remedy="Give the text of a paper. A blank or scanned page has none: give its PDF instead, for OCR.",
        )
        reworded.kind = error.kind
        raise reworded from None


@dataclass(frozen=True)
class FileParser:
    """Parses files with the options of `parse`. `expected` is the part that an `extract_` function asks for."""

    password: str | None = field(repr=False)
    engine: Engine
    ocr: Ocr
    pages: range | PageSelection | None
    progress: Progress | None
    form: Form | None
    tables: Tables
    corrections: str | os.PathLike[str] | Mapping[str, Corrections] | None
    parts: tuple[PartName, ...] | None
    expected: MarkedPart | None = None
    name: str | Sequence[str] | None = None
    timeout: float | None = None

    def parse_all(
        self,
        source: SourceLike | Sequence[SourceLike],
        profile: ProfileLike | None,
        model: ModelLike | ModelReader | None,
        answers: str | os.PathLike[str] | None,
    ) -> AgendaPack:
        """Parse one file, or parse several and merge them."""
        is_list = isinstance(source, list | tuple)
        files = cast("Sequence[SourceLike]", source if is_list else [source])
        if not files:
            raise UsageError("There is no file to parse.", remedy="Give at least one.")
        parser = self if len(files) == 1 else self._for_whole_papers()
        progress = ParseProgress(self.progress, len(files))
        with working_until(Deadline.after(self.timeout)), using_profile(profile), reader_of(model, answers) as reader:
            opened: Iterable[Source] = self._open_each(files)
            guarded = reader
            if reader is not None and reader.guards_private_text:
                opened = list(opened)
                guarded = replace(reader, withheld=reader.withheld | parser._withheld_pages(opened))
            packs = [parser._parse_file(file, guarded, progress, is_merged=is_list) for file in opened]
            pack = only_parts(self._with_unused_corrections(_merged(packs) if is_list else packs[0]), self.parts)
            checkpoint()
        progress.finish()
        return pack

    def _withheld_pages(self, files: Sequence[Source]) -> frozenset[tuple[str, int | None]]:
        """Read several files by the rules alone, before a model sees any: an agenda may close another's item."""
        if len(files) == 1 and not (self.form is None and is_mail(files[0])):
            return frozenset()
        from agendaparse.matching.exempt.withholding import pages_of, withheld_sections  # slow to import

        parser = replace(self, progress=None, parts=None)
        unreported = ParseProgress(None, len(files))
        merged = _merged([parser._parse_file(file, None, unreported, is_merged=True) for file in files])
        return pages_of(merged, withheld_sections(merged))

    def _open_each(self, files: Sequence[SourceLike]) -> Iterator[Source]:
        """Open the files one at a time, under the names that the caller gave."""
        if self.name is None:
            return map(open_source, files)
        names = [self.name] if isinstance(self.name, str) else list(self.name)
        if len(names) != len(files):
            raise UsageError(
                f"The number of names ({len(names)}) is not the number of files ({len(files)}).",
                remedy="Give `name` a list with one name for each file.",
            )
        return (open_source(file).named(name) for file, name in zip(files, names, strict=True))

    def _for_whole_papers(self) -> FileParser:
        """The parser for the files of one pack. None is a fragment, because another may have the expected part."""
        return replace(self, expected=None)

    def _parse_file(
        self, opened: Source, reader: ModelReader | None, progress: ParseProgress, *, is_merged: bool
    ) -> AgendaPack:
        """Read a file, lay it out, run the later stages and apply its corrections."""
        logger.debug("Parsing %r", opened.name)
        if self.form is None and is_mail(opened):
            from agendaparse.pipeline.merge.mail import parse_mail  # slow to import, like all of `merge`

            parser = self._for_whole_papers()
            return parse_mail(opened, partial(parser._parse_file, reader=reader, progress=progress, is_merged=True))
        progress.start_file()
        table_reader = camelot_reader(opened, self.password) if self.tables == "camelot" else None
        on_page = progress.count_pages if self.progress else None

        paused = collector_paused() if reader is None else nullcontext()  # a model may take minutes to answer
        with paused:
            pack = None
            if self.pages is None and self.corrections is None and reader is None and is_pdf(opened, self.form):
                pack = self._parse_front(opened, table_reader, on_page, is_merged=is_merged)
            if pack is None:
                read_file = partial(self._read, opened, self.pages, self.ocr, on_page)
                layout = _layout_of(read_once(opened, read_file), table_reader)
                pack = self._parse_layout(opened, layout, reader)
                del layout  # or the collector would scan all of its objects as soon as it resumes
        if self.corrections is None:
            return pack
        from agendaparse.corrections import load_corrections, with_corrections

        by_hash = self.corrections if isinstance(self.corrections, Mapping) else load_corrections(self.corrections)
        return with_corrections(pack, by_hash)

    def _parse_layout(self, opened: Source, layout: DocumentLayout, reader: ModelReader | None) -> AgendaPack:
        """Run the later stages. If only some pages were requested, those before them still say what is private."""

        def run(reader: ModelReader | None) -> AgendaPack:
            return run_stages(layout, reader=reader, model_parts=self.parts, expected=self.expected).pack

        def lay_out_text(pages: Container[int]) -> DocumentLayout:
            document = read(
                opened, password=self.password, engine=self.engine, ocr=self.ocr, pages=pages, form=self.form,
                with_pictures=False,
            )  # fmt: skip
            return _layout_of(document, None)

        if self.pages is None or not layout.source.is_excerpt:
            return run(reader)
        from agendaparse.pipeline.excerpts import parse_excerpt  # slow to import

        return parse_excerpt(layout, self.pages, reader, run, lay_out_text)

    def _with_unused_corrections(self, pack: AgendaPack) -> AgendaPack:
        """Warn if the corrections are for none of the files. They need not be for each of them."""
        if self.corrections is None or isinstance(self.corrections, Mapping):
            return pack
        from agendaparse.corrections.unused import with_unused_noted

        return with_unused_noted(pack, self.corrections)

    def _parse_front(
        self, pdf: Source, table_reader: TableReader | None, progress: Progress | None, *, is_merged: bool
    ) -> AgendaPack | None:
        """Parse only the first pages of a PDF, or return None if what the caller wants needs all of them."""

        def lay_out_pages(pages: Container[int] | None, ocr: Ocr = self.ocr) -> DocumentLayout:
            return _layout_of(self._read(pdf, pages, ocr, progress), table_reader)

        if self.expected is None:
            return parse_front(lay_out_pages, parse_layout, self.parts, merged=is_merged)
        from agendaparse.readers.pdf.skimming import peek_page_count, skim_pages  # slow to import

        if self.expected not in FRONT_PARTS or peek_page_count(pdf, self.password) <= MAX_SHORT_PAGES:
            return None
        without_ocr = partial(lay_out_pages, None, ocr=False) if self.ocr == "auto" else None
        long_pdf = LongPdf(lay_out_pages, partial(skim_pages, pdf, self.password), without_ocr)
        return parse_first_pages(long_pdf, parse_layout, self.expected)

    def _read(self, opened: Source, pages: Container[int] | None, ocr: Ocr, progress: Progress | None) -> Document:
        document = read(
            opened, password=self.password, engine=self.engine, ocr=ocr, pages=pages, progress=progress,
            form=self.form,
        )  # fmt: skip
        if self.pages is not None:
            _warn_of_missing_pages(document, self.pages, opened.called)
            _note_skipped_pages(document, self.pages)
        return document


def _merged(packs: Sequence[AgendaPack]) -> AgendaPack:
    from agendaparse.pipeline.merge.packs import merge_packs

    return merge_packs(packs)


def parse_layout(layout: DocumentLayout, parts: tuple[PartName, ...] | None = None) -> AgendaPack:
    """Parse a document after layout, for the given parts or for all."""
    return run_stages(layout, parts).pack


def _warn_of_missing_pages(document: Document, pages: range | PageSelection, name: str) -> None:
    """A range may run past the end, as in "the first forty", but one that starts there is a mistake."""
    if not (document.paged and document.cited):
        warn_caller(f"{name} has no fixed pages, so all of it was read. Leave out `pages`, or give a PDF.")
    elif isinstance(pages, PageSelection) and (start := max(span.start for span in pages.spans)) > document.page_count:
        warn_caller(f"{name} has no page {start}. Its pages are 1 to {document.page_count}.")


def _note_skipped_pages(document: Document, pages: Container[int]) -> None:
    total = document.page_count if document.paged and document.cited else 0
    count = sum(number in pages for number in range(1, total + 1))
    if count < total:
        message = f"{count} of the {total} pages were requested; the result leaves out the others."
        document.notes.append(Notice("pages-skipped", message))
        document.is_excerpt = True


def _layout_of(document: Document, table_reader: TableReader | None) -> DocumentLayout:
    checkpoint()
    layout = lay_out_pack(document)
    if table_reader is not None:
        reread(layout, table_reader)
    return layout
