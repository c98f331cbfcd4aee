"""What is written in C held against what Python does without it, on every paper at hand."""

from __future__ import annotations

from pathlib import Path

import pikepdf
import pypdfium2
import pytest

from agendaparse.document import Page, Tag
from agendaparse.readers.pdf import elements, tagtree
from agendaparse.readers.pdf.guard import STRUCTURE_ERRORS
from agendaparse.readers.pdf.library import library
from agendaparse.readers.pdf.page import CompiledScanner
from agendaparse.readers.pdf.pdfium import PageScanner
from agendaparse.readers.source import Source, open_source
from tests.corpus import fixture_pdfs
from tests.gate.papers import papers

pytestmark = pytest.mark.skipif(library() is None, reason="installed without a compiler")


def suites() -> dict[str, list[Path]]:
    found = {"fixtures": fixture_pdfs()}
    for paper in papers():
        found.setdefault(paper.suite, []).append(paper.path)
    return found


SUITES = suites()


def pages(scanner: PageScanner, count: int) -> list[Page | str]:
    found: list[Page | str] = []
    for index in range(count):
        try:
            found.append(scanner.read(index))
        except ValueError as error:
            found.append(str(error))
    return found


@pytest.mark.parametrize("suite", SUITES)
def test_pages_are_the_same(suite: str) -> None:
    for path in SUITES[suite]:
        try:
            document = pypdfium2.PdfDocument(path)
        except pypdfium2.PdfiumError:  # another form, or damaged
            continue
        try:
            by_python = pages(PageScanner(document), len(document))
            assert pages(CompiledScanner(document, library()), len(document)) == by_python, path
        finally:
            document.close()


@pytest.mark.parametrize("suite", SUITES)
def test_structure_trees_are_the_same(suite: str, monkeypatch: pytest.MonkeyPatch) -> None:
    for path in SUITES[suite]:
        source = open_source(path)
        try:
            found = _tags(source)
        except STRUCTURE_ERRORS:
            continue
        with monkeypatch.context() as patched:
            patched.setattr(tagtree, "library", lambda: None)
            assert found == _tags(source), path


def _tags(source: Source) -> list[Tag]:
    with pikepdf.open(source.path) as pdf:
        return tagtree.read_tags(pdf, source)


def test_an_interrupt_while_the_file_is_mapped_stays_an_interrupt(monkeypatch: pytest.MonkeyPatch) -> None:
    def interrupted(view: object, *_: object) -> None:
        raise KeyboardInterrupt

    monkeypatch.setattr(elements, "_elements_in", interrupted)
    source = open_source(SUITES["fixtures"][0])
    with pikepdf.open(source.path) as pdf, pytest.raises(KeyboardInterrupt):
        elements.elements_of(pdf, source, library())
