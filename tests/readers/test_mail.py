"""A saved e-mail is a pack of its attachments."""

import base64
import hashlib

import pytest

import agendaparse
from agendaparse.errors import NotAPdfError, TooLargeError, UsageError
from agendaparse.readers import read
from agendaparse.readers.mail import is_mail, open_mail
from agendaparse.readers.source import open_source
from tests.readers.mails import mail
from tests.readers.pdf.build import pdf_of, text

pytestmark = pytest.mark.extended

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


def titles(data):
    return [item.title for item in agendaparse.parse(data).agenda]


ITEMS = ["Apologies for absence", "Minutes", "Moorings"]


@pytest.mark.parametrize("way", ["message", "base64", "file"])
def test_the_text_of_a_forwarded_message_is_read(way):
    outer, inner = mail(), mail(AGENDA)
    if way == "message":
        outer.add_attachment(inner)
    else:
        outer.add_attachment(inner.as_bytes(), "application", "octet-stream")
    data = outer.as_bytes().replace(b"application/octet-stream", b"message/rfc822", way == "base64")
    assert titles(data) == ITEMS
    assert "attached" not in agendaparse.parse(data).to_markdown()


@pytest.mark.parametrize("kind", ["plain", "html"])
def test_text_continues_after_a_picture(kind):
    before, after = (
        text if kind == "plain" else "<html><body><p>" + text.replace("\n\n", "<p>") + "</body></html>"
        for text in AGENDA.replace("3. ", "\0" + "3. ").split("\0")
    )
    message = mail()
    message.set_content(before, kind)
    message.add_attachment(PICTURE, "image", "png", disposition="inline")
    message.add_attachment(after, kind, disposition="inline")
    assert titles(message.as_bytes()) == ITEMS


def test_text_that_is_given_two_ways_is_read_once():
    message = mail(AGENDA)
    message.add_alternative("<html><p>" + AGENDA.replace("\n\n", "<p>"), "html")
    assert [file.media_type for file in agendaparse.parse(message.as_bytes()).source.files] == ["text/html"]


def test_a_long_note_that_is_left_out_is_named():
    pack = agendaparse.parse(mail("The tide was high again. " * 30, minutes=MINUTES).as_bytes())
    (note,) = [one for one in pack.diagnostics if one.code == "content-not-read"]
    assert (note.severity, "150 words" in note.message) == ("info", True)


@pytest.mark.parametrize("start", [b"\xef\xbb\xbf", b"X-x.example-Scanner: clean\n"])
def test_unusual_starts(start):
    assert agendaparse.parse(start + mail(minutes=MINUTES).as_bytes()).minutes


def test_related_parts_without_a_recipient():
    data = mail(minutes=MINUTES).as_bytes().replace(b"To:", b"Cc:").replace(b"/mixed", b"/related")
    assert agendaparse.parse(data).minutes


def test_only_the_depth_of_forwarded_messages_is_limited():
    wide = mail()
    for _ in range(12):
        wide.add_attachment(mail(minutes=MINUTES))
    assert len(agendaparse.parse(wide.as_bytes()).minutes) == 1
    deep = AGENDA.encode()
    for _ in range(22):
        deep = b"Content-Type: message/rfc822\nContent-Transfer-Encoding: base64\n\n" + base64.encodebytes(deep)
    with pytest.raises(TooLargeError, match="levels"):
        agendaparse.parse(deep)


def test_the_name_and_character_set_of_an_attachment():
    message = mail()
    message.add_attachment(AGENDA.replace("Moorings", "Łódź twinning"), charset="iso-8859-2", filename="NAME")
    message.add_attachment(bytes(99), "application", "x-pkcs7-signature", filename="smime.p7s")
    pack = agendaparse.parse(message.as_bytes().replace(b"NAME", "Môr.txt".encode()))
    assert (pack.source.files[0].name, pack.agenda[2].title) == ("Môr.txt", "Łódź twinning")
    assert "content-not-read" not in {one.code for one in pack.diagnostics}


@pytest.mark.parametrize(
    ("parameters", "body", "expected"),
    [
        ("; format=flowed", "A new \ntent.\nNext", "A new tent.\nNext"),
        ("; format=Flowed; delsp=yes", "A new  \nte \nnt.", "A new tent."),
        (
            "; format=flowed",
            "> A new \n> tent \nAgreed\n From me\n-- \nClerk",
            "A new tent \nAgreed\nFrom me\n-- \nClerk",
        ),
        ("", "A new \ntent.", "A new \ntent."),
    ],
)
def test_flowed_text_is_joined(parameters, body, expected):
    data = f"From: clerk@example.org\nMIME-Version: 1.0\nContent-Type: text/plain{parameters}\n\n{body}".encode()
    assert open_mail(open_source(data)).texts[0].content().decode() == expected
