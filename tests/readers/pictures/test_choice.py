"""Which pictures are read, by which engine, and what is said of the others. No model is run."""

import io
import struct
import sys

import pikepdf
import pytest
from PIL import Image, ImageOps
from reportlab.lib.utils import ImageReader

from agendaparse.document import Page
from agendaparse.readers import read
from agendaparse.readers.pdf.page_counter import PageCounter
from agendaparse.readers.pictures import availability
from agendaparse.runtime.ocr_monitor import OcrMonitor, monitoring_ocr
from tests.readers.pictures.build import GRID, RENTS, prose, report, runs_of, table
from tests.readers.word.build import R, docx, p

PAGE_OF_RENTS = [RENTS[0], *RENTS[1:] * 16]
WITH_MARGINS = {"bottom": 100, "size": (440, 640), "has_text": False}
FULL_WIDTH = {"bottom": 100, "size": (595, 640), "has_text": False}
WHOLE_PAGE = {"bottom": 0, "size": (595, 842), "has_text": False}


def codes(data, **options):
    return [note.code for note in read(data, **options).notes]


def stamp(canvas):
    canvas.drawString(280, 20, "Page 7")


def second_layer(canvas):
    canvas.drawImage(ImageReader(table()), 100, 400, 204, 58)


def in_strips(canvas):
    whole = table(PAGE_OF_RENTS, widths=(240, 100, 100)).resize((880, 1280))
    for top in range(1240, -1, -40):
        canvas.drawImage(ImageReader(whole.crop((0, top, 880, top + 40))), 77.5, 720 - top / 2, 440, 20)


@pytest.fixture
def engines(monkeypatch):
    """The engines that are called, of which each finds nothing."""
    called = []

    def engine(name):
        return lambda *_, **__: called.append(name) or (Page(1, 9, 9), [])

    monkeypatch.setattr("agendaparse.readers.pdf.ocr_missing", lambda: None)
    monkeypatch.setattr(availability, "ocr_missing", lambda: None)
    monkeypatch.setattr("agendaparse.readers.pictures.runner.load_models", lambda _: None)
    monkeypatch.setattr("agendaparse.readers.pictures.runner.read_picture", engine("models"))
    for runner in ("pictures", "scan"):
        monkeypatch.setattr(f"agendaparse.readers.{runner}.runner.find_tesseract", object)
        monkeypatch.setattr(f"agendaparse.readers.{runner}.runner.read_page", engine(f"Tesseract on {runner}"))
    return called


@pytest.mark.parametrize("bottom", [40, 400, 760])
def test_a_narrow_table_is_reported_at_any_height(bottom):
    (note,) = read(report(table(), bottom), ocr=False).notes
    assert (note.code, note.page, round(note.box.bottom)) == ("picture-not-read", 1, 842 - bottom)


@pytest.mark.parametrize(("bottom", "reported"), [(760, 0), (400, 3)])
def test_a_picture_in_the_margin_of_many_pages_is_a_letterhead(bottom, reported):
    assert len(codes(report(table(), bottom, pages=3), ocr=False)) == reported


@pytest.mark.parametrize(("bottom", "size", "reported"), [(400, None, 1), (40, None, 0), (400, (220, 47), 0)])
def test_other_text_counts_only_if_it_is_wide_and_in_the_body(bottom, size, reported):
    assert len(codes(report(prose(), bottom, size=size), ocr=False)) == reported


@pytest.mark.needs("pictures")
@pytest.mark.parametrize(
    ("place", "languages", "engine"),
    [
        ({}, "eng", "models"),
        ({}, "eng+cym", "Tesseract on pictures"),
        (WITH_MARGINS, "eng", "models"),
        (FULL_WIDTH, "eng", "models"),
        (WITH_MARGINS | {"on_it": in_strips, "size": (440, 1)}, "eng", "models"),
        (FULL_WIDTH | {"size": (595, 700), "bottom": 10, "on_it": stamp}, "eng", "models"),
        (WHOLE_PAGE, "eng", "Tesseract on scan"),
        (WHOLE_PAGE | {"on_it": second_layer}, "eng", "Tesseract on scan"),
    ],
)
def test_the_engine(engines, monkeypatch, place, languages, engine):
    monkeypatch.setenv("AGENDAPARSE_OCR_LANGUAGES", languages)
    read(report(table(PAGE_OF_RENTS, widths=(240, 100, 100)) if place else table(), **place))
    assert engines == [engine]


def test_a_sideways_table_is_reported_and_not_read():
    picture = table(PAGE_OF_RENTS, widths=(240, 100, 100)).rotate(90, expand=True)
    (note,) = read(report(picture, 200, size=(595, 440), has_text=False)).notes
    assert (note.code, round(note.box.bottom)) == ("picture-not-read", 642)
    assert note.message.endswith("it is a sideways table.")


@pytest.mark.parametrize(("bottom", "reported"), [(404, 1), (340, 2)], ids=["on its shadow", "below another"])
def test_a_picture_is_reported_once(bottom, reported):
    data = report(table(), on_it=lambda canvas: canvas.drawImage(ImageReader(table()), 192, bottom, 204, 58))
    assert len(codes(data, ocr=False)) == reported


def test_a_table_with_a_label_on_it_is_reported():
    data = report(table(), on_it=lambda canvas: canvas.drawString(250, 445, "Draft"))
    assert codes(data, ocr=False) == ["picture-not-read"]


def remarks(canvas):
    canvas.setFont("Helvetica", 6)
    for line in range(2):
        canvas.drawString(100, 500 - 8 * line, "We will check each of these rents again before the end of the year.")


@pytest.mark.parametrize(("pages", "reported"), [(2, 2), (3, 0)], ids=["pasted", "a background"])
def test_a_table_under_much_text_is_reported_and_not_read(pages, reported):
    notes = read(report(table(PAGE_OF_RENTS, widths=(240, 100, 100)), 20, pages=pages, on_it=remarks)).notes
    assert [note.message.endswith("other text lies on it.") for note in notes] == [True] * reported


def test_text_that_runs_into_a_picture_is_not_taken_for_its_content():
    def crossing(canvas):
        for row in range(5):
            canvas.drawRightString(285, 465 - 15 * row, "The rent of the first plot in the meadow, as it was agreed")
            canvas.drawString(310, 465 - 15 * row, "1,204 pounds for each year, which is paid in the spring")

    assert codes(report(Image.new("RGB", (230, 130), "lavender"), on_it=crossing), ocr=False) == []


@pytest.mark.parametrize("bottom", [250, 400, 560])
def test_a_watermark_hides_no_table(bottom):
    def draft(canvas):
        canvas.setFillGray(0.5, 0.15)
        canvas.setFont("Helvetica-Bold", 130)
        canvas.translate(297, 421)
        canvas.rotate(45)
        canvas.drawCentredString(0, -45, "DRAFT")

    picture = table([RENTS[0], *RENTS[1:] * 2], GRID, widths=(240, 100, 100))
    assert "picture-not-read" in codes(report(picture, bottom, on_it=draft), ocr=False)


def test_a_caption_may_just_touch_its_picture():
    def captions(canvas):
        for step in range(60):
            canvas.drawString(250, 388 + step / 10, "Cllr Ann Ash")

    assert codes(report(Image.new("RGB", (200, 300), "lavender"), size=(100.1, 150), on_it=captions), ocr=False) == []


def test_a_background_that_fills_its_page_is_not_judged():
    page = report(table(PAGE_OF_RENTS, widths=(240, 100, 100)), 0, size=(595, 842), has_text=False, on_it=remarks)
    assert codes(page) == []


def test_a_picture_with_a_text_layer_is_not_reported():
    def layer(canvas):
        for row, cells in enumerate(PAGE_OF_RENTS):
            canvas.drawString(85, 725 - 19 * row, " ".join(cells), mode=3)

    page = report(table(PAGE_OF_RENTS, widths=(240, 100, 100)), on_it=layer, **WITH_MARGINS)
    assert "picture-not-read" not in codes(page, ocr=False)


def test_progress_does_not_wait_for_a_picture_under_text():
    tint = Image.new("RGB", (9, 9), "lavender")
    counted = []
    (page,) = read(report(tint, size=(440, 200), on_it=remarks), ocr=False).pages
    PageCounter(lambda done, _: counted.append(done), 1, "auto").count_unless_scanned(page)
    assert counted == [1]


def reading(monkeypatch, sketch, confidence=99.0):
    """Make the engine read these lines in any picture."""
    page = Page(1, 230, 80, runs_of(sketch), confidence=confidence)
    monkeypatch.setattr("agendaparse.readers.pictures.runner.read_picture", lambda *_: (page, []))


def taken_for(monkeypatch, content):
    monkeypatch.setattr("agendaparse.readers.pdf.text_pictures.content_of", lambda _: content)


def outcome(data):
    """The codes of the notes, and whether any word of a picture was added."""
    document = read(data)
    return [note.code for note in document.notes], any(run.from_picture for run in document.pages[0].runs)


FIGURES = "Pier      120      45\nHall        7     310\nLido       64      12"
SCALE = "300\n200\n100\n  0\n     Spring    Summer"
BOTH = f"{FIGURES}\n{SCALE}"


@pytest.mark.needs("pictures")
@pytest.mark.parametrize(
    ("confidence", "expected"),
    [(79.0, (["picture-not-read"], False)), (None, (["picture-not-read"], False)), (99.0, (["ocr-used"], True))],
)
def test_a_picture_that_is_read_with_little_confidence_adds_no_words(engines, monkeypatch, confidence, expected):
    reading(monkeypatch, FIGURES, confidence)
    assert outcome(report(table())) == expected


@pytest.mark.needs("pictures")
@pytest.mark.parametrize(
    ("content", "sketch", "expected"),
    [
        ("table", SCALE, ([], False)),
        ("table", BOTH, (["picture-not-read"], False)),
        ("doubtful table", SCALE, ([], False)),
        ("doubtful table", FIGURES, (["ocr-used"], True)),
        ("doubtful table", BOTH, (["picture-not-read"], False)),
    ],
    ids=["a chart", "a table and a chart", "a doubtful chart", "a doubtful table", "a doubtful table and a chart"],
)
def test_what_was_read_is_judged_again(engines, monkeypatch, content, sketch, expected):
    taken_for(monkeypatch, content)
    reading(monkeypatch, sketch)
    assert outcome(report(table())) == expected


def test_without_ocr_a_doubtful_table_needs_no_review(monkeypatch):
    taken_for(monkeypatch, "doubtful table")
    assert codes(report(table()), ocr=False) == []


@pytest.mark.needs("pictures")
@pytest.mark.parametrize(("bottom", "called"), [(790, []), (720, ["models"])], ids=["above the body", "at its top"])
def test_in_the_header_of_a_page_a_doubtful_table_is_a_logo(engines, monkeypatch, bottom, called):
    taken_for(monkeypatch, "doubtful table")
    read(report(table(), bottom, size=(100, 30)))
    assert engines == called


def test_a_picture_that_was_read_with_its_page_is_not_reported(monkeypatch):
    def read_scans(_, pages, *__, **___):
        pages[0].confidence = 95.0
        return []

    monkeypatch.setattr("agendaparse.readers.pdf._read_scans", read_scans)
    assert codes(report(table())) == []


@pytest.mark.needs("pictures")
def test_a_doubtful_table_does_not_keep_a_scan_from_tesseract(engines, monkeypatch):
    taken_for(monkeypatch, "doubtful table")
    assert codes(report(table(), **WITH_MARGINS)) == []
    assert engines == ["Tesseract on scan"]


def undecodable(data):
    with pikepdf.open(io.BytesIO(data)) as pdf:
        for image in pdf.pages[0].Resources.XObject.values():
            image.write(b"not a JPEG", filter=pikepdf.Name.DCTDecode)
        pdf.save(saved := io.BytesIO())
    return saved.getvalue()


@pytest.mark.parametrize(("bottom", "reported"), [(400, 1), (780, 0)])
def test_a_picture_that_cannot_be_decoded_is_reported_unless_it_is_a_letterhead(bottom, reported):
    notes = read(undecodable(report(table(), bottom))).notes
    assert [note.message.endswith("it cannot be decoded.") for note in notes] == [True] * reported


@pytest.mark.parametrize(("limit", "reported"), [(30_000, 0), (29_999, 1)])
def test_a_blank_picture_is_reported_only_if_it_is_too_large_to_check(monkeypatch, limit, reported):
    monkeypatch.setattr("agendaparse.readers.pdf.text_pictures.MAX_SOURCE_PIXELS", limit)
    assert len(codes(report(Image.new("RGB", (300, 100), "white")))) == reported


def test_a_picture_that_is_too_large_to_judge_is_reported(monkeypatch):
    monkeypatch.setattr("agendaparse.readers.pdf.text_pictures.MAX_PIXELS", 10_000)
    (note,) = read(report(table())).notes
    assert note.message.endswith("it is too large.")


@pytest.mark.parametrize(("bottom", "boxes"), [(400, [(195, 384, 399, 442)]), (20, [])], ids=["to its table", "away"])
def test_a_cropped_picture_has_the_box_that_shows(bottom, boxes):
    screen = ImageOps.expand(table(), (0, 230), "white")

    def cropped(canvas):
        path = canvas.beginPath()
        path.rect(195, bottom, 204, 58)
        canvas.clipPath(path, stroke=0)
        canvas.drawImage(ImageReader(screen), 195, 250, 204, 358)

    document = read(report(Image.new("RGB", (1, 1)), 10, on_it=cropped), ocr=False)
    assert [image.box for image in document.pages[0].images[1:]] == boxes
    assert [note.box for note in document.notes] == boxes


def test_a_table_that_is_typed_on_a_picture_is_not_reported():
    def typed(canvas):
        for row in range(4):
            for column in range(3):
                canvas.drawString(200 + 70 * column, 450 - 15 * row, "1,204")

    assert codes(report(Image.new("RGB", (340, 110), "lavender"), on_it=typed), ocr=False) == []


@pytest.mark.needs("pictures")
@pytest.mark.parametrize(("place", "code"), [({}, "picture-not-read"), (WHOLE_PAGE, "ocr-failed")])
def test_an_opencv_that_cannot_be_loaded_is_named(engines, monkeypatch, tmp_path, place, code):
    (tmp_path / "cv2.py").write_text("raise ImportError('libGL.so.1: cannot open shared object file')")
    monkeypatch.syspath_prepend(tmp_path)
    monkeypatch.delitem(sys.modules, "cv2")
    (note,) = read(report(table(), **place)).notes
    assert note.code == code
    assert "OpenCV cannot be loaded (libGL.so.1" in note.message


@pytest.mark.needs("ocr")
def test_without_the_extra_tesseract_is_not_used(engines, monkeypatch):
    monkeypatch.setattr(availability, "models_folder", lambda: None)
    (note,) = read(report(table())).notes
    assert (note.code, engines) == ("picture-not-read", [])
    assert "extra `pictures`" in note.message


@pytest.mark.needs("pictures")
def test_a_page_is_counted_after_its_picture(engines):
    events, monitor = [], OcrMonitor()
    monitor.on_ocr = events.append
    with monitoring_ocr(monitor):
        read(report(table(), pages=2), progress=lambda done, _: events.append(done))
    assert events == [("picture", 0, 2), 1, ("picture", 1, 2), 2, ("picture", 2, 2)]


@pytest.mark.needs("pictures")
def test_pictures_for_which_there_is_no_time_are_reported():
    monitor = OcrMonitor()
    monitor.is_out_of_time = lambda: True
    with monitoring_ocr(monitor):
        notes = read(report(table(), pages=2)).notes
    assert [note.code for note in notes] == ["ocr-out-of-time", "picture-not-read", "picture-not-read"]
    assert "2 pictures (PDF pages 1-2)" in notes[0].message


def png(picture):
    picture.save(file := io.BytesIO(), "PNG")
    return file.getvalue()


def drawing(name, width, height):
    return f"""<w:p><w:r><w:drawing>
      <inline xmlns="http://schemas.openxmlformats.org/drawingml/2006/wordprocessingDrawing">
      <extent cx="{width * 12700}" cy="{height * 12700}"/>
      <blip xmlns="http://schemas.openxmlformats.org/drawingml/2006/main" xmlns:r="{R}" r:embed="{name}"/>
      </inline></w:drawing></w:r></w:p>"""


def metafile(texts):
    """The types and sizes of an enhanced metafile's records: its header, texts and end."""
    records = [(1, 108), *[(84, 96)] * texts, (14, 20)]
    return b"".join(struct.pack("<II", kind, size).ljust(size, b"\0") for kind, size in records)


@pytest.mark.parametrize(
    ("name", "content", "width", "is_reported"),
    [
        ("table.png", lambda: png(table()), 204, True),
        ("words.png", lambda: png(prose()), 300, False),
        ("damaged.png", lambda: png(table())[:200], 204, True),
        ("sheet.emf", bytes, 400, True),
        ("crest.emf", bytes, 120, False),
        ("bands.emf", lambda: metafile(texts=4), 120, True),
        ("name.emf", lambda: metafile(texts=3), 120, False),
        ("damaged.emf", lambda: bytes(20), 120, False),
    ],
)
def test_a_word_file_reports_its_pictures_of_tables(name, content, width, is_reported):
    notes = read(docx(p("The rents are below.") + drawing(name, width, 62), files={name: content()})).notes
    assert [note.message.split(" of ")[0] for note in notes] == (["Picture 1"] if is_reported else [])


@pytest.mark.parametrize("is_first", [False, True])
def test_in_a_word_file_a_damaged_picture_above_all_text_is_a_logo(is_first):
    parts = [p("The rents are below."), drawing("damaged.png", 204, 58)]
    file = docx("".join(parts[::-1] if is_first else parts), files={"damaged.png": png(table())[:200]})
    assert codes(file) == ([] if is_first else ["picture-not-read"])


def test_in_a_word_file_a_picture_that_is_too_large_is_reported(monkeypatch):
    monkeypatch.setattr("agendaparse.readers.word.pictures.MAX_SOURCE_PIXELS", 1000)
    file = docx(p("The rents are below.") + drawing("words.png", 300, 64), files={"words.png": png(prose())})
    assert codes(file) == ["picture-not-read"]
