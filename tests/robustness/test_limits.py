"""Oversized input is refused, or read, within a cap on memory and CPU time. Each case runs in a process of its own."""

import multiprocessing
import re
import sys
from concurrent.futures import ProcessPoolExecutor
from pathlib import Path

import pytest

import agendaparse
from agendaparse import limits
from agendaparse.errors import AgendaParseError
from tests.readers.pdf.build import pdf_of, text
from tests.readers.word.build import docx, p
from tools.folders import ROOT

pytestmark = pytest.mark.extended

# Several times what the cases need, and far less than they need without the limits.
MAX_MEMORY_MB, MAX_CPU_SECONDS = 900, 30

SENTENCE = b"The Clerk said that the rents had stood still for six years.\n"
HEADED = '<w:sectPr><w:headerReference w:type="default" r:id="header"/></w:sectPr>'
CHUNK = '<w:altChunk r:id="chunk"/>'


def sparse_text(folder: Path) -> Path:
    """A file of 200 MB that starts as text and takes no space on the disk."""
    path = folder / "large.txt"
    with path.open("wb") as file:
        file.write(SENTENCE * 100)
        file.truncate(200 * limits.MB)
    return path


def nested_mime(depth: int) -> bytes:
    parts = (f'Content-Type: multipart/related; boundary="b{n}"\n\n--b{n}\n' for n in range(depth))
    return "".join(parts).encode() + b"Content-Type: text/html\n\n<p>Minutes</p>"


def embedded(depth: int, copies: int = 1) -> bytes:
    data = docx(p("Minutes"))
    for _ in range(depth):
        data = docx(p("Minutes") + CHUNK * copies, files={"chunk": data})
    return data


def poster(grey: int) -> bytes:
    from PIL import Image

    return pdf_of("14400 0 0 14400 0 0 cm /P Do", size=(14400, 14400), picture=Image.new("L", (64, 64), grey))


def labelled_map() -> bytes:
    places = [(20 + n % 20 * 28, 790 - n // 20 * 4) for n in range(3900)]
    slanted = "BT /F1 3 Tf .7 .7 -.7 .7 {} {} Tm (Lane) Tj ET "
    return pdf_of("".join(text("Mill", x, y, "/F1 3 Tf") + slanted.format(x + 12, y) for x, y in places))


def many_pages() -> bytes:
    count = limits.MAX_PAGES + 1
    pages = b"".join(b"%d 0 obj<</Type/Page/Parent 2 0 R/MediaBox[0 0 9 9]>>endobj\n" % (n + 3) for n in range(count))
    kids = b" ".join(b"%d 0 R" % (n + 3) for n in range(count))
    tree = b"1 0 obj<</Type/Catalog/Pages 2 0 R>>endobj\n2 0 obj<</Type/Pages/Count %d/Kids[%s]>>endobj\n" % (
        count,
        kids,
    )
    return b"%PDF-1.4\n" + tree + pages + b"trailer<</Root 1 0 R>>"


# Each case makes its input, and names words of the error or of a diagnostic; "parsed" if it needs neither.
CASES = {
    "200 MB of text": (sparse_text, "64 MB"),
    "characters": (lambda _: SENTENCE * 270_000, "16,000,000 characters"),
    "characters in HTML": (lambda _: b"<html><p>" + SENTENCE * 270_000, "16,000,000 characters"),
    "lines": (lambda _: b"Noted\n" * 500_001, "500,000 lines"),
    "form feeds": (lambda _: b"Noted\n\f" * 20_001, "20,000 pages"),
    "HTML tags": (lambda _: b"<html>" + b"<p>" * 4_000_001, "4,000,000 tags"),
    "HTML table": (lambda _: b"<html><table>" + (b"<tr>" + b"<td>a" * 10) * 20_001, "200,000 cells"),
    "short rule": (
        lambda _: b"".join(one * 100 + b"|\n" for one in [b"|a", b"|-", *[b"|a"] * 2001]),
        "200,000 cells",
    ),
    "ragged table": (lambda _: b"# A\n\n# B\n\n" + b"| a " * 5000 + b"|\n" + b"| a | b |\n" * 5000, "200,000 cells"),
    "typed table": (
        lambda _: b"Action; Owner; Target; Status\n" + b"Dredge; Ash; May; Red\n" * 100_000,
        "200,000 cells",
    ),
    "bars": (lambda _: b"Green | " * 100_000, "10,000 vertical bars"),
    "long Markdown paragraph": (lambda _: b"# Minutes\n\n## Rents\n\n" + SENTENCE * 5000, "parsed"),
    "nested MIME parts": (lambda _: nested_mime(2000), "20 levels of MIME parts"),
    "MIME parts": (lambda _: nested_mime(1) + b"\n--b0\nContent-Type: image/png\n\n" * 5001, "5,000 MIME parts"),
    "long Word paragraphs": (lambda _: docx(p("a " * 100_000) * 20), "150,000 characters in one paragraph"),
    "shared header": (lambda _: docx(p("Text", HEADED) * 600, {"header": p("Head") * 600}), "first 40 lines"),
    "Word bomb": (lambda _: docx(p("Minutes") + CHUNK * 200, files={"chunk": bytes(limits.MB)}), "when unpacked"),
    "XML tags": (lambda _: docx("<a/>" * 4_000_001), "4,000,000 XML tags"),
    "paragraphs": (lambda _: docx("<w:p/>" * 200_001), "200,000 paragraphs"),
    "embedded files": (lambda _: embedded(5), "more than 4 deep"),
    "embedded copies": (lambda _: embedded(4, copies=100), "200,000 paragraphs"),
    "poster": (lambda _: poster(120), "picture without text"),
    "blank poster": (lambda _: poster(250), "scan of a blank page"),
    "map": (lambda _: labelled_map(), "parsed"),
    "page objects": (lambda _: pdf_of(text("Plan") + "0 0 m 1 1 l S " * 60_001), "60,000 objects"),
    "page stream": (lambda _: pdf_of(" " * (65 * limits.MB)), "more than 64 MB"),
    "PDF pages": (lambda _: many_pages(), "20,001 pages"),
}


def run_case(name: str, folder: Path) -> str:
    """What `parse` reports about a case."""
    import resource

    resource.setrlimit(resource.RLIMIT_CPU, (MAX_CPU_SECONDS, MAX_CPU_SECONDS))
    try:
        pack = agendaparse.parse(CASES[name][0](folder))
        outcome = " ".join(["parsed", *(diagnostic.message for diagnostic in pack.diagnostics)])
    except AgendaParseError as error:
        outcome = str(error)
    peak_kb = int(re.findall(r"VmHWM:\s*(\d+)", Path("/proc/self/status").read_text())[0])
    assert peak_kb < MAX_MEMORY_MB * 1024, f"{peak_kb // 1024} MB"
    return f"{outcome[:5000]} ({peak_kb // 1024} MB)"


@pytest.mark.sample(every=3)
@pytest.mark.skipif(sys.platform != "linux", reason="reads the peak memory from /proc")
@pytest.mark.parametrize("name", CASES)
def test_oversized_input(name, tmp_path):
    # A fork server imports the library once, and its children have none of this process's memory.
    context = multiprocessing.get_context("forkserver")
    context.set_forkserver_preload(["agendaparse.api", "agendaparse.readers.pdf.opening", __name__])
    with ProcessPoolExecutor(1, mp_context=context) as process:
        assert CASES[name][1] in process.submit(run_case, name, tmp_path).result()


def test_the_docs_state_every_limit():
    stated = dict(re.findall(r"`(MAX_\w+)` \| ([\d,]*\d(?: MB)?)", (ROOT / "docs/input-sizes.md").read_text("utf-8")))
    values = {name: getattr(limits, name) for name in dir(limits) if name.startswith("MAX_")}
    assert stated == {
        name: f"{value // limits.MB} MB" if name.endswith("BYTES") else f"{value:,}" for name, value in values.items()
    }
