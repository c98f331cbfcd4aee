"""The C library gives the same results as Python on every available paper, and is memory-safe on random input."""

from __future__ import annotations

import io
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pikepdf
import pypdfium2
import pytest

from agendaparse.document import Page, Tag
from agendaparse.errors import SourceError
from agendaparse.readers.pdf import compiled_tagtree, tagtree
from agendaparse.readers.pdf.compiled_scanner import CompiledScanner
from agendaparse.readers.pdf.guard import STRUCTURE_ERRORS
from agendaparse.readers.pdf.library import HERE, library, library_path
from agendaparse.readers.pdf.scanner import PageScanner
from agendaparse.readers.source import open_source
from tests.readers.pdf.fuzz import tagged_pdf
from tests.support.corpus import fixture_pdfs
from tools.accuracy.papers import papers
from tools.folders import ROOT

pytestmark = [pytest.mark.extended, pytest.mark.skipif(library() is None, reason="installed without a compiler")]

SANITIZERS = ("-fsanitize=address,undefined,float-cast-overflow", "-fno-sanitize-recover=all")


def suites() -> dict[str, list[Path]]:
    found = {"fixtures": fixture_pdfs()}
    for paper in papers():
        found.setdefault(paper.suite, []).append(paper.path)
    return found


SUITES = suites()


def test_the_library_runs_on_the_oldest_manylinux() -> None:
    assert max(map(int, re.findall(rb"GLIBC_2\.(\d+)", library_path(HERE).read_bytes())), default=0) <= 17


def read_pages(scanner: PageScanner, count: int) -> list[Page | str]:
    found: list[Page | str] = []
    for index in range(count):
        try:
            found.append(scanner.read(index))
        except ValueError as error:
            found.append(str(error))
    return found


@pytest.mark.parametrize("paths", SUITES.values(), ids=list(SUITES))
def test_c_and_python_read_the_same_pages(paths: list[Path]) -> None:
    for path in paths:
        try:
            document = pypdfium2.PdfDocument(path)
        except pypdfium2.PdfiumError:  # another format, or damaged
            continue
        try:
            by_python = read_pages(PageScanner(document), len(document))
            assert read_pages(CompiledScanner(document, library()), len(document)) == by_python, path
        finally:
            document.close()


def tags_of(file: Path | bytes, *, compiled: bool = True) -> list[Tag]:
    source = open_source(file)
    with pytest.MonkeyPatch.context() as patch, source.stream() as stream, pikepdf.open(stream) as pdf:
        if not compiled:
            patch.setattr(tagtree, "library", lambda: None)
        return tagtree.read_tags(pdf, source)


@pytest.fixture
def python_reads(monkeypatch: pytest.MonkeyPatch) -> list[object]:
    """A list with an entry for each structure tree that the Python reader reads."""
    reads: list[object] = []
    read = tagtree._TreeReader.read
    monkeypatch.setattr(tagtree._TreeReader, "read", lambda self, kids: reads.append(self) or read(self, kids))
    return reads


@pytest.mark.parametrize("paths", SUITES.values(), ids=list(SUITES))
def test_c_and_python_read_the_same_structure_trees(paths: list[Path], python_reads: list[object]) -> None:
    fallbacks = 0
    for path in paths:
        python_reads.clear()
        try:
            found = tags_of(path)
        except (*STRUCTURE_ERRORS, pikepdf.PasswordError, SourceError):
            continue
        fallbacks += len(python_reads)
        assert found == tags_of(path, compiled=False), path
    assert fallbacks <= 1 + len(paths) // 20


@pytest.mark.parametrize("object_streams", [False, True])
def test_c_reads_role_maps_spans_and_alternative_text(object_streams: bool, python_reads: list[object]) -> None:
    cells = [Tag("TH", [(1, 1), (1, 2)], rowspan=2, colspan=3), Tag("TD")]
    figure = Tag("Figure", [(1, 3)], alt="A (green) tick")
    expected = [Tag("H1", [(1, 0)]), Tag("Table", [Tag("TR", cells)]), figure]
    assert tags_of(tagged_pdf(object_streams=object_streams)) == expected
    assert not python_reads


def resaved(change, **options) -> bytes:
    with pikepdf.open(io.BytesIO(tagged_pdf())) as pdf:
        change(pdf, pdf.Root.StructTreeRoot)
        pdf.save(saved := io.BytesIO(), **options)
    return saved.getvalue()


def test_c_reads_alternative_text_that_is_encrypted_or_referred_to(python_reads: list[object]) -> None:
    def refer(pdf: pikepdf.Pdf, root: pikepdf.Object) -> None:
        root.K[2].Alt = pdf.make_indirect(root.K[2].Alt)
        root.RoleMap = pdf.make_indirect(root.RoleMap)

    encrypted = resaved(lambda *_: None, encryption=pikepdf.Encryption(owner="secret", user=""))
    assert tags_of(encrypted) == tags_of(resaved(refer)) == tags_of(tagged_pdf())
    assert not python_reads


def test_a_role_map_with_references_falls_back_to_python(python_reads: list[object]) -> None:
    def refer(pdf: pikepdf.Pdf, root: pikepdf.Object) -> None:
        root.RoleMap.Unused = pdf.make_indirect(pikepdf.Array())

    assert tags_of(resaved(refer)) == tags_of(tagged_pdf())
    assert len(python_reads) == 1


def test_a_file_that_is_marked_but_has_no_tree_has_no_tags() -> None:
    def strip(pdf: pikepdf.Pdf, _: pikepdf.Object) -> None:
        pdf.Root.MarkInfo = pikepdf.Dictionary(Marked=True)
        del pdf.Root.StructTreeRoot

    assert tags_of(resaved(strip)) == []


def test_an_unusual_tree_falls_back_to_python(python_reads: list[object]) -> None:
    with_comment = tagged_pdf().replace(b"/Note (unused)", b"%a comment   \n")
    assert tags_of(with_comment) == tags_of(tagged_pdf())
    assert len(python_reads) == 1


def test_keyboard_interrupt_propagates_while_the_file_is_mapped(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def interrupted(*_: object) -> None:
        raise KeyboardInterrupt

    path = tmp_path / "tagged.pdf"
    path.write_bytes(tagged_pdf())
    monkeypatch.setattr(compiled_tagtree, "walk_tree", interrupted)
    with pytest.raises(KeyboardInterrupt):
        tags_of(path)


def test_a_library_built_from_other_sources_is_not_loaded(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    for file in (*HERE.glob("*.[ch]"), library_path(HERE)):
        shutil.copy(file, tmp_path)
    monkeypatch.setattr("agendaparse.readers.pdf.library.HERE", tmp_path)
    assert library.__wrapped__() is not None
    (tmp_path / "page.c").write_text("/* changed */")
    assert library.__wrapped__() is None


@pytest.mark.skipif(sys.platform != "linux" or not shutil.which("gcc"), reason="needs GCC on Linux")
def test_random_input_under_address_and_undefined_behaviour_sanitizers(tmp_path: Path) -> None:
    runtimes = [  # pikepdf throws C++ exceptions, which AddressSanitizer must be able to intercept
        subprocess.check_output(["gcc", f"-print-file-name={name}"], text=True).strip()
        for name in ("libasan.so", "libstdc++.so.6")
    ]
    if not all(map(os.path.isabs, runtimes)):
        pytest.skip("AddressSanitizer is not installed")
    built = tmp_path / "sanitized.so"
    flags = ("-g", "-shared", "-fPIC", "-ffp-contract=off", "-Wall", "-Wextra", "-Werror", *SANITIZERS)
    subprocess.run(["gcc", *flags, "-o", built, *HERE.glob("*.c"), "-lm"], check=True)
    environment = os.environ | {"LD_PRELOAD": " ".join(runtimes), "ASAN_OPTIONS": "detect_leaks=0"}
    command = [sys.executable, "-m", "tests.readers.pdf.fuzz", "--library", built]
    result = subprocess.run(
        command, cwd=ROOT, env=environment | {"PYTHONMALLOC": "malloc"}, capture_output=True, text=True
    )
    assert result.returncode == 0, result.stderr
