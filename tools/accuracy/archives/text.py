"""The printed text of a paper, read by pdftotext (Word files through LibreOffice) or an HTML parser."""

import re
import subprocess
import tempfile
from html.parser import HTMLParser
from pathlib import Path

PLAIN_CHARACTERS = {0xA0: " ", 0xFB00: "ff", 0xFB01: "fi", 0xFB02: "fl", 0x200B: ""}


def words(text):
    return re.findall(r"[a-z0-9]+", re.sub(r"['’]", "", (text or "").lower()))


def letters(text):
    """The text without case, spaces and punctuation, on which readers do not agree."""
    return "".join(words(text))


def window(sequence, start, end):
    """A slice whose start may lie before the beginning."""
    return sequence[max(start, 0) : end]


def text_near(pattern, text, width):
    """Every match with `width` characters on each side."""
    return " ".join(window(text, match.start() - width, match.end() + width) for match in re.finditer(pattern, text))


class WebPage(HTMLParser):
    """The lines of a web page, with list numbers written out and two spaces between cells."""

    def __init__(self, html):
        super().__init__()
        self.text = ""
        self.next_numbers = []  # of the open lists; None for bullets
        self.in_row = False
        article = re.search(r"<(article|main)\b.*</\1>", html, re.S)
        self.feed(re.sub(r"<(script|style)\b.*?</\1>", "", article[0] if article else html, flags=re.S))

    def handle_starttag(self, tag, attributes):
        if tag in ("ol", "ul"):
            self.next_numbers.append(int(dict(attributes).get("start") or 1) if tag == "ol" else None)
        elif tag == "li" and self.next_numbers and self.next_numbers[-1] is not None:
            self.text += f"\n{self.next_numbers[-1]}. "
            self.next_numbers[-1] += 1
        elif tag in ("td", "th"):
            self.text += "  "
        elif tag == "tr" or (re.fullmatch(r"p|br|div|li|h\d", tag) and not self.in_row):
            follows_number = re.search(r"\n\d+\. \s*$", self.text[-12:])
            if not follows_number:
                self.text += "\n"
            self.in_row = tag == "tr"

    def handle_endtag(self, tag):
        if tag in ("ol", "ul") and self.next_numbers:
            self.next_numbers.pop()
        elif tag == "tr":
            self.in_row = False

    def handle_data(self, data):
        self.text += data.replace("\n", " ")


def extract_text(path):
    if path.suffix == ".html":
        return WebPage(path.read_text("utf8")).text
    if path.suffix == ".pdf":
        return subprocess.run(["pdftotext", "-layout", path, "-"], capture_output=True, check=True).stdout.decode()
    with tempfile.TemporaryDirectory() as scratch:
        office = ["soffice", f"-env:UserInstallation={Path(scratch, 'office').as_uri()}", "--headless"]
        subprocess.run([*office, "--convert-to", "pdf", "--outdir", scratch, path], capture_output=True, check=True)
        return extract_text(Path(scratch, f"{path.stem}.pdf"))


def printed_text(path, cached):
    """The text of a paper, which is stored in the file `cached`."""
    if not cached.exists():
        cached.parent.mkdir(parents=True, exist_ok=True)
        cached.write_text(extract_text(path), "utf8")
    return cached.read_text("utf8").translate(PLAIN_CHARACTERS)
