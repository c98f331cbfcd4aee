"""Reading .doc, .rtf and .odt files through LibreOffice."""

import threading
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

import pytest

import agendaparse
from agendaparse.errors import DamagedError, EncryptedError, NotAPdfError
from agendaparse.readers import libreoffice
from agendaparse.readers.libreoffice import find_libreoffice
from tests.readers.word.build import packed

pytestmark = pytest.mark.extended

needs_libreoffice = pytest.mark.skipif(find_libreoffice() is None, reason="LibreOffice is not installed")

RTF = rb"""{\rtf1\ansi{\fonttbl{\f0 Arial;}}\f0\fs22
{\b Elmbury Parish Council}\par {\b AGENDA}\par Meeting on 4 March 2025 at 7.30 pm in the Village Hall\par
1.\tab Apologies\par 2.\tab Finance\par 3.\tab Planning\par}"""

TEXT = "urn:oasis:names:tc:opendocument:xmlns:text:1.0"
OFFICE = "urn:oasis:names:tc:opendocument:xmlns:office:1.0"
DRAW = "urn:oasis:names:tc:opendocument:xmlns:drawing:1.0"
MANIFEST = "urn:oasis:names:tc:opendocument:xmlns:manifest:1.0"


def odt(*paragraphs: str) -> bytes:
    """Build an OpenDocument text file."""
    kind = "application/vnd.oasis.opendocument.text"
    content = "".join(f"<text:p>{paragraph}</text:p>" for paragraph in paragraphs)
    return packed(
        {
            "mimetype": kind,
            "content.xml": f'<office:document-content xmlns:office="{OFFICE}" xmlns:text="{TEXT}" xmlns:draw="{DRAW}" '
            f'xmlns:xlink="http://www.w3.org/1999/xlink" office:version="1.3"><office:body><office:text>{content}'
            "</office:text></office:body></office:document-content>",
            "META-INF/manifest.xml": f'<manifest:manifest xmlns:manifest="{MANIFEST}" manifest:version="1.3">'
            f'<manifest:file-entry manifest:full-path="/" manifest:media-type="{kind}"/><manifest:file-entry '
            'manifest:full-path="content.xml" manifest:media-type="text/xml"/></manifest:manifest>',
        }
    )


@needs_libreoffice
def test_the_agenda_of_an_rtf_file_is_parsed(tmp_path: Path) -> None:
    file = tmp_path / "agenda.doc"  # the extension is wrong
    file.write_bytes(RTF)
    pack = agendaparse.parse(file)
    assert (pack.source.name, pack.source.media_type) == ("agenda.doc", "application/rtf")
    assert pack.meeting is not None
    assert str(pack.meeting.date) == "2025-03-04"
    assert [(item.number, item.title) for item in pack.agenda] == [
        ("1", "Apologies"), ("2", "Finance"), ("3", "Planning"),
    ]  # fmt: skip


@pytest.fixture
def server() -> Iterator[tuple[str, list[str]]]:
    """The address of a local HTTP server, and the paths requested from it."""
    requests: list[str] = []

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            requests.append(self.path)
            self.send_error(404)

        do_HEAD = do_OPTIONS = do_PROPFIND = do_GET

        def log_message(self, format: str, *args: object) -> None:
            """Suppress logging."""

    http_server = HTTPServer(("127.0.0.1", 0), Handler)
    threading.Thread(target=http_server.serve_forever, daemon=True).start()
    yield f"http://127.0.0.1:{http_server.server_port}", requests
    http_server.shutdown()
    http_server.server_close()


@needs_libreoffice
def test_opendocument_is_read_without_fetching_linked_images(server: tuple[str, list[str]]) -> None:
    address, requests = server
    picture = f'<draw:frame><draw:image xlink:href="{address}/logo.png" xlink:type="simple"/></draw:frame>'
    pack = agendaparse.parse(odt("Elmbury Parish Council", "AGENDA", "1. Apologies", f"2. Finance{picture}"))
    assert [item.title for item in pack.agenda] == ["Apologies", "Finance"]
    assert requests == []


@needs_libreoffice
def test_a_file_that_libreoffice_cannot_convert_raises_damaged_error() -> None:
    broken = b"\xd0\xcf\x11\xe0".ljust(2000, b"\0") + "WordDocument".encode("utf-16-le")
    with pytest.raises(DamagedError, match="LibreOffice"):
        agendaparse.parse(broken)


def test_without_libreoffice_the_error_names_the_format_and_the_package(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(libreoffice, "find_libreoffice", lambda: None)
    with pytest.raises(NotAPdfError, match=r"a rich-text document \(\.rtf\)") as raised:
        agendaparse.parse(RTF)
    assert "libreoffice-writer" in raised.value.remedy


def test_an_encrypted_file_is_rejected_without_running_libreoffice(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(libreoffice, "find_libreoffice", lambda: "no such command")
    block = b"\xec\xa5" + bytes(8) + b"\x00\x01" + bytes(500)
    with pytest.raises(EncryptedError):
        agendaparse.parse(b"\xd0\xcf\x11\xe0".ljust(512, b"\0") + block + "WordDocument".encode("utf-16-le"))
