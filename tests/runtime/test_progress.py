"""`progress` rises, and reaches its total once, at the end of the parse."""

from email.message import EmailMessage

import pytest

import agendaparse
from agendaparse.display.console import PageBar
from agendaparse.runtime.ocr_monitor import OcrProgress, current_monitor
from tests.readers.word.build import docx, p
from tests.runtime.papers import PDF, TEXT, needs_ocr, repeated, scan

pytestmark = pytest.mark.extended


def mail():
    message = EmailMessage()
    message["From"] = "clerk@example.org"
    message["To"] = "members@example.org"
    message["Subject"] = "Papers"
    message.add_attachment(repeated(PDF, 2), "application", "pdf", filename="a.pdf")
    message.add_attachment(PDF, "application", "pdf", filename="b.pdf")
    return bytes(message)


CASES = {
    "text": (lambda: TEXT, ["checked", (1, 1)]),
    "Word": (lambda: docx(p("Minutes")), ["checked", (1, 1)]),
    "PDF": (lambda: repeated(PDF, 3), [(1, 3), (2, 3), "checked", (3, 3)]),
    "list": (lambda: [repeated(PDF, 2), TEXT], [(1, 3), "checked", (2, 3), "checked", (3, 3)]),
    "e-mail": (mail, [(1, 2), "checked", (2, 3), "checked", (3, 3)]),
}


@pytest.mark.parametrize(("source", "expected"), CASES.values(), ids=CASES)
def test_the_last_call_follows_the_last_stage(source, expected, monkeypatch):
    events = []
    monkeypatch.setattr("agendaparse.pipeline.check.check_completeness", lambda *_: events.append("checked"))
    agendaparse.parse(source(), progress=lambda *counts: events.append(counts))
    assert events == expected


@needs_ocr
def test_a_scanned_page_is_counted_after_its_ocr(monkeypatch):
    events = []
    monkeypatch.setattr("agendaparse.readers.scan.runner._finish", lambda *_: events.append("read") or ())
    agendaparse.parse(repeated(scan(), 2), progress=lambda *counts: events.append(counts))
    assert events == ["read", (1, 2), "read", (2, 2)]


@pytest.mark.parametrize("engine", ["pdfium", "pdfplumber"])
def test_an_exception_in_the_callback_cancels_the_parse(engine):
    def cancel(done, total):
        raise ValueError(f"cancelled at {done} of {total}")

    with pytest.raises(ValueError, match="cancelled at 1 of 2"):
        agendaparse.parse(repeated(PDF, 2), engine=engine, progress=cancel)


@pytest.mark.parametrize(("scans", "mentions"), [(2, 0), (40, 1)])
def test_a_command_mentions_no_ocr_once_before_a_long_wait(scans, mentions, capsys):
    with PageBar("pack.pdf"):
        for done in range(2):
            current_monitor().on_ocr(OcrProgress("scanned page", done, scans))
    assert capsys.readouterr().err.count("--no-ocr") == mentions


def test_the_bar_of_a_short_file_counts_pages_again_after_ocr(capsys, monkeypatch):
    monkeypatch.setattr("sys.stderr.isatty", lambda: True)
    with PageBar("pack.pdf") as bar:
        for done in (1, 2):
            bar.on_ocr(OcrProgress("picture", done, 2))
        bar.step(3, 5)
        assert "3/5 pages" in capsys.readouterr().err


@pytest.mark.parametrize(("has_model", "last"), [(False, "processing"), (True, None)])
def test_the_bar_counts_ocr_and_stays_unless_a_model_needs_its_line(has_model, last, capsys, monkeypatch):
    def status():
        return bar._bar and bar._bar.tasks[0].fields["status"]

    monkeypatch.setattr("sys.stderr.isatty", lambda: True)
    with PageBar("pack.pdf", has_model=has_model) as bar:
        bar.on_ocr(OcrProgress("picture", 1, 2))
        bar.step(3, 5)
        assert status() == "OCR: 1/2 pictures"
        bar.on_ocr(OcrProgress("picture", 2, 2))
        bar.step(4, 5)
        assert status() == last
