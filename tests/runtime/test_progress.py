"""`progress` rises, and reaches its total once, at the end of the parse."""

from email.message import EmailMessage

import pytest

import agendaparse
from tests.readers.word.build import docx, p
from tests.runtime.papers import PDF, TEXT, needs_ocr, repeated, scan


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
@pytest.mark.extended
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
