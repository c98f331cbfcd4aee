"""Scans from file to pack: with Tesseract, without it, and with an engine that fails."""

import io
import textwrap
from collections.abc import Sequence
from functools import cache

import pypdfium2
import pytest
from pikepdf import Dictionary, Name, Pdf

import agendaparse
from agendaparse.diagnostics import entry_for
from agendaparse.errors import UsageError
from agendaparse.readers import read
from agendaparse.readers.scan import availability
from agendaparse.readers.scan.engine import EngineError, Pixels, Shape
from agendaparse.readers.scan.runner import read_scans
from agendaparse.readers.scan.words import Word
from fixtures.render.damage import image_only
from fixtures.render.degrade import scanned
from fixtures.render.manifest import load
from fixtures.render.stored import stored
from tests.readers.scan.draw import GOOD, POOR, word

pytestmark = pytest.mark.extended

needs_ocr_engine = pytest.mark.skipif(
    availability.ocr_missing() is not None, reason=f"{availability.ocr_missing()} is not installed"
)


@cache
def untagged(name: str) -> bytes:
    pack = load(name)
    file = next(file for file, tagged in pack.files.items() if not tagged)
    return stored(pack, file).read_bytes()


def with_page(pack: bytes, scan: bytes, *, stamp: str = "", layer: str = "") -> bytes:
    """Append a scanned page to a pack, optionally with a typed stamp or a hidden text layer."""
    out = io.BytesIO()
    with Pdf.open(io.BytesIO(pack)) as target, Pdf.open(io.BytesIO(scan)) as source:
        target.pages.append(source.pages[0])
        page = target.pages[-1]
        font = Dictionary(Type=Name.Font, Subtype=Name.Type1, BaseFont=Name.Helvetica)
        page.obj.Resources.Font = Dictionary(F0=target.make_indirect(font))
        if stamp:
            form = target.make_stream(
                f"BT /F0 12 Tf 270 20 Td ({stamp}) Tj ET".encode(),
                Type=Name.XObject,
                Subtype=Name.Form,
                BBox=[0, 0, 595, 842],
                Resources=Dictionary(Font=page.obj.Resources.Font),
            )
            page.obj.Resources.XObject.Fm0 = form
            page.contents_add(b"q /Fm0 Do Q")
        for i, line in enumerate(textwrap.wrap(layer, 60)):
            page.contents_add(f"BT 3 Tr /F0 10 Tf 60 {760 - 14 * i} Td ({line}) Tj ET".encode())
        target.save(out, deterministic_id=True)
    return out.getvalue()


@needs_ocr_engine
def test_only_the_scanned_page_gets_ocr_and_its_stamp_is_not_duplicated() -> None:
    pack = untagged("harrowden-frontsheet")
    document = read(with_page(pack, image_only(untagged("wickmere-parish"), dpi=150), stamp="Page 17"))
    assert document.text_layer == "mixed"
    assert [page.confidence is not None for page in document.pages] == [False, False, True]
    assert [note.page for note in document.notes if note.code == "ocr-used"] == [3]
    text = "".join(run.text for run in document.pages[2].runs)
    assert text.count("Page 17") == 1
    assert "WICKMERE PARISH COUNCIL" in text


@needs_ocr_engine
@pytest.mark.parametrize(("layer", "kept"), [(POOR, False), (GOOD, True)])
def test_a_usable_text_layer_is_kept(layer: str, kept: bool) -> None:
    scan = with_page(untagged("harrowden-frontsheet"), image_only(untagged("wickmere-parish"), dpi=150), layer=layer)
    document = read(scan, pages=range(3, 4))
    text = "".join(run.text for run in document.pages[0].runs)
    assert ("WICKMERE PARISH COUNCIL" in text) is not kept
    assert (" ".join(layer.split()[:4]) in text) is kept
    assert document.text_layer == "ocr"


def test_simulated_scans_are_deterministic() -> None:
    assert scanned(untagged("wickmere-parish"), dpi=60) == scanned(untagged("wickmere-parish"), dpi=60)


def test_without_the_engine_the_diagnostic_names_what_to_install(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("agendaparse.utils.programs.Program.find", lambda _: None)
    data = image_only(untagged("wickmere-parish"), dpi=60)
    pack = agendaparse.parse(data)
    assert pack.source.text_layer == "none"
    assert [d.code for d in pack.diagnostics if "text" in d.code] == ["no-text-layer"]
    assert "opencv-python-headless" in entry_for("no-text-layer").remedy
    with pytest.raises(UsageError, match="tesseract"):
        agendaparse.parse(data, ocr=True)


def test_ocr_can_be_switched_off() -> None:
    document = read(image_only(untagged("wickmere-parish"), dpi=60), ocr=False)
    assert (document.text_layer, document.pages[0].runs) == ("none", [])


class FailingEngine:
    name = "Broken"

    def read(self, pictures: Sequence[Pixels], shape: Shape, dpi: int) -> list[list[Word]]:
        raise EngineError("no memory")


class FakeEngine:
    """Reads the same line on every page."""

    name = "Fake"

    def read(self, pictures: Sequence[Pixels], shape: Shape, dpi: int) -> list[list[Word]]:
        words = [word("Present", 100, y=300), word("Cllr", 260, y=300, confidence=85)]
        return [words if shape == "page" else [] for _ in pictures]


class CrashingEngine(FailingEngine):
    def read(self, pictures: Sequence[Pixels], shape: Shape, dpi: int) -> list[list[Word]]:
        raise IndexError("index 250 is out of bounds")


@pytest.mark.parametrize("engine", [FailingEngine(), CrashingEngine()])
def test_an_engine_failure_loses_only_its_page(engine: FailingEngine) -> None:
    data = image_only(untagged("wickmere-parish"), dpi=60)
    document = read(data, ocr=False)
    pdf = pypdfium2.PdfDocument(data)
    notes = list(read_scans(pdf, document.pages, engine))
    pdf.close()
    assert [(note.code, note.page) for note in notes] == [("ocr-failed", 1)]
    assert document.pages[0].problem is None


@needs_ocr_engine
def test_a_missing_language_is_reported(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("AGENDAPARSE_OCR_LANGUAGES", "eng+xxx")
    notes = read(image_only(untagged("wickmere-parish"), dpi=100)).notes
    assert [note.message for note in notes if note.code == "ocr-language-missing" and "'xxx'" in note.message]


def test_another_engine_can_be_given() -> None:
    data = image_only(untagged("wickmere-parish"), dpi=60)
    page = read(data, ocr=False).pages[0]
    pdf = pypdfium2.PdfDocument(data)
    (note,) = read_scans(pdf, [page], FakeEngine())
    pdf.close()
    assert "".join(run.text for run in page.runs).split() == ["Present", "Cllr"]
    assert page.confidence is not None
    assert 85 < page.confidence < 95
    assert "Fake" in note.message


def test_born_digital_pages_start_no_engine(monkeypatch: pytest.MonkeyPatch) -> None:
    def fail(*_: object) -> None:
        raise AssertionError("an engine was started")

    monkeypatch.setattr("agendaparse.readers.scan.runner.read_scans", fail)
    assert agendaparse.parse(untagged("wickmere-parish")).source.text_layer == "native"
