"""A saved e-mail is a pack of its attachments."""

from __future__ import annotations

import hashlib
from email.message import EmailMessage

import pytest

import agendaparse
from agendaparse.errors import NotAPdfError, UsageError
from agendaparse.readers import is_mail, open_source, read
from tests.readers.pdf.build import pdf_of, text

AGENDA = """Otterbrook Parish Council

You are summoned to a meeting of the Harbour Committee on 13 April 2027 at 7 pm

AGENDA

1. Apologies for absence

2. Minutes

3. Moorings
"""
LINES = [
    "Minutes of the meeting of the Harbour Committee held on 9 March 2027",
    "Present: Councillors Orla Finch and Piers Lamb",
    "1. DREDGING",
    "RESOLVED that the channel be dredged.",
]
MINUTES = pdf_of("".join(text(line, y=700 - 30 * index) for index, line in enumerate(LINES)))
PICTURE = b"\x89PNG\r\n\x1a\n" + bytes(40)


def mail(body: str = "Please find the papers attached.", **files: bytes) -> EmailMessage:
    message = EmailMessage()
    message["From"], message["To"], message["Subject"] = "clerk@x.example", "members@x.example", "Papers"
    message.set_content(body)
    for name, data in files.items():
        message.add_attachment(data, "application", "octet-stream", filename=name)
    return message


def test_one_attachment():
    data = mail(cofnodŵ=MINUTES).as_bytes()
    pack = agendaparse.parse(data)
    assert (pack.source.media_type, pack.source.sha256) == ("message/rfc822", hashlib.sha256(data).hexdigest())
    assert [file.name for file in pack.source.files] == ["cofnodŵ"]
    (where,) = pack.minutes[0].items[0].resolutions[0].where
    assert (where.file, where.page) == ("cofnodŵ", 1)
    assert "attached" not in pack.to_markdown()
    assert read(data).media_type == "application/pdf"


@pytest.mark.parametrize("message", [mail(minutes=MINUTES, agenda=AGENDA.encode()), mail(AGENDA, minutes=MINUTES)])
def test_several_papers_are_merged(message):
    pack = agendaparse.parse(message.as_bytes())
    assert (len(pack.agenda), len(pack.minutes), len(pack.source.files)) == (3, 1, 2)


def test_reading_needs_one_paper():
    with pytest.raises(UsageError, match="2 papers"):
        read(mail(minutes=MINUTES, agenda=AGENDA.encode()).as_bytes())


def test_a_forwarded_message_with_windows_line_ends():
    outer = mail()
    outer.add_attachment(mail(minutes=MINUTES))
    assert agendaparse.parse(outer.as_bytes().replace(b"\n", b"\r\n")).minutes


def test_a_message_without_attachments():
    pack = agendaparse.parse(mail(AGENDA).as_bytes())
    assert len(pack.agenda) == 3
    assert "MIME" not in pack.to_markdown()


def test_an_attachment_that_is_not_read_is_named_but_a_logo_is_not():
    message = mail(minutes=MINUTES, plan=PICTURE)
    message.add_attachment(PICTURE, "image", "png", disposition="inline", filename="logo.png")
    pack = agendaparse.parse(message.as_bytes())
    (unread,) = [one.message for one in pack.diagnostics if one.code == "content-not-read"]
    assert "'plan'" in unread
    assert pack.minutes
    assert pack.quality.needs_review


@pytest.mark.parametrize(("message", "reason"), [(mail(plan=PICTURE), "picture"), (mail(""), "empty e-mail")])
def test_an_email_without_a_paper_is_refused(message, reason):
    with pytest.raises(NotAPdfError, match=reason):
        agendaparse.parse(message.as_bytes())


@pytest.mark.parametrize(
    "data",
    [
        b"From: Harbour Master\nTo: Harbour Committee\nDate: 9 March 2027\nSubject: Moorings\n\n1. Purpose\n",
        b"From: <Saved by a browser>\nMIME-Version: 1.0\nContent-Type: multipart/related; boundary=b\n\n--b\n",
    ],
)
def test_reports_and_saved_pages_are_not_emails(data):
    assert not is_mail(open_source(data))
