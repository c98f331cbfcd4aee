"""The images of the review page keep the colours of a page, and are made while the paper is parsed."""

import threading
from base64 import b64decode
from io import BytesIO

import pytest
from PIL import Image, ImageDraw

import agendaparse
from agendaparse.inspection.review import page_images, write
from agendaparse.inspection.review.page_images import _data_url
from agendaparse.runtime.deadline import Deadline, working_until
from tools.folders import FIXTURES

PAPER = FIXTURES / "packs/otterbrook-licensing/pack.pdf"


@pytest.mark.parametrize("row", range(100, 104))
def test_a_thin_line_keeps_a_colour_that_nothing_else_has(row):
    page = Image.new("RGB", (400, 600), "white")
    draw = ImageDraw.Draw(page)
    draw.rectangle((20, 20, 300, 60), fill="black")
    draw.line((50, row, 70, row), fill="red")

    shown = Image.open(BytesIO(b64decode(_data_url(page).partition(",")[2]))).convert("RGB")

    assert shown.getpixel((60, row)) == (255, 0, 0)


def test_pages_are_drawn_while_the_records_are_extracted(monkeypatch):
    is_drawn = threading.Event()
    run_stages = write.run_stages

    def after_a_page(*arguments, **options):
        assert is_drawn.wait(60)
        return run_stages(*arguments, **options)

    monkeypatch.setattr(page_images, "_data_url", lambda _: is_drawn.set() or "data:,drawn")
    monkeypatch.setattr(write, "run_stages", after_a_page)
    assert 'id="picture-1">data:,drawn<' in agendaparse.review(PAPER, ocr=False)


def test_progress_is_reported_in_order_in_the_callers_thread():
    calls = []
    agendaparse.review(PAPER, ocr=False, progress=lambda *counts: calls.append((*counts, threading.get_ident())))
    total = agendaparse.parse(PAPER, ocr=False).source.page_count
    assert calls == [(done, total, threading.get_ident()) for done in range(1, total + 1)]


def test_a_failure_leaves_no_thread_drawing(monkeypatch):
    monkeypatch.setattr(write, "run_stages", lambda *_, **__: 1 / 0)
    with pytest.raises(ZeroDivisionError):
        agendaparse.review(PAPER, ocr=False)
    assert not [thread for thread in threading.enumerate() if thread.name.startswith("agendaparse-images")]


def test_a_caller_that_holds_the_lock_of_pdfium_gets_the_same_page():
    expected = agendaparse.review(PAPER, ocr=False)
    with working_until(Deadline.after(60)), agendaparse.pdfium_lock():  # the limit would end a deadlock
        assert agendaparse.review(PAPER, ocr=False) == expected
