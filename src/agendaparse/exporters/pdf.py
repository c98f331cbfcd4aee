"""Save the papers of a pack as PDFs of their own."""

import os
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from io import BytesIO
from itertools import groupby
from pathlib import Path
from typing import Final, cast

import pikepdf

from agendaparse.document import Notice
from agendaparse.errors import DamagedError, EncryptedError, UsageError
from agendaparse.exporters.output_files.paths import check_output
from agendaparse.exporters.output_files.writing import is_stream, writing_output
from agendaparse.exporters.pdf_blanking import blank_unseen_parts
from agendaparse.exporters.pdf_pages import copy_pages
from agendaparse.exporters.pdf_pictures import replace_by_pictures
from agendaparse.grammar import lazy_regex as regex
from agendaparse.models import AgendaPack, ItemPapers, Section
from agendaparse.models.displayed import Displayed
from agendaparse.models.navigation import file_of, parsed_file
from agendaparse.readers import PDF, papers_in
from agendaparse.readers.pdf.guard import STRUCTURE_ERRORS, Guard
from agendaparse.readers.pdf.opening import open_structure, reason_of
from agendaparse.readers.source import Source, SourceLike, open_source
from agendaparse.runtime.arguments import checks_types
from agendaparse.runtime.interruptions import reraise_interruption
from agendaparse.utils.grouping import group_pairs
from agendaparse.utils.paths import expand_home

MAX_NAME_CHARS: Final = 60  # at four bytes each, they still fit in a file name
_LETTERS_AND_DIGITS: Final = regex.compile(r"[\p{L}\p{N}]+")

_Page = tuple[str | None, int]
"""A value of `where.file`, and a PDF page of that file."""


@dataclass(frozen=True, slots=True)
class SavedPdf(Displayed):
    """A PDF that was saved from a pack.

    Attributes:
        path: The new file.
        pages: The PDF pages of the original that it has, from 1.
        shared_pages: Those of them that also show a part of another paper.
        picture_pages: Those of them that were saved as pictures, because they hide words.
    """

    path: Path
    pages: tuple[int, ...]
    shared_pages: tuple[int, ...]
    picture_pages: tuple[int, ...] = ()


@checks_types("source")
def save_pdf(
    source: SourceLike | Source | Sequence[SourceLike | Source],
    papers: Section | ItemPapers | Sequence[Section],
    path: str | os.PathLike[str],
    *,
    pack: AgendaPack,
    password: str | None = None,
    overwrite: bool = False,
) -> SavedPdf:
    """Save the pages of a section, or of an item's papers, as one PDF without other pages or what they hide.

    Args:
        source: The PDF or e-mail that was parsed, or the files of a merged pack.
        papers: A section, several sections, or the result of `pack.papers_for`.
        path: The file to write. Its folder is created if it is missing.
        pack: The pack that the papers are from. It identifies their file, and shows which pages they share.
        password: The password of the source. The new file has none.
        overwrite: Replace a file that exists.

    Returns:
        The path and its pages. Pages are copied whole, so check `shared_pages` before you pass the file on.

    Raises:
        UsageError: The papers are not from this pack and PDF, or the file exists.
        EncryptedError: The password is missing or wrong.
        DamagedError: The pages cannot be copied.
        SourceError: A file cannot be read or written.
    """
    if isinstance(papers, ItemPapers):
        papers = papers.sections
    sections = [papers] if isinstance(papers, Section) else list(papers)
    if not sections:
        raise UsageError("There are no papers to save.", remedy="Choose an item whose `sections` is not empty.")
    if any(section not in pack.sections for section in sections):
        raise UsageError("The papers are not sections of this pack.", remedy="Take them from `pack.sections`.")
    files = cast("Sequence[SourceLike]", source if isinstance(source, list | tuple) else [source])
    sources = list(map(open_source, files))
    (saved,) = save_each(sources, pack, {Path(expand_home(path)): sections}, password=password, overwrite=overwrite)
    return saved


def file_names(pack: AgendaPack) -> dict[str, Section]:
    """Name a file for each paper, such as "03-item-5-budget.pdf". Only letters and digits are taken from a title."""
    sections = [section for section in pack.sections if section.kind != "blank"]
    digits = max(2, len(str(len(sections))))
    names = {}
    for number, section in enumerate(sections, 1):
        item = f"item {section.agenda_item}" if section.agenda_item else ""
        words = _LETTERS_AND_DIGITS.findall(f"{number:0{digits}} {item} {section.title or section.kind}".lower())
        stem = "-".join(words)[:MAX_NAME_CHARS].rstrip("-")
        names[f"{stem}.pdf"] = section
    return names


def save_each(
    sources: Sequence[Source],
    pack: AgendaPack,
    targets: Mapping[Path, Sequence[Section]],
    *,
    password: str | None,
    overwrite: bool,
) -> Iterator[SavedPdf]:
    """Save several PDFs, as `save_pdf` does. All sources and paths are checked before the first is written."""
    for path in targets:
        _check_target(path, sources, overwrite=overwrite)
    by_hash = {paper.sha256: paper for source in sources for paper in papers_in(source)}
    needed = group_pairs((file_of(section), section) for sections in targets.values() for section in sections)
    with ExitStack() as stack:
        originals: dict[str | None, pikepdf.Pdf] = {}
        pictures: dict[str | None, set[int]] = {}
        for name, papers in needed.items():
            numbers = {number for _, number in _pages_of(papers)}
            source = _source_of(name, pack, by_hash)
            originals[name] = stack.enter_context(_open(source, password))
            Guard(originals[name], size=source.size).require(sorted(numbers), source.called)
            with _reporting_damage():
                pictures[name] = replace_by_pictures(originals[name], source, password, numbers)
        for path, sections in targets.items():
            pages = _pages_of(sections)
            content = _pdf_of(pages, originals)
            with writing_output(path, create_folder=True) as draft:
                draft.write_bytes(content)
            others = set(_pages_of(section for section in pack.sections if section not in sections))
            shared = tuple(number for file, number in pages if (file, number) in others)
            pictured = tuple(number for file, number in pages if number in pictures[file])
            yield SavedPdf(path, tuple(number for _, number in pages), shared, pictured)


def _check_target(path: Path, sources: Sequence[Source], *, overwrite: bool) -> None:
    check_output(path, "pdf", inputs=[source.path for source in sources])
    if os.path.lexists(path) and not overwrite and not is_stream(path):
        raise UsageError(
            f"{str(path)!r} exists already, so nothing was saved.",
            remedy="Save somewhere else, or add --overwrite (in Python, overwrite=True).",
        )


def _source_of(name: str | None, pack: AgendaPack, by_hash: Mapping[str, Source]) -> Source:
    """The given file that has the content of one file of a pack."""
    parsed = parsed_file(pack, name)
    called = repr(parsed.name) if parsed.name else "the document"
    if parsed.media_type != PDF:
        raise UsageError(
            f"Pages can be saved only from a PDF, and {called} is not one.",
            remedy="Convert it to PDF first, or save the text of a paper with `section.to_markdown()`.",
        )
    if parsed.sha256 not in by_hash:
        raise UsageError(
            f"The papers were read from {called}, which was not given or has changed.",
            remedy="Give the same file or files as to `parse`.",
        )
    return by_hash[parsed.sha256]


def _open(source: Source, password: str | None) -> pikepdf.Pdf:
    damage: list[Notice] = []
    pdf = open_structure(source, password, damage)
    if pdf is not None:
        return pdf
    if damage:
        raise DamagedError(f"{source.called} is too damaged for its pages to be copied.")
    raise EncryptedError(source.name or None, password_given=password is not None)


def _pages_of(sections: Iterable[Section]) -> list[_Page]:
    return list(dict.fromkeys((file_of(section), number) for section in sections for number in section.pages))


def _pdf_of(pages: Sequence[_Page], originals: Mapping[str | None, pikepdf.Pdf]) -> bytes:
    content = BytesIO()
    with _reporting_damage(), pikepdf.new() as pdf:
        for file, run in groupby(pages, lambda page: page[0]):
            copy_pages(originals[file], [number for _, number in run], pdf)
        blank_unseen_parts(pdf)
        pdf.save(content, min_version=max(original.pdf_version for original in originals.values()))
    return content.getvalue()


@contextmanager
def _reporting_damage() -> Iterator[None]:
    try:
        yield
    except STRUCTURE_ERRORS as error:
        reraise_interruption(error)
        raise DamagedError(f"The PDF is too damaged for its pages to be copied: {reason_of(error)}") from error
